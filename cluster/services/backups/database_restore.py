"""Brings a database, new or surviving, in line with a restored cluster."""

import shutil
from contextlib import suppress
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from blake3 import blake3

from quorumbook.client.history.database import Database
from quorumbook.client.history.log_marks import check_cluster, read_mark
from quorumbook.cluster.runtime.local.deployment import CLUSTER_ID_SIZE, GENESIS_CLUSTER_ID
from quorumbook.cluster.runtime.local.secret_files import sync_folder
from quorumbook.cluster.services.backups.contents import HISTORY_FILE, TABLES_FILE
from quorumbook.cluster.services.backups.expiry import TABLES_COPIES_KEPT
from quorumbook.cluster.services.backups.files import StoreError
from quorumbook.cluster.services.backups.replaying import Tell
from quorumbook.cluster.services.backups.restore_point import RestorePoint
from quorumbook.cluster.services.backups.store import DAMAGE, Backup, Store, TablesCopy
from quorumbook.cluster.services.backups.web_tables import (
    PICTURES,
    KeyCounts,
    count_keys,
    has_rows,
    load_tables,
    revoke_keys_made_between,
    revoke_keys_of,
)
from quorumbook.node.audit.archive import sync_file


class RestoredTables(NamedTuple):
    """The web tables after a restore."""

    copied_ns: int
    """The time of the copy. Only a surviving database knows what was revoked later."""
    keys: KeyCounts
    later_keys: int
    """Revoked because they were made after the restored point."""


def cluster_of(store: Store, point: RestorePoint | None) -> bytes:
    """Return the id of a store's cluster. Raises StoreError if `point` is of another one."""
    identity = store.identity()
    backup = store.required_backups()[-1]
    genesis = identity.genesis if identity else _genesis_in(store, backup)
    if point is not None and point.genesis_hash != blake3(genesis).hexdigest():
        raise StoreError(f"{store.address} has the backups of another cluster")
    return genesis[GENESIS_CLUSTER_ID:][:CLUSTER_ID_SIZE]


def _genesis_in(store: Store, backup: Backup) -> bytes:
    parts: list[bytes] = []
    store.check(backup.file("genesis.bin"), store.manifest(backup).genesis_hash, parts.append)
    return b"".join(parts)


def require_own(database: Database, cluster_id: bytes) -> None:
    """Raise HistoryMismatchError if a database has the history of another cluster."""
    check_cluster(read_mark(database), cluster_id)


def restore_tables(
    store: Store, database: Database, point: RestorePoint | None, scratch: Path, warn: Tell
) -> RestoredTables:
    """Load the newest copy of the web tables, whatever the point is: it has every revocation."""
    in_backups = _copies_in_backups(store, TABLES_FILE, warn)
    file = scratch / TABLES_FILE
    alone = store.tables_copies()
    newest = _fetch_tables(store, sorted([*in_backups, *alone])[::-1], file, warn)
    if newest is None:
        raise StoreError(f"{store.address} has no undamaged copy of the database")
    load_tables(file, database)
    later = 0
    if point is not None and point.cut_ns:
        later = revoke_keys_made_between(database, point.cut_ns, point.restored_ns)
        later += revoke_keys_of(file, database, made_after_ns=point.cut_ns)
    # Earlier versions have named copies by their own clock, so another may really be the newest.
    for other in {*in_backups[-TABLES_COPIES_KEPT:], *alone[-TABLES_COPIES_KEPT:]} - {newest}:
        with TemporaryDirectory(dir=scratch) as folder, suppress(*DAMAGE):
            store.fetch(other.name, other.blake3, Path(folder, TABLES_FILE))
            revoke_keys_of(Path(folder, TABLES_FILE), database)
    file = scratch / f"pictures-{TABLES_FILE}"
    if newest not in in_backups and _fetch_tables(store, in_backups[::-1], file, warn):
        load_tables(file, database, only=PICTURES)
    return RestoredTables(min(newest.created_ns, newest.written_ns), count_keys(database), later)


def restore_history_file(
    store: Store, target: Path, point: RestorePoint | None, warn: Tell
) -> None:
    """Create the SQLite file `target` with the history of a backup, if one has it."""
    copies = _copies_in_backups(store, HISTORY_FILE, warn)
    cut_ns = point.cut_ns if point is not None else 0
    # Adding events to an earlier copy is faster than rewinding a later one.
    later = [one for one in copies if 0 < cut_ns < one.written_ns]
    earlier = [one for one in copies if one not in later]
    target.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    draft = target.with_name(f"{target.name}.new")
    try:
        if _fetch_first(store, [*reversed(earlier), *later], draft, warn):
            sync_file(draft)
            for ending in ("-wal", "-shm"):  # Of the lost file: they would damage this one.
                target.with_name(target.name + ending).unlink(missing_ok=True)
            shutil.move(draft, target)
            sync_folder(target.parent)
    finally:
        draft.unlink(missing_ok=True)


def _copies_in_backups(store: Store, name: str, warn: Tell) -> list[TablesCopy]:
    found = []
    for backup in store.required_backups():
        try:
            manifest = store.manifest(backup)
        except DAMAGE as error:
            warn(f"a backup is left out: {error}")
            continue
        found += [
            TablesCopy(backup.created_ns, backup.file(name), file.blake3, manifest.created_ns)
            for file in manifest.files
            if file.path == name
        ]
    return found


def _fetch_tables(
    store: Store, copies: list[TablesCopy], target: Path, warn: Tell
) -> TablesCopy | None:
    """Fetch the first copy with rows, or else an empty one.

    Backups go on while a lost database is replaced, so the newest may have the empty successor.
    """
    empty = []
    for copy in copies:
        if _fetch_first(store, [copy], target, warn):
            if has_rows(target):
                return copy
            empty.append(copy)
            target.unlink()
    return _fetch_first(store, empty, target, warn)


def _fetch_first(
    store: Store, copies: list[TablesCopy], target: Path, warn: Tell
) -> TablesCopy | None:
    for copy in copies:
        try:
            store.fetch(copy.name, copy.blake3, target)
        except DAMAGE as error:
            warn(f"a copy of the database is left out: {error}")
        else:
            return copy
    return None
