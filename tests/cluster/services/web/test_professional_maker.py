"""A maker's heartbeats, rates and streams with the limits of a launch."""

import asyncio
import json
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from quorumbook.client import Client
from quorumbook.cluster.runtime.local.processes import stop_all
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_polymarket_api import Program, channel, tokens
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser
from tests.support.web.web_process import OtherWeb, new_program

pytestmark = [pytest.mark.integration, pytest.mark.slow]


def launched(data: Path, *options: str) -> Iterator[Venue]:
    try:
        yield Venue(data, "--launch-limits", *options)
    finally:
        stop_all(Terminal(data).deployment)


@pytest.fixture(scope="module")
def exchange(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Venue]:
    yield from launched(tmp_path_factory.mktemp("maker") / "cluster")


def place(bot: Browser, market: int, count: int, **terms: Any) -> int:
    """Send a batch, and return how many of its orders were accepted."""
    order = {"market": market, "side": "buy", "outcome": "yes", "price": "0.1", "shares": "10"}
    results = bot("POST", "/v1/orders/batch", {"orders": [order | terms] * count}).json["results"]
    return sum(one["status"] == "accepted" for one in results)


def test_exchange_ends_orders_whose_web_process_died_before_any_heartbeat(
    exchange: Venue, tmp_path: Path
) -> None:
    wallet = exchange.wallet()
    watcher = exchange.await_account(wallet)
    alone = OtherWeb(exchange.terminal.data, tmp_path, database=str(tmp_path / "alone.db"))
    with alone.running():
        owner = Browser(alone.url)
        owner.log_in(wallet)
        bot = new_program(owner)
        assert place(bot, exchange.market, 3, heartbeat=True) + place(bot, exchange.market, 1) == 4
    wait_until(lambda: len(watcher("GET", "/v1/orders").json["data"]) == 1, 90)


def test_new_orders_do_not_count_as_heartbeats_and_a_late_one_is_reported(exchange: Venue) -> None:
    bot = new_program(exchange.trader())
    assert place(bot, exchange.market, 1, heartbeat=True, price="0.2")
    assert bot("POST", "/v1/heartbeats").json["first"] is False

    def is_first_gone() -> bool:
        assert place(bot, exchange.market, 1, heartbeat=True)
        time.sleep(1)
        return all(one["price"] != "0.2" for one in bot("GET", "/v1/orders").json["data"])

    wait_until(is_first_gone, 60)
    wait_until(lambda: not bot("GET", "/v1/orders").json["data"], 60)
    assert bot("POST", "/v1/heartbeats").json["first"] is True


def test_one_setting_raises_the_rates_of_one_owner(exchange: Venue) -> None:
    bot, other = Program(exchange), exchange.trader()
    maker, token = exchange.await_account(bot.wallet), tokens(bot, exchange.market)[0]
    account = str(maker("GET", "/v1/session").json["account"])

    def header(name: str) -> str:
        return bot("POST", "/order", bot.order(token, 1, 10)).headers[f"poly-ratelimit-{name}"]

    usual = other("GET", "/v1/rate-limits").json
    assert (usual["factor"], usual["orders_a_second"], usual["writes_a_second"]) == (1, 100, 500)
    assert (header("remaining"), header("tier")) == ("99", "Copper")
    exchange.terminal("risk", "limits", "account", account, "--rate-factor", "20")
    wait_until(lambda: header("tier") == "Elite")
    assert maker("GET", "/v1/rate-limits").json == {name: 20 * one for name, one in usual.items()}
    assert other("GET", "/v1/rate-limits").json == usual
    time.sleep(1)  # The larger bucket fills in this time.
    assert [place(maker, exchange.market, 100) for _ in range(5)] == [100] * 5
    exchange.terminal("risk", "limits", "account", account, "--rate-factor", "1")
    wait_until(lambda: maker("GET", "/v1/rate-limits").json == usual)


def test_one_socket_follows_both_tokens_of_a_thousand_markets(exchange: Venue) -> None:
    async def open_markets() -> int:
        async with Client.local(exchange.terminal.data) as client:
            for number in range(5):
                event = (await client.admin.create_event(f"Day {number}", exclusive=False)).result
                made = await asyncio.gather(
                    *(client.admin.create_market(event, f"Bet {one}") for one in range(200))
                )
                await asyncio.gather(*(client.admin.open_market(one.result) for one in made))
            return len(await client.queries.markets())

    exchange.await_open(asyncio.run(open_markets()))
    names, cursor = set[str](), "MA=="
    while cursor != "LTE=":
        page = exchange.reader("GET", f"/polymarket/simplified-markets?next_cursor={cursor}").json
        names |= {one["token_id"] for market in page["data"] for one in market["tokens"]}
        cursor = page["next_cursor"]
    assert len(names) > 2_000
    with channel(exchange, "market", assets_ids=list(names)) as socket:
        while names:
            names.discard(json.loads(socket.recv(60))["asset_id"])
