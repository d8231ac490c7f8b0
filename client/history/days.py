"""The tables with each finished day's Parquet files, which `day_files` reads.

The files are in the database, because that is what the recorder and all web servers share, and
what dumps and standbys copy. They are stored in chunks, so that no transaction is long.
"""

from datetime import date
from itertools import groupby
from typing import Final, NamedTuple

from quorumbook.client.history.database import Row, Transaction
from quorumbook.client.history.day_files import FileName, day_of, start_of
from quorumbook.client.history.past_books import first_kept_ns
from quorumbook.client.history.source import HistoryBehindError, require_readable

CHUNK_BYTES: Final = 256 << 10
"""The size of each chunk of a file but the last. Stored files depend on it."""
TABLES: Final = {
    # A row makes a draft the files of a day. `last_...` is the last public event before the day's
    # end, which identifies the log up to there. `closing` has the next day's first terms.
    "history_days": """
        day_ns BIGINT PRIMARY KEY, draft BIGINT NOT NULL, version TEXT NOT NULL,
        parts BIGINT NOT NULL, last_index BIGINT NOT NULL, last_ordinal BIGINT NOT NULL,
        last_ns BIGINT NOT NULL, closing BYTEA NOT NULL""",
    "history_day_parts": """
        draft BIGINT NOT NULL, part BIGINT NOT NULL, bytes BIGINT NOT NULL,
        row_count BIGINT NOT NULL, sha256 TEXT NOT NULL, PRIMARY KEY (draft, part)""",
    "history_day_chunks": """
        draft BIGINT NOT NULL, part BIGINT NOT NULL, chunk BIGINT NOT NULL,
        content BYTEA NOT NULL, PRIMARY KEY (draft, part, chunk)""",
    # The only draft that may be written, and after which rewind the days were last compared.
    "history_day_maker": "id BIGINT PRIMARY KEY, draft BIGINT NOT NULL, rewinds BIGINT NOT NULL",
}
_FILES: Final = (
    "SELECT d.day_ns, d.version, p.part, d.parts, p.bytes, p.row_count, p.sha256 "
    "FROM history_days d JOIN history_day_parts p ON p.draft = d.draft"
)


class StoredFile(NamedTuple):
    """One part of a day."""

    name: FileName
    size: int
    rows: int
    sha256: str


def create_tables(transaction: Transaction) -> None:
    """Create what this module stores. Only the list of migrations calls this."""
    for table, columns in TABLES.items():
        transaction.execute(f"CREATE TABLE {table} ({columns})")
    transaction.execute("INSERT INTO history_day_maker VALUES (1, 0, 0)")


def read_days(
    transaction: Transaction, since: date, until: date, limit: int
) -> list[list[StoredFile]]:
    """Return the files of the first days in a period, both ends included. Raises DatabaseError."""
    if not _has_days(transaction):
        return []
    rows = transaction.rows(
        f"{_FILES} WHERE d.day_ns IN (SELECT day_ns FROM history_days WHERE day_ns >= ? "  # noqa: S608
        "AND day_ns <= ? ORDER BY day_ns LIMIT ?) ORDER BY d.day_ns, p.part",
        (max(start_of(since), first_kept_ns(transaction)), start_of(until), limit),
    )
    return [[*own] for _, own in groupby(map(_file, rows), lambda file: file.name.day)]


def find_file(transaction: Transaction, name: FileName) -> StoredFile | None:
    """Return a file, unless it was replaced or has expired. Raises DatabaseError."""
    found = read_days(transaction, name.day, name.day, 1)
    return next((file for files in found for file in files if file.name == name), None)


def read_chunk(transaction: Transaction, name: FileName, chunk: int) -> bytes | None:
    """Return a chunk of a file by its number from 0; None if the file is gone."""
    row = transaction.row(
        "SELECT c.content FROM history_days d JOIN history_day_chunks c ON c.draft = d.draft "
        "WHERE d.day_ns = ? AND d.version = ? AND c.part = ? AND c.chunk = ?",
        (start_of(name.day), name.version, name.part, chunk),
    )
    return bytes(row[0]) if row else None


def _has_days(transaction: Transaction) -> bool:
    """Return whether there are days. Raises DatabaseError if they may have undone trades."""
    rewinds = require_readable(transaction).rewinds
    if not transaction.has_table("history_days"):
        return False
    if not transaction.row("SELECT 1 FROM history_days LIMIT 1"):
        return False
    # A rewind leaves these tables alone, as that of an earlier release must.
    if transaction.row("SELECT rewinds FROM history_day_maker") != (rewinds,):
        raise HistoryBehindError("the recorder has not checked the days' files since the rewind")
    return True


def _file(row: Row) -> StoredFile:
    day_ns, version, part, parts, size, rows, sha256 = row
    return StoredFile(FileName(day_of(day_ns), version, part, parts), size, rows, sha256)
