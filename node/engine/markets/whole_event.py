"""Closes all markets of an event, moves their times or proposes their results, with one command.

Such a command is one vote, and changes every market or none. It names the markets that its sender
has seen, so a vote that waits cannot reach others. Its work grows in line with the event's markets.
"""

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import since, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.event_results import WINNERS_SIZE, winner_places
from quorumbook.node.domain.identifiers import EVIDENCE_SIZE
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND
from quorumbook.node.engine.authority import staff_limits
from quorumbook.node.engine.authority.result_votes import proposed_prices, unsettled_markets
from quorumbook.node.engine.markets import resolution_record, trading_hours
from quorumbook.node.engine.markets.lifecycle import close_now, stop_for_result
from quorumbook.node.engine.markets.market_terms import challenge_seconds
from quorumbook.node.engine.markets.resolution_record import proposal_of
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.market import Event, Market, has_proposed_winner
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.state import State


class Deciders:
    """Who has decided on a command: operators, or a member of staff and a second person."""

    def __init__(self, key: i64, second_key: i64) -> None:
        """Name the operator who has sent it last and 0, or first the member of staff."""
        self.key: i64 = key
        self.second_key: i64 = second_key
        self.are_staff: bool = second_key != 0


def check_close(state: State, frame: bytes, offset: i64) -> Code:
    """Check that an EVENT_CLOSE or EVENT_TIMES covers no market that its sender does not know."""
    number = i32_at(frame, offset + layout.EVENT_CLOSE_EVENT)
    event = state.event(number)
    if event is None:
        return state.no_event(number, Code.EVENT_SETTLED)
    markets = unsettled_markets(event)
    if len(markets) == 0:
        return Code.EVENT_SETTLED
    is_known = markets[-1].number <= i32_at(frame, offset + layout.EVENT_CLOSE_LAST_MARKET)
    return Code.OK if is_known else Code.EVENT_CHANGED


def alive_markets(state: State, frame: bytes, offset: i64) -> list[Market]:
    """Return the markets that have not closed, in the event that a checked command begins with."""
    event = state.event(i32_at(frame, offset + layout.COMMAND_BODY))
    assert event is not None
    return [market for market in event.markets if market.is_alive]


def close_event(state: State, frame: bytes, offset: i64, result: CommandResult) -> None:
    """End trading in every market of an event; `result` is how many were not closed yet."""
    for market in alive_markets(state, frame, offset):
        close_now(state, market)
        result.value += 1


def opening_time(market: Market) -> i64:
    """Return when a market opens by itself, or 0."""
    return 0 if market.times is None else market.times.opens_at


def check_times(state: State, frame: bytes, offset: i64) -> Code:
    """Check that each market of an EVENT_TIMES that has not closed can get the new times."""
    code = check_close(state, frame, offset)
    if code is not Code.OK:
        return code
    closes_at = read_i64_le(frame, offset + layout.EVENT_TIMES_CLOSES_AT)
    starts_at = read_i64_le(frame, offset + layout.EVENT_TIMES_STARTS_AT)
    markets = alive_markets(state, frame, offset)
    for market in markets:
        code = trading_hours.check_new_times(
            state, market, opening_time(market), closes_at, starts_at
        )
        if code is not Code.OK:
            return code
    return Code.OK if len(markets) > 0 else Code.MARKET_STATE_INVALID


def move_times(state: State, frame: bytes, offset: i64) -> None:
    """Give every market of an event that has not closed another close and another start."""
    closes_at = read_i64_le(frame, offset + layout.EVENT_TIMES_CLOSES_AT)
    starts_at = read_i64_le(frame, offset + layout.EVENT_TIMES_STARTS_AT)
    for market in alive_markets(state, frame, offset):
        trading_hours.change_times(state, market, opening_time(market), closes_at, starts_at)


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
        if market.resolution is not None and market.resolution.is_over(state.window_time_ns()):
            return Code.RESOLUTION_PENDING
    return check_results(state, event, markets, frame, offset)


