"""Cancels a client's orders when its connection is gone, or when its dead man's switch runs out."""

from typing import Final

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import limits, since, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.engine.accounts.sessions import drop_handover, watch_disconnect
from quorumbook.node.engine.records.session import Handover, Session
from quorumbook.node.engine.records.timer import DEAD_MANS_SWITCH
from quorumbook.node.engine.risk.order_purge import (
    fire_dead_mans_switch,
    handed_over,
    others_with_scope,
    purge_session,
)
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.state import State

NANOSECONDS_PER_MILLISECOND: Final = 1_000_000
NOTICE_MS: Final = 20_000
"""Enough to notice a dead connection, also with an election. A session that lasts longer lives."""


def set_dead_mans_switch(state: State, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Set the time at which all orders of the account are cancelled; 0 turns it off.

    The client must renew it before that time.
    """
    number = read_i64_le(frame, offset + layout.ACCOUNT) & 0xFFFFFFFF
    due_ns = read_i64_le(frame, offset + layout.DEADLINE_SET_DEADLINE)
    least_ms: i64 = state.limits[limits.DEADLINE_MS]
    if due_ns != 0 and due_ns < state.stamp_ns + least_ms * NANOSECONDS_PER_MILLISECOND:
        return Code.DEADLINE_INVALID
    account = state.account(number)
    if account is None:
        return Code.UNKNOWN_ACCOUNT
    restrictions = state.restrictions_of_account(account)
    if 0 < restrictions.switch_due_ns <= state.stamp_ns:
        # The old time has passed and its timer is late: run it first.
        fire_dead_mans_switch(state, number)
    state.timers.set(DEAD_MANS_SWITCH, number, due_ns)
    restrictions.switch_due_ns = due_ns
    result.value = due_ns
    return Code.OK


def set_cancel_on_disconnect(state: State, session: Session, frame: bytes, offset: i64) -> Code:
    """Set which orders to cancel when the session's client disconnects.

    Either none, those of its key, or those of its account. An account's orders are cancelled only
    for a key of its own; a key's orders include those for its owner's subaccounts.
    """
    word = read_i64_le(frame, offset + layout.ACCOUNT)
    scope = (word >> 32) & 0xFFFFFFFF
    key = session.key
    if scope == terms.SCOPE_ACCOUNT:
        if key.role != terms.TRADER:
            return Code.NOT_PERMITTED
        if key.agent is not None:
            return Code.AGENT_ACTION_NOT_ALLOWED
        if word & 0xFFFFFFFF != key.account:
            return Code.SCOPE_INVALID
    elif scope > terms.SCOPE_KEY:
        return Code.SCOPE_INVALID
    state.touch(session.page)
    watch_disconnect(state, session, scope)
    if scope != 0 and state.rules_version >= since.SESSIONS_TAKE_OVER_ORDERS:
        take_over(state, session)
    return Code.OK


def take_over(state: State, session: Session) -> None:
    """Let a session cover the orders from now on, in place of silent ones with the same scope.

    So a bot that restarts keeps its new orders when its old session is found to be gone.
    """
    grace_ms: i64 = state.limits[limits.DISCONNECT_MS]
    until_ns = state.stamp_ns + (2 * grace_ms + NOTICE_MS) * NANOSECONDS_PER_MILLISECOND
    for other in others_with_scope(state, session):
        state.work_done += 1
        if handed_over(state, other) == 0:
            drop_handover(state, other)
            handover = Handover(other.number, other.next_sequence, state.next_watermark(), until_ns)
            state.registers.handovers.put(other.number, handover)


def handle_disconnect(state: State, frame: bytes, offset: i64) -> Code:
    """Cancel the orders of a session whose client has disconnected.

    Nothing happens if it has sent a command since. This happens once: orders that the account
    enters later come from another session.
    """
    number = read_i64_le(frame, offset + layout.SESSION_GONE_SESSION) & 0xFFFFFFFF
    session = state.sessions.get(number)
    if session is None:
        return Code.UNKNOWN_SESSION
    if session.next_sequence != read_i64_le(frame, offset + layout.SESSION_GONE_NEXT_SEQUENCE):
        return Code.SEQUENCE_GAP
    if not session.is_disconnected:
        purge_session(state, session)
        state.touch(session.page)
        session.last_used_ns = -session.last_used_ns
    return Code.OK
