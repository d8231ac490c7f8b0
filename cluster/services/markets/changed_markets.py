"""Finds the markets of a series that differ from their file in a way that can cost traders money.

One creator's or operator's key may create a market before the scheduler does, or change it before
it has its times. With a later close, that key's thief trades when the result is known. With other
fees, the thief collects them as rebates.
"""

from typing import Final, NamedTuple

import structlog

from quorumbook.client import Client, RejectedError
from quorumbook.client.record_types.records import MarketRecord
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.services.markets.listing import Listing
from quorumbook.cluster.services.markets.model import MarketPlan
from quorumbook.node.domain.terms import FeeShape, MarketState
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

_OVER: Final = (MarketState.CLOSED, MarketState.RESOLVED, MarketState.VOIDED)
_MARGIN_NS: Final = 16 * NANOSECONDS_PER_SECOND
"""A time must be in the log's future when its command arrives."""
_log = structlog.get_logger()


class ChangedMarketError(Exception):
    """A market is worse than its plan; the message says how."""


class Changed(NamedTuple):
    """A market that differs from its plan."""

    number: int
    reason: str
    is_held_back: bool
    """If not, it has opened, and a creator can do nothing about it."""


async def hold_back_changed(
    client: Client, listing: Listing, *, needs_delay: bool = False
) -> list[Changed]:
    """Return the changed markets that trade or were going to, and keep the latter from opening.

    Without `needs_delay`, a shorter taker delay is only logged.
    """
    found = []
    for plan in listing.plan.markets:
        market = listing.markets.get(plan.name)
        if market is None or market.state in _OVER:
            continue
        try:
            if plan.name in listing.unfinished:
                await _verify_fees(client, market, plan)
            else:
                await _verify_finished(client, market, plan, needs_delay=needs_delay)
        except ChangedMarketError as error:
            listing.unfinished.discard(plan.name)
            found.append(Changed(market.number, str(error), await _hold_back(client, market, plan)))
    return found


async def _verify_finished(
    client: Client, market: MarketRecord, plan: MarketPlan, *, needs_delay: bool
) -> None:
    times = await client.queries.market_times(market.number)
    if market.state == MarketState.CREATED and not (times and times.opens_at_ns):
        return  # It does not open.
    closes_ns = times.closes_at_ns if times else 0
    earlier_end_ns = plan.rule.earlier_end_ns if plan.rule else 0
    if closes_ns not in {plan.closes_ns, earlier_end_ns or plan.closes_ns}:
        now = await client.queries.market(market.number)
        if now is None or now.state in _OVER:
            return  # It has just closed, which deletes its times.
        closes = f"closes at {at_text(closes_ns)}" if closes_ns else "never closes"
        raise ChangedMarketError(f"it {closes}, and its period ends at {at_text(plan.closes_ns)}")
    try:
        await verify_delay(client, market, plan)
    except ChangedMarketError as error:
        if needs_delay:
            raise
        _log.warning("market_without_its_delay", market=market.number, reason=str(error))
    await verify_terms(client, market, plan, is_finished=True)


async def verify_delay(client: Client, market: MarketRecord, plan: MarketPlan) -> None:
    """Raise ChangedMarketError for a shorter taker delay than planned."""
    planned_ns = plan.terms.taker_delay_ns
    if not planned_ns:
        return
    delay_ns = await client.queries.taker_delay(market.number)
    if delay_ns < planned_ns:
        raise ChangedMarketError(
            f"its taker delay is {delay_ns / 1e6:g} ms, and the file has {planned_ns / 1e6:g} ms"
        )


async def verify_terms(
    client: Client, market: MarketRecord, plan: MarketPlan, *, is_finished: bool
) -> None:
    """Raise ChangedMarketError for worse fees than planned, or worse terms once it has them."""
    await _verify_fees(client, market, plan)
    if is_finished:
        await _verify_resolution(client, market, plan)


async def _verify_fees(client: Client, market: MarketRecord, plan: MarketPlan) -> None:
    """Lower fees are no danger, and the file may have raised them since."""
    taker, maker, terms = market.taker_fee_bps, market.maker_fee_bps, plan.terms
    if taker > terms.taker_fee_bps or maker > terms.maker_fee_bps:
        raise ChangedMarketError(
            f"its fees are {taker}/{maker} basis points, and the file has "
            f"{terms.taker_fee_bps}/{terms.maker_fee_bps}"
        )
    rules = await client.queries.rules(market.number) if taker or maker else None
    for one in await client.queries.fee_schedules() if rules else ():
        is_own = rules is not None and one.number == rules.schedule
        if is_own and (one.rebate_bps or one.shape == FeeShape.FLAT):
            raise ChangedMarketError(f"its fee schedule {one.number} has a rebate or flat fees")


async def _verify_resolution(client: Client, market: MarketRecord, plan: MarketPlan) -> None:
    terms = await client.queries.market_terms(market.number)
    seconds = plan.terms.challenge_ns // NANOSECONDS_PER_SECOND
    if terms is not None and terms.challenge_seconds < seconds:
        raise ChangedMarketError(
            f"its challenge window is {terms.challenge_seconds} s, and the file has {seconds} s"
        )
    if terms is not None and terms.quorum < plan.terms.quorum:
        raise ChangedMarketError(
            f"its quorum is {terms.quorum}, and the file has {plan.terms.quorum}"
        )


async def _hold_back(client: Client, market: MarketRecord, plan: MarketPlan) -> bool:
    """Delete a market's opening time and undo a later close; return False if it has opened."""
    if market.state != MarketState.CREATED:
        return False
    now_ns = (await client.queries.status(linearizable=True)).stamp_ns
    closes_ns = max(plan.closes_ns, now_ns + _MARGIN_NS)
    times = await client.queries.market_times(market.number)
    if times is not None and times.closes_at_ns:
        closes_ns = min(closes_ns, times.closes_at_ns)  # One key may not set a later one.
    try:
        await client.admin.set_market_times(market.number, closes_at_ns=closes_ns)
    except RejectedError:
        found = await client.queries.market(market.number)
        if found is not None and found.state == MarketState.CREATED:
            raise
        return False
    return True
