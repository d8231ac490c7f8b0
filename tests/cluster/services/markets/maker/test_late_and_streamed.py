"""The maker on a source that is late, and on the shipped settings with a stream."""

import asyncio
import re
from pathlib import Path

import pytest
from aiohttp import web

from tests.cluster.services.markets.maker.test_following import (
    FOLLOW,
    JSON,
    Venue,
    answer,
    price_at,
    row,
)
from tests.cluster.services.markets.resolvers.fast_time import BEGINS
from tests.cluster.services.markets.resolvers.world import World, now, with_world
from tests.support.markets import serving
from tests.support.sports import EXAMPLES

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("late", [1, 12])
@with_world
async def test_late_source_widens_the_quotes_until_it_is_prompt(
    world: World, tmp_path: Path, late: int
) -> None:
    def late_answer(request: web.Request) -> object:
        has_it = now() > 40 or int(request.path[1:]) - BEGINS + late <= now()
        return answer(request) if has_it else []

    text = row(f"above = {price_at(40)}\nsource = {{ {JSON} }}", closes=120)
    venue = await Venue(world, tmp_path, text + FOLLOW).open()
    world.answer = late_answer
    bid, ask = await venue.best(39.5)
    assert venue.trouble() == ""
    assert sum(one > 29.5 for one in world.asked) <= 15
    later_bid, later_ask = await venue.best(55.5)
    assert later_ask - later_bid <= 1_000 < ask - bid


def candles(request: web.Request) -> object:
    """Answer as Binance does, which has a candle once its second is over."""
    begins = int(request.query["startTime"])
    second = begins // 1_000 - BEGINS
    candle = [begins, *[str(price_at(second))] * 4, "1.0", begins + 999, "1.0", 1, "0", "0", "0"]
    return [candle] if now() >= second + 1 else []


@with_world
async def test_maker_follows_the_stream_and_polls_while_it_is_silent_or_wrong(
    world: World, tmp_path: Path
) -> None:
    async def stream(request: web.Request) -> web.StreamResponse:
        socket = web.WebSocketResponse()
        await socket.prepare(request)
        await socket.send_json({"result": None, "id": 1})
        while not 40 < now() < 75:
            await asyncio.sleep(1.01 - now() % 1 + 4 * (int(now()) == 110))
            current = price_at(int(now())) * (30 if now() > 111 else 1)  # Then of another coin.
            for second, price in ((int(now()), current), (-5, 1), (10**6, 1)):
                await socket.send_json({"k": {"T": (BEGINS + second) * 1_000 - 1, "c": str(price)}})
        await socket.receive()
        return socket

    async with serving(stream) as url:
        text = re.sub(r"(?m)^picture.*", "", (EXAMPLES / "crypto.toml").read_text())
        text = re.sub(r"https://[\w.-]+", "URL", re.sub(r"\[resolvers]\n.*", "", text))
        venue = Venue(world, tmp_path, re.sub(r"wss://[\w.-]+", url.replace("http", "ws"), text))
        world.answer = candles
        await venue.open()
        world.scheduler(venue.file)
        for second, polls in ((39.5, False), (73.5, True), (110.5, False), (140.5, True)):
            assert len(await venue.best(second)) == 2
            assert (world.asked[-1] > second - 3) == polls
            assert ("its stream" in venue.trouble()) == polls
        await venue.stop()
    await world.resolvers(venue.file)
    assert await world.paid(400) == 10_000 * (price_at(300) > price_at(0))
