"""A cluster's folder is created atomically, and only its owner can read it."""

import json
import shutil
from pathlib import Path

import pytest
from click.testing import CliRunner
from nacl.signing import SigningKey

from quorumbook.chaos.disks.ext4_disk import Ext4Disk, missing_for_ext4_disk
from quorumbook.chaos.disks.workplace import workplace
from quorumbook.client.local_cluster import find_cluster
from quorumbook.cluster.cli.app import app
from quorumbook.cluster.runtime.local.deployment import (
    Plan,
    create_deployment,
    holds_cluster,
    open_deployment,
    read_key,
    remove_deployment,
    write_key,
)
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.config import ConfigError

needs_ext4 = pytest.mark.skipif(
    bool(missing_for_ext4_disk()), reason=f"no disk to cut: {missing_for_ext4_disk()}"
)
PLAN = Plan(3, 7_400, "default")


def test_created_cluster_opens_with_the_same_members_and_genesis(tmp_path: Path) -> None:
    made = create_deployment(tmp_path / "cluster", PLAN)
    opened = open_deployment(tmp_path / "cluster")

    assert opened == made
    assert [member.client_port for member in made.members] == [7_410, 7_420, 7_430]
    assert len({(made.folder(number) / "genesis.bin").read_bytes() for number in (1, 2, 3)}) == 1
    assert made.config(2).own.peer_port == 7_421


def test_cluster_folder_and_keys_are_private_to_their_owner(tmp_path: Path) -> None:
    made = create_deployment(tmp_path / "cluster", PLAN)
    secrets = [
        made.root / "operator.key",
        *(made.folder(number) / "cluster.key" for number in (1, 2, 3)),
    ]

    assert [file.stat().st_mode & 0o777 for file in secrets] == [0o600] * 4
    assert made.root.stat().st_mode & 0o777 == 0o700


def test_two_clusters_get_different_genesis_and_keys(tmp_path: Path) -> None:
    one, two = (create_deployment(tmp_path / name, PLAN) for name in ("one", "two"))

    assert (one.folder(1) / "genesis.bin").read_bytes() != (
        two.folder(1) / "genesis.bin"
    ).read_bytes()
    assert bytes(one.operator_key()) != bytes(two.operator_key())


def test_cluster_is_not_created_in_a_non_empty_folder(tmp_path: Path) -> None:
    (tmp_path / "letter.txt").write_text("dear")

    with pytest.raises(DeploymentError, match="not empty"):
        create_deployment(tmp_path, PLAN)
    assert [file.name for file in tmp_path.iterdir()] == ["letter.txt"]


def test_incomplete_cluster_draft_is_replaced(tmp_path: Path) -> None:
    root = tmp_path / "cluster"
    (root / ".draft" / "node-1").mkdir(parents=True)
    (root / ".draft" / "node-1" / "node.toml").touch()
    assert not holds_cluster(root)
    create_deployment(root, PLAN)

    assert holds_cluster(root)
    assert not (root / ".draft").exists()


def test_complete_cluster_draft_is_finished_after_a_crash(tmp_path: Path) -> None:
    """The crash happens while the files are moved into place. No key is lost or replaced."""
    made = create_deployment(tmp_path / "cluster", PLAN)
    (made.root / ".draft").mkdir()
    for name in ("node-1", "keys", "authority"):
        (made.root / name).rename(made.root / ".draft" / name)
    assert not holds_cluster(made.root)

    assert create_deployment(made.root, PLAN) == made
    assert made.config(1).own.number == 1
    assert not (made.root / ".draft").exists()


def test_cluster_that_has_run_beside_a_draft_is_not_returned_as_new(tmp_path: Path) -> None:
    made = create_deployment(tmp_path, PLAN)
    (tmp_path / ".draft").mkdir()
    (made.folder(2) / "fresh").unlink()

    with pytest.raises(DeploymentError, match="already"):
        create_deployment(tmp_path, PLAN)
    assert holds_cluster(tmp_path)


def test_cluster_is_created_and_removed_in_a_mount_point(tmp_path: Path) -> None:
    """The folder itself must stay, and `lost+found` is ignored."""
    (tmp_path / "lost+found").mkdir()
    before = tmp_path.stat().st_ino
    create_deployment(tmp_path, PLAN)
    remove_deployment(tmp_path)

    assert tmp_path.stat().st_ino == before
    assert [path.name for path in tmp_path.iterdir()] == ["lost+found"]


@pytest.mark.parametrize("name", ["x" * 300, "a/" * 3_000])
def test_uncreatable_cluster_folder_gives_a_clear_error_and_no_files(
    tmp_path: Path, name: str
) -> None:
    with pytest.raises(DeploymentError, match="no cluster can be made in"):
        create_deployment(tmp_path / "new" / name, PLAN)
    assert list(tmp_path.iterdir()) == []


