"""A cluster that settles on a chain of its own, while nodes and settlers are killed."""

import asyncio
import os
import signal
import time
from collections.abc import Sequence
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from typing import Final

import uvloop

from quorumbook.chaos.measure.cluster import start_all, temporary_cluster
from quorumbook.chaos.measure.options import Measurement
from quorumbook.cluster.demo.load.demonstration import await_agreement
from quorumbook.cluster.demo.load.flow import Flow
from quorumbook.cluster.demo.load.replaying import LoadOptions, ReplayResult, replay_flow
from quorumbook.cluster.operations.deploy.settlement import SettlementOptions, begin, complete
from quorumbook.cluster.runtime.local import side_processes
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.processes import (
    await_leader,
    await_stopped,
    signal_node,
    start_node,
)
from quorumbook.cluster.services.settlement.bound_vault import await_settled

RATE: Final = 100
"""Commands per second, so that each batch has changes."""
EACH_SECONDS: Final = 5.0
"""Between two kills."""


def soak(measurement: Measurement, flow: Flow, kills: int, chain: str) -> None:
    """Trade with money in a vault, kill processes, and compare venue and vault."""
    from quorumbook.cluster.services.settlement.account_check import compare_accounts

    vault_options = SettlementOptions(chain)
    with temporary_cluster(started=False) as deployment:
        try:
            begin(deployment, vault_options)
            start_all(deployment)
            complete(deployment, vault_options)
            result = uvloop.run(_trade(measurement, deployment, flow, kills))
            measurement.say("trade has ended; waiting until the last batch is final on the chain")
            await_settled(deployment.root)
            await_agreement(deployment)
            found = compare_accounts(deployment)
        finally:
            side_processes.stop_side_processes(deployment.root)
        measurement.checked("ledger = engine", found.accounts)
        for one in found.differences:
            measurement.violation("ledger = engine", str(one))
        measurement.figure(
            "accounts of which vault and venue say the same",
            f"{found.accounts - len(found.differences)} of {found.accounts}, after "
            f"{found.batches} batches",
            "all, after at least one",
            met=not found.differences and found.batches > 0,
        )
        _audit(measurement, deployment, result)


async def _trade(
    measurement: Measurement, deployment: Deployment, flow: Flow, kills: int
) -> ReplayResult:
    trading = asyncio.create_task(replay_flow(deployment, flow, LoadOptions(rate=RATE)))
    random = Random(measurement.seed)
    try:
        for number in range(kills):
            await asyncio.sleep(EACH_SECONDS * random.uniform(0.5, 1.5))
            await asyncio.to_thread(
                _kill, measurement, deployment, random, with_settler=number % 2 == 1
            )
            measurement.say(f"kill {number + 1} of {kills}")
        return await trading
    finally:
        trading.cancel()


def _kill(
    measurement: Measurement, deployment: Deployment, random: Random, *, with_settler: bool
) -> None:
    """Kill the leader, and a settler beside some node; start both again."""
    leader = await_leader(deployment).node
    signal_node(deployment, leader, signal.SIGKILL)
    measurement.count("kill -9 of the leader")
    if with_settler:
        settler = random.choice([member.number for member in deployment.members])
        process = side_processes.running(deployment.root / f"settler-{settler}")
        if process is not None:
            os.kill(process, signal.SIGKILL)
            measurement.count("kill -9 of a settler")
    await_stopped(deployment, [leader])
    started = time.monotonic()
    start_node(deployment, leader)
    measurement.report.recoveries_ms.append((time.monotonic() - started) * 1_000)
    await_leader(deployment)
    complete(deployment, SettlementOptions())  # Starts the settler that is missing.


def _audit(measurement: Measurement, deployment: Deployment, result: ReplayResult) -> None:
    """Search the logs of the stopped nodes for everything that was acknowledged."""
    from quorumbook.node.audit.verify import verify

    acknowledged = sum(result.codes.values())
    with TemporaryDirectory(dir=deployment.root.parent) as scratch:
        replies = Path(scratch) / "replies.bin"
        replies.write_bytes(b"".join(result.replies))
        folders: Sequence[Path] = [deployment.folder(one.number) for one in deployment.members]
        found = verify(folders, acknowledgements=replies)
    seen = found.acknowledgements
    measurement.report.operations.acknowledged += acknowledged
    measurement.report.operations.lost += seen.lost if seen is not None else acknowledged
    for finding in found.all_findings():
        measurement.violation("what was acknowledged is in every log", finding)
