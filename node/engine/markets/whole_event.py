"""Closes all markets of an event, or proposes all their results, with one command.

Such a command is one vote, and changes every market or none. It names the markets that its sender
has seen, so a vote that waits cannot reach others. Its work grows in line with the event's markets.
"""

from __future__ import annotations

from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.event_results import WINNERS_SIZE, void_prices, winner_places
from quorumbook.node.domain.identifiers import EVIDENCE_SIZE
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND, PRICE_SCALE
from quorumbook.node.engine.markets import resolution_record
from quorumbook.node.engine.markets.lifecycle import close_now
from quorumbook.node.engine.markets.market_terms import challenge_seconds
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.market import Event, Market
from quorumbook.node.engine.records.resolution import Resolution
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.state import State


def unsettled_markets(event: Event) -> list[Market]:
    """Return the markets of an event that have no final price, the lowest number first."""
    return [market for market in event.markets if not market.is_settled]


def check_close(state: State, frame: bytes, offset: i64) -> Code:
    """Check that the event of an EVENT_CLOSE has got no market that its sender does not know."""
    number = i32_at(frame, offset + layout.EVENT_CLOSE_EVENT)
    event = state.event(number)
    if event is None:
        return state.no_event(number, Code.EVENT_SETTLED)
    markets = unsettled_markets(event)
    if len(markets) == 0:
        return Code.EVENT_SETTLED
    is_known = markets[-1].number <= i32_at(frame, offset + layout.EVENT_CLOSE_LAST_MARKET)
    return Code.OK if is_known else Code.EVENT_CHANGED


def close_event(state: State, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """End trading in every market of an event; `result` is how many were not closed yet."""
    code = check_close(state, frame, offset)
    if code is not Code.OK:
        return code
    event = state.event(i32_at(frame, offset + layout.EVENT_CLOSE_EVENT))
    assert event is not None
    for market in event.markets:
        if market.is_alive:
            close_now(state, market)
            result.value += 1
    return Code.OK


def check_proposal(state: State, frame: bytes, offset: i64) -> Code:
    """Check that each market of an EVENT_PROPOSE can still get its result."""
    number = i32_at(frame, offset + layout.EVENT_PROPOSE_EVENT)
    event = state.event(number)
    if event is None:
        return state.no_event(number, Code.EVENT_SETTLED)
    markets = unsettled_markets(event)
    if len(markets) == 0:
        return Code.EVENT_SETTLED
    # Numbers rise and settled markets stay so. Therefore these two fields identify the whole list.
    if markets[-1].number != i32_at(frame, offset + layout.EVENT_PROPOSE_LAST_MARKET):
        return Code.EVENT_CHANGED
    if len(markets) != i32_at(frame, offset + layout.EVENT_PROPOSE_UNSETTLED):
        return Code.EVENT_CHANGED
    for market in markets:
        if market.state != terms.CLOSED:
            return Code.MARKET_STATE_INVALID
        if market.resolution is not None and market.resolution.is_over(state.window_time_ns()):
            return Code.RESOLUTION_PENDING
    return check_results(event, markets, frame, offset)


def check_results(event: Event, markets: list[Market], frame: bytes, offset: i64) -> Code:
    """Check that the event can pay the results of an EVENT_PROPOSE."""
    winners = winners_in(frame, offset)
    voids = i32_at(frame, offset + layout.EVENT_PROPOSE_VOIDS)
    if voids == 1 and len(winners) == 0:
        return Code.OK if any(market.is_named for market in markets) else Code.OUTCOME_UNNAMED
    if voids != 0 or (len(winners) > 0 and winners[-1] >= len(markets)):
        return Code.WINNER_INVALID
    if not event.is_exclusive:
        return Code.OK
    if len(winners) != 1:
        return Code.WINNER_INVALID
    if event.price_sum != 0:
        return Code.RESOLUTION_SUM_INVALID
    return Code.OK if markets[winners[0]].is_named else Code.OUTCOME_UNNAMED


def winners_in(frame: bytes, offset: i64) -> list[int]:
    """Return the places of the winners among the unsettled markets."""
    start = offset + layout.EVENT_PROPOSE_WINNERS
    return winner_places(frame[start : start + WINNERS_SIZE])


def propose_event(state: State, key: Key, frame: bytes, offset: i64) -> Code:
    """Propose a result for every market of an event, whatever is proposed or disputed so far."""
    code = check_proposal(state, frame, offset)
    if code is not Code.OK:
        return code
    event = state.event(i32_at(frame, offset + layout.EVENT_PROPOSE_EVENT))
    assert event is not None
    markets = unsettled_markets(event)
    start = offset + layout.EVENT_PROPOSE_EVIDENCE
    evidence = frame[start : start + EVIDENCE_SIZE]
    voids = i32_at(frame, offset + layout.EVENT_PROPOSE_VOIDS) == 1
    prices = [0] * len(markets)
    for place in winners_in(frame, offset):
        prices[place] = PRICE_SCALE
    if voids:
        are_named = [market.is_named for market in markets]
        prices = void_prices(event.is_exclusive, event.price_sum, are_named)
    results: list[tuple[Market, int]] = []
    for place, market in enumerate(markets):
        if not event.is_exclusive:
            propose_together(state, key, [(market, prices[place])], evidence)
        # The winner settles the other outcomes, so they need a proposal only to replace one.
        elif voids or prices[place] != 0 or proposal_of(market) is not None:
            results.append((market, prices[place]))
    if event.is_exclusive:
        propose_together(state, key, results, evidence)
    return Code.OK


def proposal_of(market: Market) -> Resolution | None:
    """Return a market's resolution if a price is proposed or disputed."""
    resolution = market.resolution
    return None if resolution is None or resolution.stage == terms.ATTESTING else resolution


def propose_together(
    state: State, key: Key, results: list[tuple[Market, int]], evidence: bytes
) -> None:
    """Propose prices for markets of one pool, which are final at the same time.

    No window is shortened, and any new price starts a full one.
    """
    final_at = state.window_time_ns()
    is_new = False
    for market, price in results:
        old = proposal_of(market)
        is_new = is_new or old is None or old.price != price
        if old is not None:
            final_at = max(final_at, old.final_at)
    if is_new:
        window_ns = challenge_seconds(state, results[0][0].pool()) * NANOSECONDS_PER_SECOND
        final_at = max(final_at, state.window_time_ns() + window_ns)
    for market, price in results:
        replace_proposal(state, key, market, price, evidence, final_at)


def replace_proposal(
    state: State, key: Key, market: Market, price: i64, evidence: bytes, final_at: i64
) -> None:
    """Propose a price. Once it overrules a dispute, a decision or resolvers, they have no say."""
    old = proposal_of(market)
    if old is not None and old.stage == terms.DISPUTED:
        resolution_record.hold(state, market, key.number)
    elif old is not None and old.price == price:
        if old.final_at == final_at:
            return
        evidence = old.evidence  # Only its window changes.
    elif old is not None and (old.round > 0 or len(old.attestations) > 0):
        resolution_record.hold(state, market, key.number)
        resolution_record.set_disputed(state, market, key.number, evidence)
    resolution_record.resolution_of(state, market).final_at = final_at
    resolution_record.set_proposal(state, market, price, evidence)
