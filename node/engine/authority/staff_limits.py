"""Appoints market staff, and bounds what their results and their makers can cost.

A false result can move all collateral of its pool, whichever outcome it is about. So a pool counts
against the limit with all of it: when staff give a result, and again when that becomes final,
because the other outcomes trade meanwhile. Each elimination and the winner count anew: the same
collateral may belong to other people by then. A correction counts once in any 24 hours.
"""

from typing import Final

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import limits, records, since, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.identifiers import NAME_SIZE, PUBLIC_KEY_SIZE
from quorumbook.node.domain.units import MAX_SUPPLY, NANOSECONDS_PER_SECOND
from quorumbook.node.engine.accounts import keys
from quorumbook.node.engine.records.market import Market, has_proposed_winner
from quorumbook.node.engine.records.staff import StaffAct, StaffName
from quorumbook.node.engine.risk.kill_switch import stops_for_venue
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.state import State

SAME_ACT_NS: Final[i64] = 60 * NANOSECONDS_PER_SECOND
"""Within this time, one person's commands of one kind for one event count as one act."""
DEFAULT_WINDOW_SECONDS: Final[i64] = 3_600
"""What results of staff wait where operators resolve at once. Somebody must be able to object."""


def check_appointment(state: State, frame: bytes, offset: i64) -> Code:
    """Check that the key of a STAFF_APPOINT is new, and that it has a name."""
    start = offset + layout.STAFF_APPOINT_PUBLIC_KEY
    if frame[start : start + PUBLIC_KEY_SIZE] in state.keys_by_public:
        return Code.KEY_EXISTS
    return Code.NAME_INVALID if frame[offset + layout.STAFF_APPOINT_NAME] == 0 else Code.OK


