"""The messages of Polymarket's two channels have the fields and meanings that it documents."""

import json
import time
from collections.abc import Iterator
from typing import Any, NamedTuple

import pytest
from websockets.sync.client import ClientConnection

from quorumbook.client import Client, SyncClient
from quorumbook.cluster.services.web.api.adapters.polymarket.identifiers import (
    condition_text,
    order_text,
)
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_polymarket_api import Program, channel, tokens
from tests.support.waiting import wait_until

pytestmark = pytest.mark.integration
Json = dict[str, Any]
TRADE_TEXTS = (
    *("id", "taker_order_id", "market", "asset_id", "side", "size", "fee_rate_bps", "price"),
    *("status", "match_time", "last_update", "outcome", "owner", "maker_address", "trader_side"),
    "transaction_hash",
)
ORDER_TEXTS = (
    *("id", "status", "owner", "maker_address", "market", "asset_id", "side", "original_size"),
    *("size_matched", "price", "outcome", "expiration", "order_type"),
)


class Traders(NamedTuple):
    """Two programs that all tests here share."""

    alice: Program
    bob: Program


@pytest.fixture(scope="module")
def traders(venue: Venue) -> Traders:
    """Return two programs with accounts."""
    return Traders(Program(venue), Program(venue))


@pytest.fixture(scope="module")
def operator(venue: Venue) -> Iterator[SyncClient]:
    """Return the operator's client."""
    with SyncClient(lambda: Client.local(venue.terminal.data)) as client:
        yield client


def read_until(socket: ClientConnection, **fields: object) -> list[Json]:
    """Return all messages up to the first that has these fields."""
    found: list[Json] = []
    while not found or not fields.items() <= found[-1].items():
        found.append(json.loads(socket.recv(timeout=30)))
    return found


def change(socket: ClientConnection, **request: object) -> list[Json]:
    """Change a subscription of the user channel, and return the messages before it is in force."""
    socket.send(json.dumps(request))
    socket.send("PING")
    return [json.loads(one) for one in iter(lambda: socket.recv(timeout=30), "PONG")]


def listed_trade(program: Program, name: str) -> Any:
    """Wait for a trade in the list, which comes from the history, and return it."""
    path = f"/data/trades?id={name}"
    wait_until(lambda: program("GET", path).json.get("data"))
    (trade,) = program("GET", path).json["data"]
    return trade


def test_trade_message_shows_the_takers_side_to_both_parties(
    venue: Venue, traders: Traders
) -> None:
    # In the stream and in the list, for a mint, a transfer and a merge.
    (alice, bob), market = traders, venue.open_market("Sides")
    yes, no = tokens(alice, market)
    steps = [
        ((yes, 40, 9, "BUY"), (no, 60, 9, "BUY")),
        ((no, 55, 1, "BUY"), (no, 55, 1, "SELL")),
        ((yes, 45, 1, "SELL"), (yes, 45, 1, "BUY")),
        ((yes, 30, 1, "SELL"), (no, 70, 1, "SELL")),
    ]
    with (
        channel(venue, "user", auth=alice.credentials) as maker,
        channel(venue, "user", auth=bob.credentials) as taker,
    ):
        for resting, taking in steps:
            maker_id, taker_id = alice.place(*resting), bob.place(*taking)
            for program, socket, role in ((alice, maker, "MAKER"), (bob, taker, "TAKER")):
                event = read_until(socket, status="CONFIRMED")[-1]
                listed = listed_trade(program, event["id"])
                assert listed.items() <= event.items()
                assert all(isinstance(listed[one], str) for one in TRADE_TEXTS)
                (order,) = listed["maker_orders"]
                assert (listed["trader_side"], listed["taker_order_id"]) == (role, taker_id)
                assert (terms_of(listed, "size"), order["order_id"]) == (taking, maker_id)
                assert terms_of(order, "matched_amount") == resting
                own, other = (order, listed) if role == "MAKER" else (listed, order)
                assert own["maker_address"] == program.wallet.address
                assert own["owner"] == program.credentials["apiKey"]
                assert int(other["maker_address"], 16) == 0


def terms_of(order: Json, size: str) -> tuple[str, int, int, str]:
    """Return the arguments of `Program.place` for an order."""
    return order["asset_id"], round(float(order["price"]) * 100), int(order[size]), order["side"]


