"""Whoever can write to the backups' store does not decide who owns the money after a restore."""

import json
import shutil
from collections.abc import Callable
from pathlib import Path
from typing import Final

import pytest
from click.testing import CliRunner

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.runtime.local.deployment import Plan, create_deployment
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.service.backup_progress import read_progress
from quorumbook.cluster.services.backups.backup_key import VARIABLE, BackupKey, key_in, write_key
from quorumbook.cluster.services.backups.expiry import expire_tables_copies
from quorumbook.cluster.services.backups.files import ForgedFileError, StoreError
from quorumbook.cluster.services.backups.store import Store, open_store
from quorumbook.node.audit.past_state import snapshot_digests
from tests.support.backups import (
    ENTRIES,
    GrowingNode,
    backup_command,
    digests_at,
    halted_digests_at,
    round_of,
    stored_entries,
)

pytestmark = pytest.mark.integration
KEY: Final = BackupKey.of_secret(bytes(range(32)), encrypts=False)
THIEFS: Final = BackupKey.of_secret(bytes(32), encrypts=False)
READER: Final = {VARIABLE: KEY.for_reading().line}
NEXT: Final = f"log/{61:020}-{70:020}"


def fill(folder: Path, key: BackupKey | None, last: int = 60) -> Path:
    """Return a store with a backup at 40, and the log in files that end at 40, 50, 60 and so on."""
    node = GrowingNode(folder / "node")
    schedule = node.schedule(open_store(str(folder / "store"), key))
    node.grow(40)
    schedule.log.copy()
    node.snapshot()
    schedule.run_once()
    for index in range(50, last + 1, 10):
        node.grow(index)
        schedule.log.copy()
    node.journal.close()
    return folder / "store"


@pytest.fixture(scope="module")
def stores(tmp_path_factory: pytest.TempPathFactory) -> dict[str, Path]:
    """Return the genuine store, and three with ten more entries that a thief may have."""
    kinds = {"genuine": (KEY, 60), "unsigned": (None, 70), "thiefs": (THIEFS, 70)}
    kinds["earlier"] = (KEY, 70)  # As before a restore that has undone those entries.
    return {name: fill(tmp_path_factory.mktemp(name), *kind) for name, kind in kinds.items()}


@pytest.fixture
def source(stores: dict[str, Path], tmp_path: Path) -> Path:
    return Path(shutil.copytree(stores["genuine"], tmp_path / "store"))


def refused(source: Path, *words: object, env: dict[str, str] = READER) -> str:
    target = source.parent / "new"
    text: str = backup_command("restore", source, target, *words, code=1, env=env)
    assert not (target / "node-1").exists()
    assert not (target / "genesis.bin").exists()
    return text


@pytest.mark.slow
@pytest.mark.parametrize("origin", ["unsigned", "thiefs", "earlier"])
def test_appended_entries_fail_the_trial_and_never_run(
    source: Path, stores: dict[str, Path], origin: str
) -> None:
    shutil.copy(stores[origin] / NEXT, source / NEXT)

    for command in ("try", "verify"):
        assert f"{NEXT} is forged" in backup_command(command, source, code=1, env=READER)
    assert "`--to-index 60` restores" in refused(source, "--latest")
    assert f"{NEXT} is forged" in refused(source, "--to-index", 65)
    new = source.parent / "new"
    assert backup_command("restore", source, new, "--to-index", 60, env=READER)["verified"]
    assert snapshot_digests(new / "node-1") == halted_digests_at(60)


@pytest.mark.slow
def test_forged_file_fails_the_trial_also_when_genuine_entries_have_followed(
    source: Path, stores: dict[str, Path]
) -> None:
    shutil.copy(stores["thiefs"] / NEXT, source / NEXT)
    open_store(str(source), KEY).add_segment(ENTRIES[60:80])

    assert "is forged" in backup_command("try", source, code=1, env=READER)
    point = backup_command("restore", source, source.parent / "new", "--latest", env=READER)
    assert point["chain_digest"] == digests_at(80).chain.hex()


@pytest.mark.parametrize("origin", ["unsigned", "thiefs"])
@pytest.mark.parametrize("has_identity", [True, False])
def test_replaced_store_does_not_pass_as_an_old_one(
    tmp_path: Path, stores: dict[str, Path], origin: str, *, has_identity: bool
) -> None:
    source = Path(shutil.copytree(stores[origin], tmp_path / "store"))
    if not has_identity:
        (source / "store.json").unlink()
    safe = create_deployment(tmp_path / "safe", Plan(3, 7_000, "dev")).root
    write_key(safe / "backup.key", KEY)

    assert "FORGED" in refused(source, "--latest", "--secrets", safe, env={})
    assert "FORGED" in refused(next((source / "backups").iterdir()))
    for command in ("try", "verify", "list", "restore-database"):
        assert "FORGED" in backup_command(command, source, "--data", safe, code=1)