def appoint(state: State, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Give a named person's key the role STAFF; `result` is the key's number."""
    code = check_appointment(state, frame, offset)
    if code is Code.OK:
        start = offset + layout.STAFF_APPOINT_PUBLIC_KEY
        result.value = keys.grant(state, terms.STAFF, 0, frame[start : start + PUBLIC_KEY_SIZE])
        start = offset + layout.STAFF_APPOINT_NAME
        state.staff.add_name(StaffName(result.value, frame[start : start + NAME_SIZE]))
    return code


def set_limits(state: State, frame: bytes, offset: i64) -> Code:
    """Set what staff may decide, and give to the maker, in any 24 hours."""
    collateral = read_i64_le(frame, offset + layout.STAFF_LIMITS_SET_COLLATERAL)
    budget = read_i64_le(frame, offset + layout.STAFF_LIMITS_SET_MAKER_BUDGET)
    if min(collateral, budget) < 0 or max(collateral, budget) > MAX_SUPPLY:
        return Code.AMOUNT_OUT_OF_RANGE
    state.staff.touch()
    state.staff.collateral = collateral
    state.staff.maker_budget = budget
    return Code.OK


def is_for_operators(state: State, key_number: i64) -> bool:
    """Return whether the key with this number, if any, is an operator's or a stopper's."""
    key = state.key(key_number)
    return key is not None and stops_for_venue(key)


def least_window(state: State) -> i64:
    """Return the seconds that every result of staff waits."""
    seconds: i64 = state.limits[limits.CHALLENGE_SECONDS]
    return seconds if seconds > 0 else DEFAULT_WINDOW_SECONDS


def is_venue_held(state: State) -> bool:
    """Return whether the whole venue is halted or stopped. A failover only makes it post-only."""
    return state.venue_stop is not None or state.venue_pause.level > terms.PAUSE_POST_ONLY


def is_with_operators(state: State, market: Market) -> bool:
    """Return whether operators have halted, stopped or paused a market, or deal with its result."""
    own = state.staff.markets[market.number]
    if is_for_operators(state, own.halted_by) or market.kill_switch is not None:
        return True
    if is_venue_held(state):
        return True
    for pause in (market.pause, market.event.pause):
        if pause is not None and pause.level != terms.NO_PAUSE:
            return True
    resolution = market.resolution
    return resolution is not None and (resolution.held_by != 0 or own.key == 0)


def counted_now(state: State, first: Market) -> i64:
    """Return the collateral with which the pool of this first market still counts."""
    own = state.staff.markets[first.number]
    return own.counted if state.staff.decided.covers(own.counted_at, state.stamp_ns) else 0


def collateral_of_pool(first: Market) -> i64:
    """Return the micro-USDC that the shares of a pool will be paid."""
    return first.event.collateral if first.event.is_exclusive else first.collateral


def fits_limit(state: State, firsts: list[Market], *, is_new: bool) -> bool:
    """Return whether a new or waiting result fits, in the pools of these first markets."""
    total = state.staff.decided.total(state.stamp_ns)
    has_money = False
    for first in firsts:
        collateral = collateral_of_pool(first)
        has_money = has_money or collateral > 0
        counted: i64 = 0 if is_new and counts_anew(first) else counted_now(state, first)
        total += max(0, collateral - counted)
    return total <= state.staff.collateral or not has_money


def count_pool(state: State, first: Market) -> None:
    """Let a pool count against the limit for 24 hours from now."""
    staff, own = state.staff, state.staff.markets[first.number]
    before = counted_now(state, first)
    staff.touch()
    state.touch(own.page)
    if before > 0:
        staff.decided.take_back(own.counted_at, before)
    own.counted = max(before, collateral_of_pool(first))
    own.counted_at = state.stamp_ns
    staff.decided.add(state.stamp_ns, own.counted)


def counts_anew(first: Market) -> bool:
    """Return whether an exclusive event can have got new holders since its last result.

    It can have traded and closed since then, unless that result, a winner or a void, has closed it.
    """
    return first.event.is_exclusive and not has_proposed_winner(first.event)


def begin_result(state: State, first: Market) -> None:
    """Let a pool count anew, unless this corrects it. What it has counted stays in the total."""
    if counts_anew(first):
        own = state.staff.markets[first.number]
        state.touch(own.page)
        own.counted = 0


def name_deciders(state: State, market: Market, key: i64, second_key: i64) -> None:
    """Store which two people have given a market of staff its result; 0 stands for operators."""
    own = state.staff.markets.get(market.number)
    if own is not None:
        state.touch(own.page)
        own.key = key
        own.second_key = second_key


def admit_payout(state: State, market: Market) -> bool:
    """Count a result of staff whose window has ended; return False if it may not become final.

    So stopping a stolen key, the market or the whole venue also stops the results that wait.
    A price above 0 decides about every outcome of an exclusive event, so stopping any will do.
    """
    own = state.staff.markets.get(market.number)
    if own is None or own.key == 0:
        return True
    for number in (own.key, own.second_key):
        key = state.key(number)
        if key is None or not key.counts_for_quorum:
            return False
    resolution = market.resolution
    assert resolution is not None
    is_alone = resolution.price == 0
    if state.rules_version >= since.RESULTS_CAN_BE_WITHDRAWN and has_proposed_winner(market.event):
        is_alone = False  # This 0 is a part of that result, and would decide it.
    for decided in [market] if is_alone else market.pool():
        if not decided.is_settled and is_with_operators(state, decided):
            return False
    if not fits_limit(state, [market.first_of_pool()], is_new=False):
        return False
    count_pool(state, market.first_of_pool())
    return True


def record_act(state: State, kind: i64, event: i64, market: i64, key: i64, second_key: i64) -> None:
    """Keep who has done what, and forget the oldest act if there are too many."""
    staff = state.staff
    last = staff.act_table.get(staff.act_count)
    if isinstance(last, StaffAct) and second_key == 0 and state.stamp_ns - last.at_ns < SAME_ACT_NS:
        is_same_command = last.command == kind and last.event == event
        if is_same_command and last.key == key and last.second_key == 0 and market != 0:
            state.touch(last.page)
            last.count = min(last.count + 1, 0x7FFFFFFF)
            last.market = market if last.market == market else 0
            return
    staff.touch()
    staff.act_count += 1
    act = StaffAct(staff.act_count, state.stamp_ns, state.log_index)
    act.command = kind
    act.event = event
    act.market = market
    act.key = key
    act.second_key = second_key
    act.page = staff.act_table.put(act.number, act)
    if act.number > records.MOST_STAFF_ACTS:
        staff.act_table.drop(act.number - records.MOST_STAFF_ACTS)
