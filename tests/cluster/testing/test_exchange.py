"""What a test can do with the exchange in its own process."""

import asyncio
import contextvars
import gc
import runpy
import socket
import sys
import time
from datetime import UTC, datetime, timedelta
from decimal import Decimal

import pytest
import structlog

from quorumbook import ApiError, ArgumentError, SyncWebClient, WebClient
from quorumbook.client.history.sqlite import SCRATCH_FOLDERS
from quorumbook.cluster.services.markets.model import MarketsFileError
from quorumbook.cluster.services.web.api.serving.http_protocol import WebProtocol
from quorumbook.cluster.testing import world
from quorumbook.cluster.testing.exchange import START
from quorumbook.config import ConfigError, chance, clocks
from quorumbook.testing import Exchange, StuckError
from tests.support.paths import ROOT

pytest_plugins = ["quorumbook.testing"]
MAKER = runpy.run_path(str(ROOT / "docs/examples/web_maker.py"))["main"]


async def test_sleeping_moves_the_clocks_of_the_exchange_and_the_standard_library(exchange):
    before, began = exchange.now, time.monotonic()
    await asyncio.sleep(5)

    assert exchange.now - before == timedelta(seconds=5)
    assert datetime.now(UTC) == exchange.now
    assert time.time() == pytest.approx(exchange.now.timestamp(), abs=1e-5)
    assert time.monotonic() - began == pytest.approx(5)


async def test_order_expires_at_a_time_from_the_bots_own_clock(exchange):
    market, alice = await exchange.add_market("Rain"), await exchange.add_user()
    soon = datetime.now(UTC) + timedelta(seconds=4)
    await alice.client.place(market, "buy", "yes", "0.4", 10, expires_at=soon)

    await asyncio.sleep(3.9)
    assert len(await alice.client.orders()) == 1
    await asyncio.sleep(0.2)
    assert await alice.client.orders() == []


async def test_skip_passes_a_month_and_each_timer_runs_at_its_time(exchange):
    closes = (exchange.now + timedelta(days=20)).replace(microsecond=0)
    market, alice = await exchange.add_market("Rain", closes=closes), await exchange.add_user()
    await alice.client.place(market, "buy", "yes", "0.4", 10)
    before = exchange.now

    await exchange.skip(30 * 86_400)

    assert exchange.now - before == timedelta(days=30)
    assert (await alice.client.market(market)).state == "closed"
    assert (await alice.client.past_orders())[0].changed_at == closes
    await alice.client.place(await exchange.add_market("Snow"), "buy", "yes", "0.4", 10)


@pytest.mark.parametrize(("result", "cash"), [("yes", "106"), ("no", "96"), ("0.5", "101")])
async def test_result_pays_the_shares(exchange, result, cash):
    market = await exchange.add_market("Rain")
    alice, bob = await exchange.add_user(100), await exchange.add_user(0)
    await exchange.deposit(bob, "6")
    await alice.client.place(market, "buy", "yes", "0.4", 10)
    await bob.client.place(market, "buy", "no", "0.6", 10)

    await exchange.resolve(market, result)

    assert (await alice.client.balances()).cash == Decimal(cash)


async def test_markets_file_is_listed_with_its_titles(exchange, tmp_path):
    long_title = "Will it rain on the first day of the festival, in the park or on the way to it?"
    file = tmp_path / "markets.csv"
    file.write_text(f'event,market,fees\nWeather,Snow,1%\nWeather,"{long_title}",2%\n')

    numbers = await exchange.import_markets(file)

    client = (await exchange.add_user()).client
    assert (await client.market(long_title)).id == numbers[long_title] != numbers["Snow"]


async def test_wrong_arguments_are_named(exchange):
    with pytest.raises(MarketsFileError, match="fees"):
        await exchange.add_market("Rain", fees="much")
    with pytest.raises(MarketsFileError, match="fess"):
        await exchange.add_market("Rain", fess="2%")
    with pytest.raises(ArgumentError, match="market"):
        await exchange.resolve(7, "yes")
    with pytest.raises(ArgumentError, match="seconds"):
        await exchange.skip(-1)
    with pytest.raises(ArgumentError, match="start"):
        Exchange(start=datetime(2030, 1, 1))  # noqa: DTZ001 - that is the mistake


