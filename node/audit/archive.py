"""Backups of a node, and a data directory from one."""

from pathlib import Path

from quorumbook.node.consensus.errors import JournalDamageError
from quorumbook.node.consensus.journal.file_system import FileSystem
from quorumbook.node.consensus.journal.journal_recovery import recover
from quorumbook.node.domain.entries import ENTRY_RULES_VERSION, ENTRY_SHARD, NEWEST_RULES
from quorumbook.node.domain.genesis import newer_rules
from quorumbook.node.storage import backup as backups
from quorumbook.node.storage import identity_checksum
from quorumbook.node.storage.backup import (
    MANIFEST_NAME,
    SIGNATURE_NAME,
    Additions,
    BackupFile,
    BackupManifest,
    CopyOutdatedError,
    create_backup,
    decode_manifest,
    verify_backup,
)
from quorumbook.node.storage.data_directory import DataDirectory, genesis_hash
from quorumbook.node.storage.durable import hash_file, sync_file, write_in_steps
from quorumbook.node.storage.errors import BackupDamagedError, NewerVersionError, StorageError
from quorumbook.node.storage.probe import probe_file
from quorumbook.node.storage.snapshot_store import SnapshotStore
from quorumbook.node.telemetry.disk_reserve import room_for_others

__all__ = [
    "MANIFEST_NAME",
    "SIGNATURE_NAME",
    "BackupDamagedError",
    "BackupFile",
    "BackupManifest",
    "back_up",
    "back_up_live",
    "decode_manifest",
    "hash_file",
    "is_running",
    "key_fingerprint",
    "restore_backup",
    "room_for_others",
    "seal_key",
    "sync_file",
    "verify_backup",
    "write_in_steps",
]


def back_up(root: Path, destination: Path, add: Additions | None = None) -> BackupManifest:
    """Back up the node whose data directory is `root` to the new directory `destination`.

    Raises DirectoryLockedError while the node runs, SnapshotDamagedError when its snapshot is
    damaged, StorageError when there is no node or the destination exists.
    """
    directory = _node_at(root)
    genesis = directory.read_genesis()
    with directory.locked():
        if directory.snapshot.exists():
            probe_file(directory.snapshot)
        store = SnapshotStore(root, genesis_hash=genesis_hash(genesis))
        try:
            return create_backup(store, directory, destination, add)
        finally:
            store.close()


def back_up_live(root: Path, destination: Path, add: Additions | None = None) -> BackupManifest:
    """Do the same without the node's lock: the node may run, start or stop meanwhile."""
    return backups.create_live_backup(_node_at(root), destination, _require_journal_from, add)


def is_running(root: Path) -> bool:
    """Return whether a process, also one in another container, runs the node at `root`."""
    return DataDirectory(root).in_use()


def key_fingerprint(root: Path) -> str:
    """Return a name for the cluster key of the node at `root`; "" if it is not known."""
    return identity_checksum.key_fingerprint(DataDirectory(root))


def seal_key(root: Path) -> None:
    """Write the checksum of a node's new key now. The node itself waits for its next connection.

    Backups name the key by that checksum, and all that begin a new store must name the same.
    """
    identity_checksum.seal_identity(DataDirectory(root))


def _node_at(root: Path) -> DataDirectory:
    directory = DataDirectory(root)
    directory.read_genesis()
    if not directory.journal.is_dir():
        raise StorageError(f"{root} has no journal: there is nothing to back up")
    if directory.recovering.exists():
        # Restored from such a backup, it would vote without the entries that it has lost.
        raise StorageError(f"{root} is still recovering from the other nodes: back up one of those")
    return directory


def _require_journal_from(journal: Path, snapshot_index: int) -> None:
    try:
        base_index = recover(FileSystem(), journal).base_index
    except JournalDamageError as error:  # As when a segment began during the copy.
        raise CopyOutdatedError(str(error)) from error
    if base_index > max(snapshot_index, 1):
        raise CopyOutdatedError("the node deleted its log up to a newer snapshot")


def restore_backup(backup: Path, target: Path) -> BackupManifest:
    """Verify the backup and restore it to the data directory `target`, which must be empty.

    Raises BackupDamagedError, BackupError, or NewerVersionError if this program could not run a
    node on the data. Then nothing is written.
    """
    return backups.restore_backup(backup, target, _require_known)


def _require_known(directory: DataDirectory) -> None:
    directory.read_genesis()
    if directory.snapshot.exists():
        probe_file(directory.snapshot)
    entries = recover(FileSystem(), directory.journal).entries
    payloads = (payload[1:] for payload, _, _ in reversed(entries) if payload and not payload[0])
    last = next(payloads, None)
    rules = int.from_bytes(last[ENTRY_RULES_VERSION:ENTRY_SHARD], "little") if last else 0
    if rules > NEWEST_RULES:
        raise NewerVersionError(newer_rules(rules))
