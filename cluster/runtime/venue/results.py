"""The commands that give closed markets a result, whatever has been proposed or disputed so far."""

import time
from collections.abc import Iterable, Mapping, Sequence
from enum import Enum
from typing import Final, NamedTuple

from quorumbook.client import Client
from quorumbook.client.pipelining import each
from quorumbook.client.record_types.life_records import ResolutionRecord
from quorumbook.client.record_types.records import EventRecord, MarketRecord
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.roles import has_rules, protection_of
from quorumbook.node.domain import since
from quorumbook.node.domain.event_results import void_prices
from quorumbook.node.domain.terms import MarketState, ResolutionStage
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND, PRICE_SCALE

_MARGIN_NS: Final = 60 * NANOSECONDS_PER_SECOND
"""A window that ends this soon may be over when the command arrives."""

Results = Mapping[int, ResolutionRecord]
"""By market."""


class Action(Enum):
    """How a market gets its result."""

    PROPOSE = "propose"
    DECIDE = "decide"
    OVERRULE = "overrule"
    """A decision or a result of resolvers must be disputed before it can be replaced."""


class Step(NamedTuple):
    """One market's way to its result."""

    market: int
    price: int
    action: Action
    is_final: bool
    """Whether it pays out at once, or so soon that nobody can object."""


def proposed_price(found: ResolutionRecord | None) -> int | None:
    """Return the price that is proposed or disputed; None before any proposal."""
    return None if found is None or found.stage == ResolutionStage.ATTESTING else found.price


def void_prices_of(event: EventRecord, unsettled: Sequence[MarketRecord]) -> dict[int, int]:
    """Return what each unsettled market pays if the event has no winner."""
    are_named = [bool(market.name) for market in unsettled]
    prices = void_prices(bool(event.exclusive), event.price_sum, are_named)
    return {market.number: price for market, price in zip(unsettled, prices, strict=True)}


async def require_no_window(
    client: Client, market: int, advice: str, *, may_decide: bool = False
) -> None:
    """Raise DeploymentError if a vote to pay a market at once would be rejected for its window.

    The engine finds that out only at the last vote. With `may_decide`, the command can also decide
    a dispute whose window has passed.
    """
    if not (await protection_of(client)).operators:
        return
    found, terms = await client.queries.market(market), await client.queries.market_terms(market)
    if found is None or terms is None or found.state in {MarketState.RESOLVED, MarketState.VOIDED}:
        return
    pending = await client.queries.resolution(market)
    is_disputed = pending is not None and pending.stage == ResolutionStage.DISPUTED
    if may_decide and pending and is_disputed and pending.final_at_ns <= time.time_ns():
        return
    if terms.challenge_seconds > 0 or proposed_price(pending) is not None:
        raise DeploymentError(
            f"market {market} has a challenge window, so it cannot be paid at once, and no vote "
            f"was cast. {advice}"
        )


async def step_for(
    client: Client, market: int, price: int, *, waits_for_votes: bool = False
) -> Step | None:
    """Return how a market gets a result; None if that result is proposed and undisputed.

    A result that `waits_for_votes` disputes the one that it replaces, or that could be paid first.
    """
    found = await client.queries.resolution(market)
    return await _step(client, market, price, found, waits_for_votes=waits_for_votes)


async def _step(
    client: Client,
    market: int,
    price: int,
    found: ResolutionRecord | None,
    *,
    waits_for_votes: bool,
) -> Step | None:
    if found is not None and found.stage == ResolutionStage.PROPOSED and found.price == price:
        return None
    # Resolvers would dispute a new proposal and restore their own. They respect a decision.
    needs_dispute = (
        found is not None
        and found.stage == ResolutionStage.PROPOSED
        and (waits_for_votes or found.attestations)
    )
    terms = await client.queries.market_terms(market)
    has_window = terms is not None and terms.challenge_seconds > 0
    if found is None or (found.round == 0 and not needs_dispute):
        return Step(market, price, Action.PROPOSE, not has_window)
    action = Action.DECIDE if found.stage == ResolutionStage.DISPUTED else Action.OVERRULE
    rules = (await client.queries.status(linearizable=True)).rules_version
    starts_window = (
        has_window and price != found.price and rules >= since.NEW_RESULT_RESTARTS_WINDOW
    )
    is_over = found.final_at_ns < time.time_ns() + _MARGIN_NS
    return Step(market, price, action, is_over and not starts_window)


async def results_of(client: Client, markets: Iterable[int]) -> Results:
    """Return what is attested, proposed or disputed in these markets."""
    return {one.market: one for one in await each(client.queries.resolution, markets) if one}


async def steps_for(
    client: Client,
    prices: Mapping[int, int],
    *,
    exclusive: bool,
    waits_for_votes: bool = False,
    results: Results | None = None,
) -> list[Step]:
    """Return how the unsettled markets of an event get these prices. `results` saves reading them.

    In an exclusive event, the winner's step is the last one, and others need one only to take back
    what was proposed for them.
    """
    known = await results_of(client, prices) if results is None else results

    async def step_of(market: int) -> Step | None:
        price, found = prices[market], known.get(market)
        if exclusive and price != PRICE_SCALE and proposed_price(found) is None:
            return None
        return await _step(client, market, price, found, waits_for_votes=waits_for_votes)

    steps = [step for step in await each(step_of, prices) if step]
    if not exclusive:
        return steps
    winning = [one for one in steps if one.price == PRICE_SCALE]
    # Since rules 3, a proposed winner replaces undisputed proposals in the same command.
    replaces = await has_rules(client) and any(one.action is Action.PROPOSE for one in winning)
    losing = [
        one
        for one in steps
        if one.price != PRICE_SCALE and not (replaces and one.action is Action.PROPOSE)
    ]
    return [*losing, *winning]


async def take(client: Client, step: Step, evidence: bytes) -> int:
    """Send the commands of a step, and return the last log index."""
    if step.action is Action.PROPOSE:
        return (await client.admin.propose_resolution(step.market, step.price, evidence)).log_index
    if step.action is Action.OVERRULE:
        await client.resolving.dispute(step.market, evidence)
    return (await client.admin.decide_resolution(step.market, step.price, evidence)).log_index
