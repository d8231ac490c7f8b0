"""Commands for order options, market templates and share operations."""

from collections.abc import Callable

import pytest

from tests.support.terminal import Terminal

pytestmark = pytest.mark.integration

LATE = "2100-01-01T00:00:00Z"
LATE_NS = 4_102_444_800 * 10**9


def test_orders_are_placed_previewed_and_amended_in_a_market_created_like_another(
    make_cluster: Callable[[str], Terminal],
) -> None:
    qb = make_cluster("cluster")
    for name in ("alice", "bob"):
        qb("account", "create", name, "--deposit", "100")
    event = str(qb("event", "create", "Does it rain?", "--independent")["event"])
    first = str(
        qb("market", "create", event, "Mon", "--tick", "100", "--taker-fee-bps", "100")["market"]
    )
    qb("risk", "limits", "market", first, "--order-value", "50")
    market = str(qb("market", "create", event, "Tue", "--like", first, "--open")["market"])
    missing = qb("market", "create", event, "Wed", "--like", "9", code=1)
    qb("market", "times", market, "--closes", LATE, "--starts", "2099-01-01T00:00:00Z")
    order = ("--market", market, "--buy", "yes", "--price", "0.4")
    terms = ("--expires", LATE, "--accept-by", LATE, "--cancel-on-pause")
    rested = qb("order", "place", "alice", *order, "--shares", "10", *terms)["order"]
    amended = qb(
        "order", "amend", "alice", "--market", market, "--order", str(rested), "--shares", "5"
    )
    buy = ("--market", market, "--buy", "no", "--price", "0.6", "--type", "ioc", "--spend", "1.212")
    seen = qb("order", "preview", "bob", *buy)
    bought = qb("order", "place", "bob", *buy)

    assert [one["name"] for one in qb("market", "list")] == ["Mon", "Tue"]
    alike = [(one["tick"], one["taker_fee_bps"]) for one in qb("market", "list")]
    assert alike == [(100, 100), (100, 100)]
    assert "there is no market 9" in missing
    assert "--of goes with" in qb("risk", "stop", "account", "alice", "--of", "2", code=2)
    limits = [(one["subject"], one["order_value"]) for one in qb("risk", "show")["bounds"]]
    assert limits == [(int(first), 50_000_000), (int(market), 50_000_000)]
    assert qb("market", "show", market)["closes_at_ns"] == LATE_NS
    assert (amended["order"], amended["filled_lots"]) == (rested, 0)
    assert seen["filled"] == bought["filled_lots"] > 0
    assert qb("order", "list", "alice")[0]["leaves"] == 500 - bought["filled_lots"]


def test_shares_split_merge_convert_and_unite_commands_update_positions(
    make_cluster: Callable[[str], Terminal],
) -> None:
    qb = make_cluster("cluster")
    qb("account", "create", "alice", "--mode", "hold", "--deposit", "100")
    event = str(qb("event", "create", "Who wins?")["event"])
    red, blue = (str(qb("market", "create", event, name)["market"]) for name in ("red", "blue"))
    for market in (red, blue):
        qb("market", "open", market)
    qb("shares", "split", "alice", red, "10")
    qb("shares", "merge", "alice", red, "2")
    unknown = qb("shares", "convert", "alice", event, "3", "9", code=1)
    converted = qb("shares", "convert", "alice", event, "3", red)
    qb("shares", "merge-outcomes", "alice", event, "3")
    stopped = qb("risk", "stop", "account", "alice", "--by", "alice")
    qb("risk", "lift", "account", "alice", "--by", "alice")
    late = qb("shares", "redeem", "alice", red, code=1)

    assert "has no market 9" in unknown
    assert converted["result"] == 0
    assert stopped["stops"] == 1
    assert "MARKET_NOT_RESOLVED" in late
    held = qb("account", "show", "alice")["positions"]
    assert [(one["market"], one["yes_free"], one["no_free"]) for one in held] == [
        (1, 500, 500),
        (2, 0, 0),
    ]
