"""One snapshot file: what LMDB holds in it, and how it is opened; the only importer of lmdb.

A file holds pages (10-byte key, value behind a CRC32C over both) and one meta record. Everything
about durability is in `snapshot_store`.
"""

import errno
import os
from collections.abc import Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Final

import google_crc32c
import lmdb
import lmdb.verify

from quorumbook.node.storage import durable
from quorumbook.node.storage.errors import SnapshotContradictionError, SnapshotDamagedError
from quorumbook.node.storage.snapshot_meta import SnapshotMeta, decode_meta

KEY_SIZE: Final = 10
Environment = lmdb.Environment
MapFullError = lmdb.MapFullError
FileError = lmdb.Error
"""LMDB's errors for a file that it cannot read or write."""

_DAMAGE: Final = (
    lmdb.BadChecksumError,
    lmdb.CorruptedError,
    lmdb.InvalidError,
    lmdb.PageNotFoundError,
    lmdb.VersionMismatchError,
)

META_KEY: Final = b"\xffmeta"
"""Sorts after every page: kinds are positive, so a page key begins with a byte below 0x80."""
_CHECKSUM_SIZE: Final = 4


def child_environment() -> dict[str, str]:
    """Return the environment of a child process that must import this very installation."""
    package_root = str(Path(__file__).absolute().parents[3])  # Not resolved: it is a link.
    search_path = os.pathsep.join(filter(None, (package_root, os.environ.get("PYTHONPATH"))))
    return {**os.environ, "PYTHONPATH": search_path}


def is_damage(error: FileError) -> bool:
    """Return whether an error means damaged bytes.

    The alternative is too little memory or disk space, or a missing permission.
    """
    return isinstance(error, _DAMAGE)


def read_meta(path: Path) -> SnapshotMeta | None:
    """Return a file's meta. Nobody may write to it.

    Call it only after a probe, or in a child process.
    """
    with (
        open_file(path, readonly=True, lock=False) as environment,
        environment.begin() as transaction,
    ):
        return meta_in(path, transaction)


def read_pages(path: Path) -> Iterator[tuple[bytes, bytes]]:
    """Yield a file's verified pages. Nobody may write to it.

    Call it only after a probe, or in a child process.
    """
    with (
        open_file(path, readonly=True, lock=False) as environment,
        environment.begin() as transaction,
    ):
        yield from pages_in(path, transaction)


