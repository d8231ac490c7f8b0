"""Fills a cluster with markets, accounts and resting orders. `ORDERS=1000000` sets the size."""

import time
from collections.abc import Callable, Sequence
from typing import Final

import uvloop

from quorumbook.cluster.demo.load.bulk_session import BulkSession
from quorumbook.cluster.demo.load.flow_setup import execute
from quorumbook.cluster.demo.load.replaying import operator_session
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.processes import (
    await_leader,
)
from quorumbook.cluster.runtime.local.status import poll_status
from quorumbook.node.domain import commands, terms
from quorumbook.node.protocol.command_frames import CommandFrames
from tests.benchmarks.figures import setting

ORDERS: Final = setting("ORDERS", 1_000_000)
ACCOUNTS: Final = ORDERS // 10
MARKETS: Final = max(100, ORDERS // 100)
MARKETS_PER_EVENT: Final = 200
DEPOSIT_MICRO_USDC: Final = 1_000_000_000_000
CHUNK: Final = 50_000
"""Commands that are written at once."""
LOTS: Final = 10
LEVELS: Final = 4_000
SETTLE_SECONDS: Final = 3
"""A node reports a snapshot before it has freed the memory for it, which counts as the peak."""


def save_snapshot(deployment: Deployment) -> None:
    """Ask for a snapshot, and wait until every node has saved it."""
    index = await_leader(deployment).applied_index
    uvloop.run(begin_snapshot(deployment))
    await_snapshots(deployment, index)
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


async def begin_snapshot(deployment: Deployment) -> None:
    """Ask for a snapshot, which also begins a new interval between snapshots."""
    async with operator_session(deployment) as operator:
        await execute(operator, lambda out: out.checkpoint())


def await_snapshots(deployment: Deployment, index: int) -> None:
    """Wait until every node has saved its state after `index`."""
    while not all(one and one.checkpoint.index > index for one in poll_status(deployment).values()):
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