@pytest.mark.integration
@needs_ext4
def test_new_cluster_is_complete_after_a_power_loss() -> None:
    with (
        workplace() as folder,
        Ext4Disk(folder / "disk", folder / "image", image_bytes=64 << 20) as disk,
    ):
        made = create_deployment(disk.path / "cluster", PLAN)
        write_key(made.key_file("alice"), SigningKey(bytes(32)))
        before = contents(made.root)
        disk.lose_power()
        disk.restore_power()

        assert contents(made.root) == before
        assert bytes(read_key(made.key_file("alice"))) == bytes(32)
        assert open_deployment(made.root) == made


def contents(root: Path) -> dict[Path, bytes]:
    """Return what every file of a folder holds."""
    return {path: path.read_bytes() for path in root.rglob("*") if path.is_file()}


def test_clients_trust_the_clusters_authorities_before_those_of_a_node(tmp_path: Path) -> None:
    """A second operator's copies of the nodes' folders keep the authority from before a change."""
    made = create_deployment(tmp_path / "cluster", Plan(3, 7_400, "default", client_tls=True))
    updated = made.root / "authority" / "authorities.pem"

    assert made.client_authorities() == find_cluster(made.root).tls == updated


def test_cluster_opens_with_one_readable_node_config(tmp_path: Path) -> None:
    made = create_deployment(tmp_path / "cluster", Plan(3, 7_400, "default", client_tls=True))
    shutil.rmtree(made.folder(1))
    shutil.rmtree(made.root / "authority")
    made.config_file(2).write_text("number = = 2")
    opened = open_deployment(made.root)

    assert opened == made
    assert opened.client_authorities() == made.folder(3) / "tls" / "authorities.pem"
    assert list(opened.unreadable()) == [1, 2]
    assert "node-2/node.toml: is not TOML" in opened.unreadable()[2]


@pytest.mark.integration
@needs_ext4
def test_status_and_down_work_when_the_disk_of_one_node_is_dead(tmp_path: Path) -> None:
    made = create_deployment(tmp_path / "cluster", PLAN)
    with (
        workplace() as folder,
        Ext4Disk(folder / "disk", folder / "image", image_bytes=64 << 20) as disk,
    ):
        shutil.copytree(made.folder(1), disk.path / "node-1")
        shutil.rmtree(made.folder(1))
        made.folder(1).symlink_to(disk.path / "node-1")
        disk.lose_power()
        status = CliRunner().invoke(app, ["status", "--json", "--data", str(made.root)])
        down = CliRunner().invoke(app, ["down", "--json", "--data", str(made.root)])
        opened = open_deployment(made.root)
        disk.restore_power()

    assert opened == made
    assert [node["node"] for node in json.loads(status.stdout)["nodes"]] == [1, 2, 3]
    assert "node-1/node.toml: cannot be read" in status.stderr
    assert (down.exit_code, json.loads(down.stdout)) == (0, {"stopped": []})


@pytest.mark.parametrize("base_port", [0, 1_023, 65_530])
def test_base_port_out_of_range_is_refused(tmp_path: Path, base_port: int) -> None:
    with pytest.raises(DeploymentError, match="base port"):
        create_deployment(tmp_path / "cluster", Plan(5, base_port, "default"))


def test_unknown_profile_is_refused(tmp_path: Path) -> None:
    with pytest.raises(ConfigError, match="is not one of"):
        create_deployment(tmp_path / "cluster", Plan(3, 7_400, "huge"))


def test_key_file_round_trips_and_is_never_overwritten(tmp_path: Path) -> None:
    key = SigningKey.generate()
    write_key(tmp_path / "a.key", key)

    assert bytes(read_key(tmp_path / "a.key")) == bytes(key)
    with pytest.raises(FileExistsError):
        write_key(tmp_path / "a.key", SigningKey.generate())


@pytest.mark.parametrize("content", ["", "zz", "00" * 31])
def test_invalid_key_file_is_refused_by_name(tmp_path: Path, content: str) -> None:
    file = tmp_path / "a.key"
    file.write_text(content)

    with pytest.raises(DeploymentError, match=r"a\.key is not a key"):
        read_key(file)


def test_unknown_node_number_error_lists_the_existing_nodes(tmp_path: Path) -> None:
    made = create_deployment(tmp_path / "cluster", PLAN)

    with pytest.raises(DeploymentError, match="no node 4; this cluster has nodes 1, 2, 3"):
        made.member(4)
