"""WebSocket streams send a snapshot and then every update, also after a reconnect."""

import asyncio
import json
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from functools import partial
from typing import Any

import pytest
from websockets.exceptions import InvalidStatus
from websockets.sync.client import ClientConnection, connect

from quorumbook.client import Client
from quorumbook.cluster.services.web.api.stream.account_channel import PAST_MAX
from quorumbook.node.domain.terms import Intent, TimeInForce
from tests.cluster.services.web.conftest import Venue
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser
from tests.support.web.venue_kinds import on_trial

pytestmark = pytest.mark.integration


class Stream:
    """A WebSocket connection that skips heartbeats."""

    def __init__(self, socket: ClientConnection) -> None:
        """Read from a socket."""
        self.socket = socket

    def send(self, **request: object) -> None:
        """Send a request."""
        self.socket.send(json.dumps(request))

    def next(self) -> Any:
        """Return the next message."""
        while True:
            message = json.loads(self.socket.recv(timeout=30))
            if message["type"] != "heartbeat":
                return message

    def until(self, kind: str) -> list[dict[str, Any]]:
        """Return the events of an account up to one of this kind."""
        events: list[dict[str, Any]] = []
        while not any(one["kind"] == kind for one in events):
            events += self.next().get("events", [])
        return events


@contextmanager
def stream(browser: Browser, **options: Any) -> Iterator[Stream]:
    """Open the streams as the browser does."""
    url = browser.url.replace("http", "ws") + "/v1/stream"
    headers = {"Cookie": browser.cookie} if browser.cookie else {}
    with connect(url, additional_headers=headers, proxy=None, **options) as socket:
        yield Stream(socket)


def order(market: int, side: str, outcome: str, price: str, shares: str) -> dict[str, object]:
    """Return an order."""
    return {"market": market, "side": side, "outcome": outcome, "price": price, "shares": shares}


def test_book_stream_sends_a_snapshot_and_then_consecutive_updates(venue: Venue) -> None:
    alice, market = venue.trader(), venue.open_market("Followed")
    alice("POST", "/v1/orders", order(market, "buy", "yes", "0.4", "10"))
    with stream(Browser(venue.url)) as public:
        public.send(op="subscribe", channel="book", market=market)
        first = public.next()
        assert (first["type"], first["bids"], first["asks"]) == ("snapshot", [["0.4", "10"]], [])
        alice("POST", "/v1/orders", order(market, "buy", "no", "0.5", "3"))
        second = public.next()
        assert second["changes"] == [["ask", "0.5", "3"]]
        assert second["previous"] == first["sequence"] < second["sequence"]


def test_trade_and_ticker_streams_report_a_fill(venue: Venue) -> None:
    alice, bob, market = venue.trader(), venue.trader(), venue.open_market("Traded")
    with stream(alice) as public:
        public.send(op="subscribe", channel="trades", market=market)
        assert public.next()["data"] == []
        alice("POST", "/v1/orders", order(market, "buy", "yes", "0.4", "10"))
        bob("POST", "/v1/orders", order(market, "buy", "no", "0.6", "4"))
        traded = public.next()["data"]
        assert [(one["price"], one["shares"], one["side"]) for one in traded] == [
            ("0.4", "4", "sell")
        ]
    with stream(alice) as public:
        public.send(op="subscribe", channel="trades", market=market)
        assert public.next()["data"] == traded
        public.send(op="subscribe", channel="tickers", market=market)
        message = public.next()
        while message["data"][0]["last_price"] is None:
            message = public.next()
        assert message["data"][0]["volume"] == "4"


