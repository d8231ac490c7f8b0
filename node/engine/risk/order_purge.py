"""Cancels all orders of an account, key or session: marks them at once, removes them later."""

from mypy_extensions import i64

from quorumbook.node.domain import rights, terms
from quorumbook.node.engine.records.account import PASSED_PER_ITEM, Account
from quorumbook.node.engine.records.background_job import PURGE_ACCOUNT, PURGE_KEY, BackgroundJob
from quorumbook.node.engine.records.position import Position
from quorumbook.node.engine.records.restrictions import Restrictions
from quorumbook.node.engine.records.session import Handover, Key, Session
from quorumbook.node.engine.state.invariants import require
from quorumbook.node.engine.state.order_removal import close
from quorumbook.node.engine.state.state import State


def purge_account(state: State, account: Account, reason: i64, below: i64 = 0) -> BackgroundJob:
    """Mark the account's orders as pending cancels; return the job that closes them.

    A queued job that has not begun covers these orders too.
    """
    mark_cancelled(state, state.restrictions_of_account(account), reason, below)
    job = state.jobs.waiting(account.purge_job)
    if job is None:
        job = state.jobs.add(PURGE_ACCOUNT, account.number, 0)
        account.purge_job = job.number
    state.touch(job.page)
    job.cursor = len(account.position_list)
    return job


def purge_key(state: State, key: Key, reason: i64, below: i64 = 0) -> BackgroundJob:
    """Mark the orders that the key has placed, for any account, as pending cancels."""
    mark_cancelled(state, state.restrictions_of_key(key), reason, below)
    return state.jobs.add(PURGE_KEY, key.number, 0)


def mark_cancelled(state: State, restrictions: Restrictions, reason: i64, below: i64) -> None:
    """Raise a watermark to `below`, or with 0 above all orders."""
    watermark = state.next_watermark() if below == 0 else below
    if watermark >= restrictions.watermark:
        state.touch(restrictions.page)
        restrictions.watermark = watermark
        restrictions.reason = reason


def handed_over(state: State, session: Session) -> i64:
    """Return the id from which a newer session covers the orders in place of this one, or 0."""
    handover = state.registers.handovers.get(session.number)
    if isinstance(handover, Handover) and handover.sequence == session.next_sequence:
        return handover.watermark if state.stamp_ns < handover.until_ns else 0
    return 0


def others_with_scope(state: State, session: Session) -> list[Session]:
    """Return the other connected sessions whose cancel on disconnect covers the same orders."""
    scope = session.on_disconnect
    keys = [session.key] if scope == terms.SCOPE_KEY else state.keys_of(session.key.account)
    return [
        other
        for key in keys
        for other in key.sessions
        if other is not session and other.on_disconnect == scope and not other.is_disconnected
    ]


def purge_session(state: State, session: Session) -> None:
    """Cancel the orders in a session's cancel-on-disconnect scope.

    The scope is none, its key's, or its account's orders. A key that has ended, or whose kill
    switch is active, no longer cancels orders of others.
    """
    key = session.key
    scope = session.on_disconnect
    below = handed_over(state, session)
    if below != 0 and len(others_with_scope(state, session)) == 0:
        below = 0  # Nobody else would cancel the newer orders.
    speaks = key.revoked == 0 and key.rights != rights.READ and not key.is_stopped()
    if scope == terms.SCOPE_ACCOUNT and speaks:
        account = state.account(key.account)
        assert account is not None
        if account.has_orders:
            purge_account(state, account, terms.CLOSE_BY_DISCONNECT, below)
    elif scope != 0 and (key.has_orders or key.approval_count > 0):
        purge_key(state, key, terms.CLOSE_BY_DISCONNECT, below)


def close_purged(state: State, position: Position, until: i64, budget: i64) -> i64:
    """Close a position's pending cancels of the whole account that have ids below `until`.

    Return the rest of the budget.
    """
    restrictions = state.restrictions_of_account(position.account)
    return close_older(
        state, position, min(restrictions.watermark, until), restrictions.reason, budget
    )


def close_older(state: State, position: Position, watermark: i64, reason: i64, budget: i64) -> i64:
    """Close the orders of a position with ids below a watermark; return the rest of the budget."""
    while budget > 0:
        order = position.oldest()
        if order is None or order.id >= watermark:
            break
        close(state, order, reason)
        budget -= 1
    return budget


def process_key_purge(state: State, job: BackgroundJob, budget: i64) -> i64:
    """Close the pending cancels of a key and its approvals; return the rest of the budget."""
    key = state.keys[job.account]
    if key is None:
        return budget  # Its last order was closed before, and the key was deleted.
    restrictions = state.restrictions_of_key(key)
    watermark = min(restrictions.watermark, job.until)
    budget = close_of_key(state, key, watermark, restrictions.reason, budget)
    if key.approval_count == 0:
        return budget
    # A broker can have a million approvals. The cursor is the last key that was looked at.
    passed: i64 = 0
    while budget > 0 and job.cursor < state.key_count:
        other = state.key(job.cursor + 1)
        approval = None if other is None else other.approval
        if approval is not None and approval.broker is key:
            budget = close_of_key(state, approval.key, watermark, restrictions.reason, budget)
            if budget == 0:
                return 0
        job.cursor += 1
        passed += 1
        if passed == PASSED_PER_ITEM:
            passed = 0
            budget -= 1
    return budget


def close_of_key(state: State, key: Key, watermark: i64, reason: i64, budget: i64) -> i64:
    """Close a key's orders with priorities below a watermark; return the rest of the budget."""
    while budget > 0:
        order = key.first_order
        if order is None or order.priority >= watermark:
            break
        close(state, order, reason)
        budget -= 1
    return budget


def fire_dead_mans_switch(state: State, number: i64) -> None:
    """Cancel the orders of an account whose client has not renewed its dead man's switch."""
    account = state.account(number)
    require(account is not None, "a deadline of no account")
    assert account is not None
    state.restrictions_of_account(account).switch_due_ns = 0
    if account.has_orders:
        purge_account(state, account, terms.CLOSE_BY_DEADLINE)
