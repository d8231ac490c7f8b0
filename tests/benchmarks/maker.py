"""One market maker with 1,000 markets: `python -m tests.benchmarks.maker`.

It lays all ladders, rests, and follows a trade in every market, with a change of leader in the
middle. The run fails unless every book has its whole ladder at the new price.
"""

import asyncio
import os
import signal
import time
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from quorumbook.client import Client
from quorumbook.cluster.deploy.markets import find_programs
from quorumbook.cluster.load.demonstration import free_base_port
from quorumbook.cluster.local.processes import signal_node
from quorumbook.cluster.local.side_processes import running
from quorumbook.cluster.output.console import print_table
from quorumbook.node.domain.terms import Intent, TimeInForce
from tests.support.terminal import Terminal, settle

MARKETS: Final = 1_000
IDLE_SECONDS: Final = 30
_PATIENCE_SECONDS: Final = 600


def usage(process: int) -> tuple[float, float]:
    """Return the processor time of a process in seconds, and its memory in MB."""
    fields = Path(f"/proc/{process}/stat").read_text().rpartition(")")[2].split()
    seconds = (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")
    return seconds, int(fields[21]) * os.sysconf("SC_PAGE_SIZE") / 1e6


async def trade(data: Path, markets: range) -> None:
    """Buy the two best steps of each market."""
    async with Client.local(data, "trader") as client:
        for market in markets:
            await client.orders.place(
                market, Intent.BUY_YES, 5_200, 10**5, time_in_force=TimeInForce.IOC
            )


async def await_ladders(data: Path, bid: int) -> None:
    """Wait until every book has ten steps a side, and this best bid."""
    async with asyncio.timeout(_PATIENCE_SECONDS), Client.local(data) as client:
        for market in range(1, MARKETS + 1):
            while True:
                _, bids, asks = await client.queries.depth(market)
                if min(len(bids), len(asks)) >= 10 and bids[0].price == bid:
                    break
                await asyncio.sleep(0.2)


def measure(terminal: Terminal, leader: int) -> list[tuple[str, str]]:
    """Return the figures of a cluster whose maker has just started."""
    data, maker = terminal.data, running(terminal.data / "maker")
    assert maker is not None
    settle(lambda: all(one.health == "ok" for one in find_programs(data)), _PATIENCE_SECONDS)
    asyncio.run(await_ladders(data, 4_900))
    laid, _ = usage(maker)
    time.sleep(IDLE_SECONDS)
    rested, _ = usage(maker)
    terminal("account", "create", "trader", "--deposit", "100000")
    asyncio.run(trade(data, range(1, MARKETS // 2)))
    signal_node(terminal.deployment, leader, signal.SIGKILL)
    asyncio.run(trade(data, range(MARKETS // 2, MARKETS + 1)))
    asyncio.run(await_ladders(data, 5_100))
    traded, megabytes = usage(maker)
    return [
        (f"start, and lay {MARKETS:,} ladders", f"{laid:.1f} s of processor time"),
        ("idle", f"{(rested - laid) / IDLE_SECONDS:.2%} of a core"),
        ("follow one trade", f"{(traded - rested) / MARKETS * 1_000:.1f} ms of processor time"),
        ("memory", f"{megabytes:.0f} MB"),
    ]


def main() -> None:
    """Run the benchmark on a cluster of its own."""
    with TemporaryDirectory() as folder:
        file, terminal = Path(folder) / "markets.csv", Terminal(Path(folder) / "cluster")
        rows = "".join(f"Event {one},Market {one},100\n" for one in range(MARKETS))
        file.write_text("event,market,liquidity\n" + rows)
        try:
            port = str(free_base_port())
            started = terminal("up", "--markets", str(file), "--base-port", port, "--detach")
            print_table("market maker", ("what", "costs"), measure(terminal, started["leader"]))
        finally:
            terminal("down")


if __name__ == "__main__":
    main()
