"""One node's data on disk: where each part is, who may touch it, and that only one process does."""

import fcntl
import os
import time
from pathlib import Path
from types import TracebackType
from typing import Final, Self

from blake3 import blake3

from quorumbook.node.domain.entries import NEWEST_RULES, RULES_VERSION
from quorumbook.node.domain.genesis import FIRST_MARK, MARK, Genesis, newer_rules
from quorumbook.node.domain.identifiers import PUBLIC_KEY_SIZE
from quorumbook.node.domain.limits import LIMIT_COUNT
from quorumbook.node.storage import durable
from quorumbook.node.storage.errors import (
    DirectoryLockedError,
    GenesisMismatchError,
    NewerVersionError,
    StorageError,
)
from quorumbook.node.storage.folder_watch import OpenFile
from quorumbook.node.storage.snapshot_store import SNAPSHOT_NAME

DIRECTORY_MODE: Final = 0o700
FILE_MODE: Final = 0o600
CLUSTER_KEY_SIZE: Final = 32
_CLUSTER_ID_SIZE: Final = 16
_INTEGER_SIZE: Final = 8


class DataDirectory:
    """The paths in a node's data directory, and its lock.

    `with DataDirectory(path).locked(): ...` keeps other node processes out. Reading (audit) needs
    no lock.
    """

    def __init__(self, root: Path) -> None:
        """Only build paths: nothing is changed before `create` or `locked`."""
        self.root: Final = root
        self.genesis: Final = root / "genesis.bin"
        self.settings: Final = root / "node.toml"
        self.cluster_key: Final = root / "cluster.key"
        self.journal: Final = root / "journal"
        self.snapshot: Final = root / SNAPSHOT_NAME
        self.incoming: Final = root / "incoming"
        self.log: Final = root / "log"
        self.audit: Final = root / "audit"
        self.events: Final = root / "events"
        self.lock_file: Final = root / "node.lock"
        self.fresh: Final = root / "fresh"
        self.recovering: Final = root / "recovering"
        self.identity_seal: Final = root / "identity.seal"
        self._lock_descriptor = -1

    def create(self) -> None:
        """Create the directory and its parts, accessible only to the owner.

        Existing ones are kept, and their modes corrected.
        """
        for directory in (self.root, self.journal, self.incoming, self.log):
            directory.mkdir(mode=DIRECTORY_MODE, parents=True, exist_ok=True)
            directory.chmod(DIRECTORY_MODE)
        durable.sync_directory(self.root)
        durable.sync_directory(self.root.parent)

    def locked(self) -> Self:
        """Take the lock for the life of this process, or until `unlock`.

        Raises DirectoryLockedError if another process has it.
        """
        descriptor = os.open(self.lock_file, os.O_RDWR | os.O_CREAT | os.O_CLOEXEC, FILE_MODE)
        try:
            _lock(descriptor)
        except BlockingIOError as error:
            owner = os.pread(descriptor, 32, 0).decode(errors="replace").strip() or "unknown"
            os.close(descriptor)
            raise DirectoryLockedError(self.root, owner) from error
        except OSError:  # This disk does not support locks, so no process holds one.
            os.close(descriptor)
            raise
        number = f"{os.getpid()}\n".encode()
        # Truncated afterwards: a full disk accepts bytes that replace others.
        os.pwrite(descriptor, number, 0)
        os.ftruncate(descriptor, len(number))
        self._lock_descriptor = descriptor
        return self

    @property
    def open_lock(self) -> OpenFile:
        """Return the lock file as this process has it open."""
        return OpenFile(self._lock_descriptor, self.lock_file)

    def unlock(self) -> None:
        """Release the lock, if it is held."""
        if self._lock_descriptor >= 0:
            os.close(self._lock_descriptor)
            self._lock_descriptor = -1

    def in_use(self) -> bool:
        """Return whether a process holds the lock now."""
        if not self.lock_file.exists():
            return False
        descriptor = os.open(self.lock_file, os.O_RDONLY | os.O_CLOEXEC)
        try:
            fcntl.flock(descriptor, fcntl.LOCK_SH | fcntl.LOCK_NB)
        except BlockingIOError:
            return True
        finally:
            os.close(descriptor)
        return False

    def __enter__(self) -> Self:
        """Return the object itself; the lock is held since `locked`."""
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        """Release the lock."""
        self.unlock()

    def write_genesis(self, genesis: Genesis) -> None:
        """Write `genesis` to this directory, durably.

        Raises GenesisMismatchError if it already has another.
        """
        if self.genesis.exists():
            self.check_genesis(genesis)
            return
        durable.write_whole(self.genesis, genesis.encode(), FILE_MODE)

    def check_genesis(self, expected: Genesis) -> None:
        """Return quietly when the genesis on disk is `expected`; GenesisMismatchError otherwise."""
        found = genesis_hash(self.read_genesis())
        if found != genesis_hash(expected):
            raise GenesisMismatchError(
                self.genesis, f"its hash is {found.hex()}, expected {genesis_hash(expected).hex()}"
            )

    def read_cluster_keys(self) -> tuple[bytes, ...]:
        """Return the 32-byte key with which peers identify each other, and a second accepted one.

        The second key only exists while the key is being changed. Raises StorageError if the file
        is missing or has another size.
        """
        return _read_keys(self.cluster_key)

    def read_genesis(self) -> Genesis:
        """Return the genesis on disk; GenesisMismatchError when the file is not one."""
        return read_genesis(self.genesis)


