"""Each receiver's queue, in an SQLite file of this program.

An event is queued in the same transaction that moves the position in the log, and it leaves the
queue only after the receiver has accepted it. So a crash can repeat an event, but never lose one.
"""

from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.client.history.database import Database, Transaction, open_database
from quorumbook.client.history.log_marks import LogMark
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.webhooks.notice import Notice

FILE: Final = "queues.db"
SCHEMA: Final = "webhooks"
RESTORED: Final = "exchange.restored"
"""The type of the event that every receiver gets after a restore."""
KEPT: Final = 100_000
"""So many events that have left a queue are remembered, to name the last valid one."""
_MARK: Final = "feed, log_index, ordinal, stamp_ns"
_MARK_COLUMNS: Final = ", ".join(f"{name} BIGINT NOT NULL" for name in LogMark._fields)
_PAGE: Final = 500


def _create(transaction: Transaction) -> None:
    # One row. `log_index` is 0 until the first entry after `since_ns` was read.
    transaction.execute(
        f"CREATE TABLE webhook_position (since_ns BIGINT NOT NULL, {_MARK_COLUMNS})"
    )
    # `state` is waiting, delivered or skipped.
    transaction.execute(
        "CREATE TABLE webhook_events (receiver TEXT NOT NULL, place BIGINT NOT NULL, "
        f"id TEXT NOT NULL, type TEXT NOT NULL, {_MARK_COLUMNS}, body BYTEA NOT NULL, "
        "state TEXT NOT NULL, failure TEXT NOT NULL, PRIMARY KEY (receiver, place))"
    )
    transaction.execute(
        "CREATE INDEX webhook_events_waiting ON webhook_events (receiver, place) "
        "WHERE state = 'waiting'"
    )
    # Deposits that were not final. The indexes are of the log's entries, and 0 until those come.
    transaction.execute(
        "CREATE TABLE webhook_deposits (deposit BIGINT PRIMARY KEY, data BYTEA NOT NULL, "
        "log_index BIGINT NOT NULL, batch BIGINT NOT NULL, cut_index BIGINT NOT NULL, "
        "final_index BIGINT NOT NULL)"
    )
    transaction.execute("CREATE INDEX webhook_deposits_open ON webhook_deposits (final_index)")


MIGRATIONS: Final = (_create,)


class Position(NamedTuple):
    """How far the log is queued."""

    since_ns: int
    last: LogMark | None


class Waiting(NamedTuple):
    """The first event of a queue."""

    place: int
    id: str
    type: str
    stamp_ns: int
    body: bytes
    failure: str
    """Why the last attempt failed; "" before the first, and after `resume`."""
    length: int
    """Of the whole queue."""


def open_queues(folder: Path, since_ns: int) -> Database:
    """Open the queues. New ones begin with the events from a time on. Raises DatabaseError."""
    database = open_database(folder / FILE)
    database.migrate(SCHEMA, MIGRATIONS)
    with database.transaction() as transaction:
        if not transaction.row("SELECT 1 FROM webhook_position"):
            transaction.execute("INSERT INTO webhook_position VALUES (?, 0, 0, 0, 0)", (since_ns,))
    return database


def read_position(transaction: Transaction) -> Position:
    """Return how far the log is queued."""
    ((since_ns, *mark),) = transaction.rows(f"SELECT since_ns, {_MARK} FROM webhook_position")  # noqa: S608 - names from the program
    return Position(since_ns, LogMark(*mark) if mark[1] else None)


def move_position(transaction: Transaction, last: LogMark | None) -> None:
    """Note the last log entry that is queued."""
    transaction.execute(
        "UPDATE webhook_position SET feed = ?, log_index = ?, ordinal = ?, stamp_ns = ?",
        last or (0, 0, 0, 0),
    )


