"""A clock that is or was wrong stops no backup, expires none, and does not choose the newest."""

import os
import time
from collections.abc import Callable
from contextlib import closing
from pathlib import Path

import pytest

from quorumbook.client.history.database import open_database
from quorumbook.cluster.services.backups.database_restore import restore_tables
from quorumbook.cluster.services.backups.restore_point import RestorePoint
from quorumbook.cluster.services.backups.store import Store
from quorumbook.cluster.services.web.users.login.tables import KEYS
from tests.cluster.services.backups.test_web_tables import add_key, valid
from tests.support.backups import GrowingNode, backup_command, round_of

YEAR = 365 * 86_400
SetClock = Callable[[int], None]
both_ways = pytest.mark.parametrize("seconds", [YEAR, -YEAR])


@pytest.fixture
def set_clock(monkeypatch: pytest.MonkeyPatch) -> SetClock:
    """Return a function that puts this process's clock ahead by some seconds."""
    real = time.time_ns

    def move(seconds: int) -> None:
        monkeypatch.setattr(time, "time_ns", lambda: real() + seconds * 10**9)
        monkeypatch.setattr(time, "time", lambda: real() / 1e9 + seconds)

    return move


@both_ways
@pytest.mark.integration
def test_one_new_backup_follows_a_wrong_date_and_is_the_newest(
    node: GrowingNode, store: Store, set_clock: SetClock, seconds: int
) -> None:
    node.grow(10)
    for offset in (0, seconds, 0, 0):
        set_clock(offset)
        assert round_of(node.schedule(store)) == ""

    *_, wrong, newest = listed = backup_command("list", store.address)["backups"]
    assert len(listed) == 3
    assert round((wrong["created_ns"] - newest["created_ns"]) / 1e9 / YEAR) == seconds // YEAR
    assert backup_command("try", store.address)["backup"] == newest["address"]


@both_ways
def test_jump_while_running_and_backups_of_a_machine_with_another_time_change_nothing(
    node: GrowingNode, store: Store, set_clock: SetClock, seconds: int
) -> None:
    schedule = node.schedule(store)
    round_of(schedule)
    set_clock(seconds)
    assert schedule.trouble() == round_of(schedule) == ""
    assert len(store.backups()) == 1

    node.schedule(store).run_once()
    set_clock(0)
    assert round_of(schedule) == ""
    assert len(store.backups()) == 2


@both_ways
def test_jump_expires_nothing(
    node: GrowingNode, store: Store, set_clock: SetClock, seconds: int
) -> None:
    for offset in (0, 0, seconds, seconds, 0):
        set_clock(offset)
        node.schedule(store, keep=3_600).run_once()

    assert len(store.backups()) == 5


def test_trial_with_a_date_in_the_future_does_not_hide_that_none_follows(
    node: GrowingNode, store: Store, set_clock: SetClock
) -> None:
    node.schedule(store).run_once()
    store.note_trial(store.backups()[0])
    os.utime(next(Path(store.address, "trials").iterdir()), (time.time() + YEAR,) * 2)
    set_clock(3_600)
    schedule = node.schedule(store)
    round_of(schedule)

    assert schedule.untried_seconds >= 3_600


@both_ways
def test_last_copy_of_the_database_is_kept_and_restored(
    node: GrowingNode, store: Store, tmp_path: Path, set_clock: SetClock, seconds: int
) -> None:
    with closing(open_database(tmp_path / "old")) as old:
        for number, offset in enumerate((0, seconds, seconds, seconds, 0, -YEAR)):
            set_clock(offset)
            add_key(old, str(number), 10)
            assert round_of(node.schedule(store, str(tmp_path / "old"))) == ""

    with closing(open_database(tmp_path / "new")) as new:
        restore_tables(store, new, None, tmp_path, print)
        assert valid(new) == set("012345")


def test_copy_that_an_earlier_version_dated_in_the_future_revives_no_key(
    node: GrowingNode, store: Store, tmp_path: Path
) -> None:
    with closing(open_database(tmp_path / "old")) as old:
        add_key(old, "stolen", 10)
        round_of(node.schedule(store, str(tmp_path / "old")))
        first = Path(store.address, store.tables_copies()[0].name)
        with old.transaction() as transaction:
            KEYS.end(transaction, ["stolen"], 20)
        round_of(node.schedule(store, str(tmp_path / "old")))
    first.rename(first.with_name(f"2200{first.name[4:]}"))

    with closing(open_database(tmp_path / "new")) as new:
        assert restore_tables(store, new, None, tmp_path, print).keys == (0, 1)


def test_key_from_after_the_point_is_revoked_though_the_restoring_clock_is_behind(
    node: GrowingNode, store: Store, tmp_path: Path
) -> None:
    with closing(open_database(tmp_path / "old")) as old:
        add_key(old, "early", 10)
        add_key(old, "late", 110)
    node.schedule(store, str(tmp_path / "old")).run_once()
    point = RestorePoint("", "", 1, 0, 100 * 10**6, 1, "", "", "")

    with closing(open_database(tmp_path / "new")) as new:
        assert restore_tables(store, new, point, tmp_path, print).later_keys == 1
        assert valid(new) == {"early"}
