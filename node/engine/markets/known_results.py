"""Finds the markets that must not trade, because their result is signed or proposed.

The signature or the proposal has halted them, and has deleted every timer that would open them.
So only a halted market or a placeholder needs this check before it opens.
"""

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import since, terms
from quorumbook.node.domain.event_steps import parts_of
from quorumbook.node.engine.authority import result_votes
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.market import Event, Market, has_proposed_winner
from quorumbook.node.engine.state.state import State


def revealed_by(state: State, kind: int, body: bytes) -> dict[int, Market]:
    """Return the markets about whose result a command tells something, by number.

    A price above 0 tells about every outcome of an exclusive event. A halt that is part of a
    result stands for the rest of a match.
    """
    found: dict[int, Market] = {}
    whole_events: dict[int, Event] = {}
    for number, price in result_votes.results_in(state, kind, body).items():
        market = state.market(number)
        assert market is not None
        if price != result_votes.TAKEN_BACK:
            found[number] = market
        if price > 0 and market.event.is_exclusive:
            whole_events[market.event.number] = market.event
    for event in whole_events.values():
        for market in result_votes.unsettled_markets(event):
            found[market.number] = market
    for its_kind, its_body in parts_of(kind, body):
        if its_kind == layout.EVENT_HALT:
            for market in halted_by(state, result_votes.frame_of(its_body), 0):
                found[market.number] = market
    return found


def halted_by(state: State, frame: bytes, offset: int) -> list[Market]:
    """Return the unsettled markets that an EVENT_HALT names."""
    event = state.event(i32_at(frame, offset + layout.EVENT_HALT_EVENT))
    number = i32_at(frame, offset + layout.EVENT_HALT_MARKET)
    if event is None:
        return []
    if number == 0:
        return result_votes.unsettled_markets(event)
    return result_votes.markets_among(state, event, [number])


def is_known(state: State, market: Market) -> bool:
    """Return whether a signature or a proposed winner keeps a market from opening.

    A proposal of its own does that under all rules.
    """
    if state.rules_version < since.SIGNED_RESULTS_HALT:
        return False
    if market.state != terms.HALTED and market.is_named:
        return False
    event = market.event
    for vote in result_votes.signatures_in(state, event):
        for kind, body in parts_of(vote.kind, vote.body):
            is_here = vote.kind != layout.EVENT_STEP or i32_at(body, 0) == event.number
            if is_here and market.number in revealed_by(state, kind, body):
                return True
    return has_proposed_winner(event)
