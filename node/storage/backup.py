"""Backups: compacted snapshot, journal and genesis, with a manifest that covers every byte.

A backup is complete or it is nothing: it is written under a temporary name, its manifest last, and
renamed when all of it is durable. The node may run meanwhile: when a newer snapshot came between,
behind which the journal may be cut, everything is copied again.
"""

import json
import os
import shutil
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, Final, NamedTuple

import google_crc32c
from blake3 import blake3

from quorumbook.node.storage import durable
from quorumbook.node.storage.data_directory import DIRECTORY_MODE, FILE_MODE, DataDirectory
from quorumbook.node.storage.errors import (
    BackupDamagedError,
    BackupError,
    NewerVersionError,
    SnapshotUncheckedError,
)
from quorumbook.node.storage.probe import copy_live
from quorumbook.node.storage.snapshot_file import read_meta
from quorumbook.node.storage.snapshot_meta import SnapshotMeta
from quorumbook.node.storage.snapshot_store import SNAPSHOT_NAME, SnapshotStore
from quorumbook.node.telemetry.disk_reserve import require_room_to_copy
from quorumbook.node.telemetry.live_file import settled_size

MANIFEST_NAME: Final = "manifest.json"
SIGNATURE_NAME: Final = "manifest.signature"
"""A file that may be added to a finished backup. It is checked where its key is known."""
_FORMAT: Final = "quorumbook backup 1"
_GENESIS: Final = "genesis.bin"
_JOURNAL: Final = "journal"
_ATTEMPTS: Final = 5
_PART_BYTES: Final = 1 << 20


class CopyOutdatedError(Exception):
    """The node changed its files during a copy, which must be repeated."""


class BackupFile(NamedTuple):
    """One file of a backup: its path within, its size and its blake3 in hex."""

    path: str
    size: int
    blake3: str

    @property
    def is_of_node(self) -> bool:
        """Return whether the file belongs into a node's data directory."""
        return self.path in {_GENESIS, SNAPSHOT_NAME} or self.path.startswith(f"{_JOURNAL}/")


class BackupManifest(NamedTuple):
    """The contents of a backup; `snapshot_index` is 0 if the node had no snapshot yet."""

    created_ns: int
    genesis_hash: str
    snapshot_index: int
    files: tuple[BackupFile, ...]
    snapshot_stamp_ns: int = 0
    """The log's time at the snapshot. Backups of released versions do not name it."""

    @property
    def size_bytes(self) -> int:
        """Return the size of all files together."""
        return sum(file.size for file in self.files)


Additions = Callable[[Path], None]
"""Writes more files into the folder of a backup, once the node's data is copied."""


def create_backup(
    store: SnapshotStore, source: DataDirectory, destination: Path, add: Additions | None = None
) -> BackupManifest:
    """Write a backup of `source`, whose store is open, to the new directory `destination`.

    Blocks until everything is copied, so call it in a thread. Raises BackupError if the destination
    exists.
    """

    def copy(target: Path) -> SnapshotMeta | None:
        before = store.latest()
        if before is not None:
            _copy_snapshot(store, target)
        _copy_journal(source.journal, target)
        if store.latest() != before:
            raise CopyOutdatedError("it changed its snapshot")
        return before

    return _write_backup(source, destination, copy, add)


def create_live_backup(
    source: DataDirectory,
    destination: Path,
    check_journal: Callable[[Path, int], None],
    add: Additions | None = None,
) -> BackupManifest:
    """Write a backup of a node that another process may run. The node does nothing for it.

    `check_journal` gets the copied journal and the index of the copied snapshot, and raises
    CopyOutdatedError unless they fit together.
    """

    def copy(target: Path) -> SnapshotMeta | None:
        meta = None
        if source.snapshot.exists():
            try:
                copy_live(source.snapshot, target / SNAPSHOT_NAME)
            except SnapshotUncheckedError as error:  # As when the node enlarges the file.
                raise CopyOutdatedError(error.reason) from error
            meta = read_meta(target / SNAPSHOT_NAME)
        if meta is None:
            (target / SNAPSHOT_NAME).unlink(missing_ok=True)
        _copy_journal(source.journal, target)
        check_journal(target / _JOURNAL, meta.index if meta is not None else 0)
        return meta

    return _write_backup(source, destination, copy, add)


