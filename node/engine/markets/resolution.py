"""Resolves markets: proposed, open to challenge, disputed and decided, final.

Nothing is paid before a resolution is final. In an exclusive event a price of 1 USDC names the
winner: when it is final, all markets of the event are settled. The signatures of attestations are
not verified here, but before they are proposed, and again by everybody who verifies the log.

Since rules 4, a changed price starts a new window, and once an operator or a stopper has disputed
or decided, only operators decide.

The same price starts no new window, or one resolver could delay a result for ever.
"""

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import since, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.identifiers import EVIDENCE_SIZE, PUBLIC_KEY_SIZE
from quorumbook.node.domain.records import MOST_ATTESTATIONS
from quorumbook.node.domain.units import PRICE_SCALE
from quorumbook.node.engine.authority import result_votes, staff_limits
from quorumbook.node.engine.markets import market_terms, resolution_record
from quorumbook.node.engine.markets.lifecycle import (
    check_pending,
    check_settlement,
    close_for_payout,
    close_now,
    has_trading_rival,
    settle_now,
    stop_for_result,
)
from quorumbook.node.engine.markets.outcomes import check_winner, is_contested, settle_event
from quorumbook.node.engine.records.market import Event, Market, has_proposed_winner
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.records.timer import FINALITY
from quorumbook.node.engine.risk.kill_switch import stops_for_venue
from quorumbook.node.engine.state.state import State


def propose(state: State, key: Key, frame: bytes, offset: i64) -> Code:
    """Propose a price, or amend the proposal; it is final when the challenge window has passed."""
    word = read_i64_le(frame, offset + layout.PROPOSE_MARKET)
    price = (word >> 32) & 0xFFFFFFFF
    start = offset + layout.PROPOSE_EVIDENCE
    number = word & 0xFFFFFFFF
    market = state.market(number)
    if market is None:
        return state.no_market(number, Code.MARKET_STATE_INVALID)
    code = (
        check_price(market, price) if awaits_close(state, market) else check_proposal(market, price)
    )
    if code is not Code.OK:
        return code
    resolution = resolution_record.proposal_of(market)
    if resolution is not None and resolution.round > 0:
        return Code.RESOLUTION_DISPUTED  # A proposal does not overrule a decision.
    if resolution is not None and resolution.is_over(state.window_time_ns()):
        return Code.RESOLUTION_PENDING
    staff_limits.name_deciders(state, market, 0, 0)
    resolution_record.begin_window(state, market, price, frame[start : start + EVIDENCE_SIZE])
    if state.rules_version >= since.WINNER_OVERRULES_RIVALS and names_winner(market, price):
        resolution_record.overrule_rivals(state, market)
    stop_rivals(state, market, key.number)
    return Code.OK


def awaits_close(state: State, market: Market) -> bool:
    """Return whether a market is halted by a result, which closes it when it is final."""
    if state.rules_version < since.RESULTS_CAN_BE_WITHDRAWN or market.state != terms.HALTED:
        return False
    return market.resolution is not None or has_proposed_winner(market.event)


def stop_rivals(state: State, market: Market, by: i64) -> None:
    """Halt the other outcomes of an exclusive event, if this one is proposed to get anything."""
    resolution = resolution_record.proposal_of(market)
    if state.rules_version < since.SIGNED_RESULTS_HALT or resolution is None:
        return
    if resolution.price > 0:
        for rival in market.pool():
            stop_for_result(state, rival, by)


def check_proposal(market: Market, price: i64) -> Code:
    """Check that a market may resolve to a price, as far as is known now."""
    if market.state != terms.CLOSED:
        return Code.MARKET_STATE_INVALID
    return check_price(market, price)


def check_price(market: Market, price: i64) -> Code:
    """Check that a market can pay a price, beside the outcomes that are settled."""
    if price > PRICE_SCALE:
        return Code.RESOLUTION_PRICE_OUT_OF_RANGE
    if market.event.is_exclusive and market.event.price_sum + price > PRICE_SCALE:
        return Code.RESOLUTION_SUM_INVALID
    return Code.OK if price == 0 or market.is_named else Code.OUTCOME_UNNAMED


