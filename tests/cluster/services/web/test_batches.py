"""Viewers get merged changes in batches, which are encoded once."""

import asyncio
import json
from types import SimpleNamespace
from typing import Any

import pytest

from quorumbook.cluster.services.web.api.stream import watched
from quorumbook.cluster.services.web.api.stream.batches import Batches, Name
from quorumbook.cluster.services.web.exchange.venue.market_feed import Change
from quorumbook.cluster.services.web.transport.http.problems import refused
from quorumbook.cluster.services.web.views.market_views import Book
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_streams import order, stream
from tests.support.web.event_loop import in_event_loop

BOOK: frozenset[Name] = frozenset({("book", 1)})


class Feed:
    """A book with one bid, whose size the test changes."""

    def __init__(self) -> None:
        self.listeners: dict[object, Any] = {}
        self.ended, self.sequence = False, 0

    def grow(self) -> None:
        self.sequence += 1
        levels = [("bid", "0.4", str(self.sequence))]
        for listener in self.listeners.values():
            listener(Change(self.sequence - 1, self.sequence, levels, [], renewed=False))

    def tell(self) -> None:
        pass

    def book(self, _: int) -> Book:
        return Book(1, self.sequence, [("0.4", str(self.sequence))], [])


class Viewer:
    """Records its frames."""

    def __init__(self) -> None:
        self.is_slow = False
        self.frames: list[bytes] = []

    def write(self, frame: bytes) -> None:
        self.frames.append(frame)

    def seen(self) -> list[tuple[str, int | None, int | None]]:
        batches = [json.loads(one[one.index(b'{"type":"batch"') :]) for one in self.frames]
        messages = [one for batch in batches for one in batch["messages"]]
        return [(one["type"], one.get("previous"), one.get("sequence")) for one in messages]


class Process:
    """Batches of one feed, sent when the test says so."""

    def __init__(self) -> None:
        self.feed, self.is_full = Feed(), False
        services: Any = SimpleNamespace(market_feeds=self)
        self.batches = Batches(services)

    async def of(self, _: int) -> Feed:
        if self.is_full:
            raise refused("too_many_books", "full")
        return self.feed

    async def tick(self, changes: int = 0) -> None:
        for _ in range(3):
            await asyncio.sleep(0)
        for _ in range(changes):
            self.feed.grow()
        await self.batches.send(b"")


@in_event_loop
async def test_changes_are_merged_and_a_late_or_slow_viewer_gets_the_state() -> None:
    process, first, late, slow = Process(), Viewer(), Viewer(), Viewer()
    process.batches.watch(first, BOOK)
    process.batches.watch(slow, BOOK)
    await process.tick()
    process.batches.watch(late, BOOK)
    slow.is_slow = True
    await process.tick(changes=3)
    slow.is_slow = False
    await process.tick()
    await process.tick(changes=2)

    assert first.seen() == [("snapshot", 0, 0), ("update", 0, 3), ("update", 3, 5)]
    assert late.seen() == [("snapshot", 3, 3), ("update", 3, 5)]
    assert slow.seen() == [("snapshot", 0, 0), ("snapshot", 3, 3), ("update", 3, 5)]
    assert first.frames[-1] is late.frames[-1]
    assert b'"changes":[["bid","0.4","5"]]' in first.frames[-1]
    for viewer in (first, late, slow):
        process.batches.watch(viewer, frozenset())
    assert process.feed.listeners == {}


@in_event_loop
async def test_lost_feed_is_reported_once_and_started_again(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(watched, "_pause_after", lambda _: 0)
    process, viewer = Process(), Viewer()
    process.batches.watch(viewer, BOOK)
    await process.tick(changes=1)
    process.feed.ended = process.is_full = True
    for _ in range(3):
        await process.tick()
    process.feed, process.is_full = Feed(), False
    await process.tick(changes=7)

    assert viewer.seen() == [("snapshot", 1, 1), ("error", None, None), ("snapshot", 7, 7)]


@pytest.mark.integration
def test_watcher_sees_prices_book_and_trades_without_a_gap(venue: Venue) -> None:
    market, maker, taker = venue.open_market("Watched"), venue.trader(), venue.trader()
    sequences: dict[str, int] = {}
    known: dict[str, Any] = {}
    wanted = {"book": {"0.4": "7"}, "trades": 3, "tickers": ["3"]}

    def take(message: Any) -> None:
        channel = message.get("channel", "heartbeat")
        if message["type"] == "update":
            assert message["previous"] == sequences[channel]
        sequences[channel] = message.get("sequence", 0)
        if channel == "book":
            bids = {price: shares for _, price, shares in message.get("changes", ())}
            known[channel] = known.get(channel, {}) | dict(message.get("bids", ())) | bids
        elif channel == "trades":
            known[channel] = known.get(channel, 0) + len(message["data"])
        elif channel == "tickers":
            known[channel] = [one["volume"] for one in message["data"]]

    with stream(venue.reader) as viewer:
        viewer.send(op="watch", tickers=[market, 999_999], book=[market], trades=[market])
        assert viewer.next()["code"] == "not_found"
        while len(sequences) < 4:
            for one in viewer.next()["messages"]:
                take(one)
        maker("POST", "/v1/orders", order(market, "buy", "yes", "0.4", "10"))
        for _ in range(3):
            taker("POST", "/v1/orders", order(market, "buy", "no", "0.6", "1"))
        for _ in range(120):  # Heartbeats come without end.
            for one in viewer.next()["messages"]:
                take(one)
            if known == wanted:
                break
        assert known == wanted


@pytest.mark.integration
def test_wrong_watch_is_refused(venue: Venue) -> None:
    with stream(venue.reader) as viewer:
        viewer.send(op="watch", channel="book", market=1)
        viewer.send(op="subscribe", channel="tickers", tickers=[1])
        viewer.send(op="watch", tickers=list(range(501)))
        codes = [viewer.next()["code"] for _ in range(3)]
    assert codes == ["request_invalid", "request_invalid", "too_many_channels"]
