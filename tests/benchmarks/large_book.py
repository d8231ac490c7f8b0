"""A cluster with a million open orders, and a load that replaces random ones among them."""

import asyncio
import pickle
import sys
import time
from collections.abc import AsyncIterator, Iterator, Sequence
from contextlib import AsyncExitStack, asynccontextmanager, contextmanager
from itertools import pairwise
from random import Random
from tempfile import TemporaryFile
from typing import Final

import uvloop

from quorumbook.cluster.demo.load.benchmark import MANY_CONNECTIONS
from quorumbook.cluster.demo.load.bulk_session import BulkSession
from quorumbook.cluster.demo.load.delivery import Delivery
from quorumbook.cluster.demo.load.flow_frames import FRAME_SIZE
from quorumbook.cluster.demo.load.flow_setup import grant_brokers
from quorumbook.cluster.demo.load.replaying import broker_keys, operator_session
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.processes import await_leader
from quorumbook.node.domain import terms
from quorumbook.node.domain.commands import RECORD_FRAME
from quorumbook.node.protocol.command_frames import CommandFrames
from tests.benchmarks import filling
from tests.benchmarks.builds import Build
from tests.benchmarks.figures import Figures, setting
from tests.benchmarks.filling import ACCOUNTS, LOTS, MARKETS, ORDERS, resting_order
from tests.benchmarks.process_usage import memory_mib, seconds_with_children
from tests.benchmarks.quiet_disk import await_quiet_disk

INTERVALS: Final = setting("INTERVALS", 5)
SUSTAINED: Final = "as fast as possible, with snapshots"
RATE: Final = "requests a second"
WINDOW: Final = 2_048
EVENT_ARCHIVE_BYTES: Final = 512 << 20
"""An eighth of the default, so that files of past events are deleted within a run."""
WARM_UP_COMMANDS: Final = ORDERS * 2 // 5
"""These change nearly every page, so that the first measured snapshot has the full size."""


