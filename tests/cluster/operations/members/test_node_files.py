"""`members install` creates a whole folder for the right user, or nothing."""

import os
from pathlib import Path

import msgspec
import pytest
from click.testing import CliRunner

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.operations.members.node_files import NewNode
from quorumbook.cluster.runtime.local.ownership import owners_kept

FILES = {"node.toml": b"settings", "genesis.bin": b"genesis", "tls/peers.pem": b"key"}
USER = 65_534


def install(data: Path, content: bytes) -> tuple[int, str]:
    """Run the command with this input; return its exit code and output."""
    with owners_kept([]):
        result = CliRunner().invoke(app, ["members", "install", "--data", str(data)], content)
    return result.exit_code, result.output


@pytest.mark.parametrize(
    "content", [b"", b"{}", msgspec.json.encode(NewNode(1, 4, {**FILES, "../other": b""}))]
)
def test_other_input_than_a_node_creates_nothing(tmp_path: Path, content: bytes) -> None:
    code, output = install(tmp_path, content)

    assert (code, list(tmp_path.iterdir())) == (1, [])
    assert "nothing was changed" in output


def test_existing_folder_is_never_replaced(tmp_path: Path) -> None:
    assert install(tmp_path, msgspec.json.encode(NewNode(1, 4, FILES)))[0] == 0
    other = NewNode(1, 4, {**FILES, "fresh": b""})

    assert "exists already" in install(tmp_path, msgspec.json.encode(other))[1]
    assert not (tmp_path / "node-4" / "fresh").exists()


@pytest.mark.skipif(os.geteuid() != 0, reason="only root can give files to another user")
def test_root_installs_for_the_owner_of_the_data_folder(tmp_path: Path) -> None:
    os.chown(tmp_path, USER, USER)

    install(tmp_path, msgspec.json.encode(NewNode(1, 12, FILES)))

    assert (tmp_path / "node-12" / "tls" / "peers.pem").read_bytes() == b"key"
    assert {path.stat().st_uid for path in tmp_path.rglob("*")} == {USER}
