"""Removes old events, and keeps what later questions need of them.

Balances, positions, orders and candles stay. Entries bring forward each account's cash, and the
positions that have shares, whose purchases are kept for tax reports. The order books at that moment
are saved.
"""

from collections.abc import Callable, Iterator
from itertools import groupby
from struct import Struct
from typing import Final, NamedTuple

from quorumbook.client.history.database import MAINTENANCE_LIMITS, Database, Transaction
from quorumbook.client.history.event_log import unpack_frames
from quorumbook.client.history.moments import FOREVER_NS
from quorumbook.client.history.moved_months import local_orders, local_since_ns
from quorumbook.client.history.records import EntryType, OrderState, StatementEntry
from quorumbook.client.history.schema import ENTRY_COLUMNS, PARTITIONED
from quorumbook.client.history.source import read_source
from quorumbook.client.history.statements import CARRIED_PURCHASES, read_purchases
from quorumbook.cluster.runtime.catalogue.reward_earnings import first_open_day
from quorumbook.cluster.runtime.catalogue.reward_terms import day_text, read_settings
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.history.binding import create_tables
from quorumbook.cluster.services.history.compression import pack_frames
from quorumbook.cluster.services.history.other_servers import (
    ORDERS,
    changing_months,
    drop_copies,
    drop_remote,
    remote_tables,
)
from quorumbook.cluster.services.history.partitions import (
    Partitions,
    partitions_before,
    require_beginning,
)
from quorumbook.cluster.services.history.saved_books import save_books_once
from quorumbook.node.domain.terms import MarketState
from quorumbook.node.protocol.event_routes import event_count
from quorumbook.node.protocol.messages import EXECUTIONS, MARKET_DATA, VENUE

ORDERS_AT_ONCE: Final = 10_000
_HEADER: Final = Struct("<i4xqiiqq")
_FEEDS: Final = (VENUE, MARKET_DATA, EXECUTIONS)
_PURCHASE_COLUMNS: Final = ("account", "place", "market", "is_yes", "lots", "cost", "stamp_ns")
_LAST_ID: Final = (1 << 63) - 1


class _End(NamedTuple):
    """Where the removed events of a feed end."""

    feed: int
    log_index: int
    later_frames: bytes
    """The rest of the row that has the last removed event."""


def remove_before(
    database: Database,
    before_ns: int,
    *,
    with_orders: bool = False,
    detach: bool = False,
    on_wait: Callable[[], object] = bool,
) -> int:
    """Remove the events before a month; return the log index of the last one that is gone.

    `with_orders` also removes the orders that were placed before and have ended. `detach` leaves
    the partitions in a PostgreSQL database, as tables that the history does not read any more.

    It may run beside a recorder, which in PostgreSQL waits only while the partitions are dropped.
    While a long reader is in the way, it calls `on_wait` every few seconds. Raises DeploymentError
    if there is nothing to remove, the rewards of those days are not calculated, or the time is not
    the beginning of a month in UTC.
    """
    require_beginning(before_ns)
    if detach and database.kind == "sqlite":
        raise DeploymentError("SQLite has no partitions to detach: export what you want to keep")
    create_tables(database)
    # A transaction that has read a moved month ends only when that month's server answers. So the
    # past is read in transactions that hold no lock which the recorder or a reader needs.
    with database.transaction(read_only=True, limits=MAINTENANCE_LIMITS) as transaction:
        ends, state = _month_ends(transaction, before_ns), _local_state(transaction, before_ns)
        _require_rewards_calculated(transaction, before_ns)
        carried = [*_brought_forward(transaction, before_ns)]
        holders = sorted({entry.account for entry in carried if entry.market})
        purchases = [*_purchase_rows(transaction, holders, before_ns)]
    index = max(one.log_index for one in ends)
    with database.transaction(limits=MAINTENANCE_LIMITS) as transaction:
        transaction.lock("history")
        Partitions().ensure(transaction, before_ns)
    if with_orders:  # They go first, so that an interrupted command can be repeated.
        _remove_ended_orders(database, before_ns)
    with changing_months(database) as transaction:
        save_books_once(transaction, index)
        is_next_moved = before_ns < local_since_ns(transaction)
    if is_next_moved:  # Its server gets the new entries, and might fail during a long wait.
        _await_readers(database, on_wait)
    with changing_months(database) as transaction:

        def require_unchanged() -> None:
            if _local_state(transaction, before_ns) != state:
                raise DeploymentError("events before that time have changed meanwhile: try again")

        def remove() -> list[tuple[str, str]]:
            require_unchanged()
            _note_removal(transaction, before_ns, ends)
            return _remove_rows(transaction, before_ns, with_orders=with_orders, detach=detach)

        require_unchanged()
        transaction.insert("history_entries", ENTRY_COLUMNS, carried)
        _keep_purchases(transaction, purchases)
        _keep_later_events(transaction, ends)
        gone = transaction.between_readers("history", remove, on_wait)
    if gone:
        drop_remote(database, gone)
    return index


