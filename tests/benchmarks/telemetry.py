"""What metrics, logs and scraping cost: `python -m tests.benchmarks.telemetry [PAIRS]`.

5,000 orders a second trade on a cluster of three on this machine. Switching every 3 seconds, its
nodes keep metrics, write their logs and are scraped once, or do none of that. Prints the processor
time that an order takes on all nodes together, and fails if it is over 3% more with everything on.
"""

import asyncio
import os
import signal
import sys
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from typing import Final

import uvloop

from quorumbook.cluster.load.benchmark import machine
from quorumbook.cluster.load.bulk_session import BulkSession
from quorumbook.cluster.local.deployment import Deployment
from quorumbook.cluster.local.processes import await_leader
from quorumbook.cluster.local.status import fetch
from quorumbook.cluster.output.console import print_lines
from tests.benchmarks.fanout import RATE, SECONDS, prepare, trade
from tests.benchmarks.order_latency import ran_ns, running_cluster

PAIRS: Final = 10
MOST_PERCENT: Final = 3.0


async def scrape(deployment: Deployment) -> None:
    """Ask each node for its metrics, as Prometheus does."""
    pages = [asyncio.to_thread(fetch, member, "/metrics") for member in deployment.members]
    assert all(await asyncio.gather(*pages)), "a node has not answered"


def switch(deployment: Deployment) -> None:
    """Switch metrics and logs of all nodes."""
    for member in deployment.members:
        process = deployment.running(member.number)
        assert process is not None
        os.kill(process, signal.SIGUSR2)


async def measure(deployment: Deployment, pairs: int) -> dict[bool, list[float]]:
    """Return the microseconds that an order took in each turn, with everything on and off."""
    trading = BulkSession([one.client for one in deployment.members], deployment.operator_key())
    await trading.open()
    await prepare(trading)
    await trade(trading)
    found: dict[bool, list[float]] = {True: [], False: []}
    is_on = True
    for turn in range(2 * pairs):
        if turn % 2:  # On, off, off, on: a steady drift affects both equally.
            is_on = not is_on
            switch(deployment)
        before = sum(ran_ns(deployment).values())
        await asyncio.gather(trade(trading), *([scrape(deployment)] if is_on else []))
        found[is_on].append((sum(ran_ns(deployment).values()) - before) / 1e3 / (RATE * SECONDS))
    await trading.close()
    return found


def main(arguments: list[str]) -> int:
    """Measure and print; return 1 if it costs too much."""
    pairs = int(arguments[0]) if arguments else PAIRS
    with (
        TemporaryDirectory(prefix="quorumbook-bench-") as name,
        running_cluster(Path(name), lambda _: ["tests.benchmarks.switched_node"]) as deployment,
    ):
        await_leader(deployment)
        found = uvloop.run(measure(deployment, pairs))
    on, off = median(found[True]), median(found[False])
    ratios = [100 * one / other - 100 for one, other in zip(found[True], found[False], strict=True)]
    print_lines(", ".join(f"{name} {value}" for name, value in machine().items()))
    print_lines(
        f"processor time of an order on all nodes: {on:.1f} us, {off:.1f} us with everything off"
    )
    print_lines(f"difference: {median(ratios):+.1f}% (median of {pairs} pairs of turns)")
    return int(median(ratios) > MOST_PERCENT)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
