"""Writes events into the database: all that belongs together in one transaction.

Events are first decoded into a batch of statements, which needs only memory. So the next events can
be decoded while the database works on a batch. Each transaction checks that the database is exactly
where its events begin, so that none is ever recorded twice, out of order or not at all.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from concurrent.futures import Future
from contextlib import ExitStack
from functools import partial
from itertools import islice
from struct import Struct
from typing import Any, Final, NamedTuple

from quorumbook.client.event_types.events import iterate_events
from quorumbook.client.event_types.vault_events import InboxConsumed
from quorumbook.client.history import proposals
from quorumbook.client.history.books import ALL_MARKETS
from quorumbook.client.history.database import Database, Transaction
from quorumbook.client.history.event_log import frames_after
from quorumbook.client.history.moved_months import local_orders, local_since_ns
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.client.history.schema import ENTRY_COLUMNS, TRADE_COLUMNS
from quorumbook.client.history.source import update_source
from quorumbook.cluster.runtime.venue.position_cost import Position
from quorumbook.cluster.services.history.accounting import Accounting, Balance
from quorumbook.cluster.services.history.activity import (
    add_activity,
    add_orders,
    catch_up_activity,
    mark_activity,
    read_highest_block,
)
from quorumbook.cluster.services.history.batch import Batch
from quorumbook.cluster.services.history.binding import create_tables
from quorumbook.cluster.services.history.compression import pack_frames
from quorumbook.cluster.services.history.daily_sums import add_entries, catch_up, mark_summed
from quorumbook.cluster.services.history.day_candles import CANDLE_COLUMNS, DayCandles
from quorumbook.cluster.services.history.event_rows import (
    ORDER_COLUMNS,
    EventRows,
    Market,
    OrderRow,
)
from quorumbook.cluster.services.history.expiry import expire_orders
from quorumbook.cluster.services.history.partitions import Month, Partitions, partition_of
from quorumbook.cluster.services.history.saved_books import save_books
from quorumbook.cluster.services.history.totals import (
    Counted,
    add_to_totals,
    catch_up_totals,
    mark_totaled,
)
from quorumbook.config.executors import new_executor
from quorumbook.node.domain.terms import NET, SELL_NO, SELL_YES
from quorumbook.node.protocol.event_routes import event_count, last_frame_offset
from quorumbook.node.protocol.messages import EXECUTIONS, MARKET_DATA, VENUE

FEEDS: Final = (VENUE, MARKET_DATA, EXECUTIONS)
"""In the order in which they are written: later ones refer to accounts and markets."""
LOG_ROW_BYTES: Final = 8 << 10
"""A row of the log grows up to here before the next begins. Each transaction rewrites it."""
BOOKS_EVERY: Final = 200_000
"""Public events between two saved depths of all markets that have changed."""
KNOWN_MOST: Final = 1_000_000
"""Balances and positions in memory. Above it, they are read when they are needed."""

_HEADER: Final = Struct("<4xhxxqiiqq")


class StreamPosition(NamedTuple):
    """How far a feed is recorded: its last event, how many there were, and how far it is whole."""

    log_index: int = 0
    ordinal: int = 0
    events: int = 0
    complete_index: int = 0
    stamp_ns: int = 0


Positions = dict[int, StreamPosition]


class OtherRecorderError(Exception):
    """Another recorder has written since: what is in memory is out of date."""


class _LogRow:
    """The last row of the log, which grows until it is full."""

    def __init__(self, frames: bytes) -> None:
        _, self.log_index, self.ordinal, _, _, self.stamp_ns = _HEADER.unpack_from(frames)
        self.frames = frames
        self.ends_ns = Month(self.stamp_ns).ends_ns

    def has_room(self, frames: bytes) -> bool:
        """Return whether events may be added: rows are removed with the month they begin in."""
        first_ns = _HEADER.unpack_from(frames)[5]
        return len(self.frames) + len(frames) <= LOG_ROW_BYTES and first_ns < self.ends_ns


class HistoryWriter:
    """Owns the history's tables. Only one can write; another one makes `write` fail.

    After any error a new one must be made: memory and database may differ.
    """

    def __init__(self, database: Database) -> None:
        """Create the tables if they are missing, and read how far they are."""
        create_tables(database)
        catch_up(database)
        catch_up_totals(database)
        catch_up_activity(database)
        self._database = database
        self._accounting = Accounting(self._load_balance, self._load_position)
        self._rows = EventRows(self._accounting)
        self._partitions = Partitions()
        self._day_candles = DayCandles()
        self._log_rows: dict[int, _LogRow] = {}
        self._counted: Counted = set()
        self._loading: Transaction | None = None
        self._end_of_decoding = ExitStack()
        self._thread = new_executor(1, "history writer")
        self._writing: Future[None] | None = None
        self._knows_all = False
        """Whether all balances and positions are in memory: what is not there does not exist."""
        self._highest_account = 0
        """No account with a higher number has a balance or a position in the database."""
        self._highest_order = 0
        """Of the orders that this writer has decoded."""
        with database.transaction(read_only=True) as transaction:
            self.positions = _read_positions(transaction)
            """How far each feed is, with the events of a write that has only begun."""
            self._books_events = self._load(transaction)
            self._highest_block = read_highest_block(transaction)
        self._has_newest_order = not self.positions[EXECUTIONS].events
        """Whether no recorded order has a higher ID than `_highest_order`."""
        self._has_all_depths = self._books_events == self.positions[MARKET_DATA].events
        """Whether this writer has decoded every change of depth since the last saved depths."""

    def _load(self, transaction: Transaction) -> int:
        """Read accounts, markets and resting sales; return at which event depths were saved."""
        rows = self._rows
        found = transaction.rows("SELECT account, mode, owner FROM history_accounts")
        for account, mode, owner in found:
            rows.modes[account] = mode
            if owner:
                rows.owners[account] = owner
        found = transaction.rows("SELECT market, event, stamp_ns, log_index FROM history_markets")
        for market, *created in found:
            rows.add_market(market, Market(*created))
        sales = transaction.rows(
            "SELECT account, market, order_id, intent, leaves FROM history_orders "
            "WHERE state = 1 AND intent IN (?, ?)",
            (SELL_YES, SELL_NO),
        )
        for account, market, order_id, intent, leaves in sales:
            if rows.modes[account] == NET:
                self._accounting.offer(account, market, order_id, intent, leaves)
        self._load_holdings(transaction)
        # The exchange's events may be recorded further than the private ones. Such events are
        # recent, and recording must begin although the server of a moved month is down.
        private = self.positions[EXECUTIONS]
        last = max(private.log_index, private.complete_index)
        local_ns = local_since_ns(transaction)
        for frames in frames_after(transaction, VENUE, last, earliest_ns=local_ns):
            for event in iterate_events(frames):
                if isinstance(event, InboxConsumed):
                    rows.take_inbox(event.entry, event.kind)
        row = transaction.row(
            "SELECT MAX(events) FROM history_books WHERE market = ?", (ALL_MARKETS,)
        )
        return int(row[0] or 0) if row else 0

    def _load_holdings(self, transaction: Transaction) -> None:
        """Read all balances and positions, if memory may hold them."""
        accounting = self._accounting
        self._highest_account = max(
            transaction.rows(f"SELECT MAX(account) FROM {table}")[0][0] or 0  # noqa: S608
            for table in ("history_balances", "history_positions")
        )
        positions = transaction.rows(f"{_POSITIONS} LIMIT ?", (KNOWN_MOST,))
        balances = transaction.rows(f"{_BALANCES} LIMIT ?", (KNOWN_MOST,))
        self._knows_all = len(positions) + len(balances) < KNOWN_MOST
        if self._knows_all:
            for account, market, *position in positions:
                accounting.positions[account, market] = Position(*position)
            for account, *balance in balances:
                accounting.balances[account] = Balance(*balance, is_net=self._rows.is_net(account))

    def write(
        self, frames: dict[int, bytes], complete: dict[int, int], confirmed_ns: int = 0
    ) -> None:
        """Write new events of each feed, and up to which log index each is complete.

        Private events and those of the exchange come in whole log entries. `confirmed_ns` is a time
        at which there was no more market data. Raises OtherRecorderError, and DatabaseError: then
        nothing was written.
        """
        self._commit(self._decode(frames, complete, confirmed_ns))

    def begin_write(
        self, frames: dict[int, bytes], complete: dict[int, int], confirmed_ns: int = 0
    ) -> Future[None]:
        """Do the same, but return as soon as another thread has begun with the transaction.

        The future gets the error of that transaction, and every later write raises it too.
        """
        batch = self._decode(frames, complete, confirmed_ns)
        self._writing = self._thread.submit(self._commit, batch)
        return self._writing

    def limit_complete(self, log_index: int) -> None:
        """Count no feed as complete after a log index."""
        self._await_writing()
        if any(one.complete_index > log_index for one in self.positions.values()):
            with self._database.transaction() as transaction:
                _lock(self.positions, transaction)
                transaction.execute(
                    "UPDATE history_streams SET complete_index = ? WHERE complete_index > ?",
                    (log_index, log_index),
                )
                self.positions = _read_positions(transaction)

    def _await_writing(self) -> None:
        if self._writing is not None:
            self._writing.result()

    def _commit(self, batch: Batch) -> None:
        with self._database.transaction() as transaction:
            batch.run(transaction)

    def _decode(
        self, frames: dict[int, bytes], complete: dict[int, int], confirmed_ns: int
    ) -> Batch:
        """Return the statements for new events, once all earlier events are in the database."""
        batch, before, after = Batch(self._database), self.positions, {}
        batch.add(partial(_lock, before))
        with self._end_of_decoding:
            for feed in FEEDS:
                new = frames.get(feed, b"")
                if new:
                    self._take(batch, feed, new)
                after[feed] = _moved(before[feed], new, complete.get(feed, 0))
        self._loading = None
        self._add_rows(batch, after[EXECUTIONS].events)
        self._add_books(batch, after[MARKET_DATA])
        batch.add(partial(_advance, before, after, confirmed_ns))
        self._forget()
        self._await_writing()
        self.positions = after
        return batch

    def _take(self, batch: Batch, feed: int, frames: bytes) -> None:
        take = {
            VENUE: self._rows.take_venue,
            MARKET_DATA: self._rows.take_public,
            EXECUTIONS: self._rows.take_private,
        }
        take[feed](frames)
        row = self._log_rows.get(feed)
        if row is None or not row.has_room(frames):
            row = self._log_rows[feed] = _LogRow(frames)
        else:
            row.frames += frames
        for stamp_ns in (row.stamp_ns, *_month_beginnings(frames)):
            batch.add(partial(self._partitions.ensure, stamp_ns=stamp_ns))
        key = feed, row.stamp_ns, row.log_index, row.ordinal
        batch.add(partial(_write_log, (*key, event_count(row.frames), pack_frames(row.frames))))

    def _add_rows(self, batch: Batch, private_events: int) -> None:
        """Hand the collected rows over to a batch."""
        rows, accounting = self._rows, self._accounting
        batch.insert("history_accounts", _ACCOUNT_COLUMNS, [*rows.new_accounts.values()])
        batch.add(partial(_write_names, rows.new_events, [*rows.new_markets.values()]))
        batch.insert("history_market_states", _STATE_COLUMNS, rows.market_states)
        batch.insert(proposals.TABLE, proposals.COLUMNS, rows.proposals)
        batch.insert("history_trades", TRADE_COLUMNS, rows.trades)
        if rows.candles:
            self._add_candles(batch)
        if rows.orders:
            self._add_order_rows(batch, rows.orders)
            self._highest_block = add_orders(batch, rows.orders.values(), self._highest_block)
        rows.parlays.write(batch)
        if accounting.entries:
            batch.insert("history_entries", ENTRY_COLUMNS, accounting.entries)
            add_to_totals(batch, accounting, rows.owners, private_events, self._counted)
            add_entries(batch, accounting)
            add_activity(batch, accounting.entries, rows.owners)
            self._add_holdings(batch)
        # New containers, because the batch still needs the old ones.
        rows.new_accounts, rows.new_events, rows.new_markets = {}, [], {}
        rows.market_states, rows.proposals, rows.trades = [], [], []
        rows.candles, rows.orders, accounting.entries = {}, {}, []

    def _add_candles(self, batch: Batch) -> None:
        candles = [
            (*key, one.open, one.high, one.low, one.close, one.lots, one.value, one.trades)
            for key, one in self._rows.candles.items()
        ]
        key = CANDLE_COLUMNS[:3]
        batch.upsert("history_candles", CANDLE_COLUMNS, candles, key=key, changes=_CANDLE_CHANGES)
        markets = self._rows.markets
        older = [  # Most markets of a busy exchange last for less than a day.
            (market, at)
            for market, _, at in self._rows.candles
            if market not in markets or markets[market].stamp_ns < at - at % DAY_NS
        ]
        batch.add(partial(self._day_candles.complete, traded=older))

    def _add_order_rows(self, batch: Batch, orders: dict[int, OrderRow]) -> None:
        """Copy the rows of new orders, which need no search for a conflict."""
        highest, newest = self._highest_order, max(orders)
        self._highest_order = max(highest, newest)
        if not self._has_newest_order:
            highest = newest
            batch.add(partial(self._look_for_order, orders[newest][:2]))
        old = [row for number, row in orders.items() if number <= highest]
        key, changes = ORDER_COLUMNS[:2], _ORDER_CHANGES
        batch.upsert("history_orders", ORDER_COLUMNS, old, key=key, changes=changes)
        new = [row for number, row in orders.items() if number > highest]
        batch.insert("history_orders", ORDER_COLUMNS, new)

    def _look_for_order(self, key: list[int], transaction: Transaction) -> None:
        """Learn whether an order is new. IDs rise with time, and no index has the highest one."""
        if not transaction.row(_HAS_ORDER.format(local_orders(transaction)), key):
            self._has_newest_order = True

    def _add_holdings(self, batch: Batch) -> None:
        accounting = self._accounting
        balances = [
            (account, accounting.balances[account].cash, accounting.balances[account].deposited)
            for account in accounting.changed_balances
        ]
        batch.upsert("history_balances", _BALANCE_COLUMNS, balances, key=("account",))
        positions = [
            (
                *(*key, one.yes, one.no, one.yes_cost, one.no_cost),
                *(one.profit, one.fees, one.volume),
            )
            for key in accounting.changed_positions
            if (one := accounting.positions[key]).profit or key[1]
        ]
        batch.upsert("history_positions", _POSITION_COLUMNS, positions, key=_POSITION_COLUMNS[:2])
        written = (row[0] for row in (*balances, *positions))
        self._highest_account = max([self._highest_account, *written])
        accounting.changed_balances.clear()
        accounting.changed_positions.clear()

    def _add_books(self, batch: Batch, position: StreamPosition) -> None:
        """Save the depth of all markets that have changed since the last time, if it is due."""
        log_index, ordinal, events = position[:3]
        if events - self._books_events >= BOOKS_EVERY:
            known = self._rows.depths if self._has_all_depths else None
            batch.add(lambda one: save_books(one, log_index, ordinal, events, known))
            self._books_events, self._has_all_depths = events, True
            self._rows.depths = defaultdict(dict)

    def _forget(self) -> None:
        """Keep memory bounded: drop the older half of what is known."""
        accounting = self._accounting
        if len(accounting.positions) + len(accounting.balances) > KNOWN_MOST:
            self._knows_all = False
            _drop_older_half(accounting.positions)
            _drop_older_half(accounting.balances)

    def _load_balance(self, account: int) -> Balance:
        row = self._row(f"{_BALANCES} WHERE account = ?", (account,))
        return Balance(*row[1:], is_net=self._rows.is_net(account))

    def _load_position(self, account: int, market: int) -> Position:
        row = self._row(f"{_POSITIONS} WHERE account = ? AND market = ?", (account, market))
        return Position(*row[2:])

    def _row(self, statement: str, parameters: tuple[int, ...]) -> tuple[int, ...]:
        """Return the row of an account, which is the first parameter; () if there is none."""
        if self._knows_all or parameters[0] > self._highest_account:
            return ()
        if self._loading is None:
            self._await_writing()  # The last batch may have a row that memory has dropped since.
            reading = self._database.transaction(read_only=True)
            self._loading = self._end_of_decoding.enter_context(reading)
            _require_positions(self.positions, self._loading)
        return self._loading.row(statement, parameters) or ()


def _lock(positions: Positions, transaction: Transaction) -> None:
    transaction.lock("history")
    _require_positions(positions, transaction)


def _require_positions(positions: Positions, transaction: Transaction) -> None:
    if _read_positions(transaction) != positions:
        raise OtherRecorderError("another recorder has written, or the database was restored")


def _write_log(row: tuple[int, int, int, int, int, bytes], transaction: Transaction) -> None:
    table = partition_of(transaction, "history_log", row[1])
    transaction.upsert(table, _LOG_COLUMNS, [row], key=_LOG_COLUMNS[:4])


def _write_names(
    events: list[tuple[object, ...]], markets: list[tuple[object, ...]], transaction: Transaction
) -> None:
    if events:
        transaction.insert("history_events", _EVENT_COLUMNS, _storable(transaction, events))
    if markets:
        rows = _storable(transaction, markets)
        transaction.upsert("history_markets", _MARKET_COLUMNS, rows, key=("market",))


def _advance(
    before: Positions, after: Positions, confirmed_ns: int, transaction: Transaction
) -> None:
    """Note how far the tables are, at the end of a transaction."""
    changed = [(feed, *position) for feed, position in after.items() if position != before[feed]]
    transaction.upsert("history_streams", _STREAM_COLUMNS, changed, key=("feed",))
    private = after[EXECUTIONS]
    new_events = private.events - before[EXECUTIONS].events
    if new_events:
        mark_summed(transaction, private.events, private.stamp_ns)
        mark_totaled(transaction, private.events, private.stamp_ns)
        mark_activity(transaction)
    expire_orders(transaction, private.stamp_ns, new_events)
    if confirmed_ns:
        update_source(transaction, confirmed_ns=confirmed_ns, mismatch="")


def _storable(transaction: Transaction, rows: Iterable[tuple[Any, ...]]) -> list[list[object]]:
    """Return rows whose names cannot stop the history, whatever the database's encoding."""
    return [
        [transaction.storable(value) if isinstance(value, str) else value for value in row]
        for row in rows
    ]


