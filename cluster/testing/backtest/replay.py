"""Turns recorded sizes and trades into orders for the real engine, which decides every fill.

Added size is a new order at the end of its queue. A trade is an order that takes up to its size
and price, from whoever is first. No level ever has more of the others' size than was recorded.
"""

# ruff: noqa: FBT001 - each row makes these calls, and a keyword is slower.
from collections.abc import Callable, Iterator
from enum import StrEnum
from typing import Final

from quorumbook.client.history.day_files import DEPTH, OPENING_TERMS, TERMS, TRADE, parse_terms
from quorumbook.cluster.testing.backtest.recorded_markets import (
    Level,
    RecordedMarket,
    RecordedMarkets,
)
from quorumbook.cluster.testing.backtest.recorded_session import Commit, RecordedSession
from quorumbook.cluster.testing.backtest.selection import Row
from quorumbook.node.domain.terms import BUY_NO, BUY_YES, IOC
from quorumbook.node.domain.units import PRICE_SCALE
from quorumbook.node.engine.venue import Venue

_ENTRY_COMMANDS: Final = 1_000
_SECOND_NS: Final = 10**9
_NEVER_NS: Final = 1 << 62


class Cancels(StrEnum):
    """Which of the other traders' orders at a price are cancelled first. The files do not say."""

    NEWEST = "newest"
    """The worse case for the bot: the size ahead of it stays for as long as possible."""
    OLDEST = "oldest"


