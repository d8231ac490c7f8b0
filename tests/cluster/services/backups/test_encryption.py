"""An encrypted store shows nothing but names and sizes, and restores only with its key."""

import os
from pathlib import Path
from typing import Final

import pytest

from quorumbook.cluster.services.backups.backup_key import VARIABLE, BackupKey, write_key
from quorumbook.cluster.services.backups.encryption import EncryptedFiles, encrypted_size
from quorumbook.cluster.services.backups.files import FolderFiles, ForgedFileError
from quorumbook.cluster.services.backups.s3 import S3Files
from quorumbook.cluster.services.backups.store import open_store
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
from tests.support.s3_server import running_s3

KEY: Final = BackupKey.of_secret(bytes(range(32)), encrypts=True)
MIB: Final = 1 << 20
HEAD, MESSAGE = 47, MIB + 17


@pytest.mark.parametrize("size", [0, 1, MIB - 1, MIB, 2 * MIB + 1])
def test_file_of_any_size_comes_back(tmp_path: Path, size: int) -> None:
    files, content = EncryptedFiles(FolderFiles(tmp_path), KEY), os.urandom(size)
    (tmp_path / "plain").write_bytes(content)
    files.write("a", content)
    files.write("b", tmp_path / "plain")

    assert files.read("a") == files.read("b") == content
    assert (tmp_path / "b").stat().st_size == encrypted_size(size)
    assert (tmp_path / "a").read_bytes() != (tmp_path / "b").read_bytes()


def test_file_that_is_cut_extended_or_reordered_is_refused(tmp_path: Path) -> None:
    files = EncryptedFiles(FolderFiles(tmp_path), KEY)
    files.write("a", os.urandom(2 * MIB + 5))
    whole = (tmp_path / "a").read_bytes()
    first, second = whole[HEAD:][:MESSAGE], whole[HEAD + MESSAGE :][:MESSAGE]
    changed = [whole[:end] for end in (30, HEAD, HEAD + MESSAGE, HEAD + 2 * MESSAGE, -1)]
    changed += [whole + b"\0", whole[:HEAD] + second + first + whole[HEAD + 2 * MESSAGE :]]

    for content in changed:
        (tmp_path / "a").write_bytes(content)
        with pytest.raises(ForgedFileError):
            files.read("a")


@pytest.mark.slow
def test_encrypted_store_restores_only_with_its_key(node: GrowingNode, tmp_path: Path) -> None:
    store, key = tmp_path / "store", tmp_path / "backup.key"
    write_key(key, KEY)
    schedule = node.schedule(open_store(str(store), KEY))
    node.grow(40)
    schedule.log.copy()
    node.snapshot()
    node.grow(60)
    assert round_of(schedule) == ""

    plain = [one for one in store.rglob("*") if one.is_file() and one.stat().st_size]
    plain = [one for one in plain if not one.read_bytes().startswith(b"quorumbook encrypted")]
    assert sorted(one.name for one in plain) == ["manifest.signature", "store.json"]
    words = ("restore", store, tmp_path / "new", "--latest")
    assert "is encrypted" in backup_command(*words, "--unverified", code=1)
    assert backup_command("try", store, env={VARIABLE: KEY.for_reading().line})["log_index"] == 60
    backup_command(*words, "--backup-key", key)
    assert snapshot_digests(tmp_path / "new/node-1") == halted_digests_at(60)
    backup_command("restore", next(store.glob("backups/*")), tmp_path / "one", "--backup-key", key)
    assert snapshot_digests(tmp_path / "one") == digests_at(40)


def test_encryption_can_begin_in_a_signed_store(node: GrowingNode, tmp_path: Path) -> None:
    address = str(tmp_path / "store")
    for last, encrypts in ((20, False), (40, True)):
        node.grow(last)
        node.log_copy(
            open_store(address, BackupKey.of_secret(KEY.secret, encrypts=encrypts))
        ).copy()
    store = open_store(address, KEY.for_reading())

    assert stored_entries(store) == ENTRIES[:40]


@pytest.mark.slow
def test_files_are_encrypted_on_their_way_to_s3(tmp_path: Path) -> None:
    with running_s3(tmp_path / "s3") as s3:
        bucket = S3Files(s3.url("encrypted"), s3.environment)
        for size in (0, 100, 17 * MIB):
            (tmp_path / "plain").write_bytes(content := os.urandom(size))
            EncryptedFiles(bucket, KEY).write("a/b", tmp_path / "plain")

            assert EncryptedFiles(bucket, KEY).read("a/b") == content
            assert [one.size for one in bucket.below("a")] == [encrypted_size(size)]
