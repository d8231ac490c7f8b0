"""What can go wrong on disk.

One exception a kind, each saying what was found and what to do about it.
"""

from errno import ENOSPC
from pathlib import Path


class StorageError(Exception):
    """The disk, or the data on it, does not allow the operation."""


class NewerVersionError(StorageError):
    """A newer version of Quorumbook wrote the data. Nothing is damaged, and nothing was changed."""


class SnapshotDamagedError(StorageError):
    """The snapshot's bytes contradict themselves.

    It must not be served, copied or repaired in place.
    """

    def __init__(self, path: Path, finding: str) -> None:
        """Store the file's name and the error that the check found."""
        super().__init__(
            f"snapshot {path} is damaged: {finding}; run `quorumbook node start N --recover` "
            "to rebuild this node from its peers; leave its journal alone: it holds its votes"
        )
        self.path = path
        self.finding = finding


class SnapshotUncheckedError(StorageError):
    """The check of a snapshot did not finish, so nothing is known about its bytes."""

    def __init__(self, path: Path, reason: str) -> None:
        """Store the file's name and the reason why the check did not finish."""
        super().__init__(
            f"snapshot {path} could not be checked: {reason}; that says nothing about its data: "
            "see that the machine has memory, disk space and permissions, then start again"
        )
        self.path = path
        self.reason = reason


class JournalLostError(StorageError):
    """The node has taken part in the cluster, but its journal is lost, and its votes with it."""

    def __init__(self, path: Path) -> None:
        """Name the journal's folder."""
        super().__init__(
            f"there is no journal in {path}, and this node is not new: it may have forgotten votes "
            "and acknowledged commands; run `quorumbook node start N --recover` to rebuild it from "
            "its peers before it votes again"
        )


class IdentityChangedError(StorageError):
    """The genesis or the cluster key is not the one that the node first started with."""

    def __init__(self, path: Path, seal: Path) -> None:
        """Store the names of the changed file and of the checksum file."""
        super().__init__(
            f"{path} is not the file that this node first started with; copy it from another node. "
            f"If it is the cluster's new key (`quorumbook keys rotate`), remove {seal}"
        )
        self.path = path


class SnapshotMismatchError(StorageError, ValueError):
    """A copied snapshot cannot replace ours, which is unchanged.

    It is not the file that its sender described, belongs to another cluster, or could not be
    checked.
    """

    def __init__(self, path: Path, finding: str) -> None:
        """Store the file's name and how it differs from the expected one."""
        super().__init__(
            f"snapshot copy {path} was refused: {finding}; ask a peer for another copy"
        )
        self.path = path
        self.finding = finding


class CopyDamagedError(SnapshotDamagedError, ValueError):
    """A copy from a peer has the bytes that were sent, and they contradict themselves."""

    def __init__(self, path: Path, finding: str) -> None:
        """Store the file's name and the error that the check found."""
        StorageError.__init__(
            self,
            f"the snapshot that a peer sent ({path}) is damaged: {finding}; this node keeps its own"
            " and asks again; run `quorumbook verify` to find the node with the damaged snapshot",
        )
        self.path = path
        self.finding = finding


class SnapshotContradictionError(StorageError):
    """A commit does not follow from what the store contains.

    This is a bug of ours; nothing was written.
    """


class SnapshotFullError(StorageError):
    """There was no space for the snapshot.

    The previous one is intact, and the changes are deferred.
    """

    def __init__(self, path: Path, map_size: int, free_bytes: int, cause: str) -> None:
        """Store the file's name, its largest size, and the free space of its disk."""
        super().__init__(
            f"no room to commit to {path}: {cause}; the map holds "
            f"{map_size} bytes and the disk has "
            f"{free_bytes} bytes free; make room: the next snapshot writes what is owed"
        )
        self.map_size = map_size
        self.free_bytes = free_bytes


class SnapshotWriteError(StorageError):
    """The disk failed during a write, with an unknown result, so the node must stop."""

    def __init__(self, path: Path, cause: str) -> None:
        """Store the file's name and the disk's error."""
        super().__init__(f"writing {path} failed: {cause}; stop this node and check its disk")


class EventsTooOldError(StorageError):
    """The requested events are no longer stored."""

    def __init__(self, asked: int, oldest: int) -> None:
        """Store the requested and the oldest stored position: log indexes, or stream sequences."""
        super().__init__(
            f"events from {asked} are no longer held; the oldest is {oldest}: take a snapshot first"
        )
        self.asked = asked
        self.oldest = oldest


class DirectoryLockedError(StorageError):
    """Another process runs on this data directory."""

    def __init__(self, directory: Path, owner: str) -> None:
        """Store the directory and the process that holds the lock."""
        super().__init__(
            f"data directory {directory} is in use by process {owner}; stop that node first: "
            "two processes on one directory would vote twice"
        )


class DiskFullError(StorageError, OSError):
    """The disk has no room for the journal."""

    def __init__(self, folder: Path, free: int, needed: int) -> None:
        """Store the folder, the free space of its disk, and the space that is needed."""
        super().__init__(
            f"the disk of {folder} has {free} bytes free and the journal needs {needed}: "
            "make room, then start the node again"
        )
        self.errno = ENOSPC


class GenesisMismatchError(StorageError):
    """The genesis on disk is not a genesis, or not the one expected."""

    def __init__(self, path: Path, finding: str) -> None:
        """Store the file's name and the error in it."""
        super().__init__(
            f"genesis {path}: {finding}; a node belongs to one cluster for "
            "life: use its own directory"
        )
        self.path = path


class BackupError(StorageError):
    """A backup cannot be created or restored at this location."""


class BackupDamagedError(StorageError):
    """A backup does not match its manifest."""

    def __init__(self, path: Path, findings: list[str]) -> None:
        """Name the backup and every file that differs."""
        super().__init__(f"backup {path} is damaged: {'; '.join(findings)}; use another backup")
        self.path = path
        self.findings = findings
