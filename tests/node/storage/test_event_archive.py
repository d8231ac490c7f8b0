"""The event archive serves events evicted from memory. Its disk faults never stop the node."""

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
    """Select all events after an index."""
    return behind_position(events, after, 1)


def fill(journal: EventJournal, last: int) -> None:
    """Append entries up to `last`."""
    for index in range(journal.last_index + 1, last + 1):
        journal.append(index, events_at(index))


def opened(folder: Path, applied_index: int, most_bytes: int = DISK) -> EventJournal:
    """Return a journal with an archive in `folder`, opened as a starting node does."""
    archive = EventArchive(folder, most_bytes, WAITING, applied_index)
    return EventJournal(0, MEMORY, applied_index=applied_index, archive=archive)


def archive_of(journal: EventJournal) -> EventArchive:
    """Return the journal's archive, after waiting for its pending writes."""
    archive = journal.archive
    assert archive is not None
    archive._writer.submit(lambda: None).result()
    return archive


def everything(journal: EventJournal, after: int) -> bytes:
    """Return all events after index `after`, first from disk and then from memory."""
    archive, parts = archive_of(journal), []
    while after + 1 < journal.oldest_index:
        found = asyncio.run(archive.read(after, choose))
        assert found is not None
        after = found[0]
        parts.append(found[1])
    return b"".join(parts + [events for _, events in journal.since(after)])


def expected(after: int, last: int) -> bytes:
    """Return the events that `everything` must return."""
    return b"".join(events_at(index) for index in range(after + 1, last + 1))


@pytest.mark.parametrize("after", [0, 1, 777, 1_500, 1_999])
def test_events_evicted_from_memory_are_read_from_the_archive(tmp_path: Path, after: int) -> None:
    journal = opened(tmp_path / "events", 0)
    fill(journal, 2_000)
    assert journal.oldest_index > 1_500
    assert everything(journal, after) == expected(after, 2_000)
    archive_of(journal).close()


def test_archive_continues_after_a_restart_without_duplicates(tmp_path: Path) -> None:
    """Entries after the snapshot are applied again, so their events are written again."""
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


def test_event_archive_is_reset_when_it_would_have_a_gap(tmp_path: Path) -> None:
    """The node stops before archiving up to its snapshot, or installs a peer's snapshot."""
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
def test_torn_write_empties_the_archive_only_if_it_is_before_the_snapshot(
    tmp_path: Path, lost: int
) -> None:
    for torn_after_snapshot in (True, False):
        folder = tmp_path / f"{torn_after_snapshot}"
        journal = opened(folder, 0)
        fill(journal, 1_000)
        journal.snapshot_begun()
        if torn_after_snapshot:
            fill(journal, 1_400)
        archive_of(journal).close()
        newest = max(folder.iterdir())
        with newest.open("r+b") as file:
            file.truncate(newest.stat().st_size - lost)

        journal = opened(folder, 1_000)
        assert archive_of(journal).oldest_index == (1 if torn_after_snapshot else None)
        archive_of(journal).close()


def test_damaged_archive_data_is_never_served(tmp_path: Path) -> None:
    """Events up to the damage are dropped. Later events can still be read."""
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


def test_oldest_archive_files_are_deleted_at_the_size_limit(tmp_path: Path) -> None:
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


def test_slow_disk_drops_archived_events_without_blocking(tmp_path: Path) -> None:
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


@pytest.mark.parametrize("written", [0, 300])
def test_readers_wait_for_events_that_have_left_memory_but_not_reached_the_disk(
    tmp_path: Path, written: int
) -> None:
    journal = opened(tmp_path / "events", 0)
    fill(journal, written)
    archive, slow = archive_of(journal), threading.Event()
    archive._writer.submit(slow.wait)
    fill(journal, 2_000)

    async def read_and_find() -> None:
        reading = asyncio.create_task(archive.read(1_000, choose))
        finding = asyncio.create_task(archive.find(1_000, lambda _: True))
        await asyncio.sleep(0)
        # A reader that did not wait would have its answer after this.
        await asyncio.wrap_future(archive._reader.submit(lambda: None))
        slow.set()
        read, found = await reading, await finding
        assert read is not None
        assert read[1] == expected(1_000, read[0])
        assert found is not None
        assert found[0] < 1_000

    asyncio.run(read_and_find())
    archive.close()


def test_disk_error_disables_the_archive_but_not_the_journal(tmp_path: Path) -> None:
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


def test_unusable_archive_folder_does_not_prevent_startup(tmp_path: Path) -> None:
    (tmp_path / "events").write_text("a file where the folder should be")
    with capture_logs() as lines:
        journal = opened(tmp_path / "events", 0)
        fill(journal, 1_000)
        assert archive_of(journal).oldest_index is None
    assert [line["event"] for line in lines] == ["event_archive_ended"]
    archive_of(journal).close()


def test_archive_is_deleted_on_low_disk_space_and_resumes_later(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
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
