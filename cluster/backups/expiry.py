"""Deletes old backups, and the log that only they need."""

from collections.abc import Sequence
from contextlib import suppress
from typing import Final

from quorumbook.cluster.backups.contents import TABLES_FILE
from quorumbook.cluster.backups.store import (
    BACKUPS,
    DAMAGE,
    Backup,
    Store,
    is_of_backup,
    trial_name,
)
from quorumbook.node.audit.archive import MANIFEST_NAME

UPLOAD_NS_MAX: Final = 86_400 * 10**9
"""A backup without a manifest that has got no file for so long was interrupted."""


def expire(store: Store, good: Backup, keep_ns: int) -> list[Backup]:
    """Delete what no restore to the `keep_ns` before `good` needs; return the deleted backups.

    `good` was just uploaded and read back, so nothing expires while backups fail. The newest
    backup that has passed a trial stays too, and the newest with the web tables.
    """
    backups, trials = store.backups(), store.trials()
    limit_ns = good.created_ns - keep_ns
    old = [one for one in backups if one.created_ns <= limit_ns and one.folder != good.folder]
    tried = [one for one in backups if one.folder in trials]
    # The newest of the old ones is where a restore to the start of the period begins.
    needed = {*old[-1:], *tried[-1:], *newest_with_tables(store, backups)}
    expired = [one for one in old if one not in needed]
    kept = [one for one in backups if one not in expired]
    # Manifests first: a backup that has lost other files must not look finished.
    store.files.delete(one.file(MANIFEST_NAME) for one in expired)
    store.files.delete(trial_name(name) for name in trials.keys() & {one.folder for one in expired})
    _delete_unfinished(store, kept, expired, good.created_ns)
    start = min(one.snapshot_index for one in (good, *kept))
    segments = store.segments()
    end = max((one.last for one in segments), default=0)  # It shows where to go on after a restart.
    store.files.delete(
        one.name for one in segments if one.last < min(start, end) and one.written_ns <= limit_ns
    )
    return expired


def newest_with_tables(store: Store, backups: Sequence[Backup]) -> list[Backup]:
    """Return the newest backup that has the web tables, if there is one."""
    for backup in reversed(backups):
        with suppress(*DAMAGE):
            if any(file.path == TABLES_FILE for file in store.manifest(backup).files):
                return [backup]
    return []


def _delete_unfinished(
    store: Store, kept: Sequence[Backup], expired: Sequence[Backup], now_ns: int
) -> None:
    folders: dict[str, list[tuple[int, str]]] = {}
    for file in store.files.below(BACKUPS):
        if not is_of_backup(file.name):
            continue  # Somebody else has put it there.
        folder = "/".join(file.name.split("/")[:2])
        folders.setdefault(folder, []).append((file.written_ns, file.name))
    for folder, files in folders.items():
        names = [name for _, name in files]
        is_finished = f"{folder}/{MANIFEST_NAME}" in names or any(
            one.folder == folder for one in kept
        )
        is_abandoned = max(files)[0] < now_ns - UPLOAD_NS_MAX
        if not is_finished and (is_abandoned or any(one.folder == folder for one in expired)):
            store.files.delete(names)
