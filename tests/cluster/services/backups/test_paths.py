"""Nothing in a store makes a program write or delete outside of its own folders."""

from pathlib import Path

import pytest

from quorumbook.cluster.services.backups.files import FolderFiles, StoreError
from quorumbook.node.audit.archive import BackupDamagedError
from quorumbook.node.storage.backup import BackupFile, BackupManifest, _encode, decode_manifest


@pytest.mark.parametrize("path", ["/a", "//a/b", "///a", "journal/../../a", "", ".", "a\0"])
def test_manifest_names_only_files_inside_the_backup(path: str) -> None:
    content = _encode(BackupManifest(1, "", 0, (BackupFile(path, 0, ""),)))
    with pytest.raises(BackupDamagedError, match="outside of the backup"):
        decode_manifest(Path("backup"), content)


def test_writing_and_deleting_follow_no_link(tmp_path: Path) -> None:
    for folder in ("own", "store/backups/old"):
        (tmp_path / folder).mkdir(parents=True)
    (tmp_path / "own/notes").touch()
    (tmp_path / "store/backups/old/journal").symlink_to(tmp_path / "own")
    files = FolderFiles(tmp_path / "store")
    files.delete(one.name for one in files.below("backups"))
    assert (files.below("backups"), (tmp_path / "own/notes").exists()) == ([], True)
    (tmp_path / "store/log").symlink_to(tmp_path / "own")
    with pytest.raises(StoreError, match="is a link"):
        files.write("log/notes", b"other")
    with pytest.raises(StoreError, match="is a link"):
        files.delete(["log/notes"])
