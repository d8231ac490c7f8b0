"""Calculates one day's rewards from the recorded events. The payer and `rewards verify` use it."""

import threading
from bisect import bisect_right
from collections import Counter, defaultdict, deque
from collections.abc import Iterator
from typing import Final

from msgspec import Struct

from quorumbook.client.formats import events as formats
from quorumbook.client.history.candles import MINUTE_NS
from quorumbook.client.history.database import DatabaseError, Transaction
from quorumbook.client.history.event_log import frames_after
from quorumbook.client.history.moments import time_before
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.client.history.source import require_readable
from quorumbook.cluster.runtime.catalogue.reward_earnings import Earning
from quorumbook.cluster.runtime.catalogue.reward_terms import (
    LEAST,
    DayTerms,
    Hex,
    Pool,
    Referral,
    in_force,
)
from quorumbook.cluster.services.rewards.book import Book, Order
from quorumbook.cluster.services.rewards.liquidity import MarketDay, fillable, moments, scores
from quorumbook.cluster.services.rewards.referrals import FindReferral, Owner, ReferralDay
from quorumbook.node.domain import events as layout
from quorumbook.node.domain.terms import OPEN
from quorumbook.node.protocol.messages import EXECUTIONS, VENUE

_CLOCKS_DIFFER_NS: Final = MINUTE_NS
"""The most that the recorder's clock may be ahead of the log's."""
_Event = tuple[int, int, int, int, bytes, int]
"""Time, log index, type, stream, and the frames with the place of this one."""


class Statement(Struct, frozen=True, forbid_unknown_fields=True):
    """What somebody with the log needs to calculate a day again, and what the payer found."""

    terms: DayTerms
    referrals: dict[Hex, Referral]
    earnings: list[tuple[str, str, int, int]]
    """Address, kind, market and amount."""

    def amounts(self) -> Counter[tuple[str, str, int]]:
        """Return the amounts by address, kind and market."""
        found: Counter[tuple[str, str, int]] = Counter()
        for address, kind, market, amount in self.earnings:
            found[address, kind, market] += amount
        return found


class StoppedError(Exception):
    """The program is ending."""


