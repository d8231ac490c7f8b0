"""Decides by which key a store is read.

The reader's key decides, and never the store: a thief can remove every signature there, or sign
all files again with another key.
"""

from collections.abc import Callable
from contextlib import suppress

from quorumbook.cluster.services.backups.backup_key import FILE, BackupKey, name_of
from quorumbook.cluster.services.backups.files import (
    DamagedFileError,
    Files,
    MissingFileError,
    StoreError,
)
from quorumbook.cluster.services.backups.identity import claimed_identity
from quorumbook.cluster.services.backups.store import Backup, Store


def open_for_reading(
    files: Files,
    key: BackupKey | None,
    warn: Callable[[str], None],
    *,
    unverified: bool = False,
    restores: bool = False,
) -> tuple[Store, bool]:
    """Return a store, and whether it is read by `key`, so that no other's file counts.

    Raises StoreError if the store has another key or none, and at a restore if it has one and the
    reader has none. `unverified` turns these into the warning that a store without a key gets.
    """
    claimed, address = _claimed_key(files), files.address
    if key is not None and claimed == key.public:
        return Store(files, key), True
    if claimed is None and claimed_identity(files) is None:
        Store(files).required_backups()  # A wrong address is no forgery.
    state = "is not signed" if claimed is None else f"names the backup key {name_of(claimed)}"
    if key is not None and not unverified:
        raise StoreError(
            f"{address} {state}, and yours is {key.name}. Either it is older than your key, or it "
            "is FORGED. Name an earlier key with --backup-key. Add --unverified only if you know "
            "that the exchange did not have your key when it wrote these backups"
        )
    if claimed is not None and restores and not unverified:
        raise StoreError(
            f"{address} {state}: give --backup-key the {FILE} from your safe. If that is lost, "
            "--unverified restores without knowing who wrote these backups"
        )
    warn(
        f"NOT VERIFIED: {address} {state}, so whoever can write there may have forged all of it. "
        + (
            f"If the exchange has a {FILE}, stop, and name it with --backup-key"
            if key is None
            else ""
        )
    )
    return Store(files, None if claimed is None else BackupKey(claimed)), False


def _claimed_key(files: Files) -> bytes | None:
    """Return the public key that a store names; without its identity, that of its backups."""
    if (identity := claimed_identity(files)) is not None:
        return identity.signed.key if identity.signed else None
    store = Store(files)
    for backup in reversed(store.backups() or [Backup(0, 0, "")]):
        with suppress(DamagedFileError, MissingFileError):
            return store.signature_of(backup).key
    return None
