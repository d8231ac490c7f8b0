"""The record of a signer: which batches it has signed, so that it signs one history."""

import os
import shutil
import sqlite3
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.cluster.runtime.local import secret_files
from quorumbook.cluster.services.settlement.signers.remote_signer import Request
from quorumbook.cluster.services.settlement.signers.signers import SignerError, Vault

_LOCK_WAIT_S: Final = 5
_FREE_BYTES: Final = 128 << 10
"""Room for a commit that splits pages, and for its journal. The check writes only one page."""


class ConflictError(SignerError):
    """A batch contradicts the record, and must not be signed."""


class SignedBatch(NamedTuple):
    """A batch in the record, with the last inbox entry that it has consumed."""

    sequence: int
    digest: bytes
    inbox_cursor: int
    inbox_hash: bytes


class SignedBatches:
    """A database of signed batches, written to disk before a signature is released."""

    def __init__(self, file: Path) -> None:
        """Open the record in `file`, or begin one that only the owner may read.

        Raises SignerError.
        """
        self._file: Final = file
        self._database: sqlite3.Connection | None = None
        try:
            os.close(os.open(file, os.O_RDWR | os.O_CREAT | os.O_CLOEXEC, 0o600))
        except OSError as error:
            raise SignerError(f"the record {file} cannot be opened: {error.strerror}") from error
        with self._opened() as database:
            last = "SELECT vault, max(sequence), digest FROM signed GROUP BY vault"
            self._newest: set[tuple[bytes, int, bytes]] = set(database.execute(last))
            """An older copy of the record has neither signed nor forgotten one of these."""

    def add(self, request: Request, digest: bytes) -> None:
        """Record a batch, which may then be signed, or raise ConflictError.

        It must be the only one with its sequence, and fit the signed ones before and after it.
        Raises SignerError if the record cannot be read or written: then nothing may be signed.
        """
        with self._opened() as database, database:
            # Others may sign with this record, too: from here on they wait.
            database.execute("BEGIN IMMEDIATE")
            self._require_newest(database)
            changes = database.total_changes
            _insert(database, request, digest)
        if database.total_changes > changes:
            self._newest.clear()
        self._newest.add((_key_of(request.vault), request.header.sequence, digest))

    def newest_first(self, vault: Vault) -> Iterator[SignedBatch]:
        """Yield a vault's batches. Those that version 0.5 or older has signed are left out."""
        before = float("inf")
        while True:
            with self._opened() as database:  # In pages, so that no lock stops the signer.
                rows = database.execute(
                    "SELECT sequence, digest, inbox_cursor, inbox_hash FROM signed JOIN inboxes "
                    "USING (digest) WHERE vault = ? AND sequence < ? ORDER BY sequence DESC "
                    "LIMIT 100",
                    (_key_of(vault), before),
                ).fetchall()
            if not rows:
                return
            yield from map(SignedBatch._make, rows)
            before = rows[-1][0]

    def forget(self, vault: Vault, batches: Sequence[SignedBatch], block: bytes) -> None:
        """Free the sequences of batches that the final `block` proves impossible.

        The record keeps their digests, with the hash of that block. Raises SignerError.
        """
        with self._opened() as database, database:
            database.execute("BEGIN IMMEDIATE")
            for one in batches:
                database.execute(
                    "DELETE FROM signed WHERE vault = ? AND sequence = ? AND digest = ?",
                    (_key_of(vault), one.sequence, one.digest),
                )
                database.execute(
                    "UPDATE inboxes SET refuted_in = ? WHERE digest = ?", (block, one.digest)
                )

    def trouble(self) -> str:
        """Return why the record cannot be written now; "" if it can."""
        try:
            with self._opened(wait_s=0) as database:
                database.execute("BEGIN EXCLUSIVE")  # The lock that a commit needs.
                self._require_newest(database)
                # Only a write makes SQLite create its journal.
                database.execute("PRAGMA user_version = 0")
                database.execute("ROLLBACK")
                free = shutil.disk_usage(self._file).free
        except SignerError as error:
            return str(error)
        return f"the disk of the record {self._file} is full" if free < _FREE_BYTES else ""

    @contextmanager
    def _opened(self, wait_s: int = _LOCK_WAIT_S) -> Iterator[sqlite3.Connection]:
        """Open the database. Its statements wait `wait_s` for the locks of other processes.

        After an error it is closed, because only the disk has its true state.
        """
        try:
            if self._database is None:
                self._database = _open(self._file, wait_s)
            self._database.execute(f"PRAGMA busy_timeout = {1_000 * wait_s}")
            yield self._database
        except (sqlite3.Error, OSError) as error:
            self.close()
            raise SignerError(f"the record {self._file} cannot be used: {error}") from error

    def _require_newest(self, database: sqlite3.Connection) -> None:
        """Refuse an older copy or an empty record: it would allow a signed number again."""
        for vault, sequence, digest in sorted(self._newest, reverse=True):
            found = _signed(database, vault, sequence)
            if (found is None or found[0] != digest) and not _is_forgotten(database, digest):
                raise sqlite3.DatabaseError(
                    f"it has lost batch {sequence}, which was signed. Put the newest record back"
                )

    def close(self) -> None:
        """Close the file."""
        if self._database is not None:
            self._database.close()
            self._database = None


