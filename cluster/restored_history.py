"""Makes the history end where a restored cluster begins. That needs backups and the recorder."""

from collections.abc import Iterator
from pathlib import Path

from quorumbook.client.history.database import Database
from quorumbook.client.history.log_marks import read_mark
from quorumbook.cluster.backups.files import StoreError
from quorumbook.cluster.backups.replaying import Start, Tell, entries_after, newest_start
from quorumbook.cluster.backups.restore_point import RestorePoint
from quorumbook.cluster.backups.store import Store
from quorumbook.cluster.history.rebuild import record_replay
from quorumbook.cluster.history.rewind import rewind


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


def _events_until(
    store: Store, start: Start, index: int, tell: Tell
) -> Iterator[tuple[int, bytes]]:
    for entry in entries_after(store, start, tell):
        events = start.state.apply(entry)
        if events is not None:
            yield entry.index, events
        if entry.index >= index:
            return