def resolve_market(state: State, frame: bytes, offset: i64) -> Code:
    """Settle a closed market at a price, 0..10,000, if no proposal is required.

    A price of 1 USDC in an exclusive event settles the event.
    """
    word = read_i64_le(frame, offset + layout.LIFECYCLE_MARKET)
    price = (word >> 32) & 0xFFFFFFFF
    number = word & 0xFFFFFFFF
    market = state.market(number)
    if market is None:
        return state.no_market(number, Code.MARKET_STATE_INVALID)
    code = check_final(market, price)
    if code is Code.OK:
        wins = names_winner(market, price)
        code = check_pending(state, market.event.markets if wins else [market])
    if code is Code.OK:
        make_final(state, market, price)
    return code


def dispute(state: State, key: Key, frame: bytes, offset: i64) -> Code:
    """Dispute a proposal, so that it does not become final automatically.

    Since rules 4, an operator or a stopper can also take over a dispute. Otherwise resolvers could
    dispute their own result first, and decide it themselves.
    """
    number = read_i64_le(frame, offset + layout.DISPUTE_MARKET) & 0xFFFFFFFF
    market = state.market(number)
    start = offset + layout.DISPUTE_EVIDENCE
    if market is None:
        return state.no_market(number, Code.RESOLUTION_NOT_PROPOSED)
    if key.role == terms.RESOLVER and market.event.is_of_staff:
        return Code.NOT_PERMITTED
    resolution = market.resolution
    if resolution is None or resolution.stage == terms.ATTESTING:
        return Code.RESOLUTION_NOT_PROPOSED
    holds = state.rules_version >= since.OPERATORS_HOLD_DISPUTES and stops_for_venue(key)
    is_held = resolution.held_by != 0
    if resolution.stage == terms.DISPUTED and (is_held or not holds):
        return Code.RESOLUTION_DISPUTED
    if is_held and not holds:
        return Code.RESOLUTION_DISPUTED
    if resolution.is_over(state.window_time_ns()):
        return Code.RESOLUTION_NOT_PROPOSED
    if holds:
        resolution_record.hold(state, market, key.number)
    resolution_record.set_disputed(state, market, key.number, frame[start : start + EVIDENCE_SIZE])
    if state.rules_version >= since.SIGNATURES_END_BY_MARKET:
        # They were cast before this dispute, and completing one would decide it.
        older = result_votes.signatures_about(state, {market.number: result_votes.TAKEN_BACK})
        result_votes.end_votes(state, older, key.number)
    return Code.OK


def decide(state: State, key: Key, frame: bytes, offset: i64) -> Code:
    """Decide a dispute, by a price and the hash of its evidence."""
    word = read_i64_le(frame, offset + layout.PROPOSE_MARKET)
    price = (word >> 32) & 0xFFFFFFFF
    start = offset + layout.PROPOSE_EVIDENCE
    number = word & 0xFFFFFFFF
    market = state.market(number)
    if market is None:
        return state.no_market(number, Code.MARKET_STATE_INVALID)
    code = check_decision(state, market, price)
    if code is not Code.OK:
        return code
    resolution = market.resolution
    if resolution is None or resolution.stage != terms.DISPUTED:
        return Code.RESOLUTION_NOT_DISPUTED
    if state.rules_version >= since.OPERATORS_HOLD_DISPUTES:
        resolution_record.hold(state, market, key.number)
    staff_limits.name_deciders(state, market, 0, 0)
    settle_dispute(state, market, price, frame[start : start + EVIDENCE_SIZE])
    stop_rivals(state, market, key.number)
    return Code.OK


def is_closed_by_result(state: State, market: Market) -> bool:
    """Return whether a market with a result, or a rival of it, closes only when that is final."""
    if awaits_close(state, market):
        return True
    is_possible = state.rules_version >= since.RESULTS_CAN_BE_WITHDRAWN
    return is_possible and has_proposed_winner(market.event) and has_trading_rival(market)


def check_decision(state: State, market: Market, price: i64) -> Code:
    """Check that a market can be settled at a price, once the halted markets of its pool close."""
    if market.is_settled or not is_closed_by_result(state, market):
        return check_final(market, price)
    if names_winner(market, price) and is_contested(market.event, market):
        return Code.RESOLUTION_PENDING
    return check_price(market, price)


