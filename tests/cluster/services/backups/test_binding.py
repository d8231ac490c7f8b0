"""An empty mount point is not taken for the store, and a store gets only one log."""

import os
import shutil
from pathlib import Path

import pytest

from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.backups import mounts
from quorumbook.cluster.services.backups.binding import StoreBinding
from quorumbook.cluster.services.backups.files import StoreError
from quorumbook.cluster.services.backups.store import Store, open_store, ranges_of
from quorumbook.node.storage.data_directory import DataDirectory
from quorumbook.node.storage.identity_checksum import seal_identity
from tests.support.backups import ENTRIES, GrowingNode, round_of, stored_entries
from tests.support.node.data_directories import GENESIS


def unmount(store: Store) -> Path:
    disk = Path(store.address).rename(f"{store.address}.disk")
    Path(store.address).mkdir()
    return disk


def mount(store: Store, disk: Path) -> None:
    shutil.rmtree(store.address)
    disk.rename(store.address)


def node_with(key: bytes, folder: Path, first: int, last: int) -> GrowingNode:
    """Return a stopped node with a cluster key, and with the entries after a snapshot."""
    folder.parent.mkdir(exist_ok=True)
    node = GrowingNode(folder)
    (folder / "cluster.key").write_bytes(key * 32)
    (folder / "cluster.key").chmod(0o600)
    seal_identity(DataDirectory(folder))
    if first > 1:
        node.journal.reset(first - 1, 1)
    node.grow(last)
    node.journal.close()
    return node


def as_earlier_version_left_it(node: GrowingNode, store: Store) -> None:
    node.log_copy(store).hold()
    shutil.rmtree(node.folder / "backup" / "stores")
    shutil.rmtree(Path(store.address, "writers"), ignore_errors=True)


@pytest.mark.parametrize("start", ["never", "again", "after an upgrade"])
def test_nothing_is_written_to_an_empty_mount_point_and_the_disk_gets_all_when_it_is_back(
    node: GrowingNode, store: Store, start: str
) -> None:
    node.grow(10)
    schedule = node.schedule(store)
    round_of(schedule)
    if start == "after an upgrade":
        shutil.rmtree(node.folder / "backup")
    disk = unmount(store)
    schedule = schedule if start == "never" else node.schedule(store)
    node.grow(20)

    assert "mount its disk" in round_of(schedule)
    assert list(Path(store.address).iterdir()) == []

    mount(store, disk)
    assert round_of(schedule) == ""
    assert stored_entries(store) == ENTRIES[:20]


def test_entries_are_copied_again_if_the_disk_goes_during_their_upload(
    node: GrowingNode, store: Store, monkeypatch: pytest.MonkeyPatch
) -> None:
    def unmount_and_write(name: str, content: bytes | Path) -> None:
        disks.append(unmount(store))
        write(name, content)

    copy, write, disks = node.log_copy(store), store.files.write, list[Path]()
    copy.copy()
    node.grow(10)
    with monkeypatch.context() as patch:
        patch.setattr(store.files, "write", unmount_and_write)
        with pytest.raises(StoreError, match="has lost its files"):
            copy.copy()
    mount(store, disks[0])
    copy.copy()

    assert stored_entries(store) == ENTRIES[:10]


def test_store_that_lies_below_the_mount_point_is_refused(node: GrowingNode, store: Store) -> None:
    round_of(node.schedule(store))
    unmount(store)
    store.create(GENESIS.encode())

    assert "is another store than before" in round_of(node.schedule(store))


def test_other_node_of_the_machine_refuses_too_until_the_named_file_is_deleted(
    store: Store, tmp_path: Path
) -> None:
    round_of(node_with(b"a", tmp_path / "node-1", 1, 10).schedule(store))
    unmount(store)
    same_folder = open_store(os.path.relpath(store.address))
    schedule = node_with(b"a", tmp_path / "node-2", 1, 10).schedule(same_folder)

    Path(round_of(schedule).rpartition("delete ")[2]).unlink()

    assert round_of(schedule) == ""
    assert stored_entries(store) == ENTRIES[:10]