def _read_keys(path: Path) -> tuple[bytes, ...]:
    try:
        keys = path.read_bytes()
    except FileNotFoundError as error:
        raise StorageError(f"there is no {path}; copy it from another node, mode 0600") from error
    if len(keys) not in {CLUSTER_KEY_SIZE, 2 * CLUSTER_KEY_SIZE}:
        raise StorageError(
            f"{path} has {len(keys)} bytes, a cluster key has {CLUSTER_KEY_SIZE}; "
            "copy it from another node"
        )
    return tuple(keys[at : at + CLUSTER_KEY_SIZE] for at in range(0, len(keys), CLUSTER_KEY_SIZE))


def _lock(descriptor: int) -> None:
    """Take the lock; try again after a moment, because `in_use` holds it for an instant."""
    for pause_s in (0.01, 0.05, 0.2):
        try:
            fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            time.sleep(pause_s)
        else:
            return
    fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)


def genesis_hash(genesis: Genesis) -> bytes:
    """Return the genesis' blake3.

    Nodes compare it when they connect, and it is the first chain digest.
    """
    return blake3(genesis.encode()).digest()


def read_genesis(path: Path) -> Genesis:
    """Return the genesis in the file at `path`.

    Raises GenesisMismatchError when it is not one, StorageError when it is missing.
    """
    try:
        content = path.read_bytes()
    except FileNotFoundError as error:
        raise StorageError(
            f"there is no {path}; is {path.parent} the data directory of a node?"
        ) from error
    try:
        return decode_genesis(content)
    except ValueError as error:
        raise GenesisMismatchError(path, str(error)) from error


def decode_genesis(content: bytes) -> Genesis:
    """Return the genesis of which `content` is the encoding.

    Raises ValueError when it is not exactly one, NewerVersionError when a newer version wrote it.
    """
    shard_at = len(FIRST_MARK) + _CLUSTER_ID_SIZE
    key_at = shard_at + _INTEGER_SIZE
    limits_at = key_at + PUBLIC_KEY_SIZE
    rules_at = limits_at + LIMIT_COUNT * _INTEGER_SIZE
    mark = content[: len(FIRST_MARK)]
    if mark[:-1] == FIRST_MARK[:-1] and mark > MARK:
        raise NewerVersionError("the genesis has a newer format than this program knows")
    expected = rules_at if mark == FIRST_MARK else rules_at + _INTEGER_SIZE
    if len(content) != expected or mark not in {FIRST_MARK, MARK}:
        raise ValueError(f"it is not a genesis of {rules_at} bytes")
    numbers = [
        int.from_bytes(content[offset : offset + _INTEGER_SIZE], "little")
        for offset in range(limits_at, expected, _INTEGER_SIZE)
    ]
    rules = numbers[LIMIT_COUNT] if mark == MARK else RULES_VERSION
    if rules > NEWEST_RULES:
        raise NewerVersionError(newer_rules(rules))
    return Genesis(
        content[len(FIRST_MARK) : shard_at],
        int.from_bytes(content[shard_at:key_at], "little"),
        content[key_at:limits_at],
        tuple(numbers[:LIMIT_COUNT]),
        rules,
    )
