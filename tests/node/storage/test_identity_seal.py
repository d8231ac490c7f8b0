"""The identity seal detects changes to a node's genesis or cluster key after its first start."""

from pathlib import Path

import pytest

import quorumbook.cluster.runtime.local.cluster_key
from quorumbook.cluster.runtime.local.cluster_key import ClusterKey
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.config import Member
from quorumbook.node.domain.genesis import Genesis, default_limits
from quorumbook.node.storage.data_directory import DataDirectory
from quorumbook.node.storage.errors import IdentityChangedError, StorageError
from quorumbook.node.storage.identity_checksum import require_identity, seal_identity


@pytest.fixture
def directory(tmp_path: Path) -> DataDirectory:
    """Return the directory of a node that has started once."""
    made = DataDirectory(tmp_path / "node-1")
    made.create()
    made.write_genesis(Genesis(b"c" * 16, 3, b"k" * 32, default_limits()))
    made.cluster_key.write_bytes(bytes(range(32)))
    require_identity(made)  # Nothing is sealed yet.
    seal_identity(made)
    return made


@pytest.mark.parametrize("name", ["genesis.bin", "cluster.key"])
def test_identity_checksum_detects_a_flipped_bit_in_the_genesis_or_cluster_key(
    directory: DataDirectory, name: str
) -> None:
    file = directory.root / name
    sound = file.read_bytes()
    for place in range(len(sound)):
        flipped = sound[place] ^ 1 << place % 8
        file.write_bytes(sound[:place] + bytes([flipped]) + sound[place + 1 :])
        with pytest.raises(IdentityChangedError, match=name):
            require_identity(directory)
    file.write_bytes(sound)
    require_identity(directory)


def test_identity_check_names_a_missing_cluster_key(directory: DataDirectory) -> None:
    directory.cluster_key.unlink()
    with pytest.raises(StorageError, match=r"there is no .*cluster\.key"):
        require_identity(directory)


@pytest.mark.parametrize("left", [b"", b"QBIDENT1", bytes(76)])
def test_damaged_checksum_of_the_node_identity_files_is_rewritten(
    directory: DataDirectory, left: bytes
) -> None:
    """A damaged checksum does not mean that the files changed, so the node still starts."""
    sound = directory.identity_seal.read_bytes()
    directory.identity_seal.write_bytes(left)
    require_identity(directory)
    seal_identity(directory)
    assert directory.identity_seal.read_bytes() == sound


def test_rewriting_the_identity_checksum_does_not_accept_a_changed_cluster_key(
    directory: DataDirectory,
) -> None:
    directory.cluster_key.write_bytes(bytes(32))
    seal_identity(directory)
    with pytest.raises(IdentityChangedError):
        require_identity(directory)


def test_identity_checksum_file_is_private_and_does_not_contain_the_cluster_key(
    directory: DataDirectory,
) -> None:
    assert directory.cluster_key.read_bytes() not in directory.identity_seal.read_bytes()
    assert directory.identity_seal.stat().st_mode & 0o777 == 0o600


def test_writing_the_identity_checksum_during_a_key_rotation_does_not_prevent_a_restart(
    directory: DataDirectory, monkeypatch: pytest.MonkeyPatch
) -> None:
    def replace_late(file: Path, content: bytes) -> None:
        seal_identity(directory)
        replace(file, content)

    monkeypatch.setattr(quorumbook.cluster.runtime.local.cluster_key, "replace", replace_late)
    ClusterKey(directory.root.parent, [Member(1, "127.0.0.1", 1, 2, 3)]).announce()
    assert len(directory.cluster_key.read_bytes()) == 64
    require_identity(directory)
