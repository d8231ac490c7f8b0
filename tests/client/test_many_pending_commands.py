"""The client's work per command does not grow with the number of pending commands."""

import asyncio
import sys
from collections.abc import Awaitable, Callable
from dataclasses import replace
from pathlib import Path
from types import FrameType

import pytest

from quorumbook import client
from quorumbook.client import Client, NewOrder, Reply
from quorumbook.client.transport.resend import ResendQueue
from quorumbook.node.domain.terms import Intent
from quorumbook.node.protocol.command_frames import CommandFrames
from tests.client.test_client import QUICK, client_of, set_up
from tests.support.node.single_node import OPERATOR, TRADERS, three_nodes

pytestmark = pytest.mark.slow

SDK = str(Path(client.__file__).parent)
WINDOWS = 2
"""The size of the small run, in windows. The large run has four times as many commands."""
PATIENT = replace(QUICK, reply=300.0)
"""The calls are counted, not timed. Counting is slow, and the last order waits for all others."""


async def calls_during(work: Awaitable[object]) -> int:
    """Return how many functions of the SDK are called until `work` is done."""
    calls = 0

    def count(frame: FrameType, event: str, _: object) -> None:
        nonlocal calls
        calls += event == "call" and frame.f_code.co_filename.startswith(SDK)

    sys.setprofile(count)
    try:
        await work
    finally:
        sys.setprofile(None)
    return calls


async def place_in_a_batch(trader: Client, count: int) -> None:
    """Place orders with one call, and take them out with another."""
    order = NewOrder(market=1, intent=Intent.BUY_YES, price=1_000, lots=100)
    placed = await trader.orders.place_many([order] * count)
    ids = [one.result for one in placed if isinstance(one, Reply)]
    assert len(ids) == count
    assert all(isinstance(one, Reply) for one in await trader.orders.cancel_many(ids))


async def place_one_by_one(trader: Client, count: int) -> None:
    """Place orders with a call each, all at the same time."""
    orders = (trader.orders.place(1, Intent.BUY_YES, 1_000, 100) for _ in range(count))
    placed = await asyncio.gather(*orders)
    assert [one.result for one in placed] == sorted(one.result for one in placed)
    await trader.orders.cancel_all()


async def compare_small_and_large_runs() -> None:
    place: Callable[[Client, int], Awaitable[None]]
    async with three_nodes() as nodes:
        async with client_of(nodes, OPERATOR) as operator:
            await set_up(operator)
        async with client_of(nodes, TRADERS[0], PATIENT) as trader:
            few = WINDOWS * trader.session.room
            for place in (place_in_a_batch, place_one_by_one):
                some = await calls_during(place(trader, few))
                many = await calls_during(place(trader, 4 * few))
                # The first window never waits for room: 7 times as many do. A square gives 16.
                assert many < 7 * some


def test_client_work_grows_linearly_with_the_number_of_orders() -> None:
    asyncio.run(compare_small_and_large_runs())


def test_resend_queue_tracks_at_most_one_window_of_commands_in_flight() -> None:
    for pieces in (1, 64):
        queue = ResendQueue(4)
        frames = CommandFrames(1)
        for _ in range(pieces):
            for number in range(64 // pieces):
                frames.cancel(1, 1, number, 0)
            queue.add(frames.take(), 64 // pieces)
        sent = queue.sendable()
        while queue.sent < queue.next_sequence:
            queue.skip(queue.base)
            sent += queue.sendable()
            assert len(queue.on_their_way) <= queue.window
        queue.rewind()
        assert queue.sendable() == sent[-len(sent) // 64 * 4 :]
