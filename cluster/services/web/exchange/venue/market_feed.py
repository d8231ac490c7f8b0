"""The order book and the newest trades of one market, followed while somebody looks."""

import asyncio
from collections import deque
from collections.abc import Callable, Mapping, Sequence
from functools import partial
from itertools import islice
from typing import Final, NamedTuple

import structlog

from quorumbook.client import ClientError
from quorumbook.client.event_types.public_events import DepthChanged, Fill, GridChanged
from quorumbook.client.streams.market_data import BookFeed, BookRenewed
from quorumbook.cluster.services.web.exchange.venue.exchange import Exchange
from quorumbook.cluster.services.web.exchange.venue.markets import Markets
from quorumbook.cluster.services.web.exchange.venue.past import Past
from quorumbook.cluster.services.web.exchange.venue.past_events import past_fills, recorded_fills
from quorumbook.cluster.services.web.views.amounts import price_text, shares_text
from quorumbook.cluster.services.web.views.market_views import Book, Level, Trade, trade_view
from quorumbook.node.domain.terms import BID

TRADES_KEPT: Final = 100
_log = structlog.get_logger()


class Change(NamedTuple):
    """What happened since the last change; with `renewed` the whole book is another."""

    previous: int
    sequence: int
    levels: list[tuple[str, str, str]]
    """Side, price, and the shares that are there now."""
    trades: list[Trade]
    renewed: bool
    grid: GridChanged | None = None
    """The new tick size and minimums, if they have changed."""


class MarketFeed:
    """A market's book, up to date."""

    def __init__(self, exchange: Exchange, markets: Markets, past: Past, feed: BookFeed) -> None:
        """Follow a book."""
        self._feed = feed
        self._markets = markets
        self._past = past
        self.fills: deque[Fill] = deque(maxlen=TRADES_KEPT)
        """The oldest first. Those from before this feed began are here after `load_trades`."""
        self._read_past = partial(past_fills, exchange, feed.book.market, feed.book.sequence)
        self._loading: asyncio.Task[None] | None = None
        self.listeners: dict[object, Callable[[Change], None]] = {}
        self.ended = False
        self._loop = asyncio.get_running_loop()
        self._levels: dict[tuple[int, int], int] = {}
        self._new_trades: list[Trade] = []
        self._renewed = False
        self._grid: GridChanged | None = None
        self._told = feed.book.sequence
        self._is_telling = False
        self._task = asyncio.create_task(self._run())

    @property
    def sequence(self) -> int:
        """The number of the newest event in the market's stream that everybody knows of."""
        return self._told

    def book(self, depth: int) -> Book:
        """Return the best levels of each side."""
        self.tell()
        book = self._feed.book
        bids = sorted(book.bids.items(), reverse=True)[:depth]
        asks = sorted(book.asks.items())[:depth]
        return Book(book.market, self._told, _texts(bids), _texts(asks))

    async def load_trades(self) -> None:
        """Read the trades from before this feed began, once."""
        if self._loading is None:
            self._loading = asyncio.create_task(self._load_trades())
        await asyncio.shield(self._loading)

    async def _load_trades(self) -> None:
        # For a quiet market, a node would search the past events of all others.
        book, past = self._feed.book, None
        ticker = self._markets.tickers.get(book.market)
        if ticker is not None and ticker.sequence == book.sequence:
            past = await recorded_fills(self._past, ticker, TRADES_KEPT)
        if past is None:
            past = await self._read_past()
        older = [one for one in past if not self.fills or one.fill_id < self.fills[0].fill_id]
        self.fills = deque([*older, *self.fills], maxlen=TRADES_KEPT)

    def trades(self, most: int) -> list[Trade]:
        """Return the newest trades, the newest first."""
        return [trade_view(one) for one in islice(reversed(self.fills), most)]

    @property
    def bids(self) -> Mapping[int, int]:
        """The lots that are bid for, by YES price."""
        return self._feed.book.bids

    @property
    def asks(self) -> Mapping[int, int]:
        """The lots that are offered, by YES price."""
        return self._feed.book.asks

    def close(self) -> None:
        """Follow no more."""
        self._feed.close()

    async def _run(self) -> None:
        try:
            async for event in self._feed.updates():
                if isinstance(event, DepthChanged):
                    self._levels[event.side, event.price] = event.lots
                elif isinstance(event, Fill):
                    self.fills.append(event)
                    self._new_trades.append(trade_view(event))
                elif isinstance(event, BookRenewed):
                    self._renewed = True
                elif isinstance(event, GridChanged):
                    self._grid = event
                if not self._is_telling:  # Once for all events that came together.
                    self._is_telling = True
                    self._loop.call_soon(self.tell)
        except ClientError as error:
            _log.warning("market_stream_lost", market=self._feed.book.market, reason=str(error))
        finally:
            self.tell()
            self.ended = True

    def tell(self) -> None:
        """Give the listeners what has happened, if they lack anything."""
        self._is_telling = False
        previous, self._told = self._told, self._feed.book.sequence
        if previous == self._told and not self._renewed:
            return
        levels = [
            ("bid" if side == BID else "ask", price_text(price), shares_text(lots))
            for (side, price), lots in self._levels.items()
        ]
        change = Change(previous, self._told, levels, self._new_trades, self._renewed, self._grid)
        self._levels, self._new_trades, self._renewed, self._grid = {}, [], False, None
        for listener in list(self.listeners.values()):
            listener(change)


async def follow_market(
    exchange: Exchange, markets: Markets, past: Past, market: int
) -> MarketFeed:
    """Return a new feed. Raises ClientError."""
    return MarketFeed(exchange, markets, past, await exchange.client.market_data.book(market))


def _texts(levels: Sequence[tuple[int, int]]) -> list[Level]:
    return [(price_text(price), shares_text(lots)) for price, lots in levels]
