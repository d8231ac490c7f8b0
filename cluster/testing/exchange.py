"""A whole exchange in the test's own process."""

import asyncio
from collections.abc import Coroutine, Iterator, Mapping
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from decimal import Decimal
from math import isfinite
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, Final, Self
from unittest.mock import patch

from quorumbook.client import Client
from quorumbook.client.commands.administration import Administration
from quorumbook.client.errors import ArgumentError
from quorumbook.client.history.sqlite import SCRATCH_FOLDERS
from quorumbook.client.loop_thread import LoopThread
from quorumbook.client.units import usdc
from quorumbook.client.wallet import Wallet
from quorumbook.client.web.api_keys import create_api_key
from quorumbook.client.web.values import Amount, amount
from quorumbook.client.web.web_client import WebClient
from quorumbook.cluster.runtime.output.market_table import RESOLVED
from quorumbook.cluster.runtime.venue.real_markets import MIN_LOTS
from quorumbook.cluster.services.markets.file import MarketsFile, read_form, read_markets_file
from quorumbook.cluster.services.markets.importing import plan_import, run_import
from quorumbook.cluster.services.markets.texts import CatalogueAccess
from quorumbook.cluster.services.web.api.serving.http_protocol import WebProtocol
from quorumbook.cluster.testing.servers import NODE, Servers
from quorumbook.cluster.testing.world import World
from quorumbook.node.domain.terms import MarketState
from quorumbook.node.domain.units import LOTS_PER_SHARE

START: Final = datetime(2030, 1, 1, 12, tzinfo=UTC)
_EPOCH: Final = datetime(1970, 1, 1, tzinfo=UTC)
_BUDGET: Final = 1_000_000_000
_KEY_DAYS: Final = 90
_SETTLING_SECONDS: Final = 3
"""Then each program has heard of a change, from heartbeats or by its own regular look."""
_OWN_WORK_SECONDS: Final = 120
_RESULTS: Final = {"yes": "1", "no": "0"}


@dataclass(frozen=True, slots=True)
class User:
    """A trader on a test exchange."""

    account: int
    url: str
    """The site's address for this user. Faults hit every client that uses it."""
    key: str = field(repr=False)
    """An API key with a budget, as `ID:SECRET`."""
    wallet: Wallet = field(repr=False)
    client: WebClient = field(repr=False)
    """A client with that key. The exchange closes it."""

    @property
    def environment(self) -> dict[str, str]:
        """The variables from which the manual's bots take the address and the key."""
        return {"QUORUMBOOK_URL": self.url, "QUORUMBOOK_KEY": self.key}


