"""Lists of fills, orders and other records, and single ones of them."""

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from functools import partial
from typing import Any, Final

from quorumbook.client.event_types.vault_events import BatchCut
from quorumbook.client.history.batches import BatchTimes, read_batch_times, read_batches
from quorumbook.client.history.database import (
    Row,
    Transaction,
)
from quorumbook.client.history.moments import (
    FOREVER_NS,
    time_after,
    time_before,
)
from quorumbook.client.history.moved_months import (
    enter_moved_months,
    local_orders,
    local_since_ns,
)
from quorumbook.client.history.order_lists import order_parts, read_order
from quorumbook.client.history.paging import Order, Page
from quorumbook.client.history.parlays import PARLAY_COLUMNS, PARLAYS, read_legs
from quorumbook.client.history.queries.reading import Reader
from quorumbook.client.history.record_lists import (
    EVENT_ORDER,
    LIMIT_MOST,
    SCANNED,
    Events,
    Part,
    Where,
    market_is,
    no_parlays,
    period,
    read_page,
    read_parts,
)
from quorumbook.client.history.records import (
    EntryType,
    FillRecord,
    PastOrder,
    PastParlay,
    StatementEntry,
    TradeRecord,
)
from quorumbook.client.history.revenue import ALL, ALL_PARLAYS, DAY_NS, require_sums
from quorumbook.client.parlay_legs import ParlayLeg
from quorumbook.node.domain.terms import FIRST_PARLAY

ORDERS_SEARCHED: Final = 50_000
_ORDERS_SEARCHED_FIRST: Final = 500
_TRADES: Final = f"SELECT {', '.join(TradeRecord._fields)} FROM history_trades WHERE stamp_ns >= ?"  # noqa: S608
_DAY: Final = f"SELECT day_ns FROM history_market_days WHERE market = {ALL} AND fills > 0"  # noqa: S608


