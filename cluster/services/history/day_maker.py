"""Makes the files of the next finished day, and stores them. Run as a module, it does that once.

Chunks are written under the number of a draft, and one last row makes them the day's files. So a
kill leaves only chunks that nobody reads, which `day_store.tidy` deletes. Each transaction checks
that no other maker has begun since. All are short, so that none holds up the recorder.
"""

import os
import secrets
import sys
import threading
import time
import zlib
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from functools import lru_cache
from hashlib import sha256
from itertools import batched, chain
from pathlib import Path
from typing import Final

import msgspec

from quorumbook.client.history.database import (
    Database,
    DatabaseError,
    Transaction,
    open_database,
)
from quorumbook.client.history.day_files import MarketTerms, day_schema, version_of
from quorumbook.client.history.days import CHUNK_BYTES
from quorumbook.client.history.event_log import frames_after
from quorumbook.client.history.moments import FOREVER_NS
from quorumbook.client.history.moved_months import enter_if_moved
from quorumbook.client.history.past_books import books_at, first_kept_ns
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.client.history.source import require_readable
from quorumbook.cluster.services.history import day_store
from quorumbook.cluster.services.history.day_rows import DayRows, Row, split_at
from quorumbook.cluster.services.history.day_store import LastEvent
from quorumbook.cluster.services.history.parquet_files import Part, parquet_parts
from quorumbook.node.domain.terms import CREATED, FIRST_PARLAY, RESOLVED, VOIDED
from quorumbook.node.protocol.messages import MARKET_DATA

READ_BYTES: Final = 4 << 20
"""Of events in one transaction."""
_PAUSE_SECONDS: Final = 0.1
"""Between two writes to SQLite. A recorder that waits for its turn looks about so often."""
_NICENESS: Final = 10


class SupersededError(Exception):
    """Another maker has begun, or the history has changed, so this draft is of no use."""


def make_next_day(database: Database) -> bool:
    """Make the first day that has no files, if it is finished, and return whether it was made.

    Raises DatabaseError and DayFilesError.
    """
    with database.transaction(read_only=True) as transaction:
        rewinds = require_readable(transaction).rewinds
        day_ns = day_store.next_day(transaction)
    if day_ns is None or not day_store.is_finished(database, day_ns):
        return False
    try:
        Draft(database, day_ns, rewinds).make()
    except SupersededError:
        return False
    return True