def settle_dispute(state: State, market: Market, price: i64, evidence: bytes) -> None:
    """Make a decision final, or propose it if the interrupted challenge window is still open.

    Otherwise a dispute would shorten the time that everybody has to object. Since rules 4, a
    decision for another price starts a new window, because nobody had a reason to object to it.
    """
    resolution = market.resolution
    assert resolution is not None
    if state.rules_version >= since.NEW_RESULT_RESTARTS_WINDOW and price != resolution.price:
        resolution_record.restart_window(state, market)
    # Markets that have not closed are left to the timer, which is then due at once.
    if resolution.may_be_decided(state.window_time_ns()) and not is_closed_by_result(state, market):
        make_final(state, market, price)
    else:
        resolution_record.set_proposal(state, market, price, evidence)


def attest(state: State, frame: bytes, offset: i64) -> Code:
    """Count a resolver's attestation.

    Enough equal ones become the proposal, or decide the dispute.
    """
    word = read_i64_le(frame, offset + layout.ATTEST_MARKET)
    turn = (word >> 32) & 0xFFFFFFFF
    price = read_i64_le(frame, offset + layout.ATTEST_PRICE) & 0xFFFFFFFF
    start = offset + layout.ATTEST_EVIDENCE
    evidence = frame[start : start + EVIDENCE_SIZE]
    start = offset + layout.ATTEST_PUBLIC_KEY
    key = state.keys_by_public.get(frame[start : start + PUBLIC_KEY_SIZE])
    number = word & 0xFFFFFFFF
    market = state.market(number)
    if market is None:
        return state.no_market(number, Code.MARKET_STATE_INVALID)
    code = check_proposal(market, price)
    if code is not Code.OK:
        return code
    if key is None or key.role != terms.RESOLVER or not key.counts_for_quorum:
        return Code.RESOLVER_UNKNOWN
    code = check_attestation(state, market, key.number, turn)
    if code is not Code.OK:
        return code
    agreeing = resolution_record.count_agreeing(state, market, price, evidence) + 1
    quorum = market_terms.resolver_quorum(state, market.pool())
    resolution = market.resolution
    decides = agreeing >= quorum and resolution is not None and resolution.stage == terms.DISPUTED
    if decides:
        code = check_final(market, price)
        if code is not Code.OK:
            return code
    resolution_record.note_attestation(state, market, key.number, price, evidence)
    state.touch(market.page)
    state.writer.attested(market, key.number, turn, price, agreeing, evidence)
    if decides:
        settle_dispute(state, market, price, evidence)
    elif agreeing >= quorum and turn == 0:  # A decision can only be disputed again.
        propose_once(state, market, price, evidence)
    if agreeing >= quorum:
        stop_rivals(state, market, key.number)
    return Code.OK


def check_attestation(state: State, market: Market, key: i64, turn: i64) -> Code:
    """Check that a resolver's attestation is for this round, and its first in it.

    Its signature stays valid for the whole round. If a second attestation could replace the first,
    anybody could send the first one again.
    """
    if resolution_record.is_held(market):
        return Code.RESOLUTION_DISPUTED
    if is_signed(state, market):
        return Code.RESOLUTION_PENDING
    resolution = market.resolution
    if resolution is None:
        return Code.OK if turn == 0 else Code.ROUND_INVALID
    if turn != resolution.round:
        return Code.ROUND_INVALID
    if resolution.has_attestation_of(key):
        return Code.ALREADY_ATTESTED
    if len(resolution.attestations) >= MOST_ATTESTATIONS:
        return Code.TOO_MANY_ATTESTATIONS
    return Code.RESOLUTION_PENDING if resolution.is_over(state.window_time_ns()) else Code.OK


def is_signed(state: State, market: Market) -> bool:
    """Return whether an operator's vote for a result in a market's pool waits.

    Resolvers wait for it. Their result would have to end the vote, and nobody would notice.
    """
    if state.rules_version < since.SIGNATURES_END_BY_MARKET:
        return False
    pool: dict[int, int] = {outcome.number: result_votes.TAKEN_BACK for outcome in market.pool()}
    return len(result_votes.signatures_about(state, pool)) > 0


