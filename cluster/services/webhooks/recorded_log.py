"""Reads the three feeds of a history as one log, and notices when a restore has shortened it."""

from collections.abc import Collection, Iterator
from struct import Struct
from typing import Final, NamedTuple

from quorumbook.client.event_types.event_header import parse_header
from quorumbook.client.event_types.events import Event, parse_event
from quorumbook.client.history.database import DatabaseError, Transaction
from quorumbook.client.history.event_log import frames_after
from quorumbook.client.history.log_marks import LogMark
from quorumbook.node.protocol.event_routes import last_frame_offset
from quorumbook.node.protocol.messages import EXECUTIONS, MARKET_DATA, VENUE

FEEDS: Final = (VENUE, MARKET_DATA, EXECUTIONS)
STEP_BYTES: Final = 1 << 20
"""Of each feed, in one step."""
_HEAD: Final = Struct("<ihxxq")


class Logged(NamedTuple):
    """An event with its place in the log."""

    mark: LogMark
    event: Event


class Step(NamedTuple):
    """Some whole log entries."""

    events: list[Logged]
    """Those of the wanted kinds, in the order of the log."""
    last: LogMark | None
    """An event of the last entry, of any kind; None if nothing is new."""


def index_before(transaction: Transaction, time_ns: int) -> int:
    """Return a log index shortly before a time, or the last removed one if that is later."""
    query = (
        "SELECT log_index FROM history_log WHERE feed = ? AND stamp_ns < ? "
        "ORDER BY stamp_ns DESC LIMIT 1"
    )
    rows = [row for feed in FEEDS for row in transaction.rows(query, (feed, time_ns))]
    rows += transaction.rows("SELECT log_index FROM history_removed")
    return max((int(row[0]) for row in rows), default=0)


def read_step(transaction: Transaction, after: int, kinds: Collection[int]) -> Step:
    """Return the next entries behind a log index. Raises DatabaseError if some were removed."""
    newest, until = _progress(transaction)
    frames = {}
    for mark in newest:
        if mark.log_index > after < until:
            frames[mark.feed], until = _read_feed(transaction, mark.feed, after, until)
    events, ends = [], []
    for feed, content in frames.items():
        places = [*_places(content, until)]
        wanted = [parse_event(content, offset) for kind, offset in places if kind in kinds]
        events += [Logged(_mark(feed, event), event) for event in wanted]
        ends += [_mark(feed, parse_event(content, offset)) for _, offset in places[-1:]]
    return Step(
        sorted(events, key=lambda logged: place_of(logged.mark)),
        max(ends, key=place_of, default=None),
    )


def place_of(mark: LogMark) -> tuple[int, int]:
    """Return what orders the events of all feeds."""
    return mark.log_index, mark.ordinal


def is_lost(transaction: Transaction, mark: LogMark) -> bool:
    """Return whether a restore has discarded an event; False until the history can tell."""
    newest, complete = _progress(transaction)
    # Times never go back within a log, so a later time at an earlier index is of another one.
    can_tell = complete >= mark.log_index or any(
        other.log_index <= complete and other.stamp_ns > mark.stamp_ns for other in newest
    )
    return can_tell and mark not in newest and not is_recorded(transaction, mark)


def is_recorded(transaction: Transaction, mark: LogMark) -> bool:
    """Return whether the history has an event, or had it until its month was removed."""
    frames = next(frames_after(transaction, mark.feed, mark.log_index, mark.ordinal - 1), b"")
    if frames and _mark(mark.feed, parse_event(frames)) == mark:
        return True
    query = "SELECT 1 FROM history_removed WHERE log_index >= ? AND before_ns > ?"
    return transaction.row(query, (mark.log_index, mark.stamp_ns)) is not None


def _progress(transaction: Transaction) -> tuple[list[LogMark], int]:
    """Return the newest event of each feed, and the log index up to which all are recorded."""
    rows = transaction.rows(
        "SELECT feed, log_index, ordinal, stamp_ns, complete_index FROM history_streams"
    )
    complete = min(row[-1] for row in rows) if len(rows) == len(FEEDS) else 0
    return [LogMark(*row[:-1]) for row in rows], complete


def _read_feed(transaction: Transaction, feed: int, after: int, until: int) -> tuple[bytes, int]:
    """Return the next events of a feed, and the log index up to which none is missing."""
    query = "SELECT 1 FROM history_removed_feeds WHERE feed = ? AND log_index > ?"
    if transaction.row(query, (feed, after)):
        raise DatabaseError(
            f"events after log index {after} were removed from the history before they were "
            "queued. Delete the file of the queues to go on without them"
        )
    frames = bytearray()
    for part in frames_after(transaction, feed, after):
        frames += part
        whole = parse_header(part, last_frame_offset(part)).log_index - 1
        has_whole_entry = whole >= _HEAD.unpack_from(frames)[2]
        if whole >= until or (len(frames) >= STEP_BYTES and has_whole_entry):
            return bytes(frames), min(until, whole)
    return bytes(frames), until


def _places(frames: bytes, until: int) -> Iterator[tuple[int, int]]:
    """Yield the kind and the offset of each event. Most are never decoded."""
    offset = 0
    while offset < len(frames):
        length, kind, log_index = _HEAD.unpack_from(frames, offset)
        if log_index > until:
            return
        yield kind, offset
        offset += length


def _mark(feed: int, event: Event) -> LogMark:
    header = event.header
    return LogMark(feed, header.log_index, header.ordinal, header.stamp_ns)
