"""What others run for an exchange: three chain providers, a source of prices, one of matches."""

import asyncio
import random
import re
import ssl
import threading
import time
from collections.abc import Iterator
from contextlib import AsyncExitStack, closing, contextmanager, suppress
from functools import partial
from pathlib import Path
from typing import Final

import uvloop
from aiohttp import web
from cryptography.hazmat.primitives.serialization import Encoding

from quorumbook.cluster.runtime.local.certificates import make_authority, make_client_port
from quorumbook.cluster.runtime.output.times import at_text
from tests.support import sports
from tests.support.namespaces.hosts import S3

SOURCES: Final = "sources.example"
VARIABLES: Final = (sports.VARIABLES[0], "QUORUMBOOK_FEED_ODDS_API")
CHAIN_PORT: Final = 8_545
_PORTS: Final = (8_546, 8_547, 8_548)
PROVIDERS: Final = " ".join(f"http://{S3}:{port}" for port in _PORTS)
PERIOD_SECONDS: Final = 300
"""The period of the shipped series, which is also the time from one match to the next."""
WINNER: Final = "Harbour"
"""The first word of each home team, which always wins."""
_MATCH_SECONDS: Final = 90
_ANNOUNCED_SECONDS: Final = 2 * PERIOD_SECONDS + 120
"""The source lists a match this long before its start, so that two are always open for a parlay."""
_TIP: Final = b'"eth_maxPriorityFeePerGas"'
_BASE_FEE: Final = b'"eth_gasPrice"'.ljust(len(_TIP))
"""Asked instead. Anvil's tip is 50 times Arbitrum's whole price, and would use up the wallets."""
_RPC_ERROR: Final = '{"jsonrpc":"2.0","id":1,"error":{"code":-32005,"message":"quota exceeded"}}'
_REFUSALS: Final = [
    f"HTTP/1.1 {head}\r\nContent-Length: {len(body)}\r\nConnection: close\r\n\r\n{body}".encode()
    for head, body in (
        ("502 Bad Gateway", ""),
        ("429 Too Many Requests\r\nRetry-After: 30", ""),
        ("401 Unauthorized", "invalid key"),
        ("200 OK", _RPC_ERROR),
    )
]


def markets_file() -> str:
    """Return the shipped files for Ether and football, with these sources.

    The example's short challenge window is removed, so the exchange's default of an hour applies.
    """
    series = (sports.EXAMPLES / "crypto.toml").read_text()
    series = re.sub(r"data-\w+\.binance\.vision", SOURCES, series)
    football = (sports.EXAMPLES / "football.toml").read_text()
    matches = sports.with_keys(football, f"https://{SOURCES}", liquidity=50)
    matches = matches.replace('poll = "3m"', 'poll = "30s"')  # Matches come at short notice.
    return re.sub(r"(?m)^(picture|challenge) = .*\n", "", series + matches)


