"""The event journal keeps the newest events in memory, within a size limit."""

from collections import deque
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from quorumbook.node.storage.errors import EventsTooOldError
from quorumbook.node.storage.event_archive import EventArchive
from quorumbook.node.storage.event_journal import EventJournal

PRIVATE, PUBLIC = 160, 192


def event(kind: int, stream: int, sequence: int, index: int, size: int = 40) -> bytes:
    """Return an event frame of `size` bytes as `quorumbook.node.domain.events` lays it out."""
    parts = ((size, 4), (kind, 2), (0, 2), (index, 8), (0, 4), (stream, 4), (sequence, 8), (0, 8))
    return b"".join(value.to_bytes(width, "little") for value, width in parts).ljust(size, b"\x01")


def test_event_journal_returns_entries_after_any_index_in_order() -> None:
    journal = EventJournal(0, 1 << 20, applied_index=4)
    groups = {
        index: event(PRIVATE, 1, index, index) if index % 3 else b"" for index in range(5, 400)
    }
    for index, events in groups.items():
        journal.append(index, events)

    for index in (4, 5, 6, 200, 398, 399):
        assert list(journal.since(index)) == [
            (at, groups[at]) for at in groups if at > index and groups[at]
        ]
    assert (journal.oldest_index, journal.last_index) == (5, 399)


def test_event_journal_stays_within_its_limit_and_refuses_evicted_indexes() -> None:
    bound = 64 << 10
    journal = EventJournal(0, bound)
    for index in range(1, 5_000):
        journal.append(index, event(PUBLIC, 1, index, index, size=40 + index % 100))
        assert journal.size_bytes <= bound

    oldest = journal.oldest_index
    assert 1 < oldest < 4_999
    with pytest.raises(EventsTooOldError, match=f"the oldest is {oldest}"):
        journal.since(oldest - 2)
    assert next(iter(journal.since(oldest - 1)))[0] == oldest
    assert [index for index, _ in journal.since(0 + oldest - 1)] == list(range(oldest, 5_000))


def test_entry_larger_than_the_journal_limit_is_kept_until_the_next_one() -> None:
    journal = EventJournal(0, 1_000)
    journal.append(1, event(PUBLIC, 1, 1, 1, size=50_000))
    assert [(index, len(events)) for index, events in journal.since(0)] == [(1, 50_000)]

    journal.append(2, event(PUBLIC, 1, 2, 2))
    assert journal.oldest_index == 2


def test_events_before_the_journals_first_index_are_refused() -> None:
    journal = EventJournal(0, 1 << 20, applied_index=100)
    with pytest.raises(EventsTooOldError, match="the oldest is 101"):
        journal.since(99)
    assert list(journal.since(100)) == []

    journal.append(101, event(PUBLIC, 1, 1, 101))
    journal.restart(500)
    with pytest.raises(EventsTooOldError, match="the oldest is 501"):
        journal.since(101)


def test_events_stay_readable_after_a_snapshot_begins() -> None:
    """A snapshot starts a new chunk, which is empty until the next event."""
    archive: Any = SimpleNamespace(keep=lambda *_: None)
    journal = EventJournal(0, 1 << 20, archive=archive)
    for index in range(1, 4):
        journal.append(index, b"e")
    journal.snapshot_begun()
    assert [index for index, _ in journal.since(1)] == [2, 3]
    assert list(journal.since(3)) == []


class CountingDeque(deque[Any]):
    """A deque that counts reads of its items."""

    looks = 0

    def __getitem__(self, place: Any) -> Any:
        """Return an item and count the read."""
        self.looks += 1
        return super().__getitem__(place)

    def __reversed__(self) -> Iterator[Any]:
        """Iterate from the newest item, counting each read."""
        return (self[-place] for place in range(1, len(self) + 1))


def test_journal_lookup_does_not_scan_all_chunks() -> None:
    """A replay does one lookup per step, so a scan would make it quadratic."""
    journal = EventJournal(0, 1 << 30)
    journal._chunk_bytes = 1
    for index in range(1, 4_097):
        journal.append(index, b"e")
    journal._chunks = chunks = CountingDeque(journal._chunks)
    for index in (0, 1, 2_000, 4_095):
        chunks.looks = 0
        assert next(journal.since(index))[0] == index + 1
        assert chunks.looks < 20
    assert [index for index, _ in journal.since(4_000)] == list(range(4_001, 4_097))


def test_two_snapshots_without_an_event_between_them_stop_no_eviction(tmp_path: Path) -> None:
    with closing(EventArchive(tmp_path, 1 << 20, 1 << 20, 0)) as archive:
        journal = EventJournal(0, 4 << 10, archive=archive)
        for index, events in ((1, event(PRIVATE, 1, 1, 1)), (2, b"")):
            journal.append(index, events)
            journal.snapshot_begun()
        for index in range(3, 100):
            journal.append(index, event(PRIVATE, 1, index, index))

        assert journal.oldest_index > 3
        kept = [index for index, _events in journal.since(journal.oldest_index - 1)]
        assert kept == list(range(journal.oldest_index, 100))


def test_archive_gets_no_events_of_later_entries_with_an_empty_block() -> None:
    blocks = []
    archive: Any = SimpleNamespace(keep=lambda *block: blocks.append(block))
    journal = EventJournal(0, 4 << 10, archive=archive)
    journal.append(1, b"")
    journal.snapshot_begun()

    journal.append(2, event(PRIVATE, 1, 1, 1))  # The archive's thread may not have run yet.

    assert blocks == [(0, 1, [])]