class ListQueries(Reader):
    """Lists have the newest record first."""

    def fills(
        self,
        account: int,
        *,
        market: int = 0,
        since_ns: int = 0,
        until_ns: int = FOREVER_NS,
        limit: int = 100,
        cursor: str = "",
        oldest_first: bool = False,
        with_parlays: bool = True,
    ) -> Page[FillRecord]:
        """Return an account's fills, in one market or (0) all."""
        order = Order(EVENT_ORDER, oldest_first, cursor)
        sought: Where = [("kind = ?", [int(EntryType.FILL)])]
        sought += no_parlays(with_parlays=with_parlays)
        own = Events("history_entries", account, market, since_ns, until_ns)
        return self._events(FillRecord, own, sought, order, limit)

    def entries(
        self,
        account: int,
        *,
        market: int = 0,
        kind: int = 0,
        since_ns: int = 0,
        until_ns: int = FOREVER_NS,
        limit: int = 100,
        cursor: str = "",
        oldest_first: bool = False,
        with_parlays: bool = True,
    ) -> Page[StatementEntry]:
        """Return an account's statement: every change of its cash and shares.

        With an EntryType as `kind`, only those: EntryType.REDEEM has the payouts of markets.
        """
        order = Order((*EVENT_ORDER, "part"), oldest_first, cursor)
        sought: Where = [("kind = ?", [kind])] if kind else []
        sought += no_parlays(with_parlays=with_parlays)
        own = Events("history_entries", account, market, since_ns, until_ns)
        return self._events(StatementEntry, own, sought, order, limit)

    def trades(
        self,
        market: int,
        *,
        since_ns: int = 0,
        until_ns: int = FOREVER_NS,
        limit: int = 100,
        cursor: str = "",
        oldest_first: bool = False,
    ) -> Page[TradeRecord]:
        """Return the fills of a market, without the accounts."""
        order = Order(EVENT_ORDER, oldest_first, cursor)
        own = Events("history_trades", None, market, since_ns, until_ns)
        return self._events(TradeRecord, own, [], order, limit)

    def orders(
        self,
        account: int,
        *,
        market: int = 0,
        state: int = 0,
        since_ns: int = 0,
        until_ns: int = FOREVER_NS,
        limit: int = 100,
        cursor: str = "",
        oldest_first: bool = False,
        with_parlays: bool = True,
    ) -> Page[PastOrder]:
        """Return an account's orders, in one `OrderState` or (0) any.

        The period is that in which they were placed.
        """
        order = Order(("order_id",), oldest_first, cursor)
        wanted = {"market": market, "state": state, "since_ns": since_ns, "until_ns": until_ns}
        sought = [*no_parlays(with_parlays=with_parlays)]
        return read_parts(
            self._reading,
            PastOrder,
            lambda transaction: order_parts(transaction, account, order, sought, **wanted),
            order,
            limit,
        )

    def parlays(
        self,
        account: int,
        *,
        parlay: int = 0,
        limit: int = 100,
        cursor: str = "",
        oldest_first: bool = False,
    ) -> Page[PastParlay]:
        """Return the parlays that an account has bought, open ones too: one, or (0) all."""
        order = Order(("market",), oldest_first, cursor)
        where: Where = [("account = ?", [account]), *market_is(parlay)]
        with self._reading() as transaction:
            if not transaction.has_table(PARLAYS):  # A file from before parlays has none.
                return Page([], "")
            transaction.use_indexes()
            page = read_page(transaction, PastParlay, PARLAY_COLUMNS, PARLAYS, where, order, limit)
            legs = read_legs(transaction, account, [one.market for one in page.items])
        return Page([one._replace(legs=legs[one.market]) for one in page.items], page.cursor)

    def parlay_legs(self, parlays: Sequence[int]) -> dict[int, tuple[ParlayLeg, ...]]:
        """Return the legs of those parlays that were bought, by the parlay's number."""
        with self._reading() as transaction:
            return read_legs(transaction, 0, parlays)

    def order(self, account: int, order_id: int) -> PastOrder | None:
        """Return one of an account's orders, or None if the history does not have it."""
        with self._reading() as transaction:
            return read_order(transaction, account, order_id)

    def order_by_client_id(self, account: int, client_order_id: int) -> PastOrder | None:
        """Return the newest order with a client order ID, among the account's last 50,000."""
        # An index on this ID would slow the recording of every order.
        order = Order(("order_id",), oldest_first=False, cursor="")

        def newest(count: int, transaction: Transaction) -> list[Part]:
            named: Where = [("client_order_id = ?", [client_order_id])]
            parts = order_parts(transaction, account, order, named)
            return [one._replace(rows_max=min(count, ORDERS_SEARCHED)) for one in parts]

        for count in (_ORDERS_SEARCHED_FIRST, ORDERS_SEARCHED):
            page = read_parts(self._reading, PastOrder, partial(newest, count), order, 1)
            if page.items or not page.cursor:
                return next(iter(page.items), None)
        return None

    def find_order(self, order_id: int) -> PastOrder | None:
        """Return an order of any account, or None if the history does not have it."""
        with self._reading() as transaction:
            return read_order(transaction, None, order_id)

    def find_trade(self, fill_id: int, *, market: int = 0) -> TradeRecord | None:
        """Return the trade with a fill ID. Without its market, this reads two days of trades."""
        with self._reading() as transaction:
            return search_trades(transaction, fill_id, market)

    def fills_of(
        self, order: PastOrder, *, log_index: int = 0, limit: int = 100, cursor: str = ""
    ) -> Page[FillRecord]:
        """Return the fills of an order, the oldest first, in one log entry or (0) all."""
        since_ns, until_ns = order.opened_ns, order.changed_ns + 1
        sought: Where = [("order_id = ? AND kind = ?", [order.order_id, int(EntryType.FILL)])]
        if log_index:
            sought.append(("log_index = ?", [log_index]))
            with self._reading() as transaction:
                since_ns = max(since_ns, time_before(transaction, log_index))
                until_ns = min(until_ns - 1, time_after(transaction, log_index)) + 1
        own = Events("history_entries", order.account, order.market, since_ns, until_ns)
        by_time = Order(EVENT_ORDER, oldest_first=True, cursor=cursor)
        return self._events(FillRecord, own, sought, by_time, limit)

    def batches_of(self, fills: Sequence[FillRecord]) -> dict[FillRecord, BatchCut | None]:
        """Return the settlement batch that contains each fill; None until it is sealed."""
        with self._reading() as transaction:
            return read_batches(transaction, fills)

    def batch_times(self, batch: BatchCut) -> BatchTimes:
        """Return when a batch became posted, safe and final."""
        with self._reading() as transaction:
            return read_batch_times(transaction, batch)

    def scan[Record: tuple[Any, ...]](
        self,
        record: type[Record],
        *,
        account: int = 0,
        market: int = 0,
        since_ns: int = 0,
        until_ns: int = FOREVER_NS,
        limit: int = LIMIT_MOST,
        cursor: str = "",
    ) -> Page[Record]:
        """Return records of all accounts and markets, for exports.

        `record` is FillRecord, TradeRecord, PastOrder, StatementEntry or PastLeg. They are sorted
        by account, or trades by market, and then by time.
        """
        table, columns, time = SCANNED[record]
        order = Order(columns, oldest_first=True, cursor=cursor)
        kind: Where = [("kind = ?", [int(EntryType.FILL)])] if record is FillRecord else []
        is_one = bool(market if record is TradeRecord else account)
        if is_one and time == "stamp_ns":
            whose = None if record is TradeRecord else account
            own = Events(table, whose, market, since_ns, until_ns)

            def whole_pages(transaction: Transaction) -> list[Part]:
                parts = own.parts(order, [], transaction)
                return [one._replace(where=[*one.where, *kind]) for one in parts]

            return read_parts(self._reading, record, whole_pages, order, limit)
        where: Where = [*market_is(market), *period(time, since_ns, until_ns), *kind]
        if account:
            where.append(("account = ?", [account]))
            if cursor:  # Otherwise PostgreSQL begins each page at the account's first row.
                where.append((f"{columns[1]} >= ?", order.position()[1:2]))
        names: Sequence[str] = record._fields  # type: ignore[attr-defined]
        with self._reading() as transaction:
            if since_ns < local_since_ns(transaction, table):
                enter_moved_months(transaction)
            elif record is PastOrder:
                table = local_orders(transaction)
            return read_page(transaction, record, names, table, where, order, limit)

    def last_key(self, record: type[Any]) -> int:
        """Return the highest account, or market of trades, in `scan`.

        Parlays and moved months do not count.
        """
        table, (key, *_), time = SCANNED[record]
        with self._reading() as transaction:
            local_ns = local_since_ns(transaction, table)
            table = local_orders(transaction) if record is PastOrder else table
            query = f"SELECT MAX({key}) FROM {table} WHERE {key} < ? AND {time} >= ?"  # noqa: S608
            row = transaction.row(query, (FIRST_PARLAY, local_ns))
        return int(row[0] or 0) if row else 0

    def _events[Record: tuple[Any, ...]](
        self, record: type[Record], events: Events, sought: Where, order: Order, limit: int
    ) -> Page[Record]:
        return read_parts(self._reading, record, partial(events.parts, order, sought), order, limit)


