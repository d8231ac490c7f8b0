"""What a connection can watch. Each collects its changes, and encodes them once for a batch."""

import asyncio
from typing import Final, Protocol

from quorumbook.client import ClientError
from quorumbook.client.streams.tickers import Ticker
from quorumbook.cluster.services.web.api.stream.messages import (
    BookSnapshot,
    BookUpdate,
    Channel,
    ErrorMessage,
    TickersMessage,
    TradesMessage,
    encode,
)
from quorumbook.cluster.services.web.api.stream.topics import DEPTH_MAX, TRADES_MAX
from quorumbook.cluster.services.web.exchange.venue.kept_feeds import KeptFeeds
from quorumbook.cluster.services.web.exchange.venue.market_feed import Change, MarketFeed
from quorumbook.cluster.services.web.exchange.venue.markets import Markets
from quorumbook.cluster.services.web.transport.fairness.metering import shared_task
from quorumbook.cluster.services.web.transport.http.problems import Problem, problem_of
from quorumbook.cluster.services.web.views.market_views import Trade, ticker_view

_AGAIN_SECONDS: Final = 1.0


class Watched(Protocol):
    """A channel of one market. Its methods return a message, or b"" for none."""

    def news(self) -> bytes:
        """Return what has changed since the last call."""

    def state(self) -> bytes:
        """Return all that is known. Call it right after `news`."""

    def close(self) -> None:
        """Follow no more."""


class WatchedTicker:
    """A ticker is small, so each message is a snapshot."""

    def __init__(self, markets: Markets, market: int) -> None:
        """Read the tickers that the process follows anyway."""
        self._markets = markets
        self._market = market
        self._ticker: Ticker | None = None
        self._state = encode(TickersMessage("snapshot", market, 0, 0, []))

    def news(self) -> bytes:
        """Return the ticker if it has changed."""
        ticker = self._markets.tickers.get(self._market)
        if ticker is None or ticker is self._ticker:
            return b""
        self._ticker, sequence, data = ticker, ticker.sequence, [ticker_view(ticker)]
        self._state = encode(TickersMessage("snapshot", self._market, sequence, sequence, data))
        return self._state

    def state(self) -> bytes:
        """Return the ticker."""
        return self._state

    def close(self) -> None:
        """Do nothing: it holds nothing."""


class WatchedFeed:
    """The book or the trades of a market. It starts its feed again whenever that has ended."""

    def __init__(self, feeds: KeptFeeds[MarketFeed], channel: Channel, market: int) -> None:
        """Start the feed. The other channels of a connection do not wait for it."""
        self._feeds = feeds
        self._channel = channel
        self._market = market
        self._feed: MarketFeed | None = None
        self._levels: dict[tuple[str, str], tuple[str, str, str]] = {}
        self._trades: list[Trade] = []
        self._is_renewed = False
        self._sequence = 0
        self._state = b""
        self._starting = shared_task(self._start())

    def news(self) -> bytes:
        """Return one update with all changes, or a snapshot if they do not fit into one."""
        feed = self._feed
        if feed is None:
            is_new, self._is_renewed = self._is_renewed, False
            return self._state if is_new else b""
        feed.tell()
        if feed.ended and self._starting.done():
            self._starting = shared_task(self._start())
        if not (self._is_renewed or self._levels or self._trades):
            return b""
        levels, trades, is_renewed = list(self._levels.values()), self._trades, self._is_renewed
        self._levels, self._trades, self._is_renewed, self._state = {}, [], False, b""
        previous, self._sequence = self._sequence, feed.sequence
        if is_renewed or len(trades) > TRADES_MAX:
            return self.state()
        if levels:
            return encode(BookUpdate(self._market, self._sequence, previous, levels))
        return encode(TradesMessage("update", self._market, self._sequence, previous, trades))

    def state(self) -> bytes:
        """Return a snapshot, or why there is none."""
        feed, market, at = self._feed, self._market, self._sequence
        if feed is not None and not self._state:
            if self._channel == "book":
                book = feed.book(DEPTH_MAX)
                self._state = encode(BookSnapshot(market, at, at, book.bids, book.asks))
            else:
                newest = feed.trades(TRADES_MAX)
                self._state = encode(TradesMessage("snapshot", market, at, at, newest))
        return self._state

    def close(self) -> None:
        """Follow no more."""
        self._starting.cancel()
        if self._feed is not None:
            del self._feed.listeners[self]

    async def _start(self) -> None:
        while True:
            try:
                feed = await self._feeds.of(self._market)
                if self._channel == "trades":
                    await feed.load_trades()
            except (Problem, ClientError) as error:
                problem = error if isinstance(error, Problem) else problem_of(error)
                self._report(problem)
                await asyncio.sleep(_pause_after(problem))
            else:
                feed.listeners[self] = self._take
                self._feed, self._is_renewed = feed, True
                return

    def _report(self, problem: Problem) -> None:
        message = encode(
            ErrorMessage(problem.code, problem.message, channel=self._channel, market=self._market)
        )
        if message != self._state:
            self._feed, self._state, self._is_renewed = None, message, True

    def _take(self, change: Change) -> None:
        self._is_renewed |= change.renewed
        if self._channel == "book":
            self._levels.update((one[:2], one) for one in change.levels)
        else:
            self._trades += change.trades


def _pause_after(problem: Problem) -> float:
    return max(_AGAIN_SECONDS, problem.retry_after_ms / 1_000)