def test_account_stream_resumes_with_exactly_the_missed_events(venue: Venue) -> None:
    alice, bob, market = venue.trader(), venue.trader(), venue.open_market("Private")
    with stream(alice) as own:
        own.send(op="subscribe", channel="account")
        state = own.next()
        assert state["type"] == "snapshot"
        assert state["balances"] == {"cash": "1000", "locked": "0", "withdrawing": "0"}
        alice("POST", "/v1/orders", order(market, "buy", "yes", "0.5", "10"))
        opened = own.next()
        assert [one["kind"] for one in opened["events"]] == ["order_opened"]
        assert opened["balances"]["locked"] == "5"
    for _ in range(3):
        bob("POST", "/v1/orders", order(market, "buy", "no", "0.5", "2"))
    with stream(alice) as own:
        own.send(op="subscribe", channel="account", after=opened["sequence"])
        missed: list[Any] = []
        update: Any = None
        while len(missed) < 3:
            update = own.next()
            assert update["type"] == "update"
            missed += update["events"]
    assert [(one["kind"], one["remaining"]) for one in missed] == [
        ("order_filled", "8"),
        ("order_filled", "6"),
        ("order_filled", "4"),
    ]
    assert update["positions"][0]["yes"] == "6"


@on_trial
def test_account_gets_more_missed_events_than_fit_into_one_update(venue: Venue) -> None:
    alice, market = venue.trader(), venue.open_market("Busy")
    account = alice("GET", "/v1/session").json["account"]

    async def place_and_cancel() -> tuple[int, int]:
        async with Client.local(venue.terminal.data) as operator:
            before = await operator.queries.account(account)
            for _ in range(PAST_MAX // 200 + 1):
                order = partial(operator.orders.place, market, Intent.BUY_YES, "0.01", shares=1)
                ioc = partial(order, time_in_force=TimeInForce.IOC, account=account)
                await asyncio.gather(*(ioc() for _ in range(200)))
            after = await operator.queries.account(account)
        assert before is not None
        assert after is not None
        return before.stream_sequence, after.stream_sequence

    with ThreadPoolExecutor(1) as thread:  # Playwright's event loop may run in this one.
        sequence, newest = thread.submit(asyncio.run, place_and_cancel()).result()
    assert newest - sequence > PAST_MAX
    with stream(alice, max_size=None) as own:
        own.send(op="subscribe", channel="account", after=sequence)
        while sequence < newest:
            update = own.next()
            assert (update["type"], update["previous"]) == ("update", sequence)
            sequence = update["sequence"]
        # As after a restore, the exchange has not come so far.
        own.send(op="subscribe", channel="account", after=newest + 1)
        assert own.next()["events_missed"] is True


def test_private_streams_need_a_login_from_the_same_origin(venue: Venue) -> None:
    """Another site cannot use the cookie. An invalid request does not close the connection."""
    alice = venue.trader()
    with stream(Browser(venue.url)) as public:
        for request, code in (
            ({"op": "subscribe", "channel": "account"}, "login_required"),
            ({"op": "subscribe", "channel": "book", "market": 999}, "not_found"),
            ({"op": "dance"}, "request_invalid"),
            ({"op": "subscribe"}, "request_invalid"),
        ):
            public.send(**request)
            assert public.next()["code"] == code
        public.send(op="ping")
        assert public.next() == {"type": "pong"}
    with pytest.raises(InvalidStatus) as refused, stream(alice, origin="https://evil.example"):
        pass
    assert refused.value.response.status_code == 403


def test_first_look_at_a_quiet_market_has_each_trade_once(venue: Venue) -> None:
    maker, taker, market = venue.trader(), venue.trader(), venue.open_market("Quiet")
    maker("POST", "/v1/orders", order(market, "buy", "yes", "0.4", "10"))
    for shares in ("1", "2"):
        taker("POST", "/v1/orders", order(market, "buy", "no", "0.6", shares))
    wait_until(lambda: len(taker("GET", "/v1/fills").json["data"]) == 2)

    with stream(venue.reader) as public:
        public.send(op="subscribe", channel="trades", market=market)
        first = public.next()["data"]
        taker("POST", "/v1/orders", order(market, "buy", "no", "0.6", "3"))
        assert [one["shares"] for one in public.next()["data"]] == ["3"]

    assert [(one["shares"], one["price"], one["side"]) for one in first] == [
        ("2", "0.4", "sell"),
        ("1", "0.4", "sell"),
    ]
    assert venue.reader("GET", f"/v1/markets/{market}/trades").json["data"][1:] == first
