"""Orders through the web API of the exchange that a launch creates, beside etcd's JSON gateway.

Requests pass through Caddy with TLS. A lean client sends signed REST orders and pages' bets, and
the Python `WebClient` sends batches and plain calls. Each load has the processor time of an order
in every program, until the history has it. Only the rate limits are raised. Where etcd is
installed, the lean client also puts keys into three etcd nodes, without a proxy, TLS or a login.

`ORDERS=3200` sets the size of a load, and `ROUNDS=3` their number. `LOADS=PATTERN` chooses some by
name. `AGAINST=COMMIT` adds that build's web process and client. Both web processes keep running,
so the two builds get each load within seconds of each other.
"""

import asyncio
import os
import re
import shutil
import time
from base64 import b64encode
from collections import Counter
from collections.abc import Awaitable, Callable, Iterator
from contextlib import ExitStack, closing, contextmanager
from dataclasses import replace
from functools import partial
from itertools import count
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from typing import Final

import uvloop

from tests.benchmarks import web_callers
from tests.benchmarks.builds import Build, chosen_builds
from tests.benchmarks.etcd import Etcd, running_etcd
from tests.benchmarks.figures import Figures, Results, Runs, by_turns, report, setting
from tests.benchmarks.final.connections import running_proxy
from tests.benchmarks.final.night import open_event
from tests.benchmarks.process_usage import seconds_of, seconds_with_children
from tests.benchmarks.real.stage import await_recorder
from tests.support.reference.differences import Differences
from tests.support.reference.exchange import ReferenceExchange, reference_exchange
from tests.support.reference.priorities import set_priorities
from tests.support.web.balancing_proxy import PROXY_AUTHORITY
from tests.support.web.browser import Browser, Wallet, approve
from tests.support.web.lean_client import Connection
from tests.support.web.web_process import new_program

ORDERS: Final = setting("ORDERS", 3_200)
LONE_ORDERS: Final = ORDERS // 16
CONNECTIONS: Final = 32
MANY: Final = "REST orders, 32 at a time"
LONE: Final = "REST orders, one after another"
BETS: Final = "bets from pages, 32 at a time"
_DIFFERENCES: Final = Differences(
    limits={"rate_refill": 1_000_000, "rate_burst": 10**8, "open_orders_per_account": 250_000},
    rates={"reads": 1e6, "writes": 1e6},
)
_CALLERS: Final = Path(web_callers.__file__)
_NUMBERS: Final = count(1)
Send = Callable[[Connection], Awaitable[None]]