def _require_rewards_calculated(transaction: Transaction, before_ns: int) -> None:
    """Raise DeploymentError if makers would lose the rewards of days that are removed."""
    settings = read_settings(transaction)
    if settings is not None and (day_ns := first_open_day(transaction, settings)) < before_ns:
        raise DeploymentError(
            f"the rewards from {day_text(day_ns)} on are not calculated yet, and need these "
            "events: let the payer catch up first"
        )


def _purchase_rows(
    transaction: Transaction, accounts: list[int], before_ns: int
) -> Iterator[tuple[int, ...]]:
    for account in accounts:
        held = read_purchases(transaction, account, before_ns)
        own = [
            (market, int(is_yes), *purchase)
            for (market, is_yes), some in held.items()
            for purchase in some
        ]
        yield from ((account, place, *row) for place, row in enumerate(own))


def create_purchases_table(transaction: Transaction) -> None:
    """Create the table for the purchases that a removal keeps, unless it exists."""
    if not transaction.has_table(CARRIED_PURCHASES):
        columns = ", ".join(f"{name} BIGINT NOT NULL" for name in _PURCHASE_COLUMNS)
        transaction.execute(
            f"CREATE TABLE {CARRIED_PURCHASES} ({columns}, PRIMARY KEY (account, place))"
        )


def _keep_purchases(transaction: Transaction, rows: list[tuple[int, ...]]) -> None:
    create_purchases_table(transaction)
    transaction.execute(f"DELETE FROM {CARRIED_PURCHASES}")  # noqa: S608
    transaction.insert(CARRIED_PURCHASES, _PURCHASE_COLUMNS, rows)


def _await_readers(database: Database, on_wait: Callable[[], object]) -> None:
    """Return when no long reader has the tables open."""
    with database.transaction(limits=MAINTENANCE_LIMITS) as transaction:
        statement = f"LOCK {', '.join(f'ONLY {table}' for table in PARTITIONED)}"
        transaction.between_readers("history", lambda: transaction.execute(statement), on_wait)


def _local_state(transaction: Transaction, before_ns: int) -> list[object]:
    """Return what changes if somebody records, removes or rewinds events before a time."""
    local_ns = local_since_ns(transaction)
    return [
        transaction.row("SELECT before_ns FROM history_removed"),
        read_source(transaction).rewinds,
        *(_month_end(transaction, feed, local_ns, before_ns) for feed in _FEEDS),
    ]


def _month_ends(transaction: Transaction, before_ns: int) -> list[_End]:
    """Return where each feed's events before a time end. Raises DeploymentError."""
    ends = [end for feed in _FEEDS if (end := _month_end(transaction, feed, 0, before_ns))]
    if not ends:
        raise DeploymentError("there are no events before that time")
    newest = transaction.row("SELECT MAX(stamp_ns) FROM history_streams")
    if newest is None or newest[0] < before_ns:
        raise DeploymentError("the newest event would be gone: choose an earlier month")
    return ends


def _keep_later_events(transaction: Transaction, ends: list[_End]) -> None:
    """Give the events that share a row with removed ones a row of their own."""
    for end in ends:
        if end.later_frames:
            _, index, ordinal, _, _, stamp_ns = _HEADER.unpack_from(end.later_frames)
            count, packed = event_count(end.later_frames), pack_frames(end.later_frames)
            transaction.execute(
                "INSERT INTO history_log (feed, stamp_ns, log_index, ordinal, events, frames) "
                "VALUES (?, ?, ?, ?, ?, ?)",
                (end.feed, stamp_ns, index, ordinal, count, packed),
            )


def _note_removal(transaction: Transaction, before_ns: int, ends: list[_End]) -> None:
    transaction.execute("DELETE FROM history_removed")
    last = max(one.log_index for one in ends)
    transaction.execute("INSERT INTO history_removed VALUES (?, ?)", (before_ns, last))
    rows = [(one.feed, one.log_index) for one in ends]
    transaction.upsert("history_removed_feeds", ("feed", "log_index"), rows, key=("feed",))
    if transaction.has_table("history_pair_markets"):  # Only the order of open markets needs it.
        transaction.execute(
            "DELETE FROM history_pair_markets WHERE market IN (SELECT market "
            "FROM history_market_states WHERE state IN (?, ?) AND stamp_ns < ?)",
            (int(MarketState.RESOLVED), int(MarketState.VOIDED), before_ns),
        )


