"""How much cash the maker lacks for the markets that the log funds.

The preview of a listing, To do and the top-up of test money all ask here, so they name one sum.
"""

import asyncio
from collections import Counter
from collections.abc import Awaitable, Callable
from typing import Final

from quorumbook.client import Client, ClientError
from quorumbook.client.pipelining import each, together
from quorumbook.client.queries import Queries
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.markets.maker.funding import EXCLUSIVE_FACTOR, SINGLE_FACTOR
from quorumbook.node.domain.terms import MarketState
from quorumbook.node.domain.units import MICRO_USDC_PER_USDC, PRICE_SCALE

LOOK_SECONDS: Final = 2.0
_CHECK_LOOKS: Final = 30
"""Trades use cash too, so it is checked at each such look, even if no funding has changed."""
_OVER: Final = (MarketState.CLOSED, MarketState.RESOLVED, MarketState.VOIDED)


async def missing_cash(queries: Queries, more: int = 0) -> int:
    """Return the deposit that the exchange's maker needs, in whole units, with `more` for new rows.

    Staff can read only its free cash. So what the books and shares of a funded event hold counts
    as the maker's, up to what that event needs.
    """
    fundings, limits = await together(queries.fundings(), queries.staff_limits())
    liquidity = {one.market: one.liquidity for one in fundings if one.price and not one.paused_by}
    if more + EXCLUSIVE_FACTOR * sum(liquidity.values()) <= limits.maker_cash:
        return 0
    found = await each(queries.market, liquidity)
    markets = [market for market in found if market and market.state not in _OVER]
    records = await each(queries.event, {market.event for market in markets})
    events = {event.number: event for event in records if event}
    needed = Counter({number: -event.collateral for number, event in events.items()})
    books = await each(queries.depth, [market.number for market in markets])
    for market, book in zip(markets, books, strict=True):
        is_exclusive = market.event in events and events[market.event].exclusive
        held = sum(level.lots * level.price for level in book.bids)
        held += sum(level.lots * (PRICE_SCALE - level.price) for level in book.asks)
        held += 0 if is_exclusive else market.open_interest * PRICE_SCALE
        factor = EXCLUSIVE_FACTOR if is_exclusive else SINGLE_FACTOR
        needed[market.event] += factor * liquidity[market.number] - held
    missing = more + (+needed).total() - limits.maker_cash
    return max(0, -(-missing // MICRO_USDC_PER_USDC)) * MICRO_USDC_PER_USDC


async def keep_funded(client: Client, give: Callable[[bytes, int], Awaitable[object]]) -> None:
    """Let `give` credit what the maker's wallet lacks, until cancelled. Never for real money."""
    import structlog

    queries, seen, looks = client.queries, None, 0
    while True:
        try:
            await client.open()
            maker, looks = await queries.maker(), looks + 1
            if any(maker.address) and (maker != seen or not looks % _CHECK_LOOKS):
                if missing := await missing_cash(queries):
                    await give(maker.address, missing)
                seen = maker
        except (ClientError, DeploymentError) as error:
            structlog.get_logger().warning("maker_not_topped_up", reason=str(error))
        await asyncio.sleep(LOOK_SECONDS)
