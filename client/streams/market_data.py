"""Follows executions, markets and order books."""

from collections.abc import AsyncIterator, Iterator
from typing import NamedTuple

from quorumbook.client.arguments import checked
from quorumbook.client.errors import ArgumentError
from quorumbook.client.event_types.events import Event, iterate_events
from quorumbook.client.event_types.public_events import DepthChanged
from quorumbook.client.record_types.records import parse_levels
from quorumbook.client.streams.book_view import BookView
from quorumbook.client.streams.freshness import Freshness
from quorumbook.client.streams.order_queues import OrderFeed
from quorumbook.client.streams.reader import Reader
from quorumbook.client.streams.steps import Steps
from quorumbook.client.streams.subscription import Subscription
from quorumbook.client.streams.tickers import TickerFeed
from quorumbook.client.transport.loop_binding import StaysHere
from quorumbook.client.units import MarketId
from quorumbook.node.domain.terms import BID
from quorumbook.node.protocol import messages


class LocalBook:
    """A market's order book in YES prices, at one sequence number. Sizes are in lots."""

    def __init__(self, market: int) -> None:
        """Start empty, before any sequence."""
        self.market = market
        self.sequence = 0
        self.bids: dict[int, int] = {}
        self.asks: dict[int, int] = {}

    def reset(self, sequence: int, levels: bytes) -> None:
        """Replace the book by `levels`, the state at `sequence`."""
        self.sequence = sequence
        self.bids = {}
        self.asks = {}
        for level in parse_levels(levels):
            (self.bids if level.side == BID else self.asks)[level.price] = level.lots

    def apply(self, event: Event) -> None:
        """Apply an event of the market. Events that are older than the book change nothing."""
        sequence = event.header.stream_sequence
        if sequence <= self.sequence:
            return
        self.sequence = sequence
        if isinstance(event, DepthChanged):
            side = self.bids if event.side == BID else self.asks
            if event.lots:
                side[event.price] = event.lots
            else:
                side.pop(event.price, None)

    @property
    def yes(self) -> BookView:
        """The current book in YES prices."""
        return BookView(dict(self.bids), dict(self.asks))

    @property
    def no(self) -> BookView:
        """The current book in NO prices."""
        return BookView(self.bids, self.asks).other()

    @property
    def best_bid(self) -> int | None:
        """The highest bid for YES, or None."""
        return max(self.bids, default=None)

    @property
    def best_ask(self) -> int | None:
        """The lowest ask for YES, or None."""
        return min(self.asks, default=None)


class BookRenewed(NamedTuple):
    """The book was replaced by its state at `sequence`, because changes were missed."""

    sequence: int


class BookFeed(StaysHere):
    """An order book that is kept up to date, also over reconnects."""

    def __init__(self, subscription: Subscription) -> None:
        """Follow `subscription`, which begins with the depth."""
        self._subscription = subscription
        self._events: Iterator[Event] = iter(())
        """Those that have come and that the book has not followed yet."""
        self.book = LocalBook(subscription.stream)
        self._take_levels()
        subscription.freshness.followed = lambda: self.book.sequence

    def _take_levels(self) -> bool:
        subscription = self._subscription
        if subscription.levels is None:
            return False
        self.book.reset(subscription.levels_sequence, subscription.levels)
        subscription.levels = None
        return True

    @property
    def freshness(self) -> Freshness:
        """How recent the book is. It ages while your program takes no changes from `updates`."""
        return self._subscription.freshness

    def updates(self) -> AsyncIterator[Event | BookRenewed]:
        """Yield the events of the market, each after it was applied to the book.

        If your program is too slow, it gets a BookRenewed instead of the events that it missed.
        """
        return Steps(self._next)

    async def _next(self) -> Event | BookRenewed:
        while True:
            for event in self._events:
                self.book.apply(event)
                return event
            frames = await self._subscription.batch()
            if not frames and self._subscription.levels is None:
                raise StopAsyncIteration
            self._events = iterate_events(frames)
            if self._take_levels():
                return BookRenewed(self.book.sequence)

    async def until(self, sequence: int) -> LocalBook:
        """Return the book when it has reached `sequence`."""
        if self.book.sequence < sequence:
            async for _ in self.updates():
                if self.book.sequence >= sequence:
                    break
        return self.book

    def close(self) -> None:
        """End the subscription."""
        self._subscription.close()


@checked
class MarketData:
    """Subscriptions. They continue over reconnects without gaps or repeated events.

    The client opens one more connection for each 1,000 streams.
    """

    def __init__(self, reader: Reader) -> None:
        """Subscribe through `reader`."""
        self._reader = reader

    async def executions(
        self, account: int = 0, *, after: int | None = None, partial: bool = False
    ) -> Subscription:
        """Follow an account's orders, fills and money, by default those of the key's own account.

        For brokers, account 0 means all accounts. With `after`, the `last_sequence` that your
        program has processed, it also gets the events since then; `after=0` gives the whole stream.
        If no node stores all of them any more, this raises SubscriptionRefusedError (TOO_OLD), or
        with `partial` begins with the oldest stored event.
        """
        await self._reader.connected()
        stream = account or self._reader.account
        return await self._follow(messages.EXECUTIONS, stream, after, partial=partial)

    async def market(
        self, market: MarketId = 0, *, after: int | None = None, partial: bool = False
    ) -> Subscription:
        """Follow the fills, depth and state of a market; 0 means all markets.

        `after` and `partial` work as in `executions`.
        """
        market = await self._reader.names.market(market)
        return await self._follow(messages.MARKET_DATA, market, after, partial=partial)

    async def _follow(
        self, feed: int, stream: int, after: int | None, *, partial: bool
    ) -> Subscription:
        if after is not None and not stream:
            raise ArgumentError("after", after, "None where all streams are followed together")
        reader = self._reader.with_room(feed, stream)
        return await reader.follow(
            Subscription(reader, feed, stream, last_sequence=after, partial=partial)
        )

    async def venue(self) -> Subscription:
        """Follow the events of the exchange as a whole. For brokers, operators and readers."""
        return await self._reader.subscribe(messages.VENUE, 0)

    async def book(self, market: MarketId) -> BookFeed:
        """Follow the order book of a market: its whole depth, then every change."""
        market = await self._reader.names.market(market)
        subscription = await self._reader.subscribe(messages.MARKET_DATA, market, with_depth=True)
        return BookFeed(subscription)

    async def tickers(self, market: MarketId = 0) -> TickerFeed:
        """Follow the best prices, last fill and volume of a market; 0 means all markets.

        You always get the newest values. A slow program skips the older ones.
        """
        market = await self._reader.names.market(market)
        reader = self._reader.with_room(messages.TICKERS, market)
        return await reader.follow(TickerFeed(reader, market))

    async def orders(self, market: MarketId) -> OrderFeed:
        """Follow every order in a market's book, in order of priority, without the accounts."""
        market = await self._reader.names.market(market)
        reader = self._reader.with_room(messages.ORDERS, market)
        return await reader.follow(OrderFeed(reader, market))
