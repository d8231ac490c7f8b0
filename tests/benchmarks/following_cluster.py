"""`following --prices` on a real cluster: `python -m tests.benchmarks.following_cluster PRICES`.

A local server plays the recording in Binance's formats, for the shipped settings. Each stretch of
it has two series, one of them with a taker delay. A trader knows each price a second early.
"""

import argparse
import asyncio
import math
import re
import sys
import time
from collections import defaultdict
from contextlib import ExitStack, suppress
from pathlib import Path
from random import Random
from statistics import fmean
from tempfile import TemporaryDirectory
from typing import Final

from aiohttp import web

from quorumbook.client import Client, RejectedError
from quorumbook.client.event_types.private_events import OrderFilled
from quorumbook.cluster.runtime.output.console import print_lines, print_table
from quorumbook.cluster.runtime.venue.clients import trade
from quorumbook.cluster.services.markets.directory import Directory, Listed
from quorumbook.cluster.services.markets.file import read_markets_file
from quorumbook.node.domain.terms import Intent, TimeInForce
from tests.benchmarks.following import ALL_LOTS, LIQUIDITY, SECOND_NS
from tests.benchmarks.recorded_prices import (
    PAST_SECONDS,
    SECONDS,
    limit_for,
    read_levels,
    recorded_period,
)
from tests.cluster.services.markets.test_up_markets import started
from tests.support.markets import serving_in_thread
from tests.support.sports import EXAMPLES

_DELAYS: Final = {"delayed": "1.25s", "plain": "0"}