class Draft:
    """One attempt to make a finished day. Its methods raise SupersededError and DatabaseError."""

    def __init__(self, database: Database, day_ns: int, rewinds: int) -> None:
        """Take the work over from any other maker. The day was finished after so many rewinds."""
        self._database = database
        self._day_ns = day_ns
        self._rewinds = rewinds
        self._number = 1 + secrets.randbits(62)  # A counter would repeat after a restore.
        self._last = LastEvent()
        with database.transaction() as transaction:
            transaction.lock(day_store.LOCK)
            if not day_store.is_tidy(transaction) or day_store.next_day(transaction) != day_ns:
                raise SupersededError
            transaction.execute("UPDATE history_day_maker SET draft = ?", (self._number,))

    def make(self) -> None:
        """Store the day's files."""
        rows, hashes = self._opening(), list[str]()
        whole_day = chain(rows.opening(self._day_ns), self._later_rows(rows))
        for number, part in enumerate(parquet_parts(day_schema(), whole_day), 1):
            hashes.append(sha256(part.content).hexdigest())
            self._store(number, part, hashes[-1])
        terms = zlib.compress(msgspec.json.encode([*rows.closing().values()]))
        with self._transaction() as transaction:
            transaction.execute(
                "INSERT INTO history_days VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
                (self._day_ns, self._number, version_of(hashes), len(hashes), *self._last, terms),
            )
            transaction.execute("UPDATE history_day_maker SET draft = 0")

    @contextmanager
    def _transaction(self, *, read_only: bool = False) -> Iterator[Transaction]:
        with self._database.transaction(read_only=read_only) as transaction:
            if not read_only:
                transaction.lock(day_store.LOCK)
            if (
                transaction.row("SELECT draft FROM history_day_maker") != (self._number,)
                or require_readable(transaction).rewinds != self._rewinds
                or first_kept_ns(transaction) > self._day_ns
            ):
                raise SupersededError
            if read_only:
                enter_if_moved(transaction, self._day_ns)
            yield transaction

    def _opening(self) -> DayRows:
        """Return the markets as they stood at the day's start."""
        with self._transaction(read_only=True) as transaction:
            self._last = day_store.last_event_before(transaction, self._day_ns)
            terms = {one.market: one for one in _opening_terms(transaction, self._day_ns)}
            books = books_at(transaction, terms, (self._day_ns - 1, FOREVER_NS))
        return DayRows(terms, books, lru_cache(self._event_of))

    def _event_of(self, event: int) -> tuple[str, int]:
        with self._transaction(read_only=True) as transaction:
            statement = "SELECT name, kind FROM history_events WHERE event = ?"
            ((name, kind),) = transaction.rows(statement, (event,))
        return name, kind

    def _later_rows(self, rows: DayRows) -> Iterator[Row]:
        while frames := self._next_events():
            self._last = day_store.last_event_in(frames)
            yield from rows.take(frames)

    def _next_events(self) -> bytes:
        """Return the day's next public events; none at its end."""
        found = bytearray()
        with self._transaction(read_only=True) as transaction:
            for frames in frames_after(transaction, MARKET_DATA, *self._last[:2]):
                found += frames
                if len(found) >= READ_BYTES or self._is_later(frames):
                    break
        frames = bytes(found)
        return split_at(frames, self._end_ns)[0] if frames and self._is_later(frames) else frames

    @property
    def _end_ns(self) -> int:
        return self._day_ns + DAY_NS

    def _is_later(self, frames: bytes) -> bool:
        return day_store.last_event_in(frames).stamp_ns >= self._end_ns

    def _store(self, number: int, part: Part, digest: str) -> None:
        content, key = part.content, (self._number, number)
        with self._transaction() as transaction:  # First, because chunks are found by this row.
            statement = "INSERT INTO history_day_parts VALUES (?, ?, ?, ?, ?)"
            transaction.execute(statement, (*key, len(content), part.rows, digest))
        starts = enumerate(range(0, len(content), CHUNK_BYTES))
        for some in batched(starts, day_store.CHUNKS_AT_ONCE, strict=False):
            if some[0][0] and self._database.kind == "sqlite":
                time.sleep(_PAUSE_SECONDS)
            with self._transaction() as transaction:
                transaction.execute_many(
                    "INSERT INTO history_day_chunks VALUES (?, ?, ?, ?)",
                    [(*key, chunk, content[at : at + CHUNK_BYTES]) for chunk, at in some],
                )


def _opening_terms(transaction: Transaction, day_ns: int) -> list[MarketTerms]:
    """Return the terms with which the day before has ended."""
    statement = "SELECT closing FROM history_days WHERE day_ns = ?"
    if row := transaction.row(statement, (day_ns - DAY_NS,)):
        return msgspec.json.decode(zlib.decompress(row[0]), type=list[MarketTerms])
    # There are older markets only if their events were removed before any day was made.
    found = transaction.rows(
        "SELECT * FROM (SELECT m.market, m.name, m.event, e.name AS event_name, e.kind, COALESCE(("
        "SELECT state FROM history_market_states s WHERE s.market = m.market AND s.stamp_ns < ? "
        "ORDER BY s.stamp_ns DESC, s.log_index DESC, s.ordinal DESC LIMIT 1), ?) AS state "
        "FROM history_markets m JOIN history_events e ON e.event = m.event "
        "WHERE m.stamp_ns < ? AND m.market < ?) AS listed WHERE state NOT IN (?, ?)",
        (day_ns, CREATED, day_ns, FIRST_PARLAY, RESOLVED, VOIDED),
    )
    fields = ("market", "name", "event", "event_name", "event_kind", "state")
    return [MarketTerms(**dict(zip(fields, row, strict=True)), is_complete=False) for row in found]


def _end_with_parent() -> None:
    os.read(sys.stdin.fileno(), 1)
    os._exit(1)


def main() -> None:
    """Make one day. The database's address comes as a line of input, because it has a password."""
    address = msgspec.json.decode(sys.stdin.buffer.readline(), type=str)
    threading.Thread(target=_end_with_parent, daemon=True).start()
    with suppress(OSError):  # systemd's filter of system calls forbids it.
        os.nice(_NICENESS)
    with suppress(OSError):  # If memory runs out, the kernel should kill this and not the recorder.
        Path("/proc/self/oom_score_adj").write_text("1000")
    try:
        with closing(open_database(address, create=False)) as database:
            make_next_day(database)
    except DatabaseError as error:
        sys.exit(str(error))


if __name__ == "__main__":
    main()
