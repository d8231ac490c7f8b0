"""A restore believes the replicas' statements, and not the node that has written the backups."""

import shutil
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest
from nacl.signing import SigningKey

from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.service.backup_progress import read_progress
from quorumbook.cluster.services.backups.statements import StatementCopy, statement_files
from quorumbook.cluster.services.backups.store import open_store
from quorumbook.node.audit.past_state import JournalEntry, PastState
from quorumbook.node.confirmation import restores
from quorumbook.node.confirmation.replica_keys import ReplicaKey, encode_replica_keys
from quorumbook.node.confirmation.saved import FILE, Saved, encode_saved
from quorumbook.node.confirmation.statement import Point, sign_statement, snapshot_hash
from quorumbook.node.domain.terms import Role
from quorumbook.node.storage.data_directory import genesis_hash
from quorumbook.node.storage.snapshot_file import read_meta
from tests.support import backups
from tests.support.backups import GrowingNode, backup_command, flip_bit, round_of
from tests.support.commands import basic as commands
from tests.support.node.data_directories import GENESIS, NO_OP, OPERATOR, REGULAR
from tests.support.waiting import wait_until

pytestmark = pytest.mark.integration

KEYS = [SigningKey(bytes([number]) * 32) for number in (1, 2, 3)]
PUBLIC = [bytes(key.verify_key) for key in KEYS]
Log = list[tuple[bytes, int, int]]


def log_of(forged_from: int = 100) -> Log:
    """Return 60 entries: a login, three replica keys, and deposits that a thief makes larger."""
    sent: list[commands.Command] = [commands.KeyGrant(key, Role.REPLICA) for key in PUBLIC]
    sent.append(commands.AccountOpen(b"a" * 20, b"a" * 32, 1))
    sent += [commands.Deposit(1, 1 + (index >= forged_from), index) for index in range(7, 61)]
    records = [commands.record(0, commands.SessionOpen(OPERATOR).frame(0))]
    records += [commands.record(1, one.frame(at)) for at, one in enumerate(sent, 1)]
    groups = (commands.group([one], index * 10**6) for index, one in enumerate(records, 2))
    return [(NO_OP, 1, 1), *((REGULAR + one, index, 1) for index, one in enumerate(groups, 2))]


def point(index: int) -> Point:
    state = PastState(GENESIS.encode())
    for data, number, term in log_of()[:index]:
        state.apply(JournalEntry(number, term, data[0], data[1:]))
    return Point(index, state.chain_digest)


def state(node: GrowingNode, *indexes: int, snapshots: tuple[bytes, ...] = ()) -> None:
    """Give the node a statement of each replica about the true log."""
    signed = tuple(
        sign_statement(key, genesis_hash(GENESIS), point(index), snapshots)
        for key, index in zip(KEYS, indexes, strict=False)
    )
    replicas = tuple(ReplicaKey(key, 0, counts=True) for key in PUBLIC)
    (node.folder / FILE).write_bytes(encode_saved(Saved(replicas=replicas, statements=signed)))


def take_snapshot(node: GrowingNode) -> bytes:
    node.snapshot()
    meta = read_meta(node.folder / "state.lmdb")
    assert meta is not None
    return snapshot_hash(meta)