class Run:
    """The source, the trader, and the maker's results by the kind of series."""

    def __init__(self, levels: list[float], stretches: int, minutes: int) -> None:
        """Play so many parts of a recording side by side."""
        self._levels, self._stretches, self._minutes = levels, stretches, minutes
        self._begins = int(time.time()) // SECONDS * SECONDS
        self._periods: dict[int, tuple[str, int, list[float]]] = {}
        """By market: its kind, its first second, and its chances."""
        self.expected = dict.fromkeys(_DELAYS, 0.0)
        self.paid = dict.fromkeys(_DELAYS, 0.0)
        self.quoted: dict[str, list[bool]] = defaultdict(list)

    def _place(self, stretch: int, second: int) -> int:
        return PAST_SECONDS + stretch * len(self._levels) // self._stretches + second - self._begins

    async def answer(self, request: web.Request) -> web.StreamResponse:
        """Answer with a candle, or with the stream."""

        def price(second: int) -> str:
            place = self._place(int(request.path.split("/")[1]), second)
            return f"{math.exp(self._levels[max(0, place)]):.4f}"

        if begins := int(request.query.get("startTime", 0)):
            return web.json_response([[begins, price(begins // 1_000)]])
        socket = web.WebSocketResponse()
        await socket.prepare(request)
        with suppress(ConnectionError):
            while True:
                await asyncio.sleep(1.002 - time.time() % 1)
                second = int(time.time())
                await socket.send_json({"k": {"T": second * 1_000 - 1, "c": price(second)}})
        return socket

    def settings(self, url: str) -> str:
        """Return the markets file."""
        shipped = (EXAMPLES / "crypto.toml").read_text().partition("[series.source]")[2]
        text = "[maker]\nfollow = true\n"
        for stretch in range(self._stretches):
            source = re.sub(r"(http|ws)s://[\w.-]+", rf"\1{url[4:]}/{stretch}", shipped)
            for kind, delay in _DELAYS.items():
                text += (
                    f'[[series]]\nname = "{kind}-{stretch}"\ntitle = "Up?"\nperiod = "1m"\n'
                    'rule = "up or down"\nahead = "2m"\nchallenge = "5s"\nfees = "1%"\n'
                    f'liquidity = 500\ntaker_delay = "{delay}"\n[series.source]{source}'
                )
        return text

    async def trade(self, client: Client, directory: Directory) -> None:
        """Trade in each period, once the maker has had time to read past prices."""
        first = (int(time.time()) + 30) // SECONDS * SECONDS + SECONDS
        async with asyncio.TaskGroup() as tasks:
            counting = tasks.create_task(self._count_fills(client))
            for minute in range(self._minutes):
                print_lines(f"minute {minute + 1} of {self._minutes}", err=True)
                await directory.refresh(client.queries)
                start_ns = (first + minute * SECONDS) * SECOND_NS
                due = [one for one in directory.listed.values() if one.plan.opens_ns == start_ns]
                assert len(due) == len(_DELAYS) * self._stretches, "the scheduler is behind"
                await asyncio.gather(*(self._period(client, one) for one in due))
            counting.cancel()

    async def _period(self, client: Client, market: Listed) -> None:
        kind, stretch = market.event.name.split()[0].split("-")
        start = market.plan.opens_ns // SECOND_NS
        _, chances = recorded_period(self._levels, self._place(int(stretch), start))
        self._periods[market.number], random = (kind, start, chances), Random(start)
        for third in range(3 * SECONDS):
            await asyncio.sleep(start + (third + random.random()) / 3 - time.time())
            depth = await client.queries.depth(market.number)
            bids = [(one.price, one.lots) for one in depth.bids]
            of_no = [(10_000 - one.price, one.lots) for one in depth.asks]
            deep = _deep_price(bids), _deep_price(of_no)
            self.quoted[kind].append(all(deep) and sum(deep) >= 9_000)
            opinion = chances[min(SECONDS, int(time.time()) - start + 1)]
            sides = (Intent.BUY_YES, opinion, of_no), (Intent.BUY_NO, 1 - opinion, bids)
            for intent, worth, others in sides:
                if others and 10_000 - others[0][0] <= (limit := limit_for(worth, 100)):
                    terms = market.number, intent, limit, ALL_LOTS
                    with suppress(RejectedError):  # The market may have closed.
                        await client.orders.place(*terms, time_in_force=TimeInForce.IOC, wait=False)

    async def _count_fills(self, client: Client) -> None:
        stake = LIQUIDITY * self._minutes * self._stretches
        async for fill in await client.market_data.executions():
            if isinstance(fill, OrderFilled):
                kind, start, chances = self._periods[fill.market]
                then = chances[min(SECONDS, fill.header.stamp_ns // SECOND_NS - start + 1)]
                for sums, of_yes in ((self.expected, then), (self.paid, chances[-1])):
                    worth = of_yes if fill.intent == Intent.BUY_YES else 1 - of_yes
                    sums[kind] += fill.lots * (10_000 * worth - fill.price) / stake


def _deep_price(bids: list[tuple[int, int]]) -> int:
    """Return the price down to which bids cost a tenth of the liquidity; 0 if all cost less."""
    cash = 0
    return next(
        (price for price, lots in bids if (cash := cash + price * lots) >= LIQUIDITY / 10), 0
    )


def _on_cluster(run: Run) -> None:
    with ExitStack() as ending:
        url = ending.enter_context(serving_in_thread(run.answer))
        folder = Path(ending.enter_context(TemporaryDirectory()))
        (file := folder / "markets.toml").write_text(run.settings(url))
        terminal = ending.enter_context(started(folder, file, "--chain", "none"))
        terminal("account", "create", "fast", "--deposit", "1000000")
        directory = Directory(read_markets_file(file))
        trade(terminal.data, lambda client: run.trade(client, directory), "fast")


def main() -> None:
    """Fail if the maker expects to lose over 2% a period with the delay, or quotes less."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("prices", type=Path)
    parser.add_argument("--minutes", type=int, default=10)
    parser.add_argument("--stretches", type=int, default=3)
    options = parser.parse_args()
    run = Run(read_levels(options.prices), options.stretches, options.minutes)
    _on_cluster(run)
    quoted = {kind: fmean(samples) for kind, samples in run.quoted.items()}
    rows = [
        (one, *(f"{of[one]:.1%}" for of in (run.expected, run.paid, quoted))) for one in _DELAYS
    ]
    title = "the maker's loss in a period, as a share of its liquidity"
    print_table(title, ("series", "expected", "paid", "quoted"), rows)
    sys.exit(run.expected["delayed"] > 0.02 or quoted["delayed"] < quoted["plain"])


if __name__ == "__main__":
    main()