def _write_backup(
    source: DataDirectory,
    destination: Path,
    copy: Callable[[Path], SnapshotMeta | None],
    add: Additions | None,
) -> BackupManifest:
    """Write a whole backup or nothing. `copy` puts snapshot and journal into a folder."""
    if destination.exists():
        raise BackupError(
            f"{destination} exists; a backup is never written over: name a new directory"
        )
    unfinished = destination.with_name(destination.name + durable.TEMPORARY_SUFFIX)
    try:
        meta = _copy_consistently(source, unfinished, copy)
        if add is not None:
            add(unfinished)
        paths = sorted(_files_in(unfinished))
        for path in paths:
            durable.sync_file(path)
        manifest = BackupManifest(
            time.time_ns(),
            blake3((unfinished / _GENESIS).read_bytes()).hexdigest(),
            meta.index if meta is not None else 0,
            tuple(_describe(unfinished, path) for path in paths),
            meta.stamp_ns if meta is not None else 0,
        )
        durable.write_whole(unfinished / MANIFEST_NAME, _encode(manifest), FILE_MODE)
        durable.sync_directory(unfinished)
        unfinished.rename(destination)
    except BaseException:
        # An incomplete backup is useless and takes space.
        shutil.rmtree(unfinished, ignore_errors=True)
        raise
    durable.sync_directory(destination.parent)
    return manifest


def _copy_consistently(
    source: DataDirectory, target: Path, copy: Callable[[Path], SnapshotMeta | None]
) -> SnapshotMeta | None:
    """Copy until the node does not interfere; return what the copied snapshot says of itself."""
    reason = ""
    for _ in range(_ATTEMPTS):
        shutil.rmtree(target, ignore_errors=True)
        target.mkdir(mode=DIRECTORY_MODE, parents=True)
        (target / _JOURNAL).mkdir(mode=DIRECTORY_MODE)
        try:
            paths = (*source.root.glob(SNAPSHOT_NAME), *source.journal.iterdir())
            require_room_to_copy(source.genesis, target, sum(one.stat().st_size for one in paths))
            durable.write_whole(target / _GENESIS, source.genesis.read_bytes(), FILE_MODE)
            return copy(target)
        except FileNotFoundError as error:
            reason = f"{error.filename} was deleted"
        except CopyOutdatedError as error:
            reason = str(error)
    raise BackupError(f"{source.root} could not be copied in {_ATTEMPTS} attempts: {reason}")


def verify_backup(backup: Path) -> BackupManifest:
    """Return the manifest of an undamaged backup.

    All files must exist, without any others, and every byte must be unchanged. Raises
    BackupDamagedError that names every file that differs.
    """
    manifest = _read_manifest(backup)
    expected = {file.path: file for file in manifest.files}
    present = {str(path.relative_to(backup)) for path in _files_in(backup)} - {
        MANIFEST_NAME,
        SIGNATURE_NAME,
    }
    findings = [f"{path} is missing" for path in sorted(expected.keys() - present)]
    findings += [f"{path} is not in the manifest" for path in sorted(present - expected.keys())]
    for path in sorted(expected.keys() & present):
        found, file = _describe(backup, backup / path), expected[path]
        if found.size != file.size:
            findings.append(f"{path} has {found.size} bytes, not {file.size}")
        elif found.blake3 != file.blake3:
            findings.append(f"{path} differs from what was written")
    if findings:
        raise BackupDamagedError(backup, findings)
    return manifest


def restore_backup(
    backup: Path, target: Path, check: Callable[[DataDirectory], None] = lambda _directory: None
) -> BackupManifest:
    """Verify the backup and restore it to the data directory `target`.

    `target` must be empty or missing. The journal includes the node's votes: restore a backup only
    in place of the node that it was made from, and only if that node will never run again. Raises
    BackupDamagedError, BackupError, or what `check` raises for the restored data. Then nothing is
    written.
    """
    if target.exists() and (not target.is_dir() or any(target.iterdir())):
        raise BackupError(
            f"{target} is not empty; a backup is restored into an empty directory only"
        )
    manifest = verify_backup(backup)
    existed = target.exists()
    try:
        _restore_files(backup, manifest, DataDirectory(target))
        check(DataDirectory(target))
    except BaseException:
        # An incomplete node must not start: its votes may be missing.
        shutil.rmtree(target, ignore_errors=True)
        if existed:
            target.mkdir(mode=DIRECTORY_MODE)
        raise
    return manifest


def _restore_files(backup: Path, manifest: BackupManifest, directory: DataDirectory) -> None:
    directory.create()
    free = shutil.disk_usage(directory.root).free
    if free < manifest.size_bytes:
        raise BackupError(
            f"the backup has {manifest.size_bytes} bytes, and the disk of {directory.root} has "
            f"{free} free: make room"
        )
    for file in (one for one in manifest.files if one.is_of_node):
        copied = directory.root / file.path
        shutil.copyfile(backup / file.path, copied)
        copied.chmod(FILE_MODE)
        durable.sync_file(copied)
        if _describe(directory.root, copied) != file:
            raise BackupError(f"{copied} differs from the backup after copying; check the disk")
    durable.sync_directory(directory.journal)
    durable.sync_directory(directory.root)


