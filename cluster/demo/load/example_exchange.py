"""The exchange that the demonstration shows: the example markets, their page, and traders."""

import asyncio
import shutil
import threading
import time
from collections.abc import Awaitable, Callable, Coroutine, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager, suppress
from dataclasses import dataclass
from functools import partial
from http import HTTPStatus
from importlib.util import find_spec
from pathlib import Path
from typing import Final

from blake3 import blake3
from nacl.signing import SigningKey

from quorumbook import config
from quorumbook.client import Client, ClientError, RejectedError
from quorumbook.client.history.location import history_address
from quorumbook.client.wallet import Wallet
from quorumbook.cluster.demo.load.approved_accounts import approve_brokers
from quorumbook.cluster.demo.load.demo_server import PORT, DemoServer
from quorumbook.cluster.demo.load.simulated_league import league_settings
from quorumbook.cluster.demo.load.simulated_traders import SimulatedTraders
from quorumbook.cluster.operations.deploy.claimer import start_claimer
from quorumbook.cluster.operations.deploy.description import Description
from quorumbook.cluster.operations.deploy.history import start_history
from quorumbook.cluster.operations.deploy.markets import run_markets
from quorumbook.cluster.operations.deploy.programs import (
    CHAIN,
    CLAIMER,
    MAKER,
    NODE,
    RECORDER,
    RESOLVER,
    SCHEDULER,
    SETTLER,
    WEB,
)
from quorumbook.cluster.operations.deploy.settlement import SettlementOptions
from quorumbook.cluster.runtime.catalogue.team_names import MATCH_MARKET
from quorumbook.cluster.runtime.chain import wallet
from quorumbook.cluster.runtime.local.addresses import in_use
from quorumbook.cluster.runtime.local.deployment import LOCAL_HOST, Deployment, ensure_key
from quorumbook.cluster.runtime.local.settings_files import write_settings
from quorumbook.cluster.runtime.local.side_processes import SideProcess, require
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.venue.clients import read, trade
from quorumbook.cluster.runtime.venue.roles import agree, grant_role, protect_cluster
from quorumbook.cluster.services.markets.file import MarketsFile, read_markets_file
from quorumbook.cluster.services.markets.texts import CatalogueAccess
from quorumbook.cluster.services.settlement.bound_vault import (
    DEVELOPMENT,
    bound_vault,
    deposit_lock,
)
from quorumbook.config import Endpoint
from quorumbook.config.outgoing.blocking import fetch
from quorumbook.config.outgoing.messages import Request, Retry
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import MarketState, Role
from quorumbook.node.domain.units import MICRO_USDC_PER_USDC

EXAMPLE: Final = Path(config.__file__).parent / "examples" / "markets.toml"
SETTLEMENT: Final = SettlementOptions(DEVELOPMENT, version=3, withdrawal_delay=20)
_WEB_PACKAGES: Final = ("starlette", "uvicorn", "httptools", "picows")
_NODES: Final = (1, 2, 3)
_PORTS: Final = (
    *(one.port_of(0) for one in (RECORDER, CHAIN, SCHEDULER, MAKER, CLAIMER)),
    # A node's ports for clients and for nodes come before that of its health check.
    *(NODE.port_of(0, number) - before for number in _NODES for before in (2, 1, 0)),
    *(one.port_of(0, number) for one in (SETTLER, RESOLVER) for number in _NODES),
    WEB.port_of(0),
    PORT,
)
"""From the base port."""
_KEY: Final = "simulated-traders"
_WALLETS: Final = [Wallet(blake3(b"simulated trader %d" % one).digest()) for one in range(6)]
_OWNERS: Final = [one.address for one in _WALLETS]
_CASH: Final = 1_000_000 * MICRO_USDC_PER_USDC
_OPENING_ROUNDS: Final = 4
_OPENING_PAUSE_SECONDS: Final = 0.25
_ASK_SECONDS: Final = 0.25
_ANSWER_SECONDS: Final = 10.0
_LISTING_LOOKS: Final = 120
_Job = Callable[[SimulatedTraders], Awaitable[None]]


