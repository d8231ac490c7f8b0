"""Cancels the orders of a key whose heartbeats stop.

A heartbeat only moves a deadline, so it costs the same however many orders rest. A broker places
the orders of several programs with one key. It tells them apart by a tag: the digits of an order's
expiry below a millisecond.

Such a tag needs no field in an order, and no index that every order would pay for. The dead man's
switch would not do, because it covers a whole account.
"""

from typing import Final

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import limits, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND
from quorumbook.node.engine.accounts.cancel_on_disconnect import NANOSECONDS_PER_MILLISECOND
from quorumbook.node.engine.records.account import (
    PASSED_PER_ITEM,
    Account,
)
from quorumbook.node.engine.records.background_job import CLOSE_MISSED, BackgroundJob
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.order import Order, heartbeat_number
from quorumbook.node.engine.records.position import Position
from quorumbook.node.engine.records.restrictions import Heartbeat, Heartbeats
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.records.timer import HEARTBEAT_CHECK
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.order_removal import close
from quorumbook.node.engine.state.state import State

LONGEST_TIMEOUT_NS: Final[i64] = 3_600 * NANOSECONDS_PER_SECOND
MOST_PER_ACCOUNT: Final = 1_024
MOST_PER_KEY: Final = 256


def keep_alive(state: State, key: Key, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Set a deadline; `result` is its time, and `filled` is 1 if the last one was still running."""
    account = state.account(i32_at(frame, offset + layout.ACCOUNT))
    tag = i32_at(frame, offset + layout.KEEP_ALIVE_TAG)
    timeout_ns = read_i64_le(frame, offset + layout.KEEP_ALIVE_TIMEOUT)
    unless_running = read_i64_le(frame, offset + layout.KEEP_ALIVE_UNLESS_RUNNING)
    if unless_running < 0 or unless_running > 1 or not is_valid(state, key, tag, timeout_ns):
        return Code.DEADLINE_INVALID
    if account is None:
        return Code.UNKNOWN_ACCOUNT
    heartbeats = heartbeats_of(state, account)
    number = heartbeat_number(key, tag)
    if number not in heartbeats.by_number and not has_room(heartbeats, number):
        return Code.TOO_MANY_KEYS
    state.touch(heartbeats)
    beat = heartbeats.by_number.setdefault(number, Heartbeat(number))
    if 0 < beat.due_ns <= state.stamp_ns:  # Its timer is late.
        check_heartbeats(state, account.number)
    result.filled = 1 if beat.due_ns != 0 else 0
    if beat.due_ns != 0 and unless_running != 0:
        timeout_ns = beat.due_ns - state.stamp_ns
    if timeout_ns == 0:
        beat.due_ns = 0
        heartbeats.drop_if_unused(beat)
    else:
        beat.due_ns = state.stamp_ns + timeout_ns
        check_by(state, account, beat.due_ns)
    result.value = beat.due_ns
    return Code.OK


def is_valid(state: State, key: Key, tag: i64, timeout_ns: i64) -> bool:
    """Check the fields. Traders' keys have no tags, or an agent could use up its owner's."""
    has_tags = key.role != terms.TRADER or key.approval is not None
    if tag < 0 or tag >= layout.ORDER_TAGS or (tag != 0 and not has_tags):
        return False
    least_ns = state.limits[limits.DEADLINE_MS] * NANOSECONDS_PER_MILLISECOND
    if tag != 0:  # The broker has promised a time to its clients.
        least_ns = NANOSECONDS_PER_SECOND
    return timeout_ns == 0 or least_ns <= timeout_ns <= LONGEST_TIMEOUT_NS


def has_room(heartbeats: Heartbeats, number: i64) -> bool:
    """Return whether a new heartbeat fits. One broker cannot take the places of all others."""
    of_key: i64 = 0
    for beat in heartbeats.by_number.values():
        if beat.number & 0xFFFFFFFF == number & 0xFFFFFFFF:
            of_key += 1
    return of_key < MOST_PER_KEY and len(heartbeats.by_number) < MOST_PER_ACCOUNT


def heartbeats_of(state: State, account: Account) -> Heartbeats:
    """Return an account's heartbeats; create their page if there is none."""
    restrictions = state.restrictions_of_account(account)
    if restrictions.heartbeats is None:
        restrictions.heartbeats = Heartbeats(account.number)
    return restrictions.heartbeats


def check_by(state: State, account: Account, due_ns: i64) -> None:
    """Make sure that the account's one timer runs no later than at this time."""
    timer = state.timers.get(HEARTBEAT_CHECK, account.number)
    if timer is None or due_ns < timer.due_ns:
        state.timers.set(HEARTBEAT_CHECK, account.number, due_ns)


def count_check(state: State, number: i64) -> i64:
    """Return how much of a log entry's budget the timer of an account uses."""
    account = state.account(number)
    assert account is not None
    count: i64 = len(heartbeats_of(state, account).by_number)
    return 1 + (count + account.waiting_count) // PASSED_PER_ITEM  # Rounds down.


def check_heartbeats(state: State, number: i64) -> None:
    """Mark the orders of an account's missed heartbeats as pending cancels."""
    account = state.account(number)
    assert account is not None
    heartbeats = heartbeats_of(state, account)
    missed: list[Heartbeat] = []
    newest_job: i64 = 0
    for beat in heartbeats.by_number.values():
        newest_job = max(newest_job, beat.job)
        if beat.due_ns > state.stamp_ns:
            check_by(state, account, beat.due_ns)
        elif beat.due_ns != 0:
            missed.append(beat)
    if len(missed) == 0:
        return
    # However many heartbeats are missed, an account has at most two jobs.
    job = state.jobs.waiting(newest_job) or state.jobs.add(CLOSE_MISSED, number, 0)
    state.touch(job.page)
    job.cursor = len(account.position_list)
    state.touch(heartbeats)
    for beat in missed:
        beat.due_ns = 0
        beat.watermark = state.next_watermark()
        beat.job = job.number
    for waiting in state.delays.of_account(account):
        if waiting.reason == 0 and waiting.order.has_missed(heartbeats, state.stamp_ns):
            state.touch(waiting.page)
            waiting.reason = terms.CLOSE_BY_DEADLINE  # It still takes what it can.


def process_missed(state: State, job: BackgroundJob, budget: i64) -> i64:
    """Close the orders of missed heartbeats; return the rest of the budget.

    It goes from the last position down, because one that moves meanwhile moves to an index that
    is still to come. Skipping an order or a position is one step, and closing an order is an item.
    """
    account = state.account(job.account)
    assert account is not None
    heartbeats = heartbeats_of(state, account)
    steps = budget * PASSED_PER_ITEM
    while job.cursor > 0 and account.order_count > 0:
        if job.cursor <= len(account.position_list):
            position = account.position_list[job.cursor - 1]
            steps = close_in_position(state, job, heartbeats, position, steps)
        if steps <= 0:
            return 0
        job.cursor -= 1
        job.market = 0
        steps -= 1
    state.touch(heartbeats)
    for beat in list(heartbeats.by_number.values()):
        steps -= 1
        if beat.job == job.number:
            beat.job = 0
            beat.watermark = 0
            heartbeats.drop_if_unused(beat)
    return max(1, steps // PASSED_PER_ITEM)  # Rounds down.


def close_in_position(
    state: State, job: BackgroundJob, heartbeats: Heartbeats, position: Position, steps: i64
) -> i64:
    """Continue with a position's bids and then its asks; return the remaining steps."""
    if job.market >= 0:
        first = resume_at(state, position, job.market, True)
        steps = close_from(state, job, heartbeats, first, steps)
        if steps <= 0:
            return 0
        job.market = -1
    return close_from(state, job, heartbeats, resume_at(state, position, -job.market, False), steps)


def resume_at(state: State, position: Position, order_id: i64, is_bid: bool) -> Order | None:
    """Return the oldest order on one side of a position that has at least this id."""
    order = state.orders.get(order_id)
    if order is not None and order.position is position and order.is_bid == is_bid:
        return order
    return (position.bids if is_bid else position.asks).behind(order_id)


def close_from(
    state: State, job: BackgroundJob, heartbeats: Heartbeats, order: Order | None, steps: i64
) -> i64:
    """Go through one side from `order` on, and note in the job how far that has got."""
    while order is not None and order.id < job.until:
        job.market = order.id if order.is_bid else -order.id
        if steps <= 0:
            return 0
        newer = order.newer
        if order.has_missed(heartbeats, state.stamp_ns):
            close(state, order, terms.CLOSE_BY_DEADLINE)
            steps -= PASSED_PER_ITEM
        else:
            steps -= 1
        order = newer
    return steps