def _files_in(folder: Path) -> Iterator[Path]:
    """Yield all files below `folder`; raises OSError for unreadable folders, unlike `rglob`."""
    for path in folder.iterdir():
        if path.is_dir():
            yield from _files_in(path)
        elif path.is_file():
            yield path


def is_backup(path: Path) -> bool:
    """Return whether `path` is a directory with a backup's manifest."""
    return (path / MANIFEST_NAME).is_file()


def _copy_snapshot(store: SnapshotStore, destination: Path) -> None:
    copied = store.copy()
    target = destination / SNAPSHOT_NAME
    try:
        shutil.copyfile(copied.path, target)
    finally:
        copied.path.unlink()
    target.chmod(FILE_MODE)
    durable.sync_file(target)
    file = BackupFile(SNAPSHOT_NAME, copied.size, copied.blake3.hex())
    if _describe(destination, target) != file:
        raise BackupError(f"{target} differs from the snapshot after copying; check the disk")


def _copy_journal(journal: Path, destination: Path) -> None:
    for segment in sorted(journal.iterdir()):
        if not segment.is_file() or segment.name.endswith(durable.TEMPORARY_SUFFIX):
            continue
        _copy_prefix(segment, destination / _JOURNAL / segment.name)
    durable.sync_directory(destination / _JOURNAL)


def _copy_prefix(source: Path, target: Path) -> None:
    """Copy what the file contains when the copy begins.

    At worst, a segment that is being written ends in an incomplete record.
    """
    descriptor = os.open(target, os.O_WRONLY | os.O_CREAT | os.O_EXCL, FILE_MODE)
    with source.open("rb") as reader, os.fdopen(descriptor, "wb") as writer:
        left, size = settled_size(reader.fileno())
        sizes = (min(_PART_BYTES, left - done) for done in range(0, left, _PART_BYTES))
        durable.write_in_steps(writer, map(reader.read, sizes))
        writer.truncate(size)
    durable.sync_file(target)


def _describe(root: Path, path: Path) -> BackupFile:
    return BackupFile(
        str(path.relative_to(root)), path.stat().st_size, durable.hash_file(path).hex()
    )


def _encode(manifest: BackupManifest) -> bytes:
    body = {
        "format": _FORMAT,
        "created_ns": manifest.created_ns,
        "genesis_hash": manifest.genesis_hash,
        "snapshot_index": manifest.snapshot_index,
        "snapshot_stamp_ns": manifest.snapshot_stamp_ns,
        "files": [file._asdict() for file in manifest.files],
    }
    text = json.dumps(body, indent=1, sort_keys=True)
    return f"{text}\n{google_crc32c.value(text.encode()):08x}\n".encode()


def _read_manifest(backup: Path) -> BackupManifest:
    try:
        content = (backup / MANIFEST_NAME).read_bytes()
    except FileNotFoundError as error:
        raise BackupError(
            f"{backup} holds no {MANIFEST_NAME}: it is not a finished backup"
        ) from error
    return decode_manifest(backup, content)


def _is_inside(path: object) -> bool:
    """Return whether a path is relative and plain. Whoever wrote the manifest has chosen it."""
    return isinstance(path, str) and path.isprintable() and not {"", ".", ".."} & {*path.split("/")}


def decode_manifest(backup: Path, content: bytes) -> BackupManifest:
    """Return the manifest of `backup`. Raises BackupDamagedError, or NewerVersionError."""
    text, _, checksum = content.removesuffix(b"\n").rpartition(b"\n")
    if not content.endswith(b"\n") or checksum != f"{google_crc32c.value(text):08x}".encode():
        raise BackupDamagedError(backup, [f"the checksum of {MANIFEST_NAME} is wrong"])
    body: dict[str, Any] = json.loads(text)
    if body["format"] != _FORMAT:
        raise NewerVersionError(
            f"{backup} has the format {body['format']!r}, and this program reads {_FORMAT!r}: "
            "install a newer version of Quorumbook"
        )
    files = tuple(BackupFile(**file) for file in body["files"])
    outside = [one.path for one in files if not _is_inside(one.path)]
    if outside:
        raise BackupDamagedError(backup, [f"{path} is outside of the backup" for path in outside])
    return BackupManifest(
        body["created_ns"],
        body["genesis_hash"],
        body["snapshot_index"],
        files,
        body.get("snapshot_stamp_ns", 0),
    )