def copy_from_live(path: Path, target: Path) -> None:
    """Copy the snapshot of a file that another process may be writing; in a child process."""

    def copy_to(descriptor: int) -> None:
        try:
            with open_file(path, readonly=True, lock=True) as environment:
                environment.copyfd(descriptor, compact=True)
        finally:
            os.close(descriptor)

    # Through a pipe, because LMDB would write all of it before the first sync.
    descriptor = os.open(target, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
    reading, writing = os.pipe()
    try:
        with (
            ThreadPoolExecutor(1) as thread,
            os.fdopen(descriptor, "wb") as file,
            os.fdopen(reading, "rb") as pipe,
        ):
            copied = thread.submit(copy_to, writing)
            durable.write_in_steps(file, iter(lambda: pipe.read(1 << 20), b""))
        copied.result()
    except BaseException:
        target.unlink()
        raise


def structure_faults(path: Path) -> list[str]:
    """Return the errors in the file's trees and free list, without LMDB; [] if there are none."""
    try:
        verify = lmdb.verify.verify
        faults: list[str] = verify(str(path), subdir=False)  # type: ignore[no-untyped-call]
    except lmdb.verify.VerifyError as error:
        return [str(error)]
    return faults


def open_file(path: Path, *, readonly: bool, lock: bool, map_size: int = 0) -> lmdb.Environment:
    """Open a file so that every write is durable. Without `lock`, nobody else may have it open."""
    return lmdb.open(
        str(path),
        subdir=False,
        map_size=map_size or max(path.stat().st_size * 2, 1 << 20),
        readonly=readonly,
        lock=lock,
        create=not readonly,
        mode=0o600,
        sync=True,
        metasync=True,
    )


def create_file(path: Path, map_size: int) -> None:
    """Create an empty store. Its name appears only when its content is durable."""
    temporary = path.with_name(path.name + durable.TEMPORARY_SUFFIX)
    lmdb.open(str(temporary), subdir=False, map_size=map_size, mode=0o600, lock=False).close()
    durable.replace(temporary, path)


def compact(environment: lmdb.Environment, target: Path) -> None:
    """Copy the committed snapshot to the new file `target`, durably, without its free space.

    Raises OSError with ENOSPC, and leaves no file, if the disk becomes full.
    """
    # O_DSYNC, because one sync of the whole copy would hold up the journal's.
    descriptor = os.open(target, os.O_RDWR | os.O_CREAT | os.O_EXCL | os.O_DSYNC, 0o600)
    try:
        environment.copyfd(descriptor, compact=True)
        os.fsync(descriptor)
    except (lmdb.Error, OSError) as error:
        target.unlink()
        if os.strerror(errno.ENOSPC) in str(error):
            raise OSError(errno.ENOSPC, str(error), str(target)) from error
        raise
    finally:
        os.close(descriptor)


def release_older_snapshot(environment: lmdb.Environment) -> None:
    """Let the next commit reuse the space of the snapshot before the current one.

    LMDB keeps all that its last two roots refer to. A large commit replaces nearly every page, so
    the file would hold three snapshots, and each seal reads all of it. After this small commit,
    both roots have the current snapshot.
    """
    with environment.begin(write=True) as transaction:
        if (record := transaction.get(META_KEY)) is not None:
            transaction.put(META_KEY, record)


def write_snapshot(
    transaction: lmdb.Transaction[bytes],
    changes: Iterable[tuple[bytes, bytes]],
    meta: SnapshotMeta,
) -> None:
    """Write changes and meta in a transaction; raises SnapshotContradictionError."""
    for key, value in changes:
        if len(key) != KEY_SIZE or key >= META_KEY:
            raise SnapshotContradictionError(
                f"a page key has {KEY_SIZE} bytes below 0x80, not {key.hex()}"
            )
        if not value:
            transaction.delete(key)
        # A page is marked if it may change, but many have the same bytes as before.
        elif (record := _checksum(key, value) + value) != transaction.get(key):
            transaction.put(key, record)
    transaction.put(META_KEY, meta.encode())
    pages = transaction.stat()["entries"] - 1
    if pages != meta.page_count:
        raise SnapshotContradictionError(
            f"the snapshot at index {meta.index} says {meta.page_count} pages and "
            f"the store would hold {pages}"
        )


def pages_in(path: Path, transaction: lmdb.Transaction[bytes]) -> Iterator[tuple[bytes, bytes]]:
    """Yield the pages that a transaction sees, each checked; raises SnapshotDamagedError."""
    with transaction.cursor() as cursor:
        for key, record in cursor:
            if key == META_KEY:
                continue
            value = record[_CHECKSUM_SIZE:]
            if len(key) != KEY_SIZE or record[:_CHECKSUM_SIZE] != _checksum(key, value):
                raise SnapshotDamagedError(path, f"the checksum of page {key.hex()} is wrong")
            yield key, value


def _checksum(key: bytes, value: bytes) -> bytes:
    checksum: int = google_crc32c.extend(google_crc32c.value(key), value)
    return checksum.to_bytes(_CHECKSUM_SIZE, "little")


def meta_in(path: Path, transaction: lmdb.Transaction[bytes]) -> SnapshotMeta | None:
    """Return the meta that a transaction sees; raises SnapshotDamagedError."""
    record = transaction.get(META_KEY)
    if record is None:
        if transaction.stat()["entries"]:
            raise SnapshotDamagedError(path, "it holds pages but no meta record")
        return None
    try:
        return decode_meta(record)
    except (ValueError, UnicodeDecodeError) as error:
        raise SnapshotDamagedError(path, str(error)) from error
