"""The backup key is made, rotated and found."""

import stat
from pathlib import Path

import pytest

from quorumbook.cluster.operations.deploy.backups import create_first_key
from quorumbook.cluster.runtime.local.deployment import Plan, create_deployment
from quorumbook.cluster.services.backups.backup_key import key_in, parse_key, read_key
from quorumbook.node.audit.archive import verify_backup
from tests.support.backups import GrowingNode, backup_command, flip_bit


@pytest.fixture
def data(tmp_path: Path) -> Path:
    return create_deployment(tmp_path / "data", Plan(3, 7_000, "dev")).root


def test_key_is_created_once_and_keeps_its_name_when_it_begins_to_encrypt(data: Path) -> None:
    made = backup_command("key", "--data", data)

    assert stat.S_IMODE((data / "backup.key").stat().st_mode) == 0o600
    assert backup_command("key", "--data", data) == made
    assert backup_command("key", "--encrypt", "--data", data) == {**made, "encrypts": True}
    assert backup_command("key", "--data", data)["encrypts"]
    for_trial = parse_key(backup_command("key", "--for-trial", "--data", data)["for_trial"], "")
    assert for_trial == read_key(data / "backup.key").for_reading()


def test_rotation_keeps_the_old_key_and_the_encryption(data: Path) -> None:
    assert "there is no" in backup_command("key", "--rotate", "--data", data, code=1)
    backup_command("key", "--encrypt", "--data", data)
    old = read_key(data / "backup.key")
    new = backup_command("key", "--rotate", "--data", data)

    assert read_key(data / f"backup-{old.name}.key") == old
    assert new["name"] != old.name
    assert new["encrypts"]


def test_key_that_cannot_be_read_is_not_taken_for_none(data: Path, tmp_path: Path) -> None:
    (data / "backup.key").write_text("sign:1234secret\n")
    text = backup_command("verify", tmp_path, "--data", data, code=1)

    assert "backup.key has no backup key" in text
    assert "1234secret" not in text


def test_up_creates_a_key_only_for_a_cluster_without_backups(data: Path) -> None:
    (data / "node-1" / "backup").mkdir()
    create_first_key(data)
    assert key_in(data) is None

    (data / "node-1" / "backup").rmdir()
    create_first_key(data)
    key = key_in(data)
    create_first_key(data)
    assert key_in(data) == key is not None


@pytest.mark.integration
def test_single_backup_is_signed_and_can_still_be_replayed(data: Path, tmp_path: Path) -> None:
    node, backup = GrowingNode(tmp_path / "node"), tmp_path / "backup"
    node.grow(20)
    node.journal.close()
    for name in ("journal", "genesis.bin"):
        (node.folder / name).replace(data / "node-1" / name)
    backup_command("key", "--encrypt", "--data", data)
    backup_command("create", 1, backup, "--data", data)

    assert backup_command("restore", backup, tmp_path / "one", "--data", data)["verified"]
    assert verify_backup(backup).snapshot_index == 0
    flip_bit(backup / "manifest.json")
    assert "is forged" in backup_command(
        "restore", backup, tmp_path / "two", "--data", data, code=1
    )
