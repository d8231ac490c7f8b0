"""`quorumbook create` writes the files of a cluster for several machines."""

import stat
from pathlib import Path

import pytest

from quorumbook.config import load_node
from tests.support.terminal import Terminal

HOSTS = ("10.0.0.1", " node-2.example.com ", "[2001:db8::3]")


def words(*hosts: str) -> list[str]:
    """Return the options that name hosts."""
    return [word for host in hosts for word in ("--host", host)]


def test_create_writes_a_folder_for_each_host_with_all_members(tmp_path: Path) -> None:
    terminal = Terminal(tmp_path / "new")
    output = terminal("create", *words(*HOSTS))
    nodes = [load_node(terminal.data / f"node-{number}" / "node.toml") for number in (1, 2, 3)]

    assert output["nodes"] == {
        "1": "10.0.0.1:7410",
        "2": "node-2.example.com:7420",
        "3": "[2001:db8::3]:7430",
    }
    assert [node.own.number for node in nodes] == [1, 2, 3]
    assert all(node.tls.clients and node.members == nodes[0].members for node in nodes)
    assert stat.S_IMODE((terminal.data / "operator.key").stat().st_mode) == 0o600
    assert "there is a cluster" in terminal("create", *words(*HOSTS), code=1)


@pytest.mark.parametrize("host", ["", "a b", 'a"', "10.0.0.1:7400", "https://a", "a" * 254])
def test_invalid_host_is_refused_and_nothing_is_written(tmp_path: Path, host: str) -> None:
    terminal = Terminal(tmp_path / "new")

    assert "is no host" in terminal("create", *words("a", "b", host), code=1)
    assert not terminal.data.exists()


def test_cluster_of_two_nodes_is_refused(tmp_path: Path) -> None:
    assert "3 or 5 nodes" in Terminal(tmp_path / "new")("create", *words("a", "b"), code=1)
