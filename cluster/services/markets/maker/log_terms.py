"""Writes the maker's terms into the log, so that it needs no file for a new market."""

import math
import time
from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import accumulate
from typing import Final

from quorumbook.client import Client
from quorumbook.client.pipelining import each_after_first
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.roles import is_staff
from quorumbook.cluster.services.markets.listing import Listing
from quorumbook.cluster.services.markets.maker.curves import exclusive_curves, single_curve
from quorumbook.cluster.services.markets.maker.ladder import Grid, bids
from quorumbook.cluster.services.markets.maker_settings import MakerSettings
from quorumbook.cluster.services.markets.model import EventPlan, MarketPlan
from quorumbook.node.domain.units import MAX_PRICE, MIN_PRICE, NANOSECONDS_PER_SECOND, PRICE_SCALE

LEAST_PRICE: Final = 10
"""Of an outcome for which the others leave nothing. Earlier releases gave it to spare places."""
_LISTING_NS: Final = 5 * NANOSECONDS_PER_SECOND
"""From the funding of a market until it has its times."""


def is_funded_in_log(event: EventPlan, market: MarketPlan) -> bool:
    """Return whether the log can hold all that the maker needs. It cannot hold a source."""
    pool = event.markets if event.exclusive else (market,)
    has_liquidity = any(outcome.terms.liquidity for outcome in pool)
    return has_liquidity and not any(outcome.rule for outcome in pool)


def has_begun(market: MarketPlan) -> bool:
    """Return whether a row's game will have started when it is listed. The log cannot say so."""
    is_game = market.rule is None and market.starts_ns not in {0, market.closes_ns}
    return is_game and market.starts_ns < time.time_ns() + _LISTING_NS


def starting_prices(wanted: Sequence[int | None], *, is_exclusive: bool) -> list[int]:
    """Return a price for each market, of which some may have one.

    Exclusive outcomes without a price share what the others leave, and all are then scaled to add
    up to exactly 1. By that sum, the maker tells a tournament's first teams from its late ones.
    """
    if not is_exclusive or not wanted:
        return [price or PRICE_SCALE // 2 for price in wanted]
    left = PRICE_SCALE - sum(price or 0 for price in wanted)
    share = max(LEAST_PRICE, left // max(1, sum(not price for price in wanted)))
    weights = [price or share for price in wanted]
    prices = [max(MIN_PRICE, weight * PRICE_SCALE // sum(weights)) for weight in weights]
    prices[prices.index(max(prices))] += PRICE_SCALE - sum(prices)
    return [min(MAX_PRICE, price) for price in prices]


def first_teams(prices: Mapping[int, int]) -> list[int]:
    """Return the markets with which a tournament was funded, from the starting price of each.

    There are none while it is only partly funded, or if its spare places were funded with it.
    """
    markets = sorted(prices)
    for count, total in enumerate(accumulate(prices[market] for market in markets), 1):
        if total == PRICE_SCALE and all(prices[late] > LEAST_PRICE for late in markets[count:]):
            return markets[:count]
    return []


async def require_budget(client: Client, liquidity: int) -> None:
    """Raise DeploymentError before staff fund only a part of what they want to."""
    if liquidity and is_staff(client):
        limits = await client.queries.staff_limits()
        left = max(0, limits.maker_budget - limits.funded)
        if liquidity > left:
            raise DeploymentError(
                f"the maker could lose {usdc(liquidity)} here, and staff have {usdc(left)} left of "
                "their budget for 24 hours. Operators raise it with `quorumbook staff limits`"
            )


async def fund(client: Client, listing: Listing) -> None:
    """Give the maker its terms in the markets that have not opened yet. It may be repeated."""
    plan = listing.plan
    markets = [market for market in plan.markets if is_funded_in_log(plan, market)]
    prices = starting_prices(
        [market.terms.price for market in markets], is_exclusive=plan.exclusive
    )
    assert listing.event is not None
    records = await client.queries.fundings(listing.event.number) if markets else []
    funded = {record.market for record in records if record.price}

    async def fund_market(priced: tuple[MarketPlan, int]) -> None:
        market, price = priced
        number = listing.markets[market.name].number
        if market.name in listing.unfinished and number not in funded and not has_begun(market):
            await client.admin.fund_maker(number, price, market.terms.liquidity)

    await each_after_first(fund_market, [*zip(markets, prices, strict=True)])


def first_offers(plan: EventPlan) -> dict[str, tuple[int, int]]:
    """Return, by name, each market's starting price and the largest bet on YES that fills at once.

    It is empty for what the log cannot fund.
    """
    markets = [market for market in plan.markets if is_funded_in_log(plan, market)]
    prices = starting_prices([one.terms.price for one in markets], is_exclusive=plan.exclusive)
    terms = [replace(one.terms, price=price) for one, price in zip(markets, prices, strict=True)]
    curves = {place: single_curve(own, 0) for place, own in enumerate(terms)}
    if plan.exclusive and terms:
        curves = exclusive_curves(terms, dict.fromkeys(curves, 0))
    offers = {}
    for place, curve in curves.items():
        own = terms[place]
        grid = Grid(own.tick, own.maker_fee_bps, own.taker_fee_bps, own.min_lots, own.min_value)
        cash = own.liquidity if plan.exclusive else math.inf
        steps = bids(curve.other, grid, MakerSettings().steps, cash) if own.liquidity else []
        bet = sum(step.lots * (PRICE_SCALE - step.price) for step in steps)
        offers[markets[place].name] = prices[place], bet
    return offers
