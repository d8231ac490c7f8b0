"""Public streams: each message is written once, for all who follow.

Who reads too slowly gets no more updates, and the whole newest state once it has caught up.
"""

import asyncio
from abc import ABC, abstractmethod
from collections.abc import Callable
from typing import Final, Protocol

from quorumbook.client.streams.tickers import Ticker
from quorumbook.cluster.services.web.api.stream.messages import (
    BookSnapshot,
    BookUpdate,
    TickersMessage,
    TradesMessage,
    encode,
)
from quorumbook.cluster.services.web.exchange.venue.market_feed import Change, MarketFeed
from quorumbook.cluster.services.web.exchange.venue.markets import Markets
from quorumbook.cluster.services.web.views.market_views import ticker_view

DEPTH_MAX: Final = 1_000
TRADES_MAX: Final = 50


class Follower(Protocol):
    """A connection."""

    is_slow: bool

    def send(self, message: bytes) -> None:
        """Send a message."""

    def announce_shutdown(self) -> None:
        """Tell the client that the server ends."""

    def end_unless_member(self) -> None:
        """End the connection of a stranger, because the exchange now needs an invitation."""


class Topic(ABC):
    """A public stream and who follows it."""

    def __init__(self) -> None:
        """Begin with nobody."""
        self.followers: dict[Follower, bool] = {}
        """And whether each is behind."""
        self._snapshot: bytes | None = None
        self._is_closed = False
        self._successor: Topic | None = None

    @property
    def is_alive(self) -> bool:
        """Return whether changes still come."""
        return not self._is_closed

    def add(self, follower: Follower) -> None:
        """Send the whole state, and then what changes."""
        state = self.snapshot()  # First: this may publish what the state has in it already.
        self.followers[follower] = False
        follower.send(state)

    def remove(self, follower: Follower) -> None:
        """Send nothing more."""
        if self._successor is not None:
            self._successor.remove(follower)
        self.followers.pop(follower, None)
        if not self.followers:
            self.close()

    def catch_up(self, follower: Follower) -> None:
        """Send the newest state to somebody who was too slow."""
        if self._successor is not None:
            self._successor.catch_up(follower)
        elif self.followers.get(follower):
            state = self.snapshot()
            self.followers[follower] = False
            follower.send(state)

    def hand_over(self, successor: Topic) -> None:
        """Move all followers to a topic with a new feed. They still leave through this one."""
        followers, self.followers, self._successor = self.followers, {}, successor
        self.close()
        for follower in followers:
            successor.add(follower)

    def snapshot(self) -> bytes:
        """Return the whole state, written once until it changes."""
        if self._snapshot is None:
            self._snapshot = self._write_snapshot()
        return self._snapshot

    def publish(self, message: bytes | None) -> None:
        """Send an update to all who can take it; None sends them the whole state."""
        self._snapshot = None
        content = self.snapshot() if message is None else message
        for follower, is_behind in self.followers.items():
            if follower.is_slow:
                self.followers[follower] = True
            elif not is_behind:
                follower.send(content)

    def close(self) -> None:
        """Stop: nobody follows any more."""
        self._is_closed = True

    @abstractmethod
    def _write_snapshot(self) -> bytes: ...


class Tickers:
    """Gives each ticker to the topics of its market and of all markets, and to no others."""

    def __init__(self, markets: Markets) -> None:
        """Listen to the tickers that the process follows anyway."""
        self.markets: Final = markets
        self.listeners: dict[int, Callable[[Ticker], None]] = {}
        markets.listeners[self] = self._take

    def _take(self, ticker: Ticker) -> None:
        for market in (0, ticker.market):
            if market in self.listeners:
                self.listeners[market](ticker)


class TickerTopic(Topic):
    """The newest prices of one market, or with 0 of all."""

    def __init__(self, tickers: Tickers, market: int) -> None:
        """Follow the tickers."""
        super().__init__()
        self._tickers = tickers
        self._market = market
        self._changed: dict[int, Ticker] = {}
        self._sequence = 0
        tickers.listeners[market] = self._take

    def close(self) -> None:
        """Stop."""
        if self.is_alive:  # Else the listener may be that of a newer topic.
            del self._tickers.listeners[self._market]
        super().close()

    def _take(self, ticker: Ticker) -> None:
        if not self._changed:  # Once for all that come together.
            asyncio.get_running_loop().call_soon(self._tell)
        self._changed[ticker.market] = ticker

    def _tell(self) -> None:
        changed, self._changed = self._changed, {}
        previous, self._sequence = self._sequence, self._sequence + 1
        data = [ticker_view(one) for one in changed.values()]
        self.publish(encode(TickersMessage("update", self._market, self._sequence, previous, data)))

    def _write_snapshot(self) -> bytes:
        known = self._tickers.markets.tickers
        wanted = known.values() if not self._market else filter(None, [known.get(self._market)])
        data = [ticker_view(one) for one in wanted]
        return encode(
            TickersMessage("snapshot", self._market, self._sequence, self._sequence, data)
        )


class MarketTopic(Topic):
    """What comes from a market's own stream."""

    def __init__(self, feed: MarketFeed, market: int) -> None:
        """Follow the feed."""
        super().__init__()
        self.feed: Final = feed
        self._market = market
        self._told = feed.sequence
        """As of the last message: nothing that this topic is about has changed since."""
        feed.listeners[self] = self._take

    @property
    def is_alive(self) -> bool:
        """Return whether changes still come."""
        return super().is_alive and not self.feed.ended

    def close(self) -> None:
        """Stop."""
        super().close()
        self.feed.listeners.pop(self, None)

    def _take(self, change: Change) -> None:
        previous = self._told
        if change.renewed:
            self._told = change.sequence
            self.publish(None)
        elif self._concerns(change):
            self._told = change.sequence
            self.publish(self._write_update(change, previous))

    @abstractmethod
    def _concerns(self, change: Change) -> bool: ...

    @abstractmethod
    def _write_update(self, change: Change, previous: int) -> bytes: ...


class BookTopic(MarketTopic):
    """An order book."""

    def _concerns(self, change: Change) -> bool:
        return bool(change.levels)

    def _write_update(self, change: Change, previous: int) -> bytes:
        return encode(BookUpdate(self._market, change.sequence, previous, change.levels))

    def _write_snapshot(self) -> bytes:
        book = self.feed.book(DEPTH_MAX)
        return encode(BookSnapshot(self._market, self._told, self._told, book.bids, book.asks))


class TradesTopic(MarketTopic):
    """The trades of a market."""

    def _concerns(self, change: Change) -> bool:
        return bool(change.trades)

    def _write_update(self, change: Change, previous: int) -> bytes:
        return encode(
            TradesMessage("update", self._market, change.sequence, previous, change.trades)
        )

    def _write_snapshot(self) -> bytes:
        newest = self.feed.trades(TRADES_MAX)
        return encode(TradesMessage("snapshot", self._market, self._told, self._told, newest))
