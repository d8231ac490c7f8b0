"""The record of what has happened to an account, with its ended orders and its agents."""

from typing import Any

import pytest

from quorumbook.client import Client, SyncClient
from quorumbook.cluster.runtime.catalogue.store import now_ms
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_approvals import agent_of, cash, order, owner_of
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser, approve
from tests.support.web.web_process import new_program

pytestmark = pytest.mark.integration


def everything(user: Browser, query: str = "") -> list[dict[str, Any]]:
    """Return all rows, read two at a time."""
    rows, cursor = [], ""
    while cursor is not None:
        page = user("GET", f"/v1/activity?kind=everything&limit=2&cursor={cursor}{query}").json
        rows, cursor = rows + page["data"], page["next_cursor"]
    return rows


def shown(rows: list[dict[str, Any]], *fields: str) -> list[tuple[Any, ...]]:
    return [tuple(row[field] for field in fields) for row in rows]


def test_user_who_was_away_finds_each_fill_the_ended_order_and_the_payout(venue: Venue) -> None:
    alice, bob, market = venue.trader(), venue.trader(), venue.open_market("Away")
    cancelled = alice("POST", "/v1/orders", order(market, "3")).json["order_id"]
    alice("DELETE", f"/v1/orders/{cancelled}")
    left = alice("POST", "/v1/orders", order(market, "20")).json["order_id"]
    (seen,) = everything(alice)
    for shares in ("4", "6"):
        bob("POST", "/v1/orders", order(market, shares, outcome="no"))
    with SyncClient(lambda: Client.local(venue.terminal.data)) as operator:
        operator.admin.close_market(market)
        wait_until(lambda: len(everything(alice)) == 4)
        operator.admin.resolve_market(market, "1")
    wait_until(lambda: cash(alice) == "1005")

    *news, again = everything(alice, f"&from={seen['time']}")

    assert again == seen
    assert shown(news, "kind", "shares", "amount", "reason", "liquidity", "stake", "profit") == [
        ("redeem", "10", "10", None, None, "5", "5"),
        ("order_ended", "10", "0", "market_closed", None, None, None),
        ("fill", "6", "-3", None, "maker", None, None),
        ("fill", "4", "-2", None, "maker", None, None),
    ]
    assert shown(news[1:2], "order_id", "side", "outcome", "price") == [(left, "buy", "yes", "0.5")]
    assert len({row["id"] for row in news}) == 4
    assert alice("GET", "/v1/activity").json["data"] == [news[0], *news[2:], seen]


def test_order_that_ends_with_its_approval_says_so(venue: Venue) -> None:
    (owner, wallet), market = owner_of(venue), venue.open_market("Limit ends")
    agent, _ = agent_of(owner, wallet, deposit="10", expires_at=now_ms() + 6_000)
    assert agent("POST", "/v1/orders", order(market, "4")).json["status"] == "accepted"

    wait_until(lambda: everything(owner, f"&market={market}"))

    assert shown(everything(owner, f"&market={market}"), "reason") == [("key_stopped",)]


def test_sold_bet_has_its_stake_and_its_profit(venue: Venue) -> None:
    alice, bob, market = venue.trader(), venue.trader(), venue.open_market("Sold")
    bob("POST", "/v1/orders", order(market, "10", outcome="no"))
    alice("POST", "/v1/orders", order(market, "10"))
    bob("POST", "/v1/orders", {**order(market, "10"), "price": "0.4"})
    alice("POST", "/v1/orders", {**order(market, "10", "sell"), "price": "0.4"})

    (bet,) = alice("GET", f"/v1/past-bets?markets={market}").json["data"]

    assert (bet["stake"], bet["profit"], bet["payout"]) == ("5", "-1", None)
    assert shown(everything(alice)[:1], "stake", "profit") == [("5", "-1")]


def test_bets_of_an_agent_keep_its_name_after_it_is_removed_and_replaced(venue: Venue) -> None:
    (owner, wallet), other, market = owner_of(venue), venue.trader(), venue.open_market("Named")
    agent, slot = agent_of(owner, wallet, deposit="50")
    other("POST", "/v1/orders", order(market, "12", outcome="no"))
    agent("POST", "/v1/orders", order(market, "4"))
    assert shown(everything(agent), "kind", "agent") == [("fill", None), ("transfer", None)]
    for key in owner("DELETE", f"/v1/approvals/{slot}").json["keys"]:
        assert owner("DELETE", f"/v1/api-keys/{key['id']}").status == 200
    (removed,) = owner("GET", "/v1/approvals").json["data"]
    assert (removed["keys"], removed["subaccount"]["name"]) == ([], "scout")
    assert shown(removed["subaccount"]["holdings"], "market", "outcome", "shares") == [
        (market, "yes", "4")
    ]
    approve(owner, wallet, slot=slot, deposit="20")
    new_program(owner, slot=slot, label="ranger")("POST", "/v1/orders", order(market, "6"))

    rows = everything(owner)

    assert [
        (row["kind"], row["amount"], row["agent"] and row["agent"]["name"]) for row in rows
    ] == [
        ("fill", "-3", "ranger"),
        ("transfer", "-20", None),
        ("transfer", "48", None),
        ("fill", "-2", "scout"),
        ("transfer", "-50", None),
        ("deposit", "1000", None),
    ]
    assert rows[0]["agent"]["account"] == removed["account"]


def test_owner_sells_the_shares_of_an_agent_with_only_that_agents_rights(venue: Venue) -> None:
    (owner, wallet), other, market = owner_of(venue), venue.trader(), venue.open_market("Its sale")
    agent, slot = agent_of(owner, wallet, deposit="50", budget="10")
    other("POST", "/v1/orders", order(market, "12", outcome="no"))
    agent("POST", "/v1/orders", order(market, "12"))
    other("POST", "/v1/orders", order(market, "12"))
    sale, header = order(market, "12", "sell"), {"X_Agent": str(slot)}

    assert owner("POST", "/v1/orders", sale, **header).json["filled"] == "12"

    assert (cash(owner), cash(agent)) == ("950", "50")
    refusals = [
        owner("POST", "/v1/orders", order(market, "40"), **header),
        owner("POST", "/v1/withdrawals", {"amount": "5"}, **header),
        owner("POST", "/v1/orders", sale, X_Agent="0"),
        other("POST", "/v1/orders", sale, **header),
        new_program(owner)("POST", "/v1/orders", sale, **header),
    ]
    assert [one.json["code"] for one in refusals] == [
        *("agent_spend_exceeded", "owner_required", "not_found", "not_found"),
        "wallet_login_required",
    ]
