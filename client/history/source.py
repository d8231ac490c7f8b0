"""Which cluster a history belongs to, and whether that cluster still has its events.

These tables have migrations of their own. So a history without them can be read, and a program that
does not know them can still read the others.
"""

from typing import Final, NamedTuple

from quorumbook.client.history.database import DatabaseError, DatabaseUnavailableError, Transaction
from quorumbook.config import clocks

TABLE: Final = "history_source"
LOADING: Final = "history_loading"
"""Only a database that was restored has this table. It has a row until its dump is loaded."""
CURRENT_NS: Final = 10 * 10**9
"""A history counts as current for so long after its recorder last confirmed it."""


class HistoryMismatchError(DatabaseError):
    """The history has events that are not in the cluster's log."""


class OtherClusterError(HistoryMismatchError):
    """The history belongs to another cluster."""


class HistoryBehindError(DatabaseUnavailableError):
    """The recorder has not written the newest events yet. Try again in a few seconds."""


class HistoryLoadingError(HistoryBehindError):
    """The history is being loaded from a dump, so any of its tables may lack rows."""


class Source(NamedTuple):
    """The one row of the table."""

    cluster_id: bytes = b""
    """Empty until the history was first compared with a cluster."""
    confirmed_ns: int = 0
    """When a recorder last knew that it had all market data."""
    mismatch: str = ""
    """Why the history must not be read; "" if it may."""
    rewinds: int = 0
    """How often events were taken out again."""
    rewind_copy: str = ""
    """During a rewind: the file or schema with the history as it was."""
    rewind_index: int = 0
    """During a rewind: the last log index that stays."""

    @property
    def is_current(self) -> bool:
        """Whether a recorder keeps up with the exchange."""
        return clocks.time_ns() - self.confirmed_ns < CURRENT_NS


def create_tables(transaction: Transaction) -> None:
    """Create what this module stores. Only the list of migrations calls this."""
    transaction.execute(
        "CREATE TABLE history_source (id BIGINT PRIMARY KEY, cluster_id BYTEA NOT NULL, "
        "confirmed_ns BIGINT NOT NULL, mismatch TEXT NOT NULL, rewinds BIGINT NOT NULL, "
        "rewind_copy TEXT NOT NULL, rewind_index BIGINT NOT NULL)"
    )
    transaction.execute("INSERT INTO history_source VALUES (1, ?, 0, '', 0, '', 0)", (b"",))
    # The last log index of each feed whose events were removed.
    transaction.execute(
        "CREATE TABLE history_removed_feeds (feed BIGINT PRIMARY KEY, log_index BIGINT NOT NULL)"
    )
    if transaction.kind == "postgresql":  # Users who may read the history need these, too.
        transaction.execute("GRANT SELECT ON history_source, history_removed_feeds TO PUBLIC")


def read_source(transaction: Transaction) -> Source:
    """Return what is known about the source of a history."""
    if not transaction.has_table(TABLE):
        return Source()
    row = transaction.row(f"SELECT {', '.join(Source._fields)} FROM {TABLE}")  # noqa: S608
    return Source(*row) if row else Source()


def update_source(transaction: Transaction, **values: object) -> None:
    """Change fields of `Source`."""
    assignments = ", ".join(f"{name} = ?" for name in values)
    transaction.execute(f"UPDATE {TABLE} SET {assignments}", [*values.values()])  # noqa: S608


def require_loaded(transaction: Transaction, *, only_dump: bool = False) -> None:
    """Raise HistoryLoadingError while the history is being restored.

    With `only_dump`, the dump's tables are enough, although the restore may still add events.
    """
    if transaction.kind == "postgresql" and transaction.has_table(LOADING):
        for has_dump, step in transaction.rows(f"SELECT has_dump, step FROM {LOADING}"):  # noqa: S608
            if not (only_dump and has_dump):
                raise HistoryLoadingError(f"the history is being restored from a dump: {step}")


def require_readable(transaction: Transaction) -> Source:
    """Return the source.

    Raises HistoryLoadingError, or HistoryMismatchError if the events are not the cluster's.
    """
    require_loaded(transaction)
    source = read_source(transaction)
    if source.mismatch:
        raise HistoryMismatchError(source.mismatch)
    return source
