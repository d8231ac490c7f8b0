"""Commands for markets, events, fees and orders, on one cluster."""

import json
from collections.abc import Iterator
from typing import Any

import pytest

from quorumbook.client import Client, SyncClient
from quorumbook.node.domain.terms import Intent
from tests.support.terminal import Terminal, running_cluster
from tests.support.waiting import wait_until

pytestmark = pytest.mark.integration


@pytest.fixture(scope="module")
def qb(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Terminal]:
    """Run a cluster with the account alice and the independent event 1."""
    with running_cluster(tmp_path_factory.mktemp("markets") / "cluster") as terminal:
        terminal("account", "create", "alice", "--deposit", "100")
        terminal("event", "create", "Weather", "--independent")
        yield terminal


def create(qb: Terminal, event: object, *words: str) -> str:
    """Create a market and return its number."""
    return str(qb("market", "create", str(event), *words)["market"])


def as_javascript_reads(value: Any) -> Any:
    """Return a JSON value after a reader that has only doubles."""
    return json.loads(json.dumps(value), parse_int=lambda digits: int(float(digits)))


@pytest.mark.parametrize(("tick", "units"), [("0.01", 100), ("1%", 100), ("100", 100), ("1", 1)])
def test_tick_size_is_accepted_as_a_price_or_in_integer_units(
    qb: Terminal, tick: str, units: int
) -> None:
    assert qb("market", "show", create(qb, 1, "Rain", "--tick", tick))["tick"] == units


@pytest.mark.parametrize("tick", ["0", "0.0", "0.00005", "10001", "1.5", "cent"])
def test_invalid_tick_size_is_a_usage_error(qb: Terminal, tick: str) -> None:
    assert "--tick" in qb("market", "create", "1", "Rain", "--tick", tick, code=2)


def test_resolving_twice_reports_that_the_result_is_final(qb: Terminal) -> None:
    event = str(qb("event", "create", "Cup")["event"])
    ajax, bari = create(qb, event, "Ajax"), create(qb, event, "Bari")
    for step in ("open", "close"):
        for market in (ajax, bari):
            qb("market", step, market)
    qb("result", event, ajax, "--evidence", "2:1")
    wait_until(lambda: qb("market", "show", bari)["state"] == "resolved")

    for winner in (ajax, bari):
        reason = qb("result", event, winner, "--evidence", "2:1", code=1)
        assert f"event {event} is resolved, and that is final" in reason
    for words in (
        ("market", "open", bari),
        ("resolution", "propose", bari, "1"),
        ("resolution", "dispute", bari),
        ("resolution", "decide", bari, "1"),
    ):
        assert f"market {bari} is already resolved, at 0.0000" in qb(*words, code=1)


def test_fee_list_names_the_fee_account(qb: Terminal) -> None:
    qb("fees", "create", "--taker-bps", "10")
    assert {one["fee_account"] for one in qb("fees", "list")} == {None}
    account = qb("fees", "account", "alice")["fee_account"]
    assert {one["fee_account"] for one in qb("fees", "list")} == {account}


def test_market_name_lookup_normalizes_unicode_quotes_and_spaces(qb: Terminal) -> None:
    market = create(qb, 1, "Zo\u00eb's Red Rum")
    pasted = "Zoe\u0308\u2019s\u00a0Red  Rum\u200b"
    assert str(qb("market", "show", pasted)["market"]) == market
    assert [str(one["market"]) for one in qb("market", "list", "--name", pasted)] == [market]


def test_generated_client_order_ids_are_exact_as_javascript_numbers(qb: Terminal) -> None:
    market = create(qb, 1, "Hail", "--open")
    bid = ("--market", market, "--buy", "yes", "--price", "0.1", "--shares", "1")
    qb("order", "place", "alice", *bid)
    qb("order", "quote", "alice", "--market", market, "--bid", "0.2", "1", "--ask", "0.8", "1")
    with SyncClient(lambda: Client.local(qb.data, "alice")) as alice:
        alice.orders.place(int(market), Intent.BUY_YES, 1_000, 100)

    orders = as_javascript_reads(qb("order", "list", "alice", "--market", market))
    assert len(orders) == 4
    for order in orders:
        name = str(order["client_order_id"])
        qb("order", "cancel", "alice", "--market", market, "--client-order-id", name)
    assert qb("order", "list", "alice", "--market", market) == []


def test_large_number_is_repeated_as_an_exact_json_string_that_commands_accept(
    qb: Terminal,
) -> None:
    market, name = create(qb, 1, "Snow", "--open"), str(2**63 - 2)
    bid = ("--market", market, "--buy", "yes", "--price", "0.1", "--shares", "1")
    qb("order", "place", "alice", *bid, "--client-order-id", name)
    qb("market", "times", market, "--closes", "2114380800123456789")

    (order,) = as_javascript_reads(qb("order", "list", "alice", "--market", market))
    assert order["client_order_id_text"] == name
    assert qb("market", "show", market)["closes_at_ns_text"] == "2114380800123456789"
    qb("order", "cancel", "alice", "--market", market, "--client-order-id", name)
