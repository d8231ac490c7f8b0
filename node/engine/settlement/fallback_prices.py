"""Computes fallback prices: what a frozen vault pays in a market that gets no signed result.

An undisputed proposal counts first. Otherwise it is an average of the market's trades, by volume.
In the first period of a pool that is the plain average, so a parlay has the price that was paid.
After it, the pool's prices are established: all together, they stay within `STEP` of where the
period began. A period does not end while only the same two owners trade.

So neither two owners, nor all trades within `PERIOD_NS`, move an established price by more than
three steps: from one edge of the present period's range to the other, and one step in the next.
That holds between results. When an outcome loses, the others' earlier moves are scaled up, too.

An outcome that first trades after that period has only an equal share of what the others have left.
So it keeps an average of its own, and `corrected` gives the difference to untraded outcomes. That
never changes a start, so results scale as they would without it, and no traded outcome gains. A
late outcome never pays more than its share.
"""

from typing import Final

from mypy_extensions import i64

from quorumbook.node.domain import since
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
        period.ends_at = state.stamp_ns + PERIOD_NS
        period.pair = pair
    elif pair != period.pair:
        period.pair = SEVERAL_PAIRS
    own = vault.fallback_of(market)
    state.touch(own.page)
    own.add_trade(value, lots)
    if own.is_untraded:
        own.is_untraded = False
        own.is_late = period.is_established


def note_untraded(state: State, vault: Vault, markets: list[Market]) -> None:
    """Mark the outcomes of a pool that begins, if all their trades will be counted."""
    if not vault.has_fallbacks or state.rules_version < since.FIRST_TRADES_LOWER_SHARES:
        return
    for market in markets:
        if market.event.is_exclusive and market.volume == 0:
            own = vault.fallback_of(market)
            state.touch(own.page)
            own.is_untraded = True


def establish_before_result(state: State, market: Market) -> None:
    """End an event's first period when an outcome that has traded gets a proposal or a result.

    Later trades reflect that result, so they must not be scaled up with the earlier ones.
    """
    vault = state.vault
    if vault is None or not vault.has_fallbacks or market.pooled is None:
        return
    if not market.event.is_exclusive:
        return
    if not vault.fallback_of(market.first_of_pool()).is_established:
        if vault.fallback_of(market).lots != 0:
            restart_averages(state, vault, market)
        return
    markets = open_markets(market)
    if len(markets) > 0 and state.rules_version >= since.FIRST_TRADES_LOWER_SHARES:
        trading = [markets[place] for place in without_proposal(markets)]
        shares = trading_starts(markets, base_prices(vault, markets))
        for index in range(len(trading)):
            own = vault.fallback_of(trading[index])
            if own.is_late and own.ratio == 0:  # Its own first period ends for the same reason.
                state.touch(own.page)
                own.set_ratio(own_price(trading[index], own, shares[index]), shares[index])


def restart_averages(state: State, vault: Vault, market: Market) -> None:
    """Start the averages of a market's pool again, at what they have come to, as established.

    An outcome with a proposal keeps its start, because a dispute would bring that back. The others
    keep theirs if the proposals leave them less than these: a move would be scaled up otherwise.
    """
    markets = open_markets(market)
    starts = base_prices(vault, markets)
    trading = without_proposal(markets)
    prices = averages(vault, markets, starts)
    shares = trading_starts(markets, starts)
    if market.event.is_exclusive:
        before = [starts[place] for place in trading]
        is_scaled_down = left_by_results(markets) >= sum(before)
        prices = divide(sum(before), prices) if is_scaled_down else before
    for index in range(len(trading)):
        starts[trading[index]] = prices[index]
    new_shares = trading_starts(markets, starts)
    for index in range(len(trading)):
        own = vault.fallback_of(markets[trading[index]])
        if own.is_late:
            state.touch(own.page)
            own.set_ratio(own_price(markets[trading[index]], own, shares[index]), new_shares[index])
    for place in range(len(markets)):
        own = vault.fallback_of(markets[place])
        state.touch(own.page)
        own.restart(starts[place])
    period = vault.fallback_of(market.first_of_pool())
    state.touch(period.page)
    period.is_established = True


def open_markets(market: Market) -> list[Market]:
    """Return the markets of a market's pool that have no final price."""
    return [other for other in market.pool() if not other.is_settled]


def proposed_price(market: Market) -> i64:
    """Return the price of a market's undisputed proposal, or NO_FALLBACK."""
    resolution = market.resolution
    return NO_FALLBACK if resolution is None or resolution.stage != PROPOSED else resolution.price


def without_proposal(markets: list[Market]) -> list[int]:
    """Return the places of the markets that have no undisputed proposal."""
    return [place for place in range(len(markets)) if proposed_price(markets[place]) == NO_FALLBACK]


def left_by_results(markets: list[Market]) -> i64:
    """Return what final and proposed prices leave for the other open outcomes of an event."""
    left = PRICE_SCALE - markets[0].event.price_sum
    for market in markets:
        left -= max(0, proposed_price(market))
    return max(0, left)