def propose_once(state: State, market: Market, price: i64, evidence: bytes) -> None:
    """Propose a result that a quorum attests.

    If it is proposed already, its challenge window continues.
    """
    resolution = market.resolution
    assert resolution is not None
    if resolution.stage != terms.PROPOSED or not resolution.is_for(price, evidence):
        resolution_record.begin_window(state, market, price, evidence)


def final_on_time(state: State, number: i64) -> None:
    """Make a proposal final that nobody has disputed.

    If it cannot be final, for example because a winner's sibling markets still trade, or if it
    contradicts others of its event, the venue disputes it. If the market's orders are still being
    cancelled, or an outage has extended the window, it waits.
    """
    market = state.market(number)
    assert market is not None
    resolution = market.resolution
    assert resolution is not None
    if not resolution.is_over(state.window_time_ns()):
        resolution_record.set_proposal(state, market, resolution.price, resolution.evidence)
        return
    if not staff_limits.admit_payout(state, market):
        resolution_record.set_disputed(state, market, 0, resolution.evidence)
        return
    is_valid = is_elimination(state, market) or is_agreed(market, resolution.price)
    if state.rules_version < since.RESULTS_CAN_BE_WITHDRAWN:
        if market.is_alive:  # An eliminated outcome was only halted so far.
            close_now(state, market)
    elif is_valid:  # Otherwise it is disputed, and can still be withdrawn.
        for halted in market.pool() if is_decided_by_people(market.event) else [market]:
            close_for_payout(state, halted)
    code = check_final(market, resolution.price)
    if code is Code.OK and is_valid:
        make_final(state, market, resolution.price)
    elif code is Code.MARKET_SWEEPING:
        state.timers.set(FINALITY, number, state.stamp_ns + 1)
    else:
        resolution_record.set_disputed(state, market, 0, resolution.evidence)


def is_decided_by_people(event: Event) -> bool:
    """Return whether proposals that no resolver has attested divide all of an exclusive event.

    Resolvers end no market before its time, so the venue disputes their winner until all close.
    """
    total = event.price_sum
    for market in event.markets if event.is_exclusive else []:
        resolution = market.resolution
        if resolution is not None and len(resolution.attestations) == 0:
            total += resolution.price
    return event.is_exclusive and total == PRICE_SCALE


def is_elimination(state: State, market: Market) -> bool:
    """Return whether an outcome loses while others trade. No dispute about them changes that."""
    resolution = market.resolution
    assert resolution is not None
    if state.rules_version < since.ELIMINATIONS or resolution.price != 0:
        return False
    if state.rules_version >= since.RESULTS_CAN_BE_WITHDRAWN and has_proposed_winner(market.event):
        return False  # Its rivals are halted by the same result, which counts only as a whole.
    return market.event.is_exclusive and has_trading_rival(market)


def names_winner(market: Market, price: i64) -> bool:
    """Return whether a price means that a market has won its exclusive event."""
    return market.event.is_exclusive and price == PRICE_SCALE


def check_final(market: Market, price: i64) -> Code:
    """Check that a market can be settled at a price now."""
    if market.state != terms.CLOSED:
        return Code.MARKET_STATE_INVALID
    if price > PRICE_SCALE:
        return Code.RESOLUTION_PRICE_OUT_OF_RANGE
    if names_winner(market, price):
        return check_winner(market.event, market)
    return check_settlement(market, price, terms.RESOLVED)


def is_agreed(market: Market, price: i64) -> bool:
    """Return whether the other outcomes of an exclusive event leave room for exactly this price.

    None of them may be disputed, because its result is unknown. If all have a proposal, they must
    add up to 1 USDC.
    """
    event = market.event
    if not event.is_exclusive:
        return True
    total = event.price_sum + price
    is_open = False
    for other in event.markets:
        if other is market or other.is_settled:
            continue
        resolution = other.resolution
        if resolution is None or resolution.stage == terms.ATTESTING:
            is_open = True
        elif resolution.stage == terms.DISPUTED:
            return False
        else:
            total += resolution.price
    return total == PRICE_SCALE or (is_open and total < PRICE_SCALE)


def make_final(state: State, market: Market, price: i64) -> None:
    """Settle a market, or the event that it has won."""
    if names_winner(market, price):
        settle_event(state, market.event, market)
    else:
        settle_now(state, market, price, terms.RESOLVED)
