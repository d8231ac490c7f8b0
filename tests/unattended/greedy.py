"""A client with its own address and wallet, which asks for far more than its share of the API."""

import asyncio
import secrets
import ssl
import time
from collections.abc import Awaitable, Callable
from contextlib import closing
from typing import Final

from tests.support.namespaces.hosts import SERVER, URL
from tests.support.web.browser import Answer, Wallet, approve
from tests.support.web.lean_client import PING, UPGRADE, Connection
from tests.support.web.web_process import new_program
from tests.unattended.record import Record
from tests.unattended.site import GREEDY_ADDRESS, Site
from tests.unattended.traders import ProxiedBrowser, RefusedError

_NAME: Final = URL.removeprefix("https://")
_BURST_SECONDS: Final = 10
_BURST_INTERVAL_SECONDS: Final = 60
_CONNECTIONS: Final = 5
"""The number of connections for each kind of request."""
_PINGS: Final = 500
_PONG: Final = 0xA
_MONEY: Final = 1_000 * 10**6
_ORDER: Final = {"side": "buy", "outcome": "yes", "price": "0.01", "shares": "5"}

_Work = Callable[[Connection], Awaitable[None]]


async def _read_chunks(reader: asyncio.StreamReader) -> bytes:
    """Return a body that the proxy sends with chunked encoding."""
    content, size = b"", -1
    while size:
        size = int(await reader.readuntil(b"\r\n"), 16)
        content += (await reader.readexactly(size + 2))[:size]
    return content


class GreedyClient:
    """Sends reads, pings and useless cancels as fast as it can, for ten seconds of each minute.

    During the event `flood`, it makes no pauses, and also places and cancels tiny orders. It
    ignores `Retry-After`.
    """

    def __init__(self, site: Site, record: Record) -> None:
        """Create a wallet, and deposit money for it."""
        self.is_active = True
        self._site = site
        self._tls = ssl.create_default_context(cafile=site.team.outside / "authority.pem")
        self._wallet, self._user = Wallet(secrets.token_bytes(32)), ProxiedBrowser(site)
        self._answers = record.greedy_answers
        self._next_burst = 0.0
        site.chain.deposit(self._wallet.address, _MONEY)

    def step(self) -> None:
        """Send one burst of requests, if one is due."""
        if not self.is_active or not (self._site.is_flooded or time.time() >= self._next_burst):
            return
        self._next_burst = time.time() + _BURST_INTERVAL_SECONDS
        try:
            if self._user.key is None:
                owner = ProxiedBrowser(self._site)
                owner.log_in(self._wallet)
                approve(owner, self._wallet, budget="1000")
                self._user.key = new_program(owner).key
        except RefusedError as error:  # At first, its deposit has not opened an account yet.
            self._answers[str(error)] += 1
        else:
            asyncio.run(self._burst())

    async def _burst(self) -> None:
        kinds: list[_Work] = [self._read, self._ping, self._cancel_missing_orders]
        if is_flood := self._site.is_flooded:
            kinds.append(self._place_and_cancel)
        async with asyncio.TaskGroup() as group:
            tasks = [group.create_task(self._connect(one)) for one in kinds * _CONNECTIONS]
            await asyncio.sleep(_BURST_SECONDS)
            while is_flood and self._site.is_flooded:
                await asyncio.sleep(0.5)
            for task in tasks:
                task.cancel()

    async def _connect(self, work: _Work) -> None:
        try:
            streams = await asyncio.open_connection(
                f"10.0.0.{SERVER}",
                443,
                ssl=self._tls,
                server_hostname=_NAME,
                local_addr=(GREEDY_ADDRESS, 0),
            )
            with closing(Connection(*streams, 443)) as connection:
                await work(connection)
        except OSError, EOFError:
            self._answers["connection lost"] += 1

    async def _ask(
        self, connection: Connection, method: str, path: str, body: object = None, **headers: str
    ) -> Answer:
        headers |= {"Host": _NAME, "Accept-Encoding": "identity"}
        answer = await connection.ask(method, path, body, headers)
        if "transfer-encoding" in answer.headers:
            answer = answer._replace(content=await _read_chunks(connection.reader))
        self._answers[f"{method} {path.partition('?')[0]}: {answer.status}"] += 1
        return answer

    async def _read(self, connection: Connection) -> None:
        while True:
            await self._ask(connection, "GET", "/v1/markets")

    async def _ping(self, connection: Connection) -> None:
        answer = await self._ask(connection, "GET", "/v1/stream", **UPGRADE)
        while answer.status == 101:
            connection.writer.write(PING * _PINGS)
            for _ in range(_PINGS):
                self._answers["pong"] += (await connection.frame())[0] == _PONG

    async def _cancel_missing_orders(self, connection: Connection) -> None:
        connection.user = self._user
        while True:
            body = {"order_ids": [str(10**9 + secrets.randbits(30)) for _ in range(20)]}
            await self._ask(connection, "POST", "/v1/orders/batch-cancel", body)

    async def _place_and_cancel(self, connection: Connection) -> None:
        connection.user = self._user
        while True:
            listed = await self._ask(connection, "GET", "/v1/markets?state=open")
            for market in 5 * listed.json["data"] if listed.status == 200 else ():
                await self._ask(
                    connection, "POST", "/v1/orders", {"market": market["id"], **_ORDER}
                )
            await self._ask(connection, "DELETE", "/v1/orders")
