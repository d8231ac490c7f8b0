"""Computes fallback prices: what a frozen vault pays in a market that gets no signed result.

An undisputed proposal counts first. Otherwise it is an average of the market's trades, by volume.
In the first period of a pool that is the plain average, so a parlay has the price that was paid.
After it, the pool's prices are established: all together, they stay within `STEP` of where the
period began. A period does not end while only the same two owners trade.

So neither two owners, nor all trades within `PERIOD_NS`, move an established price by more than
three steps: from one edge of the present period's range to the other, and one step in the next.
"""

from __future__ import annotations

from typing import Final

from mypy_extensions import i64

from quorumbook.node.domain.terms import PROPOSED
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND, PRICE_SCALE
from quorumbook.node.engine.records.fallback import NO_FALLBACK, SEVERAL_PAIRS, Fallback
from quorumbook.node.engine.records.market import Market
from quorumbook.node.engine.records.price_window import distance
from quorumbook.node.engine.records.vault import Vault
from quorumbook.node.engine.state.state import State

FALLBACK_REVISION: Final = 3
"""The first revision of the vault's version 3 that reads fallback prices."""
PERIOD_NS: Final[i64] = 1_800 * NANOSECONDS_PER_SECOND
STEP: Final[i64] = 300
INERTIA_DIVISOR: Final[i64] = 100
"""The price at a period's start weighs as much as this part of the open interest."""


def count_trade(
    state: State, vault: Vault, market: Market, pair: i64, value: i64, lots: i64
) -> None:
    """Add a fill between a `pair` of owners to the market's average. Mostly this only adds."""
    period = vault.fallback_of(market.first_of_pool())
    state.touch(period.page)
    if period.ends_at == 0:
        period.ends_at = state.stamp_ns + PERIOD_NS
        period.pair = pair
    elif pair != period.pair and state.stamp_ns >= period.ends_at:
        restart_averages(state, vault, market)
        period.is_established = True
        period.ends_at = state.stamp_ns + PERIOD_NS
        period.pair = pair
    elif pair != period.pair:
        period.pair = SEVERAL_PAIRS
    own = vault.fallback_of(market)
    state.touch(own.page)
    if own.lots == 0 and period.is_established:
        own.restart(first_price(vault, market, value // lots), inertia(market))
    own.add_trade(value, lots)


def end_period(state: State, period: Fallback) -> None:
    """Let the next trade begin a period, because an outcome is settled and the others are scaled.

    Otherwise a step would be scaled too: it could double the price of what was a long shot.
    """
    if period.ends_at != 0:
        state.touch(period.page)
        period.ends_at = state.stamp_ns
        period.pair = SEVERAL_PAIRS


def restart_averages(state: State, vault: Vault, market: Market) -> None:
    """Start the averages of a market's pool again, at what a frozen vault would pay for them."""
    markets = open_markets(market)
    prices = averages(vault, markets)
    if market.event.is_exclusive:
        prices = divide(PRICE_SCALE - market.event.price_sum, prices)
    for place in range(len(markets)):
        own = vault.fallback_of(markets[place])
        if own.lots != 0:
            state.touch(own.page)
            own.restart(prices[place], inertia(markets[place]))


def inertia(market: Market) -> i64:
    """Return the lots that a period's first price counts for, so that tiny trades move nothing."""
    return market.open_interest // INERTIA_DIVISOR + 1  # Rounds down.


def first_price(vault: Vault, market: Market, traded_at: i64) -> i64:
    """Return where an outcome starts that first trades after its event's prices are established.

    It gets only what the other outcomes leave, so it takes nothing from them. The last one gets
    all of that: otherwise the vault would scale the others up.
    """
    left = PRICE_SCALE - market.event.price_sum
    is_last = True
    for other in open_markets(market):
        own = vault.fallback_of(other)
        left -= own.start
        if own.lots == 0 and other.is_named and other is not market:
            is_last = False
    return max(0, left if is_last else min(left, traded_at))


def open_markets(market: Market) -> list[Market]:
    """Return the markets of a market's pool that have no final price."""
    return [other for other in market.pool() if not other.is_settled]


def fallback_prices(vault: Vault, markets: list[Market]) -> list[int]:
    """Return a price or NO_FALLBACK for each of the open `markets` of one pool."""
    prices = averages(vault, markets)
    others: list[int] = []
    proposed: i64 = 0
    for place in range(len(markets)):
        resolution = markets[place].resolution
        if resolution is not None and resolution.stage == PROPOSED:
            prices[place] = resolution.price
            proposed += resolution.price
        else:
            others.append(place)
    if 0 < len(others) < len(markets):
        # The vault scales all prices of an event alike, so the others must make room here.
        left = max(0, PRICE_SCALE - markets[0].event.price_sum - proposed)
        divided = divide(left, [prices[place] for place in others])
        for index in range(len(others)):
            prices[others[index]] = divided[index]
    return prices


def averages(vault: Vault, markets: list[Market]) -> list[int]:
    """Return the slow average of each of the open `markets` of one pool.

    A market that has never traded has NO_FALLBACK, and an outcome without a name has 0.
    """
    prices: list[int] = []
    moved: i64 = 0
    for market in markets:
        own = vault.fallback_of(market)
        if own.lots == 0:
            prices.append(0 if market.event.is_exclusive and not market.is_named else NO_FALLBACK)
        else:
            prices.append(own.average())
            moved += distance(own.average(), own.start)
    if moved <= STEP or not vault.fallback_of(markets[0].first_of_pool()).is_established:
        return prices
    for place in range(len(markets)):
        own = vault.fallback_of(markets[place])
        if own.lots != 0:
            step = distance(own.average(), own.start) * STEP // moved  # Rounds down.
            prices[place] = own.start + step if own.average() > own.start else own.start - step
    return prices


def divide(left: i64, prices: list[int]) -> list[int]:
    """Return how the vault's `settleEvenly` divides what is left among outcomes with these prices.

    Outcomes without a price share what the others leave. If there is none, or nothing is left for
    them, the others are scaled.
    """
    known: i64 = 0
    unknown: i64 = 0
    for price in prices:
        if price == NO_FALLBACK:
            unknown += 1
        else:
            known += price
    spare = max(0, left - known)
    scale = max(1, unknown)
    weights = known * scale + spare * unknown
    is_even = weights == 0
    if is_even:
        weights = len(prices)
    divided: list[int] = []
    for price in prices:
        weight: i64 = 1 if is_even else spare if price == NO_FALLBACK else price * scale
        share: i64 = 0 if weight == 0 else (left * weight + weights - 1) // weights  # Rounds up.
        left -= share
        weights -= weight
        divided.append(share)
    return divided
