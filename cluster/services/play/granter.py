"""The granter: opens an account for each wallet that has joined, and credits its play money once.

It also executes the requests of moderators, quotes their questions, and posts to the webhook.
It has an operator's key, so that the web process needs none. The database only says who waits.
Whether somebody has had a grant is read from the exchange, so no crash or restore repeats one.
"""

import asyncio
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import closing, suppress
from dataclasses import dataclass
from functools import partial
from typing import Final

import structlog
from prometheus_client import ProcessCollector
from prometheus_client.core import Metric

from quorumbook.client import Client, ClientError, RejectedError
from quorumbook.client.history.database import DatabaseError, Transaction, open_database
from quorumbook.client.transport.connection import Address
from quorumbook.cluster.runtime.catalogue.moderation_tables import Request, waiting_requests
from quorumbook.cluster.runtime.catalogue.play_tables import (
    Waiting,
    note_granted,
    read_settings,
    waiting_users,
)
from quorumbook.cluster.runtime.catalogue.store import LIMITS, Store, now_ms
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.service.metric_tables import counters, gauges
from quorumbook.cluster.runtime.service.running import until_stopped
from quorumbook.cluster.runtime.service.source import Source
from quorumbook.cluster.runtime.service.steps import watched_step
from quorumbook.cluster.runtime.venue.deposits import credit, open_account
from quorumbook.cluster.runtime.venue.play_money import play_currency
from quorumbook.cluster.runtime.venue.trading_rules import require_known_rules
from quorumbook.cluster.services.markets.maker.shortfall import keep_funded
from quorumbook.cluster.services.play.moderation.actions import ACTIONS
from quorumbook.cluster.services.play.moderation.announcer import Announcer
from quorumbook.cluster.services.play.moderation.jobs import run_requests
from quorumbook.cluster.services.play.moderation.quotes import QuestionMaker
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import Limit

PREFIX: Final = "quorumbook_granter"
LOOK_SECONDS: Final = 0.25
_AGAIN_SECONDS: Final = 1.0
_WAITING_SECONDS: Final = 2.0
"""Between two tries of requests that made no progress. A cancellation may wait for a day."""
_AT_ONCE: Final = 100
_RACES: Final = frozenset({Code.ACCOUNT_EXISTS, Code.DEPOSIT_ALREADY_CREDITED})
"""Another granter, an operator, or a command from before a crash was faster."""
_log = structlog.get_logger()


async def grant_once(client: Client, address: bytes, amount: int) -> bool:
    """Credit a wallet's account unless it ever had money; return whether this call did.

    An account without money cannot trade, so its first private event is its first deposit.
    """
    while True:
        # The number of the deposit is read before the account. So if any deposit follows that
        # reading, the engine rejects this one, and the account is read again.
        cursor = (await client.queries.treasury()).deposit_cursor + 1
        account = await client.queries.account_at(address)
        if account is not None and account.stream_sequence:
            return False
        try:
            number = account.number if account else await open_account(client, address)
            await client.admin.deposit(number, amount, cursor)
        except RejectedError as error:
            if error.code not in _RACES:
                raise
        else:
            return True


@dataclass(slots=True, eq=False)
class GranterStatus:
    """What a granter tells Prometheus and health checks."""

    failure: str = "it is starting"
    waits_since: int = 0
    """Of the wallet that has waited longest, in ms; 0 if none waits."""
    grants: int = 0
    parts: Sequence[Callable[[], str]] = ()
    """Each returns the trouble of other work than grants and requests."""

    def trouble(self) -> str:
        """Return why the process is not healthy; "" if it is."""
        return self.failure or "; ".join(filter(None, (one() for one in self.parts)))

    def collect(self) -> Iterator[Metric]:
        """Yield every figure; the pages of metrics are made from their help texts."""
        waited = max(0, now_ms() - self.waits_since) / 1_000 if self.waits_since else 0
        yield from gauges(
            PREFIX,
            ("ready", "1 while it can grant", not self.failure),
            ("waiting_seconds", "The longest wait of a new user", waited),
        )
        yield from counters(PREFIX, ("grants", "Grants credited", self.grants))
        yield from ProcessCollector(registry=None).collect()


