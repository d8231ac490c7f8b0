"""Checks and executes the commands that change several markets of an event in one step.

Each is one vote. Its check runs with every vote, so nobody confirms what would be rejected.
"""

from typing import Final

from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import since, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.event_steps import parts_of
from quorumbook.node.engine.authority import result_votes
from quorumbook.node.engine.authority.result_votes import frame_of
from quorumbook.node.engine.markets import (
    clarifications,
    known_results,
    opening,
    outcomes,
    partial_results,
    whole_event,
    withdrawn_results,
)
from quorumbook.node.engine.markets.lifecycle import keep_halted, name_halter, takes_halt_over
from quorumbook.node.engine.markets.whole_event import Deciders
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.state import State

KINDS: Final = (
    layout.EVENT_CLOSE,
    layout.EVENT_PROPOSE,
    layout.MARKETS_PROPOSE,
    layout.EVENT_CLARIFY,
    layout.EVENT_REOPEN,
    layout.EVENT_TIMES,
    layout.OUTCOME_ADD,
    layout.RESULTS_WITHDRAW,
    layout.EVENT_STEP,
)


def check(state: State, kind: i64, body: bytes) -> Code:
    """Return whether a command of one of the `KINDS`, or an EVENT_HALT, can be executed now."""
    parts = parts_of(kind, body)
    for its_kind, its_body in parts:
        code = _check_part(state, its_kind, frame_of(its_body))
        if code is not Code.OK:
            return code
    return Code.OK if kind != layout.EVENT_STEP or _is_step(state, parts) else Code.STEP_INVALID


def _check_part(state: State, kind: i64, frame: bytes) -> Code:
    if kind == layout.EVENT_CLOSE:
        return whole_event.check_close(state, frame, 0)
    if kind == layout.EVENT_PROPOSE:
        return whole_event.check_proposal(state, frame, 0)
    if kind == layout.MARKETS_PROPOSE:
        return partial_results.check_results(state, frame, 0)
    if kind == layout.RESULTS_WITHDRAW:
        return withdrawn_results.check_withdrawal(state, frame, 0)
    if kind == layout.EVENT_CLARIFY:
        return clarifications.check_note(state, frame, 0)
    if kind == layout.EVENT_REOPEN:
        return opening.check_reopening(state, frame, 0)
    if kind == layout.EVENT_TIMES:
        return whole_event.check_times(state, frame, 0)
    if kind == layout.EVENT_HALT:
        return _check_halt(state, frame)
    return outcomes.check_addition(state, frame, 0)


def _check_halt(state: State, frame: bytes) -> Code:
    number = i32_at(frame, layout.EVENT_HALT_EVENT)
    if state.event(number) is None:
        return state.no_event(number, Code.EVENT_SETTLED)
    is_of_all = i32_at(frame, layout.EVENT_HALT_MARKET) == 0
    is_found = is_of_all or len(known_results.halted_by(state, frame, 0)) > 0
    return Code.OK if is_found else Code.MARKET_STATE_INVALID


def _is_step(state: State, parts: list[tuple[int, bytes]]) -> bool:
    """Return whether no part can change the check of another, and any halt belongs to a result."""
    kinds = [kind for kind, _ in parts]
    if layout.EVENT_HALT in kinds and not any(result_votes.is_result(kind) for kind in kinds):
        return False
    for place, (kind, body) in enumerate(parts):
        for earlier_kind, earlier_body in parts[:place]:
            if i32_at(body, 0) == i32_at(earlier_body, 0):
                if kind == layout.EVENT_HALT and earlier_kind == layout.EVENT_HALT:
                    return False
                if not _can_share_event(state, kind, body):
                    return False
                if not _can_share_event(state, earlier_kind, earlier_body):
                    return False
                earlier = result_votes.results_in(state, earlier_kind, earlier_body)
                if any(number in earlier for number in result_votes.results_in(state, kind, body)):
                    return False
    return len(parts) > 0


def _can_share_event(state: State, kind: int, body: bytes) -> bool:
    event = state.event(i32_at(body, 0))
    assert event is not None
    return not event.is_exclusive and (kind == layout.MARKETS_PROPOSE or kind == layout.EVENT_HALT)


def execute(
    state: State, kind: i64, deciders: Deciders, body: bytes, result: CommandResult
) -> Code:
    """Check a command as `check` does, and change all its markets or none."""
    code = check(state, kind, body)
    if code is not Code.OK:
        return code
    if state.rules_version >= since.SIGNATURES_END_BY_MARKET:
        prices = result_votes.results_in(state, kind, body)
        result_votes.end_votes(state, result_votes.signatures_about(state, prices), deciders.key)
    for its_kind, its_body in parts_of(kind, body):
        _execute_part(state, its_kind, deciders, frame_of(its_body), result)
    if kind == layout.EVENT_HALT:
        # An operator's halt also stops the results of staff. As part of a result, it leaves them.
        for market in known_results.halted_by(state, frame_of(body), 0):
            if market.state == terms.HALTED and takes_halt_over(state, market, deciders.key):
                name_halter(state, market, deciders.key)
    return Code.OK


def _execute_part(
    state: State, kind: i64, deciders: Deciders, frame: bytes, result: CommandResult
) -> None:
    if kind == layout.EVENT_CLOSE:
        whole_event.close_event(state, frame, 0, result)
    elif kind == layout.EVENT_PROPOSE:
        whole_event.propose_event(state, deciders, frame, 0)
    elif kind == layout.MARKETS_PROPOSE:
        partial_results.propose_results(state, deciders, frame, 0)
    elif kind == layout.RESULTS_WITHDRAW:
        withdrawn_results.withdraw_results(state, deciders.key, frame, 0)
    elif kind == layout.EVENT_CLARIFY:
        clarifications.clarify(state, deciders.key, frame, 0)
    elif kind == layout.EVENT_REOPEN:
        opening.reopen_event(state, frame, 0, result)
    elif kind == layout.EVENT_TIMES:
        whole_event.move_times(state, frame, 0)
    elif kind == layout.EVENT_HALT:
        for market in known_results.halted_by(state, frame, 0):
            keep_halted(state, market, deciders.key)
    else:
        outcomes.add_outcome(state, frame, 0)