def _drop_older_half(known: dict[Any, Any]) -> None:
    for key in [*islice(known, (len(known) + 1) // 2)]:
        del known[key]


def _read_positions(transaction: Transaction) -> Positions:
    found = dict.fromkeys(FEEDS, StreamPosition())
    names = ", ".join(_STREAM_COLUMNS)
    for feed, *position in transaction.rows(f"SELECT {names} FROM history_streams"):  # noqa: S608
        found[feed] = StreamPosition(*position)
    return found


def _moved(position: StreamPosition, frames: bytes, complete: int) -> StreamPosition:
    """Return the position behind new events."""
    complete = max(complete, position.complete_index)
    if not frames:
        return position._replace(complete_index=complete)
    _, log_index, ordinal, _, _, stamp_ns = _last_header(frames)
    events = position.events + event_count(frames)
    return StreamPosition(log_index, ordinal, events, max(complete, log_index - 1), stamp_ns)


def _month_beginnings(frames: bytes) -> Iterator[int]:
    """Yield the time of the first event in each month."""
    newest_ns = _last_header(frames)[5]
    offset = ends_ns = 0
    while ends_ns <= newest_ns:
        stamp_ns = _HEADER.unpack_from(frames, offset)[5]
        if stamp_ns >= ends_ns:
            yield stamp_ns
            ends_ns = Month(stamp_ns).ends_ns
        offset += int.from_bytes(frames[offset : offset + 4], "little")


def _last_header(frames: bytes) -> tuple[int, ...]:
    return _HEADER.unpack_from(frames, last_frame_offset(frames))


_STREAM_COLUMNS: Final = ("feed", "log_index", "ordinal", "events", "complete_index", "stamp_ns")
_LOG_COLUMNS: Final = ("feed", "stamp_ns", "log_index", "ordinal", "events", "frames")
_ACCOUNT_COLUMNS: Final = ("account", "mode", "owner", "address", "stamp_ns", "log_index")
_EVENT_COLUMNS: Final = ("event", "kind", "name", "stamp_ns", "log_index")
_MARKET_COLUMNS: Final = ("market", "name", "event", "stamp_ns", "log_index")
_STATE_COLUMNS: Final = ("market", "stamp_ns", "log_index", "ordinal", "state", "price")
_BALANCE_COLUMNS: Final = ("account", "cash", "deposited")
_POSITION_COLUMNS: Final = (
    *("account", "market", "yes", "no", "yes_cost", "no_cost", "profit", "fees", "volume"),
)
_BALANCES: Final = f"SELECT {', '.join(_BALANCE_COLUMNS)} FROM history_balances"  # noqa: S608
_POSITIONS: Final = f"SELECT {', '.join(_POSITION_COLUMNS)} FROM history_positions"  # noqa: S608
_HAS_ORDER: Final = "SELECT 1 FROM {} WHERE account = ? AND order_id = ?"
"""It must not ask the servers of moved months, which may be down."""
_CANDLE_CHANGES: Final = {
    "open": "history_candles.open",
    "high": "CASE WHEN excluded.high > history_candles.high THEN excluded.high "
    "ELSE history_candles.high END",
    "low": "CASE WHEN excluded.low < history_candles.low THEN excluded.low "
    "ELSE history_candles.low END",
    **{name: f"history_candles.{name} + excluded.{name}" for name in ("lots", "value", "trades")},
}
_ORDER_CHANGES: Final = {
    **{
        # 0: the events since have not named it.
        name: f"CASE WHEN excluded.{name} = 0 THEN history_orders.{name} ELSE excluded.{name} END"
        for name in ("intent", "price", "state")
    },
    **{name: f"history_orders.{name} + excluded.{name}" for name in ("filled", "value", "fee")},
    "opened_ns": "history_orders.opened_ns",
}
