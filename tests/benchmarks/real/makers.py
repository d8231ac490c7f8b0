"""The load: makers with their own keys, a subscriber, and a small trader who cancels.

It runs with the SDK of the build that is measured, so it uses only what 0.7 has. The arguments
are the exchange's folder, and the numbers of orders and markets. Each line of its input is a JSON
list with the name of a method and its arguments, and each line of its output is the result.
"""

import asyncio
import gc
import json
import sys
import time
from collections import Counter
from contextlib import AsyncExitStack
from functools import partial
from itertools import count
from pathlib import Path
from random import Random
from typing import Any, Final
from unittest.mock import patch

import uvloop
from nacl.signing import SignedMessage, SigningKey

from quorumbook import Client, Intent, TimeInForce
from quorumbook.client import load_key
from quorumbook.client.local_cluster import find_cluster
from quorumbook.cluster.demo.load import bulk_session
from quorumbook.cluster.demo.load.bulk_session import BulkSession
from quorumbook.cluster.demo.load.delivery import Delivery, frame_offsets, latencies
from quorumbook.config import Endpoint
from quorumbook.node.domain.terms import BUY_NO, BUY_YES, GTC, POST_ONLY
from quorumbook.node.protocol.command_frames import CommandFrames

MAKERS: Final = [f"maker{number}" for number in range(8)]
TRADER: Final = "trader"
_WINDOW: Final = 2_048
_LOTS: Final = 10_000
"""A hundred shares, which cost 10 to 49 USDC."""
_TRADED_MARKETS: Final = 100
_ROUND: Final = 20
"""Commands: nine cancels with their new orders, and two orders that meet another maker's."""
Figures = dict[str, Any]


