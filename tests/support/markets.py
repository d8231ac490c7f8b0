"""Three nodes in one process with the markets of a file, for resolvers and the market maker."""

import asyncio
import threading
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Coroutine, Iterator
from contextlib import AsyncExitStack, asynccontextmanager, contextmanager
from functools import wraps
from inspect import Signature
from pathlib import Path
from queue import SimpleQueue
from tempfile import TemporaryDirectory
from typing import Any

from aiohttp import web
from nacl.signing import SigningKey

from quorumbook.client import Client
from quorumbook.cluster.runtime.venue.deposits import credit
from quorumbook.cluster.services.markets.file import MarketsFile, read_markets_file
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.genesis import Genesis, default_limits
from quorumbook.node.engine.venue import Venue
from tests.support.node.single_node import CLUSTER_ID, OPERATOR, SingleNode, set_leader

USDC = 1_000_000
Handler = Callable[[web.Request], Awaitable[web.StreamResponse]]


def file_of(text: str) -> MarketsFile:
    """Return what a markets file in TOML says."""
    with TemporaryDirectory() as folder:
        path = Path(folder) / "markets.toml"
        path.write_text(text)
        return read_markets_file(path)


class Exchange:
    """The nodes, and the clients and tasks of a test, which end with it."""

    def __init__(self, nodes: list[SingleNode], ending: AsyncExitStack) -> None:
        """Take running nodes."""
        self.nodes = nodes
        self.addresses = [("127.0.0.1", node.port) for node in nodes]
        self._ending = ending
        self._tasks: list[asyncio.Task[None]] = []
        self.operator = self.client(OPERATOR)
        self.ahead_ns = 0
        """How far the log's time is ahead of the clock."""

    def client(self, key: SigningKey) -> Client:
        """Return a client that is not open yet."""
        client = Client(self.addresses, key)
        self._ending.push_async_callback(client.close)
        return client

    async def trader(self, cash: int, address: bytes = b"") -> Client:
        """Return the open client of a new account."""
        key = SigningKey.generate()
        public = bytes(key.verify_key)
        opened = await self.operator.admin.open_account(address or public[:20], public)
        await credit(self.operator, opened.result, cash)
        return await self.client(key).open()

    async def create(self, file: MarketsFile, *, opens: bool = True) -> None:
        """Create the rows of a file, without their times."""
        admin = self.operator.admin
        for event in file.events:
            number = (await admin.create_event(event.name, exclusive=event.exclusive)).result
            markets = [
                await admin.create_market(
                    number,
                    one.name,
                    tick=one.terms.tick,
                    taker_fee_bps=one.terms.taker_fee_bps,
                    maker_fee_bps=one.terms.maker_fee_bps,
                )
                for one in event.markets
            ]
            for market in markets if opens else ():
                await admin.open_market(market.result)

    def start(self, work: Coroutine[Any, Any, None]) -> asyncio.Task[None]:
        """Run a program until it is stopped or the test ends."""
        task = asyncio.create_task(work)
        self._tasks.append(task)
        self._ending.push_async_callback(self.stop, task)
        return task

    async def stop(self, task: asyncio.Task[None]) -> None:
        """End a program."""
        task.cancel()
        await asyncio.gather(task, return_exceptions=True)

    def fail_over(self) -> None:
        """Make the next node the leader."""
        place = next(place for place, node in enumerate(self.nodes) if node.is_leader)
        self.tick()
        set_leader(self.nodes, self.nodes[(place + 1) % len(self.nodes)])

    def tick(self) -> None:
        """Commit an empty entry at the current time, so that timers run."""
        for node in self.nodes:
            node.begins_ns = time.time_ns() + self.ahead_ns
        leader = next(node for node in self.nodes if node.is_leader)
        leader.commit([], 0)
        leader.request_proposal()

    async def until(self, reached: Callable[[], object]) -> None:
        """Let time pass until something is true. Fail if a program has failed."""
        while True:
            found = reached()
            if await found if isinstance(found, Awaitable) else found:
                return
            for task in self._tasks:
                if task.done() and not task.cancelled():
                    self._tasks.remove(task)
                    task.result()
            self.tick()
            await asyncio.sleep(0.01)


@asynccontextmanager
async def nodes_in_process(count: int = 3, seconds: float | None = 60) -> AsyncIterator[Exchange]:
    """Run gateways and engines in this process, without Raft. Only a hang reaches the deadline."""
    genesis = Genesis(CLUSTER_ID, 0, bytes(OPERATOR.verify_key), default_limits(), NEWEST_RULES)
    nodes = [SingleNode(node=number + 1, venue=Venue(genesis)) for number in range(count)]
    async with asyncio.timeout(seconds), AsyncExitStack() as ending:
        for node in nodes:
            node.peers = [peer for peer in nodes if peer is not node]
            node.port = await node.gateway.start("127.0.0.1", 0)
            ending.push_async_callback(node.gateway.stop)
        set_leader(nodes, nodes[0])
        exchange = Exchange(nodes, ending)
        exchange.tick()
        await exchange.operator.open()
        yield exchange


def with_exchange(test: Callable[..., Awaitable[None]]) -> Callable[..., None]:
    """Run an asynchronous test, whose first argument is a new exchange."""

    @wraps(test)
    def run(**others: object) -> None:
        async def body() -> None:
            async with nodes_in_process() as exchange:
                await test(exchange, **others)

        asyncio.run(body())

    given = Signature.from_callable(test)
    run.__signature__ = given.replace(parameters=list(given.parameters.values())[1:])  # type: ignore[attr-defined] # The first is no fixture.
    return run


@asynccontextmanager
async def serving(handler: Handler) -> AsyncIterator[str]:
    """Answer all requests on the loopback interface, and yield the URL."""
    application = web.Application()
    application.router.add_get("/{path:.*}", handler)
    runner = web.AppRunner(application, handler_cancellation=True, shutdown_timeout=0.1)
    await runner.setup()
    try:
        await web.TCPSite(runner, "127.0.0.1", 0).start()
        yield f"http://127.0.0.1:{runner.addresses[0][1]}"
    finally:
        await runner.cleanup()


@contextmanager
def serving_in_thread(handler: Handler) -> Iterator[str]:
    """Do the same for a caller that blocks."""
    urls: SimpleQueue[str] = SimpleQueue()
    ended = threading.Event()

    async def serve() -> None:
        async with serving(handler) as url:
            urls.put(url)
            await asyncio.to_thread(ended.wait)

    thread = threading.Thread(target=asyncio.run, args=(serve(),))
    thread.start()
    try:
        yield urls.get(timeout=60)
    finally:
        ended.set()
        thread.join()
