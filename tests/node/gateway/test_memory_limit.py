"""Clients and past events may use only a part of the machine's or container's memory."""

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
def test_memory_limit_is_the_lowest_cgroup_limit(
    tmp_path: Path, groups: str, files: dict[str, str], limit: int | None
) -> None:
    content = {f"sys/fs/cgroup/{name}": text for name, text in files.items()}
    for name, text in (content | {"proc/self/cgroup": groups}).items():
        file = tmp_path / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
    physical = memory_limit(tmp_path / "nothing")

    assert memory_limit(tmp_path) == (limit or physical)


def test_low_memory_limit_reduces_the_gateway_limits(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    config = load_node(write_node(tmp_path))
    monkeypatch.setattr(memory, "memory_limit", lambda: 512 << 20)
    small = within_memory(config).gateway
    monkeypatch.setattr(memory, "memory_limit", lambda: 64 << 30)

    assert (small.connections, small.output_bytes_total) == (2_684, 64 << 20)
    assert within_memory(config) is config


@pytest.mark.parametrize(("gibibytes", "kept"), [(4, 1), (8, 2), (64, 8)])
def test_past_events_never_fill_the_machine(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, gibibytes: int, kept: int
) -> None:
    config = load_node(write_node(tmp_path, head='number = 1\nprofile = "production"'))
    monkeypatch.setattr(memory, "memory_limit", lambda: gibibytes << 30)

    assert within_memory(config).storage.event_journal_bytes_max == kept << 30