class Exchange:
    """The real engine, web API and history in one process, without sockets and in virtual time.

    Time passes only while all tasks wait, and then jumps to the next thing that happens. So
    `asyncio.sleep` moves the clock, and the same test always gives the same result. Use it as a
    context manager, and await its coroutines and its clients' within `run`.
    """

    _make_servers: type[Servers] = Servers

    def __init__(
        self,
        *,
        start: datetime = START,
        latency: float = 0.001,
        limits: Mapping[str, int] | None = None,
        seed: int = 0,
        max_seconds: float = 3_600,
    ) -> None:
        """Begin at `start`, with the limits of a launch, except for `limits`.

        Each message between a client and the exchange takes `latency` seconds. `seed` decides IDs
        and the pauses before new connections. A `run` fails after `max_seconds` of virtual time.
        """
        if start.utcoffset() is None or start <= _EPOCH:
            raise ArgumentError("start", start, "a time after 1970 with its zone")
        self.max_seconds = _seconds("max_seconds", max_seconds)
        self._start_ns = (start - _EPOCH) // timedelta(microseconds=1) * 1_000
        self._latency_ns = round(_seconds("latency", latency) * 1e9)
        self._limits, self._seed = limits or {}, seed
        self._ending: ExitStack | None = None
        self._clients: list[WebClient] = []
        self._depositing = asyncio.Lock()

    def __enter__(self) -> Self:
        """Start the exchange."""
        if hasattr(self, "world"):
            raise RuntimeError("a test exchange starts only once: make a new one")
        with ExitStack() as ending:
            folder = Path(ending.enter_context(TemporaryDirectory(prefix="quorumbook-"))).resolve()
            SCRATCH_FOLDERS.add(folder)
            ending.callback(SCRATCH_FOLDERS.discard, folder)
            world = self.world = World(self._start_ns, self._latency_ns, self._seed)
            ending.callback(world.close)
            servers = self.servers = self._make_servers(world, folder, self._limits)
            self._catalogue = CatalogueAccess(servers.database)
            ending.callback(self._catalogue.close)
            ending.callback(world.end_tasks, world.servers)
            ending.callback(lambda: world.run(world.servers, servers.stop(), _OWN_WORK_SECONDS))
            world.run(world.servers, servers.start(), _OWN_WORK_SECONDS)
            with world.replacing():
                self.operator = Client([NODE], servers.operator_key)
            ending.callback(self._end_test)
            world.run(world.test, self.operator.open(), _OWN_WORK_SECONDS)
            self._ending = ending.pop_all()
        return self

    def __exit__(self, *_: object) -> None:
        """Cancel what still runs, close the clients, and delete all data."""
        assert self._ending is not None
        ending, self._ending = self._ending, None
        with self.active():
            ending.close()

    def _end_test(self) -> None:
        async def close_clients() -> None:
            for client in self._clients:
                await client.close()
            await self.operator.close()

        self.world.end_tasks(self.world.test)
        self.world.run(self.world.test, close_clients(), _OWN_WORK_SECONDS)

    @contextmanager
    def active(self) -> Iterator[None]:
        """Let code that is not async see the exchange's time too, within this block."""
        with (
            self.world.replacing(),
            patch.object(WebProtocol, "sockets", self.servers.sockets, create=True),
            patch.object(LoopThread, "__init__", _refuse_thread),
        ):
            yield

    def run[Result](self, work: Coroutine[Any, Any, Result]) -> Result:
        """Return the result of a coroutine, as `asyncio.run` does. Other tasks go on in the next.

        Raises StuckError after `max_seconds`, and any exception that no task has caught.
        """
        if self._ending is None:
            work.close()
            raise RuntimeError("the test exchange is not running: use it in a `with` block")
        with self.active():
            return self.world.run(self.world.test, work, self.max_seconds)

    def start[Result](self, work: Coroutine[Any, Any, Result]) -> asyncio.Task[Result]:
        """Run a bot in the background. If it raises an exception, the test fails with that."""
        return self.world.start(self.world.test, work)

    @property
    def now(self) -> datetime:
        """The exchange's time. Within `run`, `datetime.now` and `time.time` return it too."""
        return _EPOCH + timedelta(microseconds=self.world.time_ns() // 1_000)

    @property
    def admin(self) -> Administration:
        """The operator's commands, such as `halt_market` and `set_taker_delay`."""
        self._require_own_loop()
        return self.operator.admin

    async def add_market(self, title: str, **columns: object) -> int:
        """List and open a market, and return its number.

        `columns` are those of a markets file, such as `fees="2%"`, `taker_delay="1s"` or
        `closes="in 2h"`. As with real money, the smallest order has 5 shares by default.
        """
        self._require_own_loop()
        row = {"event": title, "min_shares": MIN_LOTS // LOTS_PER_SHARE, **columns, "market": title}
        texts = {
            name: value.isoformat() if isinstance(value, datetime) else str(value)
            for name, value in row.items()
        }
        (number,) = (await self._list(read_form([texts]))).values()
        return number

    async def import_markets(self, file: Path | str) -> dict[str, int]:
        """List the rows of a markets file, and return their numbers by title.

        No scheduler, resolver or market maker runs, so series and matches are an ArgumentError.
        """
        self._require_own_loop()
        markets = read_markets_file(Path(file))
        if markets.templates:
            raise ArgumentError("file", file, "a markets file without series and matches")
        return await self._list(markets)

    async def _list(self, file: MarketsFile) -> dict[str, int]:
        planned = await plan_import(self.operator, file, self._catalogue)
        await run_import(self.operator, planned, self._catalogue, lambda _: None)
        await asyncio.sleep(_SETTLING_SECONDS)
        return {
            market.title: listing.markets[market.name].number
            for listing in planned.listings
            for market in listing.plan.markets
        }

    async def add_user(self, cash: Amount = 1_000, *, budget: Amount = _BUDGET) -> User:
        """Open an account with so many USDC, and give it an API key for `budget` USDC a day."""
        self._require_own_loop()
        world = self.world
        wallet = Wallet(world.random.randbytes(32))
        opened = await self.admin.open_account(wallet.address, world.random.randbytes(32))
        await self._deposit(opened.result, cash)
        url = self.servers.new_url()
        key = await create_api_key(url, wallet, budget, days=_KEY_DAYS, slot=1)
        self._clients.append(client := WebClient(url, key))
        return User(opened.result, url, key, wallet, client)

    async def deposit(self, user: User, cash: Amount) -> None:
        """Credit so many USDC to a user."""
        await self._deposit(user.account, cash)

    async def _deposit(self, account: int, cash: Amount) -> None:
        if micro_usdc := usdc(amount("cash", cash)):
            async with self._depositing:
                cursor = (await self.operator.queries.treasury()).deposit_cursor
                await self.admin.deposit(account, micro_usdc, cursor + 1)

    async def resolve(self, market: int, result: str | Decimal) -> None:
        """Close a market, and pay it out at "yes", "no" or a price for YES, such as "0.5".

        The result is proposed first, so this skips the challenge window: by default one hour.
        """
        price = _RESULTS.get(str(result).lower()) or amount("result", result)
        queries = self.operator.queries
        if (known := await queries.market(market)) is None:
            raise ArgumentError("market", market, "the number of a market")
        if known.state != MarketState.CLOSED:
            await self.admin.close_market(market)
        await self.admin.propose_resolution(market, price, bytes(32))
        terms = await queries.market_terms(market)
        await self.skip((terms.challenge_seconds if terms else 0) + _SETTLING_SECONDS)
        paid = await queries.market(market)
        assert paid is None or paid.state in RESOLVED, "the result is not final after its window"

    async def skip(self, seconds: float) -> None:
        """Move the clock ahead at almost no cost, as if all programs had been suspended.

        Orders expire, markets close and results become final on time. But no `asyncio.sleep` ends
        in the time that is skipped, and no client sends a heartbeat.
        """
        self._require_own_loop()
        jumped = max(0.0, _seconds("seconds", seconds) - _SETTLING_SECONDS)
        self.world.servers.call_soon(self.servers.node.jump, round(jumped * 1e9))
        await asyncio.sleep(seconds - jumped)

    def disconnect(self, user: User, seconds: float = 0) -> None:
        """Drop all connections of a user, and refuse new ones for some seconds."""
        self.world.network.disconnect(_address_of(user), _seconds("seconds", seconds))

    def lose_answer(self, user: User, offline_seconds: float = 0) -> None:
        """Let the user's next write run, but disconnect the user before its answer arrives.

        The client then asks again. It raises an ApiError with the status "unknown" if it stays
        offline for longer than its `retry_seconds`.
        """
        seconds = _seconds("offline_seconds", offline_seconds)
        self.world.network.lose_answer(_address_of(user), seconds)

    def _require_own_loop(self) -> None:
        if self._ending is None or self.world.scheduler.running is not self.world.test:
            raise RuntimeError(
                "a test exchange works only in its own event loop: await this within "
                "`exchange.run(...)`, and let no other plugin of pytest run the test"
            )


def _refuse_thread(*_: object, **__: object) -> None:
    raise RuntimeError("a blocking client waits in real time: on a test exchange, use WebClient")


def _seconds(name: str, value: object) -> float:
    if not (isinstance(value, int | float) and isfinite(value) and value >= 0):
        raise ArgumentError(name, value, "a number of seconds, at least 0")
    return value


def _address_of(user: User) -> str:
    return user.url.removeprefix("http://").partition(":")[0]