def test_large_sweep_names_the_taker_in_every_trade(venue: Venue, traders: Traders) -> None:
    """The order has more fills than the web process keeps for a market."""
    (alice, bob), market = traders, venue.open_market("Sweep")
    yes, no = tokens(alice, market)

    def sweep_names_the_taker() -> bool:
        for _ in range(2):
            alice("POST", "/orders", [alice.order(yes, 10, 1) for _ in range(55)])
        with channel(venue, "user", auth=alice.credentials) as maker:
            taker_id = bob.place(no, 90, 110)
            trades = [read_until(maker, status="CONFIRMED")[-1] for _ in range(110)]
        return {(one["taker_order_id"], one["asset_id"]) for one in trades} == {(taker_id, no)}

    # By design, a trade is sent without its taker if the recorder is over a second late.
    assert any(sweep_names_the_taker() for _ in range(5))


def test_both_sides_of_an_auction_are_makers(
    venue: Venue, traders: Traders, operator: SyncClient
) -> None:
    (alice, bob), market = traders, operator.admin.create_market(venue.event, "Auction").result
    operator.admin.schedule_auction(market)
    yes, no = tokens(alice, market)
    with channel(venue, "user", auth=bob.credentials) as socket:
        orders = {alice: alice.place(yes, 40, 1), bob: bob.place(no, 60, 1)}
        operator.admin.open_market(market)
        name = read_until(socket, status="CONFIRMED")[-1]["id"]
    for own, other, token in ((alice, bob, no), (bob, alice, yes)):
        trade = listed_trade(own, name)
        assert (trade["trader_side"], trade["asset_id"], trade["side"]) == ("MAKER", token, "BUY")
        assert trade["taker_order_id"] == orders[other]
        assert trade["maker_orders"][0]["order_id"] == orders[own]


def test_order_has_the_same_fields_and_trade_ids_in_the_user_channel_and_over_rest(
    venue: Venue, traders: Traders
) -> None:
    (alice, bob), market = traders, venue.open_market("Terms")
    yes, no = tokens(alice, market)
    expiration = int(time.time()) + 3_600
    signed = {**alice.order(yes, 40, 9, expiration=expiration), "orderType": "GTD"}
    with channel(venue, "user", auth=alice.credentials) as socket:
        name = alice("POST", "/order", signed).json["orderID"]
        placed = read_until(socket, type="PLACEMENT")[-1]
        bob.place(no, 60, 2)
        first = read_until(socket, type="UPDATE")[0]["id"]
    assert (placed["order_type"], placed["expiration"]) == ("GTD", str(expiration))
    with channel(venue, "user", auth=alice.credentials) as socket:
        bob.place(no, 60, 2)
        trade, *_, updated = read_until(socket, type="UPDATE")
    listed = alice("GET", f"/data/order/{name}").json
    assert updated["associate_trades"] == listed["associate_trades"] == [first, trade["id"]]
    assert updated["created_at"] == placed["created_at"] == str(listed["created_at"])
    assert [updated[one] for one in ORDER_TEXTS] == [str(listed[one]) for one in ORDER_TEXTS]
    alice("DELETE", "/order", {"orderID": name})
    both = [first, trade["id"]]  # A closed order comes from the history.
    wait_until(lambda: alice("GET", f"/data/order/{name}").json.get("associate_trades") == both)


def test_user_channel_adds_and_removes_markets(venue: Venue, traders: Traders) -> None:
    alice, markets = traders.alice, [venue.open_market(f"Filter {one}") for one in "abc"]
    first, second, third = names = [condition_text(one) for one in markets]
    yes = {name: tokens(alice, one)[0] for name, one in zip(names, markets, strict=True)}

    def followed(socket: ClientConnection, last: str) -> set[str]:
        placed = [alice.place(yes[one], 1, 1) for one in (*names, last)]
        return {one["market"] for one in read_until(socket, id=placed[-1])}

    with channel(venue, "user", auth=alice.credentials, markets=[first]) as socket:
        assert followed(socket, first) == {first}
        change(socket, operation="subscribe", markets=[second])
        assert followed(socket, first) == {first, second}
        # nautilus_trader sends its credentials again.
        change(socket, operation="subscribe", markets=[third], auth=alice.credentials)
        assert followed(socket, first) == {first, second, third}
        change(socket, operation="unsubscribe", markets=[first, second])
        assert followed(socket, third) == {third}
        # This is how polymarket-client goes back to all markets.
        change(socket, operation="unsubscribe", markets=[third])
        assert followed(socket, first) == {first, second, third}
        (error,) = change(socket, auth=alice.credentials, markets=["rain"])
        assert error["code"] == "market_invalid"
        alice.place(yes[first], 1, 1)
        assert change(socket, operation="subscribe", markets=[second]) == []
        assert followed(socket, second) == {second}


