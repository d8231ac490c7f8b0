"""The points at which something becomes durable.

Every fsync outside LMDB and the journal is made here.
"""

import os
from collections.abc import Iterable
from pathlib import Path
from typing import BinaryIO, Final

from blake3 import blake3

TEMPORARY_SUFFIX: Final = ".new"
"""Suffix of unfinished files. They may be deleted at the next start."""
_STEP_BYTES: Final = 4 << 20


def write_in_steps(file: BinaryIO, parts: Iterable[bytes]) -> None:
    """Write `parts` durably, a few megabytes at a time.

    One sync of a large file would keep the disk busy, and every order waits for the journal's.
    """
    unsynced = 0
    for part in parts:
        unsynced += file.write(part)
        if unsynced >= _STEP_BYTES:
            file.flush()
            os.fdatasync(file.fileno())
            unsynced = 0
    file.flush()
    os.fsync(file.fileno())


def sync_file(path: Path) -> None:
    """Make the file's content and size durable; for its name, call `sync_directory`."""
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def sync_directory(directory: Path) -> None:
    """Make the names in `directory` durable: all creations, renames and deletions so far."""
    descriptor = os.open(directory, os.O_RDONLY | os.O_DIRECTORY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def remove(path: Path) -> bool:
    """Delete `path` durably; return False, with no fsync, when it was not there."""
    try:
        path.unlink()
    except FileNotFoundError:
        return False
    sync_directory(path.parent)
    return True


def replace(source: Path, target: Path) -> None:
    """Rename `source` to `target` durably.

    After a crash, the name refers to the complete old file or the complete new one.
    """
    sync_file(source)
    source.rename(target)
    sync_directory(target.parent)
    if source.parent != target.parent:
        sync_directory(source.parent)


def write_whole(path: Path, content: bytes, mode: int = 0o600) -> None:
    """Write `content` to `path` durably.

    After a crash, the file has all old bytes or all new ones.
    """
    temporary = path.with_name(path.name + TEMPORARY_SUFFIX)
    temporary.unlink(missing_ok=True)
    descriptor = os.open(temporary, os.O_WRONLY | os.O_CREAT | os.O_EXCL, mode)
    with os.fdopen(descriptor, "wb") as file:
        file.write(content)
    replace(temporary, path)


def hash_file(path: Path) -> bytes:
    """Return the blake3 of the file's bytes, 32 bytes, without holding the interpreter lock."""
    hasher, piece = blake3(), memoryview(bytearray(1 << 20))
    with path.open("rb", buffering=0) as file:  # A mapped file counts as the process's memory.
        while size := file.readinto(piece):
            hasher.update(piece[:size])
    return hasher.digest()
