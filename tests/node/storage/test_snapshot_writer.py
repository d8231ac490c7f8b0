"""A child process commits large snapshots, whatever happens to it or beside it."""

import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import closing, contextmanager, suppress
from pathlib import Path

import pytest
from structlog.testing import capture_logs

from quorumbook.node.storage import snapshot_writer
from quorumbook.node.storage.changed_pages import ChangedPages
from quorumbook.node.storage.data_directory import DataDirectory
from quorumbook.node.storage.errors import SnapshotContradictionError, SnapshotFullError
from quorumbook.node.storage.paced_writes import PACED_BYTES
from quorumbook.node.storage.probe import inspect
from quorumbook.node.storage.snapshot_file import copy_from_live, read_pages
from quorumbook.node.storage.snapshot_store import SnapshotStore
from tests.node.storage.test_snapshot_store import digests, meta_for, page
from tests.support.paths import ROOT
from tests.support.waiting import wait_until

pytestmark = pytest.mark.integration

OLD = dict(page(1, number) for number in range(10))
NEW = dict(page(1, number, 1_024, fill=2) for number in range(PACED_BYTES // 1_024))
NODE = """
import sys
from pathlib import Path
from tests.node.storage.test_snapshot_writer import *

directory = DataDirectory(Path(sys.argv[1])).locked()
store = SnapshotStore(directory.root, locks=[directory.open_lock.descriptor])
store.commit(OLD.items(), meta_for(1, OLD))
store.commit(large_changes(is_urgent=False), meta_for(2, NEW))
"""


def large_changes(*, is_urgent: bool = True) -> ChangedPages:
    changes = ChangedPages()
    changes.extend(NEW.items())
    changes.set_urgent(is_urgent=is_urgent)
    return changes


@pytest.fixture
def store(tmp_path: Path) -> Iterator[SnapshotStore]:
    """Return a store with a small snapshot, whose map must grow for the large one."""
    with closing(SnapshotStore(tmp_path, probe=lambda _: None, first_map_size=1 << 20)) as made:
        made.commit(OLD.items(), meta_for(1, OLD))
        yield made


def stop_writer(snapshot: Path) -> int:
    """Suspend the child once it has opened the snapshot, and return its process id."""
    while True:
        for process in Path("/proc").glob("[0-9]*"):
            with suppress(OSError):
                if b"storage.snapshot_writer" not in (process / "cmdline").read_bytes():
                    continue
                if any(one.readlink() == snapshot for one in (process / "fd").iterdir()):
                    os.kill(int(process.name), signal.SIGSTOP)
                    return int(process.name)


@contextmanager
def suspended_commit(store: SnapshotStore) -> Iterator[tuple[int, Future[None]]]:
    """Begin a large commit, and suspend its child during the block."""
    with ThreadPoolExecutor(1) as thread:
        commit = thread.submit(store.commit, large_changes(is_urgent=False), meta_for(2, NEW))
        writer = stop_writer(store.path)
        try:
            yield writer, commit
        finally:
            with suppress(ProcessLookupError):
                os.kill(writer, signal.SIGCONT)
        commit.result()


def test_child_commits_and_the_node_sees_it(store: SnapshotStore) -> None:
    with capture_logs() as lines:
        store.commit(large_changes(), meta_for(2, NEW))

    assert lines == []
    assert dict(store.pages()) == NEW
    store.close()
    assert inspect(store.path, digests).sealed


def test_unchanged_pages_are_not_written_again(store: SnapshotStore) -> None:
    store.commit(large_changes(), meta_for(2, NEW))
    size = store.path.stat().st_size

    store.commit(large_changes(), meta_for(3, NEW))

    assert store.path.stat().st_size < size * 1.1


def test_file_has_room_for_only_two_snapshots_if_every_page_changes(store: SnapshotStore) -> None:
    sizes = []
    for index in range(2, 7):
        pages = {key: bytes([index]) * len(value) for key, value in NEW.items()}
        changes = ChangedPages()
        changes.extend(pages.items())
        store.commit(changes, meta_for(index, pages))
        sizes.append(store.path.stat().st_size)
        assert dict(store.pages()) == pages

    assert sizes[-1] < 2.2 * sizes[0]


def test_node_commits_by_itself_if_the_child_is_killed(store: SnapshotStore) -> None:
    with capture_logs() as lines, suspended_commit(store) as (writer, _commit):
        os.kill(writer, signal.SIGKILL)

    assert [line["event"] for line in lines] == ["snapshot_writer_failed"]
    assert dict(store.pages()) == NEW


def test_node_commits_by_itself_if_no_child_starts(
    store: SnapshotStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sys, "executable", "/removed/by/an/upgrade")

    store.commit(large_changes(), meta_for(2, NEW))

    assert dict(store.pages()) == NEW


@pytest.mark.parametrize(
    "values",
    [{"_VERSION": 0}, {"_LEAST_SECONDS": 0, "_BYTES_A_SECOND": 1 << 40}],
    ids=["another version", "too slow"],
)
def test_node_commits_by_itself_if_the_child_is_of_no_use(
    store: SnapshotStore, monkeypatch: pytest.MonkeyPatch, values: dict[str, int]
) -> None:
    for name, value in values.items():
        monkeypatch.setattr(snapshot_writer, name, value)

    with capture_logs() as lines:
        store.commit(large_changes(), meta_for(2, NEW))

    assert [line["event"] for line in lines] == ["snapshot_writer_failed"]
    assert dict(store.pages()) == NEW


@pytest.mark.parametrize("is_urgent", [False, True])
def test_child_rests_between_its_imports_unless_the_snapshot_is_urgent(
    store: SnapshotStore, monkeypatch: pytest.MonkeyPatch, tmp_path: Path, *, is_urgent: bool
) -> None:
    rested = tmp_path / "rested"
    note_rests = f"import time; time.sleep = lambda _: open({str(rested)!r}, 'w').close()\n"
    monkeypatch.setattr(snapshot_writer, "_PROGRAM", note_rests + snapshot_writer._PROGRAM)
    monkeypatch.setattr(snapshot_writer, "_VERSION", 0)  # So the child ends after its imports.

    store.commit(large_changes(is_urgent=is_urgent), meta_for(2, NEW))

    assert rested.exists() != is_urgent


def test_child_reports_a_contradiction_and_changes_nothing(store: SnapshotStore) -> None:
    with pytest.raises(SnapshotContradictionError, match="says 10 pages"):
        store.commit(large_changes(), meta_for(2, OLD))

    assert dict(store.pages()) == OLD


def test_pages_that_had_no_room_are_kept_for_the_next_commit(store: SnapshotStore) -> None:
    store._most_map_size = 2 << 20
    with pytest.raises(SnapshotFullError):
        store.commit(large_changes(), meta_for(2, NEW))
    assert dict(store.pages()) == OLD

    store._most_map_size = 1 << 30
    store.commit([], meta_for(3, NEW))

    assert dict(store.pages()) == NEW


def test_copy_during_a_commit_has_one_whole_snapshot(store: SnapshotStore) -> None:
    with suspended_commit(store):
        copy = store.copy()

    assert dict(read_pages(copy.path)) in (OLD, NEW)
    assert inspect(copy.path, digests).index in {1, 2}


def test_incoming_snapshot_waits_for_the_commit_and_replaces_it(
    store: SnapshotStore, tmp_path: Path
) -> None:
    (tmp_path / "leader").mkdir()
    with closing(SnapshotStore(tmp_path / "leader")) as leader:
        leader.commit(OLD.items(), meta_for(9, OLD))
        copy = leader.copy()

    with ThreadPoolExecutor(1) as thread:
        with suspended_commit(store):
            installing = thread.submit(store.install, *copy)
        assert installing.result().index == 9

    assert dict(store.pages()) == OLD


def test_child_has_the_lock_and_ends_with_a_killed_node(tmp_path: Path) -> None:
    directory = DataDirectory(tmp_path)
    with subprocess.Popen([sys.executable, "-c", NODE, tmp_path], cwd=ROOT) as node:
        writer = stop_writer(directory.snapshot)
        opened = [one.readlink() for one in Path(f"/proc/{writer}/fd").iterdir()]
        copy_from_live(directory.snapshot, tmp_path / "backup")
        node.kill()

    assert directory.lock_file in opened
    wait_until(lambda: not directory.in_use())
    for file in (directory.snapshot, tmp_path / "backup"):
        assert dict(read_pages(file)) in (OLD, NEW)
        assert inspect(file, digests).index in {1, 2}
