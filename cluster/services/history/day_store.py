"""Keeps the stored days equal to the history, and says which day is next.

The days have no gaps. Each names the last public event before its end, and one event identifies
the log up to there. So if the newest day still agrees with the history, all do. That needs no help
from a rewind, a removal or a restore, which an earlier release may have done.
"""

from typing import Final, NamedTuple

from quorumbook.client.event_types.event_header import parse_header
from quorumbook.client.history.database import Database, Transaction
from quorumbook.client.history.event_log import unpack_frames
from quorumbook.client.history.moved_months import enter_if_moved, newest_row
from quorumbook.client.history.past_books import first_kept_ns
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.client.history.source import require_readable
from quorumbook.cluster.services.history.completeness import await_recorded, reached_ns
from quorumbook.cluster.services.history.day_rows import split_at
from quorumbook.node.protocol.event_routes import last_frame_offset
from quorumbook.node.protocol.messages import MARKET_DATA

LOCK: Final = "history days"
MARGIN_NS: Final = 60 * 10**9
"""How long after midnight a day without later events ends. The recorder's clock may be ahead."""
CHUNKS_AT_ONCE: Final = 16
"""In one transaction, for which SQLite's recorder waits."""
FEED_WAIT_SECONDS: Final = 3.0
"""While others trade, the feeds are seldom recorded equally far at one moment."""


class LastEvent(NamedTuple):
    """The place of a public event; all 0 for none."""

    log_index: int = 0
    ordinal: int = 0
    stamp_ns: int = 0


def last_event_before(transaction: Transaction, time_ns: int) -> LastEvent:
    """Return the last public event before a time that is still kept."""
    row = newest_row(
        transaction,
        "SELECT frames FROM history_log WHERE feed = ? AND stamp_ns < ? AND stamp_ns >= ? "
        "ORDER BY stamp_ns DESC, log_index DESC, ordinal DESC LIMIT 1",
        (MARKET_DATA, time_ns),
    )
    return last_event_in(split_at(unpack_frames(row[0]), time_ns)[0]) if row else LastEvent()


def last_event_in(frames: bytes) -> LastEvent:
    """Return the last of at least one event."""
    header = parse_header(frames, last_frame_offset(frames))
    return LastEvent(header.log_index, header.ordinal, header.stamp_ns)


def next_day(transaction: Transaction) -> int | None:
    """Return the start of the first day without files; None before the first public event."""
    ((newest_ns,),) = transaction.rows("SELECT MAX(day_ns) FROM history_days")
    if newest_ns is None:
        return _first_day(transaction)
    return max(int(newest_ns) + DAY_NS, first_kept_ns(transaction))


def is_finished(database: Database, day_ns: int) -> bool:
    """Return whether a day is over, and all feeds are recorded to its end."""
    with database.transaction(read_only=True) as transaction:
        if reached_ns(transaction, MARGIN_NS) < day_ns + DAY_NS:
            return False
    return await_recorded(database, day_ns + DAY_NS, FEED_WAIT_SECONDS, MARGIN_NS)


def is_tidy(transaction: Transaction) -> bool:
    """Return whether the stored days agree with the history. Raises DatabaseError."""
    rewinds = require_readable(transaction).rewinds
    is_checked = transaction.row("SELECT rewinds FROM history_day_maker") == (rewinds,)
    return is_checked and _outdated_day(transaction) is None


def tidy(database: Database) -> bool:
    """Take one small step in dropping what is outdated, and return whether there was one.

    It ends the work of any maker whose draft it finds. Raises DatabaseError.
    """
    with database.transaction(read_only=True) as transaction:
        is_done = is_tidy(transaction) and not _has_expired_days(transaction)
        if is_done and _unused_part(transaction) is None:
            return False
    with database.transaction() as transaction:
        transaction.lock(LOCK)
        transaction.execute("UPDATE history_day_maker SET draft = 0")
        if not is_tidy(transaction):
            _drop_outdated_day(transaction)
        elif _has_expired_days(transaction):
            _drop_expired_days(transaction)
        elif part := _unused_part(transaction):
            _drop_some_chunks(transaction, part)
    return True


def _first_day(transaction: Transaction) -> int | None:
    if kept_ns := first_kept_ns(transaction):
        return kept_ns
    enter_if_moved(transaction, 0)
    row = transaction.row(
        "SELECT stamp_ns FROM history_log WHERE feed = ? ORDER BY stamp_ns LIMIT 1", (MARKET_DATA,)
    )
    return int(row[0]) // DAY_NS * DAY_NS if row else None


def _outdated_day(transaction: Transaction) -> int | None:
    """Return the newest day if the history has other events before its end."""
    row = transaction.row(
        "SELECT day_ns, last_index, last_ordinal, last_ns FROM history_days "
        "ORDER BY day_ns DESC LIMIT 1"
    )
    if row is None:
        return None
    stored, recorded = LastEvent(*row[1:]), last_event_before(transaction, row[0] + DAY_NS)
    is_removed = max(stored.stamp_ns, recorded.stamp_ns) < first_kept_ns(transaction)
    return None if stored == recorded or is_removed else int(row[0])


def _drop_outdated_day(transaction: Transaction) -> None:
    """Drop the newest day if it is outdated, or else note that all days were checked."""
    rewinds = require_readable(transaction).rewinds  # First, so that a later one is noticed.
    if (day_ns := _outdated_day(transaction)) is not None:
        transaction.execute("DELETE FROM history_days WHERE day_ns = ?", (day_ns,))
        return
    oldest = transaction.row("SELECT day_ns, parts FROM history_days ORDER BY day_ns LIMIT 1")
    if oldest and oldest[0] + (0 if oldest[1] else DAY_NS) > (_first_day(transaction) or 0):
        transaction.execute("DELETE FROM history_days")  # Removed months were recorded again.
    transaction.execute("UPDATE history_day_maker SET rewinds = ?", (rewinds,))


def _has_expired_days(transaction: Transaction) -> bool:
    statement = "SELECT 1 FROM history_days WHERE day_ns < ? AND (parts > 0 OR day_ns < ?) LIMIT 1"
    kept_ns = first_kept_ns(transaction)
    return bool(transaction.row(statement, (kept_ns, kept_ns - DAY_NS)))


def _drop_expired_days(transaction: Transaction) -> None:
    """Drop the days of removed months. The last one keeps its terms, which no event has now."""
    kept_ns = first_kept_ns(transaction)
    transaction.execute("DELETE FROM history_days WHERE day_ns < ?", (kept_ns - DAY_NS,))
    transaction.execute("UPDATE history_days SET draft = 0, parts = 0 WHERE day_ns < ?", (kept_ns,))


def _unused_part(transaction: Transaction) -> tuple[int, ...] | None:
    return transaction.row(
        "SELECT draft, part FROM history_day_parts "
        "WHERE draft NOT IN (SELECT draft FROM history_days) LIMIT 1"
    )


def _drop_some_chunks(transaction: Transaction, part: tuple[int, ...]) -> None:
    own = "WHERE draft = ? AND part = ?"
    ((last,),) = transaction.rows(f"SELECT MAX(chunk) FROM history_day_chunks {own}", part)  # noqa: S608
    if last is None:
        transaction.execute(f"DELETE FROM history_day_parts {own}", part)  # noqa: S608
    else:
        statement = f"DELETE FROM history_day_chunks {own} AND chunk > ?"  # noqa: S608
        transaction.execute(statement, (*part, last - CHUNKS_AT_ONCE))
