"""Loads the archive. Its pages stay as they are; only the indexes are built."""

from __future__ import annotations

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import records
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.snapshot.format import SnapshotError
from quorumbook.node.engine.state.state import State


def load_archive(state: State, kind: i64, page: i64, value: bytes) -> None:
    """Load one page; the markets and events that are not archived were loaded before."""
    archive = state.archive
    if kind == records.ARCHIVE:
        state.registers.widest_event = read_i64_le(value, records.ARCHIVE_WIDEST_EVENT)
        archive.note_widest(state.registers.widest_event)
        return
    table = archive.events if kind == records.ARCHIVED_EVENT else archive.markets
    last: i64 = 0
    offset: i64 = 0
    while offset < len(value):
        number = i32_at(value, offset)
        if number <= last or number >> records.PAGE_SHIFT != page:
            raise SnapshotError("an archived record is not in its place")
        if kind == records.ARCHIVED_EVENT:
            index_event(state, number, value, offset)
        else:
            index_market(state, number, value, offset)
        last = number
        offset += table.size
    table.put(last, value)


def index_event(state: State, number: i64, value: bytes, offset: i64) -> None:
    """Index an ARCHIVED_EVENT record."""
    if number > state.treasury.events or state.event(number) is not None:
        raise SnapshotError("an archived event has no number of its own")
    key = read_i64_le(value, offset + records.ARCHIVED_EVENT_KEY)
    if key != 0:
        state.life_pages.events_by_key.add(key, number)


def index_market(state: State, number: i64, value: bytes, offset: i64) -> None:
    """Index an ARCHIVED_MARKET record."""
    if number > state.treasury.markets or state.market(number) is not None:
        raise SnapshotError("an archived market has no number of its own")
    if state.schedule(i32_at(value, offset + records.ARCHIVED_MARKET_SCHEDULE)) is None:
        raise SnapshotError("an archived market's fee schedule is missing")
    of_event = i32_at(value, offset + records.ARCHIVED_MARKET_EVENT)
    state.archive.markets_by_event.add(of_event, number)
    event = state.event(of_event)
    if event is not None:  # Its record counts the archived markets as settled.
        event.archived += 1
        event.settled -= 1
    key = read_i64_le(value, offset + records.ARCHIVED_MARKET_KEY)
    if key != 0:
        state.life_pages.markets_by_key.add(key, number)
    sequence = read_i64_le(value, offset + records.ARCHIVED_MARKET_STREAM_SEQUENCE)
    state.writer.public_count += sequence
    state.archive.stream_events += sequence