@pytest.fixture
def folder(node: GrowingNode, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Return a folder with the keys, and a store with a snapshot at 20 and the log to 30."""
    monkeypatch.setattr(backups, "LOG", log_of())
    (node.folder.parent / "replicas.txt").write_bytes(encode_replica_keys(PUBLIC))
    node.grow(20)
    snapshots = (take_snapshot(node),)
    node.grow(30)
    state(node, 30, 28, 25, snapshots=snapshots)
    back_up(node)
    return node.folder.parent


def back_up(node: GrowingNode) -> None:
    node.schedule(open_store(str(node.folder.parent / "store"))).run_once()


def restore(folder: Path, *words: object, code: int = 0) -> Any:
    shutil.rmtree(folder / "new", ignore_errors=True)
    keys = ("--replicas", folder / "replicas.txt")
    return backup_command("restore", folder / "store", folder / "new", *keys, *words, code=code)


def test_restore_ends_at_the_entry_that_all_three_have_stated(folder: Path) -> None:
    result = restore(folder, "--confirmed")
    assert (result["log_index"], result["confirmed_index"]) == (25, 25)
    assert result["chain_digest"] == point(25).digest.hex()

    result = restore(folder, "--latest")
    assert (result["log_index"], result["left_out"]) == (25, {"first": 26, "last": 30})

    result = restore(folder, "--to-index", 30)
    assert (result["log_index"], result["confirmed_index"]) == (30, 25)


def test_statements_from_before_a_restore_confirm_no_later_one(folder: Path) -> None:
    restore(folder, "--to-index", 22)
    number = restores.read_restore(folder / "new" / "node-1" / restores.FILE)
    (folder / "replicas.txt").write_bytes(encode_replica_keys(PUBLIC, number))
    restore(folder, "--confirmed", code=1)
    assert not (folder / "new" / "node-1").exists()


def test_forged_log_and_snapshot_are_left_out(
    folder: Path, node: GrowingNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(backups, "LOG", log_of(forged_from=36))
    node.grow(35)
    state(node, 35, 35, 35)
    back_up(node)
    node.grow(50)
    node.schedule(open_store(str(folder / "store"))).log.copy()
    state(node, 50, snapshots=(take_snapshot(node),))  # Only the thief states that snapshot.
    back_up(node)
    state(node, 50, 50, 50)
    back_up(node)

    result = restore(folder, "--confirmed")

    assert (result["log_index"], result["chain_digest"]) == (35, point(35).digest.hex())


@pytest.mark.parametrize("replicas", [1, 2])
def test_log_that_two_replicas_contradict_is_refused(
    folder: Path, node: GrowingNode, monkeypatch: pytest.MonkeyPatch, replicas: int
) -> None:
    monkeypatch.setattr(backups, "LOG", log_of(forged_from=36))
    node.grow(50)
    state(node, *(50, 48)[:replicas])
    back_up(node)
    for words in (["--to-index", 50], ["--to-index", 40]):
        output = restore(folder, *words, code=replicas - 1)
        assert ("FORGED" in output) == (replicas == 2) != (folder / "new").exists()
    assert restore(folder, "--latest")["chain_digest"] == point(25).digest.hex()
    assert restore(folder, "--to-index", 27)["chain_digest"] == point(27).digest.hex()
    assert backup_command("try", folder / "store", "--data", folder)["recorded"] == (replicas == 1)


def test_log_that_ends_before_all_statements_is_refused(
    node: GrowingNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    folder = node.folder.parent
    monkeypatch.setattr(backups, "LOG", log_of(forged_from=10))
    (folder / "replicas.txt").write_bytes(encode_replica_keys(PUBLIC))
    node.grow(49)
    back_up(node)
    state(node, 50, 50, 50)
    StatementCopy(node.folder, open_store(str(folder / "store"))).copy(49)
    assert "confirm no entry" in restore(folder, "--latest", code=1)


def test_other_keys_confirm_nothing(folder: Path) -> None:
    (folder / "replicas.txt").write_bytes(encode_replica_keys([PUBLIC[0], b"x" * 32, b"y" * 32]))
    assert "FORGED" in restore(folder, "--confirmed", code=1)
    assert not (folder / "new").exists()


def test_damaged_statements_confirm_nothing(folder: Path) -> None:
    for file in (folder / "store" / "statements").iterdir():
        flip_bit(file)
    restore(folder, "--confirmed", code=1)


def test_wrong_or_missing_list_of_keys_is_named(folder: Path) -> None:
    (folder / "replicas.txt").write_text("# keys\n12ab\n")
    assert "line 2 is not a public key" in restore(folder, "--confirmed", code=1)
    words = ("restore", folder / "store", folder / "new", "--confirmed")
    assert "needs --replicas" in backup_command(*words, code=2)


def test_settlers_wait_until_the_store_confirms_an_entry(folder: Path, node: GrowingNode) -> None:
    schedule = node.schedule(open_store(str(folder / "store")))

    def reported() -> int:
        round_of(schedule)
        progress = read_progress(node.folder.with_suffix(".work"))
        assert progress is not None
        return progress.log_index

    assert reported() == 25
    state(node, 40, 40, 38)
    assert reported() == 25
    node.grow(45)
    assert reported() == 38


def test_single_backup_waits_for_the_entries_that_its_statements_name(
    node: GrowingNode, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """On a busy node, statements are ahead of the commit index in the journal."""
    monkeypatch.setattr(backups, "LOG", log_of())
    (node.folder.parent / "replicas.txt").write_bytes(encode_replica_keys(PUBLIC))
    node.grow(20)
    state(node, 40, 40, 40, snapshots=(take_snapshot(node),))
    node.grow(30)
    store = open_store(str(tmp_path / "store"))

    with ThreadPoolExecutor() as beside:
        backup = beside.submit(node.schedule(store).run_once)
        wait_until(lambda: backup.done() or (tmp_path / "store" / "statements").exists())
        node.grow(40)
        backup.result()

    keys = ("--replicas", node.folder.parent / "replicas.txt")
    assert backup_command("try", tmp_path / "store", *keys)["confirmed_index"] == 40


def test_single_backup_fails_without_the_entries_that_its_statements_name(
    folder: Path, node: GrowingNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("quorumbook.cluster.services.backups.schedule._STATED_SECONDS", 0)
    state(node, 40, 40, 40)
    with pytest.raises(DeploymentError, match=r"ends at entry 30, .* name entry 40"):
        back_up(node)
    assert restore(folder, "--confirmed")["log_index"] == 25


def test_node_without_statements_adds_nothing(node: GrowingNode, tmp_path: Path) -> None:
    store = open_store(str(tmp_path))
    copy = StatementCopy(node.folder, store)
    copy.copy(10)
    assert (copy.confirmed_index, statement_files(store)) == (None, [])


def test_trial_says_how_far_the_log_is_confirmed_and_fails_without_statements(folder: Path) -> None:
    words = ("try", folder / "store", "--data", folder)
    result = backup_command(*words)
    assert (result["confirmed_index"], result["recorded"]) == (25, True)

    shutil.rmtree(folder / "store" / "statements")
    assert "FORGED" in backup_command(*words, code=1)


def test_trial_fails_if_other_keys_have_stated_the_log(folder: Path) -> None:
    (folder / "other.txt").write_bytes(encode_replica_keys([PUBLIC[0], b"x" * 32, b"y" * 32]))
    words = ("try", folder / "store", "--replicas", folder / "other.txt")
    assert "FORGED" in backup_command(*words, code=1)


def test_trial_of_a_backup_that_the_replicas_have_not_confirmed_does_not_count(
    folder: Path, node: GrowingNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(backups, "LOG", log_of(forged_from=36))
    store = open_store(str(folder / "store"))
    node.grow(50)
    node.schedule(store).log.copy()
    state(node, 50, 50, 50, snapshots=(take_snapshot(node),))  # They have another entry there.
    back_up(node)
    assert store.backups()[-1].snapshot_index == 50

    result = backup_command("try", folder / "store", "--data", folder)

    assert (result["confirmed_index"], result["recorded"]) == (25, False)
    assert not store.trials()