@pytest.mark.parametrize(
    ("name", "message"),
    [
        ("market", {"asset_ids": ["1"]}),
        ("market", {"assets_ids": ["1"], "operation": "replace"}),
        ("market", {"assets_ids": ["1"], "level": 3}),
        ("market", {"markets": [order_text(1)]}),
        ("user", {"market": order_text(1)}),
        ("user", {"assets_ids": ["1"]}),
    ],
)
def test_invalid_channel_message_is_refused(
    venue: Venue, traders: Traders, name: str, message: Json
) -> None:
    with channel(venue, name, auth=traders.alice.credentials) as socket:
        socket.send(json.dumps(message))
        assert json.loads(socket.recv(timeout=30))["code"] == "request_invalid"


def test_market_channel_sends_all_documented_events(
    venue: Venue, traders: Traders, operator: SyncClient
) -> None:
    """Three of the events are sent only with `custom_feature_enabled`."""
    (alice, bob), market = traders, venue.open_market("Events")
    yes, no = tokens(alice, market)
    with (
        channel(venue, "market", assets_ids=[yes]) as plain,
        channel(venue, "market", assets_ids=[yes], custom_feature_enabled=True) as custom,
    ):
        for socket in (plain, custom):
            read_until(socket, event_type="book")
        alice.place(yes, 40, 5)
        best = read_until(custom, event_type="best_bid_ask")[-1]
        assert (best["best_bid"], best["best_ask"], best["spread"]) == ("0.4", "1", "0.6")
        bob.place(no, 60, 2)
        *_, trade, book = read_until(custom, event_type="book")
        assert (trade["event_type"], trade["side"]) == ("last_trade_price", "SELL")
        assert book["bids"] == [{"price": "0.4", "size": "3"}]
        created = operator.admin.create_market(venue.event, "Announced").result
        new = read_until(custom, event_type="new_market", id=str(created))[-1]
        assert (new["question"], new["assets_ids"]) == ("Announced", tokens(alice, created))
        operator.admin.set_grid(market, tick=10)
        tick = read_until(custom, event_type="tick_size_change")[-1]
        assert (tick["old_tick_size"], tick["new_tick_size"]) == ("0.0001", "0.001")
        assert alice("GET", f"/tick-size?token_id={yes}").json == {"minimum_tick_size": 0.001}
        kinds = {one["event_type"] for one in read_until(plain, event_type="tick_size_change")}
        assert kinds == {"price_change", "last_trade_price", "book", "tick_size_change"}
        operator.admin.close_market(market)
        operator.admin.resolve_market(market, "0")
        result = read_until(custom, event_type="market_resolved")[-1]
        assert (result["winning_asset_id"], result["winning_outcome"]) == (no, "No")


def test_each_level_update_has_the_next_number_and_a_book_the_last(
    venue: Venue, traders: Traders
) -> None:
    alice, market = traders.alice, venue.open_market("Numbered")
    yes, no = tokens(alice, market)
    with channel(venue, "market", assets_ids=[yes]) as socket:
        (first,) = read_until(socket, event_type="book")
        messages = []
        for price in (40, 41):
            alice.place(yes, price, 1)
            messages += read_until(socket, event_type="price_change")
        traders.bob.place(no, 60, 2)
        *more, book = read_until(socket, event_type="book")
    changes = [one for message in messages + more for one in message.get("price_changes", ())]

    assert [one["seq"] for one in (first, *changes)] == list(range(len(changes) + 1))
    assert book["seq"] == len(changes) > 2
    assert {one["epoch"] for one in (*changes, book)} == {first["epoch"]}


def test_market_channel_applies_subscription_changes_in_order(
    venue: Venue, traders: Traders
) -> None:
    """A token that is added and removed at once stays removed. `initial_dump` omits the book."""
    alice, market = traders.alice, venue.open_market("Order")
    yes, no = tokens(alice, market)
    marker = tokens(alice, venue.open_market("Marker"))[0]
    with channel(venue, "market", assets_ids=[yes, no], initial_dump=False) as socket:
        socket.send(json.dumps({"operation": "unsubscribe", "assets_ids": [yes]}))
        socket.send(json.dumps({"operation": "subscribe", "assets_ids": [marker]}))
        assert len(read_until(socket, asset_id=marker)) == 1
        for price in (1, 2):
            alice.place(yes, price, 1)
            (message,) = read_until(socket, event_type="price_change")
            assert [one["asset_id"] for one in message["price_changes"]] == [no]
