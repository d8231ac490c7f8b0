"""Traders who move the prices of the example exchange. They only take orders from the book."""

import asyncio
import time
from collections.abc import Sequence
from contextlib import suppress
from math import exp, log, sqrt
from random import Random
from typing import Final

from quorumbook.client import Client, RejectedError
from quorumbook.cluster.runtime.catalogue.team_names import MATCH_MARKET
from quorumbook.cluster.runtime.output.market_table import RESOLVED
from quorumbook.cluster.services.markets.directory import Directory, Listed
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.model import EventPlan, MarketPlan
from quorumbook.node.domain.terms import Intent, MarketState, TimeInForce
from quorumbook.node.domain.units import PRICE_SCALE

_PAUSE_SECONDS: Final = 1.2
_FIRST_PAUSE_SECONDS: Final = 0.2
_FIRST_ROUNDS: Final = 200
"""So many rounds are quick, to fill the charts."""
_SERIES_EVERY: Final = 3
_MOOD_SPREAD: Final = 0.25
"""How far opinion strays from a market's first price, in log odds."""
_MOOD_KEPT: Final = 0.9
_DOUBT: Final = 0.07
"""Nobody is surer than this from 0 or 1, so the market maker has orders on both sides."""
_LOTS_MAX: Final = 100_000
_LOTS_MEDIAN: Final = 2_000
_PROBED_MARKET: Final = 1


class SimulatedTraders:
    """Each has an opinion of a market, and trades its price towards that."""

    def __init__(self, client: Client, file: MarketsFile, accounts: Sequence[int]) -> None:
        """Trade for `accounts` with a broker's `client`."""
        self._client = client
        self._directory = Directory(file)
        self._accounts = accounts
        self._random = Random()
        self._moods: dict[tuple[str, str], float] = {}
        """By the names of event and market."""
        self._rounds = 0

    async def trade_everywhere(self) -> None:
        """Trade once in each open market. Raises ClientError."""
        await asyncio.gather(*map(self._trade, await self._running()))

    async def trade_and_pause(self) -> None:
        """Trade in one market, and at times in a live one. Raises ClientError."""
        self._rounds += 1
        if running := await self._running():
            await self._trade(self._random.choice(running))
        live = [one for one in running if _has_source(one)]
        timed = [one for one in live if one.plan.rule]
        if timed and self._rounds % _SERIES_EVERY == 0:
            await self._trade(min(timed, key=lambda one: one.plan.closes_ns))
        elif live and self._rounds % _SERIES_EVERY == 1:
            await self._trade(self._random.choice(live))
        is_early = self._rounds < _FIRST_ROUNDS
        await asyncio.sleep(_FIRST_PAUSE_SECONDS if is_early else _PAUSE_SECONDS)

    async def send_probe(self) -> None:
        """Send a real order whose price is too low to fill, to time it. Raises ClientError."""
        with suppress(RejectedError):  # A rejection goes through the log like any other answer.
            await self._client.orders.place(
                _PROBED_MARKET,
                Intent.BUY_YES,
                PRICE_SCALE // 100,
                _LOTS_MAX,
                time_in_force=TimeInForce.IOC,
                account=self._accounts[0],
                wait=False,
            )

    async def _running(self) -> list[Listed]:
        await self._directory.refresh(self._client.queries)
        now_ns, listed = time.time_ns(), self._directory.listed
        for one in [one for one in listed.values() if one.plan.rule]:
            if one.plan.closes_ns <= now_ns:
                self._directory.forget(one.number)
        return [one for one in listed.values() if one.plan.opens_ns <= now_ns]

    async def _trade(self, market: Listed) -> None:
        record = await self._client.queries.market(market.number)
        if record is None or record.state != MarketState.OPEN:
            if record is None or record.state in RESOLVED:
                self._directory.forget(market.number)
            return
        depth = await self._client.queries.depth(market.number)
        opinion = 0.5 if _has_source(market) else self._opinion(market)
        chance = min(max(opinion, _DOUBT), 1 - _DOUBT)
        fair = round(chance * PRICE_SCALE / record.tick) * record.tick
        offers = [(Intent.BUY_YES, one.price, fair) for one in depth.asks[:1]]
        offers += [
            (Intent.BUY_NO, PRICE_SCALE - one.price, PRICE_SCALE - fair) for one in depth.bids[:1]
        ]
        if not offers:
            return
        # Where the maker follows a source, small bets leave its quotes for the visitors.
        if cheap := [one for one in offers if one[1] < one[2] and not _has_source(market)]:
            # Only the best offer, so that no price jumps past the worst price of a visitor.
            (intent, limit, _), lots = cheap[0], _LOTS_MAX
        else:
            intent, limit, _ = self._random.choice(offers)
            lots = 100 + int(self._random.lognormvariate(log(_LOTS_MEDIAN), 1))
        account = self._random.choice(self._accounts)
        with suppress(RejectedError):  # The market may have closed, or an operator has paused it.
            await self._client.orders.place(
                market.number,
                intent,
                limit,
                lots,
                time_in_force=TimeInForce.IOC,
                account=account,
                wait=False,
            )

    def _opinion(self, market: Listed) -> float:
        """Return the chance of YES."""
        news = self._random.gauss(0, _MOOD_SPREAD * sqrt(1 - _MOOD_KEPT**2))
        event, names = market.event, (market.event.name, market.plan.name)
        self._moods[names] = self._moods.get(names, 0) * _MOOD_KEPT + news
        own = self._weight(event, market.plan)
        if event.exclusive:
            return own / sum(self._weight(event, one) for one in event.markets)
        return own / (own + 1 - _first_price(market.plan))

    def _weight(self, event: EventPlan, plan: MarketPlan) -> float:
        return _first_price(plan) * exp(self._moods.get((event.name, plan.name), 0))


def _first_price(plan: MarketPlan) -> float:
    return (plan.terms.price or PRICE_SCALE // 2) / PRICE_SCALE


def _has_source(market: Listed) -> bool:
    """Return whether a market is on a price or a match."""
    return bool(market.plan.rule or MATCH_MARKET.fullmatch(market.plan.name))
