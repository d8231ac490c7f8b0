"""Gives some markets of an event their result, while the others go on trading.

In an exclusive event, that eliminates outcomes. A closed market never opens again, so such a market
is only halted until its result is final. A wrong elimination can then be withdrawn.
"""

from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import since, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.event_results import LISTED_SIZE, WITHDRAWN_SIZE, listed_markets
from quorumbook.node.domain.identifiers import EVIDENCE_SIZE
from quorumbook.node.domain.units import PRICE_SCALE
from quorumbook.node.engine.authority import staff_limits
from quorumbook.node.engine.authority.result_votes import markets_among
from quorumbook.node.engine.markets import opening, resolution_record
from quorumbook.node.engine.markets.lifecycle import stop_for_result, suspend
from quorumbook.node.engine.markets.resolution_record import proposal_of
from quorumbook.node.engine.markets.whole_event import Deciders, propose_together
from quorumbook.node.engine.markets.withdrawn_results import delete_proposal
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.market import Event, Market
from quorumbook.node.engine.settlement.position_changes import note_new_fallbacks
from quorumbook.node.engine.state.state import State


def proposed_numbers(frame: bytes, offset: i64) -> list[int]:
    """Return the markets that a MARKETS_PROPOSE gives its price."""
    start = offset + layout.MARKETS_PROPOSE_MARKETS
    return listed_markets(frame[start : start + LISTED_SIZE])


def withdrawn_numbers(frame: bytes, offset: i64) -> list[int]:
    """Return the outcomes whose elimination a MARKETS_PROPOSE withdraws."""
    start = offset + layout.MARKETS_PROPOSE_WITHDRAWN
    return listed_markets(frame[start : start + WITHDRAWN_SIZE])


def check_results(state: State, frame: bytes, offset: i64) -> Code:
    """Check that each market of a MARKETS_PROPOSE can get its result, or lose it."""
    number = i32_at(frame, offset + layout.MARKETS_PROPOSE_EVENT)
    price = i32_at(frame, offset + layout.MARKETS_PROPOSE_PRICE)
    event = state.event(number)
    if event is None:
        return state.no_event(number, Code.EVENT_SETTLED)
    if price < 0 or price > PRICE_SCALE or (event.is_exclusive and price != 0):
        return Code.RESOLUTION_PRICE_OUT_OF_RANGE
    numbers, taken_back = proposed_numbers(frame, offset), withdrawn_numbers(frame, offset)
    proposed, withdrawn = (
        markets_among(state, event, numbers),
        markets_among(state, event, taken_back),
    )
    if len(proposed) != len(numbers) or len(withdrawn) != len(taken_back):
        return Code.EVENT_CHANGED
    if len(numbers) + len(taken_back) == 0 or any(market in proposed for market in withdrawn):
        return Code.OUTCOMES_INVALID
    for market in proposed + withdrawn:
        if market.resolution is not None and market.resolution.is_over(state.window_time_ns()):
            return Code.RESOLUTION_PENDING
    if not event.is_exclusive:
        return Code.OK if len(withdrawn) == 0 else Code.EVENT_NOT_EXCLUSIVE
    code = check_withdrawn(withdrawn)
    return check_remaining(event, proposed, withdrawn) if code is Code.OK else code


def check_withdrawn(withdrawn: list[Market]) -> Code:
    """Check that each outcome is eliminated, and that no resolver may have attested that.

    Its rounds would begin again, and anybody could send the attestations a second time.
    """
    for market in withdrawn:
        proposal = proposal_of(market)
        if proposal is None or proposal.price != 0:
            return Code.RESOLUTION_NOT_PROPOSED
        if market.state != terms.HALTED and not market.event.is_of_staff:
            return Code.MARKET_STATE_INVALID
        if market.jobs != 0:
            return Code.MARKET_SWEEPING
    return Code.OK


def check_remaining(event: Event, proposed: list[Market], withdrawn: list[Market]) -> Code:
    """Check that no winner is proposed, and that two named outcomes remain.

    With only one, this would name the winner while it still trades.
    """
    if event.price_sum != 0:
        return Code.RESOLUTION_SUM_INVALID
    remaining: i64 = 0
    for market in event.markets:
        proposal = proposal_of(market)
        if proposal is not None and proposal.price != 0:
            return Code.RESOLUTION_PENDING
        is_out = market.is_settled or market in proposed or proposal is not None
        if market.is_named and (market in withdrawn or not is_out):
            remaining += 1
    return Code.OK if remaining >= 2 else Code.WINNER_INVALID


def propose_results(state: State, deciders: Deciders, frame: bytes, offset: i64) -> None:
    """Execute a MARKETS_PROPOSE that `check_results` has accepted."""
    event = state.event(i32_at(frame, offset + layout.MARKETS_PROPOSE_EVENT))
    assert event is not None
    price = i32_at(frame, offset + layout.MARKETS_PROPOSE_PRICE)
    start = offset + layout.MARKETS_PROPOSE_EVIDENCE
    evidence = frame[start : start + EVIDENCE_SIZE]
    for market in markets_among(state, event, withdrawn_numbers(frame, offset)):
        withdraw(state, market, deciders.key, evidence)
    proposed = markets_among(state, event, proposed_numbers(frame, offset))
    if deciders.are_staff and event.is_exclusive and len(proposed) > 0:
        staff_limits.begin_result(state, event.markets[0])
    for market in proposed:
        if event.is_exclusive and (market.state == terms.OPEN or market.state == terms.HALTED):
            suspend(state, market, deciders.key)
        else:
            stop_for_result(state, market, deciders.key)
        propose_together(state, deciders, [(market, price)], evidence)
        if event.is_exclusive and state.rules_version >= since.VOIDS_LEAVE_OUT_LOSERS:
            resolution = resolution_record.resolution_of(state, market)
            resolution.is_elimination = len(resolution.attestations) == 0


def withdraw(state: State, market: Market, key: i64, evidence: bytes) -> None:
    """Delete the elimination of an outcome, and let it trade again if it can."""
    resolution = market.resolution
    assert resolution is not None
    if state.rules_version >= since.RESULTS_CAN_BE_WITHDRAWN:
        delete_proposal(state, market, key, evidence, False)
    else:
        if resolution.stage == terms.PROPOSED:  # Followers know a dispute as a proposal's end.
            resolution_record.set_disputed(state, market, key, evidence)
        resolution_record.delete_resolution(state, market)
        note_new_fallbacks(state, market)
    if opening.can_reopen(state, market):
        opening.open_now(state, market)