def search_trades(transaction: Transaction, fill_id: int, market: int) -> TradeRecord | None:
    """Return the trade with a fill ID in one market, or (0) in any, on this server first."""
    local_ns = local_since_ns(transaction)
    found = _search_since(transaction, fill_id, market, local_ns)
    if found is None and local_ns:
        enter_moved_months(transaction)
        return _search_since(transaction, fill_id, market, 0)
    return found


def _search_since(
    transaction: Transaction, fill_id: int, market: int, since_ns: int
) -> TradeRecord | None:
    if market:
        row = _in_market(transaction, fill_id, market, since_ns)
    else:
        require_sums(transaction)
        row = _by_days(transaction, fill_id, since_ns)
    return TradeRecord(*row) if row else None


def _in_market(transaction: Transaction, fill_id: int, market: int, since_ns: int) -> Row | None:
    transaction.use_indexes()
    trades = f"{_TRADES} AND stamp_ns <= ? AND market = ?"
    ((until_ns,),) = transaction.rows("SELECT COALESCE(MAX(stamp_ns), 0) FROM history_streams")
    while since_ns <= until_ns:  # A binary search.
        middle = (since_ns + until_ns + 1) // 2
        row = transaction.row(f"{trades} ORDER BY stamp_ns LIMIT 1", (middle, until_ns, market))
        if row is None:
            until_ns = middle - 1
            continue
        met = TradeRecord(*row)
        at_once = (met.stamp_ns, met.stamp_ns, market, fill_id)
        if row := transaction.row(f"{trades} AND fill_id = ?", at_once):
            return row
        if met.fill_id < fill_id:
            since_ns = met.stamp_ns + 1
        else:
            until_ns = middle - 1
    return None


def _by_days(transaction: Transaction, fill_id: int, since_ns: int) -> Row | None:
    """Find two days by a binary search, with any one trade of a day, and read their trades."""
    transaction.use_indexes()
    (removed_ns,) = transaction.row("SELECT before_ns FROM history_removed") or (0,)
    ((first_ns, last_ns),) = transaction.rows(
        f"SELECT ({_DAY} AND day_ns >= ? ORDER BY day_ns LIMIT 1), "
        f"({_DAY} ORDER BY day_ns DESC LIMIT 1)",
        (max(since_ns, removed_ns),),
    )
    if first_ns is None:
        return None

    def day_from(at_ns: int) -> int:
        query = f"{_DAY} AND day_ns >= ? ORDER BY day_ns LIMIT 1"
        return int(transaction.rows(query, (at_ns,))[0][0])

    def is_after(at_ns: int) -> bool:
        row = next(_of_each_market(transaction, day_from(at_ns), "", ()), None)
        return row is None or TradeRecord(*row).fill_id > fill_id  # Trades may be recorded later.

    days = range(first_ns, last_ns + 1, DAY_NS)
    place = bisect_left(days, True, key=is_after)  # noqa: FBT003
    for day_ns in map(day_from, days[max(0, place - 1) : place + 1]):
        if row := next(_of_each_market(transaction, day_ns, "AND fill_id = ?", (fill_id,)), None):
            return row
    return None


def _of_each_market(
    transaction: Transaction, day_ns: int, condition: str, values: Sequence[int]
) -> Iterator[Row]:
    """Yield at most one trade of a day for each market. All parlays count as one."""
    for (market,) in transaction.rows(
        "SELECT market FROM history_market_days WHERE day_ns = ? AND market + 0 > 0 AND fills > 0",
        (day_ns,),
    ):
        sign = ">=" if market == ALL_PARLAYS else "="
        query = f"{_TRADES} AND stamp_ns < ? AND market {sign} ? {condition} LIMIT 1"
        yield from transaction.rows(query, (day_ns, day_ns + DAY_NS, market, *values))
