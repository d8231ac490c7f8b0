"""What a backup of a large node costs the orders that arrive meanwhile.

`python -m tests.benchmarks.backup [ORDERS ACCOUNTS MARKETS]`.

Fills a cluster of three (1,000,000 resting orders, 100,000 accounts, 10,000 markets) and waits for
a snapshot. Then it sends 1,000 orders a second: alone, and during each kind of backup of the leader
and of a follower. An order's latency counts from when it was due, so a pause hides nothing.

One slow sync of the disk can decide a phase's p99. So the phases run in three rounds, each in
another order, and the table has their medians. The exit code is 1 if a backup raises that p99 by
more than 20 ms.
"""

import asyncio
import gc
import json
import shutil
import sys
import time
from collections import defaultdict
from collections.abc import Awaitable
from pathlib import Path
from statistics import median, quantiles
from tempfile import TemporaryDirectory
from typing import Final

import uvloop

from quorumbook import Client, Intent
from quorumbook.cluster.load.demonstration import free_base_port
from quorumbook.cluster.local.deployment import Deployment, Plan, create_deployment
from quorumbook.cluster.local.processes import await_leader, start_node, stop_all
from quorumbook.cluster.output.console import print_table
from tests.benchmarks.machine_pauses import longest_ms, watching_pauses
from tests.benchmarks.quiet_disk import await_quiet_disk
from tests.benchmarks.restart import ACCOUNTS, MARKETS, ORDERS, fill_and_save

RATE: Final = 1_000
ALONE_SECONDS: Final = 10
ROUNDS: Final = 3
RISE_MS_MAX: Final = 20
_ALONE: Final = "no backup"
Figures = dict[str, float]


def main(arguments: list[str]) -> int:
    """Measure and print; return the exit code."""
    orders, accounts, markets = map(int, arguments or (ORDERS, ACCOUNTS, MARKETS))
    with TemporaryDirectory(prefix="quorumbook-bench-") as folder:
        plan = Plan(3, free_base_port(), "default")
        deployment = create_deployment(Path(folder, "cluster"), plan)
        try:
            for member in deployment.members:
                start_node(deployment, member.number)
            fill_and_save(deployment, orders, accounts, markets)
            runs = uvloop.run(_measure(deployment, accounts, markets))
        finally:
            stop_all(deployment)
    rise = max(run["p99_ms"] for run in runs.values()) - runs[_ALONE]["p99_ms"]
    print_table(
        f"{RATE:,} orders a second beside {orders:,} resting ones",
        ("during", "seconds", "p50 ms", "p99 ms", "longest ms", "slowest sync", "machine's pause"),
        [(name, *run.values()) for name, run in runs.items()],
    )
    print(json.dumps({"orders": orders, "p99_rise_ms": round(rise, 2), "runs": runs}))
    return int(rise > RISE_MS_MAX)


async def _measure(deployment: Deployment, accounts: int, markets: int) -> dict[str, Figures]:
    leader = await_leader(deployment).node
    backups = [
        (role, number, words)
        for role, number in (("leader", leader), ("follower", leader % 3 + 1))
        for words in (("create",), ("run", "--once"))
    ]
    gc.disable()  # This process's own pauses would count as latency.
    runs: defaultdict[str, list[Figures]] = defaultdict(list)
    async with Client.local(deployment.root) as client:

        async def during(name: str, work: Awaitable[None]) -> None:
            await asyncio.to_thread(await_quiet_disk)  # Or it pays for the phase before it.
            with watching_pauses() as pauses, watching_pauses(of_disk=True) as syncs:
                running = asyncio.ensure_future(work)
                figures = await _trade_during(client, accounts, markets, running)
            figures["longest_sync_ms"] = longest_ms(syncs)
            figures["machine_pause_ms"] = longest_ms(pauses)
            print(f"{name}: {figures}", file=sys.stderr)
            runs[name].append(figures)

        await during("warm-up", asyncio.sleep(1))
        runs.clear()
        for turn in range(ROUNDS):
            await during(_ALONE, asyncio.sleep(ALONE_SECONDS))
            for role, number, words in backups[turn:] + backups[:turn]:
                target = deployment.root.with_name(f"{words[0]}-{role}-{turn}")
                backup = _back_up(deployment, *words, str(number), str(target))
                await during(f"backup {' '.join(words)}, {role}", backup)
                # Or the kernel frees its page cache during a later phase, which can stall the disk.
                await asyncio.to_thread(shutil.rmtree, target)
    return {
        name: {figure: median(one[figure] for one in some) for figure in some[0]}
        for name, some in runs.items()
    }


async def _back_up(deployment: Deployment, *words: str) -> None:
    process = await asyncio.create_subprocess_exec(
        *(sys.executable, "-m", "quorumbook.cluster", "backup", *words),
        *("--no-database", "--data", str(deployment.root)),
        stdout=asyncio.subprocess.DEVNULL,
    )
    assert await process.wait() == 0


async def _trade_during(
    client: Client, accounts: int, markets: int, work: asyncio.Future[None]
) -> Figures:
    async def place(number: int, due: float) -> float:
        account, market = number % accounts + 1, number % markets + 1
        await client.orders.place(market, Intent.BUY_YES, 1_000, 10, account=account)
        return 1e3 * (time.perf_counter() - due)

    began = time.perf_counter()
    orders: list[asyncio.Task[float]] = []
    while not work.done():
        while (due := began + len(orders) / RATE) <= time.perf_counter():
            orders.append(asyncio.create_task(place(len(orders), due)))
        await asyncio.sleep(1 / RATE)
    await work
    latencies = await asyncio.gather(*orders)
    return {
        "seconds": round(len(orders) / RATE, 1),
        "p50_ms": round(median(latencies), 2),
        "p99_ms": round(quantiles(latencies, n=100)[-1], 2),
        "longest_ms": round(max(latencies), 2),
    }


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
