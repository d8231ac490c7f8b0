"""A node with a large state: its memory, and what a restart costs.

`python -m tests.benchmarks.restart [ORDERS ACCOUNTS MARKETS]`.

Fills a cluster of three (1,000,000 resting orders, 100,000 accounts, 10,000 markets), waits for a
snapshot, stops a follower and starts it again. Prints its resident memory before, at its peak and
after, and the processor time and the seconds until it serves again; then the same as one line of
JSON.
"""

import json
import sys
import time
from collections.abc import Callable, Sequence
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

import uvloop

from quorumbook.cluster.demo.load.bulk_session import BulkSession
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.demo.load.flow_setup import execute
from quorumbook.cluster.demo.load.replaying import operator_session
from quorumbook.cluster.runtime.local.deployment import Deployment, Plan, create_deployment
from quorumbook.cluster.runtime.local.processes import (
    await_leader,
    start_node,
    stop_all,
    stop_nodes,
)
from quorumbook.cluster.runtime.local.status import poll_status
from quorumbook.cluster.runtime.output.console import print_table
from quorumbook.node.domain import commands, terms
from quorumbook.node.protocol.command_frames import CommandFrames
from tests.benchmarks.process_usage import memory_mib, processor_seconds

ORDERS: Final = 1_000_000
ACCOUNTS: Final = 100_000
MARKETS: Final = 10_000
MARKETS_PER_EVENT: Final = 200
DEPOSIT_MICRO_USDC: Final = 1_000_000_000_000
CHUNK: Final = 50_000
"""Commands that are written at once."""
LOTS: Final = 10
LEVELS: Final = 4_000
SETTLE_SECONDS: Final = 3
"""A node reports a snapshot before it has freed the memory for it, which counts as the peak."""

Figures = dict[str, float]


def main(arguments: list[str]) -> None:
    """Measure and print."""
    orders, accounts, markets = map(int, arguments or (ORDERS, ACCOUNTS, MARKETS))
    figures = measure(orders, accounts, markets)
    say_restart([figures])
    print(json.dumps(figures))


def say_restart(runs: list[Figures]) -> None:
    """Print the figures as a table."""
    columns = tuple(name.replace("_", " ") for name in runs[0])
    print_table(
        "restart of a node with a large state", columns, [tuple(run.values()) for run in runs]
    )


def measure(orders: int = ORDERS, accounts: int = ACCOUNTS, markets: int = MARKETS) -> Figures:
    """Fill a node, restart it, and return what it took."""
    with TemporaryDirectory(prefix="quorumbook-bench-") as folder:
        deployment = create_deployment(
            Path(folder) / "cluster", Plan(3, free_base_port(), "default")
        )
        try:
            processes = {
                member.number: start_node(deployment, member.number)
                for member in deployment.members
            }
            fill_and_save(deployment, orders, accounts, markets)
            follower = await_leader(deployment).node % len(processes) + 1
            before = memory_mib(processes[follower], "VmRSS")
            peak = memory_mib(processes[follower], "VmHWM")
            stop_nodes(deployment, [follower])
            began = time.monotonic()
            again = start_node(deployment, follower)
            seconds = time.monotonic() - began
            return {
                "orders": orders,
                "accounts": accounts,
                "markets": markets,
                "memory_mib": before,
                "memory_peak_mib": peak,
                "memory_after_restart_mib": memory_mib(again, "VmRSS"),
                "restart_seconds": round(seconds, 1),
                "restart_cpu_seconds": round(processor_seconds(again), 1),
            }
        finally:
            stop_all(deployment)


def fill_and_save(deployment: Deployment, orders: int, accounts: int, markets: int) -> None:
    """Rest orders in a running cluster, and wait until every node has saved them in a snapshot."""
    await_leader(deployment)
    uvloop.run(_fill(deployment, orders, accounts, markets))
    save_snapshot(deployment)


def save_snapshot(deployment: Deployment) -> None:
    """Ask for a snapshot, and wait until every node has saved it."""
    index = await_leader(deployment).applied_index
    uvloop.run(begin_snapshot(deployment))
    for member in deployment.members:
        _await_snapshot(deployment, member.number, index)
    time.sleep(SETTLE_SECONDS)


def resting_order(number: int, accounts: int, markets: int) -> tuple[int, int, int, int]:
    """Return the account, market, price and intent of an order. Each has a position of its own."""
    market = (number * 7 + number // accounts) % markets + 1
    # NO at p is an ask at 1 - p: nothing fills.
    intent = terms.BUY_YES if number % 2 else terms.BUY_NO
    return number % accounts + 1, market, number * 13 % LEVELS + 1, intent


async def open_markets(operator: BulkSession, markets: int) -> None:
    """Create and open the first markets of an exchange."""

    def create(out: CommandFrames, number: int) -> None:
        if number % MARKETS_PER_EVENT == 1:
            out.event_create(False, f"event {number}")
        event = (number - 1) // MARKETS_PER_EVENT + 1
        out.market_create(event, 1, 0, 0, f"market {number}")
        out.lifecycle(commands.MARKET_OPEN, number, 0)

    await _send(operator, markets, create)


async def fund_accounts(operator: BulkSession, accounts: int) -> None:
    """Open and credit the first accounts of an exchange without a vault."""

    def fund(out: CommandFrames, number: int) -> None:
        identity = number.to_bytes(32, "big")
        out.account_open(terms.NET, identity[12:], identity)
        out.deposit(number, DEPOSIT_MICRO_USDC, number)

    await _send(operator, accounts, fund)


async def rest_orders(
    session: BulkSession, orders: int, accounts: Sequence[int], markets: int
) -> None:
    """Place the orders that `resting_order` describes, for the accounts with these numbers."""

    def place(out: CommandFrames, number: int) -> None:
        account, market, price, intent = resting_order(number, len(accounts), markets)
        out.place(accounts[account - 1], market, number, price, intent, terms.GTC, LOTS)

    await _send(session, orders, place)


async def _fill(deployment: Deployment, orders: int, accounts: int, markets: int) -> None:
    async with operator_session(deployment) as operator:
        await open_markets(operator, markets)
        await fund_accounts(operator, accounts)
        await rest_orders(operator, orders, range(1, accounts + 1), markets)


async def begin_snapshot(deployment: Deployment) -> None:
    """Ask for a snapshot, which also begins a new interval between snapshots."""
    async with operator_session(deployment) as operator:
        await execute(operator, lambda out: out.checkpoint())


def _await_snapshot(deployment: Deployment, node: int, index: int) -> None:
    """Wait until a node has saved its state after `index`."""
    while (status := poll_status(deployment)[node]) is None or status.checkpoint.index <= index:
        time.sleep(0.2)


async def _send(
    operator: BulkSession, count: int, write: Callable[[CommandFrames, int], None]
) -> None:
    """Write what belongs to each number from 1 to `count`, in chunks."""
    for first in range(1, count + 1, CHUNK):

        def chunk(out: CommandFrames, first: int = first) -> None:
            for number in range(first, min(first + CHUNK, count + 1)):
                write(out, number)

        await execute(operator, chunk)


if __name__ == "__main__":
    main(sys.argv[1:])
