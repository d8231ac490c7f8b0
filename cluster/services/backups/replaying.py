"""Reads a store from a backup on: its snapshot, and then each committed entry once, in order."""

import shutil
from collections import deque
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.cluster.services.backups.files import ForgedFileError, StoreError
from quorumbook.cluster.services.backups.store import DAMAGE, Backup, Segment, Store
from quorumbook.node.audit.log_tail import LogTail
from quorumbook.node.audit.past_state import JournalEntry, PastState

Tell = Callable[[str], None]
_DOWNLOADS: Final = 4
"""At a time. A day has thousands of small files, and each takes a round trip."""


class LogGapError(StoreError):
    """The store has later entries, but not the next one."""


class Start(NamedTuple):
    """Where a replay begins: at a backup's snapshot, or at genesis if `backup` is None."""

    state: PastState
    backup: Backup | None
    journal: list[JournalEntry]
    """The committed entries of the backup's own journal."""


def start_at(store: Store, backup: Backup, scratch: Path) -> Start:
    """Download and load a backup. Raises one of DAMAGE if it is damaged."""
    folder = scratch / "start"
    try:
        store.fetch_backup(backup, folder, whole=False)
        tail, journal = LogTail(folder), []
        while tail.has_more:
            journal += tail.read()
        return Start(PastState((folder / "genesis.bin").read_bytes(), folder), backup, journal)
    finally:
        shutil.rmtree(folder, ignore_errors=True)


def newest_start(
    store: Store,
    scratch: Path,
    tell: Tell,
    warn: Tell,
    *,
    index: int | None,
    time_ns: int | None,
    is_stated: Callable[[PastState], bool] = lambda _state: True,
) -> Start | None:
    """Return the newest undamaged start up to an index and a time; None if all are later.

    A start counts only if it `is_stated`.
    """
    damage: Exception | None = None
    for backup in reversed(store.required_backups()):
        if index is not None and backup.snapshot_index > index:
            continue
        try:
            if time_ns is not None and store.manifest(backup).snapshot_stamp_ns > time_ns:
                continue
            tell(f"reading {store.place_of(backup)}")
            start = start_at(store, backup, scratch)
        except DAMAGE as error:
            damage = damage or error
            warn(f"a backup is left out: {error}")
            continue
        if time_ns is not None and start.state.stamp_ns > time_ns:
            continue
        if is_stated(start.state):
            return start
        warn(f"a backup is left out: two replicas have not stated {store.place_of(backup)}")
        damage = damage or StoreError(
            f"no two of the replica keys have stated a snapshot in {store.address}. Either the "
            "keys are not those of that time, or the backups are FORGED"
        )
    identity = store.identity()
    if identity is not None and any(one.first == 1 for one in store.segments()):
        start = Start(PastState(identity.genesis), None, [])
        if is_stated(start.state):
            return start
    if damage is not None:
        raise damage
    return None


def entries_after(
    store: Store, start: Start, tell: Tell, forged: Tell = lambda _reason: None
) -> Iterator[JournalEntry]:
    """Yield the entries after a start. Raises LogGapError where the next is missing or damaged.

    `forged` hears of each file that is left out because the store's key has not signed it.
    """
    index = start.state.index
    own = {one.index: one for one in start.journal}
    while index + 1 in own:
        index += 1
        yield own[index]
    segments = [one for one in store.segments() if one.last >= min(own, default=index)]
    end = max((one.last for one in segments), default=0)
    damage = ""
    for segment, entries in _downloaded(store, segments):
        if isinstance(fault := entries.exception(), ForgedFileError):
            forged(str(fault))
        if segment.first > index + 1:
            break
        tell(f"replaying the log: index {index:,} of {end:,}")
        try:
            found = entries.result()
        except DAMAGE as error:  # Another node may have copied the same entries.
            damage = str(error) if segment.last > index else damage
            continue
        for entry in found:
            if own.get(entry.index, entry) != entry:
                raise StoreError(
                    f"entry {entry.index} in {segment.name} is not that of the backup: two "
                    f"clusters have written to {store.address}. Restore from one of its backups"
                )
            if entry.index > index:
                index, damage = entry.index, ""
                yield entry
    if index < end:
        raise LogGapError(
            f"the log cannot be read after index {index}, though it goes on to {end}: "
            f"{damage or 'entries are missing'}. `--to-index {index}` restores up to there"
        )


def _downloaded(
    store: Store, segments: Iterable[Segment]
) -> Iterator[tuple[Segment, Future[list[JournalEntry]]]]:
    waiting: deque[tuple[Segment, Future[list[JournalEntry]]]] = deque()
    with ThreadPoolExecutor(_DOWNLOADS) as threads:
        for segment in segments:
            waiting.append((segment, threads.submit(store.entries_in, segment)))
            if len(waiting) == _DOWNLOADS:
                yield waiting.popleft()
        yield from waiting
