"""A store gets each committed entry of a node once, and never one of another log."""

import os
import shutil
from pathlib import Path

import pytest

from quorumbook.cluster.services.backups.files import StoreError
from quorumbook.cluster.services.backups.store import Store, ranges_of
from quorumbook.node.audit import log_tail
from quorumbook.node.consensus.errors import JournalDamageError
from quorumbook.node.consensus.journal.journal import Journal
from tests.support.backups import ENTRIES, LOG, GrowingNode, flip_bit, stored_entries


def test_each_entry_is_copied_once_across_segments_and_restarts(
    node: GrowingNode, store: Store
) -> None:
    copy = node.log_copy(store)
    for last in range(1, 100):
        node.grow(last)
        copy = node.log_copy(store) if last % 17 == 0 else copy
        copy.copy()
        assert copy.last_index == last

    assert stored_entries(store) == ENTRIES[:99]


def test_entry_that_another_leader_replaces_is_never_copied(
    node: GrowingNode, store: Store
) -> None:
    copy = node.log_copy(store)
    node.grow(10)
    for index in range(11, 60):  # More than a segment.
        node.journal.append(b"\x00" + bytes(200), index, 1)
        node.journal.sync()
    copy.copy()
    assert copy.last_index == 10

    node.journal.truncate_from(11)
    node.grow(30, commit=25)
    copy.copy()

    assert stored_entries(store) == ENTRIES[:25]


@pytest.mark.parametrize("lost_bytes", [1, 300, 600])
def test_uncommitted_entry_that_a_truncated_journal_has_lost_is_never_copied(
    node: GrowingNode, store: Store, lost_bytes: int
) -> None:
    """The node has forgotten entry 12, so its journal does not say that another replaces it."""
    copy = node.log_copy(store)
    node.grow(8)
    node.restart()  # In a new segment, the next entries fit into one flush.
    node.grow(10)
    node.journal.append(*LOG[10])
    node.journal.append(bytes(200), 12, 1)
    node.journal.sync()
    copy.copy()

    end = node.journal.end.offset
    node.journal.disk.close()  # A crash writes nothing more.
    os.truncate(max(node.folder.glob("journal/segment-*")), end - lost_bytes)
    node.journal = Journal(node.folder / "journal")
    assert node.journal.last_index < 12
    node.grow(30)
    copy.copy()

    assert stored_entries(store) == ENTRIES[:30]


def test_entry_that_returns_after_a_truncation_is_copied(node: GrowingNode, store: Store) -> None:
    """The journal loses the records that had replaced entry 11, and then that entry commits."""
    copy = node.log_copy(store)
    node.grow(8)
    node.restart()
    node.grow(11, commit=10)
    end = node.journal.end.offset
    node.journal.truncate_from(11)
    node.journal.append(bytes(200), 11, 1)
    node.journal.sync()
    copy.copy()

    node.journal.disk.close()
    os.truncate(max(node.folder.glob("journal/segment-*")), end)
    node.journal = Journal(node.folder / "journal")
    node.grow(30)
    copy.copy()

    assert stored_entries(store) == ENTRIES[:30]


def test_snapshot_from_another_node_leaves_a_gap_and_commits_no_old_entry(
    node: GrowingNode, store: Store
) -> None:
    copy = node.log_copy(store)
    node.grow(10)
    node.journal.append(b"\x00never committed", 11, 1)
    node.journal.reset(40, 1)
    node.grow(50)
    copy.copy()

    assert stored_entries(store) == ENTRIES[:10] + ENTRIES[40:50]
    assert (copy.gaps, copy.first_index) == (1, 41)


def test_segments_that_the_node_deletes_are_held_until_the_store_is_back(
    node: GrowingNode, store: Store, tmp_path: Path
) -> None:
    copy = node.log_copy(store)
    node.grow(10)
    copy.copy()
    (tmp_path / "store").rename(tmp_path / "unmounted")
    node.grow(110)
    with pytest.raises(StoreError, match="has lost its files"):
        copy.copy()
    copy.hold()
    held_bytes = copy.held_bytes
    node.snapshot()
    assert len(list(node.folder.glob("journal/segment-*"))) <= 2

    (tmp_path / "unmounted").rename(tmp_path / "store")
    copy = node.log_copy(store)
    copy.copy()
    copy.hold()

    assert stored_entries(store) == ENTRIES[:110]
    assert copy.held_bytes < held_bytes / 3


def test_held_segments_give_way_on_a_full_disk_and_the_gap_is_counted(
    node: GrowingNode, store: Store, monkeypatch: pytest.MonkeyPatch
) -> None:
    copy = node.log_copy(store)
    node.grow(10)
    copy.copy()
    node.grow(110)
    copy.hold()
    node.snapshot()
    monkeypatch.setattr(log_tail, "room_for_others", lambda _folder: -1)
    copy.hold()
    copy.copy()

    assert (copy.held_bytes, copy.gaps) == (0, 1)
    assert ranges_of(store.segments()) == [(1, 10), (copy.first_index, 110)]