class LargeBook:
    """Sends commands that cancel random orders, and place each again under a new ID."""

    def __init__(self, deployment: Deployment) -> None:
        """Use a running cluster. Call `fill` first."""
        self.deployment = deployment
        self.nodes = [deployment.running(one.number) or 0 for one in deployment.members]
        (self._broker,) = broker_keys(deployment, MANY_CONNECTIONS)
        self._accounts: Sequence[int] = range(1, ACCOUNTS + 1)
        self._ids = list(range(ORDERS + 1))
        self._random = Random(1)

    async def fill(self) -> None:
        """Open the markets and accounts, and place the orders."""
        async with operator_session(self.deployment) as operator:
            await filling.open_markets(operator, MARKETS)
            await filling.fund_accounts(operator, ACCOUNTS)
            await grant_brokers(operator, [self._broker])
        async with self._session() as broker:
            await filling.rest_orders(broker, ORDERS, self._accounts, MARKETS)

    @asynccontextmanager
    async def _session(self) -> AsyncIterator[BulkSession]:
        endpoints = [member.client for member in self.deployment.members]
        session = BulkSession(endpoints, self._broker, WINDOW, self.deployment.client_authorities())
        await session.open()
        try:
            yield session
        finally:
            await session.close()

    def commands_an_interval(self) -> int:
        """Return how many commands fill the log between two snapshots."""
        reported = await_leader(self.deployment).checkpoint.interval_bytes
        return reported // (FRAME_SIZE + RECORD_FRAME)

    def sustain(self, intervals: int) -> Figures:
        """Send commands as fast as possible, for whole intervals that begin with a snapshot.

        They wait in a file. To generate them in between would give the nodes time to rest.
        """
        commands, memory = self.commands_an_interval(), Figures()
        with TemporaryFile() as file:
            for _ in range(intervals):
                pickle.dump(self.encode(commands), file)
            file.seek(0)
            await_quiet_disk()
            snapshots, before = self.snapshots(), self.processor_seconds()
            uvloop.run(filling.begin_snapshot(self.deployment))
            marks = [(0, time.perf_counter())]
            for number in range(1, intervals + 1):
                sent = sum(one.count for one in self.send(pickle.load(file)))  # noqa: S301
                marks.append((marks[-1][0] + sent, time.perf_counter()))
                memory[f"a node after interval {number}, MiB"] = memory_mib(self.nodes[0], "VmRSS")
        figures = sustained_figures(marks, self.processor_seconds() - before)
        return {**figures, "snapshots saved": self.snapshots() - snapshots, **memory}

    def snapshots(self) -> int:
        """Return how many the first node has saved."""
        files = self.deployment.folder(1).glob("log/*")
        return sum(one.read_bytes().count(b'"snapshot_saved"') for one in files)

    def processor_seconds(self) -> float:
        """Return the processor time of this process, and of the nodes with their children."""
        return time.process_time() + sum(map(seconds_with_children, self.nodes))

    def encode(self, commands: int) -> list[bytes]:
        """Return the next commands for each connection, which has its own share of the orders."""
        return [self._frames(one, commands // MANY_CONNECTIONS) for one in range(MANY_CONNECTIONS)]

    def _frames(self, connection: int, commands: int) -> bytes:
        out, accounts = CommandFrames(1), self._accounts
        own = range(connection + 1, ORDERS + 1, MANY_CONNECTIONS)
        for number in self._random.choices(own, k=commands // 2):
            ordinal, market, price, intent = resting_order(number, len(accounts), MARKETS)
            account = accounts[ordinal - 1]
            out.reduce(account, market, 0, self._ids[number], LOTS)
            self._ids[number] += ORDERS
            out.place(account, market, self._ids[number], price, intent, terms.GTC, LOTS)
        return out.take()

    def send(self, parts: list[bytes], rate: int = 0) -> list[Delivery]:
        """Send what `encode` has returned, as fast as possible if `rate` is 0."""
        deliveries = uvloop.run(self._send(parts, rate))
        assert not any(any(one.code_numbers()) for one in deliveries), deliveries[0].codes()
        return deliveries

    async def _send(self, parts: list[bytes], rate: int) -> list[Delivery]:
        async with AsyncExitStack() as stack:
            sending = []
            for frames in parts:
                session = await stack.enter_async_context(self._session())
                offsets = range(0, len(frames) + 1, FRAME_SIZE)
                sending.append(session.send(frames, offsets, rate // MANY_CONNECTIONS))
            return await asyncio.gather(*sending)


def sustained_figures(marks: Sequence[tuple[float, float]], processor_seconds: float) -> Figures:
    """Return the rates. `marks` has the requests so far and the time, around each interval."""
    (_, began), (requests, ended) = marks[0], marks[-1]
    return {
        RATE: requests / (ended - began),
        **{
            f"the same in interval {number}": (new[0] - old[0]) / (new[1] - old[1])
            for number, (old, new) in enumerate(pairwise(marks), 1)
        },
        "a request in all programs, µs": processor_seconds / requests * 1e6,
        "requests": requests,
    }


def per_second(deliveries: list[Delivery]) -> int:
    """Return the commands a second, from the first command to the last reply."""
    took_ns = max(one.ended_ns for one in deliveries) - min(one.started_ns for one in deliveries)
    return round(sum(one.count for one in deliveries) * 1e9 / took_ns)


@contextmanager
def large_book(build: Build) -> Iterator[LargeBook]:
    """Run and fill a cluster of a build, and delete it afterwards."""
    with build.cluster() as deployment:
        build.ask(deployment.root, "down")
        for member in deployment.members:
            with deployment.config_file(member.number).open("a") as settings:
                settings.write(f"\n[storage]\nevent_archive_bytes_max = {EVENT_ARCHIVE_BYTES}\n")
        build.ask(deployment.root, "up", "--detach")
        print(f"{build.name}: placing the orders", file=sys.stderr)
        book = LargeBook(deployment)
        uvloop.run(book.fill())
        filling.save_snapshot(deployment)
        book.send(book.encode(WARM_UP_COMMANDS))
        yield book
