"""What an agent has, valued so that its own orders and trades cannot raise it.

An agent can move the middle of a thin book, or the last price, with a hundredth of a share. So its
shares count as what other owners bid for them, level by level.
"""

import asyncio
import time
from collections import Counter
from collections.abc import Callable, Iterable, Mapping
from typing import Final, NamedTuple

from quorumbook.client import ClientError
from quorumbook.client.parlay_legs import is_parlay
from quorumbook.client.queries import Queries
from quorumbook.client.record_types.records import OrderRecord, PositionRecord
from quorumbook.node.domain.terms import Intent, MarketState, ParlayState, ResolutionStage
from quorumbook.node.domain.units import PRICE_SCALE

KEPT_SECONDS: Final = 1.0
_BIDS_FOR_YES: Final = frozenset({Intent.BUY_YES, Intent.SELL_NO})
_PRICED_IN_YES: Final = frozenset({Intent.BUY_YES, Intent.SELL_YES})


class Valued(NamedTuple):
    """A position, and what it counts as in micro-USDC, before fees."""

    position: PositionRecord
    value: int
    lots_without_bid: int = 0
    """They count as 0."""


class Worth(NamedTuple):
    """An account's cash, free and locked, and its shares."""

    cash: int
    positions: list[Valued]

    @property
    def value(self) -> int:
        """What all its shares count as."""
        return sum(one.value for one in self.positions)

    @property
    def lots_without_bid(self) -> int:
        """How many of its lots count as 0."""
        return sum(one.lots_without_bid for one in self.positions)


class _Prices(NamedTuple):
    """What a market pays for shares: by its result, or else by its bids, as lots by price."""

    result: int | None
    yes_bids: Counter[int]
    no_bids: Counter[int]


class KeptPrices:
    """The prices of one account's positions, for a stream that values them after each event.

    A market is read again after a second, and when the account has traded in it.
    """

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        """Start with none."""
        self._clock = clock
        self._kept: dict[tuple[int, int, int], tuple[float, _Prices]] = {}

    async def of(
        self, reading: "_Reading", account: int, held: list[PositionRecord]
    ) -> dict[int, _Prices]:
        """Return the prices of these positions, by market. Raises ClientError."""
        now, names = self._clock(), {(one.market, *_lots(one)) for one in held}
        kept = {
            name: one
            for name, one in self._kept.items()
            if name in names and now - one[0] < KEPT_SECONDS
        }
        if missing := names - kept.keys():
            read = await reading.prices_of_others({name[0] for name in missing}, account)
            kept |= {name: (now, read[name[0]]) for name in missing}
        self._kept = kept
        return {name[0]: prices for name, (_, prices) in kept.items()}


async def worth_of(
    queries: Queries,
    accounts: Iterable[int],
    *,
    linearizable: bool = True,
    kept: KeptPrices | None = None,
) -> dict[int, Worth]:
    """Return what these accounts of one owner have. Raises ClientError.

    The queries do not see one moment. So cash and orders are read before and after the rest, and
    the reading that gives the lower result counts.
    """
    numbers, reading = list(accounts), _Reading(queries, linearizable=linearizable)
    cash_before = await reading.cash(numbers)
    held = await asyncio.gather(*map(reading.positions, numbers))
    every = [one for positions in held for one in positions]
    prices = await (kept or KeptPrices()).of(reading, numbers[0], every) if every else {}
    cash = map(min, cash_before, await reading.cash(numbers))
    return {
        number: Worth(amount, [_valued(one, prices[one.market]) for one in positions])
        for number, amount, positions in zip(numbers, cash, held, strict=True)
    }


class _Reading:
    def __init__(self, queries: Queries, *, linearizable: bool) -> None:
        self._queries = queries
        self._linearizable = linearizable
        self._bettors: dict[int, int] = {}
        """The account of each parlay. An owner's key must name it to read a subaccount's."""

    async def cash(self, accounts: list[int]) -> list[int]:
        asked = (self._queries.account(one, linearizable=self._linearizable) for one in accounts)
        found = [one for one in await asyncio.gather(*asked) if one is not None]
        if len(found) < len(accounts):
            raise ClientError("a node does not know the account yet")
        return [one.cash_free + one.cash_locked for one in found]

    async def positions(self, account: int) -> list[PositionRecord]:
        found = await self._queries.positions(account, linearizable=self._linearizable)
        self._bettors |= {one.market: account for one in found if is_parlay(one.market)}
        return [one for one in found if any(_lots(one))]

    async def prices_of_others(self, markets: set[int], account: int) -> dict[int, _Prices]:
        """Leave out the orders of the account, its owner and the owner's other subaccounts."""
        family = await self._family(account)
        before = await self._orders(family)
        prices = dict(zip(markets, await asyncio.gather(*map(self._prices, markets)), strict=True))
        # By ID and price, because an amended order keeps its ID.
        own = {(one.order_id, one.price): one for one in (*await self._orders(family), *before)}
        for order in own.values():
            if found := prices.get(order.market):
                yes = order.price if order.intent in _PRICED_IN_YES else PRICE_SCALE - order.price
                if order.intent in _BIDS_FOR_YES:
                    found.yes_bids[yes] -= order.leaves
                else:
                    found.no_bids[PRICE_SCALE - yes] -= order.leaves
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

    async def _prices(self, number: int) -> _Prices:
        if is_parlay(number):  # It has no bids, so it counts at the price that the house has set.
            parlay = await self._queries.parlay(
                number, self._bettors[number], linearizable=self._linearizable
            )
            is_open = parlay is not None and parlay.state == ParlayState.OPEN
            price = (parlay.price if is_open else parlay.final_price) if parlay else 0
            return _Prices(price, Counter(), Counter())
        market, depth, proposal = await asyncio.gather(
            self._queries.market(number, linearizable=self._linearizable),
            self._queries.depth(number, linearizable=self._linearizable),
            self._queries.resolution(number, linearizable=self._linearizable),
        )
        result = None
        if market is not None and market.state in {MarketState.RESOLVED, MarketState.VOIDED}:
            result = market.price
        elif proposal is not None and proposal.stage == ResolutionStage.PROPOSED:
            result = proposal.price
        return _Prices(result, Counter(depth.yes.bids), Counter(depth.no.bids))


def _lots(one: PositionRecord) -> tuple[int, int]:
    return one.yes_free + one.yes_locked, one.no_free + one.no_locked


def _valued(position: PositionRecord, prices: _Prices) -> Valued:
    yes, no = _lots(position)
    if prices.result is not None:
        return Valued(position, yes * prices.result + no * (PRICE_SCALE - prices.result))
    value, left = _sale(abs(yes - no), prices.yes_bids if yes > no else prices.no_bids)
    return Valued(position, min(yes, no) * PRICE_SCALE + value, left)  # A pair always pays 1 USDC.


def _sale(lots: int, bids: Mapping[int, int]) -> tuple[int, int]:
    """Return what a sale would bring, and how many lots would be left."""
    value = 0
    for price in sorted(bids, reverse=True):
        sold = min(lots, max(bids[price], 0))
        value, lots = value + sold * price, lots - sold
    return value, lots
