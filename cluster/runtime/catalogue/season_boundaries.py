"""Where in the log each season begins or ends, and how many members' totals are saved for it.

The table has migrations of its own, so an older program can still use the other tables.
"""

from typing import NamedTuple

from quorumbook.client.history.database import Row, Transaction
from quorumbook.client.history.source import require_readable
from quorumbook.node.protocol.messages import EXECUTIONS


def create_tables(transaction: Transaction) -> None:
    """Create what this module stores. Only the list of migrations calls this."""
    # An older dump may have been restored beside the table.
    transaction.execute(
        "CREATE TABLE IF NOT EXISTS web_season_boundaries (saved_at BIGINT PRIMARY KEY, "
        "stamp_ns BIGINT NOT NULL, log_index BIGINT NOT NULL, ordinal BIGINT NOT NULL, "
        "recorded_ns BIGINT NOT NULL, next_address BYTEA NOT NULL, is_saved BIGINT NOT NULL)"
    )


class Boundary(NamedTuple):
    """The moment at which a season has begun or ended."""

    saved_at: int
    """The season's `began_at` or `ended_at`, which is also the key of the saved totals."""
    stamp_ns: int
    log_index: int
    ordinal: int
    """These three name the last private event that counts as before the boundary."""
    recorded_ns: int
    """The time of the newest event of any kind that the history had."""
    next_address: bytes
    """The totals of all lower addresses are saved."""


def add_boundary(transaction: Transaction, saved_at: int) -> Boundary:
    """Put a boundary after the last recorded event."""
    stamp_ns, log_index, ordinal = _last_event(transaction)
    ((recorded_ns,),) = transaction.rows("SELECT COALESCE(MAX(stamp_ns), 0) FROM history_streams")
    boundary = Boundary(saved_at, stamp_ns, log_index, ordinal, recorded_ns, b"")
    transaction.execute("INSERT INTO web_season_boundaries VALUES (?, ?, ?, ?, ?, ?, 0)", boundary)
    return boundary


def unsaved_boundaries(transaction: Transaction) -> list[Boundary]:
    """Return the boundaries whose totals are not all saved yet, the oldest first."""
    rows = transaction.rows(
        "SELECT saved_at, stamp_ns, log_index, ordinal, recorded_ns, next_address "
        "FROM web_season_boundaries WHERE is_saved = 0 ORDER BY saved_at"
    )
    return [Boundary._make([*numbers, bytes(address)]) for *numbers, address in rows]


def is_recorded(transaction: Transaction, boundary: Boundary) -> bool:
    """Return whether the history has all events up to a boundary. After a restore, it may not."""
    needed = boundary.stamp_ns, boundary.log_index, boundary.ordinal
    return require_readable(transaction).is_current and _last_event(transaction) >= needed


def advance(transaction: Transaction, boundary: Boundary, next_address: bytes | None) -> bool:
    """Record that one more page is saved; None follows the last page.

    Return False, and change nothing, if another process has saved that page first.
    """
    changed = transaction.execute(
        "UPDATE web_season_boundaries SET next_address = ?, is_saved = ? "
        "WHERE saved_at = ? AND next_address = ? AND is_saved = 0",
        (next_address or b"", int(next_address is None), boundary.saved_at, boundary.next_address),
    )
    return bool(changed)


def _last_event(transaction: Transaction) -> Row:
    query = "SELECT stamp_ns, log_index, ordinal FROM history_streams WHERE feed = ?"
    return transaction.row(query, (EXECUTIONS,)) or (0, 0, 0)
