"""Closed orders, UUIDs as client order IDs, order groups and queue positions in the web API."""

import hashlib
import os
import signal
import uuid
from typing import Any

import pytest

from quorumbook.cluster.runtime.local.side_processes import running
from tests.cluster.services.web.conftest import Venue
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser
from tests.support.web.venue_kinds import on_trial

pytestmark = pytest.mark.integration


def buy(trader: Browser, market: int, price: str, shares: str, **more: object) -> Any:
    order = {"market": market, "side": "buy", "outcome": "yes", "price": price, "shares": shares}
    return trader("POST", "/v1/orders", order | more).json


def test_past_order_is_current_as_soon_as_the_exchange_has_answered(venue: Venue) -> None:
    alice, bob, market = venue.trader(), venue.trader(), venue.open_market("Looked up")
    wait_until(lambda: alice("GET", "/v1/past-orders").status == 200)
    first = buy(alice, market, "0.6", "10", client_order_id="7")["order_id"]

    def past(trader: Browser, order: str) -> list[str]:
        while (answer := trader("GET", f"/v1/past-orders/{order}")).status == 503:
            assert answer.json["code"] == "history_behind"
        found = answer.json
        return [found[name] for name in ("state", "reason", "filled", "remaining", "cost")]

    assert past(alice, first) == ["open", None, "0", "10", "0"]
    sale = buy(bob, market, "0.5", "4", outcome="no")["order_id"]
    assert past(bob, sale) == ["filled", None, "4", "0", "1.6"]
    alice("DELETE", f"/v1/orders/{first}")
    assert past(alice, first) == ["closed", "user", "4", "6", "2.4"]
    assert past(alice, "by-client-id/7") == past(alice, first)

    second = buy(alice, market, "0.1", "1")["order_id"]
    past(alice, second)
    for query, orders in (
        ("", [second, first]),
        ("state=closed", [first]),
        ("limit=1", [second]),
        (f"market={market}", [second, first]),
        (f"market={venue.market}", []),
    ):
        listed = alice("GET", f"/v1/past-orders?{query}").json["data"]
        assert [one["order_id"] for one in listed] == orders
    for unknown in (first, "by-client-id/7", "9" * 30):
        assert bob("GET", f"/v1/past-orders/{unknown}").status == 404
    assert alice("GET", f"/v1/orders/{first}").status == 404


@pytest.mark.slow
def test_order_is_not_called_unknown_while_the_recorder_stands_still(venue: Venue) -> None:
    alice, recorder = venue.trader(), running(venue.terminal.data / "history")
    assert recorder is not None
    wait_until(lambda: alice("GET", "/v1/past-orders").status == 200)
    os.kill(recorder, signal.SIGSTOP)
    try:
        path = f"/v1/past-orders/{buy(alice, venue.market, '0.01', '1')['order_id']}"
        answer = alice("GET", path)
    finally:
        os.kill(recorder, signal.SIGCONT)

    assert (answer.status, answer.json["code"]) == (503, "history_behind")
    wait_until(lambda: alice("GET", path).json.get("state") == "open")


@pytest.mark.usefixtures("each_path")
def test_uuid_names_an_order_in_any_letter_case(venue: Venue) -> None:
    alice, name = venue.trader(), str(uuid.uuid4())
    documented = int(hashlib.sha256(name.encode()).hexdigest()[:15], 16) + 1

    placed = buy(alice, venue.market, "0.01", "1", client_order_id=name.upper())

    assert placed["client_order_id"] == name.upper()
    assert alice("GET", "/v1/orders").json["data"][0]["client_order_id"] == str(documented)
    again = buy(alice, venue.market, "0.01", "1", client_order_id=name)
    assert again["code"] == "client_order_id_in_use"
    path = f"/v1/orders/by-client-id/{name}"
    found = alice("GET", path).json
    assert (found["order_id"], found["client_order_id"]) == (placed["order_id"], name)
    assert alice("DELETE", path).status == 200
    assert alice("GET", path).status == 404
    assert alice("DELETE", path[:-1]).json["code"] == "not_found"
    past = f"/v1/past-orders/by-client-id/{name}"
    wait_until(lambda: alice("GET", past).json.get("client_order_id") == name)

    order = {"market": venue.market, "side": "buy", "outcome": "yes", "price": "0.01"}
    names = [str(uuid.uuid4()), "8"]
    orders = [order | {"shares": "1", "client_order_id": one} for one in names]
    results = alice("POST", "/v1/orders/batch", {"orders": orders}).json["results"]
    assert [one["client_order_id"] for one in results] == names


