"""The client against node processes whose leader is killed repeatedly."""

import asyncio
import os
import signal
from collections.abc import Iterator
from pathlib import Path

import pytest
import uvloop

from quorumbook.client import Client
from quorumbook.client.event_types.private_events import OrderRested
from quorumbook.client.timing import ClientTiming
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.local.deployment import Deployment, Plan, create_deployment
from quorumbook.cluster.runtime.local.processes import (
    await_leader,
    await_stopped,
    start_node,
    stop_all,
)
from quorumbook.node.domain.terms import Intent

pytestmark = pytest.mark.integration

KILLS = 5
WORKERS = 20
ORDERS = 100
"""For each worker and kill. With no bound, a fast machine reaches the limit of open orders."""
ADDRESS = bytes(range(20))
PATIENT = ClientTiming(reply=120)
"""A machine that runs other tests may need long to elect a leader that lasts."""


@pytest.fixture
def deployment(tmp_path: Path) -> Iterator[Deployment]:
    """Three running nodes, all of which are gone afterwards."""
    made = create_deployment(tmp_path / "cluster", Plan(3, free_base_port(), "default"))
    try:
        for member in made.members:
            start_node(made, member.number)
        await_leader(made)
        yield made
    finally:
        stop_all(made)


def restart(deployment: Deployment, node: int) -> None:
    """Start a killed node again, once its process has ended."""
    await_stopped(deployment, [node])
    start_node(deployment, node)


def test_orders_and_events_arrive_exactly_once_while_leaders_are_killed(
    deployment: Deployment,
) -> None:
    async def trade() -> None:
        async with Client.local(deployment.root, timing=PATIENT) as venue:
            event = (await venue.admin.create_event("weather", exclusive=False)).result
            market = (await venue.admin.create_market(event, "rain")).result
            await venue.admin.open_market(market)
            account = (await venue.admin.open_account(ADDRESS, bytes(32))).result
            await venue.admin.deposit(account, 1_000_000_000_000, 1)
            executions = await venue.market_data.executions(account)
            feed = await venue.market_data.book(market)
            placed: list[int] = []

            async def place(worker: int) -> None:
                for _ in range(ORDERS):
                    reply = await venue.orders.place(
                        market, Intent.BUY_YES, 4_000 + worker, 100, account=account
                    )
                    placed.append(reply.result)

            for _ in range(KILLS):
                leader = (await asyncio.to_thread(await_leader, deployment)).node
                process = deployment.running(leader)
                assert process is not None
                reached = len(placed) + 100
                workers = asyncio.gather(*(place(number) for number in range(WORKERS)))
                while len(placed) < reached and not workers.done():
                    await asyncio.sleep(0.001)
                os.kill(process, signal.SIGKILL)
                assert not workers.done(), workers.exception()
                await asyncio.gather(workers, asyncio.to_thread(restart, deployment, leader))

            assert len(placed) == len(set(placed)) == KILLS * WORKERS * ORDERS
            received = []
            async for one in executions:
                assert isinstance(one, OrderRested)
                received.append((one.header.stream_sequence, one.order_id))
                if len(received) == len(placed):
                    break
            assert [sequence for sequence, _ in received] == list(range(2, len(placed) + 2))
            assert sorted(order for _, order in received) == sorted(placed)
            record = await venue.queries.market(market)
            assert record is not None
            assert record.orders == len(placed)
            book = await feed.until(record.stream_sequence)
            assert sum(book.bids.values()) == 100 * len(placed)
            assert venue.session.reconnections >= KILLS

    uvloop.run(trade())