def recorded_until(transaction: Transaction) -> int:
    """Return the whole minute before which the history has every event. Raises DatabaseError."""
    source = require_readable(transaction)
    if not transaction.has_table("history_streams"):
        raise DatabaseError("there is no history yet: `quorumbook up --history` records one")
    feeds = transaction.rows("SELECT log_index, stamp_ns, complete_index FROM history_streams")
    complete = min((row[2] for row in feeds), default=0) if len(feeds) == 3 else 0
    times = [stamp_ns for log_index, stamp_ns, _ in feeds if log_index <= complete]
    if len(times) == len(feeds) and complete:  # Nothing has happened since.
        times.append(source.confirmed_ns - _CLOCKS_DIFFER_NS)
    # While others trade, a feed's last event may never be in a whole entry.
    times.append(time_before(transaction, complete))
    return int(max(0, *times) // MINUTE_NS * MINUTE_NS)  # Rounds down.


def removed_before(transaction: Transaction) -> int:
    """Return the time before which `history remove` has removed the events; 0 if it never ran."""
    row = transaction.row("SELECT before_ns FROM history_removed")
    return int(row[0]) if row else 0


class Day:
    """Follows the history through one day. Its work grows with the day's events and orders."""

    def __init__(self, terms: DayTerms, book: Book, find: FindReferral) -> None:
        """Continue from a book of the day's beginning or earlier, which is changed."""
        assert book.until_ns <= terms.day_ns
        self.terms: Final = terms
        self.book: Final = book
        self.end_ns: Final = terms.day_ns + DAY_NS
        self._moments = deque(moments(bytes.fromhex(terms.secret), terms.day_ns))
        self._excluded = set(map(bytes.fromhex, terms.excluded))
        self._referrals = ReferralDay(terms, find)
        self._pools: defaultdict[int, list[Pool]] = defaultdict(list)
        for pool in terms.pools:
            self._pools[pool.market].append(pool)
        self._min_lots = {
            market: min(one.min_lots for one in pools) for market, pools in self._pools.items()
        }
        self._markets = {
            market: MarketDay(pays_by_minute=terms.pays_by_minute) for market in self._pools
        }
        self._large: dict[int, set[int]] = {market: set() for market in self._pools}
        """IDs of the orders that may score, and of some that have ended. Dust costs no sample."""
        for order_id in book.orders:
            self._note_order(order_id)
        self._owners: dict[int, Owner] = {}
        self._events: dict[int, int] = {}
        self._states: dict[int, list[tuple[int, int]]] = {}
        self._pauses: deque[tuple[int, int, int, int]] = deque()
        self._maker = (0, 0, 0)
        """Fill, account and fee of the last ORDER_FILLED: a maker's comes before its taker's."""

    def advance(
        self, transaction: Transaction, until_ns: int, stopped: threading.Event | None = None
    ) -> None:
        """Take the events and samples before a time. After an error, make a new `Day`."""
        book = self.book
        assert book.until_ns <= until_ns <= self.end_ns
        if book.until_ns < removed_before(transaction):
            book.clear()  # An order whose end was removed would earn forever.
        self._read_markets(transaction, until_ns, stopped)
        counts_fees = self._referrals.is_on
        events = _events(transaction, EXECUTIONS, book.private_index, until_ns, stopped)
        for stamp_ns, log_index, kind, account, frames, start in events:
            if self._moments and self._moments[0] < stamp_ns:
                self._sample_before(transaction, stamp_ns)
            book.private_index = log_index
            self._note_order(book.apply(kind, account, stamp_ns, frames, start))
            if counts_fees and stamp_ns >= self.terms.day_ns:
                self._count_fees(transaction, (stamp_ns, log_index, kind, account, frames, start))
        self._sample_before(transaction, until_ns)
        self._take_pauses(until_ns)
        book.until_ns = until_ns

    def earnings(self) -> list[Earning]:
        """Return what is earned so far. At the day's end, liquidity under 1 USDC is dropped."""
        found = [one for market, day in self._markets.items() for one in day.earnings(market)]
        if self.book.until_ns == self.end_ns:
            sums: Counter[bytes] = Counter()
            for one in found:
                sums[one.address] += one.amount
            found = [one for one in found if sums[one.address] >= LEAST]
        return sorted(one for one in (*found, *self._referrals.earnings()) if one.amount > 0)

    def statement(self) -> Statement:
        """Return the statement of a day that has ended."""
        assert self.book.until_ns == self.end_ns
        rows = [(one.address.hex(), str(one.kind), *one[2:4]) for one in self.earnings()]
        return Statement(self.terms, self._referrals.used, rows)

    def _read_markets(
        self, transaction: Transaction, until_ns: int, stopped: threading.Event | None
    ) -> None:
        for market in self._pools:
            row = transaction.row("SELECT event FROM history_markets WHERE market = ?", (market,))
            self._events[market] = row[0] if row else 0
            self._states[market] = transaction.rows(
                "SELECT stamp_ns, state FROM history_market_states WHERE market = ? "
                "ORDER BY stamp_ns, log_index, ordinal",
                (market,),
            )
        events = _events(transaction, VENUE, self.book.venue_index, until_ns, stopped)
        for stamp_ns, log_index, kind, _, frames, start in events:
            self.book.venue_index = log_index
            if kind == layout.PAUSE_SET:
                scope, subject, level = formats.PAUSE_SET.unpack_from(frames, start)
                self._pauses.append((stamp_ns, scope, subject, level))

    def _take_pauses(self, until_ns: int) -> None:
        while self._pauses and self._pauses[0][0] <= until_ns:
            _, scope, subject, level = self._pauses.popleft()
            (self.book.pauses.add if level else self.book.pauses.discard)((scope, subject))

    def _note_order(self, order_id: int) -> None:
        order = self.book.orders.get(order_id)
        if order and order.market in self._large and order.lots >= self._min_lots[order.market]:
            self._large[order.market].add(order_id)

    def _sample_before(self, transaction: Transaction, until_ns: int) -> None:
        while self._moments and self._moments[0] < until_ns:
            moment = self._moments.popleft()
            self._take_pauses(moment)
            for market, pools in self._pools.items():
                pool = in_force(pools, moment)
                if pool and pool.daily and self._trades(market, moment):
                    self._markets[market].add(pool, self._scores(transaction, pool, moment))

    def _trades(self, market: int, moment: int) -> bool:
        states = self._states[market]
        place = bisect_right(states, moment, key=lambda one: one[0])
        is_open = bool(place) and states[place - 1][1] == OPEN
        return is_open and not self.book.is_paused(market, self._events[market])

    def _scores(self, transaction: Transaction, pool: Pool, moment: int) -> dict[bytes, int]:
        book, resting = self.book, self.book.orders
        ids = self._large[pool.market] = {one for one in self._large[pool.market] if one in resting}
        large = [order for one in sorted(ids) if (order := resting[one]).lots >= pool.min_lots]

        def side(*, is_bid: bool) -> list[Order]:
            orders = (one for one in large if one.is_bid == is_bid)
            best_first = sorted(orders, key=lambda one: one.price, reverse=is_bid)
            return fillable(best_first, lambda account: book.room(account, moment), pool.min_lots)

        def earner_of(account: int) -> bytes | None:
            address = self._owner(transaction, account).address
            return None if address in self._excluded else address

        return scores(side(is_bid=True), side(is_bid=False), pool.max_spread, earner_of)

    def _count_fees(self, transaction: Transaction, event: _Event) -> None:
        stamp_ns, _, kind, account, frames, start = event
        if kind == layout.ORDER_FILLED:
            fill_id, fee = formats.ORDER_FILLED.unpack_from(frames, start)[6:8]
            (last_id, maker, maker_fee), self._maker = self._maker, (fill_id, account, fee)
            if last_id == fill_id and maker_fee + fee:
                sides = (maker, maker_fee), (account, fee)
                owners = ((self._owner(transaction, one), paid) for one, paid in sides)
                self._referrals.add_fill(transaction, stamp_ns, *owners)
        elif kind == layout.FEE_RECEIVED:
            order_id, _, _, _, amount = formats.FEE_RECEIVED.unpack_from(frames, start)
            if order_id:
                self._referrals.add_rebate(amount)
        elif kind == layout.DEPOSITED:
            self._referrals.note_deposit(account)

    def _owner(self, transaction: Transaction, account: int) -> Owner:
        if account not in self._owners:
            ((owner, address),) = transaction.rows(
                "SELECT owner, address FROM history_accounts WHERE account = ?", (account,)
            )
            self._owners[account] = (
                self._owner(transaction, owner) if owner else Owner(bytes(address), account)
            )
        return self._owners[account]


def calculate_again(transaction: Transaction, statement: Statement) -> Statement:
    """Return what the log gives for a statement's terms, from its first event on.

    Raises DatabaseError if the history lacks any event until the day's end.
    """
    day = Day(statement.terms, Book(), lambda _, friend: statement.referrals.get(friend.hex()))
    if recorded_until(transaction) < day.end_ns:
        raise DatabaseError("the history ends before that day does")
    if removed_before(transaction):
        raise DatabaseError("old events were removed from this history: use one that has them all")
    day.advance(transaction, day.end_ns)
    return day.statement()


def _events(
    transaction: Transaction, feed: int, after: int, until_ns: int, stopped: threading.Event | None
) -> Iterator[_Event]:
    """Yield the events of a feed after a log index and before a time."""
    header = formats.HEADER.unpack_from
    for frames in frames_after(transaction, feed, after):
        if stopped is not None and stopped.is_set():
            raise StoppedError
        start, size = 0, len(frames)
        while start < size:
            length, kind, log_index, _, stream, _, stamp_ns = header(frames, start)
            if stamp_ns >= until_ns:
                return
            yield stamp_ns, log_index, kind, stream, frames, start
            start += length
