"""Keeps the record of a pending resolution until the resolution is final."""

from mypy_extensions import i64

from quorumbook.node.domain import since, terms
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND
from quorumbook.node.engine.authority.result_votes import end_votes
from quorumbook.node.engine.markets.market_terms import challenge_seconds
from quorumbook.node.engine.records.market import Market
from quorumbook.node.engine.records.protection import result_topic
from quorumbook.node.engine.records.resolution import Attestation, Resolution
from quorumbook.node.engine.records.timer import FINALITY
from quorumbook.node.engine.settlement.fallback_prices import establish_before_result
from quorumbook.node.engine.settlement.position_changes import note_new_fallbacks
from quorumbook.node.engine.state.state import State


def resolution_of(state: State, market: Market) -> Resolution:
    """Return the market's resolution, ready to be changed; create it if there is none."""
    resolution = market.resolution
    if resolution is None:
        resolution = Resolution(market.number)
        resolution.page = state.life_pages.resolutions.put(market.number, resolution)
        market.resolution = resolution
    state.touch(resolution.page)
    return resolution


def proposal_of(market: Market) -> Resolution | None:
    """Return a market's resolution if a price is proposed or disputed."""
    resolution = market.resolution
    return None if resolution is None or resolution.stage == terms.ATTESTING else resolution


def delete_resolution(state: State, market: Market) -> None:
    """Delete the resolution of a market that now has its final price."""
    if market.resolution is not None:
        state.timers.set(FINALITY, market.number, 0)
        state.life_pages.resolutions.drop(market.number)
        market.resolution = None


def begin_window(state: State, market: Market, price: i64, evidence: bytes) -> None:
    """Propose a price, replacing an earlier proposal, and start a full challenge window.

    A running window is never shortened, not even by a change of the limit.
    """
    restart_window(state, market)
    set_proposal(state, market, price, evidence)


def restart_window(state: State, market: Market) -> None:
    """Let the market's window end no earlier than a full window from now."""
    resolution = resolution_of(state, market)
    window = challenge_seconds(state, market.pool())
    ends_at = state.window_time_ns() + window * NANOSECONDS_PER_SECOND
    resolution.final_at = max(resolution.final_at, ends_at)


def hold(state: State, market: Market, key: i64) -> None:
    """Take a market's decision from the resolvers, in the name of an operator or a stopper."""
    resolution = resolution_of(state, market)
    resolution.held_by = key
    resolution.attestations = []


def is_held(market: Market) -> bool:
    """Return whether resolvers have no say about a market.

    One outcome of an exclusive event can settle all of them, so a hold on one counts for each.
    """
    return any(
        outcome.resolution is not None and outcome.resolution.held_by != 0
        for outcome in market.pool()
    )


def overrule_rivals(state: State, winner: Market) -> None:
    """Propose 0 for each other outcome that has an undisputed proposal, until the winner is final.

    None of them is final earlier, so the winner can be corrected again.
    """
    winning = winner.resolution
    assert winning is not None
    for market in winner.event.markets:
        resolution = market.resolution
        if market is winner or resolution is None or resolution.stage != terms.PROPOSED:
            continue
        if resolution.round == 0 and not resolution.is_over(state.window_time_ns()):
            state.touch(resolution.page)
            resolution.final_at = max(resolution.final_at, winning.final_at)
            set_proposal(state, market, 0, winning.evidence)


def set_proposal(state: State, market: Market, price: i64, evidence: bytes) -> None:
    """Propose a price that is final when the market's window ends."""
    resolution = resolution_of(state, market)
    if resolution.stage != terms.PROPOSED or resolution.price != price:
        establish_before_result(state, market)
        note_new_fallbacks(state, market)
    resolution.stage = terms.PROPOSED
    resolution.price = price
    resolution.is_elimination = resolution.is_elimination and price == 0
    resolution.evidence = evidence
    ends_at = state.window_end_ns(resolution)
    state.timers.set(FINALITY, market.number, ends_at)
    state.touch(market.page)
    state.writer.resolution_proposed(market, resolution, ends_at)


def announce_new_end(state: State, market: Market) -> None:
    """Publish a proposal again if its window ends later than its timer, which clients were told."""
    resolution, timer = market.resolution, state.timers.get(FINALITY, market.number)
    if resolution is None or timer is None:
        return
    if timer.due_ns < state.window_end_ns(resolution):
        set_proposal(state, market, resolution.price, resolution.evidence)


def set_disputed(state: State, market: Market, key: i64, evidence: bytes) -> None:
    """Dispute the proposal; key 0 stands for the venue. A new round of attestations begins.

    The end of the window is kept, because no decision is final before it. Before rules 10, a
    key's dispute ends all votes for results in the event. Since then, the caller ends some.
    """
    if key != 0 and state.rules_version < since.SIGNATURES_END_BY_MARKET:
        end_votes(state, state.protection.votes.of_topic(result_topic(market.event.number)), key)
    resolution = resolution_of(state, market)
    resolution.stage = terms.DISPUTED
    resolution.round += 1
    resolution.attestations = []
    state.timers.set(FINALITY, market.number, 0)
    state.touch(market.page)
    state.writer.resolution_disputed(market, key, resolution.round, evidence)
    note_new_fallbacks(state, market)


def count_agreeing(state: State, market: Market, price: i64, evidence: bytes) -> i64:
    """Return how many valid keys attest just this."""
    agreeing: i64 = 0
    resolution = market.resolution
    if resolution is None:
        return 0
    for attestation in resolution.attestations:
        if attestation.price == price and attestation.evidence == evidence:
            key = state.keys[attestation.key]
            if key is not None and key.counts_for_quorum:
                agreeing += 1
    return agreeing


def note_attestation(state: State, market: Market, key: i64, price: i64, evidence: bytes) -> None:
    """Store the attestation of a resolver that has not attested in this round."""
    resolution = resolution_of(state, market)
    resolution.attestations.append(Attestation(key, price, evidence))
    resolution.is_elimination = False  # The record has that mark where the attestation now is.
