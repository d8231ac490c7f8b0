"""Expiry never deletes what a restore within the period needs, nor the last good backup."""

import os
from pathlib import Path

from quorumbook.cluster.runtime.parsing.written_times import written_time
from quorumbook.cluster.services.backups.expiry import expire
from quorumbook.cluster.services.backups.store import Backup, Store, ranges_of
from quorumbook.node.audit.archive import BackupFile, BackupManifest
from quorumbook.node.storage.backup import _encode
from tests.support.backups import ENTRIES

DAY = 86_400 * 10**9
START = int(written_time("2027-01-01 00:00 UTC").timestamp()) * 10**9


def daily(store: Store, days: int, *, tables_until: int = 99) -> list[Backup]:
    """Write a backup at index 10 x day for each day, and the log up to it."""
    store.create(b"genesis")
    for day in range(1, days + 1):
        store.add_segment(ENTRIES[10 * day - 10 : 10 * day])
        folder = f"backups/202701{day + 1:02}T000000.000000Z-{10 * day}"
        files = (BackupFile("web.db", 0, ""),) if day <= tables_until else ()
        manifest = BackupManifest(START + day * DAY, "", 10 * day, files)
        store.files.write(f"{folder}/journal/segment", b"")
        store.files.write(f"{folder}/manifest.json", _encode(manifest))
        written(store, f"{folder}/manifest.json", day)
        written(store, f"{folder}/journal/segment", day)
    return store.backups()


def written(store: Store, name: str, day: int) -> None:
    os.utime(Path(store.address, name), ns=(START + day * DAY,) * 2)


def indexes(store: Store) -> list[int]:
    return [one.snapshot_index for one in store.backups()]


def test_whole_period_can_still_be_restored(store: Store) -> None:
    expire(store, daily(store, 9)[-1], 3 * DAY + DAY // 2, DAY)

    assert indexes(store) == [50, 60, 70, 80, 90]
    assert ranges_of(store.segments()) == [(41, 90)]
    assert len(list(Path(store.address, "backups").iterdir())) == 5


def test_long_pause_between_two_backups_counts_as_one_period(store: Store) -> None:
    expire(store, daily(store, 9)[-1], 3 * DAY, DAY // 2)

    assert indexes(store) == [30, 40, 50, 60, 70, 80, 90]


def test_backup_that_passed_a_trial_last_stays_with_its_log(store: Store) -> None:
    backups = daily(store, 9)
    store.note_trial(backups[0])
    store.note_trial(backups[2])
    expire(store, backups[-1], 1, DAY)

    assert indexes(store) == [30, 80, 90]
    assert ranges_of(store.segments()) == [(21, 90)]
    assert list(store.trials()) == [backups[2].folder]


def test_last_backup_with_the_database_stays(store: Store) -> None:
    expire(store, daily(store, 5, tables_until=2)[-1], 1, DAY)

    assert indexes(store) == [20, 40, 50]


def test_only_backup_and_newest_log_stay_however_short_the_period(store: Store) -> None:
    expire(store, daily(store, 1)[-1], 0, DAY)

    assert (indexes(store), ranges_of(store.segments())) == ([10], [(1, 10)])


def test_interrupted_upload_is_deleted_but_not_one_under_way(store: Store) -> None:
    backups = daily(store, 5)
    for name, day in (
        ("backups/20270102T120000.000000Z-15/state.lmdb", 1),
        ("backups/20270106T000001.000000Z-50/state.lmdb", 5),
    ):
        store.files.write(name, b"part")
        written(store, name, day)
    expire(store, backups[-1], 99 * DAY, DAY)

    assert [one.parent.name for one in Path(store.address).rglob("state.lmdb")] == [
        "20270106T000001.000000Z-50"
    ]
    assert store.backups() == backups
