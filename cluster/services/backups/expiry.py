"""Deletes old backups, and the log that only they need."""

from collections.abc import Sequence
from contextlib import suppress
from itertools import pairwise
from typing import Final, NamedTuple

from quorumbook.cluster.services.backups.contents import TABLES_FILE
from quorumbook.cluster.services.backups.files import LockedFileError, StoredFile
from quorumbook.cluster.services.backups.statements import statement_files
from quorumbook.cluster.services.backups.store import (
    BACKUPS,
    DAMAGE,
    Backup,
    Store,
    is_of_backup,
    trial_name,
)
from quorumbook.node.audit.archive import MANIFEST_NAME

TABLES_COPIES_KEPT: Final = 3
UPLOAD_NS_MAX: Final = 86_400 * 10**9
"""A backup without a manifest that has got no file for so long was interrupted."""


class Expired(NamedTuple):
    """The backups that were due."""

    deleted: list[Backup]
    locked: list[Backup]
    """The store keeps these whole, so their log stays too."""


def expire(store: Store, good: Backup, keep_ns: int, period_ns: int) -> Expired:
    """Delete what no restore to the `keep_ns` before `good` needs. Backups are `period_ns` apart.

    `good` was just uploaded and read back, so nothing expires while backups fail. The newest
    backup that has passed a trial stays too, and the newest with the web tables.
    """
    trials, backups = store.trials(), store.backups()
    if good not in backups:
        return Expired([], [])
    files = {file.name: file for file in store.files.below(BACKUPS)}
    old = _old(store, backups[: backups.index(good) + 1], files, keep_ns, period_ns)
    tried = [one for one in backups if one.folder in trials]
    # The newest of the old ones is where a restore to the start of the period begins.
    needed = {*old[-1:], *tried[-1:], *newest_with_tables(store, backups)}
    due = [one for one in old if one not in needed]
    # Manifests first: a backup that has lost other files must not look finished.
    deleted = [one for one in due if _delete(store, [one.file(MANIFEST_NAME)])]
    kept = [one for one in backups if one not in deleted]
    for folder in trials.keys() - {one.folder for one in kept}:
        _delete(store, [trial_name(folder)])
    _delete_unfinished(store, files, good, deleted)
    if old:
        segments = store.segments()
        # The last file shows where to go on after a restart.
        end = min(kept[0].snapshot_index, max((one.last for one in segments), default=0))
        _delete(store, [one.name for one in segments if one.last < end])
        _delete(store, [name for index, name in statement_files(store) if index < end])
    return Expired(deleted, [one for one in due if one not in deleted])


def expire_tables_copies(store: Store) -> None:
    """Delete all but the newest copies of the web tables."""
    names = []
    for copy in store.tables_copies():
        with suppress(*DAMAGE):  # Forged copies must not take the place of genuine ones.
            store.require_genuine_copy(copy.name)
            names.append(copy.name)
    _delete(store, names[:-TABLES_COPIES_KEPT])


def newest_with_tables(store: Store, backups: Sequence[Backup]) -> list[Backup]:
    """Return the newest backup that has the web tables, if there is one."""
    for backup in reversed(backups):
        with suppress(*DAMAGE):
            if any(file.path == TABLES_FILE for file in store.manifest(backup).files):
                return [backup]
    return []


def _old(
    store: Store, backups: list[Backup], files: dict[str, StoredFile], keep_ns: int, period_ns: int
) -> list[Backup]:
    """Return the backups that are `keep_ns` older than the last, oldest first.

    A clock that has jumped must not make them old. So the time between two backups is the least of
    what the program's clock says, what the store's clock says, and the period.
    """
    dates = []
    for backup in backups:
        made_ns, manifest = store.made_ns(backup), files.get(backup.file(MANIFEST_NAME))
        dates.append((made_ns, manifest.written_ns if manifest else made_ns))
    age_ns = 0
    for place, (earlier, later) in reversed(list(enumerate(pairwise(dates)))):
        age_ns += max(0, min(later[0] - earlier[0], later[1] - earlier[1], period_ns))
        if age_ns >= keep_ns:
            return backups[: place + 1]
    return []


def _delete(store: Store, names: Sequence[str]) -> bool:
    """Return False at the first locked file: the later ones are locked for longer."""
    try:
        store.files.delete(names)
    except LockedFileError:
        return False
    return True


def _delete_unfinished(
    store: Store, files: dict[str, StoredFile], good: Backup, deleted: Sequence[Backup]
) -> None:
    folders: dict[str, list[StoredFile]] = {}
    for name in filter(is_of_backup, files):  # Somebody else has put the others there.
        folders.setdefault("/".join(name.split("/")[:2]), []).append(files[name])
    now_ns = max((one.written_ns for one in folders.get(good.folder, [])), default=0)
    for folder, found in folders.items():
        is_abandoned = (
            f"{folder}/{MANIFEST_NAME}" not in files
            and folder < good.folder
            and all(abs(now_ns - one.written_ns) > UPLOAD_NS_MAX for one in found)
        )
        if is_abandoned or any(one.folder == folder for one in deleted):
            _delete(store, [one.name for one in found if not one.name.endswith(MANIFEST_NAME)])
