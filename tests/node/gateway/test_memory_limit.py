"""Clients take only a part of the memory that the machine or the container has."""

from pathlib import Path

import pytest

from quorumbook.config import load_node
from quorumbook.node.gateway import memory
from quorumbook.node.gateway.memory import memory_limit, within_memory
from tests.config.test_node_settings import write_node


@pytest.mark.parametrize(
    ("groups", "files", "limit"),
    [
        ("0::/", {"memory.max": "536870912\n"}, 512 << 20),  # In a container.
        (
            "0::/system.slice/node.service",
            {"system.slice/memory.max": "1048576\n", "system.slice/node.service/memory.max": "max"},
            1 << 20,
        ),
        ("4:memory:/docker/ab12\n0::/", {"memory/memory.limit_in_bytes": "2097152\n"}, 2 << 20),
        ("3:cpuset:/\n0::/", {"memory.max": "max\n"}, None),
        ("", {}, None),
    ],
)
def test_the_least_limit_of_a_container_counts(
    tmp_path: Path, groups: str, files: dict[str, str], limit: int | None
) -> None:
    """Control groups of both versions, and those around the process's own."""
    content = {f"sys/fs/cgroup/{name}": text for name, text in files.items()}
    for name, text in (content | {"proc/self/cgroup": groups}).items():
        file = tmp_path / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
    physical = memory_limit(tmp_path / "nothing")

    assert memory_limit(tmp_path) == (limit or physical)


def test_a_small_container_takes_fewer_clients(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Most of 512 MiB stays for the state; a machine with enough keeps its settings."""
    config = load_node(write_node(tmp_path))
    monkeypatch.setattr(memory, "memory_limit", lambda: 512 << 20)
    small = within_memory(config).gateway
    monkeypatch.setattr(memory, "memory_limit", lambda: 64 << 30)

    assert (small.connections, small.output_bytes_total) == (2_684, 64 << 20)
    assert within_memory(config) is config
