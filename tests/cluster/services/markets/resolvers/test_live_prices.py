"""Resolvers publish the current value of a series' source, without using up its quota."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from decimal import Decimal

import pytest
from aiohttp import web

from quorumbook.cluster.runtime.catalogue import live_prices
from quorumbook.cluster.runtime.catalogue.migrations import migrate
from quorumbook.cluster.services.markets.model import MarketsFileError
from quorumbook.cluster.services.markets.resolvers.live_prices import show_live_prices
from quorumbook.cluster.services.markets.resolvers.sources import check_readable
from tests.cluster.services.markets.resolvers.fast_time import BEGINS
from tests.cluster.services.markets.resolvers.test_trials import series
from tests.cluster.services.markets.resolvers.world import CHAINLINK, YES, World, now, with_world
from tests.support.markets import file_of

pytestmark = pytest.mark.slow
ADDRESS = 'json = "URL/price?at={seconds}", value = "/price"'
OFTEN = 'live_price = "2s"'
SIMULATED = 'simulated = "BTC", around = 100'


@asynccontextmanager
async def showing(
    world: World, source: str, setting: str = "", *, has_web: bool = True
) -> AsyncIterator[None]:
    """Run a series from second 10 on, with two resolvers that show its price."""
    world.answer = lambda request: {"price": 100 + int(request.query["at"]) - BEGINS}
    world.chain.price = lambda second: (100 + second, second)
    text = f'{series(source)}[resolvers]\nchains = ["URL"]\n{setting}'
    file = file_of(text.replace("URL", world.url))
    database = world.catalogue.prepare()
    if has_web:
        migrate(database)
    world.scheduler(file)
    tasks = [
        asyncio.create_task(show_live_prices(file, database.name, one.status.cases.values()))
        for one in await world.resolvers(file)
    ]
    try:
        yield
        assert not any(one.done() and one.exception() for one in tasks)
    finally:
        for one in tasks:
            one.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)


def shown(world: World) -> Decimal:
    """Return the published price; 0 if there is none."""
    with world.catalogue.prepare().transaction(read_only=True) as transaction:
        found = live_prices.read_live_prices(transaction)
    return Decimal(found["btc"].value if found else 0)


def readings(world: World, since: float, until: float) -> int:
    """Return how often the source was asked."""
    return sum(since <= one < until for one in world.asked)


@pytest.mark.parametrize(
    ("source", "setting"), [(ADDRESS, OFTEN), (CHAINLINK, "")], ids=["json", "chainlink"]
)
@with_world
async def test_price_follows_its_source(world: World, source: str, setting: str) -> None:
    async with showing(world, source, setting):
        await world.until(65)
        assert 145 <= shown(world) <= 166


@with_world
async def test_failing_source_is_asked_less_often_and_the_result_still_comes(world: World) -> None:
    world.refusal = lambda: web.Response(status=429) if 25 <= now() < 65 else None
    async with showing(world, ADDRESS, OFTEN):
        await world.until(64)
        assert 110 <= shown(world) <= 125
        assert readings(world, 25, 65) <= 10  # Without failures, that would be 20.
        assert await world.paid(200) == YES
        await world.until(lambda: shown(world) > 165)


@pytest.mark.parametrize(
    ("setting", "has_web", "least", "most"),
    [
        ('live_price = "10s"', True, 3, 8),
        ('live_price = "off"', True, 0, 0),
        ("", True, 0, 0),
        (OFTEN, False, 0, 0),
    ],
)
@with_world
async def test_source_is_asked_only_as_often_as_wanted(
    world: World, setting: str, least: int, most: int, *, has_web: bool
) -> None:
    async with showing(world, ADDRESS, setting, has_web=has_web):
        await world.until(65)
        assert least <= readings(world, 25, 65) <= most


@pytest.mark.parametrize("value", ['"often"', '"0.2s"', "5"])
def test_unclear_pace_is_refused(value: str) -> None:
    with pytest.raises(MarketsFileError, match=r'live_price: .* is neither "off" nor a time'):
        check_readable(file_of(f"{series(SIMULATED)}[resolvers]\nlive_price = {value}"))