def can_serve_page() -> bool:
    """Return whether the packages of the extra `web` are installed."""
    return all(map(find_spec, _WEB_PACKAGES))


def port_in_use(base: int) -> str:
    """Return which port of a demonstration is in use, and by whom; "" if none is."""
    return next(filter(None, (in_use(Endpoint(LOCAL_HOST, base + one)) for one in _PORTS)), "")


@contextmanager
def example_exchange(
    deployment: Deployment, description: Description | None = None, server: DemoServer | None = None
) -> Iterator[str]:
    """Start all that runs beside nodes and settlers; yield the page's address once prices move.

    The simulated traders end with the block. With a `server`, its league is traded and its orders
    are timed. Raises DeploymentError.
    """
    from quorumbook.cluster.operations.deploy.web import start_web

    root, vault = deployment.root, bound_vault(deployment.root)
    file = read_markets_file(_with_league(root, server) if server else EXAMPLE)
    assert vault is not None
    start_history(deployment)
    start_claimer(deployment)
    with ThreadPoolExecutor() as beside:
        web = beside.submit(start_web, deployment)
        # The market maker's deposit follows this one, so waiting for that is enough.
        with deposit_lock(root):
            wallet.deposit(vault.url, (vault.vault, vault.usdc), _OWNERS, _CASH)
        grant_role(root, Role.BROKER, bytes(ensure_key(deployment.key_file(_KEY)).verify_key))
        for line in run_markets(deployment, file):
            if line.startswith("warning"):
                print_lines(line, err=True)
        url = web.result()
    require(SideProcess(root / CLAIMER.folder, ()))
    if server:
        read(root, _await_first_match)
        server.league.kick_off()
    _name_traders(root)
    if description and description.protect:
        protect_cluster(deployment, signed_commands=description.signed_commands)
        broker = ensure_key(deployment.key_file(_KEY))
        for owner in _WALLETS:
            asyncio.run(approve_brokers(deployment, owner, SigningKey.generate(), [broker]))
    accounts = read(root, _accounts_of_traders)
    trade(root, lambda client: _open_trading(SimulatedTraders(client, file, accounts)), _KEY)
    ended = threading.Event()
    jobs: list[_Job] = [SimulatedTraders.trade_and_pause]
    if server:
        jobs.append(lambda traders: server.cluster.keep_timing(traders.send_probe))
    work = _run_until(ended, [_repeat(job, root, file, accounts) for job in jobs])
    # A daemon, because it may be waiting for a cluster that has lost its majority.
    threading.Thread(target=asyncio.run, args=(work,), daemon=True).start()
    try:
        yield url
    finally:
        ended.set()


@contextmanager
def strip_on_page(deployment: Deployment, server: DemoServer) -> Iterator[None]:
    """Tell the page where the demo answers. A later `up` in the same folder shows no strip."""
    from quorumbook.cluster.operations.deploy.web import prepare_web
    from quorumbook.cluster.services.web.settings.processes import FILE

    file, strip = prepare_web(deployment).folder / FILE, {"demo_port": server.server_port}
    write_settings(file, {}, strip)
    try:
        yield
    finally:
        write_settings(file, strip, {})


def _with_league(root: Path, server: DemoServer) -> Path:
    """Return a copy of the example's markets file that also has the simulated league."""
    file = root / "example" / EXAMPLE.name
    shutil.copytree(
        EXAMPLE.parent / "pictures",
        file.parent / "pictures",
        dirs_exist_ok=True,
        copy_function=shutil.copyfile,
    )
    file.write_bytes(EXAMPLE.read_bytes() + league_settings(f"{server.url}/matches").encode())
    return file


async def _await_first_match(client: Client) -> None:
    for _ in range(_LISTING_LOOKS):
        markets = await client.queries.markets()
        if {one.state for one in markets if MATCH_MARKET.fullmatch(one.name)} == {MarketState.OPEN}:
            return
        await asyncio.sleep(_ASK_SECONDS)
    print_lines(
        "warning: the first simulated match is not listed: see `quorumbook status`", err=True
    )


