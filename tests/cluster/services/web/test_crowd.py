"""A launched exchange under a crowd, and with parts that lag: no user gets a wrong answer."""

import asyncio
import os
import secrets
import signal
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path
from random import Random
from typing import Any, Final, cast

import pytest
import uvloop

from tests.benchmarks.final.night import open_event, resolve
from tests.cluster.services.web.test_polymarket_api import Program, tokens
from tests.cluster.services.web.test_streams import Stream, order, stream
from tests.support.reference.differences import Differences
from tests.support.reference.exchange import ReferenceExchange, reference_exchange
from tests.support.waiting import wait_until
from tests.support.web.browser import Answer, Browser, Wallet, approve
from tests.support.web.lean_client import Connection

pytestmark = [pytest.mark.slow, pytest.mark.integration, pytest.mark.timeout(900)]
_AMOUNTS: Final = ("yes", "yes_locked", "no", "no_locked", "average_price")


class Site:
    """The reference exchange, with wallets that have deposited."""

    def __init__(self, exchange: ReferenceExchange) -> None:
        self.exchange, self.port = exchange, exchange.web_ports[0]
        self.wallets = [Wallet(secrets.token_bytes(32)) for _ in range(40)]
        exchange.deposit([one.address for one in self.wallets], 10**10)

    def user(self) -> Browser:
        user, wallet = Browser(self.exchange.url), self.wallets.pop()
        user.log_in(wallet)
        wait_until(lambda: user("GET", "/v1/session").json["account"])
        assert approve(user, wallet, budget="100000").status == 200
        return user

    def markets(self, count: int, delay_ns: int = 0) -> list[int]:
        markets = uvloop.run(open_event(self.exchange, count, delay_ns)).markets
        visitor = Browser(self.exchange.url)
        wait_until(lambda: visitor("GET", f"/v1/markets/{markets[-1]}").json.get("state") == "open")
        return markets

    def metric(self, name: str) -> float:
        text = Browser(self.exchange.url)("GET", "/metrics").content.decode()
        return float(text.partition(f"\nquorumbook_web_{name} ")[2].split()[0])

    def follower(self) -> int:
        async def find() -> int:
            async with self.exchange.operator() as client:
                return 2 if client.session.leader == tuple(self.exchange.nodes[0]) else 1

        return uvloop.run(find())

    @contextmanager
    def stopped(self, program: str, number: int = 1) -> Iterator[None]:
        process = self.exchange.process(program, number).pid
        os.kill(process, signal.SIGSTOP)
        try:
            # Until it has stopped, its `epoll_wait` can still return with only the first request.
            wait_until(lambda: "State:\tT" in Path(f"/proc/{process}/status").read_text())
            yield
        finally:
            os.kill(process, signal.SIGCONT)


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    shorter = Differences(waits={"challenge_seconds": 1, "resume_seconds": 0})
    with reference_exchange(tmp_path_factory.mktemp("reference"), shorter) as exchange:
        yield Site(exchange)


class Account:
    """An account as a page knows it from updates with `changes_only`."""

    def __init__(self, user: Browser, socket: Stream) -> None:
        self._user, self._socket = user, socket
        self.positions: dict[int, Any] = {}
        socket.send(op="subscribe", channel="account", changes_only=True)
        self.take()

    def take(self) -> Any:
        message = self._socket.next()
        assert message["type"] == "snapshot" or message["changes_only"]
        self._balances = message["balances"]
        self.positions |= {one["market"]: one for one in message["positions"]}
        return message

    def await_same_as_rest(self) -> None:
        wait_until(
            lambda: self._user("GET", "/v1/fills").status == 200
        )  # It waits for the history.
        positions = _amounts(self._user("GET", "/v1/positions").json["data"])
        wanted = self._user("GET", "/v1/balances").json, positions
        while (self._balances, _amounts(self.positions.values())) != wanted:
            self.take()


def _amounts(positions: Any) -> dict[int, list[str]]:
    held = [one for one in positions if (one["yes"], one["no"]) != ("0", "0")]
    return {one["market"]: [one[name] for name in _AMOUNTS] for one in held}


def trade(maker: Browser, taker: Browser, market: int, cents: int, shares: int) -> None:
    """Let the taker buy YES."""
    for user, outcome, price in ((maker, "no", 100 - cents), (taker, "yes", cents)):
        answer = user(
            "POST", "/v1/orders", order(market, "buy", outcome, f"0.{price}", str(shares))
        )
        assert answer.json.get("filled") == (str(shares) if user is taker else "0"), answer


def test_changes_add_up_to_the_account_through_random_trading_and_a_payout(site: Site) -> None:
    alice, bob, markets, random = site.user(), site.user(), site.markets(2), Random(1)
    trade(bob, alice, markets[0], 40, 100)
    with stream(alice) as socket:
        account = Account(alice, socket)
        for step in range(120):
            user, market = random.choice([alice, bob]), random.choice(markets)
            kind = random.choice(["buy", "buy", "sell"]), random.choice(["yes", "no"])
            size = f"0.{random.randrange(45, 58)}", str(random.randrange(5, 40))
            assert user("POST", "/v1/orders", order(market, *kind, *size)).status in {200, 422}
            if step % 25 == 0:
                assert alice("DELETE", "/v1/orders").status == 200
            if step % 6 == 0:
                account.await_same_as_rest()
        for market in markets:
            uvloop.run(resolve(site.exchange, market))
        wait_until(lambda: not alice("GET", "/v1/positions").json["data"])
        wait_until(lambda: alice("GET", "/v1/balances").json["locked"] == "0")
        account.await_same_as_rest()
    assert site.metric('stream_queries_total{role="follower"}') > 0


