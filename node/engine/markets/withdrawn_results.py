"""Takes back results that are not final, such as one that was given to the wrong event.

Nothing opens here. Somebody may have read the result, so ending the halt is a step of its own.
"""

from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.event_results import LISTED_SIZE, listed_markets
from quorumbook.node.domain.identifiers import EVIDENCE_SIZE
from quorumbook.node.engine.authority import staff_limits
from quorumbook.node.engine.authority.result_votes import markets_among
from quorumbook.node.engine.markets import resolution_record
from quorumbook.node.engine.markets.lifecycle import keep_halted
from quorumbook.node.engine.markets.resolution_record import proposal_of
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.market import Event, Market
from quorumbook.node.engine.settlement.position_changes import note_new_date, note_new_fallbacks
from quorumbook.node.engine.state.state import State


def _numbers(frame: bytes, offset: i64) -> list[int]:
    start = offset + layout.RESULTS_WITHDRAW_MARKETS
    return listed_markets(frame[start : start + LISTED_SIZE])


def withdrawn_markets(state: State, event: Event, frame: bytes, offset: i64) -> list[Market]:
    """Return the markets whose result a RESULTS_WITHDRAW deletes."""
    numbers = _numbers(frame, offset)
    markets = event.markets if len(numbers) == 0 else markets_among(state, event, numbers)
    return [market for market in markets if proposal_of(market) is not None]


def check_withdrawal(state: State, frame: bytes, offset: i64) -> Code:
    """Check that each market of a RESULTS_WITHDRAW has a result whose window is still open."""
    number = i32_at(frame, offset + layout.RESULTS_WITHDRAW_EVENT)
    event = state.event(number)
    if event is None:
        return state.no_event(number, Code.EVENT_SETTLED)
    withdrawn = withdrawn_markets(state, event, frame, offset)
    listed = len(_numbers(frame, offset))
    if len(withdrawn) == 0 or (listed > 0 and listed != len(withdrawn)):
        return Code.RESOLUTION_NOT_PROPOSED
    for market in withdrawn:
        if market.resolution is not None and market.resolution.is_over(state.window_time_ns()):
            return Code.RESOLUTION_PENDING
    if event.is_exclusive and listed > 0:
        # Half of a winner or a void would be paid, and would decide the rest.
        for market in event.markets:
            proposal = proposal_of(market)
            if proposal is not None and not proposal.is_elimination and market not in withdrawn:
                return Code.OUTCOMES_INVALID
    return Code.OK


def withdraw_results(state: State, by: i64, frame: bytes, offset: i64) -> None:
    """Execute a RESULTS_WITHDRAW that `check_withdrawal` has accepted, in the name of a key."""
    event = state.event(i32_at(frame, offset + layout.RESULTS_WITHDRAW_EVENT))
    assert event is not None
    start = offset + layout.RESULTS_WITHDRAW_EVIDENCE
    for market in withdrawn_markets(state, event, frame, offset):
        # Only the record remembers that resolvers or staff have lost their say in a closed market.
        is_held = market.state == terms.CLOSED and staff_limits.is_for_operators(state, by)
        delete_proposal(state, market, by, frame[start : start + EVIDENCE_SIZE], is_held)
        keep_halted(state, market, by)


def delete_proposal(state: State, market: Market, by: i64, evidence: bytes, is_held: bool) -> None:
    """Delete a result that is not final. If it `is_held`, only operators give the next one."""
    resolution = market.resolution
    assert resolution is not None
    if resolution.stage == terms.PROPOSED:  # Some followers know only a dispute as its end.
        resolution_record.set_disputed(state, market, by, evidence)
    if is_held:
        # Its round stays too, or anybody could send the resolvers' old attestations a second time.
        resolution_record.hold(state, market, by)
        resolution.clear_proposal()
    else:
        resolution_record.delete_resolution(state, market)
    staff_limits.name_deciders(state, market, 0, 0)
    state.touch(market.page)
    state.writer.resolution_withdrawn(market, by, evidence)
    note_new_fallbacks(state, market)
    if market.is_alive and (market.times is None or market.times.closes_at == 0):
        note_new_date(state, market)  # It may trade for ever again.
