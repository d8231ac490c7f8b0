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


def test_each_machine_gets_a_folder_that_names_all_of_them(tmp_path: Path) -> None:
    """Hosts are names or addresses, however they were typed; clients must use TLS."""
    terminal = Terminal(tmp_path / "new")
    said = terminal("create", *words(*HOSTS))
    nodes = [load_node(terminal.data / f"node-{number}" / "node.toml") for number in (1, 2, 3)]

    assert said["nodes"] == {
        "1": "10.0.0.1:7410",
        "2": "node-2.example.com:7420",
        "3": "[2001:db8::3]:7430",
    }
    assert [node.own.number for node in nodes] == [1, 2, 3]
    assert all(node.tls.clients and node.members == nodes[0].members for node in nodes)
    assert stat.S_IMODE((terminal.data / "operator.key").stat().st_mode) == 0o600
    assert "there is a cluster" in terminal("create", *words(*HOSTS), code=1)


@pytest.mark.parametrize("host", ["", "a b", 'a"', "10.0.0.1:7400", "https://a", "a" * 254])
def test_what_is_no_host_is_refused(tmp_path: Path, host: str) -> None:
    """Nothing is written, and the message shows what was given."""
    terminal = Terminal(tmp_path / "new")

    assert "is no host" in terminal("create", *words("a", "b", host), code=1)
    assert not terminal.data.exists()


def test_two_nodes_are_no_cluster(tmp_path: Path) -> None:
    """Three or five: an even number bears no more failures."""
    assert "3 or 5 nodes" in Terminal(tmp_path / "new")("create", *words("a", "b"), code=1)
