"""An exchange with the real import, scheduler and resolvers, and sources that a test controls."""

import asyncio
import time
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import AsyncExitStack, asynccontextmanager, closing
from dataclasses import dataclass
from functools import wraps
from inspect import Signature
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from aiohttp import web
from nacl.signing import SigningKey

from quorumbook.cluster.runtime.catalogue.tables import Entry, Subjects
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.services.markets import listing
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.importing import plan_import, run_import
from quorumbook.cluster.services.markets.observations import Observations
from quorumbook.cluster.services.markets.resolvers.publishing import CataloguePublisher
from quorumbook.cluster.services.markets.resolvers.resolver import Resolver
from quorumbook.cluster.services.markets.resolvers.sources import Sources, chain_urls
from quorumbook.cluster.services.markets.scheduler import Scheduler
from quorumbook.cluster.services.markets.texts import CatalogueAccess
from quorumbook.node.domain.terms import MarketState, Role
from tests.cluster.services.markets.resolvers.fast_time import BEGINS, run_fast
from tests.support.markets import Exchange, file_of, nodes_in_process

FEED, UPTIME = "0x" + "fe" * 20, "0x" + "5e" * 20
CHAINLINK = f'chainlink = "{FEED}", chain = 42161, heartbeat = "1h", sequencer = "{UPTIME}"'
YES, HALF, NO = 10_000, 5_000, 0
_BORN = -30 * 86_400
_CREATOR = SigningKey.generate()
"""`up` imports and schedules with a key of this role, which has fewer rights than an operator."""


def now() -> float:
    """Return the seconds since the test began. All times of these tests count from there."""
    return time.time() - BEGINS


def at(seconds: int) -> str:
    """Return a time as a markets file has it."""
    return at_text((BEGINS + seconds) * 10**9)


@dataclass
class Chain:
    """A node of a chain with a block each second."""

    price: Callable[[int], tuple[int, int]] = lambda second: (100, second)
    """The answer at a time, and when it was published."""
    sequencer_since: Callable[[int], int] = lambda _: _BORN
    fork: int = 0
    """Another number gives all blocks other hashes."""
    calls: int = 0

    def result(self, method: str, given: list[Any]) -> object:
        """Return the result of a call."""
        if method == "eth_chainId":
            return hex(42_161)
        if method == "eth_getBlockByNumber":
            number = int(given[0], 16) if given[0].startswith("0x") else int(now()) - _BORN
            hashes = (f"0x{self.fork:032x}{one:032x}" for one in (number + 1, number))
            block = {"number": hex(number), "timestamp": hex(BEGINS + _BORN + number)}
            return block | dict(zip(("hash", "parentHash"), hashes, strict=True))
        self.calls += 1
        second = int(given[1]["blockHash"][34:], 16) - 1 + _BORN
        if given[0]["to"] not in {FEED, UPTIME}:
            return "0x"
        if given[0]["data"] == "0x313ce567":
            return f"0x{0:064x}"
        is_price = given[0]["to"] == FEED
        answer, since = self.price(second) if is_price else (0, self.sequencer_since(second))
        words = (since - _BORN + 1, answer, BEGINS + since, BEGINS + since, 0)
        return "0x" + "".join(f"{word:064x}" for word in words)


