"""Records from saved logs, without the exchange: into a new database, or one that has a gap."""

import time
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path
from typing import Final

from quorumbook.client.event_types.events import iterate_events
from quorumbook.client.history.database import Database
from quorumbook.client.history.log_marks import (
    LogMark,
    check_cluster,
    check_not_rewinding,
    lost_event_error,
    read_mark,
)
from quorumbook.client.history.source import update_source
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.history.binding import prepare
from quorumbook.cluster.services.history.writer import FEEDS, HistoryWriter
from quorumbook.node.audit.saved_log import read_genesis, replay_events
from quorumbook.node.protocol.event_routes import behind_position, select_events

WRITE_BYTES: Final = 16 << 20
_CLAIM_PAUSE_SECONDS: Final = 0.2


def rebuild(database: Database, folders: Sequence[Path]) -> Iterator[int]:
    """Replay the logs in `folders`, write what the database lacks, and yield the log indexes.

    Raises DeploymentError while a recorder works with the database, HistoryMismatchError if the
    database has events of another log, and what reading a log does.
    """
    yield from record_replay(database, read_genesis(folders).cluster_id, replay_events(folders))


def record_replay(
    database: Database,
    cluster_id: bytes,
    replay: Iterable[tuple[int, bytes]],
    start: int = 0,
    wait_seconds: float = 0,
) -> Iterator[int]:
    """Do the same with the events of each entry after `start`, up to which all is recorded.

    A recorder that cannot go on frees the database between its attempts, within `wait_seconds`.
    """
    end = time.monotonic() + wait_seconds
    while (give_up := database.claim("recorder")) is None:
        if time.monotonic() >= end:
            raise DeploymentError(f"a recorder works with {database.name}: stop it first")
        time.sleep(_CLAIM_PAUSE_SECONDS)
    try:
        prepare(database)
        mark = read_mark(database)
        check_not_rewinding(mark)
        check_cluster(mark, cluster_id)
        newest = mark.newest
        writer = HistoryWriter(database)
        unverified = newest.log_index if newest else 0
        recorded = min(unverified, *(one.complete_index for one in writer.positions.values()))
        if unverified <= start:
            unverified = 0  # The replay does not have that event.
        waiting: list[bytes] = []
        size = last = 0
        for index, events in replay:
            last = index
            if newest is not None and 0 < unverified <= index:
                _require_event(events, newest)
                unverified = 0
            if index <= recorded:
                continue
            waiting.append(events)
            size += len(events)
            if size >= WRITE_BYTES and not unverified:
                _write(writer, b"".join(waiting), index)
                waiting, size = [], 0
                yield index
        if last > recorded and not unverified:
            _write(writer, b"".join(waiting), last)
            with database.transaction() as transaction:
                update_source(transaction, cluster_id=cluster_id)
        yield min(one.complete_index for one in writer.positions.values())
    finally:
        give_up()


def _require_event(events: bytes, mark: LogMark) -> None:
    """Raise HistoryMismatchError unless the newest recorded event is among those of an entry."""
    headers = (one.header for one in iterate_events(select_events(events, mark.feed, 0, 0)))
    if mark not in (
        LogMark(mark.feed, one.log_index, one.ordinal, one.stamp_ns) for one in headers
    ):
        raise lost_event_error(mark.log_index)


def _write(writer: HistoryWriter, events: bytes, index: int) -> None:
    """Write events; a recorder may have written those of one feed further than of another."""
    frames = {}
    for feed in FEEDS:
        position = writer.positions[feed]
        own = select_events(events, feed, 0, 0)
        frames[feed] = behind_position(own, position.log_index, position.ordinal)
    writer.write(frames, dict.fromkeys(FEEDS, index))
