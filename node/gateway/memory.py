"""How much memory clients and past events may take: less where a machine or container has little.

The kernel kills a process that takes too much, and the node of every other machine is as full.
"""

import os
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Final

import msgspec
import structlog

from quorumbook.config import NodeConfig

CONNECTION_BYTES: Final = 50_000
"""Of a client that has logged in over TLS, as measured; 5,000 without."""
_PART_FOR_CONNECTIONS: Final = 4
_PART_FOR_OUTPUT: Final = 8
_PART_FOR_EVENTS: Final = 4

log = structlog.get_logger("gateway")


def memory_limit(system: Path = Path("/")) -> int:
    """Return how many bytes this process may have: those of the machine, or of its container."""
    physical = os.sysconf("SC_PAGE_SIZE") * os.sysconf("SC_PHYS_PAGES")
    return min(physical, *_group_limits(system), physical)


def _group_limits(system: Path) -> Iterator[int]:
    """Yield the memory limits of control groups, versions 1 and 2.

    A parent may allow less than its child.
    """
    groups = []
    with suppress(OSError):
        groups = (system / "proc/self/cgroup").read_text(encoding="utf-8").splitlines()
    for line in groups:
        _, kinds, path = line.split(":", 2)
        if kinds and "memory" not in kinds.split(","):
            continue
        root = system / "sys/fs/cgroup" / ("memory" if kinds else "")
        name = "memory.limit_in_bytes" if kinds else "memory.max"
        folder = root / path.lstrip("/")
        for group in (folder, *folder.parents):
            if not group.is_relative_to(root):
                break
            with suppress(OSError, ValueError):  # There is no limit, or it is `max`.
                yield int((group / name).read_text(encoding="utf-8"))


def within_memory(config: NodeConfig) -> NodeConfig:
    """Return `config` with limits that leave memory for the node's state."""
    limit = memory_limit()
    return _limit_events(_limit_clients(config, limit), limit)


def _limit_events(config: NodeConfig, limit: int) -> NodeConfig:
    """Even a quiet exchange fills this buffer after some months."""
    most = limit // _PART_FOR_EVENTS
    if config.storage.event_journal_bytes_max <= most:
        return config
    log.info("events_limited_by_memory", memory_bytes=limit, event_journal_bytes_max=most)
    limited = msgspec.structs.replace(config.storage, event_journal_bytes_max=most)
    return msgspec.structs.replace(config, storage=limited)


def _limit_clients(config: NodeConfig, limit: int) -> NodeConfig:
    gateway = config.gateway
    connections = min(gateway.connections, limit // _PART_FOR_CONNECTIONS // CONNECTION_BYTES)
    output = min(gateway.output_bytes_total, limit // _PART_FOR_OUTPUT)
    if (connections, output) == (gateway.connections, gateway.output_bytes_total):
        return config
    log.info(
        "clients_limited_by_memory",
        memory_bytes=limit,
        connections=connections,
        output_bytes_total=output,
    )
    limited = msgspec.structs.replace(gateway, connections=connections, output_bytes_total=output)
    return msgspec.structs.replace(config, gateway=limited)