def _remove_ended_orders(database: Database, before_ns: int) -> None:
    """Delete those on this server in small transactions, between which SQLite's recorder writes."""
    account = after = 0
    while True:
        with changing_months(database) as transaction:
            transaction.use_indexes()
            table, key = local_orders(transaction), "(account, order_id)"
            rows = transaction.rows(
                f"SELECT account, order_id, opened_ns FROM {table} WHERE {key} > (?, ?) "  # noqa: S608
                "ORDER BY account, order_id LIMIT ?",
                (account, after, ORDERS_AT_ONCE),
            )
            if not rows:
                return
            # PostgreSQL ends a range of such pairs only where the account ends.
            last_old = {account: order for account, order, at_ns in rows if at_ns < before_ns}
            transaction.execute_many(
                f"DELETE FROM {table} WHERE account = ? AND order_id > ? AND order_id <= ? "  # noqa: S608
                f"AND state <> {OrderState.OPEN:d} AND opened_ns < ?",
                [(one, after * (one == account), end, before_ns) for one, end in last_old.items()],
            )
        account, after, at_ns = rows[-1]
        if at_ns >= before_ns:  # Order IDs rise with time.
            after = _LAST_ID


def _remove_rows(
    transaction: Transaction, before_ns: int, *, with_orders: bool, detach: bool
) -> list[tuple[str, str]]:
    """Remove rows, in PostgreSQL with their partitions; return which tables to drop elsewhere."""
    if transaction.kind == "sqlite":
        for table in PARTITIONED:
            transaction.execute(f"DELETE FROM {table} WHERE stamp_ns < ?", (before_ns,))  # noqa: S608
        return []
    gone = drop_copies(transaction, before_ns)
    drop_copies(transaction, FOREVER_NS)  # A copy of the next month lacks what is brought forward.
    for table in (*PARTITIONED, *([ORDERS] if with_orders else [])):
        for name in partitions_before(transaction, table, before_ns):
            if detach:
                statement = f"ALTER TABLE {table} DETACH PARTITION {name}"
                if table == ORDERS:
                    statement = f"ALTER TABLE {name} NO INHERIT {table}"
                transaction.execute(statement)
                continue
            gone += remote_tables(transaction, name)
            transaction.execute(f"DROP {'FOREIGN ' if table == ORDERS else ''}TABLE {name}")
    return gone


def _month_end(transaction: Transaction, feed: int, since_ns: int, before_ns: int) -> _End | None:
    """Find the end of a month in a feed's last row before a time; None if there is no such row."""
    row = transaction.row(
        "SELECT frames FROM history_log WHERE feed = ? AND stamp_ns >= ? AND stamp_ns < ? "
        "ORDER BY stamp_ns DESC, log_index DESC, ordinal DESC LIMIT 1",
        (feed, since_ns, before_ns),
    )
    if row is None:
        return None
    frames, offset, last = unpack_frames(row[0]), 0, 0
    while offset < len(frames):
        length, index, _, _, _, stamp_ns = _HEADER.unpack_from(frames, offset)
        if stamp_ns >= before_ns:
            break
        last = index
        offset += length
    return _End(feed, last, frames[offset:])


def _brought_forward(transaction: Transaction, before_ns: int) -> Iterator[StatementEntry]:
    """Yield the entries with which the month begins: open positions, and each account's cash.

    A closed position gets none. `history_positions` has its profit.
    """
    after = ("cash", "yes", "no", "yes_cost", "no_cost", "profit")
    kept = {name: name for name in ("account", "log_index", "ordinal", "part", "market", *after)}
    values = kept | {"stamp_ns": str(before_ns), "kind": str(int(EntryType.BROUGHT_FORWARD))}
    parts = transaction.iterate(
        f"SELECT {', '.join(values.get(name, '0') for name in ENTRY_COLUMNS)} FROM ("  # noqa: S608
        f"SELECT {', '.join(kept)}, ROW_NUMBER() OVER (PARTITION BY account, market "
        "ORDER BY stamp_ns DESC, log_index DESC, ordinal DESC, part DESC) AS place "
        "FROM history_entries WHERE stamp_ns < ?) AS last WHERE place = 1 "
        "ORDER BY account, log_index, ordinal, part",
        (before_ns,),
    )
    entries = (StatementEntry(*row) for part in parts for row in part)
    for _, own in groupby(entries, lambda one: one.account):
        *earlier, last = own
        yield from (one for one in (*earlier, last) if one.yes + one.no)
        # Cash moves in "market" 0, which also has the profit from fees outside any market.
        cash = next((one for one in (*earlier, last) if not one.market), None)
        if not last.yes + last.no:  # The account's last entry has its balance.
            yield last._replace(market=0, profit=cash.profit if cash else 0)
        elif cash:
            yield cash