@pytest.mark.parametrize(
    ("origin", "env", "options"),
    [
        ("unsigned", {}, []),
        ("unsigned", READER, ["--unverified"]),
        ("earlier", {}, ["--unverified"]),
    ],
    ids=["older exchange", "older than the key", "lost key"],
)
def test_backups_that_cannot_be_verified_restore_with_a_warning(
    tmp_path: Path, stores: dict[str, Path], origin: str, env: dict[str, str], options: list[str]
) -> None:
    words = ["backup", "restore", str(stores[origin]), str(tmp_path / "new"), "--latest", "--json"]
    result = CliRunner().invoke(app, [*words, *options], env=env)

    assert "warning: NOT VERIFIED" in result.stderr
    point = json.loads(result.stdout)
    assert (point["log_index"], point["verified"]) == (70, False)


@pytest.mark.slow
def test_older_exchange_is_restored_into_a_folder_that_has_a_new_key(
    tmp_path: Path, stores: dict[str, Path]
) -> None:
    safe, new = (create_deployment(tmp_path / one, Plan(3, 7_000, "dev")).root for one in "ab")
    write_key(new / "backup.key", KEY)
    words = (stores["unsigned"], new, "--latest", "--secrets", safe, "--data", new)

    assert backup_command("restore", *words)["verified"] is False
    assert key_in(new) == KEY


@pytest.mark.slow
def test_restored_cluster_remembers_the_key_and_keeps_its_encryption(
    tmp_path: Path, stores: dict[str, Path]
) -> None:
    safe, new = (create_deployment(tmp_path / one, Plan(3, 7_000, "dev")).root for one in "ab")
    encrypting = BackupKey.of_secret(KEY.secret, encrypts=True)
    write_key(safe / "backup.key", KEY)
    write_key(new / "backup.key", encrypting)
    backup_command("restore", stores["genuine"], new, "--latest", "--secrets", safe)

    assert key_in(new) == encrypting
    (new / "backup.key").unlink()  # As on most machines.
    assert "FORGED" in backup_command("restore-database", stores["unsigned"], "--data", new, code=1)


def test_name_with_an_impossible_time_stops_no_listing(source: Path) -> None:
    store, name = open_store(str(source), KEY), "backups/99999999T999999.999999Z-99/manifest.json"
    store.files.write(name, b"")

    assert store.newest_snapshot_index() == 40
    assert f"{name} is forged" in backup_command("verify", source, code=1, env=READER)


def test_restore_of_a_signed_store_asks_for_its_key(source: Path) -> None:
    assert f"backup key {KEY.name}: give --backup-key" in refused(source, "--latest", env={})
    assert backup_command("verify", source)["verified"] is False
    assert backup_command("verify", source, env=READER)["verified"] is True


def test_changed_genesis_is_refused(source: Path) -> None:
    identity = json.loads((source / "store.json").read_text())
    (source / "store.json").write_text(json.dumps({**identity, "genesis": "AAAA"}))

    with pytest.raises(ForgedFileError, match=r"store\.json"):
        open_store(str(source), KEY).identity()


def test_genuine_files_count_only_under_their_own_names(source: Path) -> None:
    store = open_store(str(source), KEY)
    (source / "tables").write_bytes(b"before a key was revoked")
    store.add_tables_copy(source / "tables", 10**18)
    (copy,), (backup,) = store.tables_copies(), store.backups()
    shutil.copy(source / copy.name, source / ("database/2999" + copy.name[13:]))
    shutil.copytree(source / backup.folder, source / ("backups/2999" + backup.folder[12:]))
    shutil.copy(source / store.segments()[-1].name, source / NEXT)

    store.check(copy.name, copy.blake3)
    with pytest.raises(ForgedFileError, match="database/2999"):
        store.check(store.tables_copies()[-1].name, copy.blake3)
    with pytest.raises(ForgedFileError, match="backups/2999"):
        store.manifest(store.backups()[-1])
    with pytest.raises(ForgedFileError, match=NEXT):
        store.entries_in(store.segments()[-1])