class Granter:
    """Several may run at once, and each may be killed at any time."""

    def __init__(self, client: Client, store: Store, status: GranterStatus) -> None:
        """Use a client with an operator's key, and the database of the web processes."""
        self._client = client
        self._store = store
        self._status = status
        self._tried: list[Request] = []
        self._try_again_at = 0.0

    async def run(self) -> None:
        """Serve for ever. Raises DeploymentError if the exchange's money may be real."""
        while True:
            try:
                with watched_step("a round of grants and moderation"):
                    await self._connect()
                    has_served = await self._serve()
                    await self._moderate()
            except (ClientError, DatabaseError) as error:
                if str(error) != self._status.failure:
                    _log.warning("granter_failed", reason=str(error))
                self._status.failure = str(error)
                await asyncio.sleep(_AGAIN_SECONDS)
            else:
                self._status.failure = ""
                await asyncio.sleep(0 if has_served else LOOK_SECONDS)

    async def _connect(self) -> None:
        session = self._client.session
        if session.failure is not None or not session.number:
            await self._client.open()
        elif session.leader is not None and not self._status.failure:
            return
        self._status.failure = self._status.failure or "no node leads"
        await require_known_rules(self._client.queries)
        await self._require_play_money()

    async def _require_play_money(self) -> None:
        if not await play_currency(self._client):
            raise DeploymentError("this exchange has no play money, so nobody gets a grant")

    async def _serve(self) -> bool:
        """Serve those who have waited longest; return whether there were any."""
        amount, waiting = await self._store.read(_work)
        self._status.waits_since = waiting[0].since if waiting else 0
        if waiting:
            await self._require_play_money()
        for one in waiting:
            if await grant_once(self._client, one.address, amount):
                self._status.grants += 1
                _log.info("granted", wallet=f"0x{one.address.hex()}", amount=amount)
            await self._store.write(partial(note_granted, address=one.address))
        return bool(waiting)

    async def _moderate(self) -> None:
        """Run the moderators' requests, unless another granter does."""
        waiting = await self._store.read(waiting_requests)
        if not waiting or (waiting == self._tried and time.monotonic() < self._try_again_at):
            return
        await self._require_play_money()
        release = await asyncio.to_thread(self._store.database.claim, "moderation")
        if release is not None:
            try:
                requests = await self._store.read(waiting_requests)
                await run_requests(self._client, self._store, requests, ACTIONS)
            finally:
                release()
        self._tried, self._try_again_at = waiting, time.monotonic() + _WAITING_SECONDS


def _work(transaction: Transaction) -> tuple[int, list[Waiting]]:
    return read_settings(transaction).grant, waiting_users(transaction, _AT_ONCE)


async def _top_up(client: Client, maker: bytes, amount: int) -> None:
    """Credit play money to the maker that quotes the markets of the desk."""
    account = await client.queries.account_at(maker)
    number = account.number if account else await open_account(client, maker)
    most = (await client.queries.status()).limits[Limit.DEPOSIT_AMOUNT]
    await credit(client, number, min(amount, most))


async def _run_all(exchange: Source, client: Client, store: Store, status: GranterStatus) -> None:
    """Run the granter and its other work, until one of them raises an error."""
    tasks = [asyncio.create_task(Granter(client, store, status).run())]
    try:
        while status.failure and not tasks[0].done():  # Until it knows that the money is not real.
            await asyncio.wait(tasks, timeout=LOOK_SECONDS)
        if not status.failure:
            parts = (QuestionMaker(exchange, client, store), Announcer(client, store))
            status.parts = [one.trouble for one in parts]
            tasks += [asyncio.create_task(one.run()) for one in parts]
            tasks.append(asyncio.create_task(keep_funded(client, partial(_top_up, client))))
        done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        done.pop().result()
    finally:
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)


async def run_granter(exchange: Source, database: str, metrics: Address | None) -> None:
    """Grant until SIGTERM or SIGINT. Raises DeploymentError, DatabaseError."""
    client = Client(exchange.nodes, exchange.key, tls=exchange.authorities, two_nodes=True)
    status = GranterStatus()
    try:
        with closing(Store(open_database(database, create=False, limits=LIMITS))) as store:
            await until_stopped(partial(_run_all, exchange, client, store, status), status, metrics)
    finally:
        with suppress(ClientError):
            await client.close()
