"""Queries that sum up one account's orders and positions."""

from collections.abc import Collection, Sequence
from operator import attrgetter
from typing import Final, NamedTuple

from quorumbook.client.history.database import Transaction
from quorumbook.client.history.markets import trading_periods
from quorumbook.client.history.moments import opened_ns
from quorumbook.client.history.moved_months import (
    enter_moved_months,
    local_orders,
    local_since_ns,
)
from quorumbook.client.history.paging import in_lists
from quorumbook.client.history.positions import read_costs
from quorumbook.client.history.records import EntryType, PositionCost
from quorumbook.node.domain.terms import BUY_NO, BUY_YES, FIRST_PARLAY

MARKETS_SORTED: Final = 2_000
"""Closed positions are sorted in groups of so many markets, the newest group first."""
MARKETS_A_PAGE_MAX: Final = 200
ENTRIES_A_PAGE_MAX: Final = 3_000
_BUYS: Final = frozenset({BUY_YES, BUY_NO})
_ENTRIES: Final = """
    SELECT kind, intent, lots, amount FROM history_entries
    WHERE account = ? AND market = ? AND stamp_ns >= ? AND stamp_ns < ?
    ORDER BY stamp_ns, log_index, ordinal, part LIMIT ?"""


class ClosedPosition(NamedTuple):
    """A market in which an account has no shares left, and the outcome that it bought first."""

    market: int
    is_yes: bool
    lots: int
    """All that it has bought of this outcome. Shares from a split do not count."""
    cost: int
    """Of those lots, with fees."""
    profit: int
    """In the whole market."""
    is_partial: bool = False
    """Whether `lots` and `cost` count only the first ENTRIES_A_PAGE_MAX entries in the market."""


class Place(NamedTuple):
    """Where a page of closed positions begins."""

    below: int = FIRST_PARLAY
    """The group has the markets with the next lower numbers."""
    skipped: int = 0
    """How many of its positions are on earlier pages."""


class ClosedQuery(NamedTuple):
    """Which closed positions, in which order: by profit, or by the lots that were bought."""

    account: int
    markets: Collection[int] | None = None
    by_lots: bool = False
    descending: bool = True
    limit: int = MARKETS_A_PAGE_MAX

    def page(
        self, place: Place, transaction: Transaction
    ) -> tuple[list[ClosedPosition], Place | None]:
        """Return a page, which can be short, and where the next one begins."""
        transaction.use_indexes()
        group = self._newest(transaction, place.below)
        closed = [one for one in group if not one.yes + one.no]
        below = group[-1].market if len(group) == MARKETS_SORTED else 0
        if self.by_lots:  # Only what one page can add up can be sorted.
            summed = _with_purchases(transaction, self.account, closed)
            below = summed[-1].market if len(summed) < len(closed) else below
            summed.sort(key=attrgetter("lots", "market"), reverse=self.descending)
            found, count = summed[place.skipped :][: self.limit], len(summed)
        else:
            closed.sort(key=attrgetter("profit", "market"), reverse=self.descending)
            wanted, count = closed[place.skipped :][: self.limit], len(closed)
            found = _with_purchases(transaction, self.account, wanted)
        if place.skipped + len(found) < count:
            return found, Place(place.below, place.skipped + len(found))
        return found, Place(below) if below else None

    def _newest(self, transaction: Transaction, below: int) -> list[PositionCost]:
        """Return the positions of a group, open ones too, the highest market first."""
        if self.markets is not None:
            named = sorted(one for one in self.markets if 0 < one < below)
            return read_costs(transaction, self.account, named)[::-1][:MARKETS_SORTED]
        rows = transaction.rows(
            f"SELECT {', '.join(PositionCost._fields)} FROM history_positions "  # noqa: S608
            "WHERE account = ? AND market > 0 AND market < ? ORDER BY market DESC LIMIT ?",
            (self.account, below, MARKETS_SORTED),
        )
        return [PositionCost(*row) for row in rows]


def _with_purchases(
    transaction: Transaction, account: int, closed: Sequence[PositionCost]
) -> list[ClosedPosition]:
    """Return as many of the positions as one page can add up, and at least the first."""
    closed = closed[:MARKETS_A_PAGE_MAX]
    periods = trading_periods(transaction, [one.market for one in closed])
    first_ns, local_ns = opened_ns(transaction, account), local_since_ns(transaction)
    if any(max(one, first_ns) < local_ns for one, _ in periods.values()):
        enter_moved_months(transaction)
    found: list[ClosedPosition] = []
    left = ENTRIES_A_PAGE_MAX
    for one in closed:
        since_ns, until_ns = periods[one.market]
        limits = max(since_ns, first_ns), until_ns, left + 1
        entries = transaction.rows(_ENTRIES, (account, one.market, *limits))
        is_partial = len(entries) > left
        if is_partial and found:
            break
        buys = [row[1:] for row in entries[:left] if row[0] == EntryType.FILL and row[1] in _BUYS]
        same = [row for row in buys if row[0] == buys[0][0]]
        bought = sum(lots for _, lots, _ in same), -sum(amount for _, _, amount in same)
        is_yes = not buys or buys[0][0] == BUY_YES
        found.append(ClosedPosition(one.market, is_yes, *bought, one.profit, is_partial))
        left = max(0, left - len(entries))
    return found


def placing_times(account: int, order_ids: Sequence[int], transaction: Transaction) -> list[int]:
    """Return when those of some open orders that are recorded were placed, in ns."""
    table = local_orders(transaction)  # Open orders are never moved.
    query = f"SELECT opened_ns FROM {table} WHERE account = ? AND order_id IN ({{}})"  # noqa: S608
    return [
        row[0]
        for places, some in in_lists(order_ids)
        for row in transaction.rows(query.format(places), (account, *some))
    ]
