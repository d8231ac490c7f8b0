"""What an informed trader takes from the maker, with each shipped file and the manual's examples.

The real engine, import, scheduler and maker run in skipped time, once for a file's rows, and once
for each series and table of matches. The trader buys whatever is cheaper than it is worth:

- In rows without a source, it knows the result from the start.
- In a series, it knows the true volatility, and sees each price one second before the maker.
- In a match, it knows that the favourite has 60%, and learns at once when that rises to 70%. From
  the kick-off, it knows the winner. The table keeps its terms and times, but reads a made-up
  league, and has no lines.

The loss is the trader's advantage at the moment of each fill, so luck is no part of it.
`--seconds 600` in `ARGS` sets how long each runs.
"""

import argparse
import asyncio
import math
import re
import tomllib
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from decimal import Decimal
from functools import cache
from pathlib import Path
from statistics import NormalDist, fmean
from tempfile import TemporaryDirectory
from typing import Final, NamedTuple

import structlog
import tomlkit
from aiohttp import web

from quorumbook.client import Client, RejectedError
from quorumbook.cluster.runtime.output.console import print_table
from quorumbook.cluster.services.markets.directory import Directory, Listed
from quorumbook.cluster.services.markets.file import MarketsFile, read_markets_file
from quorumbook.cluster.services.markets.maker.maker import Maker, MakerStatus
from quorumbook.cluster.services.markets.model import Rule
from quorumbook.cluster.services.markets.resolvers.simulated import simulated_price
from quorumbook.cluster.services.markets.source import Simulated, source_in_use
from quorumbook.cluster.services.markets.sports.fixture import AWAY, DRAW, HOME
from quorumbook.cluster.services.markets.sports.table import BOTH
from quorumbook.node.domain.terms import Intent, TimeInForce
from tests.benchmarks.recorded_prices import limit_for
from tests.cluster.services.markets.resolvers.fast_time import BEGINS, run_fast
from tests.cluster.services.markets.resolvers.world import World, now, running_world
from tests.support.league import ODDS, SOURCE, League, game
from tests.support.markets import USDC
from tests.support.paths import ROOT
from tests.support.sports import EXAMPLES

_CASH: Final = 10**7 * USDC
_WALLET: Final = b"m" * 20
_ETHER: Final = Simulated("ETH", Decimal(4_000))
"""It stands in for the prices of a real source."""
_OF_ODDS: Final = ("poll", "max_age", "pause", "spread", "live_spread", "in_play")


class Example(NamedTuple):
    """A markets file."""

    name: str
    suffix: str
    text: str


class Loss(NamedTuple):
    """The result for one part of a file. Amounts are USDC."""

    part: str
    liquidity: float
    """Of the markets in which the maker has quoted."""
    loss: float


def examples() -> Iterator[Example]:
    """Yield the shipped files, and each file in the manual that has liquidity."""
    for path in sorted(EXAMPLES.glob("*.toml")):
        yield Example(path.name, "toml", path.read_text())
    for page in sorted((ROOT / "docs").glob("[ms]*/*.md")):
        blocks = re.findall(r"(?ms)^```(csv|toml)\n(.*?)^```", page.read_text())
        funded = [block for block in blocks if "liquidity" in block[1]]
        for number, (suffix, text) in enumerate(funded, 1):
            yield Example(f"{page.name} {number}", suffix, text)


def _with_local_sources(text: str, url: str) -> str:
    """Return a TOML file whose sources are the test's server."""
    document = tomllib.loads(text.replace('"pictures/', f'"{EXAMPLES}/pictures/'))
    (league,) = tomllib.loads((SOURCE + ODDS).replace("URL", url))["matches"]
    for series in (one for one in document.get("series", ()) if "json" in one["source"]):
        series["source"] = {"json": f"{url}/price/{{seconds}}", "value": "/price"}
    for table in document.get("matches", ()):
        table["source"] = league["source"]
        for key in ("lines", "line_challenge", "title"):
            table.pop(key, None)
        if own := table.get("odds"):
            table["odds"] = {key: one for key, one in league["odds"].items() if key not in _OF_ODDS}
            table["odds"] |= {key: own[key] for key in _OF_ODDS if key in own}
            if table.get("draws") in {"market", "half"}:
                table["odds"]["draw_odds"] = "/odds/2"
    return tomlkit.dumps(document)