def check_results(
    state: State, event: Event, markets: list[Market], frame: bytes, offset: i64
) -> Code:
    """Check that the event can pay the results of an EVENT_PROPOSE."""
    winners = winners_in(frame, offset)
    voids = i32_at(frame, offset + layout.EVENT_PROPOSE_VOIDS)
    if voids == 1 and len(winners) == 0:
        return Code.OK if any(market.is_named for market in markets) else Code.OUTCOME_UNNAMED
    if len(winners) > 0 and winners[-1] >= len(markets):
        return Code.WINNER_INVALID
    if voids == 1 and event.is_exclusive and state.rules_version >= since.VOIDS_LEAVE_OUT_LOSERS:
        is_paid = any(price > 0 for price in proposed_prices(event, markets, frame, offset))
        return Code.OK if is_paid else Code.WINNER_INVALID
    if voids != 0:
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


def propose_event(state: State, deciders: Deciders, frame: bytes, offset: i64) -> None:
    """Stop an event and propose all its results, whatever is proposed or disputed so far."""
    event = state.event(i32_at(frame, offset + layout.EVENT_PROPOSE_EVENT))
    assert event is not None
    if deciders.are_staff and event.is_exclusive:
        staff_limits.begin_result(state, event.markets[0])
    if state.rules_version >= since.VOIDS_LEAVE_OUT_LOSERS:
        mark_eliminations(state, event)
    for market in alive_markets(state, frame, offset):
        stop_for_result(state, market, deciders.key)
    markets = unsettled_markets(event)
    start = offset + layout.EVENT_PROPOSE_EVIDENCE
    evidence = frame[start : start + EVIDENCE_SIZE]
    voids = i32_at(frame, offset + layout.EVENT_PROPOSE_VOIDS) == 1
    prices = proposed_prices(event, markets, frame, offset)
    results: list[tuple[Market, int]] = []
    for place, market in enumerate(markets):
        if not event.is_exclusive:
            propose_together(state, deciders, [(market, prices[place])], evidence)
        # The winner settles the other outcomes, so they need a proposal only to replace one.
        elif voids or prices[place] != 0 or proposal_of(market) is not None:
            results.append((market, prices[place]))
    if event.is_exclusive:
        propose_together(state, deciders, results, evidence)


def mark_eliminations(state: State, event: Event) -> None:
    """Mark the eliminations of rules 9, which a winner would make look like any other 0."""
    if not event.is_exclusive or has_proposed_winner(event):
        return
    for market in event.markets:
        proposal = proposal_of(market)
        if proposal is not None and market.state == terms.HALTED:
            state.touch(proposal.page)
            proposal.is_elimination = True


def propose_together(
    state: State, deciders: Deciders, results: list[tuple[Market, int]], evidence: bytes
) -> None:
    """Propose prices for markets of one pool, which are final at the same time.

    No window is shortened. Any new price starts a full one, and so does every result of staff.
    """
    final_at = state.window_time_ns()
    is_new = deciders.are_staff
    for market, price in results:
        old = proposal_of(market)
        is_new = is_new or old is None or old.price != price
        if old is not None:
            final_at = max(final_at, old.final_at)
    seconds = challenge_seconds(state, results[0][0].pool())
    if deciders.are_staff:
        seconds = max(seconds, staff_limits.least_window(state))
        staff_limits.count_pool(state, results[0][0].first_of_pool())
    if is_new:
        final_at = max(final_at, state.window_time_ns() + seconds * NANOSECONDS_PER_SECOND)
    for market, price in results:
        if deciders.are_staff:
            staff_limits.name_deciders(state, market, deciders.key, deciders.second_key)
            resolution_record.resolution_of(state, market).final_at = final_at
            resolution_record.set_proposal(state, market, price, evidence)
        else:
            staff_limits.name_deciders(state, market, 0, 0)
            replace_proposal(state, deciders.key, market, price, evidence, final_at)


def replace_proposal(
    state: State, key: i64, market: Market, price: i64, evidence: bytes, final_at: i64
) -> None:
    """Propose a price. Once it overrules a dispute, a decision or resolvers, they have no say."""
    old = proposal_of(market)
    if old is not None and old.stage == terms.DISPUTED:
        resolution_record.hold(state, market, key)
    elif old is not None and old.price == price:
        if old.final_at == final_at:
            return
        evidence = old.evidence  # Only its window changes.
    elif old is not None and (old.round > 0 or len(old.attestations) > 0):
        resolution_record.hold(state, market, key)
        resolution_record.set_disputed(state, market, key, evidence)
    resolution_record.resolution_of(state, market).final_at = final_at
    resolution_record.set_proposal(state, market, price, evidence)