def test_unknown_limit_is_an_error():
    with pytest.raises(ConfigError, match="rate_refil"), Exchange(limits={"rate_refil": 1}):
        pass


async def test_budget_of_a_key_holds(exchange):
    market, alice = await exchange.add_market("Rain"), await exchange.add_user(budget=10)
    with pytest.raises(ApiError, match="budget"):
        await alice.client.place(market, "buy", "yes", "0.5", 30)


async def test_rate_limit_of_a_launch_lets_100_orders_a_second_through(exchange):
    market, alice = await exchange.add_market("Rain"), await exchange.add_user()
    before = exchange.now
    await asyncio.gather(*(alice.client.place(market, "buy", "yes", "0.1", 10) for _ in range(300)))

    assert 1.9 < (exchange.now - before).total_seconds() < 3  # The first 100 are a burst.


def test_latency_is_that_of_each_way():
    async def round_trip(exchange):
        market, alice = await exchange.add_market("Rain"), await exchange.add_user()
        for _ in range(2):  # The first one also connects.
            before = exchange.now
            await alice.client.place(market, "buy", "yes", "0.1", 10)
        return (exchange.now - before).total_seconds()

    with Exchange(latency=0.2) as exchange:
        assert exchange.run(round_trip(exchange)) == pytest.approx(0.4, abs=0.01)


async def test_bot_learns_of_a_fill_that_it_has_missed_while_offline(exchange, monkeypatch):
    market = await exchange.add_market("Rain")
    alice, bob = await exchange.add_user(), await exchange.add_user()
    for name, value in alice.environment.items():
        monkeypatch.setenv(name, value)
    exchange.start(MAKER("Rain", "0.50"))
    await asyncio.sleep(1)

    exchange.disconnect(alice, 3)
    await bob.client.place(market, "buy", "no", "0.51", 5)
    await asyncio.sleep(2)
    assert (await bob.client.book(market)).bids[0].price == Decimal("0.49")
    await asyncio.sleep(6)
    assert (await bob.client.book(market)).bids[0].price == Decimal("0.48")

    exchange.disconnect(alice, 60)
    await asyncio.sleep(13)
    assert (await bob.client.book(market)).bids == []  # Its heartbeats have stopped.


async def test_order_whose_answer_is_lost_runs_once(exchange):
    market, alice = await exchange.add_market("Rain"), await exchange.add_user()
    exchange.lose_answer(alice, offline_seconds=1)
    before = exchange.now

    placed = await alice.client.place(market, "buy", "yes", "0.4", 10)

    assert exchange.now - before > timedelta(seconds=1)
    assert [order.order_id for order in await alice.client.orders()] == [placed.order_id]


@pytest.mark.parametrize("over_http", [False, True])
async def test_lost_answer_and_a_long_outage_leave_the_result_unknown(exchange, over_http):
    market, alice = await exchange.add_market("Rain"), await exchange.add_user()
    order = {"market": market, "side": "buy", "outcome": "yes", "price": "0.4", "shares": "10"}
    exchange.lose_answer(alice, offline_seconds=10)
    async with WebClient(alice.url, alice.key, retry_seconds=2) as client:
        await client.balances()  # A read is answered.
        call = client.request("POST", "/v1/orders", order) if over_http else client.place(**order)
        with pytest.raises(ApiError) as failure:
            await call

    assert failure.value.status == "unknown"
    assert len(await alice.client.orders()) == 1


async def test_nothing_but_the_exchange_can_be_reached(exchange):
    del exchange
    for host in ("prices.invalid", "127.0.0.2"):
        with pytest.raises(OSError, match="only the test exchange"):
            await asyncio.open_connection(host, 80)


async def test_blocking_call_reaches_no_server(exchange):
    del exchange
    refused = pytest.raises(OSError, match="only the test exchange")
    with socket.create_server(("127.0.0.1", 0)) as server, refused:
        await asyncio.to_thread(socket.create_connection, server.getsockname())