class Services:
    """They answer in a thread of their own, at the run's address in its network."""

    def __init__(self, folder: Path) -> None:
        """Write the sources' certificate into `folder`."""
        authority = make_authority()
        self.authority: Final = authority.certificate.public_bytes(Encoding.PEM)
        (folder / "sources.pem").write_bytes(make_client_port(authority, SOURCES))
        self._tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self._tls.load_cert_chain(folder / "sources.pem")
        self.are_sources_down = False
        self.first_provider = "works"
        """Or it `hangs`, or `refuses`."""
        self.failed_calls = 0
        self._football = sports.Provider(time.time(), per_minute=1_000)
        self._first_second = int(time.time()) - 86_400
        self._cents, self._random = [300_000], random.Random(0)
        self._ends = threading.Event()
        self._answering: set[asyncio.Task[None]] = set()
        """The event loop has only weak references to its tasks."""

    def cents_at(self, second: int) -> int:
        """Return the price, a random walk."""
        while len(self._cents) <= second - self._first_second:
            self._cents.append(self._cents[-1] + round(self._random.gauss(0, 20)))
        return self._cents[second - self._first_second]

    @contextmanager
    def running(self) -> Iterator[Services]:
        """Answer during the block."""
        listens = threading.Event()
        thread = threading.Thread(target=lambda: uvloop.run(self._serve(listens)), daemon=True)
        thread.start()
        assert listens.wait(60)
        try:
            yield self
        finally:
            self._ends.set()
            thread.join(10)

    async def _serve(self, listens: threading.Event) -> None:
        app = web.Application()
        app.router.add_get("/api/v3/klines", self._candle)
        app.router.add_get("/ws/{name}", self._stream)
        app.router.add_get("/v4/matches", self._matches)
        app.router.add_get("/v4/sports/{league}/odds", self._odds)
        runner = web.AppRunner(app, access_log=None, shutdown_timeout=1)
        async with AsyncExitStack() as ending:
            await runner.setup()
            ending.push_async_callback(runner.cleanup)
            await web.TCPSite(runner, S3, 443, ssl_context=self._tls).start()
            for port in _PORTS:
                server = await asyncio.start_server(partial(self._relay, port), S3, port)
                ending.callback(server.close)
            listens.set()
            await asyncio.to_thread(self._ends.wait)

    async def _candle(self, request: web.Request) -> web.Response:
        if self.are_sources_down:
            return web.Response(status=503)
        second = -(-int(request.query["startTime"]) // 1_000)
        if not self._first_second <= second <= time.time():
            return web.json_response([])
        return web.json_response([[second * 1_000, f"{self.cents_at(second) / 100:.2f}"]])

    async def _stream(self, request: web.Request) -> web.StreamResponse:
        if self.are_sources_down:
            return web.Response(status=503)
        stream = web.WebSocketResponse()
        await stream.prepare(request)
        with suppress(ConnectionError):
            while not (stream.closed or self.are_sources_down):
                second = int(time.time())
                candle = {"T": second * 1_000 - 1, "c": f"{self.cents_at(second) / 100:.2f}"}
                await stream.send_json({"k": candle})
                with suppress(TimeoutError):  # Receiving answers pings.
                    await stream.receive(1.01 - time.time() % 1)
        return stream

    async def _matches(self, request: web.Request) -> web.Response:
        football, games = self._football, self._football.games
        horizon = time.time() - football.begins + _ANNOUNCED_SECONDS
        while (starts := (len(games) + 1) * PERIOD_SECONDS) < horizon:
            number = len(games) + 1
            first = sports.State(starts, teams=(f"{WINNER} {number}", f"Mountain {number}"))
            games.append(sports.Game(number, first).played(starts, starts + _MATCH_SECONDS, (2, 1)))
        football.is_down = self.are_sources_down
        return football.answer(request)

    async def _odds(self, _: web.Request) -> web.Response:
        if self.are_sources_down:
            return web.Response(status=503)
        return web.json_response([self._line(one.first) for one in self._football.games[-4:]])

    def _line(self, match: sports.State) -> dict[str, object]:
        prices = [{"name": name, "price": 2.9} for name in (*match.teams, "Draw")]
        market = {"key": "h2h", "last_update": at_text(time.time_ns()), "outcomes": prices}
        return {
            "commence_time": at_text(int(self._football.begins + match.starts) * 10**9),
            "home_team": match.teams[0],
            "away_team": match.teams[1],
            "bookmakers": [{"markets": [market]}],
        }

    async def _relay(
        self, port: int, client: asyncio.StreamReader, to_client: asyncio.StreamWriter
    ) -> None:
        """Pass bytes on without parsing them, which would take much of a core."""

        async def answer() -> None:
            with closing(to_client), suppress(OSError, RuntimeError):
                while chunk := await chain.read(1 << 16):
                    to_client.write(chunk)

        with closing(to_client), suppress(OSError, RuntimeError, asyncio.CancelledError):
            chain, to_chain = await asyncio.open_connection("127.0.0.1", CHAIN_PORT)
            answering = asyncio.create_task(answer())
            self._answering.add(answering)
            answering.add_done_callback(self._answering.discard)
            with closing(to_chain):
                while chunk := await client.read(1 << 16):
                    if port != _PORTS[0] or self.first_provider == "works":
                        to_chain.write(chunk.replace(_TIP, _BASE_FEE))
                        continue
                    self.failed_calls += 1
                    if self.first_provider == "refuses":
                        to_client.write(_REFUSALS[self.failed_calls % len(_REFUSALS)])
                        break
            await answering