def fallback_prices(vault: Vault, markets: list[Market]) -> list[int]:
    """Return a price or NO_FALLBACK for each of the open `markets` of one pool."""
    if len(markets) == 0:
        return []
    prices: list[int] = [proposed_price(market) for market in markets]
    trading = without_proposal(markets)
    base = base_prices(vault, markets)
    others = averages(vault, markets, base)
    if len(trading) < len(markets):
        # The vault scales all prices of an event alike, so the others must make room here.
        others = scale_to(left_by_results(markets), [markets[place] for place in trading], others)
    outcomes = [markets[place] for place in trading]
    others = corrected(vault, outcomes, trading_starts(markets, base), others)
    for index in range(len(trading)):
        prices[trading[index]] = others[index]
    return prices


def own_price(market: Market, own: Fallback, share: i64) -> i64:
    """Return a late outcome's own average: plain in its first period, and slow after that."""
    if own.ratio == 0:
        return share if own.lots == 0 else own.average()
    start = min(PRICE_SCALE, (share * own.ratio + PRICE_SCALE // 2) // PRICE_SCALE)
    average = own.average_with(start, market.open_interest // INERTIA_DIVISOR + 1)
    return max(start - STEP, min(average, start + STEP))


def corrected(
    vault: Vault, outcomes: list[Market], shares: list[int], prices: list[int]
) -> list[int]:
    """Return the prices with late outcomes lowered to their own averages, if any is untraded.

    Untraded outcomes take the surplus. Every owner holds those equally, so that changes no other
    payout. Without any, nothing is lowered: the prices must add up to 1 USDC, so a few trades with
    oneself in the other outcomes could then raise a traded one many times over.
    """
    given: list[int] = []
    for index in range(len(outcomes)):
        own = vault.fallback_of(outcomes[index])
        lowest = own_price(outcomes[index], own, shares[index]) if own.is_late else prices[index]
        given.append(max(0, prices[index] - lowest))
    untraded = [1 if vault.fallback_of(market).is_untraded else 0 for market in outcomes]
    if sum(given) == 0 or sum(untraded) == 0:
        return prices
    named = [untraded[index] if outcomes[index].is_named else 0 for index in range(len(outcomes))]
    taken = divide(sum(given), named if sum(named) > 0 else untraded)
    # Steps can take the sum above 1 USDC, and settlers refuse a single price above that.
    return [
        min(PRICE_SCALE, prices[index] - given[index] + taken[index])
        for index in range(len(outcomes))
    ]


def trading_starts(markets: list[Market], base: list[int]) -> list[int]:
    """Return the starts of the open `markets` without a proposal, scaled to what those leave."""
    trading = without_proposal(markets)
    starts = [base[place] for place in trading]
    if len(markets) == 0 or not markets[0].event.is_exclusive:
        return starts
    return scale_to(left_by_results(markets), [markets[place] for place in trading], starts)


def base_prices(vault: Vault, markets: list[Market]) -> list[int]:
    """Return the period's starting price of each open market, or in the first period its average.

    Named outcomes that have not traded share what the others leave, unless they have lost. So they
    do not inherit the price of a favourite that loses later.
    """
    first = markets[0].first_of_pool()
    is_exclusive = first.event.is_exclusive
    prices: list[int] = []
    if vault.fallback_of(first).is_established:
        prices = [vault.fallback_of(market).start for market in markets]
    else:
        pool = first.pool()
        for market in pool:
            own = vault.fallback_of(market)
            if own.lots != 0:
                prices.append(own.average())
            elif market.is_settled:
                prices.append(market.price)
            elif is_exclusive and (not market.is_named or proposed_price(market) == 0):
                prices.append(0)
            else:
                prices.append(NO_FALLBACK)
        if is_exclusive:
            shares = divide(PRICE_SCALE, prices)
            prices = [shares[place] for place in range(len(pool)) if not pool[place].is_settled]
    if not is_exclusive:
        return prices
    return scale_to(PRICE_SCALE - first.event.price_sum, markets, prices)


def averages(vault: Vault, markets: list[Market], base: list[int]) -> list[int]:
    """Return the slow average of each of the open `markets` that has no proposal.

    The starts are scaled before the step is limited. Otherwise a long shot's step would be
    multiplied when the favourite loses.
    """
    trading = without_proposal(markets)
    starts = trading_starts(markets, base)
    if not vault.fallback_of(markets[0].first_of_pool()).is_established:
        return starts
    prices: list[int] = []
    moved: i64 = 0
    for index in range(len(trading)):
        market = markets[trading[index]]
        inertia = market.open_interest // INERTIA_DIVISOR + 1  # Rounds down.
        prices.append(vault.fallback_of(market).average_with(starts[index], inertia))
        moved += distance(prices[index], starts[index])
    if moved > STEP:
        for index in range(len(trading)):
            start: i64 = starts[index]
            step = distance(prices[index], start) * STEP // moved  # Rounds down.
            prices[index] = start + step if prices[index] > start else start - step
    return prices


def scale_to(left: i64, markets: list[Market], prices: list[int]) -> list[int]:
    """Divide what is left among outcomes by their prices, or among the named ones if all are 0."""
    if any(price != 0 for price in prices):
        return divide(left, prices)
    return divide(left, [1 if market.is_named else 0 for market in markets])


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
