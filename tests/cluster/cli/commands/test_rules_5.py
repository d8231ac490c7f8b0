"""The commands of rules 5 in a real exchange, and what the SDK of 0.4.0 gets there."""

from collections.abc import Iterator

import pytest

from quorumbook import Intent
from quorumbook.cluster.operations.deploy.kinds import Kind
from quorumbook.cluster.runtime.venue.clients import trade
from quorumbook.cluster.services.settlement.account_check import compare_accounts
from quorumbook.cluster.services.settlement.bound_vault import await_settled
from tests.support.exchanges import Operators, running_exchange
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def qb(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Operators]:
    with running_exchange(tmp_path_factory.mktemp("real") / "data", Kind.REAL, history="") as qb:
        for name in ("alice", "bob"):
            qb("account", "create", name, "--deposit", "100")
        qb("event", "create", "Weather", "--independent")
        yield qb


def delayed_market(qb: Operators, delay: str) -> str:
    """Return a new market in which alice bids 0.40."""
    market = str(qb("market", "create", "1", f"Rain {delay}", "--open")["market"])
    qb("market", "delay", market, delay)
    qb("order", "place", "alice", f"--market={market}", "--buy=yes", "--price=0.4", "--shares=10")
    return market


def test_waiting_order_is_listed_and_then_recorded_and_settled(qb: Operators) -> None:
    market = delayed_market(qb, "10s")
    order = (int(market), Intent.BUY_NO, 6_000, 100)
    trade(qb.data, lambda client: client.orders.place(*order, wait=False), "bob")

    (listed,) = qb("order", "list", "bob")
    assert listed["waits_until_ns"]
    wait_until(lambda: len(qb("history", "fills", "bob")["items"]) == 1)
    assert qb("history", "orders", "bob", "--open")["items"] == []
    await_settled(qb.data)
    assert compare_accounts(qb.deployment).differences == []


def test_limit_on_late_fills_needs_two_operators(qb: Operators) -> None:
    alone, words = Terminal(qb.data), ("config", "late-limit", "1000")

    assert "is counted" in alone(*words, code=3)
    assert alone("--as", "operator-2", *words)["late_limit"] == 1_000_000_000


def test_operator_relays_attestations_that_name_the_terms(qb: Operators) -> None:
    market = str(qb("market", "create", "1", "Snow", "--open")["market"])
    qb("market", "close", market)
    for name in ("first", "second"):
        qb("keys", "init", name)
        qb("keys", "grant", name, "resolver")
        qb("resolution", "attest", market, "1", "--by", name)

    assert qb("market", "show", market)["state"] == "resolved"
