"""Streams show an order as REST does, whatever happened to it and whenever they began."""

import json
import time
from typing import Any

import pytest

from quorumbook import Client, Intent, SyncClient
from quorumbook.client.event_types.event_header import Header
from quorumbook.client.event_types.events import Event
from quorumbook.client.event_types.private_events import (
    OrderAmended,
    OrderFilled,
    OrderReduced,
    OrderRested,
)
from quorumbook.client.record_types.records import OrderRecord
from quorumbook.cluster.services.web.exchange.venue.order_states import states_of
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_polymarket_api import Program, channel
from tests.cluster.services.web.test_streams import Stream, order, stream
from tests.support.web.browser import Browser
from tests.support.web.venue_kinds import on_trial


def header(sequence: int) -> Header:
    return Header._make([0] * len(Header._fields))._replace(stream_sequence=sequence)


def fill(sequence: int, lots: int, leaves: int) -> OrderFilled:
    return OrderFilled(
        header(sequence), 1, 1, 1, 40, lots, leaves, sequence, 0, Intent.BUY_YES, 40, 1
    )


REPLACEMENT: list[Event] = [
    fill(1, 1, 9),  # It has taken over 4 filled lots.
    OrderRested(header(2), 1, 1, 1, 40, 9, Intent.BUY_YES),
    fill(3, 2, 7),
    OrderReduced(header(4), 1, 1, 1, 3, 4),
    fill(5, 1, 3),
    OrderAmended(header(6), 1, 1, 1, 41, 17, 9, 0),
    OrderRested(header(7), 1, 1, 1, 41, 9, Intent.BUY_YES),
]
RECORDS = {2: (14, 9), 3: (14, 7), 4: (11, 4), 5: (11, 3), 7: (17, 9)}
"""Size and leaves after some of these events."""


@pytest.mark.parametrize(
    ("asked", "seen"), [(one, other) for one in RECORDS for other in RECORDS if one <= other]
)
def test_fills_are_right_whenever_the_exchange_was_asked(asked: int, seen: int) -> None:
    lots, leaves = RECORDS[asked]
    record = OrderRecord._make([0] * len(OrderRecord._fields))._replace(lots=lots, leaves=leaves)
    states = states_of(REPLACEMENT[:seen], {1: record})
    wanted = {2: (5, True), 4: (7, False), 6: (8, False), 7: (8, False)}
    assert {at: (one.filled, one.is_new) for at, one in states.items()} == {
        at: one for at, one in wanted.items() if at <= seen
    }


def last_change(own: Stream, log_index: int) -> tuple[dict[str, Any], int]:
    """Return the event that opens or changes an order in a log entry, and its sequence."""
    while True:
        message = own.next()
        found = [
            one
            for one in message.get("events", [])
            if one["log_index"] == log_index and one["kind"] in {"order_opened", "order_changed"}
        ]
        if found:
            return found[-1], message["previous"]


@pytest.mark.integration
@on_trial  # The operator amends a trader's order.
def test_both_streams_agree_with_rest_after_each_change(venue: Venue) -> None:
    market, wallet, bob = venue.open_market("Amended"), venue.wallet(), venue.trader()
    program, alice = Program(venue, wallet), Browser(venue.url)
    alice.log_in(wallet)
    account = alice("GET", "/v1/session").json["account"]
    end_ms = (int(time.time()) + 3_600) * 1_000
    terms = {"time_in_force": "gtd", "expires_at": end_ms}
    with (
        SyncClient(lambda: Client.local(venue.terminal.data)) as operator,
        stream(alice) as own,
        channel(venue, "user", auth=program.credentials) as user,
    ):
        own.send(op="subscribe", channel="account")
        own.next()

        def check(log_index: int, kind: str, shares: str, filled: str) -> None:
            [rest] = alice("GET", "/v1/orders").json["data"]
            assert (rest["shares"], rest["filled"]) == (shares, filled)
            event, previous = last_change(own, log_index)
            assert (event["kind"], {name: event.get(name) for name in rest}) == (kind, rest)
            with stream(alice) as again:
                again.send(op="subscribe", channel="account", after=previous)
                assert last_change(again, log_index)[0] == event
            message = json.loads(user.recv(30))
            while message["log_index"] < log_index or message.get("status") != "LIVE":
                message = json.loads(user.recv(30))
            [listed] = program("GET", "/data/orders").json["data"]
            listed["created_at"] = str(listed["created_at"])
            assert {name: message[name] for name in listed} == listed
            assert message["type"] == ("PLACEMENT" if kind == "order_opened" else "UPDATE")

        placed = alice("POST", "/v1/orders", order(market, "buy", "yes", "0.4", "10") | terms).json
        check(placed["log_index"], "order_opened", "10", "0")
        bob("POST", "/v1/orders", order(market, "buy", "no", "0.6", "4"))
        moved = alice("PATCH", f"/v1/orders/{placed['order_id']}", {"price": "0.41"}).json
        check(moved["log_index"], "order_changed", "10", "4")
        orders, which = operator.orders, {"order_id": int(placed["order_id"]), "account": account}
        check(orders.reduce(market, shares="1", **which).log_index, "order_changed", "9", "4")
        later = orders.amend(market, expiry_ns=(end_ms + 60_000) * 10**6, **which)
        check(later.log_index, "order_changed", "9", "4")
        replaced = orders.replace(market, price="0.42", shares="12", **which)
        check(replaced.log_index, "order_opened", "12", "4")


@pytest.mark.integration
def test_new_order_has_all_fields_although_it_has_closed_before_its_message(venue: Venue) -> None:
    market, alice = venue.open_market("Brief"), venue.trader()
    venue.trader()("POST", "/v1/orders", order(market, "buy", "no", "0.6", "4"))
    terms = {"time_in_force": "gtd", "expires_at": (int(time.time()) + 3_600) * 1_000}
    with stream(alice) as own, stream(alice) as late:
        own.send(op="subscribe", channel="account")
        before = own.next()["sequence"]
        placed = alice("POST", "/v1/orders", order(market, "buy", "yes", "0.4", "10") | terms).json
        [rest] = alice("GET", "/v1/orders").json["data"]
        alice("DELETE", "/v1/orders")
        own.until("order_closed")
        late.send(op="subscribe", channel="account", after=before)
        event, _ = last_change(late, placed["log_index"])
    assert rest["filled"] == "4"
    assert {name: event.get(name) for name in rest} == rest