class Stage:
    """A build's web process behind a proxy, with a bot and a logged-in user for each connection."""

    def __init__(
        self, exchange: ReferenceExchange, number: int, build: Build, ending: ExitStack
    ) -> None:
        self._exchange, self._number = exchange, number
        exchange.restart(["web"], build.python, only=number)
        self._traffic = uvloop.run(open_event(exchange, 2))
        wallets = [Wallet(os.urandom(32)) for _ in range(CONNECTIONS + 1)]
        exchange.deposit([one.address for one in wallets], 10**13)
        *self._pages, owner = map(self._log_in, wallets)
        self._bot = new_program(owner)
        (folder := exchange.folder / f"proxy-{number}").mkdir()
        self._proxy = ending.enter_context(running_proxy(folder, exchange.web_ports[number - 1]))
        url, market = f"https://localhost:{self._proxy.port}", self._traffic.markets[1]
        trust = {"SSL_CERT_FILE": str(folder / PROXY_AUTHORITY)}
        self._callers = ending.enter_context(build.script(_CALLERS, url, market, **trust))

    def _log_in(self, wallet: Wallet) -> Browser:
        user = Browser(self._exchange.urls[self._number - 1])
        user.log_in(wallet)
        assert approve(user, wallet, budget="10000000").status == 200
        return user

    def measure(self, name: str) -> Results:
        """Run one load once."""
        if name == BETS:
            self._offer()
        with self._counting() as figures:
            figures.update(self._run(name))
        return {name: figures}

    def _run(self, name: str) -> Figures:
        if name in web_callers.LOADS:
            orders = LONE_ORDERS if web_callers.LOADS[name] is web_callers.lone else ORDERS // 2
            return Figures(self._callers.ask(name, orders, ":".join(self._bot.key or ())))
        users, orders, send = {
            MANY: ([self._bot] * CONNECTIONS, ORDERS, self._order),
            LONE: ([self._bot], LONE_ORDERS, self._order),
            BETS: (self._pages, ORDERS // 2, self._bet),
        }[name]
        connect = partial(Connection.open, self._proxy.port, trust=self._proxy.trust)
        return uvloop.run(_load(connect, users, orders, send))

    def _offer(self) -> None:
        """Rest an order that fills all bets of a load."""
        order = {"side": "buy", "outcome": "no", "price": "0.5", "shares": str(20 * ORDERS)}
        answer = self._bot("POST", "/v1/orders", {"market": self._traffic.markets[0], **order})
        assert answer.status == 200, answer

    async def _order(self, link: Connection) -> None:
        method, path, body = self._traffic.resting_order()
        number = str(next(_NUMBERS))  # Equal orders of one millisecond would have one signature.
        order = {**(body or {}), "client_order_id": number}
        answer = await link.ask(method, path, order, self._headers(number))
        assert b'"repeated":false,"status":"accepted"' in answer.content, answer

    async def _bet(self, link: Connection) -> None:
        answer = await link.ask(*self._traffic.bet("yes"), self._headers(str(next(_NUMBERS))))
        assert answer.status == 200, answer
        assert answer.json["filled"] != "0", answer

    def _headers(self, key: str) -> dict[str, str]:
        return {"Host": f"localhost:{self._proxy.port}", "Idempotency-Key": key}

    @contextmanager
    def _counting(self) -> Iterator[Figures]:
        """Turn the block's "orders", "seconds" and "client" into figures, and empty the book."""
        await_recorder(self._exchange)
        figures, before = Figures(), self._processor_seconds()
        yield figures
        await_recorder(self._exchange)
        used = self._processor_seconds()
        used.subtract(before)
        _for_each_order(figures, dict(used))
        assert self._bot("DELETE", "/v1/orders").status == 200
        self._exchange.wait(lambda: self._bot("GET", "/v1/orders").json["data"])

    def _processor_seconds(self) -> Counter[str]:
        names = {"web": "the web process", "node": "the nodes"}
        names |= dict.fromkeys(("recorder", "postgresql"), "recorder and PostgreSQL")
        found = Counter[str]()
        own = {"web": [self._exchange.process("web", self._number).pid]}
        for program, processes in (self._exchange.process_ids() | own).items():
            seconds = sum(map(seconds_with_children, processes))
            found.update({names.get(program, "other programs"): seconds})
        found.update({"the proxy": seconds_of(self._proxy.process)})
        return found


def _for_each_order(figures: Figures, used: Figures) -> None:
    orders, seconds, client = (figures.pop(name) for name in ("orders", "seconds", "client"))
    figures["a second"] = orders / seconds
    for name, total in {**used, "all servers": sum(used.values()), "the client": client}.items():
        figures[f"µs in {name}"] = total / orders * 1e6


async def _load(
    connect: Callable[[], Awaitable[Connection]], users: list[Browser], orders: int, send: Send
) -> Figures:
    """Give each user a connection, on which it sends one request after another."""
    took: list[float] = []

    async def work(link: Connection) -> None:
        with closing(link):
            for _ in range(orders // len(users)):
                sent = time.perf_counter()
                await send(link)
                took.append(time.perf_counter() - sent)

    links = [await connect() for _ in users]
    for link, user in zip(links, users, strict=True):
        link.user = user
    began, used = time.perf_counter(), time.process_time()
    await asyncio.gather(*map(work, links))
    seconds, used = time.perf_counter() - began, time.process_time() - used
    return {"p50, ms": median(took) * 1e3, "orders": len(took), "seconds": seconds, "client": used}


async def _put(link: Connection) -> None:
    key, value = (b64encode(one).decode() for one in (b"%d" % next(_NUMBERS), bytes(64)))
    answer = await link.ask("POST", "/v3/kv/put", {"key": key, "value": value})
    assert answer.status == 200, answer


def _measure_etcd(etcd: Etcd, name: str) -> Results:
    if name not in {MANY, LONE}:
        return {}
    connections, orders = (CONNECTIONS, ORDERS) if name == MANY else (1, LONE_ORDERS)
    connect = partial(Connection.open, etcd.leader_port())
    before = sum(map(seconds_of, etcd.processes))
    figures = uvloop.run(_load(connect, [Browser("")] * connections, orders, _put))
    _for_each_order(figures, {"the nodes": sum(map(seconds_of, etcd.processes)) - before})
    return {name: figures}


def main() -> None:
    """Measure and print."""
    builds = chosen_builds()
    with ExitStack() as ending:
        folder = Path(ending.enter_context(TemporaryDirectory(prefix="quorumbook-bench-")))
        differences = replace(_DIFFERENCES, web_processes=len(builds))
        exchange = ending.enter_context(reference_exchange(folder, differences))
        exchange.restart(["node"])  # Forks share memory, and lack a node's huge pages.
        sides: dict[str, Callable[[str], Results]] = {
            build.name: Stage(exchange, number, build, ending).measure
            for number, build in enumerate(builds, 1)
        }
        set_priorities(exchange)
        if shutil.which("etcd"):
            peer = partial(_measure_etcd, ending.enter_context(running_etcd()))
            sides = {"etcd": peer, **sides}
        runs: Runs = {name: [] for name in sides}
        names = (MANY, LONE, BETS, *web_callers.LOADS)
        for load in filter(re.compile(os.environ.get("LOADS", "")).search, names):
            turns = {name: partial(measure, load) for name, measure in sides.items()}
            for name, some in by_turns(turns, 1 + setting("ROUNDS", 3)).items():
                runs[name] += some[1:]  # The first round warms the processes up.
        report(runs)
