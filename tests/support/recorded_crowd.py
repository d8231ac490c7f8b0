"""Simulated traders on a test exchange, and the files of their day.

`python -m tests.support.recorded_crowd` writes the recording that the package ships.
"""

import asyncio
import os
import runpy
import shutil
from contextlib import suppress
from decimal import Decimal
from random import Random
from unittest.mock import patch

from quorumbook import ApiError
from quorumbook.cluster.cli.commands.backtest import EXAMPLE
from quorumbook.cluster.services.history.day_writer import write_events
from quorumbook.testing import Exchange, export_account
from tests.support.paths import ROOT

TITLE = "Rain tomorrow"
FEES = "2% / 0.5%"
GUIDES_BOT = ROOT / "docs/examples/web_maker.py"


def record(folder, seconds, seed, *, latency=0.02, with_bot=False):
    """Write the day's files into `folder / "days"`, and return the bot's fills and profit.

    The market ends with the result YES. The orders of the guide's bot go into `own.json`.
    """

    async def trade(exchange):
        makers, takers = [await exchange.add_user(100_000) for _ in range(2)]
        bot = await exchange.add_user(10_000)
        market = await exchange.add_market(TITLE, fees=FEES, challenge="0s")
        running = None
        if with_bot:
            os.environ.update(bot.environment)
            running = exchange.start(runpy.run_path(str(GUIDES_BOT))["main"](TITLE, "0.50"))
        await crowd(makers.client, takers.client, market, Random(seed), seconds)
        await exchange.resolve(market, "yes")
        if running is not None:
            running.cancel()
        await export_account(bot.client, folder / "own.json")
        return await bot.client.fills(), (await bot.client.balances()).cash - 10_000

    events = []
    options = {"latency": latency, "limits": {"challenge_seconds": 0}, "seed": seed}
    with patch.dict(os.environ), Exchange(max_seconds=2 * seconds + 60, **options) as exchange:
        exchange.servers.node.on_entry = lambda venue: events.append(venue.events)
        found = exchange.run(trade(exchange))
    write_events(folder / "days", events)
    return found


async def crowd(makers, takers, market, random, seconds):
    """Bid around a value that wanders near 0.50, cancel at random, and take now and then."""
    loop, cents, resting = asyncio.get_running_loop(), 50.0, []
    end = loop.time() + seconds
    while loop.time() < end:
        await asyncio.sleep(random.expovariate(2))
        cents += random.gauss(0, 0.12) + (50 - cents) / 300
        outcome, draw = random.choice(["yes", "no"]), random.random()
        value, shares = round(cents if outcome == "yes" else 100 - cents), random.randint(5, 40)
        with suppress(ApiError):  # An order would cross, or has filled meanwhile.
            if draw < 0.15:
                price = Decimal(value + random.randint(1, 3)) / 100
                await takers.place(market, "buy", outcome, price, shares, time_in_force="ioc")
            elif draw < 0.6 and len(resting) < 30:
                price = Decimal(value - random.randint(1, 4)) / 100
                terms = (market, "buy", outcome, price, shares)
                resting.append((await makers.place(*terms, time_in_force="post_only")).order_id)
            elif resting:
                await makers.cancel(resting.pop(random.randrange(len(resting))))


if __name__ == "__main__":
    shutil.rmtree(EXAMPLE, ignore_errors=True)
    EXAMPLE.mkdir()
    record(EXAMPLE, 600, seed=1)
    (EXAMPLE / "own.json").unlink()
    for file in (EXAMPLE / "days").iterdir():
        file.rename(EXAMPLE / file.name)
    (EXAMPLE / "days").rmdir()
