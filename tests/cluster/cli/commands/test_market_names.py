"""Commands accept a market's name in place of its number."""

from collections.abc import Callable

import pytest

from tests.support.terminal import Terminal

pytestmark = pytest.mark.integration


def test_market_is_found_by_its_unique_name_in_any_case(
    make_cluster: Callable[[str], Terminal],
) -> None:
    """A number always means a market ID, even if another market has it as its name."""
    qb = make_cluster("cluster")
    qb("account", "create", "alice", "--deposit", "100")
    event = str(qb("event", "create", "Who wins?", "--independent")["event"])
    for name in ("Red Rum", "Großer Preis\n1", "3000", "1", "Rain", "RAIN "):
        qb("market", "create", event, name, "--open")
    order = ("--buy", "yes", "--price", "0.4", "--shares", "10")
    qb("order", "place", "alice", "--market", " red RUM", *order)
    qb("pause", "cancel-only", "--market", "red rum")
    qb("risk", "limits", "market", "RED RUM", "--order-value", "50")

    assert [one["market"] for one in qb("order", "list", "alice", "--market", "Red Rum")] == [1]
    assert qb("market", "show", r"GROSSER preis\n1")["market"] == 2
    assert qb("market", "show", "1")["name"] == "Red Rum"
    assert qb("risk", "show")["pauses"] == [["market", 1, "cancel_only"]]
    assert [one["subject"] for one in qb("risk", "show")["bounds"]] == [1]
    assert "there is no market 3000" in qb("market", "show", "3000", code=1)
    ambiguous = qb("depth", "rain", code=2)
    assert "2 markets are called 'rain', give a number: 5 (Rain, event 1, open), 6" in ambiguous
    unknown = qb("order", "place", "alice", "--market", "red rumm", *order, code=2)
    assert "no market is called 'red rumm'; similar names: 1 (Red Rum, event 1, open)" in unknown