def append(transaction: Transaction, receiver: str, notices: Sequence[Notice]) -> None:
    """Add events to the end of a queue."""
    for place, notice in enumerate(notices, _last_place(transaction, receiver) + 1):
        transaction.execute(
            "INSERT INTO webhook_events VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, 'waiting', '')",
            (receiver, place, notice.id, str(notice.type), *notice.mark, notice.body),
        )


def first_waiting(transaction: Transaction, receiver: str) -> Waiting | None:
    """Return the event that a receiver must get next."""
    row = transaction.row(
        "SELECT place, id, type, stamp_ns, body, failure FROM webhook_events "
        "INDEXED BY webhook_events_waiting WHERE receiver = ? AND state = 'waiting' "
        "ORDER BY place LIMIT 1",
        (receiver,),
    )
    return Waiting._make((*row, _last_place(transaction, receiver) - row[0] + 1)) if row else None


def note_failure(transaction: Transaction, receiver: str, event: Waiting, failure: str) -> None:
    """Keep the reason for `quorumbook webhooks status`."""
    transaction.execute(
        "UPDATE webhook_events SET failure = ? WHERE receiver = ? AND place = ? AND id = ?",
        (failure, receiver, event.place, event.id),
    )


def resume(transaction: Transaction, receiver: str) -> Waiting:
    """Have the first event sent now, and return it. Raises DeploymentError if none waits."""
    event = _required_first(transaction, receiver)
    note_failure(transaction, receiver, event, "")
    return event


def finish(
    transaction: Transaction, receiver: str, event: Waiting, state: str = "delivered"
) -> None:
    """Take an event out of a queue. After a restore, another one may have its place."""
    transaction.execute(
        "UPDATE webhook_events SET state = ?, body = ? WHERE receiver = ? AND place = ? AND id = ?",
        (state, b"", receiver, event.place, event.id),
    )
    transaction.execute(
        "DELETE FROM webhook_events WHERE receiver = ? AND place <= ?",
        (receiver, event.place - KEPT),
    )


def skip(transaction: Transaction, receiver: str, event_id: str) -> Waiting:
    """Take the first event out of a queue, and return it. Raises DeploymentError for another."""
    event = _required_first(transaction, receiver)
    if event.id != event_id:
        raise DeploymentError(f"only the first event can be skipped, and that is {event.id}")
    finish(transaction, receiver, event, "skipped")
    return event


def drop_lost(
    transaction: Transaction, receiver: str, is_valid: Callable[[LogMark], bool]
) -> LogMark | None:
    """Delete the events that a restore has discarded. Return the cause of the last valid one."""
    while rows := transaction.rows(
        f"SELECT place, {_MARK} FROM webhook_events WHERE receiver = ? AND type <> ? "  # noqa: S608 - names from the program
        "ORDER BY place DESC LIMIT ?",
        (receiver, RESTORED, _PAGE),
    ):
        for place, *mark in rows:
            if is_valid(LogMark(*mark)):
                return LogMark(*mark)
            transaction.execute(
                "DELETE FROM webhook_events WHERE receiver = ? AND place = ?", (receiver, place)
            )
    return None


def last_kept(transaction: Transaction, receiver: str) -> tuple[str, int] | None:
    """Return the ID and the time of the last event of the log that a receiver has or will get."""
    row = transaction.row(
        "SELECT id, stamp_ns FROM webhook_events WHERE receiver = ? AND type <> ? "
        "AND state <> 'skipped' ORDER BY place DESC LIMIT 1",
        (receiver, RESTORED),
    )
    return (row[0], row[1]) if row else None


def _required_first(transaction: Transaction, receiver: str) -> Waiting:
    if (event := first_waiting(transaction, receiver)) is None:
        raise DeploymentError(f"no event waits for {receiver}")
    return event


def _last_place(transaction: Transaction, receiver: str) -> int:
    query = "SELECT MAX(place) FROM webhook_events WHERE receiver = ?"
    return int(transaction.rows(query, (receiver,))[0][0] or 0)
