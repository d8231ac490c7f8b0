"""What visitors and viewers cost, and what happens when there are too many."""

import asyncio
import re
import time
from collections.abc import Sequence
from concurrent.futures import ProcessPoolExecutor
from contextlib import closing
from http.client import HTTPConnection
from itertools import count
from multiprocessing import get_context
from pathlib import Path
from statistics import quantiles
from tempfile import TemporaryDirectory
from typing import Final

import click

from quorumbook.cluster.demo.load.delivery import frame_offsets
from quorumbook.node.protocol.command_frames import CommandFrames
from tests.benchmarks.crowd import goals, visit
from tests.benchmarks.crowd.exchange import Exchange, Used
from tests.benchmarks.crowd.filling import session_of
from tests.benchmarks.crowd.goals import Figures
from tests.benchmarks.crowd.private_joints import request_cost
from tests.benchmarks.crowd.size import ANSWERS, CARDS, FRONT_MARKETS
from tests.benchmarks.crowd.visitors import Answers, requests_of, viewing
from tests.support.web.browser import Browser
from tests.support.web.caching_proxy import caching_proxy

SECONDS: Final = 5
"""Of each load."""
VIEWERS: Final = 1_000
EMBEDS: Final = 2_000
EMBED_SECONDS: Final = 5
"""Between two requests of an embed."""
IDLE_SECONDS: Final = 20
CANCELS: Final = 300
STEADY_VISITORS: Final = 20
"""A second, for the comparison of one web process with four."""
LOAD_SECONDS: Final = 60
"""Twice the longest time for which an answer is kept."""
LISTS: Final = (
    *("/v1/markets?limit=20", "/v1/events?limit=2", "/forkast/v1/markets?limit=2"),
    *("/polymarket/gamma/events?limit=2", "/polymarket/gamma/markets/keyset"),
    *("/polymarket/gamma/markets?limit=20&order=volume24hr", "/polymarket/gamma/tags"),
)
_AT_ONCE: Final = 4
_GIVES_UP_SECONDS: Final = 10.0
"""As the page does."""
_MAX_AGE: Final = re.compile(r"[?&]max_age=\d+$|(?<=[?&])max_age=\d+&")


async def idle(exchange: Exchange) -> Figures:
    """Measure a web process without requests."""
    before = exchange.used()
    await asyncio.sleep(IDLE_SECONDS)
    return {goals.IDLE: exchange.used().since(before).web / IDLE_SECONDS * 100}


