"""Writes the maker's terms into the log, so that it needs no file for a new market."""

import time
from collections.abc import Sequence
from typing import Final

from quorumbook.client import Client
from quorumbook.client.pipelining import each_after_first
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.roles import is_staff
from quorumbook.cluster.services.markets.listing import Listing
from quorumbook.cluster.services.markets.model import EventPlan, MarketPlan
from quorumbook.node.domain.units import MAX_PRICE, NANOSECONDS_PER_SECOND, PRICE_SCALE

_LEAST_PRICE: Final = 10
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


def starting_prices(markets: Sequence[tuple[str, int | None]], *, is_exclusive: bool) -> list[int]:
    """Return a price for each market, which has a name and perhaps a price.

    Exclusive outcomes without a price share what the others leave. Spare places, which have no
    name, get that only if every team has a price.
    """
    if not is_exclusive:
        return [price or PRICE_SCALE // 2 for _, price in markets]
    unpriced = [name for name, price in markets if not price]
    teams = sum(map(bool, unpriced))
    left = PRICE_SCALE - sum(price or 0 for _, price in markets)
    share = min(MAX_PRICE, max(_LEAST_PRICE, left // max(1, teams or len(unpriced))))
    return [price or (share if name or not teams else _LEAST_PRICE) for name, price in markets]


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
    markets = [market for market in plan.with_spares if is_funded_in_log(plan, market)]
    wanted = [(market.title, market.terms.price) for market in markets]
    prices = starting_prices(wanted, is_exclusive=plan.exclusive)
    assert listing.event is not None
    records = await client.queries.fundings(listing.event.number) if markets else []
    funded = {record.market for record in records if record.price}

    async def fund_market(priced: tuple[MarketPlan, int]) -> None:
        market, price = priced
        number = listing.markets[market.name].number
        if market.name in listing.unfinished and number not in funded and not has_begun(market):
            await client.admin.fund_maker(number, price, market.terms.liquidity)

    await each_after_first(fund_market, [*zip(markets, prices, strict=True)])
