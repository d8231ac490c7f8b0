"""Checks and executes the commands that change several markets of an event in one step.

Each is one vote. Its check runs with every vote, so nobody confirms what would be rejected.
"""

from __future__ import annotations

from typing import Final

from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain.codes import Code
from quorumbook.node.engine.markets import (
    clarifications,
    opening,
    outcomes,
    partial_results,
    whole_event,
)
from quorumbook.node.engine.markets.whole_event import Deciders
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
)


def check(state: State, kind: i64, frame: bytes, offset: i64) -> Code:
    """Return whether a command of one of the `KINDS` can be executed now."""
    if kind == layout.EVENT_CLOSE:
        return whole_event.check_close(state, frame, offset)
    if kind == layout.EVENT_PROPOSE:
        return whole_event.check_proposal(state, frame, offset)
    if kind == layout.MARKETS_PROPOSE:
        return partial_results.check_results(state, frame, offset)
    if kind == layout.EVENT_CLARIFY:
        return clarifications.check_note(state, frame, offset)
    if kind == layout.EVENT_REOPEN:
        return opening.check_reopening(state, frame, offset)
    if kind == layout.EVENT_TIMES:
        return whole_event.check_times(state, frame, offset)
    return outcomes.check_addition(state, frame, offset)


def execute(
    state: State, kind: i64, deciders: Deciders, frame: bytes, offset: i64, result: CommandResult
) -> Code:
    """Check a command of one of the `KINDS`, and change all its markets or none."""
    code = check(state, kind, frame, offset)
    if code is not Code.OK:
        return code
    if kind == layout.EVENT_CLOSE:
        whole_event.close_event(state, frame, offset, result)
    elif kind == layout.EVENT_PROPOSE:
        whole_event.propose_event(state, deciders, frame, offset)
    elif kind == layout.MARKETS_PROPOSE:
        partial_results.propose_results(state, deciders, frame, offset)
    elif kind == layout.EVENT_CLARIFY:
        clarifications.clarify(state, deciders.key, frame, offset)
    elif kind == layout.EVENT_REOPEN:
        opening.reopen_event(state, frame, offset, result)
    elif kind == layout.EVENT_TIMES:
        whole_event.move_times(state, frame, offset)
    else:
        outcomes.add_outcome(state, frame, offset)
    return Code.OK