def _name_traders(root: Path) -> None:
    """Put the simulated traders on the leaderboard."""
    from quorumbook.cluster.services.web.exchange.leader_names import write_name

    with closing(CatalogueAccess(history_address(root))) as database, database.writing() as writing:
        for number, owner in enumerate(_OWNERS, 1):
            write_name(writing, owner, f"Simulated trader {number}")


async def _accounts_of_traders(client: Client) -> list[int]:
    found = [await client.queries.account_at(owner) for owner in _OWNERS]
    return sorted(one.number for one in found if one)


async def _open_trading(traders: SimulatedTraders) -> None:
    """Give each market a few trades, so that no card is empty."""
    for _ in range(_OPENING_ROUNDS):
        await asyncio.sleep(_OPENING_PAUSE_SECONDS)  # The market maker refills its orders.
        await traders.trade_everywhere()


async def _run_until(ended: threading.Event, work: list[Coroutine[None, None, None]]) -> None:
    async with asyncio.TaskGroup() as group:
        tasks = [group.create_task(one) for one in work]
        while not ended.is_set():  # noqa: ASYNC110 - another thread sets it
            await asyncio.sleep(_ASK_SECONDS)
        for task in tasks:
            task.cancel()


async def _repeat(job: _Job, root: Path, file: MarketsFile, accounts: list[int]) -> None:
    while True:
        try:
            async with Client.local(root, _KEY) as client:
                traders = SimulatedTraders(client, file, accounts)
                while True:
                    await job(traders)
        except ClientError:  # Visitors are invited to kill nodes.
            await asyncio.sleep(1)


def unlist_event(root: Path, event: int) -> None:
    """Take the event of the load test off the page's lists, so that they show only the examples."""
    from quorumbook.cluster.services.web.api.administration import describe
    from quorumbook.cluster.services.web.exchange.catalogue import Kind
    from quorumbook.cluster.services.web.exchange.event_index import UNLISTED

    describe(root, Kind.EVENT, event, {"category": UNLISTED}, None)


def void_event(root: Path, event: int) -> None:
    """End the event of the load test."""
    for market in read(root, lambda client: client.queries.markets(event)):
        if market.state in {MarketState.OPEN, MarketState.HALTED}:
            agree(root, partial(_close_market, market=market.number))
    for market in read(root, lambda client: client.queries.markets(event)):
        while market.state == MarketState.CLOSED and not agree(
            root, partial(_void_market, market=market.number)
        ):
            time.sleep(_ASK_SECONDS)


async def _close_market(client: Client, market: int) -> None:
    await client.admin.close_market(market)


async def _void_market(client: Client, market: int) -> bool:
    """Void a closed market; return False while its open orders are being cancelled."""
    try:
        await client.admin.void_market(market)
    except RejectedError as error:
        if error.code is not Code.MARKET_SWEEPING:
            raise
        return False
    return True


@dataclass(slots=True)
class PageAnswers:
    """How the page's API has answered."""

    asked: int = 0
    answered: int = 0
    slowest_ns: int = 0

    def ask(self, url: str) -> None:
        """Ask for the front page's events once."""
        began = time.monotonic_ns()
        page = Request(
            f"{url}/v1/events", seconds=_ANSWER_SECONDS, retry=Retry.NEVER, is_internal=True
        )
        with suppress(OSError):  # It counts as not answered.
            self.answered += fetch(page).status == HTTPStatus.OK
        self.asked += 1
        self.slowest_ns = max(self.slowest_ns, time.monotonic_ns() - began)


@contextmanager
def watched_page(url: str) -> Iterator[PageAnswers]:
    """Ask the page again and again during the block."""
    answers, ended = PageAnswers(), threading.Event()

    def watch() -> None:
        while not ended.wait(_ASK_SECONDS):
            answers.ask(url)

    with ThreadPoolExecutor(1) as beside:
        beside.submit(watch)
        try:
            yield answers
        finally:
            ended.set()
