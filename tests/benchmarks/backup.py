"""What a backup of a large node costs the orders that arrive meanwhile.

`python -m tests.benchmarks.backup [ORDERS ACCOUNTS MARKETS]`.

Fills a cluster of three (1,000,000 resting orders, 100,000 accounts, 10,000 markets) and waits for
a snapshot. Then it sends 1,000 orders a second: alone, and during each kind of backup of the leader
and of a follower. An order's latency counts from when it was due, so a pause hides nothing.

On few cores, any busy process delays orders, and the machine's speed varies. So each backup is
compared with a process that only computes, directly before and after it. The exit code is 1 if one
kind of backup raises the orders' p99 by more than 20 ms in three of five rounds, because a single
slow sync of the disk can decide one round. Each kind runs only until three of its rounds agree.
Pauses that add up to less than 1% of a backup's time show only in the column "longest ms".

`PAUSE_MS=50` shows that the check can fail: it stops the leader for that long in each second of a
backup.
"""

import asyncio
import gc
import json
import os
import shutil
import signal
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
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.local.deployment import Deployment, Plan, create_deployment
from quorumbook.cluster.runtime.local.processes import await_leader, start_node, stop_all
from quorumbook.cluster.runtime.output.console import print_table
from tests.benchmarks.machine_pauses import longest_ms, watching_pauses
from tests.benchmarks.quiet_disk import await_quiet_disk
from tests.benchmarks.restart import ACCOUNTS, MARKETS, ORDERS, fill_and_save

RATE: Final = 1_000
ALONE_SECONDS: Final = 10
BUSY_SECONDS: Final = 8
AGREEING_ROUNDS: Final = 3
RISE_MS_MAX: Final = 20
_ALONE: Final = "no backup"
_BUSY: Final = "a busy process"
_COMPUTE: Final = f"""
import os, time
os.nice(19)
end = time.monotonic() + {BUSY_SECONDS}
while time.monotonic() < end: pass
"""
Figures = dict[str, float]


def main(arguments: list[str]) -> int:
    """Measure and print; return the exit code."""
    orders, accounts, markets = map(int, arguments or (ORDERS, ACCOUNTS, MARKETS))
    pause_seconds = float(os.environ.get("PAUSE_MS", "0")) / 1e3
    with TemporaryDirectory(prefix="quorumbook-bench-") as folder:
        plan = Plan(3, free_base_port(), "default")
        deployment = create_deployment(Path(folder, "cluster"), plan)
        try:
            for member in deployment.members:
                start_node(deployment, member.number)
            fill_and_save(deployment, orders, accounts, markets)
            runs, rises = uvloop.run(_measure(deployment, accounts, markets, pause_seconds))
        finally:
            stop_all(deployment)
    rise = max(map(median, rises.values()))
    print_table(
        f"{RATE:,} orders a second beside {orders:,} resting ones",
        ("during", "seconds", "p50 ms", "p99 ms", "longest ms", "slowest sync", "machine's pause"),
        [(name, *run.values()) for name, run in runs.items()],
    )
    print_table(
        f"Rise of the p99 in ms, compared with {_BUSY}. The median may be at most {RISE_MS_MAX}",
        ("during", "median", "each round"),
        [(name, round(median(some), 1), ", ".join(map(str, some))) for name, some in rises.items()],
    )
    print(json.dumps({"orders": orders, "p99_rise_ms": round(rise, 2), "runs": runs}))
    return int(rise > RISE_MS_MAX)


def _is_decided(rises: list[float]) -> bool:
    above = sum(one > RISE_MS_MAX for one in rises)
    return max(above, len(rises) - above) >= AGREEING_ROUNDS


async def _measure(
    deployment: Deployment, accounts: int, markets: int, pause_seconds: float
) -> tuple[dict[str, Figures], dict[str, list[float]]]:
    """Return the medians of each phase, and what each backup has added to the p99."""
    leader = await_leader(deployment).node
    leader_process = deployment.running(leader)
    assert leader_process is not None
    backups = {
        f"backup {words}, {role}": (*words.split(), str(number))
        for role, number in (("leader", leader), ("follower", leader % 3 + 1))
        for words in ("create", "run --once")
    }
    rises: dict[str, list[float]] = {name: [] for name in backups}
    gc.disable()  # This process's own pauses would count as latency.
    runs: defaultdict[str, list[Figures]] = defaultdict(list)
    async with Client.local(deployment.root) as client:

        async def during(name: str, work: Awaitable[None]) -> float:
            await asyncio.to_thread(await_quiet_disk)  # Or it pays for the phase before it.
            with watching_pauses() as pauses, watching_pauses(of_disk=True) as syncs:
                running = asyncio.ensure_future(work)
                figures = await _trade_during(client, accounts, markets, running)
            figures["longest_sync_ms"] = longest_ms(syncs)
            figures["machine_pause_ms"] = longest_ms(pauses)
            print(f"{name}: {figures}", file=sys.stderr)
            runs[name].append(figures)
            return figures["p99_ms"]

        await during("warm-up", asyncio.sleep(1))
        runs.clear()
        while undecided := [name for name in backups if not _is_decided(rises[name])]:
            await during(_ALONE, asyncio.sleep(ALONE_SECONDS))
            before = await during(_BUSY, _run_python("-c", _COMPUTE))
            for name in undecided:
                target = deployment.root.with_name(f"{name} {len(rises[name])}")
                backup = _back_up(deployment, *backups[name], str(target))
                p99_ms = await during(name, _with_pauses(backup, leader_process, pause_seconds))
                # Or the kernel frees its page cache during a later phase, which can stall the disk.
                await asyncio.to_thread(shutil.rmtree, target)
                after = await during(_BUSY, _run_python("-c", _COMPUTE))
                # The lower one counts, so that a stall beside the busy process excuses nothing.
                rises[name].append(round(p99_ms - min(before, after), 1))
                before = after
    medians = {
        name: {figure: round(median(one[figure] for one in some), 2) for figure in some[0]}
        for name, some in runs.items()
    }
    return medians, rises


async def _back_up(deployment: Deployment, *words: str) -> None:
    options = ("--no-database", "--data", str(deployment.root))
    await _run_python("-m", "quorumbook.cluster", "backup", *words, *options)


async def _run_python(*arguments: str) -> None:
    # In our session (autogroup), the child would take processor time from the measuring client.
    process = await asyncio.create_subprocess_exec(
        sys.executable, *arguments, stdout=asyncio.subprocess.DEVNULL, start_new_session=True
    )
    try:
        assert await process.wait() == 0
    finally:
        if process.returncode is None:  # Ctrl-C does not reach another session.
            process.kill()


async def _with_pauses(work: Awaitable[None], process: int, seconds: float) -> None:
    running = asyncio.ensure_future(work)
    while seconds and not running.done():
        os.kill(process, signal.SIGSTOP)
        try:
            await asyncio.sleep(seconds)
        finally:
            os.kill(process, signal.SIGCONT)
        await asyncio.wait([running], timeout=1 - seconds)
    await running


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
