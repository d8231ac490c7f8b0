"""Writes days' files into a folder, from events or from rows, without a database."""

from collections.abc import Iterable, Iterator
from datetime import date
from hashlib import sha256
from itertools import chain
from pathlib import Path

from quorumbook.client.event_types.event_header import parse_header
from quorumbook.client.event_types.events import iterate_events
from quorumbook.client.event_types.venue_events import EventCreated
from quorumbook.client.history.day_files import FileName, day_of, day_schema, version_of
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.cluster.services.history.day_rows import DayRows, Row, split_at
from quorumbook.cluster.services.history.parquet_files import PART_BYTES, parquet_parts
from quorumbook.node.protocol.event_routes import select_events
from quorumbook.node.protocol.messages import MARKET_DATA, VENUE


def write_rows(
    folder: Path, day: date, rows: Iterable[Row], part_bytes: int = PART_BYTES
) -> list[Path]:
    """Write one day's rows, which have the fields of `DayRow`, and return its files."""
    folder.mkdir(parents=True, exist_ok=True)
    drafts, hashes = [], []
    for number, part in enumerate(parquet_parts(day_schema(), rows, part_bytes), 1):
        drafts.append(folder / f".{day}-{number}.part")
        drafts[-1].write_bytes(part.content)
        hashes.append(sha256(part.content).hexdigest())
    return [
        draft.replace(folder / str(FileName(day, version_of(hashes), number, len(drafts))))
        for number, draft in enumerate(drafts, 1)
    ]


def write_events(folder: Path, frames: Iterable[bytes]) -> list[Path]:
    """Write each day from the first public event to the last, and return the files.

    `frames` has an engine's events of all feeds, from its start and in the order of the log.
    """
    events: dict[int, tuple[str, int]] = {}
    public = filter(None, _public_events(frames, events))
    waiting = next(public, b"")

    def rows_before(rows: DayRows, end_ns: int) -> Iterator[Row]:
        nonlocal waiting
        while waiting:
            own, waiting = split_at(waiting, end_ns)
            yield from rows.take(own)
            if waiting:
                return
            waiting = next(public, b"")

    files: list[Path] = []
    rows = DayRows({}, {}, events.__getitem__)
    day_ns = parse_header(waiting).stamp_ns // DAY_NS * DAY_NS if waiting else 0
    while waiting:
        rows = DayRows(rows.closing(), rows.books, events.__getitem__)
        whole_day = chain(rows.opening(day_ns), rows_before(rows, day_ns + DAY_NS))
        files += write_rows(folder, day_of(day_ns), whole_day)
        day_ns += DAY_NS
    return files


def _public_events(frames: Iterable[bytes], events: dict[int, tuple[str, int]]) -> Iterator[bytes]:
    """Yield the public events, and note the name and kind of each new event in `events`."""
    for some in frames:
        for event in iterate_events(select_events(some, VENUE, 0, 0)):
            if isinstance(event, EventCreated):
                events[event.event] = event.text, event.exclusive
        yield select_events(some, MARKET_DATA, 0, 0)
