"""The event archive: what memory dropped can be read, and what befalls the files harms nobody."""

import asyncio
import shutil
import threading
from pathlib import Path
from types import SimpleNamespace

import pytest
from structlog.testing import capture_logs

from quorumbook.node.protocol.event_routes import behind_position
from quorumbook.node.storage.event_archive import EventArchive
from quorumbook.node.storage.event_journal import EventJournal
from tests.node.storage.test_event_journal import PUBLIC, event

MEMORY = 4_096
DISK = 1 << 20
WAITING = 1 << 24


def events_at(index: int) -> bytes:
    """Return the events of an entry; every fifth one has none."""
    return event(PUBLIC, 1, index, index) * (index % 5 * 2)


def choose(events: bytes, after: int) -> bytes:
    """Take everything behind an index."""
    return behind_position(events, after, 1)


def fill(journal: EventJournal, last: int) -> None:
    """Append entries up to `last`."""
    for index in range(journal.last_index + 1, last + 1):
        journal.append(index, events_at(index))


def opened(folder: Path, applied_index: int, most_bytes: int = DISK) -> EventJournal:
    """Return a journal with an archive in `folder`, as a node that starts has it."""
    archive = EventArchive(folder, most_bytes, WAITING, applied_index)
    return EventJournal(0, MEMORY, applied_index=applied_index, archive=archive)


def archive_of(journal: EventJournal) -> EventArchive:
    """Return its archive, in which everything is written by now."""
    archive = journal.archive
    assert archive is not None
    archive._writer.submit(lambda: None).result()
    return archive


def everything(journal: EventJournal, after: int) -> bytes:
    """Return all events behind `after`: from disk as far as need be, and then from memory."""
    archive, parts = archive_of(journal), []
    while after + 1 < journal.oldest_index:
        found = asyncio.run(archive.read(after, choose))
        assert found is not None
        after = found[0]
        parts.append(found[1])
    return b"".join(parts + [events for _, events in journal.since(after)])


def expected(after: int, last: int) -> bytes:
    """Return what `everything` must be."""
    return b"".join(events_at(index) for index in range(after + 1, last + 1))


@pytest.mark.parametrize("after", [0, 1, 777, 1_500, 1_999])
def test_what_memory_has_dropped_is_read_from_disk(tmp_path: Path, after: int) -> None:
    """From any index on, each event once."""
    journal = opened(tmp_path / "events", 0)
    fill(journal, 2_000)
    assert journal.oldest_index > 1_500
    assert everything(journal, after) == expected(after, 2_000)
    archive_of(journal).close()


def test_the_past_goes_on_after_a_restart(tmp_path: Path) -> None:
    """Memory begins behind the snapshot, so what was written behind it comes again."""
    journal = opened(tmp_path / "events", 0)
    fill(journal, 1_000)
    journal.snapshot_begun()
    fill(journal, 1_400)
    archive_of(journal).close()

    journal = opened(tmp_path / "events", 1_000)
    assert archive_of(journal).oldest_index == 1
    fill(journal, 2_000)
    assert everything(journal, 0) == expected(0, 2_000)
    archive_of(journal).close()


def test_a_past_with_a_hole_begins_anew(tmp_path: Path) -> None:
    """Killed before all up to the snapshot was written, or sent another state: it says so."""
    journal = opened(tmp_path / "events", 0)
    fill(journal, 1_000)
    archive_of(journal).close()
    journal = opened(tmp_path / "events", 1_000)
    assert archive_of(journal).oldest_index is None
    assert list((tmp_path / "events").iterdir()) == []

    fill(journal, 2_000)
    journal.restart(5_000)
    assert archive_of(journal).oldest_index is None
    fill(journal, 6_000)
    assert archive_of(journal).oldest_index == 5_001
    assert everything(journal, 5_000) == expected(5_000, 6_000)
    archive_of(journal).close()


@pytest.mark.parametrize("lost", [1, 40, 500])
def test_a_torn_file_ends_where_it_is_torn(tmp_path: Path, lost: int) -> None:
    """Before the snapshot that costs the past, behind it nothing."""
    for torn_behind_snapshot in (True, False):
        folder = tmp_path / f"{torn_behind_snapshot}"
        journal = opened(folder, 0)
        fill(journal, 1_000)
        journal.snapshot_begun()
        if torn_behind_snapshot:
            fill(journal, 1_400)
        archive_of(journal).close()
        newest = max(folder.iterdir())
        with newest.open("r+b") as file:
            file.truncate(newest.stat().st_size - lost)

        journal = opened(folder, 1_000)
        assert archive_of(journal).oldest_index == (1 if torn_behind_snapshot else None)
        archive_of(journal).close()