class World:
    """Everything that one test runs."""

    def __init__(self, exchange: Exchange, database: str, ending: AsyncExitStack) -> None:
        """Use a running exchange. `url` is set once the server runs."""
        self.exchange, self.queries, self._ending = exchange, exchange.operator.queries, ending
        self._database = database
        self.catalogue = ending.enter_context(closing(CatalogueAccess(database)))
        self._running: dict[SigningKey, asyncio.Task[None]] = {}
        self._schedulers: list[asyncio.Task[None]] = []
        self.url = ""
        self.chain = Chain()
        self.answer: Callable[[web.Request], object] = lambda _: {}
        """Gives a document or a response."""
        self.refusal: Callable[[], web.Response | None] = lambda: None
        """Gives what the address and the chain's node say instead of an answer."""
        self.is_mute: Callable[[], bool] = lambda: False
        self.asked: list[float] = []

    async def handle(self, request: web.Request) -> web.StreamResponse:
        """Answer as a JSON address and as a chain's node."""
        self.asked.append(now())
        if self.is_mute():
            await asyncio.Event().wait()
        if (refusal := self.refusal()) is not None:
            return refusal
        if request.method == "POST" and request.path != "/books":
            call = await request.json()
            result = self.chain.result(call["method"], call["params"])
            return web.json_response({"jsonrpc": "2.0", "id": call["id"], "result": result})
        found = self.answer(request)
        return found if isinstance(found, web.Response) else web.json_response(found)

    def file(self, text: str) -> MarketsFile:
        """Return a file in which URL stands for this server."""
        return file_of(f'{text}\n[resolvers]\nchains = ["URL"]\n'.replace("URL", self.url))

    def row(self, source: str, more: str = "above = 2", name: str = "Goals") -> str:
        """Return a market that closes after 30 s."""
        return (
            f'[[markets]]\nevent = "{name}"\nmarket = "{name}"\ncloses = {at(30)}\n'
            f'challenge = "1m"\nsource = {{ {source} }}\n{more}\n'
        )

    async def sell(self, file: MarketsFile) -> list[str]:
        """Import a file, and return the notes."""
        async with self.exchange.client(_CREATOR) as creator:
            planned = await plan_import(creator, file, self.catalogue)
            await run_import(creator, planned, self.catalogue, lambda _: None)
        return planned.notes

    async def sell_without_safeguards(self, file: MarketsFile) -> None:
        """Create the rows of a file with the keys and texts that release 4a616d81 gave them."""
        client = self.exchange.operator
        for event in file.events:
            reply = await client.admin.create_event(
                event.name, exclusive=event.exclusive, key=listing.event_key(event)
            )
            for market in event.markets:
                key = listing.market_key(event, market)
                await client.admin.create_market(reply.result, market.name, tick=100, key=key)
            one = await listing.survey(client, event)
            with self.catalogue.writing() as transaction:
                listing.describe(transaction, client.cluster_id, one, {})
            await listing.finish(client, one)

    async def resolver(
        self, file: MarketsFile, *, has_database: bool = False, key: SigningKey | None = None
    ) -> Resolver:
        """Start a resolver as its command does, with a new key unless one is given."""
        if key is None:
            key = SigningKey.generate()
            await self.exchange.operator.admin.grant_key(Role.RESOLVER, bytes(key.verify_key))
        sources = Sources(chain_urls(file.resolvers))
        self._ending.push_async_callback(sources.close)
        publisher = None
        if has_database:
            observations = self._ending.enter_context(closing(Observations(self._database)))
            publisher = CataloguePublisher(observations)
            self._start(publisher.run())
        one = Resolver(
            self.exchange.client(key),
            key,
            file,
            sources,
            publisher=publisher,
            clock=time.time_ns,
            catalogue=self.catalogue if has_database else None,
        )
        await one.refuse_edited_rules()
        self._running[key] = self._start(one.run())
        return one

    async def restart_resolvers(self, file: MarketsFile) -> None:
        """Replace each resolver by a new one with its key."""
        for key, task in list(self._running.items()):
            await self.exchange.stop(task)
            await self.resolver(file, key=key)

    async def resolvers(self, file: MarketsFile, count: int = 2) -> list[Resolver]:
        """Start resolvers, of which the first has the database."""
        return [await self.resolver(file, has_database=not one) for one in range(count)]

    def scheduler(self, file: MarketsFile) -> Scheduler:
        """Start a scheduler."""
        one = Scheduler(file, lambda: self.exchange.client(_CREATOR), self.catalogue)
        self._schedulers.append(self._start(one.run()))
        return one

    async def stop_schedulers(self) -> None:
        """Stop those that `scheduler` has started."""
        while self._schedulers:
            await self.exchange.stop(self._schedulers.pop())

    def _start(self, work: Any) -> asyncio.Task[None]:
        task = self.exchange.start(work)
        self._ending.push_async_callback(self.exchange.stop, task)
        return task

    async def until(self, reached: float | Callable[[], object]) -> None:
        """Let time pass until a second, or until something is true."""
        while not (reached() if callable(reached) else now() >= reached):
            turns = iter((False, True))
            await self.exchange.until(turns.__next__)  # One tick, which raises what has failed.
            await asyncio.sleep(0.5)

    async def paid(self, until: float, market: int = 1) -> int | None:
        """Return what YES has paid; None if the market is not paid by then."""
        while True:
            found = await self.queries.market(market)
            if found is not None and found.state == MarketState.RESOLVED:
                return found.price
            if now() >= until:
                return None
            await self.until(now() + 2)

    async def entry(self, market: int = 1) -> Entry:
        """Return what the catalogue has about a market."""
        events = {one.number: one for one in await self.queries.events()}
        markets = {one.number: one for one in await self.queries.markets()}
        subjects = Subjects(self.exchange.operator.cluster_id, events, markets)
        return self.catalogue.entries(subjects)["market", market]


@asynccontextmanager
async def running_world(seconds: float | None = 3_600) -> AsyncIterator[World]:
    """Run a node and the server of the sources. The deadline is in skipped time."""
    async with AsyncExitStack() as ending:
        folder = ending.enter_context(TemporaryDirectory())
        exchange = await ending.enter_async_context(nodes_in_process(count=1, seconds=seconds))
        await exchange.operator.admin.grant_key(Role.CREATOR, bytes(_CREATOR.verify_key))
        world = World(exchange, str(Path(folder) / "history.db"), ending)
        runner = web.ServerRunner(
            web.Server(world.handle, handler_cancellation=True),  # type: ignore[arg-type]
            shutdown_timeout=0.1,
        )
        await runner.setup()
        ending.push_async_callback(runner.cleanup)
        await web.TCPSite(runner, "127.0.0.1", 0).start()
        world.url = f"http://127.0.0.1:{runner.addresses[0][1]}"
        yield world


def in_world(work: Callable[[World], Awaitable[None]]) -> None:
    """Run something against a new world."""

    async def body() -> None:
        async with running_world() as world:
            await work(world)

    run_fast(body())


def with_world(test: Callable[..., Awaitable[None]]) -> Callable[..., None]:
    """Run an asynchronous test, whose first argument is a new world."""

    @wraps(test)
    def run(**others: object) -> None:
        in_world(lambda world: test(world, **others))

    given = Signature.from_callable(test)
    run.__signature__ = given.replace(parameters=list(given.parameters.values())[1:])  # type: ignore[attr-defined]
    return run
