"""The snapshot: every page of the venue at one log index, in one LMDB file.

What is durable when:

- `commit`: the seal gives way to a mark (fsync of file and directory), LMDB writes pages
  (fdatasync), then its root (synchronous write): this is the instant at which the new snapshot
  exists; then the new seal (fsync of file and directory).
- `install`: the copy is hashed and probed while it is only a file; then mark, fsync of the copy,
  rename over ours, fsync of the directory: the rename is the instant at which the new snapshot
  exists, and a crash before it leaves the old one; then the new seal.
"""

import os
import shutil
import threading
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Final, NamedTuple

import structlog

from quorumbook.node.storage import durable
from quorumbook.node.storage.changed_pages import ChangedPages
from quorumbook.node.storage.errors import (
    CopyDamagedError,
    NewerVersionError,
    SnapshotContradictionError,
    SnapshotDamagedError,
    SnapshotFullError,
    SnapshotMismatchError,
    SnapshotUncheckedError,
    SnapshotWriteError,
)
from quorumbook.node.storage.paced_writes import PACED_BYTES, paced_writes
from quorumbook.node.storage.snapshot_checksum import break_seal, is_sealed, write_seal
from quorumbook.node.storage.snapshot_file import (
    META_KEY,
    Environment,
    FileError,
    MapFullError,
    compact,
    create_file,
    is_damage,
    meta_in,
    open_file,
    pages_in,
    read_meta,
    release_older_snapshot,
    write_snapshot,
)
from quorumbook.node.storage.snapshot_meta import SnapshotMeta
from quorumbook.node.storage.snapshot_writer import WriterFailedError, commit_in_child
from quorumbook.node.telemetry.disk_reserve import (
    NO_ROOM,
    require_room_to_copy,
    reserve_on,
    room_for_snapshots,
)

SNAPSHOT_NAME: Final = "state.lmdb"
_FIRST_MAP_SIZE: Final = 256 << 20
_MOST_MAP_SIZE: Final = 1 << 40
_MOST_TREE_BYTES_PER_PAGE: Final = 4 * 4096
_PAGE: Final = 4096
Changes = Iterable[tuple[bytes, bytes]]

log = structlog.get_logger("storage")


def _no_rest() -> None:
    """Go on at once."""


class SnapshotCopy(NamedTuple):
    """A compacted copy in a file of its own. The caller deletes it."""

    path: Path
    blake3: bytes
    size: int


