"""Selects fills, orders and other records by market and period, and reads a page of them."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager
from typing import Any, Final, NamedTuple

from quorumbook.client.errors import ArgumentError
from quorumbook.client.history.database import DatabaseUnavailableError, Transaction, WaitLimits
from quorumbook.client.history.markets import trading_periods
from quorumbook.client.history.moments import FOREVER_NS, opened_ns
from quorumbook.client.history.moved_months import BRIEFLY, enter_moved_months, local_since_ns
from quorumbook.client.history.paging import Order, Page, cursor_of
from quorumbook.client.history.parlays import LEGS
from quorumbook.client.history.records import (
    FillRecord,
    PastLeg,
    PastOrder,
    StatementEntry,
    TradeRecord,
)
from quorumbook.node.domain.terms import FIRST_PARLAY

LIMIT_MOST: Final = 100_000
ROWS_A_PAGE_MAX: Final = 5_000
"""How many rows a page looks at, if no index leads to those that it wants."""
EVENT_ORDER: Final = ("stamp_ns", "log_index", "ordinal")
SCANNED: Final[dict[type[Any], tuple[str, tuple[str, ...], str]]] = {
    FillRecord: ("history_entries", ("account", *EVENT_ORDER), "stamp_ns"),
    StatementEntry: ("history_entries", ("account", *EVENT_ORDER, "part"), "stamp_ns"),
    TradeRecord: ("history_trades", ("market", *EVENT_ORDER), "stamp_ns"),
    PastOrder: ("history_orders", ("account", "order_id"), "opened_ns"),
    PastLeg: (LEGS, ("account", "market", "leg"), "placed_ns"),
}
"""By record: the table, the columns of its key, and that of the time."""
Where = list[tuple[str, list[int]]]
"""Conditions with their parameters."""
Reading = Callable[[WaitLimits | None], AbstractContextManager[Transaction]]
"""Begins a transaction that reads, with other limits or (None) the usual ones."""


class Part(NamedTuple):
    """The rows of a list that one query reads."""

    table: str
    where: Where
    """What an index finds, in the order of the list."""
    sought: Where
    """What else a row must meet. A page looks at a limited number of rows for it."""
    has_moved_months: bool = False
    rows_max: int = 0
    """How many; 0 for ROWS_A_PAGE_MAX."""


def read_parts[Record: tuple[Any, ...]](
    reading: Reading,
    record: type[Record],
    find_parts: Callable[[Transaction], Sequence[Part]],
    order: Order,
    limit: int,
) -> Page[Record]:
    """Return a page of a list that has one part, or a second one in the moved months.

    If the second part cannot be read at once, the page ends with the rows of the first.
    """
    with reading(None) as transaction:
        transaction.use_indexes()
        first, *older = find_parts(transaction)
        page = _read_part(transaction, record, first, order, limit)
    if page.cursor or not older:
        return page
    short = Page(page.items, _behind(page.items[-1], order) if page.items else "")
    if len(page.items) == limit:
        return short
    try:
        with reading(BRIEFLY if page.items else None) as transaction:
            transaction.use_indexes()
            rest = _read_part(transaction, record, older[0], order, limit - len(page.items))
    except DatabaseUnavailableError:
        if not page.items:
            raise
        return short
    return Page([*page.items, *rest.items], rest.cursor)


def _read_part[Record: tuple[Any, ...]](
    transaction: Transaction, record: type[Record], part: Part, order: Order, limit: int
) -> Page[Record]:
    if part.has_moved_months:
        enter_moved_months(transaction)
    names: Sequence[str] = record._fields  # type: ignore[attr-defined]
    if not part.sought:
        return read_page(transaction, record, names, part.table, part.where, order, limit)
    # A long page may look further, because a maker has a rebate beside each fill.
    most = part.rows_max or max(ROWS_A_PAGE_MAX, 3 * checked_limit(limit))
    chosen, values = _joined([*part.where, *order.conditions()])
    sought, sought_values = _joined(part.sought)
    in_order = f"FROM {part.table} WHERE {chosen} {order.clause}"
    # SQLite keeps the order of the inner query, and would read all of it to sort it again.
    again = order.clause if transaction.kind == "postgresql" else ""
    rows = transaction.rows(
        f"SELECT {', '.join(names)} FROM (SELECT * {in_order} LIMIT ?) AS seen "  # noqa: S608 - names of this program
        f"WHERE {sought} {again} LIMIT ?",
        (*values, most, *sought_values, checked_limit(limit) + 1),
    )
    items = [record(*row) for row in rows[:limit]]
    if len(rows) > limit:
        return Page(items, _behind(items[-1], order))
    keys = f"SELECT {', '.join(order.columns)} {in_order} LIMIT 2 OFFSET ?"
    last = transaction.rows(keys, (*values, most - 1))
    if len(last) < 2:
        return Page(items, "")
    *before, ordinal = last[0]
    is_returned = bool(items) and _behind(items[-1], order) == cursor_of(last[0])
    if last[0] == last[1] and not order.oldest_first and not is_returned:
        ordinal += 1  # The page ends amid one event's entries, and its fill may be the next one.
    return Page(items, cursor_of([*before, ordinal]))


def read_page[Record: tuple[Any, ...]](
    transaction: Transaction,
    record: type[Record],
    names: Sequence[str],
    table: str,
    where: Where,
    order: Order,
    limit: int,
) -> Page[Record]:
    """Return a page of the rows that meet all conditions, with the columns `names`."""
    chosen, values = _joined([*where, *order.conditions()])
    query = f"SELECT {', '.join(names)} FROM {table} WHERE {chosen} {order.clause} LIMIT ?"  # noqa: S608 - names of this program
    rows = transaction.rows(query, (*values, checked_limit(limit) + 1))
    items = [record(*row) for row in rows[:limit]]
    return Page(items, _behind(items[-1], order) if len(rows) > limit else "")


def _joined(where: Where) -> tuple[str, list[int]]:
    chosen = " AND ".join(text for text, _ in where) or "1 = 1"
    return chosen, [value for _, own in where for value in own]


def _behind(item: object, order: Order) -> str:
    return cursor_of([getattr(item, name) for name in order.columns])


class Events(NamedTuple):
    """Some rows of a table that is divided into months: those of an account, a market, or both."""

    table: str
    account: int | None
    market: int
    since_ns: int
    until_ns: int

    def parts(self, order: Order, sought: Where, transaction: Transaction) -> list[Part]:
        """Return the parts of their list. From the newest row on, moved months come second."""
        since_ns = self.since_ns
        if order.oldest_first and order.cursor:
            since_ns = max(since_ns, order.position()[order.columns.index("stamp_ns")])
        where: Where = [("market = ?", [self.market])]
        if self.account is not None:
            where = [("account = ?", [self.account]), *market_is(self.market)]
        where += period("stamp_ns", since_ns, self.until_ns)
        local_ns = local_since_ns(transaction)
        if not local_ns:
            return [Part(self.table, where, sought)]
        local = Part(self.table, [*where, ("stamp_ns >= ?", [local_ns])], sought)
        if since_ns >= local_ns or self._first_ns(transaction) >= local_ns:
            return [local]
        if order.oldest_first:
            return [Part(self.table, where, sought, has_moved_months=True)]
        older = [*where, ("stamp_ns < ?", [local_ns])]
        return [local, Part(self.table, older, sought, has_moved_months=True)]

    def _first_ns(self, transaction: Transaction) -> int:
        """Return a time before which the account or the market did not exist."""
        created_ns, _ = trading_periods(transaction, [self.market])[self.market]
        return max(created_ns, opened_ns(transaction, self.account or 0))


def no_parlays(*, with_parlays: bool) -> Iterator[tuple[str, list[int]]]:
    """Yield the condition that leaves parlays out, unless they are wanted."""
    if not with_parlays:
        yield "market < ?", [FIRST_PARLAY]


def market_is(market: int) -> Iterator[tuple[str, list[int]]]:
    """Yield the condition for one market, or none for 0."""
    if market:
        yield "market = ?", [market]


def period(column: str, since_ns: int, until_ns: int) -> Iterator[tuple[str, list[int]]]:
    """Yield a condition for each end that a period has."""
    if since_ns > 0:
        yield f"{column} >= ?", [since_ns]
    if until_ns < FOREVER_NS:
        yield f"{column} < ?", [until_ns]


def checked_limit(limit: int) -> int:
    """Return `limit`. Raises ArgumentError if it is out of range."""
    if not 1 <= limit <= LIMIT_MOST:
        raise ArgumentError("limit", limit, f"from 1 to {LIMIT_MOST:,}")
    return limit
