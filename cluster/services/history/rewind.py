"""Takes the events that a cluster has lost out of its history, and keeps a copy of them.

Balances and positions cannot be computed backwards. So the tables are copied and emptied, and the
events that the cluster still has are recorded again from the copy.
"""

import asyncio
import time
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import TYPE_CHECKING, Final, NamedTuple

from quorumbook.client import SubscriptionRefusedError
from quorumbook.client.event_types.events import iterate_events
from quorumbook.client.history.activity import TABLES as ACTIVITY
from quorumbook.client.history.database import (
    MAINTENANCE_LIMITS,
    Claim,
    Database,
    Transaction,
    open_database,
)
from quorumbook.client.history.event_log import WHOLE_ENTRY, frames_after, unpack_frames
from quorumbook.client.history.log_marks import (
    REWINDING,
    LogMark,
    check_cluster,
    is_in_log,
    read_mark,
)
from quorumbook.client.history.parlays import TABLES as PARLAYS
from quorumbook.client.history.proposals import TABLE as PROPOSALS
from quorumbook.client.history.revenue import TABLES as SUMS
from quorumbook.client.history.schema import TABLES
from quorumbook.client.history.source import read_source, update_source
from quorumbook.client.history.sqlite import SqliteDatabase
from quorumbook.client.history.totals import TABLES as TOTALS
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.history.binding import prepare
from quorumbook.cluster.services.history.following import WRITE_BYTES
from quorumbook.cluster.services.history.writer import FEEDS, HistoryWriter
from quorumbook.node.protocol.event_routes import behind_position
from quorumbook.node.protocol.refusals import Refusal

if TYPE_CHECKING:
    from quorumbook.client.streams.reader import Reader

CLAIM_WAIT_SECONDS: Final = 20.0
"""A recorder that finds a mismatch holds its claim for a moment each time it looks."""
_TABLES: Final = (
    *TABLES,
    "history_removed",
    "history_removed_feeds",
    *SUMS,
    *TOTALS,
    *ACTIVITY,
    *PARLAYS,
    PROPOSALS,
)


class Rewound(NamedTuple):
    """The result of a rewind."""

    log_index: int
    copy: str
    """The file or the schema with the history as it was."""


async def last_shared_index(database: Database, reader: Reader) -> int:
    """Return the log index of the last recorded event that is in the cluster's log.

    Raises DeploymentError if that is the newest one, or if the nodes cannot tell.
    """
    mark = await asyncio.to_thread(read_mark, database)
    check_cluster(mark, (await reader.connected()).cluster)
    if mark.newest is None:
        raise DeploymentError(f"{database.name} has no events")
    shared, is_certain = 0, True
    low, high = 1, mark.newest.log_index
    while low <= high:
        middle = (low + high) // 2
        event = await asyncio.to_thread(_last_event, database, middle)
        answer = True if event is None else await _compare(reader, event)
        if event is not None and answer is False:
            high = event.log_index - 1
            continue
        if event is not None:
            shared, is_certain = event.log_index, answer is not None
        low = middle + 1
    if not is_certain:
        raise DeploymentError(
            f"the nodes keep no events up to log index {shared} to compare. Name the log index "
            "of the restored backups with --to; `quorumbook backup verify` shows it"
        )
    if shared == mark.newest.log_index:
        raise DeploymentError("all recorded events are in the cluster's log: nothing to rewind")
    return shared


async def _compare(reader: Reader, event: LogMark) -> bool | None:
    """Return whether the log has an event; None if the nodes keep no events of that age."""
    try:
        return await is_in_log(reader, event)
    except SubscriptionRefusedError as error:
        if error.reason is not Refusal.TOO_OLD:
            raise
        return None


def _last_event(database: Database, log_index: int) -> LogMark | None:
    """Return the last recorded event up to a log index."""
    found = []
    with database.transaction(read_only=True) as transaction:
        for feed in FEEDS:
            row = transaction.row(
                "SELECT frames FROM history_log WHERE feed = ? AND log_index <= ? "
                "ORDER BY log_index DESC, ordinal DESC LIMIT 1",
                (feed, log_index),
            )
            if row is not None:
                *_, event = iterate_events(_until(unpack_frames(row[0]), log_index))
                header = event.header
                found.append(LogMark(feed, header.log_index, header.ordinal, header.stamp_ns))
    return max(found, key=lambda one: one.log_index, default=None)


def _until(frames: bytes, log_index: int) -> bytes:
    return frames[: len(frames) - len(behind_position(frames, log_index, WHOLE_ENTRY))]


