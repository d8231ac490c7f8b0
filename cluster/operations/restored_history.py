"""Records the history from the backups: up to a restored cluster's start, or across a gap."""

import sys
from collections import deque
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from quorumbook.client.history.database import Database
from quorumbook.client.history.log_marks import read_mark
from quorumbook.cluster.services.backups.confirmed_log import ConfirmedLog
from quorumbook.cluster.services.backups.files import StoreError
from quorumbook.cluster.services.backups.replaying import (
    LogGapError,
    Start,
    Tell,
    entries_after,
    newest_start,
)
from quorumbook.cluster.services.backups.restore_point import RestorePoint
from quorumbook.cluster.services.backups.store import Store
from quorumbook.cluster.services.history.rebuild import record_replay
from quorumbook.cluster.services.history.rewind import rewind

_CLAIM_SECONDS: Final = 30.0


def align_history(
    store: Store, database: Database, point: RestorePoint, scratch: Path, tell: Tell, warn: Tell
) -> str:
    """Make the history end at the restored point, and return what was done, in words.

    The restored nodes have no past events, so a recorder could not add what is missing.
    """
    mark, index = read_mark(database), point.log_index
    if mark.newest is not None and mark.newest.stamp_ns > point.restored_ns:
        return "has events of the restored cluster already, and is unchanged"
    newest = mark.newest.log_index if mark.newest is not None else 0
    if mark.is_rewinding or max(newest, mark.complete_index) > index:
        done = rewind(database, lambda: index, lambda events: tell(f"{events:,} events kept"))
        return f"rewound to log index {done.log_index}; the lost events are in {done.copy}"
    if mark.complete_index == index:
        return f"ends at log index {index} already"
    start = newest_start(store, scratch, tell, warn, index=mark.complete_index, time_ns=None)
    if start is None:
        raise StoreError(
            f"the web tables are restored, but the history in {database.name} ends at log index "
            f"{mark.complete_index}, before the oldest backup. Restore a newer dump of it and run "
            "this again, or leave it with --no-history"
        )
    cluster_id = start.state.genesis.cluster_id
    events = _events_until(store, start, index, tell)
    *_, recorded = record_replay(database, cluster_id, events, start.state.index)
    if recorded < index:
        raise StoreError(f"the log in {store.address} ends at {recorded}, before index {index}")
    return f"recorded from log index {mark.complete_index} to {recorded}"


def fill_gap(
    store: Store,
    database: Database,
    scratch: Path,
    tell: Tell,
    warn: Tell,
    confirmed: ConfirmedLog | None = None,
) -> Iterator[int]:
    """Record all that the backups have and the history lacks, and yield the log indexes.

    A thief on one node can sign backups. With `confirmed`, only what two replicas state counts.
    """
    index = read_mark(database).complete_index
    is_stated = confirmed.begin if confirmed else lambda _: True
    start = newest_start(store, scratch, tell, warn, index=index, time_ns=None, is_stated=is_stated)
    if start is None:
        raise StoreError(
            f"the history ends at log index {index}, before the oldest backup in {store.address}. "
            "Name the folders of `history archive`, or first load a newer dump of the database"
        )
    if confirmed and confirmed.stated_index <= index and _log_end(store) > index:
        raise StoreError(
            f"no two replicas have stated the log after index {index}. Try again in a minute, or "
            "give --replicas an operator's newest replicas.txt"
        )
    state, gaps = start.state, []

    def events() -> Iterator[tuple[int, bytes]]:
        try:
            yield from _confirmed_events(store, start, confirmed, tell)
        except LogGapError as error:  # What came before it must still be written.
            gaps.append(error)

    yield from record_replay(
        database, state.genesis.cluster_id, events(), state.index, _CLAIM_SECONDS
    )
    if gaps:
        raise StoreError(
            f"the log in {store.address} is missing, damaged or forged after index {state.index}: "
            "see `quorumbook backup verify`. The recorder goes on only if the nodes have the rest"
        ) from gaps[0]


def _log_end(store: Store) -> int:
    return max((one.last for one in store.segments()), default=0)


def _confirmed_events(
    store: Store, start: Start, confirmed: ConfirmedLog | None, tell: Tell
) -> Iterator[tuple[int, bytes]]:
    """Hold each entry's events back until two replicas have stated that entry or a later one."""
    held: deque[tuple[int, bytes]] = deque()
    end = confirmed.stated_index if confirmed else sys.maxsize
    for entry in entries_after(store, start, tell):
        if (events := start.state.apply(entry)) is not None:
            held.append((entry.index, events))
        if confirmed:
            confirmed.applied(start.state)
            if confirmed.is_contradicted:
                raise StoreError(f"the backups are FORGED: {confirmed.contradiction}")
        while held and (confirmed is None or confirmed.has_witnesses(held[0][0])):
            yield held.popleft()
        if entry.index >= end and (not held or held[0][0] > end):
            return


def _events_until(
    store: Store, start: Start, index: int, tell: Tell
) -> Iterator[tuple[int, bytes]]:
    for entry in entries_after(store, start, tell):
        events = start.state.apply(entry)
        if events is not None:
            yield entry.index, events
        if entry.index >= index:
            return