@pytest.mark.parametrize("origin", ["unsigned", "thiefs", "earlier"])
def test_backup_from_elsewhere_is_refused(
    source: Path, stores: dict[str, Path], origin: str
) -> None:
    shutil.rmtree(source / "backups")
    shutil.copytree(stores[origin] / "backups", source / "backups")
    store = open_store(str(source), KEY)

    with pytest.raises(ForgedFileError):
        store.fetch_backup(store.backups()[0], source.parent / "fetched")


def test_store_without_its_identity_is_still_verified(
    source: Path, stores: dict[str, Path]
) -> None:
    (source / "store.json").unlink()
    shutil.copy(stores["earlier"] / NEXT, source / NEXT)
    store = open_store(str(source), KEY.for_reading())

    assert store.entries_in(store.segments()[-2]) == ENTRIES[50:60]
    with pytest.raises(ForgedFileError):
        store.entries_in(store.segments()[-1])


def test_forged_copies_of_the_tables_do_not_expire_the_genuine_one(source: Path) -> None:
    store, file = open_store(str(source), KEY), source.parent / "tables"
    file.write_bytes(b"rows")
    store.add_tables_copy(file, 0)
    (genuine,) = store.tables_copies()
    for _ in range(3):
        open_store(str(source)).add_tables_copy(file, 0)
    expire_tables_copies(store)

    assert genuine in store.tables_copies()


def test_key_of_the_trial_cannot_sign(source: Path) -> None:
    with pytest.raises(DeploymentError, match="only reads"):
        open_store(str(source), KEY.for_reading()).add_segment(ENTRIES[60:70])


@pytest.mark.parametrize(
    ("origin", "key", "reason"),
    [
        ("unsigned", KEY, "is not signed, so the backup key .* needs a new folder"),
        ("thiefs", KEY, f"is signed with the key {THIEFS.name}"),
        ("genuine", None, "copy that backup.key"),
    ],
)
def test_program_writes_only_to_a_store_of_its_own_key(
    node: GrowingNode, stores: dict[str, Path], origin: str, key: BackupKey | None, reason: str
) -> None:
    node.grow(80)

    with pytest.raises(StoreError, match=reason):
        node.log_copy(open_store(str(stores[origin]), key)).copy()


def test_files_of_two_programs_that_create_a_store_at_once_all_count(
    node: GrowingNode, tmp_path: Path
) -> None:
    other, address = GrowingNode(tmp_path / "other"), str(tmp_path / "store")
    node.grow(20)
    other.grow(30)
    other.journal.close()
    node.log_copy(open_store(address, KEY)).copy()
    (tmp_path / "store").rename(tmp_path / "unseen")
    other.log_copy(open_store(address, KEY)).copy()
    shutil.copytree(tmp_path / "unseen/log", tmp_path / "store/log", dirs_exist_ok=True)
    store = open_store(address, KEY)

    assert len(stored_entries(store)) > 30
    assert sorted(set(stored_entries(store))) == ENTRIES[:30]


def restarted(node: GrowingNode, store: Store) -> Callable[[], tuple[int, str]]:
    """Start the program; return what runs a round, and says how far settlers may sign."""
    schedule = node.schedule(open_store(store.address, KEY))

    def run() -> tuple[int, str]:
        trouble, progress = round_of(schedule), read_progress(node.folder.with_suffix(".work"))
        assert progress is not None
        return progress.log_index, trouble

    return run


def test_settlers_do_not_count_appended_entries_and_the_program_reports_them(
    node: GrowingNode, store: Store
) -> None:
    node.grow(40)
    assert restarted(node, store)() == (40, "")
    forged = store.add_segment(ENTRIES[40:100])
    run = restarted(node, store)

    for _ in range(2):
        index, trouble = run()
        assert index == 40
        assert f"{forged.name} is forged" in trouble
    store.files.delete([forged.name])
    node.grow(50)
    assert run() == (50, "")


def test_replaced_file_is_written_again(node: GrowingNode, store: Store) -> None:
    run = restarted(node, store)
    for last in (20, 40, 60):
        node.grow(last)
        assert run() == (last, "")
    replaced = store.add_segment(ENTRIES[20:40])

    assert "is forged" in run()[1]
    assert run() == (60, "")
    assert open_store(store.address, KEY).entries_in(replaced) == ENTRIES[20:40]


def test_forged_backup_does_not_hide_a_gap(source: Path, stores: dict[str, Path]) -> None:
    folder = next((stores["thiefs"] / "backups").iterdir())
    shutil.copytree(folder, source / "backups" / folder.name.replace("-40", "-9000"))

    assert open_store(str(source), KEY).newest_snapshot_index() == 40