def _open(file: Path, wait_s: int) -> sqlite3.Connection:
    """Open an existing record, and make sure that all of it is durable."""
    database = sqlite3.connect(
        f"{file.absolute().as_uri()}?mode=rw", timeout=wait_s, uri=True, isolation_level=None
    )
    try:
        # SQLite deletes its journal to commit. Only with EXTRA does it sync the folder afterwards.
        # A journal that returns after a power loss would undo the last batch.
        database.execute("PRAGMA journal_mode = DELETE")
        database.execute("PRAGMA synchronous = EXTRA")
        database.execute(
            "CREATE TABLE IF NOT EXISTS signed (vault BLOB, sequence INTEGER, digest BLOB, "
            "previous BLOB, PRIMARY KEY (vault, sequence)) WITHOUT ROWID"
        )
        # A table of its own, so that older versions can still write the first.
        database.execute(
            "CREATE TABLE IF NOT EXISTS inboxes (digest BLOB PRIMARY KEY, inbox_cursor INTEGER, "
            "inbox_hash BLOB, refuted_in BLOB) WITHOUT ROWID"
        )
        # A process that was killed may have deleted a journal and not synced the folder.
        secret_files.sync_folder(file.resolve().parent)
    except BaseException:
        database.close()
        raise
    return database


def _key_of(vault: Vault) -> bytes:
    return vault.chain_id.to_bytes(32, "big") + vault.address


def _is_forgotten(database: sqlite3.Connection, digest: bytes) -> bool:
    query = "SELECT 1 FROM inboxes WHERE digest = ? AND refuted_in IS NOT NULL"
    return database.execute(query, (digest,)).fetchone() is not None


def _insert(database: sqlite3.Connection, request: Request, digest: bytes) -> None:
    vault = _key_of(request.vault)
    sequence, previous = request.header.sequence, request.header.previous
    if _is_forgotten(database, digest):
        raise ConflictError(
            f"this batch {sequence} was forgotten, because the vault can never accept it"
        )
    before = _signed(database, vault, sequence - 1)
    if before is not None and before[0] != previous:
        raise ConflictError(
            f"batch {sequence} does not follow the batch {sequence - 1} that was signed"
        )
    behind = _signed(database, vault, sequence + 1)
    if behind is not None and behind[1] != digest:
        raise ConflictError(
            f"the batch {sequence + 1} that was signed does not follow this batch {sequence}"
        )
    signed = _signed(database, vault, sequence)
    if signed is None:
        row = vault, sequence, digest, previous
        database.execute("INSERT INTO signed VALUES (?, ?, ?, ?)", row)
        inbox = digest, request.header.inbox_cursor, request.header.inbox_hash
        database.execute("INSERT OR IGNORE INTO inboxes VALUES (?, ?, ?, NULL)", inbox)
    elif signed[0] != digest:
        raise ConflictError(f"another batch {sequence} was signed")


def _signed(
    database: sqlite3.Connection, vault: bytes, sequence: int
) -> tuple[bytes, bytes] | None:
    """Return the digest of the batch that was signed, and of the one before it."""
    row: tuple[bytes, bytes] | None = database.execute(
        "SELECT digest, previous FROM signed WHERE vault = ? AND sequence = ?", (vault, sequence)
    ).fetchone()
    return row