class BatchedDelivery(Delivery):
    """Sends so many commands in one write. All of them are due with the first."""

    def __init__(self, size: int, *arguments: Any) -> None:
        super().__init__(*arguments)
        self._size = size

    def next_frames(self, window: int, now_ns: int) -> bytes:
        """Return the frames of the writes that are due."""
        self.started_ns = self.started_ns or now_ns
        due = (now_ns - self.started_ns) * self.rate // 10**9
        last = due - due % self._size + self._size - 1
        return super().next_frames(window, self.started_ns + last * 10**9 // self.rate + 1)

    @property
    def durations(self) -> list[tuple[int, int]]:
        """The nanoseconds from when each command's write was due."""
        return [
            (took + place % self._size * 10**9 // self.rate, number)
            for place, (took, number) in enumerate(super().durations)
        ]


class CountingKey(SigningKey):
    """Counts the signatures of all makers. Apart from logins, each is that of one write."""

    signatures = 0

    def sign(self, *arguments: Any, **options: Any) -> SignedMessage:
        """Sign as any key does."""
        CountingKey.signatures += 1
        return super().sign(*arguments, **options)


class Load:
    """Remembers the makers' orders from one step to the next."""

    def __init__(self, data: Path, orders: int, markets: int) -> None:
        self._data, self._markets, self._random = data, markets, Random(1)
        self._ids = [[0] * (orders // len(MAKERS)) for _ in MAKERS]
        self._names = count(time.time_ns())
        self._accounts: list[int] = []

    async def fill(self) -> Figures:
        """Place all orders."""
        parts = []
        for maker, name in enumerate(MAKERS):
            async with Client.local(self._data, name) as client:
                self._accounts.append(client.session.account)
            out = CommandFrames(1)
            for place in range(len(self._ids[maker])):
                self._rest(out, maker, place)
            parts.append(out.take())
        for one in await self._send(parts, 0):
            assert not any(one.code_numbers()), one.codes()
        return {}

    async def requote(
        self, rate: int, commands: int, makers: int = len(MAKERS), write_size: int = 1
    ) -> Figures:
        """Send commands at a rate, or with 0 as fast as possible. One in twenty is a fill.

        At a rate, `write_size` commands are due together.
        """
        delivery = Delivery if write_size == 1 else partial(BatchedDelivery, write_size)
        parts = [self._requotes(one, commands // makers // _ROUND) for one in range(makers)]
        cancels: list[tuple[int, int]] = []
        async with Client.local(self._data, TRADER) as trader, asyncio.TaskGroup() as group:
            beside = [*map(group.create_task, (self._subscribe(), _trade(trader, cancels)))]
            with patch.object(bulk_session, "Delivery", delivery):
                deliveries = await self._send(parts, rate // makers)
            for task in beside:
                task.cancel()
        began = min(one.started_ns for one in deliveries)
        seconds = (max(one.ended_ns for one in deliveries) - began) / 1e9
        durations = [one.durations for one in deliveries]
        # Rounding up to 0.1 ms leaves thousands of values to sort instead of millions.
        steps: Counter[int] = Counter()
        for took, number in (one for some in durations for one in some):
            steps[-(-took // 100_000) * 100_000] += number
        latency, each = latencies(steps.items()), rate // makers
        starts = range(0, len(durations[0]), each) if rate else ()
        return {
            "commands a second": sum(one.count for one in deliveries) / seconds,
            "signed writes a second": CountingKey.signatures / seconds,
            "p50, ms": latency.p50_ns / 1e6,
            "p99, ms": latency.p99_ns / 1e6,
            "slowest cancel of a small trader, ms": latencies(cancels).most_ns / 1e6,
            "rejected": sum(one.count - one.codes()["OK"] for one in deliveries),
            "began": began / 1e9,
            "seconds": seconds,
            "slowest": [max(durations[0][at : at + each])[0] / 1e6 for at in starts],
        }

    async def alone(self, orders: int) -> Figures:
        """Send one order after another."""
        took = []
        async with Client.local(self._data, TRADER) as trader:
            for _ in range(orders):
                began = time.perf_counter_ns()
                await trader.orders.place(
                    1, Intent.BUY_YES, 1_000, _LOTS, time_in_force=TimeInForce.POST_ONLY
                )
                took.append((time.perf_counter_ns() - began, 1))
            await trader.orders.cancel_all()
        latency = latencies(took)
        return {"p50, ms": latency.p50_ns / 1e6, "p99, ms": latency.p99_ns / 1e6}

    def _rest(self, out: CommandFrames, maker: int, place: int) -> None:
        self._ids[maker][place] = name = next(self._names)
        depth, market = divmod(place, self._markets)
        price, intent = self._random.randrange(1_000, 5_000, 100), (BUY_YES, BUY_NO)[depth % 2]
        out.place(self._accounts[maker], market + 1, name, price, intent, POST_ONLY, _LOTS)

    def _requotes(self, maker: int, rounds: int) -> bytes:
        out, account, ids = CommandFrames(1), self._accounts[maker], self._ids[maker]
        intent = (BUY_YES, BUY_NO)[maker % 2]
        for number in range(rounds):
            for place in self._random.choices(range(len(ids)), k=_ROUND // 2 - 1):
                out.reduce(account, place % self._markets + 1, 0, ids[place], _LOTS)
                self._rest(out, maker, place)
            for turn in (2 * number, 2 * number + 1):
                market = turn % _TRADED_MARKETS + 1
                out.place(account, market, next(self._names), 5_000, intent, GTC, _LOTS)
        return out.take()

    async def _send(self, parts: list[bytes], rate: int) -> list[Delivery]:
        addresses, authorities = find_cluster(self._data)
        nodes, sending = [Endpoint(*one) for one in addresses], []
        async with AsyncExitStack() as stack:
            for name, frames in zip(MAKERS, parts, strict=False):
                key = CountingKey(bytes(load_key(self._data / "keys" / f"{name}.key")))
                session = BulkSession(nodes, key, _WINDOW, authorities)
                await session.open()
                stack.push_async_callback(session.close)
                sending.append(session.send(frames, frame_offsets(frames), rate))
            CountingKey.signatures = 0
            return await asyncio.gather(*sending)

    async def _subscribe(self) -> None:
        async with Client.local(self._data, TRADER) as client:
            feed = await client.market_data.market()
            while await feed.batch():
                pass


async def _trade(trader: Client, cancels: list[tuple[int, int]]) -> None:
    while True:
        order = (
            await trader.orders.place(
                1, Intent.BUY_YES, 1_000, _LOTS, time_in_force=TimeInForce.POST_ONLY
            )
        ).result
        await asyncio.sleep(0.1)
        began = time.perf_counter_ns()
        try:
            await trader.orders.cancel(1, order_id=order)
        finally:  # One that is still waiting at the end counts too.
            cancels.append((time.perf_counter_ns() - began, 1))


if __name__ == "__main__":
    gc.disable()  # This process's own pauses would count as latency.
    load = Load(Path(sys.argv[1]), *map(int, sys.argv[2:]))
    for line in sys.stdin:
        method, *arguments = json.loads(line)
        result = uvloop.run(getattr(load, method)(*arguments))
        gc.collect()
        print(json.dumps(result), flush=True)