def rewind(
    database: Database, find_index: Callable[[], int], report: Callable[[int], None]
) -> Rewound:
    """Keep the events up to the log index that `find_index` returns, or finish an earlier rewind.

    `report` gets the number of events that are recorded again. Raises DeploymentError.
    """
    prepare(database)
    give_up = _claim(database)
    try:
        with database.transaction(read_only=True) as transaction:
            source = read_source(transaction)
        target = Rewound(source.rewind_index, source.rewind_copy)
        if not target.copy:
            target = _copy_and_empty(database, find_index(), source.rewinds + 1)
        _record_again(database, target, report)
        with database.transaction() as transaction:
            update_source(transaction, mismatch="", rewind_copy="", rewind_index=0)
        return target
    finally:
        give_up()


def _claim(database: Database) -> Claim:
    deadline = time.monotonic() + CLAIM_WAIT_SECONDS
    while (claim := database.claim("recorder")) is None:
        if time.monotonic() > deadline:
            raise DeploymentError(f"a recorder works with {database.name}: stop it first")
        time.sleep(0.1)
    return claim


def _copy_and_empty(database: Database, log_index: int, number: int) -> Rewound:
    with database.transaction(read_only=True) as transaction:
        _require_all_events(transaction, log_index)
        ((complete,),) = transaction.rows("SELECT MIN(complete_index) FROM history_streams")
    copy = f"history_before_rewind_{time.strftime('%Y%m%d_%H%M%S', time.gmtime())}_{number}"
    if isinstance(database, SqliteDatabase):
        copy = str(Path(database.name).resolve().with_name(f"{copy}.db"))
        database.copy_to(Path(copy))
        with closing(open_database(copy)) as copied, copied.transaction() as transaction:
            update_source(transaction, mismatch="")
    target = Rewound(min(log_index, complete or 0), copy)
    with database.transaction(limits=MAINTENANCE_LIMITS) as transaction:
        transaction.lock("history")
        if transaction.kind == "postgresql":
            _copy_to_schema(transaction, copy)
            transaction.execute(f"TRUNCATE {', '.join(_TABLES)}")  # Grants stay.
        else:
            for table in _TABLES:
                transaction.execute(f"DELETE FROM {table}")  # noqa: S608
        update_source(
            transaction,
            confirmed_ns=0,
            mismatch=REWINDING,
            rewinds=number,
            rewind_copy=copy,
            rewind_index=target.log_index,
        )
    return target


def _require_all_events(transaction: Transaction, log_index: int) -> None:
    advice = "Restore a dump of the database that is older than the nodes' backups"
    if log_index and transaction.row("SELECT 1 FROM history_removed"):
        raise DeploymentError(
            f"old events were removed, so the history cannot be recorded again. {advice}, or use "
            "--to 0 and then `quorumbook history rebuild`"
        )
    if transaction.kind == "postgresql" and transaction.row(
        "SELECT 1 FROM pg_class WHERE relkind = 'f' AND starts_with(relname, 'history_') "
        "AND relispartition AND pg_table_is_visible(oid)"
    ):
        raise DeploymentError(f"some months are on other servers. {advice}")


def _copy_to_schema(transaction: Transaction, schema: str) -> None:
    transaction.execute(f"CREATE SCHEMA {schema}")
    for table in (*_TABLES, "schema_versions"):
        transaction.execute(f"CREATE TABLE {schema}.{table} (LIKE {table} INCLUDING INDEXES)")
        transaction.execute(f"INSERT INTO {schema}.{table} SELECT * FROM {table}")  # noqa: S608


def _record_again(database: Database, target: Rewound, report: Callable[[int], None]) -> None:
    """Record the events of the copy, one feed after the other, from where the tables are."""
    if not target.log_index:
        return
    writer = HistoryWriter(database)
    for feed in FEEDS:
        while True:
            position = writer.positions[feed]
            frames = bytearray()
            with _reading_copy(database, target.copy) as transaction:
                for part in frames_after(transaction, feed, position.log_index, position.ordinal):
                    kept = _until(part, target.log_index)
                    frames += kept
                    if len(kept) < len(part) or len(frames) >= WRITE_BYTES:
                        break
            if not frames:
                break
            writer.write({feed: bytes(frames)}, {})
            report(sum(one.events for one in writer.positions.values()))
    writer.write({}, dict.fromkeys(FEEDS, target.log_index))


@contextmanager
def _reading_copy(database: Database, copy: str) -> Iterator[Transaction]:
    if database.kind == "postgresql":
        with database.transaction(read_only=True) as transaction:
            transaction.execute(f"SET LOCAL search_path = {copy}")
            yield transaction
    else:
        with (
            closing(open_database(copy, create=False)) as copied,
            copied.transaction(read_only=True) as transaction,
        ):
            yield transaction