class SnapshotStore:
    """Stores one durable snapshot, replaces it in steps or completely, and creates copies.

    Every method may be called from any thread. Commits and installs run one at a time. Copies and
    reads run beside commits, and each sees one snapshot. Use one store per file and process; the
    data directory's lock keeps other nodes out.
    """

    def __init__(
        self,
        directory: Path,
        *,
        genesis_hash: bytes | None = None,
        probe: Callable[[Path], object] | None = None,
        first_map_size: int = _FIRST_MAP_SIZE,
        most_map_size: int = _MOST_MAP_SIZE,
        locks: Sequence[int] = (),
    ) -> None:
        """Open the snapshot in `directory`, which the caller has probed, or create an empty one.

        With `genesis_hash`, snapshots of another cluster are refused. `probe` checks a copy before
        it is installed (default: `node.storage.probe.probe_file`, in a child process). The map
        grows from `first_map_size` by doubling. The child process that commits large snapshots
        keeps the descriptors in `locks` open.
        """
        self.path: Final = directory / SNAPSHOT_NAME
        self._genesis_hash = genesis_hash
        self._probe = probe
        self._locks = locks
        self._first_map_size = first_map_size
        self._most_map_size = most_map_size
        self._writing = threading.Lock()
        self._gate = threading.Condition()
        self._readers = 0
        self._owed: dict[bytes, bytes] = {}
        self._copies = 0
        self._installed_index = 0
        _remove_leftovers(directory)
        if not self.path.exists():
            create_file(self.path, first_map_size)
        self._environment = self._open()
        self._latest = self._read_latest()
        if not is_sealed(self.path):
            self._seal()

    def close(self) -> None:
        """Close the file, after reads and copies in progress; nothing may be called afterwards."""
        with self._writing, self._alone():
            self._environment.close()

    def latest(self) -> SnapshotMeta | None:
        """Return the meta of the committed snapshot, None if there is none yet."""
        return self._latest

    def pages(self) -> Iterator[tuple[bytes, bytes]]:
        """Yield (key, value) of every page in key order, from one snapshot.

        Raises SnapshotDamagedError for a wrong checksum. Exhaust or close the iterator: while it is
        open, installs and growth of the map wait for it.
        """
        with self._reading() as environment, environment.begin() as transaction:
            yield from pages_in(self.path, transaction)
        if self._writing.acquire(blocking=False):
            try:
                self._map_anew()
            finally:
                self._writing.release()

    def _map_anew(self) -> None:
        """Map the file anew: all that was read of it counts as memory of this process until then.

        Do nothing while somebody reads it. The caller holds the lock for writing.
        """
        assert self._writing.locked(), "no commit runs while the file is mapped anew"
        with self._gate:
            if self._readers == 0:
                self._environment.close()
                self._environment = self._open()

    def commit(self, changes: Changes, meta: SnapshotMeta) -> None:
        """Apply `changes` (b"" deletes) and `meta` in one durable transaction.

        Then write the checksum. `changes` are the differences from the previous commit, and may be
        read repeatedly;
        `meta.page_count` counts all pages. Raises SnapshotFullError if there is no space besides
        what the journal needs: the previous snapshot stays, and the changes are kept for the next
        commit. Raises SnapshotContradictionError, with nothing written, if index, genesis or page
        count do not follow; and SnapshotWriteError if the disk failed, after which the node must
        stop. Does nothing if a later snapshot was installed meanwhile.
        """
        with self._writing, ExitStack() as stack:
            rest = _no_rest
            if isinstance(changes, ChangedPages):
                rest = changes.rest
                stack.callback(changes.release)
            if meta.index <= self._installed_index:
                return
            self._check_follows(meta)
            if self._owed:
                changes = (self._owed | dict(changes)).items()
            try:
                self._break_seal(meta.index)
                most_size = self._most_size()
                while not self._try_commit(changes, meta, most_size):
                    self._resize(self._environment.info()["map_size"] * 2, most_size)
            except SnapshotFullError:
                self._owed = dict(changes)
                raise
            self._owed = {}
            self._require_stored(meta)
            self._latest = meta
            self._seal(rest)
            self._map_anew()

    def _require_stored(self, meta: SnapshotMeta) -> None:
        """Read back what was just written, because the journal then drops the entries before it."""
        with self._reading() as environment, environment.begin() as transaction:
            stored = transaction.get(META_KEY)
        if stored != meta.encode():
            cause = f"the file does not show the snapshot at index {meta.index} afterwards"
            raise SnapshotWriteError(self.path, cause)

    def copy(self) -> SnapshotCopy:
        """Write a compacted copy of the snapshot beside it; return its path, blake3 and size.

        Commits continue meanwhile. The copy is durable; the caller deletes it (remaining ones are
        deleted when the store opens). Raises OSError with ENOSPC, and writes nothing, if the
        journal would then lack space.
        """
        with self._gate:
            self._copies += 1
            target = self.path.with_name(
                f"{SNAPSHOT_NAME}.copy-{self._copies}{durable.TEMPORARY_SUFFIX}"
            )
        with self._reading() as environment:
            self._require_room(environment)
            compact(environment, target)
        return SnapshotCopy(target, durable.hash_file(target), target.stat().st_size)

    def _require_room(self, environment: Environment) -> None:
        pages = environment.info()["last_pgno"] + 1
        require_room_to_copy(self.path, self.path.parent, environment.stat()["psize"] * pages)

    def install(
        self,
        file: Path,
        blake3: bytes,
        size: int,
        check: Callable[[SnapshotMeta], None] | None = None,
    ) -> SnapshotMeta:
        """Replace the snapshot by `file`, a copy, which is consumed; return its meta.

        Size and hash are checked before anything opens the file as LMDB, then a child process
        probes it. Raises SnapshotMismatchError or CopyDamagedError, both a ValueError, with ours
        untouched. So may `check`, which gets the meta that fits the pages. Crash-safe at every
        point.
        """
        actual = file.stat().st_size
        if actual != size:
            raise SnapshotMismatchError(file, f"it has {actual} bytes, not {size}")
        if durable.hash_file(file) != blake3:
            raise SnapshotMismatchError(file, "its blake3 is not the one its sender gave")
        self._probe_copy(file)
        meta = read_meta(file)
        if meta is None:
            raise SnapshotMismatchError(file, "it holds no snapshot")
        if check is not None:
            check(meta)
        with self._writing:
            self._check_installable(file, meta)
            try:
                self._replace_by(_beside(file, self.path), meta.index)
            except SnapshotFullError as error:
                raise SnapshotMismatchError(file, str(error)) from error
            self._owed = {}
            self._require_stored(meta)
            self._latest = meta
            self._installed_index = meta.index
            self._seal()
        return meta

    def _probe_copy(self, file: Path) -> None:
        # Imported late, because the probe imports this module.
        from quorumbook.node.storage.probe import probe_file  # noqa: PLC0415

        try:
            (self._probe or probe_file)(file)
        except SnapshotDamagedError as error:
            raise CopyDamagedError(file, error.finding) from error
        except NewerVersionError as error:
            raise SnapshotMismatchError(file, str(error)) from error
        except SnapshotUncheckedError as error:
            raise SnapshotMismatchError(file, f"it was not checked: {error.reason}") from error

    def _check_installable(self, file: Path, meta: SnapshotMeta) -> None:
        if self._genesis_hash is not None and meta.genesis_hash != self._genesis_hash:
            raise SnapshotMismatchError(file, "it belongs to a cluster with another genesis")
        if self._latest is not None and meta.index < self._latest.index:
            raise SnapshotMismatchError(
                file, f"it ends at index {meta.index}, behind ours at {self._latest.index}"
            )

    def _check_follows(self, meta: SnapshotMeta) -> None:
        if self._genesis_hash is not None and meta.genesis_hash != self._genesis_hash:
            raise SnapshotContradictionError(
                f"the snapshot at index {meta.index} has another genesis than this store"
            )
        if self._latest is not None and meta.index <= self._latest.index:
            raise SnapshotContradictionError(
                f"a snapshot at index {meta.index} cannot follow the one at {self._latest.index}"
            )

    def _most_size(self) -> int:
        """Return the size that the file may have now, and limit the map to it.

        LMDB never shrinks its file, so a commit that uses the journal's reserve would never return
        it.
        """
        room = max(0, room_for_snapshots(self.path.parent))
        most = min(self._most_map_size, (self.path.stat().st_size + room) // _PAGE * _PAGE)
        if self._environment.info()["map_size"] > most:
            self._resize(most, most)
        return most

    def _try_commit(self, changes: Changes, meta: SnapshotMeta, most_size: int) -> bool:
        """Commit changes.

        Return False if the map is full and may grow up to `most_size`.
        """
        assert self._writing.locked(), "commits and installations run one at a time"
        assert meta.index > self._installed_index, "no commit undoes an installed snapshot"
        try:
            self._environment.reader_check()  # A reader that was killed must not pin old pages.
            if isinstance(changes, ChangedPages) and changes.size >= PACED_BYTES:
                self._commit_large(changes, meta, most_size)
            else:
                with self._reading() as environment, environment.begin(write=True) as transaction:
                    write_snapshot(transaction, changes, meta)
        except MapFullError as error:
            if self._environment.info()["map_size"] < most_size:
                return False
            raise self._full(error) from error
        except SnapshotContradictionError:
            self._owed = {}
            raise
        except FileError as error:
            self._reopen()
            if self._has_room(changes):
                raise SnapshotWriteError(self.path, str(error)) from error
            raise self._full(error) from error
        return True

    def _commit_large(self, changes: ChangedPages, meta: SnapshotMeta, most_size: int) -> None:
        # With a map that turns out too small, the whole commit would have to be repeated.
        wanted = min(most_size, (self.path.stat().st_size + 3 * changes.size) // _PAGE * _PAGE)
        if self._environment.info()["map_size"] < wanted:
            self._resize(wanted, most_size)
        with self._reading() as environment:
            release_older_snapshot(environment)
            try:
                map_size = environment.info()["map_size"]
                commit_in_child(self.path, changes, meta, map_size, self._locks)
            except WriterFailedError as error:
                # As when the kernel was short of memory. Writing the same pages again is harmless.
                log.warning("snapshot_writer_failed", reason=str(error))
                with paced_writes(self.path), environment.begin(write=True) as transaction:
                    write_snapshot(transaction, changes, meta)

    def _break_seal(self, index: int) -> None:
        old_index = self._latest.index if self._latest is not None else 0
        assert self._latest is None or index >= old_index, "a snapshot never goes back in the log"
        try:
            break_seal(self.path, old_index, index)
        except OSError as error:
            if error.errno in NO_ROOM:
                raise self._full(error) from error
            raise SnapshotWriteError(self.path, str(error)) from error

    def _seal(self, rest: Callable[[], None] = _no_rest) -> None:
        """Write the checksum.

        Without space for it, the change mark stays, and only contents can be checked.
        """
        try:
            write_seal(self.path, rest)
        except OSError as error:
            if error.errno not in NO_ROOM:
                raise SnapshotWriteError(self.path, str(error)) from error

    def _has_room(self, changes: Changes) -> bool:
        """Tell a full disk from a broken one: LMDB reports both as an input/output error."""
        needed = sum(len(value) + _MOST_TREE_BYTES_PER_PAGE for _, value in changes)
        if not hasattr(os, "posix_fallocate"):
            return shutil.disk_usage(self.path).free > needed
        with self.path.open("r+b") as file:
            try:
                os.posix_fallocate(file.fileno(), self.path.stat().st_size, needed + 1)
            except OSError as error:
                return error.errno not in NO_ROOM
        return True

    def _full(self, error: FileError | OSError) -> SnapshotFullError:
        folder = self.path.parent
        cause = f"{reserve_on(folder)} bytes of the disk stay free for the journal"
        if not isinstance(error, MapFullError):  # LMDB's own message would recommend a larger map.
            cause = f"{error}; {cause}"
        free_bytes = shutil.disk_usage(folder).free
        return SnapshotFullError(self.path, self._environment.info()["map_size"], free_bytes, cause)

    def _resize(self, size: int, most_size: int) -> None:
        with self._alone():
            self._environment.set_mapsize(min(size, most_size))

    def _reopen(self) -> None:
        """Open the file again: LMDB refuses everything after a failed write of its root."""
        with self._alone():
            self._environment.close()
            self._environment = self._open()

    def _replace_by(self, file: Path, index: int) -> None:
        assert self._writing.locked(), "commits and installations run one at a time"
        with self._alone():
            self._environment.close()
            try:
                self._break_seal(index)
                # The lock file has the old file's transaction number. A reader in another process
                # keeps the old pair.
                _lock_path(self.path).unlink(missing_ok=True)
                durable.replace(file, self.path)
            finally:
                self._environment = self._open()

    def _open(self) -> Environment:
        map_size = max(self._first_map_size, self.path.stat().st_size * 2)
        try:
            return open_file(self.path, readonly=False, lock=True, map_size=map_size)
        except FileError as error:
            if is_damage(error):
                raise SnapshotDamagedError(self.path, f"LMDB cannot open it ({error})") from error
            raise SnapshotUncheckedError(self.path, f"LMDB cannot open it ({error})") from error

    def _read_latest(self) -> SnapshotMeta | None:
        with self._reading() as environment, environment.begin() as transaction:
            return meta_in(self.path, transaction)

    @contextmanager
    def _reading(self) -> Iterator[Environment]:
        with self._gate:
            self._readers += 1
        try:
            yield self._environment
        finally:
            with self._gate:
                assert self._readers > 0, "a reader ends once"
                self._readers -= 1
                self._gate.notify_all()

    @contextmanager
    def _alone(self) -> Iterator[None]:
        """Wait until nobody reads, and block new readers.

        The map may then move, or the file be replaced.
        """
        with self._gate:
            self._gate.wait_for(lambda: self._readers == 0)
            yield


def _remove_leftovers(directory: Path) -> None:
    # The name of an unfinished checksum file begins with a dot and random letters.
    for leftover in directory.glob(f"*{SNAPSHOT_NAME}*{durable.TEMPORARY_SUFFIX}*"):
        leftover.unlink()


def _lock_path(path: Path) -> Path:
    return path.with_name(path.name + "-lock")


def _beside(file: Path, target: Path) -> Path:
    """Return `file` on the file system of `target`, moved there when it is on another one."""
    if file.stat().st_dev == target.parent.stat().st_dev:
        return file
    moved = target.with_name(f"{target.name}.install{durable.TEMPORARY_SUFFIX}")
    shutil.copyfile(file, moved)
    moved.chmod(0o600)
    file.unlink()
    return moved