@on_trial  # An approval cannot reset a group.
def test_group_fills_up_to_its_limit_and_takes_orders_again_after_a_reset(venue: Venue) -> None:
    alice, bob, market = venue.trader(), venue.trader(), venue.open_market("Grouped")

    def groups() -> list[tuple[int, str, str]]:
        found = alice("GET", "/v1/order-groups").json["data"]
        return [(one["group"], one["state"], one["shares"]) for one in found]

    def open_groups() -> list[int]:
        return [one["group"] for one in alice("GET", "/v1/orders").json["data"]]

    assert buy(alice, market, "0.6", "10", group=1)["code"] == "unknown_order_group"
    assert alice("PUT", "/v1/order-groups/1", {"shares": "3"}).status == 200
    buy(alice, market, "0.6", "10", group=1)
    assert (groups(), open_groups()) == ([(1, "active", "3")], [1])

    assert buy(bob, market, "0.4", "10", outcome="no", time_in_force="ioc")["filled"] == "3"
    assert (groups(), open_groups()) == ([(1, "triggered", "3")], [])
    assert buy(alice, market, "0.6", "1", group=1)["code"] == "order_group_triggered"

    alice("POST", "/v1/order-groups/1/reset")
    order = {"market": market, "side": "buy", "outcome": "yes", "price": "0.6", "shares": "1"}
    alice("POST", "/v1/orders/batch", {"orders": [order | {"group": 1}, order]})
    assert open_groups() == [None, 1]
    alice("POST", "/v1/order-groups/1/trigger")
    wait_until(lambda: open_groups() == [None])
    assert alice("DELETE", "/v1/order-groups/1").status == 200
    assert groups() == []


@pytest.mark.parametrize(
    ("method", "path", "body", "status"),
    [
        ("PUT", "1", {"shares": "0"}, 422),
        ("PUT", "0", {"shares": "1"}, 422),
        ("PUT", "9" * 30, {"shares": "1"}, 422),
        ("POST", "2/reset", None, 404),
        ("DELETE", "2", None, 404),
    ],
)
@on_trial  # An approval cannot reset a group.
def test_wrong_request_about_a_group_is_rejected(
    venue: Venue, method: str, path: str, body: object, status: int
) -> None:
    assert venue.reader(method, f"/v1/order-groups/{path}", body).status == status


def test_queue_position_counts_the_earlier_shares_at_the_same_price(venue: Venue) -> None:
    alice, bob, market = venue.trader(), venue.trader(), venue.open_market("Queued")
    buy(bob, market, "0.5", "100")
    first = buy(bob, market, "0.4", "7")["order_id"]
    early, late = (buy(alice, market, "0.4", shares)["order_id"] for shares in ("2", "3"))

    def places() -> dict[str, str]:
        found = alice("GET", f"/v1/queue-positions?market={market}").json["data"]
        return {one["order_id"]: one["ahead"] for one in found}

    assert places() == {early: "7", late: "9"}
    bob("DELETE", f"/v1/orders/{first}")
    assert places() == {early: "0", late: "2"}
    alice("PATCH", f"/v1/orders/{early}", {"shares": "5"})
    one = alice("GET", f"/v1/orders/{early}/queue-position").json
    assert (one["ahead"], one["remaining"]) == ("3", "5")
    assert bob("GET", f"/v1/orders/{early}/queue-position").status == 404
