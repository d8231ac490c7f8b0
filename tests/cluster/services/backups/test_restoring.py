"""A new cluster has exactly the state of the point that was asked for, or is not made."""

import json
import shutil
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from quorumbook.cluster.cli.commands.options.replica_options import verdict, why_keys_are_needed
from quorumbook.cluster.runtime.local.deployment import Plan, create_deployment
from quorumbook.cluster.services.backups.files import StoreError
from quorumbook.cluster.services.backups.restoring import read_secrets, require_same_server_key
from quorumbook.cluster.services.backups.store import open_store
from quorumbook.node.audit.directory import read_journal
from quorumbook.node.audit.log_tail import LogTail
from quorumbook.node.audit.past_state import PastState, snapshot_digests, stamp_of
from tests.support.backups import (
    ENTRIES,
    GrowingNode,
    backup_command,
    digests_at,
    flip_bit,
    halted_digests_at,
)
from tests.support.node.data_directories import GENESIS

pytestmark = pytest.mark.integration


@pytest.fixture(scope="module")
def written(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a store with backups at 40 and 80, the log to 110, and 10 entries not committed."""
    folder = tmp_path_factory.mktemp("written")
    node = GrowingNode(folder / "node")
    schedule = node.schedule(open_store(str(folder / "store")))
    for last in (40, 80):
        node.grow(last)
        schedule.log.copy()
        assert node.snapshot() == last
        node.grow(last + 5, commit=last + 2)
        schedule.run_once()
    node.grow(100)
    schedule.log.copy()
    node.grow(120, commit=110)
    schedule.log.copy()
    node.journal.close()
    return folder / "store"


@pytest.fixture
def source(written: Path, tmp_path: Path) -> Path:
    return Path(shutil.copytree(written, tmp_path / "store"))


def restored(source: Path, *words: object) -> Any:
    """Restore beside `source`; check the snapshots against an auditor's replay, and return all."""
    target = source.parent / "new"
    result = backup_command("restore", source, target, *words)
    for number in (1, 2, 3):
        assert snapshot_digests(target / f"node-{number}") == halted_digests_at(result["log_index"])
    return result


def refused(source: Path, *words: object, code: int = 1) -> Any:
    text = backup_command("restore", source, source.parent / "new", *words, code=code)
    assert not (source.parent / "new").exists()
    return text


@pytest.mark.parametrize(
    ("name", "text"), [("exchange.toml", 'kind = "real"'), ("replicas.txt", "")]
)
def test_own_folder_and_not_the_store_says_whether_latest_needs_replica_keys(
    source: Path, name: str, text: str
) -> None:
    (own := source.parent / "own").mkdir()
    (own / name).write_text(text)

    assert "give --replicas" in refused(source, "--latest", "--data", own)
    assert restored(source, "--to-index", 110, "--data", own)["confirmed_index"] is None


@pytest.mark.parametrize(("chain_id", "is_refused"), [(42_161, True), (31_337, False)])
def test_latest_needs_replica_keys_for_a_vault_with_real_money(
    source: Path, monkeypatch: pytest.MonkeyPatch, chain_id: int, *, is_refused: bool
) -> None:
    monkeypatch.setattr(PastState, "vault", SimpleNamespace(chain_id=chain_id))
    state = PastState(GENESIS.encode())

    assert bool(why_keys_are_needed(state, source)) == is_refused
    assert "NOT CONFIRMED" in verdict(state, [], None)[0]


def test_latest_has_all_committed_entries_and_no_other(source: Path) -> None:
    result = restored(source, "--latest")
    node = source.parent / "new" / "node-1"

    assert (result["log_index"], result["cut_ns"]) == (110, 0)
    assert (node / "genesis.bin").read_bytes() == GENESIS.encode()
    assert read_journal(node / "journal")[0].base_index == 110
    assert not (node / "fresh").exists()
    assert not (node.parent / "operator.key").exists()


@pytest.mark.parametrize("index", [20, 80])
def test_index_before_the_first_backup_or_at_a_snapshot_is_reached(
    source: Path, index: int
) -> None:
    result = restored(source, "--to-index", index)

    assert result["log_index"] == index
    assert result["cut_ns"] == next(filter(None, map(stamp_of, ENTRIES[index:])))


def test_time_between_two_backups_is_reached(source: Path) -> None:
    assert restored(source, "--to-time", "1970-01-01 01:00:00.0605+01:00")["log_index"] == 60


def test_single_backup_makes_a_cluster_without_its_uncommitted_entries(source: Path) -> None:
    backup = max((source / "backups").iterdir())
    assert read_journal(backup / "journal")[0].last_index == 85

    assert restored(backup.rename(source.parent / "one"), "--latest")["log_index"] == 82


def test_damaged_newest_backup_fails_the_trial_and_a_restore_takes_the_one_before(
    source: Path,
) -> None:
    flip_bit(max(source.glob("backups/*/state.lmdb")))

    assert "state.lmdb differs" in backup_command("try", source, code=1)
    assert "state.lmdb differs" in backup_command("verify", source, code=1)
    assert not (source / "trials").exists()
    assert restored(source, "--latest")["log_index"] == 110


@pytest.mark.parametrize("is_missing", [False, True])
def test_gap_in_the_log_is_refused_with_the_last_index_that_can_be_restored(
    source: Path, is_missing: bool
) -> None:
    segment = open_store(str(source)).segments()[-2]
    assert segment.first > 82
    (Path.unlink if is_missing else flip_bit)(source / segment.name)

    assert f"`--to-index {segment.first - 1}` restores" in refused(source, "--latest")


@pytest.mark.parametrize(("index", "is_needed"), [(50, False), (90, True)])
def test_verify_names_a_gap(source: Path, index: int, is_needed: bool) -> None:
    backup_command("verify", source)
    (lost,) = (one for one in open_store(str(source)).segments() if one.first <= index <= one.last)
    (source / lost.name).unlink()
    text = backup_command("verify", source, code=1)

    assert f"entries {lost.first} to {lost.last} are missing" in text
    assert ("does not need them" not in text) == is_needed


def test_log_of_another_cluster_is_not_joined_to_a_backup(source: Path) -> None:
    open_store(str(source)).add_segment([ENTRIES[80]._replace(payload=ENTRIES[70].payload)])

    assert "two clusters have written" in refused(source, "--latest")


def test_point_outside_of_the_store_is_refused(source: Path) -> None:
    assert "ends before that point, with index 110" in refused(source, "--to-time", "5 min ago")
    min((source / "log").iterdir()).unlink()
    assert "before the oldest snapshot" in refused(source, "--to-index", 20)


@pytest.mark.parametrize(
    ("words", "reason"),
    [
        (("--to-time", "2027-01-31 14:00"), "has no time zone"),
        (("--to-time", "03/04/2027 14:00 UTC"), "which is the day"),
        (("--to-time", "a while ago"), "is not a duration"),
        (("--latest", "--to-index", "5"), "choose one"),
        (("--secrets", "."), "needs --latest"),
    ],
)
def test_unclear_point_is_a_usage_error(source: Path, words: tuple[str, ...], reason: str) -> None:
    assert reason in refused(source, *words, code=2)


def test_without_a_point_one_node_is_restored_with_its_votes(source: Path) -> None:
    assert "has many backups" in refused(source)
    backup_command("restore", max((source / "backups").iterdir()), source.parent / "new")
    journal, _ = read_journal(source.parent / "new" / "journal")

    assert (journal.vote, journal.last_index) == (1, 85)
    assert not (source.parent / "new" / "secrets.txt").exists()


def test_prepared_cluster_gets_old_keys_but_not_those_of_the_old_nodes_nor_the_old_store(
    source: Path, tmp_path: Path
) -> None:
    old = create_deployment(tmp_path / "safe", Plan(3, 7_000, "dev")).root
    new = create_deployment(tmp_path / "new", Plan(5, 7_000, "dev")).root
    own_key = (new / "node-1" / "cluster.key").read_bytes()

    assert restored(source, "--latest", "--secrets", old)["nodes"] == 5
    assert (new / "operator.key").read_bytes() == (old / "operator.key").read_bytes()
    assert (new / "node-1" / "cluster.key").read_bytes() == own_key
    assert json.loads((new / "restored.json").read_text())["log_index"] == 110
    assert "has run" in backup_command("restore", source, new, "--latest", code=1)
    node = GrowingNode(new / "node-5")
    node.journal.close()
    assert LogTail(node.folder).read() == []
    with pytest.raises(StoreError, match="was restored from"):
        node.log_copy(open_store(str(source))).copy()


def test_folder_above_the_copy_with_the_secrets_is_refused(source: Path, tmp_path: Path) -> None:
    create_deployment(tmp_path / "safe" / "exchange", Plan(3, 7_000, "dev"))

    assert "safe/exchange" in refused(source, "--latest", "--secrets", tmp_path / "safe")


def test_machines_that_were_created_without_the_old_secrets_are_refused(
    source: Path, tmp_path: Path
) -> None:
    safe = tmp_path / "safe"
    keys = {"safe/web": "ab", "wrong/machines/a/data/web": "cd", "right/machines/a/data/web": "ab"}
    for folder, key in keys.items():  # As `create --url` of 0.8.0 writes them.
        (tmp_path / folder).mkdir(parents=True)
        (tmp_path / folder / "server.key").write_text(key * 32)
    point = ("--latest", "--secrets", safe)

    assert "new server.key" in backup_command("restore", source, tmp_path / "wrong", *point, code=1)
    require_same_server_key(tmp_path / "right", read_secrets(safe))


def test_trial_compares_the_log_with_the_newest_snapshot(source: Path) -> None:
    result = backup_command("try", source)
    listed = backup_command("list", source)

    assert (result["compared_from_index"], result["log_index"]) == (40, 110)
    assert result["state_digest"] == digests_at(110).state.hex()
    assert [bool(one["tried_ns"]) for one in listed["backups"]] == [False, True]
    assert listed["log"] == [[1, 110]]


def test_trial_fails_if_the_log_leads_to_other_digests(source: Path) -> None:
    store = open_store(str(source))
    segment = next(one for one in store.segments() if one.first > 41)
    *others, middle, before, last = store.entries_in(segment)
    store.add_segment([*others, middle._replace(kind=0, payload=ENTRIES[19].payload), before, last])

    assert "the log from index 40 leads to the state digest" in backup_command(
        "try", source, code=1
    )