def test_first_start_is_refused_where_the_systems_table_has_a_disk_that_is_not_mounted(
    node: GrowingNode, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(mounts, "TABLE", tmp_path / "fstab")
    mounts.TABLE.write_text(f"# a b\n\nx / ext4 defaults\nnas:/a {tmp_path}/my\\040disk nfs rw\n")
    (tmp_path / "my disk").mkdir()
    with pytest.raises(DeploymentError, match=r"my disk is in .*, and is not mounted"):
        node.log_copy(open_store(f"{tmp_path}/my disk/store")).copy()

    assert list((tmp_path / "my disk").iterdir()) == []
    mounts.require_mounted(tmp_path / "store")


def test_program_goes_on_when_another_has_created_the_store_at_the_same_time(
    store: Store, tmp_path: Path
) -> None:
    node = node_with(b"a", tmp_path / "node-1", 1, 0)
    schedule = node.schedule(store)
    round_of(schedule)
    store.create(GENESIS.encode())

    assert [round_of(schedule), round_of(node.schedule(store))] == ["", ""]


def test_program_goes_on_when_its_own_tries_to_create_the_store_arrive_late(
    node: GrowingNode, store: Store, monkeypatch: pytest.MonkeyPatch
) -> None:
    def time_out(name: str, content: bytes) -> None:
        late.append((name, content))
        raise StoreError("the server does not answer in time")

    schedule, late = node.schedule(store), list[tuple[str, bytes]]()
    node.grow(10)
    with monkeypatch.context() as patch:
        patch.setattr(store.files, "write", time_out)
        for _ in range(2):
            with pytest.raises(StoreError, match="in time"):
                schedule.log.copy()
    for name, content in late:
        store.files.write(name, content)
        assert round_of(schedule) == ""

    assert stored_entries(store) == ENTRIES[:10]


@pytest.mark.parametrize("is_of_earlier_version", [False, True])
@pytest.mark.parametrize(("first", "last"), [(11, 20), (31, 40), (31, 30)])
def test_new_node_of_a_restored_cluster_is_refused_also_without_entries_to_compare(
    store: Store, tmp_path: Path, first: int, last: int, is_of_earlier_version: bool
) -> None:
    old = node_with(b"a", tmp_path / "old" / "node-1", 1, 10)
    round_of(old.schedule(store))
    if is_of_earlier_version:
        as_earlier_version_left_it(old, store)
    before = set(Path(store.address).rglob("*"))
    added = node_with(b"b", tmp_path / "new" / "node-4", first, last)
    for _ in range(2):
        with pytest.raises(StoreError, match="needs a new folder or prefix"):
            added.schedule(store).run_once()

    assert set(Path(store.address).rglob("*")) == before


@pytest.mark.parametrize(("key", "first"), [(b"a", 31), (b"b", 5)])
def test_new_node_goes_on_with_the_same_key_or_with_the_same_entries(
    store: Store, tmp_path: Path, key: bytes, first: int
) -> None:
    node_with(b"a", tmp_path / "one" / "node-1", 1, 10).log_copy(store).copy()
    node_with(key, tmp_path / "two" / "node-4", first, 40).log_copy(store).copy()
    node_with(key, tmp_path / "three" / "node-5", 51, 60).log_copy(store).copy()

    assert ranges_of(store.segments())[-1] == (51, 60)


def test_node_of_an_earlier_version_goes_on_after_a_gap(node: GrowingNode, store: Store) -> None:
    node.grow(10)
    node.log_copy(store).copy()
    as_earlier_version_left_it(node, store)
    node.grow(110)
    node.snapshot()
    copy = node.log_copy(store)
    copy.copy()

    assert ranges_of(store.segments()) == [(1, 10), (copy.first_index, 110)]


def test_late_creation_by_a_third_program_stops_nobody(node: GrowingNode, tmp_path: Path) -> None:
    store, genesis = open_store(str(tmp_path / "new")), (node.folder / "genesis.bin").read_bytes()
    store.create(genesis)
    binding = StoreBinding(node.folder, store, has_run=False)
    binding.open()
    binding.confirm()
    store.create(genesis)
    binding.open()
    assert binding.is_in_place()