async def test_blocking_sleep_is_refused(exchange):
    del exchange
    with pytest.raises(RuntimeError, match="await asyncio"):
        await asyncio.to_thread(time.sleep, 60)


async def test_blocking_client_is_refused(exchange):
    alice = await exchange.add_user()
    with pytest.raises(RuntimeError, match="use WebClient"):
        SyncWebClient(alice.url, alice.key)


async def test_bot_that_cancels_all_its_tasks_leaves_the_exchange_running(exchange):
    alice = await exchange.add_user()
    for task in asyncio.all_tasks() - {asyncio.current_task()}:
        task.cancel()
    await asyncio.sleep(3)

    assert (await alice.client.balances()).cash == 1_000


async def test_callbacks_and_threads_keep_the_context_variables(exchange):
    del exchange
    variable, seen = contextvars.ContextVar("variable"), []
    variable.set(7)
    asyncio.get_running_loop().call_later(1, lambda: seen.append(variable.get()))
    await asyncio.sleep(2)

    assert (seen, await asyncio.to_thread(variable.get)) == ([7], 7)


def test_waiting_for_ever_fails_and_says_where(exchange):
    async def wait_for_nobody():
        await asyncio.Event().wait()

    exchange.max_seconds = 5
    with pytest.raises(StuckError, match=r"(?s)after 5 seconds.*wait_for_nobody"):
        exchange.run(wait_for_nobody())
    assert exchange.run(exchange.add_user()).account == 1


def test_task_that_never_waits_fails(exchange, monkeypatch):
    async def spin():
        while True:
            await asyncio.sleep(0)

    monkeypatch.setattr(world, "_STEPS_AT_ONE_TIME", 5_000)
    with pytest.raises(StuckError, match="one never does"):
        exchange.run(spin())


def test_exception_of_a_bot_in_the_background_fails_the_test(exchange):
    async def crash():
        raise ZeroDivisionError

    exchange.start(crash())
    with pytest.raises(ZeroDivisionError):
        exchange.run(asyncio.sleep(1))


@pytest.mark.integration
def test_another_event_loop_is_refused(exchange):
    async def nested():
        exchange.run(asyncio.sleep(1))

    for work in (nested, exchange.add_user):
        with pytest.raises(RuntimeError, match="event loop"):
            asyncio.run(work())


def digest_of_a_story(monkeypatch, seed):
    async def story(exchange):
        market = await exchange.add_market("Rain", fees="2%")
        alice, bob = await exchange.add_user(), await exchange.add_user()
        for name, value in alice.environment.items():
            monkeypatch.setenv(name, value)
        exchange.start(MAKER("Rain", "0.50"))
        for outcome in ("yes", "no", "no"):
            await asyncio.sleep(2)
            exchange.disconnect(alice)
            exchange.lose_answer(bob)
            await bob.client.place(market, "buy", outcome, "0.6", 5, time_in_force="ioc")

    with Exchange(seed=seed) as exchange:
        exchange.run(story(exchange))
        return exchange.servers.node.venue.digest


def test_same_test_gives_the_same_log_and_leaves_nothing_behind(monkeypatch):
    def surroundings():
        return (
            gc.get_threshold(),
            sys.get_asyncgen_hooks(),
            time.monotonic,
            chance.source(),
            getattr(WebProtocol, "sockets", None),
            [*structlog.get_config()["processors"]],
            {*SCRATCH_FOLDERS},
        )

    before, frozen, began = surroundings(), gc.get_freeze_count(), time.time()
    first, second, other = (digest_of_a_story(monkeypatch, seed) for seed in (1, 1, 2))
    gc.collect()  # Warnings about tasks, files and coroutines that were left are errors.

    assert first == second != other
    assert surroundings() == before
    assert gc.get_freeze_count() <= frozen
    assert began < clocks.time() <= time.time()
    assert abs(time.time() - began) < abs(time.time() - START.timestamp())
