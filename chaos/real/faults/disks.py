"""Disks that fail, fill up, are slow, or lose power."""

import asyncio
import signal
from collections.abc import AsyncIterator
from contextlib import suppress
from functools import partial
from itertools import chain
from random import Random
from resource import RLIM_INFINITY, RLIMIT_FSIZE, prlimit
from typing import Final

from quorumbook.chaos.checkers.finding import DURABLE
from quorumbook.chaos.disks.survivors import Survivors, inspect_survivors
from quorumbook.chaos.real.capabilities import STRACE, VOLUMES
from quorumbook.chaos.real.catalogue import DISK, kind
from quorumbook.chaos.real.clients.recording import operations, recordings
from quorumbook.chaos.real.cluster_nodes import NoEffectError, UnsuitableError
from quorumbook.chaos.real.cluster_setup import PROFILE
from quorumbook.chaos.real.context import Context, PromiseBrokenError
from quorumbook.chaos.real.node_process import (
    ANY_END,
    FAIL_STOPPED,
    KILLED,
    NodeFailedError,
    NodeProcess,
)
from quorumbook.chaos.real.threads import run_in_threads
from quorumbook.chaos.real.tracer import tampering
from quorumbook.cluster.runtime.local.deployment import genesis_limits
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.genesis import Genesis

_SYNCS: Final = "fdatasync,io_submit"
"""System calls that sync long and short flushes of the journal. strace counts each by itself."""
_FAIL_STOP_SECONDS: Final = 8.0
_INJECTION_SECONDS: Final = 4.0
_STARTING_SHARE: Final = 0.3
"""Share of power losses that are followed by another one while the nodes start."""
_STARTING_SECONDS: Final = (0.1, 1.5)
_AFTERMATH_SECONDS: Final = 1.0
"""Time after the fault in which a node that has reached a limit may still end."""


def free_node(context: Context, random: Random) -> NodeProcess:
    """Return a running node on which no fault works. Raises UnsuitableError."""
    numbers = sorted(context.cluster.free)
    if not numbers:
        raise UnsuitableError("no node is whole")
    return context.cluster.nodes[random.choice(numbers)]


async def restart_if_stopped(context: Context, node: NodeProcess) -> bool:
    """Start a node again if a past fault has ended it; return whether it had survived.

    Raises NodeFailedError.
    """
    if await node.ended(_AFTERMATH_SECONDS) is None:
        return True
    await context.cluster.restart_node(node.number)
    return False


@kind("kill-at-fsync", DISK, (0.0, 0.5), STRACE)
async def kill_at_fsync(context: Context, random: Random) -> AsyncIterator[str]:
    """Kill a node as it syncs its journal for the n-th time from now."""
    node = free_node(context, random)
    count = random.randint(1, 40)
    with context.cluster.unavailable(node.number, ends=(KILLED,)):
        injection = f"{_SYNCS}:signal=KILL:when={count}"
        async with tampering(node.pid, injection, node.folder / "log", context.resources):
            await node.ended(_INJECTION_SECONDS)
        if await node.ended(_AFTERMATH_SECONDS) is None:
            raise NoEffectError(f"node {node.number} at call {count}, which did not come")
        yield f"node {node.number} at call {count}"
        await context.cluster.restart_node(node.number)


@kind("fsync-error", DISK, (0.0, 0.5), STRACE)
async def fsync_error(context: Context, random: Random) -> AsyncIterator[str]:
    """Make a sync of the journal fail with EIO: the node must end, as it may have lost writes."""
    node = free_node(context, random)
    count = random.randint(1, 20)
    with context.cluster.unavailable(node.number, ends=(FAIL_STOPPED,)):
        injection = f"{_SYNCS}:error=EIO:when={count}"
        async with tampering(node.pid, injection, node.folder / "log", context.resources) as tracer:
            injected = await tracer.await_injection(_INJECTION_SECONDS)
            code = await node.ended(_FAIL_STOP_SECONDS if injected else 0.0)
        if not injected and await restart_if_stopped(context, node):
            raise NoEffectError(f"node {node.number} at call {count}, which did not come")
        if injected and code != FAIL_STOPPED:
            raise NodeFailedError(
                f"a sync failed on node {node.number}, which "
                + ("went on" if code is None else f"ended with code {code}")
            )
        yield f"node {node.number} at call {count}"
        if injected:
            await context.cluster.restart_node(node.number)


@kind("slow-disk", DISK, (0.5, 4.0), STRACE)
async def slow_disk(context: Context, random: Random) -> AsyncIterator[str]:
    """Make every sync of a node's journal take 5 to 150 ms longer."""
    node = free_node(context, random)
    late_ms = random.randint(5, 150)
    with context.cluster.unavailable(node.number):
        injection = f"{_SYNCS}:delay_exit={late_ms * 1_000}"
        async with tampering(node.pid, injection, node.folder / "log", context.resources) as tracer:
            yield f"node {node.number}: {late_ms} ms"
            injected = tracer.injected
    if not injected:
        raise NoEffectError(f"node {node.number} called nothing meanwhile")