def test_update_names_only_its_market_also_while_a_follower_is_silent(site: Site) -> None:
    alice, bob, (old, new) = site.user(), site.user(), site.markets(2)
    trade(bob, alice, old, 40, 10)
    wait_until(lambda: alice("GET", "/v1/fills").status == 200)
    with stream(alice) as socket:
        account = Account(alice, socket)
        with site.stopped("node", site.follower()):
            for total in ("10", "20", "30"):
                trade(bob, alice, new, 40, 10)
                shown = account.take()["positions"]
                assert [(one["market"], one["yes"]) for one in shown] == [(new, total)]
    site.exchange.await_ready()


def test_lagging_history_denies_no_fill_and_refuses_no_idle_account(site: Site) -> None:
    maker, idle, wallet, user = site.user(), site.user(), site.wallets[-1], site.user()
    (market,), bot = site.markets(1), Program(cast("Any", None), wallet, url=site.exchange.url)
    trade(maker, user, market, 20, 10)
    wait_until(lambda: user("GET", "/v1/fills").json.get("data"))
    with site.stopped("recorder"):
        maker("POST", "/v1/orders", order(market, "buy", "no", "0.2", "90"))
        placed = bot.place(tokens(bot, market)[0], 80, 90)
        for path in ("fills", "past-orders", "activity", "profit"):
            answer = user("GET", f"/v1/{path}")
            assert (answer.json["code"], answer.headers["retry-after"]) == ("history_behind", "2")
        assert {bot("GET", one).status for one in (f"/data/order/{placed}", "/data/trades")} == {
            503
        }
        for path in (f"markets/{market}/candles", f"sparklines?markets={market}", "leaderboard"):
            assert user("GET", f"/v1/{path}").json["code"] == "history_behind"
        assert user("GET", "/v1/positions").json["data"][0]["average_price"] == "0.74"
        wait_until(lambda: idle("GET", "/v1/fills").status == 200)
        assert user("DELETE", "/v1/orders").status == 200
    wait_until(lambda: bot("GET", f"/data/order/{placed}").status == 200)


async def connections(ending: ExitStack, site: Site, users: list[Browser]) -> list[Connection]:
    """Return a connection for each user, which the process has accepted."""
    links = [await Connection.open(site.port, "127.0.0.9", one) for one in users]
    await asyncio.gather(
        *(ending.enter_context(closing(one)).ask("GET", "/livez") for one in links)
    )
    return links


@pytest.mark.parametrize("cancel_is_read_first", [False, True])
def test_cancel_does_not_overtake_orders_that_came_on_other_connections(
    site: Site, *, cancel_is_read_first: bool
) -> None:
    user, (market,) = site.user(), site.markets(1)
    # With `last_edit`, an order waits for the database, and a cancel does not.
    bid = order(market, "buy", "yes", "0.2", "10") | {"last_edit": 0}
    assert user("POST", "/v1/orders", bid).status == 200

    async def send() -> list[Answer]:
        with ExitStack() as ending:
            *links, last = await connections(ending, site, [user] * 21)
            placing = [link.ask("POST", "/v1/orders", bid) for link in links]
            cancel = last.ask("DELETE", "/v1/orders")
            requests = [cancel, *placing] if cancel_is_read_first else [*placing, cancel]
            with site.stopped("web"):  # It then finds all requests at once, as a busy process does.
                tasks = {request: asyncio.create_task(request) for request in requests}
                await asyncio.sleep(0.1)
            return [await tasks[request] for request in (*placing, cancel)]

    *placed, cancelled = uvloop.run(send())
    assert {one.json.get("code") for one in placed} <= {None, "overloaded"}
    assert cancelled.status == 200
    assert user("GET", "/v1/orders").json["data"] == []


def test_previews_of_logged_in_users_are_refused_and_their_cancels_are_not(site: Site) -> None:
    users, (market,) = [site.user() for _ in range(20)], site.markets(1)
    bid = order(market, "buy", "yes", "0.2", "10")

    async def send() -> list[Answer]:
        with ExitStack() as ending:
            *links, last = await connections(ending, site, users * 30)
            with ExitStack() as silence:  # The nodes are the bottleneck, on any machine.
                for number in (1, 2, 3):
                    silence.enter_context(site.stopped("node", number))
                previews = (one.ask("POST", "/v1/orders/preview", bid) for one in links)
                tasks = [*map(asyncio.create_task, (*previews, last.ask("DELETE", "/v1/orders")))]
                await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
            return await asyncio.gather(*tasks)

    *previews, cancelled = uvloop.run(send())
    refusals = [one for one in previews if one.status != 200]
    assert "overloaded" in {one.json["code"] for one in refusals}
    assert all(int(one.headers["retry-after"]) for one in refusals)
    assert cancelled.status == 200
    assert not users[0]("GET", "/readyz").json["checks"]["capacity"]