class Replay:
    """Feeds rows to an engine."""

    def __init__(
        self, venue: Venue, commit: Commit, stamp_ns: int, cancels: Cancels, *, is_alone: bool
    ) -> None:
        """Begin at a time, without markets.

        If it `is_alone`, nobody else trades. Then it need not ask the engine what each trade has
        left, and a log entry can have the rows of a long time.
        """
        self._is_alone = is_alone
        self.session: Final = RecordedSession(venue, commit, stamp_ns)
        self.markets: Final = RecordedMarkets(venue, self.session, has_timers=not is_alone)
        self.depth_changes = self.trades = self.traded_lots = 0
        """What the rows have had so far."""
        self.books_compared = self.books_differing = 0
        """At the end of each day, and of the replay. With a bot, they are bound to differ."""
        self.is_watched: Callable[[int], bool] = lambda _: False
        """Tells whether the bot gets a market's changes as they happen."""
        self.is_noticed = False
        """Set it when a log entry has something for the bot. `feed` then ends with that moment."""
        self.on_second: Callable[[], None] = lambda: None
        """Is called before the first row of each second."""
        self.last_ns = stamp_ns
        """The time of the last row, once there are no more."""
        self._second_ns = _NEVER_NS if is_alone else 0
        self._moment_ns = _NEVER_NS
        """If a command that waits may touch the bot: its time, which its log entry must have."""
        self._cancelled_first = -1 if cancels is Cancels.NEWEST else 0
        self._last_id = self._applied_id = 0
        self._next: Row | None = None
        yes, no = venue.account(self.session.buyer_of_yes), venue.account(self.session.buyer_of_no)
        assert yes is not None
        assert no is not None
        self._bid_with, self._ask_with = yes.orders_by_client.get, no.orders_by_client.get

    def feed(self, rows: Iterator[Row], until_ns: int) -> int:
        """Apply the rows up to a time, and return the time of the next one; 0 at their end.

        Rows that the bot can neither see nor be touched by share a log entry. It returns early
        when the bot has something to react to.
        """
        session, markets = self.session, self.markets.by_recorded_number
        is_alone, is_watched, self.is_noticed = self._is_alone, self.is_watched, False
        row, self._next = self._next or next(rows, None), None
        while row is not None:
            stamp_ns, _, _, number, kind, side, price, lots, change, traded, _, text = row
            if stamp_ns > self._moment_ns:
                self._flush()
                self._moment_ns = _NEVER_NS
                until_ns = 0 if self.is_noticed else until_ns
            if stamp_ns > until_ns:
                self._next = row
                break
            if stamp_ns >= self._second_ns:
                self._second_ns = stamp_ns - stamp_ns % _SECOND_NS + _SECOND_NS
                self.on_second()
            known = markets.get(number)
            if not is_alone and (kind == TERMS or (known and is_watched(known.number))):
                until_ns = stamp_ns
            if kind == DEPTH:
                self.depth_changes += 1
                if known is not None:
                    if traded and is_alone:
                        _take_oldest(
                            (known.bids if side == "bid" else known.asks).get(price), traded
                        )
                    elif traded and self._applied_id != self._last_id:
                        self._flush()  # The engine tells what the trades have left.
                    session.stamp_ns = stamp_ns
                    self._resize(known, side == "bid", price, lots, change + traded)
            elif kind == TRADE:
                self.trades += 1
                self.traded_lots += lots
                # The engine ends an auction by itself, with the bot's orders in it.
                if known is not None and not known.is_uncrossing:
                    session.stamp_ns = stamp_ns
                    self._place(known, side == "bid", price, lots, IOC)
            elif kind == TERMS:
                self._flush()
                session.stamp_ns = stamp_ns
                self.markets.follow(parse_terms(text))
            elif kind == OPENING_TERMS and known is not None:
                self._compare(known)
            if len(session.records) >= _ENTRY_COMMANDS:
                self._flush()
            if (row := next(rows, None)) is None:
                self.last_ns = stamp_ns
        self._flush()
        self._moment_ns = _NEVER_NS
        return 0 if row is None else int(row[0])

    def compare_books(self) -> None:
        """Count the books that differ from the recorded ones now."""
        for known in self.markets.by_number.values():
            self._compare(known)

    def _compare(self, known: RecordedMarket) -> None:
        self._flush()
        self.books_compared += 1
        self.books_differing += not known.is_as_recorded

    def _flush(self) -> None:
        self.session.flush()
        self._applied_id = self._last_id

    def _resize(
        self, known: RecordedMarket, is_bid: bool, price: int, lots: int, added: int
    ) -> None:
        """Follow a level that has `lots` now, after others have added some or cancelled some."""
        levels = known.bids if is_bid else known.asks
        if (level := levels.get(price)) is None:
            level = levels[price] = Level()
        orders, find = level.orders, self._bid_with if is_bid else self._ask_with
        may_differ = not self._is_alone or known.is_uncrossing
        # Fills take the oldest orders.
        while may_differ and orders and (first := orders[0])[0] <= self._applied_id:
            order = find(first[0])
            left = 0 if order is None else order.leaves
            if left < first[1]:
                level.lots -= first[1] - left
                first[1] = left
            if left:
                break
            orders.popleft()
        wanted = level.lots if known.is_uncrossing else level.lots + added
        wanted = lots if wanted > lots else wanted if wanted > 0 else 0  # noqa: FURB136 - faster
        if wanted > level.lots:
            self._place(known, is_bid, price, wanted - level.lots, known.force)
            orders.append([self._last_id, wanted - level.lots])
        elif wanted < level.lots:
            self._cancel(known, is_bid, level, level.lots - wanted)
        level.lots, level.recorded = wanted, lots
        if not lots:
            del levels[price]

    def _place(
        self, known: RecordedMarket, is_bid: bool, price: int, lots: int, force: int
    ) -> None:
        session, frames = self.session, self.session.frames
        self._last_id = name = self._last_id + 1
        if not self._is_alone:
            book = known.market.book
            if force == IOC or (price >= book.asks.best if is_bid else price <= book.bids.best):
                self._moment_ns = session.stamp_ns
        # One account buys only YES and the other only NO, so no order is a self-trade.
        if is_bid:
            frames.place(session.buyer_of_yes, known.number, name, price, BUY_YES, force, lots)
        else:
            price = PRICE_SCALE - price
            frames.place(session.buyer_of_no, known.number, name, price, BUY_NO, force, lots)
        session.records.append(session.prefix + frames.take())
        if known.is_guarded:
            session.guarded[known.number] = known.market

    def _cancel(self, known: RecordedMarket, is_bid: bool, level: Level, lots: int) -> None:
        session, frames, orders = self.session, self.session.frames, level.orders
        account = session.buyer_of_yes if is_bid else session.buyer_of_no
        while lots:
            order = orders[self._cancelled_first]
            if order[1] > lots:
                frames.reduce(account, known.number, 0, order[0], lots)
                order[1], lots = order[1] - lots, 0
            else:
                frames.cancel(account, known.number, 0, order[0])
                lots -= order[1]
                del orders[self._cancelled_first]
            session.records.append(session.prefix + frames.take())
        if known.is_guarded:
            session.guarded[known.number] = known.market


def _take_oldest(level: Level | None, lots: int) -> None:
    """Note what a trade takes from a level."""
    while level is not None and level.orders and lots:
        first = level.orders[0]
        taken = min(lots, first[1])
        first[1], level.lots, lots = first[1] - taken, level.lots - taken, lots - taken
        if not first[1]:
            level.orders.popleft()