def test_damage_is_found_before_anybody_reads_it(tmp_path: Path) -> None:
    """What comes before it is given up with it; what follows can be read."""
    journal = opened(tmp_path / "events", 0)
    fill(journal, 2_000)
    archive = archive_of(journal)
    file = min((tmp_path / "events").iterdir())
    content = bytearray(file.read_bytes())
    content[5_000] ^= 1
    file.write_bytes(content)
    with capture_logs() as lines:
        after = 0
        while (found := asyncio.run(archive.read(after, choose))) is not None:
            assert found[1] == expected(after, found[0])
            after = found[0]
    assert [line["event"] for line in lines] == ["event_archive_damaged"]
    oldest = archive.oldest_index
    assert oldest is not None
    assert 1 < after + 1 < oldest
    assert everything(journal, oldest - 1) == expected(oldest - 1, 2_000)
    archive.close()


def test_the_oldest_goes_when_the_bound_is_reached(tmp_path: Path) -> None:
    """File by file, and what is left reaches memory."""
    journal = opened(tmp_path / "events", 0, most_bytes=100_000)
    fill(journal, 5_000)
    archive = archive_of(journal)
    assert 80_000 < sum(file.stat().st_size for file in (tmp_path / "events").iterdir()) <= 100_000
    oldest = archive.oldest_index
    assert oldest is not None
    assert 1 < oldest < journal.oldest_index
    assert asyncio.run(archive.read(oldest - 2, choose)) is None
    assert everything(journal, oldest - 1) == expected(oldest - 1, 5_000)
    archive.close()


def test_a_disk_that_is_too_slow_costs_the_past_and_no_time(tmp_path: Path) -> None:
    """What cannot wait is left out, and the archive begins anew once it has caught up."""
    archive = EventArchive(tmp_path / "events", DISK, 10_000, 0)
    journal = EventJournal(0, MEMORY, archive=archive)
    slow = threading.Event()
    archive._writer.submit(slow.wait)
    fill(journal, 2_000)
    slow.set()
    with capture_logs() as lines:
        assert archive_of(journal).oldest_index == 1
        for last in range(2_010, 4_001, 10):
            fill(journal, last)
            archive_of(journal)
    assert [line["event"] for line in lines] == ["event_archive_began_anew"]
    oldest = archive.oldest_index
    assert oldest is not None
    assert 1_900 < oldest < journal.oldest_index
    assert everything(journal, oldest - 1) == expected(oldest - 1, 4_000)
    archive.close()


def test_a_disk_that_fails_ends_the_archive_and_nothing_else(tmp_path: Path) -> None:
    """The journal goes on, and it is said once."""
    journal = opened(tmp_path / "events", 0)
    (tmp_path / "events").rmdir()
    with capture_logs() as lines:
        fill(journal, 500)
        archive_of(journal)
        fill(journal, 2_000)
        archive = archive_of(journal)
    assert [line["event"] for line in lines] == ["event_archive_ended"]
    assert archive.oldest_index is None
    assert journal.last_index == 2_000
    archive.close()


def test_a_folder_that_cannot_be_used_keeps_no_node_from_starting(tmp_path: Path) -> None:
    """It says so, and has no past."""
    (tmp_path / "events").write_text("a file where the folder should be")
    with capture_logs() as lines:
        journal = opened(tmp_path / "events", 0)
        fill(journal, 1_000)
        assert archive_of(journal).oldest_index is None
    assert [line["event"] for line in lines] == ["event_archive_ended"]
    archive_of(journal).close()


def test_the_past_gives_way_to_journal_and_snapshots(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A disk that fills up costs the archive, and not the node; with room it begins anew."""
    journal = opened(tmp_path / "events", 0)
    fill(journal, 2_000)
    archive = archive_of(journal)
    assert archive.oldest_index == 1
    usage = SimpleNamespace(total=80 << 30, free=(2 << 30) - 1)
    monkeypatch.setattr(shutil, "disk_usage", lambda _: usage)
    with capture_logs() as logs:
        fill(journal, 4_000)
        archive_of(journal)
    assert [line["event"] for line in logs] == ["event_archive_ended"]
    assert archive.oldest_index is None
    assert list((tmp_path / "events").iterdir()) == []

    usage.free = 4 << 30
    with capture_logs() as logs:
        fill(journal, 6_000)
        archive_of(journal)
    assert [line["event"] for line in logs] == ["event_archive_resumed"]
    assert archive.oldest_index is not None
    archive.close()