async def visits(exchange: Exchange) -> Figures:
    """Measure visits in web process, database and nodes together."""
    answers, before = Answers(), exchange.used()
    for visitor in range(_AT_ONCE):
        paths = requests_of(exchange.size, visitor)
        await answers.get(exchange.port(), [_MAX_AGE.sub("", one) for one in paths])
    fresh = sum(exchange.used().since(before)) / _AT_ONCE
    answers.require_success()
    seconds, _, size = await _visit_often(exchange)
    pages = [
        [visit.front_message(), visit.event_message(1 + one % CARDS, after_front=True)]
        for one in range(VIEWERS // 2)
    ]
    async with viewing(exchange.port(), pages[:CARDS]):  # As on any busy exchange.
        before = exchange.used()
        async with viewing(exchange.port(), pages):
            stream = sum(exchange.used().since(before)) / len(pages)
    before = exchange.used()
    await answers.get(exchange.port(), map(visit.preview_request, range(1, CARDS + 1)))
    preview = sum(exchange.used().since(before)) / CARDS
    answers.require_success()
    return {
        goals.VISIT: seconds * 1e3,
        goals.VISIT_BYTES: size / 1e3,
        goals.VISIT_STREAM: stream * 1e3,
        goals.PREVIEW: preview * 1e3,
        goals.FRESH_VISIT: fresh * 1e3,
    }


async def _visit_often(exchange: Exchange) -> tuple[float, float, float]:
    """Return the time of a visit in all processes and in the web process, and its bytes."""
    await _visit_each_event(exchange, exchange.port())
    answers, visitors = Answers(), count()
    before, end = exchange.used(), time.monotonic() + SECONDS

    async def keep_visiting() -> None:
        while time.monotonic() < end:
            await answers.get(exchange.port(), requests_of(exchange.size, next(visitors)))

    await asyncio.gather(*(keep_visiting() for _ in range(_AT_ONCE)))
    used, made = exchange.used().since(before), next(visitors)
    answers.require_success()
    return sum(used) / made, used.web / made, answers.api_bytes / made


async def _visit_each_event(exchange: Exchange, port: int) -> None:
    """Let a web process compute what a crowd would have asked for before."""
    for visitor in range(CARDS):
        await Answers().get(port, requests_of(exchange.size, visitor))


async def viewers(exchange: Exchange) -> Figures:
    """Measure what viewers add to a web process. Half see the front page, and half one event."""
    pages = [[visit.front_message()], [visit.event_message(1, after_front=False)]]
    async with viewing(exchange.port(), pages):
        alone = await _move_prices(exchange)
        async with viewing(exchange.port(), pages * (VIEWERS // 2)) as added:
            watched = await _move_prices(exchange)
            assert all(one.updates for one in added)
    return {goals.VIEWER: (watched - alone) / VIEWERS * 1e6}


async def embeds(exchange: Exchange) -> Figures:
    """Compare one embed of each event on the front page with thousands of them."""
    answers = Answers()

    async def view(viewer: int, delay: float) -> None:
        await asyncio.sleep(delay)
        path = f"/v1/embeds/events/{1 + viewer % CARDS}?max_age={EMBED_SECONDS}"
        await answers.get(exchange.port(), [path])

    async def cores_for(viewers: int, rounds: int) -> Used:
        before, began = exchange.used(), time.monotonic()
        turns = range(rounds * viewers)
        await asyncio.gather(*(view(turn, turn * EMBED_SECONDS / viewers) for turn in turns))
        seconds = time.monotonic() - began
        return Used(*(used / seconds for used in exchange.used().since(before)))

    await cores_for(CARDS, 1)  # The first requests load the events.
    few, many = await cores_for(CARDS, 2), await cores_for(EMBEDS, 2)
    answers.require_success()
    added = many.since(few)
    return {
        goals.EMBED: added.web / (EMBEDS - CARDS) * 1e6,
        goals.EMBEDS_IN_NODES: max(0.0, added.nodes) * 100,
        goals.EMBEDS_IN_DATABASE: max(0.0, added.database) * 100,
    }


async def _move_prices(exchange: Exchange) -> float:
    """Return the web process's share of a core while the best bids change.

    That is ten times a second in the first event, once a second in the others of the front page,
    and every 20 seconds in all other markets.
    """
    async with session_of(exchange.deployment, exchange.bot.key) as session:
        out = CommandFrames(session.next_sequence)
        for tenth in range(10 * SECONDS):
            exchange.bot.quote(out, range(1, ANSWERS + 1))
            exchange.bot.quote(out, range(ANSWERS + 1 + tenth % 10, FRONT_MARKETS + 1, 10))
            exchange.bot.quote(
                out, range(FRONT_MARKETS + 1 + tenth, exchange.size.markets + 1, 200)
            )
        frames = out.take()
        offsets, before = frame_offsets(frames), exchange.used()
        delivery = await session.send(frames, offsets, len(offsets) // SECONDS)
        await asyncio.sleep(0.5)  # The last updates are sent.
        assert set(delivery.codes()) == {"OK"}, delivery.codes()
        return exchange.used().since(before).web / SECONDS


async def overload(exchange: Exchange) -> Figures:
    """Cancel orders while twice as many visitors come as fill the web process's core."""
    rate = 2 / (await _visit_often(exchange))[1]
    orders = await asyncio.to_thread(_place_orders, exchange.user)
    answers, loop = Answers(), asyncio.get_running_loop()
    # In this process, the visitors would delay the cancels.
    with ProcessPoolExecutor(1, get_context("spawn")) as pool:
        await loop.run_in_executor(pool, _cancel, exchange.user, [])
        crowd = asyncio.create_task(
            _arrive(exchange, answers, rate, 3 * SECONDS, [exchange.port()])
        )
        await asyncio.sleep(SECONDS)
        waits = await loop.run_in_executor(pool, _cancel, exchange.user, orders)
        asked = await crowd
    await asyncio.to_thread(exchange.user, "DELETE", "/v1/orders")
    return {
        goals.CANCEL: quantiles(waits, n=100, method="inclusive")[98] * 1e3,
        goals.REFUSED: 100 - 100 * answers.statuses[200] / asked,
    }


def _place_orders(user: Browser) -> list[str]:
    order = {"market": 2, "side": "buy", "outcome": "yes", "price": "0.01", "shares": "10"}
    placed = [
        user("POST", "/v1/orders", order, Idempotency_Key=str(time.time_ns()))
        for _ in range(CANCELS)
    ]
    assert all(one.status < 300 for one in placed), placed[-1]
    return [one.json["order_id"] for one in placed]


def _cancel(user: Browser, orders: Sequence[str]) -> list[float]:
    """Cancel one order after the other while the visitors come; return the seconds of each."""
    headers = {"Cookie": user.cookie, "X-CSRF-Token": user.token, "Origin": user.url}
    waits, began = [], time.monotonic()
    with closing(HTTPConnection(user.url.removeprefix("http://"))) as connection:
        for number, order in enumerate(orders):
            time.sleep(max(0.0, began + 2 * SECONDS * number / len(orders) - time.monotonic()))
            sent = time.monotonic()
            connection.request("DELETE", f"/v1/orders/{order}", headers=headers)
            answer = connection.getresponse()
            content = answer.read()
            assert answer.status == 200, content
            waits.append(time.monotonic() - sent)
            if number and time.monotonic() > began + 2 * SECONDS:
                break
    return waits


async def _arrive(
    exchange: Exchange, answers: Answers, rate: float, seconds: float, ports: Sequence[int]
) -> int:
    """Send visitors at a rate, whether or not they are served; return their requests' number."""
    began, asked, visitors = time.monotonic(), 0, []
    for visitor in range(round(rate * seconds)):
        await asyncio.sleep(max(0.0, began + visitor / rate - time.monotonic()))
        # Not simply in turn: each process would see only a part of the events.
        port = ports[(visitor + visitor // CARDS) % len(ports)]
        paths = requests_of(exchange.size, visitor)
        asked += len(paths)
        visitors.append(
            asyncio.create_task(asyncio.wait_for(answers.get(port, paths), _GIVES_UP_SECONDS))
        )
    for failure in await asyncio.gather(*visitors, return_exceptions=True):
        if not isinstance(failure, OSError | EOFError | None):
            raise failure
    return asked


async def processes(exchange: Exchange) -> Figures:
    """Compare the database's time for the same visitors, with one web process and with four."""
    rate = min(STEADY_VISITORS, 0.2 / (await _visit_often(exchange))[0])

    async def load(ports: Sequence[int]) -> float:
        for port in ports:
            await _visit_each_event(exchange, port)
        answers, before = Answers(), exchange.used()
        await _arrive(exchange, answers, rate, LOAD_SECONDS, ports)
        return exchange.used().since(before).database / LOAD_SECONDS * 100

    async def loads(webs: int) -> tuple[float, float]:
        ports = [exchange.port(number) for number in range(1, webs + 1)]
        direct, servers = await load(ports), [f"127.0.0.1:{one}" for one in ports]
        with TemporaryDirectory() as folder, caching_proxy(Path(folder), servers) as proxy:
            return direct, await load([proxy])

    one, one_cached = await loads(1)
    with exchange.web_processes(4):
        four, four_cached = await loads(4)
    return {
        goals.DATABASE_LOAD: one,
        goals.FOUR_PROCESSES: four / one,
        goals.FOUR_BEHIND_CACHE: four_cached / one_cached,
    }


async def lists(exchange: Exchange) -> Figures:
    """Measure the first pages of the lists that programs read; return the most expensive."""
    costs = {}
    for path in LISTS:
        await Answers().get(exchange.port(), [path])
        costs[path] = (await request_cost(exchange, Browser(exchange.user.url), path, 5, 4))[0]
    click.echo("  ".join(f"{path} {cost:.1f}" for path, cost in costs.items()), err=True)
    return {goals.LIST: max(costs.values())}
