"""Reads what accounts have, with the prices at which `valuation` counts it."""

import asyncio
from collections import Counter, defaultdict
from collections.abc import Awaitable, Callable, Collection, Iterable, Mapping, Sequence
from typing import Final, NamedTuple

from quorumbook.client import ClientError
from quorumbook.client.parlay_legs import is_parlay
from quorumbook.client.queries import Queries
from quorumbook.client.record_types.parlay_records import ParlayRecord
from quorumbook.client.record_types.records import MarketRecord, OrderRecord
from quorumbook.client.valuation import (
    Bids,
    Prices,
    Result,
    Value,
    lots_of,
    parlay_prices,
    value_of,
)
from quorumbook.cluster.runtime.venue.stages import TRADING_STATES, read_standings
from quorumbook.cluster.services.web.exchange.venue.market_prices import read_prices
from quorumbook.cluster.services.web.exchange.venue.markets import Markets
from quorumbook.config import clocks
from quorumbook.node.domain.terms import Intent, LegResult, ParlayState

KEPT_SECONDS: Final = 1.0
Lots = Mapping[int, tuple[int, int]]
"""YES and NO, by market."""


class Worth(NamedTuple):
    """An account's cash, free and locked, and its shares and parlays."""

    cash: int
    lots: Lots
    parlays: dict[int, ParlayRecord]
    """The open ones, by number."""
    prices: dict[int, Prices]
    """Of its markets, its parlays and their open legs."""

    def value_in(self, market: int) -> Value:
        """Return what its shares in one market are worth."""
        return value_of(*self.lots[market], self.prices[market])

    @property
    def value(self) -> int:
        """What all its shares and parlays are worth."""
        return sum(self.value_in(market).total for market in self.lots)

    @property
    def lots_without_bid(self) -> int:
        """How many of its lots count as 0."""
        return sum(self.value_in(market).lots_without_bid or 0 for market in self.lots)


class KeptPrices:
    """The prices of one agent's positions, for a stream that values them after each event.

    A market is read again after a second, and when the account has traded in it.
    """

    def __init__(self, clock: Callable[[], float] = clocks.monotonic) -> None:
        """Start with none."""
        self._clock = clock
        self._kept: dict[tuple[int, int, int], tuple[float, Prices]] = {}

    async def of(
        self, queries: Queries, account: int, held: Lots, *, linearizable: bool
    ) -> dict[int, Prices]:
        """Return the prices of these positions, by market. Raises ClientError."""
        now, names = self._clock(), {(market, *lots) for market, lots in held.items()}
        kept = {
            name: one
            for name, one in self._kept.items()
            if name in names and now - one[0] < KEPT_SECONDS
        }
        if missing := names - kept.keys():
            reading = _Reading(queries, linearizable=linearizable)
            read = await reading.prices_of_others({name[0] for name in missing}, account)
            kept |= {name: (now, read[name[0]]) for name in missing}
        self._kept = kept
        return {name[0]: prices for name, (_, prices) in kept.items()}


async def worth_of(queries: Queries, agents: Iterable[int]) -> dict[int, Worth]:
    """Return what the subaccounts of agents have, at others' bids. Raises ClientError."""
    reading, numbers = _Reading(queries, linearizable=True), list(agents)

    def read(agent: int) -> Awaitable[Worth]:
        return reading.worth(agent, lambda markets: reading.prices_of_others(markets, agent))

    return dict(zip(numbers, await asyncio.gather(*map(read, numbers)), strict=True))


async def market_worth_of(queries: Queries, markets: Markets, account: int) -> Worth:
    """Return what any other account has, at the markets' prices. Raises ClientError."""
    reading = _Reading(queries, linearizable=True)
    return await reading.worth(account, lambda numbers: read_prices(markets, numbers))