def _parts(example: Example, url: str, folder: Path) -> dict[str, MarketsFile]:
    text = example.text if example.suffix == "csv" else _with_local_sources(example.text, url)
    (path := folder / f"markets.{example.suffix}").write_text(text)
    file = read_markets_file(path)
    empty = replace(file, events=(), series=(), matches=(), parlays=None)
    return {
        **({"rows": replace(empty, events=file.events)} if file.events else {}),
        **{one.name: replace(empty, series=(one,)) for one in file.series if one.terms.liquidity},
        **{one.name: replace(empty, matches=(one,)) for one in file.matches},
    }


@cache
def _level(source: Simulated, second: int) -> float:
    return math.log(simulated_price(source, (BEGINS + second) * 10**9))


@cache
def _deviation(source: Simulated, seconds: int) -> float:
    """Return by how much the price typically moves in so many seconds."""
    starts = range(0, 9_973 * 200, 9_973)
    return math.sqrt(
        fmean((_level(source, at + seconds) - _level(source, at)) ** 2 for at in starts)
    )


def _chance_by_price(rule: Rule) -> float:
    source = source_in_use(rule.source)
    source = source if isinstance(source, Simulated) else _ETHER
    start, end = (at // 10**9 - BEGINS for at in (rule.start_ns, rule.end_ns))
    seen = min(end, int(now()) + 1)
    left = end - seen
    # Long spans are measured in whole minutes, and scaled.
    measured = left if left < 60 else left // 60 * 60
    deviation = _deviation(source, measured) * math.sqrt(left / measured) if left else 1e-12
    walk = NormalDist(_level(source, seen), deviation)

    def below(price: Decimal) -> float:
        return walk.cdf(math.log(price)) if price.is_finite() else float(price > 0)

    if rule.range:
        return below(rule.range.high) - below(rule.range.low)
    if rule.above is not None:
        return 1 - below(rule.above)
    return 1 - walk.cdf(_level(source, start)) if seen >= start else 0.5


class _Match:
    """One match. News comes after a third of the time, and the kick-off after two thirds."""

    def __init__(self, seconds: int, *, has_draw: bool) -> None:
        self._news, self._starts = seconds // 3 + 1, 2 * seconds // 3
        self._draw = 0.2 if has_draw else 0.001

    def _chances(self) -> dict[str, float]:
        home = 0.7 if now() >= self._news else 0.6
        return {HOME: home, AWAY: 1 - home - self._draw, DRAW: self._draw}

    def answer(self, request: web.Request) -> object:
        """Answer as the league. During the match its odds move, but never learn who wins."""
        state = "live" if now() >= self._starts else "planned"
        league = League(game(1, self._starts, state=state, clock=int(now())))
        home, away, draw = self._chances().values()
        move = 0.01 * (now() // 10 % 2) if state == "live" else 0
        league.odds = [game(1, self._starts, odds=[1 / (home + move), 1 / (away - move), 1 / draw])]
        return league.answer(request)

    def chance(self, side: str) -> float:
        """Return what YES is worth."""
        side = HOME if side == BOTH else side
        return float(side == HOME) if now() >= self._starts else self._chances()[side]


def _price(request: web.Request) -> object:
    return {"price": str(simulated_price(_ETHER, int(request.path.rpartition("/")[2]) * 10**9))}


async def _wealth(maker: Client) -> tuple[int, dict[int, tuple[int, int]]]:
    """Return the maker's cash, and its lots of YES and NO in each market."""
    account, positions = await asyncio.gather(maker.queries.account(), maker.queries.positions())
    assert account is not None
    return account.cash_free + account.cash_locked, {
        one.market: (one.yes_free + one.yes_locked, one.no_free + one.no_locked)
        for one in positions
    }


async def _take(trader: Client, listed: Listed, chance: float) -> bool:
    """Send an order for all that is cheap. Return whether the market has quotes."""
    depth, market = await trader.queries.depth(listed.number), listed.record
    offers = {
        Intent.BUY_YES: (chance, [level.price for level in depth.asks]),
        Intent.BUY_NO: (1 - chance, [10_000 - level.price for level in depth.bids]),
    }
    for intent, (worth, prices) in offers.items():
        limit = min(9_900, limit_for(worth, market.taker_fee_bps))
        if prices and prices[0] <= limit:
            with suppress(RejectedError):  # The market has closed meanwhile.
                await trader.orders.place(
                    listed.number, intent, limit, 10**8, time_in_force=TimeInForce.IOC, wait=False
                )
    return bool(depth.bids or depth.asks)


async def _meet(world: World, file: MarketsFile, seconds: int, folder: Path) -> tuple[int, float]:
    """Return the liquidity that was at stake, and the loss, in micro-USDC."""
    match = _Match(seconds, has_draw=any(table.has_draw_market for table in file.matches))
    world.answer = match.answer if file.matches else _price

    def chance(listed: Listed) -> float:
        if listed.plan.match:
            return match.chance(listed.plan.match.outcome)
        if listed.plan.rule:
            return _chance_by_price(listed.plan.rule)
        return float(not listed.event.exclusive or listed.plan == listed.event.markets[0])

    maker, trader = [await world.exchange.trader(_CASH, address) for address in (_WALLET, b"")]
    await world.exchange.operator.admin.set_maker(_WALLET)
    await world.sell(file)
    world.scheduler(file)
    ledger = folder / "ledger.json"
    world.exchange.start(Maker(maker, file, MakerStatus(), ledger, wallet=_WALLET).run())
    directory, staked, loss = Directory(file), dict[int, int](), 0.0
    known: dict[int, Listed] = {}
    cash, held = await _wealth(maker)
    while now() < seconds:
        await directory.refresh(trader.queries)
        known |= directory.listed
        for listed in known.values():
            if await _take(trader, listed, chance(listed)):
                staked[listed.number] = listed.plan.terms.liquidity
        await world.until(now() + 0.4)
        (cash, held), cash_before, held_before = await _wealth(maker), cash, held
        loss += cash_before - cash
        for number in held.keys() | held_before.keys():
            (yes, no), (had_yes, had_no) = (one.get(number, (0, 0)) for one in (held, held_before))
            worth = chance(known[number]) if number in known else 0  # A spare place cannot win.
            loss += 10_000 * ((had_yes - yes) * worth + (had_no - no) * (1 - worth))
    return sum(staked.values()), loss


def simulate(example: Example, seconds: int) -> list[Loss]:
    """Return the maker's loss in each part of a file."""
    losses: list[Loss] = []

    async def run(part: str) -> None:
        with TemporaryDirectory() as folder:
            async with running_world(seconds=None) as world:
                file = _parts(example, world.url, Path(folder))[part]
                # Without a source, nothing changes once the trader has bought all.
                liquidity, loss = await _meet(
                    world, file, seconds // 10 if part == "rows" else seconds, Path(folder)
                )
        losses.append(Loss(part, liquidity / USDC, loss / USDC))

    with TemporaryDirectory() as folder:
        parts = _parts(example, "http://127.0.0.1:1", Path(folder))
    for part in parts:
        run_fast(run(part))
    return losses


def main() -> None:
    """Print a row for each part of each file."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seconds", type=int, default=600)
    seconds = parser.parse_args().seconds
    structlog.configure(logger_factory=structlog.ReturnLoggerFactory())
    rows = [
        (example.name, part, f"{liquidity:,.0f}", f"{loss:,.2f}", f"{loss / liquidity:.1%}")
        for example in examples()
        for part, liquidity, loss in simulate(example, seconds)
    ]
    print_table("the maker's loss in USDC", ("file", "part", "liquidity", "loss", "share"), rows)
