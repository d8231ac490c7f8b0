"""Which moment a question is about, and whether the history has the events for it."""

from typing import Final, NamedTuple

from quorumbook.client.errors import ArgumentError
from quorumbook.client.history.database import DatabaseError, Transaction
from quorumbook.client.history.moved_months import newest_row
from quorumbook.node.protocol.messages import EXECUTIONS

FOREVER_NS: Final = (1 << 63) - 1
_FEEDS: Final = 3


class Moment(NamedTuple):
    """A place in the log: what is known there has both at most."""

    stamp_ns: int
    log_index: int


def read_recorded_index(transaction: Transaction) -> int:
    """Return the log index up to which all feeds are recorded."""
    row = transaction.row("SELECT MIN(complete_index), COUNT(*) FROM history_streams")
    return int(row[0]) if row and row[1] == _FEEDS else 0


def checked_index(transaction: Transaction, log_index: int) -> int:
    """Return a log index, or the last recorded one for 0. Raises DatabaseError for a later one."""
    newest = read_recorded_index(transaction)
    if log_index > newest:
        raise DatabaseError(f"log index {log_index} is not recorded yet: the last one is {newest}")
    return log_index or newest


def check_kept(transaction: Transaction, log_index: int, at_ns: int = 0) -> None:
    """Raise DatabaseError if events were removed that a question about this moment needs."""
    removed = transaction.row("SELECT before_ns, log_index FROM history_removed")
    if removed is not None and (0 < at_ns < removed[0] or 0 < log_index < removed[1]):
        raise DatabaseError(
            f"the events up to log index {removed[1]} were removed: choose a later moment"
        )


def read_moment(transaction: Transaction, log_index: int, at_ns: int) -> Moment:
    """Return the moment that a question is about: a log index, a time, or (0) now."""
    if log_index and at_ns:
        raise ArgumentError("at_ns", at_ns, "0 if there is a log_index")
    if log_index or at_ns:
        check_kept(transaction, log_index, at_ns)
    if at_ns:
        return Moment(at_ns, FOREVER_NS)
    index = checked_index(transaction, log_index)
    if not log_index:
        return Moment(FOREVER_NS, index)
    # Rows are sorted by time: the next event that is known by its log index says how far to look.
    return Moment(time_after(transaction, index), index)


def time_after(transaction: Transaction, log_index: int) -> int:
    """Return the time of a private event soon after a log index; FOREVER_NS if none is known."""
    row = transaction.row(
        "SELECT stamp_ns FROM history_log WHERE feed = ? AND log_index > ? AND stamp_ns >= ? "
        "ORDER BY log_index LIMIT 1",
        (EXECUTIONS, log_index, time_before(transaction, log_index)),
    )
    return int(row[0]) if row else FOREVER_NS


def time_before(transaction: Transaction, log_index: int) -> int:
    """Return the time of a private event at or shortly before a log index; 0 if there is none."""
    row = newest_row(
        transaction,
        "SELECT stamp_ns FROM history_log WHERE feed = ? AND log_index <= ? AND stamp_ns >= ? "
        "ORDER BY log_index DESC LIMIT 1",
        (EXECUTIONS, log_index),
    )
    return int(row[0]) if row else 0


def opened_ns(transaction: Transaction, account: int) -> int:
    """Return when an account was opened; 0 if that is not recorded."""
    row = transaction.row("SELECT stamp_ns FROM history_accounts WHERE account = ?", (account,))
    return int(row[0]) if row else 0
