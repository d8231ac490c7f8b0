"""Faults of a node's environment: too few file descriptors, and jumps of the wall clock."""

import os
from collections.abc import AsyncIterator
from contextlib import suppress
from pathlib import Path
from random import Random
from resource import RLIMIT_NOFILE, prlimit
from typing import Final

from quorumbook.chaos.real import wrong_clock
from quorumbook.chaos.real.catalogue import NODES, kind
from quorumbook.chaos.real.clients.misbehaving_client import SILENT
from quorumbook.chaos.real.cluster_nodes import NoEffectError
from quorumbook.chaos.real.context import Context
from quorumbook.chaos.real.faults.disks import free_node, restart_if_stopped
from quorumbook.chaos.real.faults.processes import stop_cleanly
from quorumbook.chaos.real.node_process import FAIL_STOPPED, STOPPED

_WRONG_CLOCK: Final = str(Path(wrong_clock.__file__).parent)
_JUMP_SECONDS_MOST: Final = 100_000


@kind("descriptor-limit", NODES, (0.5, 3.0))
async def descriptor_limit(context: Context, random: Random) -> AsyncIterator[str]:
    """Let a node open a few more descriptors only, while clients take them all."""
    node = free_node(context, random)
    pid = node.pid
    held = _descriptors(pid)
    limit = held + random.randint(0, 20)
    with context.cluster.unavailable(node.number, ends=(FAIL_STOPPED,)):
        before = prlimit(pid, RLIMIT_NOFILE)
        prlimit(pid, RLIMIT_NOFILE, (limit, before[1]))
        try:
            ticket = await context.trading.start_bad_client(SILENT, node.number)
            met = _descriptors(pid) >= limit
            try:
                yield f"node {node.number}: {limit} descriptors, {held} in use"
                met = met or _descriptors(pid) >= limit
            finally:
                context.trading.end_bad_client(ticket)
        finally:
            with suppress(ProcessLookupError):
                prlimit(pid, RLIMIT_NOFILE, before)
        if await restart_if_stopped(context, node) and not met:
            raise NoEffectError(f"node {node.number} never held all {limit} descriptors")


def _descriptors(pid: int) -> int:
    """Return how many descriptors a process holds; none once it has ended."""
    try:
        return len(os.listdir(f"/proc/{pid}/fd"))  # noqa: PTH208 - nothing but their number
    except OSError:
        return 0


@kind("clock-jump", NODES, (0.3, 2.0))
async def clock_jump(context: Context, random: Random) -> AsyncIterator[str]:
    """Set a node's wall clock wrong by up to a day, and set it again while the node runs."""
    node = free_node(context, random)
    clock_file = node.folder / "log" / "clock"
    first, second = (random.randint(-_JUMP_SECONDS_MOST, _JUMP_SECONDS_MOST) for _ in range(2))
    with context.cluster.unavailable(node.number, ends=(STOPPED,)):
        await stop_cleanly(context, node.number)
        clock_file.write_text(f"{first:+d}\n")
        node.environment = {
            "PYTHONPATH": os.pathsep.join([_WRONG_CLOCK, os.environ.get("PYTHONPATH", "")]),
            "QUORUMBOOK_CHAOS_CLOCK": str(clock_file),
        }
        try:
            await context.cluster.restart_node(node.number)
        finally:
            node.environment = {}
    # It leads and follows like any other: only its clock is wrong.
    clock_file.write_text(f"{second:+d}\n")
    yield f"node {node.number}: {first:+d} s, then {second:+d} s"
    with context.cluster.unavailable(node.number, ends=(STOPPED,)):
        await stop_cleanly(context, node.number)
        await context.cluster.restart_node(node.number)
