"""How long one request holds the event loop. `ROUTES=PATTERN` chooses some routes.

The routes come from the application itself, and their largest inputs from their types. The web
process runs in this program, so that the processor time of each round of its loop can be read. A
request's figure is its longest round, during which no order or cancel is read. An expensive request
is sent three times and the best time counts, which leaves out unrelated work of the process.

Routes that need a login get one, of a maker with 10,000 orders in 1,000 markets. The exit status
is 1 if an anonymous request holds the loop for more than 10 ms. A virtual machine can halve its
speed at any moment, so the limit rises to the time of a fixed computation right after the request.
"""

import asyncio
import gc
import hmac
import json
import os
import re
import sys
import time
from base64 import urlsafe_b64decode, urlsafe_b64encode
from collections.abc import Awaitable, Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from functools import partial
from operator import attrgetter
from typing import Any, Final, NamedTuple
from urllib.parse import parse_qsl

import uvloop
from msgspec.structs import replace
from starlette.routing import Route

from quorumbook.cluster.demo.load.benchmark import temporary_cluster
from quorumbook.cluster.operations.deploy.history import start_history
from quorumbook.cluster.operations.deploy.web import prepare_web
from quorumbook.cluster.runtime.local.deployment import ensure_key
from quorumbook.cluster.runtime.output.console import print_table
from quorumbook.cluster.runtime.venue.roles import grant_role
from quorumbook.cluster.services.web import server
from quorumbook.cluster.services.web.api.adapters.forkast.access import make_token
from quorumbook.cluster.services.web.api.adapters.polymarket import identifiers
from quorumbook.cluster.services.web.api.adapters.polymarket.credentials import (
    Credentials,
    Login,
    create_credentials,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.sockets import MARKET_PATH, USER_PATH
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.routing import ByMethod
from quorumbook.cluster.services.web.app import all_routes
from quorumbook.cluster.services.web.settings.web_settings import (
    RateSettings,
    WebSettings,
    load_settings,
)
from quorumbook.cluster.services.web.transport.http.callers import Access
from quorumbook.cluster.services.web.transport.http.fragments import MESSAGE_BYTES_MAX
from quorumbook.cluster.services.web.users.login.logins import COOKIE, new_operator_token
from quorumbook.node.domain.terms import Role
from tests.benchmarks.routes import inputs, stage
from tests.benchmarks.routes.inputs import Input
from tests.support.web.browser import Wallet
from tests.support.web.lean_client import PING, Connection, text_frame

ANONYMOUS_MS_MAX: Final = 10.0
_REFERENCE_QUERY: Final = "&".join(["%61=%62"] * 1_500)
"""Parsing it takes just under 10 ms on a 2 GHz Xeon at full speed, with Python 3.11."""
SHOWN: Final = 10
_REPEATED_FROM_MS: Final = 4.0
_SOCKET_SECONDS: Final = 0.7
"""Includes the first batch that `watch` sends."""


class Cost(NamedTuple):
    """The most expensive request of one route."""

    held_ms: float
    limit_ms: float
    route: str
    input: str
    status: int
    is_anonymous: bool

    @property
    def share(self) -> float:
        """Return the share of its limit that it has used."""
        return self.held_ms / self.limit_ms


class Rounds:
    """Finds the longest round of the server's loop, which is the one that makes this object.

    A timer reads the thread's processor clock each millisecond, as far as the loop lets it. So a
    figure can be up to a millisecond too high.
    """

    def __init__(self) -> None:
        """Start the timer."""
        self._loop = asyncio.get_running_loop()
        self._longest, self._read_at = 0.0, time.thread_time()
        self._tick()

    async def held_ms(self, send: Callable[[], Awaitable[int]]) -> tuple[float, int]:
        """Return the longest round while `send` runs in another thread, and what it returns."""
        await asyncio.wrap_future(asyncio.run_coroutine_threadsafe(self._take(), self._loop))
        status = await send()
        taking = asyncio.run_coroutine_threadsafe(self._take(), self._loop)
        return await asyncio.wrap_future(taking) * 1_000, status

    async def _take(self) -> float:
        self._read()
        longest, self._longest = self._longest, 0.0
        return longest

    def _tick(self) -> None:
        self._read()
        self._loop.call_later(0.001, self._tick)

    def _read(self) -> None:
        before, self._read_at = self._read_at, time.thread_time()
        self._longest = max(self._longest, self._read_at - before)


class Logins(NamedTuple):
    """The headers with which the maker and the operator are logged in."""

    maker: dict[str, str]
    operator: dict[str, str]
    polymarket: Credentials
    address: str

    @classmethod
    async def make(cls, services: Services, wallet: Wallet) -> Logins:
        """Log in to each API."""
        address, logins = bytes.fromhex(wallet.address[2:]), services.logins
        await services.owners.current()
        browsers = [
            {"Cookie": f"{COOKIE}={token}", "X-CSRF-Token": caller.csrf_token}
            for token, caller in (
                await logins.log_in(address, "0" * 16),
                await logins.log_operator_in(new_operator_token(services.key)),
            )
        ]
        bearer = f"Bearer {make_token(services.key, address, services.owners.cluster)}"
        polymarket = await create_credentials(services, Login(address, 0))
        return cls(browsers[0] | {"Authorization": bearer}, browsers[1], polymarket, wallet.address)

    def headers(self, access: Access, method: str, one: Input) -> dict[str, str]:
        """Return the headers that a request needs."""
        if access is Access.PUBLIC:
            return {}
        if not one.target.startswith("/polymarket"):
            return self.operator if access is Access.OPERATOR else self.maker
        now, path = str(int(time.time())), one.target.partition("?")[0].removeprefix("/polymarket")
        signed = f"{now}{method}{path}".encode() + one.body
        signature = hmac.digest(urlsafe_b64decode(self.polymarket.secret), signed, "sha256")
        return {
            "Poly_Address": self.address,
            "Poly_API_Key": self.polymarket.api_key,
            "Poly_Passphrase": self.polymarket.passphrase,
            "Poly_Timestamp": now,
            "Poly_Signature": urlsafe_b64encode(signature).decode(),
        }


class _Request(NamedTuple):
    route: str
    input: str
    is_anonymous: bool
    send: Callable[[], Awaitable[int]]


def _samples(services: Services) -> inputs.Samples:
    markets = range(1, stage.MARKETS + 1)
    tokens = [
        identifiers.token_text(services.key, identifiers.Token(one, is_yes=True)) for one in markets
    ]
    conditions = list(map(identifiers.condition_text, markets))
    return {
        **dict.fromkeys(("token", "token_id", "token_ids", "clob_token_ids"), tokens),
        **dict.fromkeys(("condition", "condition_ids", "question_ids"), conditions),
        **dict.fromkeys(("id", "event_id", "order_ids"), tuple(map(str, markets))),
        **dict.fromkeys(("side", "sides"), ("BUY",)),
        "price": ["0.01"],
        "q": ["event"],
    }


def _http_requests(services: Services, logins: Logins) -> Iterator[_Request]:
    """Yield the reads first, because some writes cancel the maker's orders or end its keys."""
    port, samples = services.settings.own.port, _samples(services)
    of_polymarket = {**samples, "markets": samples["token"], "market": samples["condition"]}

    async def send(method: str, access: Access, one: Input) -> int:
        headers = {"Accept-Encoding": "gzip"} | logins.headers(access, method, one)
        headers |= one.headers or {}
        with closing(await Connection.open(port)) as connection:
            return (await connection.ask(method, one.target, one.body, headers)).status

    routes = [one for route in all_routes(services, server.PAGES) for one in _operations(route)]
    routes.sort(key=lambda one: (one[0] != "GET", one[0] == "DELETE", "api-key" in one[1]))
    for method, path, access, query, body in routes:
        found = list(
            inputs.of_route(path, query, body, of_polymarket if "/polym" in path else samples)
        )
        if path in _READ_HEADERS:
            found += [Input(name, found[0].target, b"", one) for name, one in inputs.long_headers()]
        for one in found:
            sending = partial(send, method, access, one)
            yield _Request(f"{method} {path}", one.name, access is Access.PUBLIC, sending)
        if access is not Access.PUBLIC:
            without = partial(
                send, method, Access.PUBLIC, max(found, key=lambda one: len(one.body))
            )
            yield _Request(f"{method} {path}", "without its login", True, without)


_READ_HEADERS: Final = {
    *("/v1/session", "/v1/events", "/v1/access", "/{path:path}", "/polymarket/auth/derive-api-key"),
    "/polymarket/data-api/positions",
}
"""Together these routes read all headers that an anonymous request can have."""


def _operations(route: Route) -> Iterator[tuple[str, str, Access, Any, Any]]:
    if not isinstance(route.app, ByMethod):
        yield "GET", route.path, Access.PUBLIC, None, None
        return
    for one in route.app.operations:
        yield one.method, one.path, one.access, one.query, one.body


def _socket_requests(services: Services) -> Iterator[_Request]:
    async def send(path: str, frames: bytes) -> int:
        with closing(await Connection.open(services.settings.own.port)) as connection:
            status = (await connection.upgrade(path)).status
            connection.writer.write(frames)
            await asyncio.sleep(_SOCKET_SECONDS)
            return status

    samples, size = _samples(services), MESSAGE_BYTES_MAX - 100
    usual = {name: text_frame(one) for name, one in inputs.large_json(size).items()}
    usual |= {"pings": PING * 10_000, "fragments": b"\1\x80\0\0\0\0" + b"\0\x80\0\0\0\0" * 10_000}
    messages: dict[bytes, dict[str, Any]] = {
        server.STREAM_PATH: {
            "all tickers": {"op": "subscribe", "channel": "tickers"},
            "watch 500 books": {"op": "watch", "book": list(range(1, 501))},
            "watch 500 unknown": {"op": "watch", "book": list(range(10**6, 10**6 + 500))},
            "watch repeats": {"op": "watch", "book": [1] * (size // 3)},
        },
        MARKET_PATH: {
            "500 tokens": {"assets_ids": samples["token"][:500], "custom_feature_enabled": True},
            "wrong tokens": {"assets_ids": list(map(str, range(size // 9)))},
        },
        USER_PATH: {"many markets": {"markets": ["1"] * (size // 5)}},
    }
    for path, own in messages.items():
        frames = {name: text_frame(json.dumps(one).encode()) for name, one in own.items()}
        for name, sent in (frames | usual).items():
            sending = partial(send, path.decode(), sent)
            yield _Request(f"WebSocket {path.decode()}", name, True, sending)


async def _cost_of(request: _Request, rounds: Rounds) -> Cost:
    held_ms, status = await rounds.held_ms(request.send)
    assert status != 500, request[:2]
    limit_ms = ANONYMOUS_MS_MAX
    if held_ms > _REPEATED_FROM_MS:
        began = time.thread_time()
        parse_qsl(_REFERENCE_QUERY)
        limit_ms = max(limit_ms, (time.thread_time() - began) * 1_000)
    times = round(held_ms, 1), round(limit_ms, 1)
    return Cost(*times, request.route, request.input, status, request.is_anonymous)


async def _send_all(requests: list[_Request], rounds: Rounds) -> list[Cost]:
    worst: dict[tuple[str, bool], Cost] = {}
    for count, one in enumerate(requests):
        if count % 500 == 0:
            print(f"{count:,} of {len(requests):,} requests", file=sys.stderr)
        known = worst.get((one.route, one.is_anonymous))
        cost = await _cost_of(one, rounds)
        for _ in range(2):
            if cost.held_ms > _REPEATED_FROM_MS and (known is None or cost.share > known.share):
                cost = min(cost, await _cost_of(one, rounds), key=attrgetter("share"))
        if known is None or cost.share > known.share:
            worst[one.route, one.is_anonymous] = cost
    return sorted(worst.values(), key=attrgetter("share"), reverse=True)


async def _measure(settings: WebSettings, wallet: Wallet, only: str) -> tuple[list[Cost], int]:
    started, services = asyncio.Event(), Services(settings)
    serving = asyncio.create_task(server.serve(services, lambda _: started.set()))
    await started.wait()
    try:
        logins = await Logins.make(services, wallet)
        requests = [*_socket_requests(services), *_http_requests(services, logins)]
        requests = [one for one in requests if re.search(only, f"{one.route} {one.input}")]
        gc.freeze()  # The server must not be charged for collecting this program's objects.
        with ThreadPoolExecutor(1) as thread:
            sending = thread.submit(asyncio.run, _send_all(requests, Rounds()))
            return await asyncio.wrap_future(sending), len(requests)
    finally:
        serving.cancel()
        await asyncio.wait([serving])


def main() -> int:
    """Print the most expensive routes, and then the same as JSON."""
    with temporary_cluster() as deployment:
        start_history(deployment)
        wallet = asyncio.run(stage.fill(deployment.root))
        folder = prepare_web(deployment).folder
        grant_role(
            deployment.root, Role.BROKER, bytes(ensure_key(folder / "broker.key").verify_key)
        )
        settings = load_settings(folder / "web.toml")
        rates = RateSettings(reads=1e6, writes=1e6)
        settings = replace(settings, rates=rates, proxies=("127.0.0.1/32",))
        costs, count = uvloop.run(_measure(settings, wallet, os.environ.get("ROUTES", "")))
    anonymous = [one for one in costs if one.is_anonymous][:SHOWN]
    logged_in = [one for one in costs if not one.is_anonymous][:SHOWN]
    routes = len({one.route for one in costs})
    for title, some in (("anonymous", anonymous), ("logged in", logged_in)):
        columns = ("loop held, ms", "limit", "route", "input", "status")
        print_table(
            f"{title}: {count:,} requests to {routes} routes", columns, [one[:5] for one in some]
        )
    print(
        json.dumps({"requests": count, "costs": [one._asdict() for one in anonymous + logged_in]})
    )
    return int(any(one.share > 1 for one in anonymous))