@kind("file-limit", DISK, (0.5, 3.0))
async def file_limit(context: Context, random: Random) -> AsyncIterator[str]:
    """Limit the size of a node's files: it must end rather than continue without its journal."""
    node = free_node(context, random)
    newest = max((node.folder / "journal").glob("segment-*"))
    size = newest.stat().st_size + random.randrange(100_000)
    pid = node.pid
    with context.cluster.unavailable(node.number, ends=(FAIL_STOPPED,)):
        prlimit(pid, RLIMIT_FSIZE, (size, RLIM_INFINITY))
        yield f"node {node.number}: {size} bytes"
        with suppress(ProcessLookupError):  # It has ended, and may be a moment from it.
            prlimit(pid, RLIMIT_FSIZE, (RLIM_INFINITY, RLIM_INFINITY))
        if await restart_if_stopped(context, node):
            raise NoEffectError(f"node {node.number}: no file reached {size} bytes")


@kind("disk-full", DISK, (0.5, 4.0), VOLUMES)
async def disk_full(context: Context, random: Random) -> AsyncIterator[str]:
    """Fill a node's disk; free the space later."""
    node = free_node(context, random)
    volume = context.volumes[node.number]
    leave = random.randrange(300_000)
    with context.cluster.unavailable(node.number, ends=(FAIL_STOPPED,)):
        try:
            await run_in_threads(partial(volume.fill, leave))
            yield f"node {node.number}: {leave} bytes left"
        finally:
            volume.free()
        if await restart_if_stopped(context, node):
            raise NoEffectError(f"node {node.number} did not need the {leave} bytes left")


@kind("power-cut", DISK, (0.0, 1.0), VOLUMES)
async def power_cut(context: Context, random: Random) -> AsyncIterator[str]:
    """Cut the power of a node: data that it had not synced is lost completely or in part."""
    node = free_node(context, random)
    with context.cluster.unavailable(node.number, ends=ANY_END):
        await _cut_power(context, [node])
        yield f"node {node.number}"
        await context.cluster.restart_node(node.number)


@kind("power-cut-all", DISK, (0.0, 1.0), VOLUMES)
async def power_cut_all(context: Context, random: Random) -> AsyncIterator[str]:
    """Cut the power of all nodes at once: a majority of the disks has all that was acknowledged."""
    cluster = context.cluster
    numbers = sorted(cluster.numbers)
    with cluster.unavailable(*numbers, ends=ANY_END):
        nodes = list(cluster.nodes.values())
        await _cut_power(context, nodes)
        found = await _survivors(context)
        if random.random() < _STARTING_SHARE:
            for node in nodes:
                node.spawn()
            await asyncio.sleep(random.uniform(*_STARTING_SECONDS))
            await _cut_power(context, nodes)
            found = await _survivors(context)
        yield f"all nodes, {found.acknowledged:,} acknowledged commands looked for"
        random.shuffle(numbers)
        await asyncio.gather(*(cluster.restart_node(number) for number in numbers))


async def _survivors(context: Context) -> Survivors:
    """Look at the disks before any node starts. Raises PromiseBrokenError."""
    (found,) = await run_in_threads(partial(_inspect, context))
    if found.findings:
        raise PromiseBrokenError(
            DURABLE,
            f"of {found.acknowledged:,} acknowledged commands {found.lost:,} are lost and "
            f"{found.altered:,} altered: {found.findings[0]}",
        )
    return found


def _inspect(context: Context) -> Survivors:
    nodes = list(context.cluster.nodes.values())
    operator = bytes(nodes[0].deployment.operator_key().verify_key)
    cluster_id = bytes.fromhex(nodes[0].deployment.cluster_id)
    genesis = Genesis(cluster_id, 0, operator, genesis_limits(PROFILE), NEWEST_RULES)
    recorded = recordings(context.trading.recordings)
    history = chain.from_iterable(operations(recording) for recording in recorded)
    return inspect_survivors([node.folder for node in nodes], genesis, history)


async def _cut_power(context: Context, nodes: list[NodeProcess]) -> None:
    volumes = [context.volumes[node.number] for node in nodes]
    for node in nodes:
        node.signal(signal.SIGSTOP)  # See `Ext4Disk.lose_power`.
    await run_in_threads(*(volume.lose_power for volume in volumes))
    await asyncio.gather(*(node.kill() for node in nodes))
    await run_in_threads(*(volume.restore_power for volume in volumes))
