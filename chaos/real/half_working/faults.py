"""Makes one part silent or slow. It keeps its process, its ports and its connections."""

import asyncio
import os
import signal
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager, suppress
from typing import Final, NamedTuple

from quorumbook.chaos.real.cluster_nodes import UnsuitableError
from quorumbook.chaos.real.half_working.parts import Parts
from quorumbook.chaos.real.resources import Resources
from quorumbook.chaos.real.tracer import late_syncs, tampering
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.local.status import poll_status

ROLLING_RESTART: Final = "rolling-restart"
_PARTS: Final = {
    "node": "the leader's process",
    "journal": "the leader's disk",
    "recorder": "the recorder",
    "database": "PostgreSQL",
    "settler": "a settler",
    "provider": "a chain provider",
    "bucket": "the store of the backups",
}
_SECONDS: Final = {"silent": 1_800.0, "slow": 6.0}
"""How long the part takes for each bit of work."""
_SLOW_BUCKET_SECONDS: Final = 20.0
"""Backups are meant to tolerate a store that needs a few seconds."""
FAULTS: Final = {
    **{
        f"{how}-{part}": f"Make {what} {how}, in a whole exchange."
        for part, what in _PARTS.items()
        for how in _SECONDS
    },
    ROLLING_RESTART: "Restart all nodes in turn by the runbook, each with a slow replay.",
}
TRACED: Final = ("journal", "bucket")
"""The parts whose faults need strace."""


class Sign(NamedTuple):
    """Where monitoring must show a fault: a failing `/readyz`, or else a metric."""

    program: str
    pattern: str = ""
    """A regular expression for the reason, or for the metric's line."""
    is_metric: bool = False


async def find_leader(parts: Parts) -> int:
    """Return the node that leads, or 0."""
    statuses = await asyncio.to_thread(poll_status, open_deployment(parts.data))
    return next((number for number, one in statuses.items() if one and one.ready), 0)


@asynccontextmanager
async def injected(fault: str, parts: Parts, resources: Resources) -> AsyncIterator[Sign]:
    """Let a fault work during the block. Raises UnsuitableError."""
    how, part = fault.split("-")
    seconds = _SLOW_BUCKET_SECONDS if fault == "slow-bucket" else _SECONDS[how]
    if not (leader := await find_leader(parts)):
        raise UnsuitableError("no node leads")
    if part == "provider":
        parts.provider.delay_seconds = seconds
        try:
            line = rf'chain_provider_failing.*"{parts.provider.address.host}.* 1\.0'
            # Settler 1 is the one that other faults stop. A provider whose answer it got late for
            # that reason is not asked for a minute, so it would notice this fault only afterwards.
            yield Sign("settler 2", line, is_metric=True)
        finally:
            parts.provider.delay_seconds = 0
    elif part in TRACED:  # The store is a folder, as on a network file system.
        sign = Sign(f"node {leader}", "disk") if part == "journal" else Sign("backup 1")
        (process,) = parts.processes(sign.program)
        async with tampering(process, late_syncs(seconds), parts.data, resources):
            yield sign
    elif part == "database":
        async with starved(lambda: parts.processes(part), seconds, 0.02):
            yield Sign("web 1", r'web_check_ok.*"database".* 0\.0', is_metric=True)
    else:
        name = f"{part} {leader if part == 'node' else 1}"
        async with starved(lambda: parts.processes(name), seconds, 0.02):
            yield Sign(name)


@asynccontextmanager
async def starved(
    processes: Callable[[], list[int]], stopped_seconds: float, running_seconds: float
) -> AsyncIterator[None]:
    """Stop processes again and again, and let them run only briefly in between."""

    def send(kind: signal.Signals) -> None:
        for process in processes():
            with suppress(ProcessLookupError):
                os.kill(process, kind)

    async def starve() -> None:
        while True:
            send(signal.SIGSTOP)
            await asyncio.sleep(stopped_seconds)
            send(signal.SIGCONT)
            await asyncio.sleep(running_seconds)

    task = asyncio.create_task(starve())
    try:
        yield
    finally:
        task.cancel()
        send(signal.SIGCONT)
