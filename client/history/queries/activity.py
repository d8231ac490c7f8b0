"""One list of all that has happened to some accounts: their entries, and their ended orders."""

from collections.abc import Iterator, Sequence
from functools import partial
from typing import Final

from quorumbook.client.history import ended_orders
from quorumbook.client.history.database import Transaction
from quorumbook.client.history.moments import FOREVER_NS
from quorumbook.client.history.moved_months import local_since_ns
from quorumbook.client.history.paging import Order, Page, cursor_of
from quorumbook.client.history.queries.lists import ListQueries
from quorumbook.client.history.record_lists import EVENT_ORDER, read_parts
from quorumbook.client.history.records import EntryType, PastOrder, StatementEntry
from quorumbook.node.domain.terms import SELL_NO, SELL_YES
from quorumbook.node.protocol.messages import EXECUTIONS

Happening = StatementEntry | PastOrder
_Place = tuple[int, ...]
"""Time, log index, ordinal and part."""
_ENTRY_ORDER: Final = (*EVENT_ORDER, "part")
_LAST: Final = 1 << 62
"""In place of the log index, which an order's row lacks: it ends after the fills of that moment."""
_CASHING_KINDS: Final = frozenset({EntryType.MERGE, EntryType.MERGE_OUTCOMES, EntryType.REDEEM})
_COST_BEFORE: Final = (
    "SELECT yes_cost + no_cost FROM history_entries WHERE account = ? AND market = ? "
    "AND stamp_ns >= ? AND stamp_ns <= ? AND (stamp_ns, log_index, ordinal, part) < (?, ?, ?, ?) "
    "ORDER BY stamp_ns DESC, log_index DESC, ordinal DESC, part DESC LIMIT 1"
)


class ActivityQueries(ListQueries):
    """What a user is told about the past."""

    def activity(
        self,
        accounts: Sequence[int],
        *,
        market: int = 0,
        since_ns: int = 0,
        until_ns: int = FOREVER_NS,
        limit: int = 100,
        cursor: str = "",
    ) -> Page[Happening]:
        """Return the entries of some accounts, and the orders that the exchange has ended for them.

        An order stands at the time of its end. Whatever is recorded later is no older than the
        newest item, so a reader misses nothing who goes on with that time as `since_ns`.
        """
        with self._reading() as transaction:
            # Each list is read by itself, and a later one must not have newer events.
            query = "SELECT stamp_ns FROM history_streams WHERE feed = ?"
            (recorded_ns,) = transaction.row(query, (EXECUTIONS,)) or (0,)
        until_ns = min(until_ns, recorded_ns + 1)
        by_end = Order(ended_orders.COLUMNS, oldest_first=False, cursor=_cursor_of_orders(cursor))
        found: list[Happening] = []
        unread: list[_Place] = []
        for account in accounts:
            entries = self.entries(
                account,
                market=market,
                since_ns=since_ns,
                until_ns=until_ns,
                limit=limit,
                cursor=cursor,
            )
            parts = partial(
                ended_orders.ended_parts,
                account=account,
                market=market,
                since_ns=since_ns,
                until_ns=until_ns,
            )
            orders = read_parts(self._reading, PastOrder, parts, by_end, limit)
            found += [*entries.items, *orders.items]
            if entries.cursor:
                unread.append(_place_in(entries.cursor))
            if orders.cursor:
                unread.append(_place_of_end(*by_end._replace(cursor=orders.cursor).position()))
        # Behind the place where one list stops, the others would leave a gap.
        end = max(unread, default=())
        items = sorted((one for one in found if _place(one) >= end), key=_place, reverse=True)
        if len(items) > limit:
            end = _place(items[limit - 1])
        return Page(items[:limit], cursor_of(end))

    def stakes(self, entries: Sequence[StatementEntry]) -> dict[StatementEntry, int]:
        """Return what the shares had cost, with fees, that each sale, merge or payout gave up.

        One is missing if the entry before it in its market is in a moved month.
        """
        with self._reading() as transaction:
            transaction.use_indexes()
            return dict(_stakes(transaction, entries))


def _stakes(
    transaction: Transaction, entries: Sequence[StatementEntry]
) -> Iterator[tuple[StatementEntry, int]]:
    local_ns = local_since_ns(transaction)
    for entry in entries:
        if entry.kind in _CASHING_KINDS or entry.intent in {SELL_YES, SELL_NO}:
            values = (entry.account, entry.market, local_ns, entry.stamp_ns, *_place(entry))
            if before := transaction.row(_COST_BEFORE, values):
                yield entry, before[0] - entry.yes_cost - entry.no_cost


def _place(one: Happening) -> _Place:
    if isinstance(one, PastOrder):
        return _place_of_end(one.changed_ns, one.order_id)
    return one.stamp_ns, one.log_index, one.ordinal, one.part


def _place_of_end(changed_ns: int, order_id: int) -> _Place:
    return changed_ns, _LAST, order_id, 0


def _place_in(cursor: str) -> _Place:
    """Return the place that a cursor names. Raises ArgumentError."""
    return tuple(Order(_ENTRY_ORDER, oldest_first=False, cursor=cursor).position())


def _cursor_of_orders(cursor: str) -> str:
    if not cursor:
        return ""
    stamp_ns, log_index, order_id, _ = _place_in(cursor)
    return cursor_of([stamp_ns, order_id if log_index == _LAST else 0])
