"""When the backup program makes a backup, and when it calls itself healthy."""

import shutil
from collections.abc import Iterable
from contextlib import closing
from pathlib import Path

import pytest

from quorumbook.client.history.database import DatabaseError, open_database
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.backups import contents
from quorumbook.cluster.services.backups.schedule import work_folder
from quorumbook.cluster.services.backups.store import Store
from tests.support.backups import ENTRIES, GrowingNode, round_of, stored_entries
from tests.support.waiting import wait_until


def test_restart_makes_no_backup_before_it_is_due(node: GrowingNode, store: Store) -> None:
    node.grow(10)
    assert "not copied yet" in node.schedule(store).trouble()
    assert [round_of(node.schedule(store)) for _ in range(2)] == ["", ""]
    assert len(store.backups()) == 1

    round_of(node.schedule(store, backup=1e-6))
    assert len(store.backups()) == 2


def test_backup_without_the_database_does_not_count_for_a_program_that_has_one(
    node: GrowingNode, store: Store, tmp_path: Path
) -> None:
    with closing(open_database(tmp_path / "web.db")) as database:
        database.migrate("empty", [lambda _transaction: None])
    round_of(node.schedule(store))
    for _ in range(2):
        assert round_of(node.schedule(store, str(tmp_path / "web.db"))) == ""

    assert len(store.backups()) == 2


@pytest.mark.integration
def test_gap_in_the_log_is_followed_by_a_backup(node: GrowingNode, store: Store) -> None:
    node.grow(10)
    round_of(node.schedule(store))
    node.grow(110)
    index = node.snapshot()

    assert round_of(node.schedule(store)) == ""
    assert [one.snapshot_index for one in store.backups()] == [0, index]


def test_store_that_was_emptied_is_not_healthy(node: GrowingNode, store: Store) -> None:
    schedule = node.schedule(store)
    round_of(schedule)
    shutil.rmtree(store.address)
    Path(store.address).mkdir()

    assert "has lost its files" in round_of(schedule)


def test_store_that_refuses_to_delete_is_not_healthy_until_it_does(
    node: GrowingNode, store: Store, monkeypatch: pytest.MonkeyPatch
) -> None:
    def refuse(names: Iterable[str]) -> None:
        if list(names):
            raise PermissionError("this key may not delete")

    for _ in range(2):
        round_of(node.schedule(store, backup=1e-6))
    schedule = node.schedule(store, keep=1e-6)
    with monkeypatch.context() as patch:
        patch.setattr(store.files, "delete", refuse)
        with pytest.raises(DeploymentError, match="was saved, but old ones stay"):
            schedule.run_once()
        assert all("may not delete" in round_of(schedule) for _ in range(2))
    assert (len(store.backups()), schedule.is_expiry_failing) == (3, True)

    assert round_of(schedule) == ""
    assert len(store.backups()) == 2


def test_lost_files_of_log_and_backup_are_written_again(node: GrowingNode, store: Store) -> None:
    schedule = node.schedule(store)
    for last in (10, 20, 30):
        node.grow(last)
        round_of(schedule)
    store.files.delete([store.segments()[1].name, store.backups()[0].file("genesis.bin")])

    assert round_of(schedule) == ""
    assert stored_entries(store) == ENTRIES[:30]
    assert [store.is_whole(one) for one in store.backups()] == [False, True]


@pytest.mark.integration
def test_lost_entries_that_the_node_lacks_too_are_trouble_until_the_next_backup(
    node: GrowingNode, store: Store
) -> None:
    schedule = node.schedule(store)
    for last in (10, 20, 110):
        node.grow(last)
        round_of(schedule)
    node.snapshot()
    store.files.delete([store.segments()[1].name])
    schedule.log.check()

    assert "has a gap" in schedule.trouble()
    assert [round_of(schedule), round_of(schedule), len(store.backups())] == ["", "", 2]


def test_log_is_copied_once_more_at_the_end(node: GrowingNode, store: Store) -> None:
    schedule = node.schedule(store, log=3_600)
    with schedule.running():
        wait_until(lambda: not schedule.trouble(), 120)
        node.grow(10)

    wait_until(lambda: schedule.log.last_index == 10)


def test_second_program_for_one_node_is_refused(tmp_path: Path) -> None:
    with (
        work_folder(tmp_path),
        pytest.raises(DeploymentError, match="another"),
        work_folder(tmp_path),
    ):
        pass


def test_backup_is_repeated_as_soon_as_a_late_database_answers(
    node: GrowingNode, store: Store, tmp_path: Path
) -> None:
    node.grow(10)
    schedule = node.schedule(store, str(tmp_path / "late.db"))
    assert all(round_of(schedule).startswith("database: ") for _ in range(2))
    assert len(store.backups()) == 1

    open_database(tmp_path / "late.db").close()
    assert [round_of(schedule) for _ in range(2)] == ["", ""]
    _, repeated = store.backups()
    assert contents.TABLES_FILE in {one.path for one in store.manifest(repeated).files}


def test_backup_without_room_for_the_database_is_repeated_only_once(
    node: GrowingNode, store: Store, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def fail(*_: object) -> None:
        raise DatabaseError("no room")

    monkeypatch.setattr(contents, "copy_tables", fail)
    open_database(tmp_path / "large.db").close()
    node.grow(10)
    schedule = node.schedule(store, str(tmp_path / "large.db"))
    assert {round_of(schedule) for _ in range(5)} == {"backup: it lacks the database: no room"}
    assert len(store.backups()) == 2