def test_copy_goes_on_after_the_node_recovered_with_a_new_journal(
    node: GrowingNode, store: Store
) -> None:
    copy = node.log_copy(store)
    node.grow(60)
    copy.hold()
    copy.copy()
    node.journal.close()
    shutil.rmtree(node.folder / "journal")
    node.journal = GrowingNode(node.folder).journal
    node.journal.reset(55, 1)
    node.grow(65)
    copy.hold()
    copy.copy()

    assert stored_entries(store) == ENTRIES[:65]


def test_held_segment_of_the_journal_before_a_recovery_commits_nothing(
    node: GrowingNode, store: Store
) -> None:
    node.grow(3)
    node.journal.append(b"\x00never committed", 4, 1)
    node.restart()
    node.journal.save_vote(2, 0)
    node.journal.close()
    node.log_copy(store).hold()
    shutil.rmtree(node.folder / "journal")
    node.journal = GrowingNode(node.folder).journal
    node.journal.reset(5, 1)
    node.restart()
    node.grow(8)
    (node.folder / "journal" / "segment-00000001.journal").unlink()
    node.log_copy(store).copy()

    assert stored_entries(store) == ENTRIES[:3] + ENTRIES[5:8]


@pytest.mark.parametrize("is_first_record", [False, True])
def test_crash_within_a_flush_leaves_no_gap(
    node: GrowingNode, store: Store, is_first_record: bool
) -> None:
    node.grow(3, commit=2)
    if is_first_record:
        node.restart()
    else:
        node.journal.append(*LOG[3])
    node.journal.append(b"\x00torn", node.journal.last_index + 1, 1)
    node.journal.sync()
    node.journal.disk.close()
    newest = max(node.folder.glob("journal/segment-*"))
    newest.write_bytes(newest.read_bytes().rstrip(b"\0")[:-2])
    node.journal = Journal(node.folder / "journal")
    node.grow(8)
    node.log_copy(store).copy()

    assert stored_entries(store) == ENTRIES[:8]


def test_journal_that_is_gone_is_an_error_and_no_endless_loop(
    node: GrowingNode, store: Store
) -> None:
    copy = node.log_copy(store)
    (node.folder / "journal").rename(node.folder / "damaged")
    with pytest.raises(FileNotFoundError):
        copy.copy()

    (node.folder / "damaged").rename(node.folder / "journal")
    node.grow(5)
    copy.copy()
    assert copy.last_index == 5


def test_log_that_differs_from_the_store_is_refused(
    node: GrowingNode, store: Store, tmp_path: Path
) -> None:
    node.grow(30)
    node.log_copy(store).copy()
    restored = GrowingNode(tmp_path / "restored")
    restored.grow(20)
    copy = restored.log_copy(store)
    with pytest.raises(StoreError, match="only up to 20"):
        copy.copy()

    for index in range(21, 40):
        restored.journal.append(LOG[index][0], index, 1)
    restored.grow(39)
    restored.journal.close()
    for _ in range(2):
        with pytest.raises(StoreError, match="differs from this node at 21"):
            copy.copy()

    assert not copy.is_same_log
    assert stored_entries(store) == ENTRIES[:30]


def test_node_that_is_restored_beside_the_running_program_is_refused(
    node: GrowingNode, store: Store
) -> None:
    copy = node.log_copy(store)
    node.grow(30)
    copy.copy()
    node.journal.close()
    shutil.rmtree(node.folder / "journal")
    node.journal = GrowingNode(node.folder).journal
    for index in range(1, 40):
        node.journal.append(LOG[index][0], index, 1)
    node.grow(39)

    with pytest.raises(StoreError, match="differs from this node at 2"):
        copy.copy()
    assert not copy.is_same_log


def test_store_of_another_cluster_is_refused(node: GrowingNode, store: Store) -> None:
    store.create(b"another genesis")
    with pytest.raises(StoreError, match="another cluster"):
        node.log_copy(store).copy()


def test_damaged_newest_file_is_copied_again_after_a_restart(
    node: GrowingNode, store: Store, tmp_path: Path
) -> None:
    node.grow(30)
    node.log_copy(store).copy()
    flip_bit(tmp_path / "store" / store.segments()[-1].name)
    node.log_copy(store).copy()

    assert stored_entries(store) == ENTRIES[:30]


def test_damaged_journal_is_reported_and_not_copied(node: GrowingNode, store: Store) -> None:
    node.grow(60)
    flip_bit(node.folder / "journal" / "segment-00000002.journal")
    copy = node.log_copy(store)
    with pytest.raises(JournalDamageError):
        copy.copy()

    assert stored_entries(store) == ENTRIES[: copy.last_index]