class _Reading:
    def __init__(self, queries: Queries, *, linearizable: bool) -> None:
        self._queries = queries
        self._linearizable = linearizable

    async def worth(
        self, account: int, prices_of: Callable[[set[int]], Awaitable[Mapping[int, Prices]]]
    ) -> Worth:
        """Read cash before and after the rest: no moment is shared, so the lower amount counts."""
        cash = await self._cash(account)
        found = await self._queries.positions(account, linearizable=self._linearizable)
        lots = {position.market: lots_of(position) for position in found if any(lots_of(position))}
        numbers = {market for market in lots if is_parlay(market)}
        parlays = await self._parlays(account, numbers)
        running = {parlay.parlay: parlay for parlay in parlays if parlay.state == ParlayState.OPEN}
        legs = {
            leg.market
            for parlay in running.values()
            for leg in parlay.legs
            if leg.result == LegResult.OPEN
        }
        prices = dict(await prices_of((lots.keys() - numbers) | legs))
        prices |= dict.fromkeys(numbers, Result(0))  # One that is gone has just been paid out.
        prices |= {parlay.parlay: parlay_prices(parlay, prices) for parlay in parlays}
        return Worth(min(cash, await self._cash(account)), lots, running, prices)

    async def _cash(self, account: int) -> int:
        record = await self._queries.account(account, linearizable=self._linearizable)
        if record is None:
            raise ClientError("a node does not know the account yet")
        return record.cash_free + record.cash_locked

    async def _parlays(self, account: int, numbers: Collection[int]) -> list[ParlayRecord]:
        if not numbers:
            return []
        listed = await self._queries.parlays(account, linearizable=self._linearizable)
        found = {parlay.parlay: parlay for parlay in listed if parlay.parlay in numbers}
        ended = (
            self._queries.parlay(number, account, linearizable=self._linearizable)
            for number in numbers
            if number not in found
        )
        return [*found.values(), *filter(None, await asyncio.gather(*ended))]

    async def prices_of_others(self, markets: set[int], account: int) -> dict[int, Prices]:
        """Leave out the orders of the account, its owner and the owner's other subaccounts."""
        if not markets:
            return {}
        family = await self._family(account)
        before = await self._orders(family)
        prices = await self._prices(markets)
        # By ID and price, because an amended order keeps its ID.
        own = {(one.order_id, one.price): one for one in (*await self._orders(family), *before)}
        for order in own.values():
            if isinstance(found := prices.get(order.market), Bids):
                found.add(Intent(order.intent), order.price, -order.leaves)
        return prices

    async def _family(self, account: int) -> set[int]:
        listed = await self._queries.subaccounts(account, linearizable=self._linearizable)
        if listed and listed[0].owner:
            return await self._family(listed[0].owner)
        return {account, *(one.account for one in listed)}

    async def _orders(self, accounts: set[int]) -> list[OrderRecord]:
        read = self._queries.open_orders
        asked = (read(one, linearizable=self._linearizable) for one in accounts)
        return [one for orders in await asyncio.gather(*asked) for one in orders]

    async def _prices(self, numbers: Collection[int]) -> dict[int, Prices]:
        prices: dict[int, Prices] = {}
        stopped: defaultdict[int, list[MarketRecord]] = defaultdict(list)

        async def read(number: int) -> None:
            market, depth = await asyncio.gather(
                self._queries.market(number, linearizable=self._linearizable),
                self._queries.depth(number, linearizable=self._linearizable),
            )
            prices[number] = Bids(Counter(depth.yes.bids), Counter(depth.no.bids))
            if market is not None and market.state not in TRADING_STATES:
                stopped[market.event].append(market)

        await asyncio.gather(*map(read, numbers))
        for results in await asyncio.gather(*map(self._results, stopped.values())):
            prices |= results
        return prices

    async def _results(self, markets: Sequence[MarketRecord]) -> dict[int, Result]:
        """Return the known results among markets of one event, whose rivals are read only once."""
        queries, linearizable = self._queries, self._linearizable
        event = await queries.event(markets[0].event, linearizable=linearizable)
        is_exclusive = bool(event and event.exclusive)
        question = {market.number: market for market in markets}
        if is_exclusive:
            rivals = await queries.markets(markets[0].event, linearizable=linearizable)
            question |= {rival.number: rival for rival in rivals}
        found = await read_standings(
            queries,
            [*question.values()],
            None,
            is_exclusive=is_exclusive,
            linearizable=linearizable,
        )
        counted = {market.number: found[market.number].counted_price for market in markets}
        return {number: Result(price) for number, price in counted.items() if price is not None}
