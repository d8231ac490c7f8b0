"""Cancels all orders of an account in a market, in an event or everywhere, on one side or on both.

A command closes a limited number of orders at once. The others are marked as pending cancel: they
trade no more, and a background job removes them. All checks come before the first change.
"""

from typing import Final

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import limits, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.engine.records.account import Account
from quorumbook.node.engine.records.background_job import CANCEL_ACCOUNT, CANCEL_POSITION
from quorumbook.node.engine.records.market import Event, Market
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.position import Position
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.records.staff import NO_MAKER
from quorumbook.node.engine.risk.order_purge import purge_key
from quorumbook.node.engine.risk.own_orders import is_limited_to_own, may_change
from quorumbook.node.engine.risk.trading_pauses import check_halt, check_pause
from quorumbook.node.engine.risk.work_quotas import has_used_work_quota
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.order_removal import close, is_uncrossing
from quorumbook.node.engine.state.state import State

PASSED_PER_ORDER: Final = 4
"""Positions or orders that may be skipped for the work of closing one order."""


def cancel_all(state: State, key: Key, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Cancel the account's orders in a scope; `filled` is the number of orders closed at once.

    Pauses within the scope do not block it: a cancel of everything is blocked only by a halt of the
    venue or the account, a cancel in an event also by a halt of the event. Since rules 4, an
    agent cancels only its own orders.
    """
    ids = read_i64_le(frame, offset + layout.ACCOUNT)
    scope = read_i64_le(frame, offset + layout.CANCEL_ALL_EVENT)
    side = (scope >> 32) & 0xFFFFFFFF
    market = (ids >> 32) & 0xFFFFFFFF
    event = scope & 0xFFFFFFFF
    account = state.account(ids & 0xFFFFFFFF)
    if account is None:
        return Code.UNKNOWN_ACCOUNT
    if side > terms.ASK:
        return Code.SIDE_INVALID
    if market != 0 and event != 0:
        return Code.SCOPE_INVALID
    code = check_scope(state, account, market, event)
    if code is not Code.OK:
        return code
    code = cancel_resting(state, key, account, market, event, side, result)
    if code is Code.OK and account.waiting_count > 0:
        cancel_remainders(state, key, account, market, event, side)
    return code


def cancel_remainders(
    state: State, key: Key, account: Account, market: i64, event: i64, side: i64
) -> None:
    """Keep the waiting orders in a scope from resting. They still take what they can."""
    for waiting in state.delays.of_account(account):
        is_meant = is_in_scope(waiting.order, market, event, side)
        if is_meant and waiting.reason == 0 and may_change(state, key, waiting.order):
            state.touch(waiting.page)
            waiting.reason = terms.CLOSE_BY_CANCEL_ALL


def cancel_resting(
    state: State,
    key: Key,
    account: Account,
    market: i64,
    event: i64,
    side: i64,
    result: CommandResult,
) -> Code:
    """Cancel the resting orders in a scope that was checked."""
    has_others = key.order_count < account.order_count or key.waiting_count < account.waiting_count
    if has_others and is_limited_to_own(state, key):
        return cancel_own_orders(state, key, account, market, event, side, result)
    if market != 0:
        return cancel_in_market(state, account, state.market_or_parlay(market), side, result)
    if event != 0:
        return cancel_in_event(state, account, state.event(event), side, result)
    return cancel_everywhere(state, account, side, result)


def check_scope(state: State, account: Account, market_number: i64, event_number: i64) -> Code:
    """Check that the scope exists or is archived, and that no halt covers it."""
    if market_number != 0:
        market = state.market_or_parlay(market_number)
        if market is None:
            return state.no_market(market_number, Code.OK)
        return check_pause(state, account, market, terms.PAUSE_HALTED)
    if event_number == 0:
        return check_halt(state, account, None)
    event = state.event(event_number)
    if event is None:
        return state.no_event(event_number, Code.OK)
    return check_halt(state, account, event)


def cancel_in_market(
    state: State, account: Account, market: Market | None, side: i64, result: CommandResult
) -> Code:
    """Close the account's orders in one market. An archived one is None."""
    position = None if market is None else account.positions.get(market.number)
    if position is not None:
        cancel_or_queue(state, position, side, result)
    return Code.OK


def cancel_makers_orders(state: State, markets: list[Market]) -> None:
    """Cancel the orders of the exchange's maker in markets for which its prices are out of date."""
    staff = state.staff
    account = None if staff.maker == NO_MAKER else state.accounts_by_address.get(staff.maker)
    closed = CommandResult()
    for market in markets:
        position = None if account is None else account.positions.get(market.number)
        if position is not None:
            cancel_or_queue(state, position, 0, closed)


def cancel_in_event(
    state: State, account: Account, event: Event | None, side: i64, result: CommandResult
) -> Code:
    """Close the account's orders in every market of an event. An archived one is None."""
    if event is None or count_on(account, side) == 0:
        return Code.OK
    if has_used_work_quota(state, account):
        result.value = 1  # It may succeed in the next log entry.
        return Code.RATE_EXCEEDED
    state.work_done += len(event.markets) // PASSED_PER_ORDER
    for market in event.markets:
        position = account.positions.get(market.number)
        if position is not None:
            cancel_or_queue(state, position, side, result)
    return Code.OK


def cancel_or_queue(state: State, position: Position, side: i64, result: CommandResult) -> None:
    """Close orders of one position up to the command's limit.

    The remainder become pending cancels.
    """
    cancel_side(state, position, side, result)
    if oldest_on(position, side) is None:
        return
    # While an order is below the last watermark, a job for it is queued and covers these orders
    # too.
    waits = is_to_be_cancelled(position)
    watermark = state.next_watermark()
    state.touch(position.page)
    if side != terms.ASK:
        position.bid_watermark = watermark
    if side != terms.BID:
        position.ask_watermark = watermark
    if not waits:
        state.jobs.add(CANCEL_POSITION, position.account.number, position.market.number)


def cancel_everywhere(state: State, account: Account, side: i64, result: CommandResult) -> Code:
    """Close orders in all markets of the account; the remainder become pending cancels."""
    if not has_used_work_quota(state, account):
        budget: i64 = state.limits[limits.CANCELS_PER_COMMAND]
        state.work_done += min(len(account.position_list), budget) // PASSED_PER_ORDER
        for position in account.position_list[:budget]:
            if result.filled >= budget or count_on(account, side) == 0:
                break
            cancel_side(state, position, side, result)
    if count_on(account, side) == 0:
        return Code.OK
    watermark = state.next_watermark()
    state.touch(account.page)
    if side != terms.ASK:
        account.bid_watermark = watermark
    if side != terms.BID:
        account.ask_watermark = watermark
    queue_cancel_job(state, account)
    return Code.OK


def queue_cancel_job(state: State, account: Account) -> None:
    """Queue a job for the account's pending cancels, unless one is queued that has not begun.

    However often the command is sent, an account has at most two such jobs, and other accounts wait
    behind them.
    """
    job = state.jobs.waiting(account.cancel_job)
    if job is None:
        job = state.jobs.add(CANCEL_ACCOUNT, account.number, 0)
        account.cancel_job = job.number
    state.touch(job.page)
    job.cursor = len(account.position_list)


def cancel_side(state: State, position: Position, side: i64, result: CommandResult) -> None:
    """Close the position's orders on one side, oldest first, within the command's limit.

    If the owner has used its work quota in this log entry, no order is closed at once: the job
    closes them. Orders in an auction that is trading are not closed either.
    """
    if is_uncrossing(state, position.market):
        return
    if has_used_work_quota(state, position.account):
        return
    budget: i64 = state.limits[limits.CANCELS_PER_COMMAND]
    while result.filled < budget:
        order = oldest_on(position, side)
        if order is None:
            break
        close(state, order, terms.CLOSE_BY_CANCEL_ALL)
        result.filled += 1
        state.work_done += 1


def count_on(account: Account, side: i64) -> i64:
    """Return how many orders rest on a side, 0 for both."""
    if side == terms.BID:
        return account.bid_count
    if side == terms.ASK:
        return account.order_count - account.bid_count
    return account.order_count


def oldest_on(position: Position, side: i64) -> Order | None:
    """Return the oldest resting order on a side, 0 for both."""
    if side == terms.BID:
        return position.first_bid
    if side == terms.ASK:
        return position.first_ask
    return position.oldest()


def process_cancelled(state: State, position: Position, until: i64, budget: i64) -> i64:
    """Close the position's cancelled orders with ids below `until`, oldest first.

    Return the rest of the budget.
    """
    while budget > 0:
        order = oldest_cancelled(position)
        if order is None or order.id >= until:
            break
        close(state, order, terms.CLOSE_BY_CANCEL_ALL)
        budget -= 1
    return budget


def oldest_cancelled(position: Position) -> Order | None:
    """Return the oldest order that is under its side's watermark."""
    bid = position.first_bid
    ask = position.first_ask
    if bid is not None and not bid.is_cancelled():
        bid = None
    if ask is None or not ask.is_cancelled():
        return bid
    return ask if bid is None or ask.id < bid.id else bid


def is_to_be_cancelled(position: Position) -> bool:
    """Return whether a job is queued for an order below the position's own watermarks.

    That job is queued again for orders cancelled meanwhile; a job for the whole account is not.
    """
    bid = position.first_bid
    ask = position.first_ask
    if bid is not None and bid.id < position.bid_watermark:
        return True
    return ask is not None and ask.id < position.ask_watermark


def cancel_own_orders(
    state: State,
    key: Key,
    account: Account,
    market: i64,
    event: i64,
    side: i64,
    result: CommandResult,
) -> Code:
    """Close the key's orders in a scope that was checked, oldest first; 0 stands for all.

    This is an agent's CANCEL_ALL in an account that also has orders of other keys. The watermarks
    of an account or a position would cover those too. Only the key's watermark spares them, and it
    has no scope. So if the orders in the scope cannot all be closed at once, the agent loses its
    other orders as well.
    """
    if has_used_work_quota(state, account):
        if market != 0 or event != 0 or side != 0:
            result.value = 1  # It may succeed in the next log entry.
            return Code.RATE_EXCEEDED
        cancel_later(state, key)
        return Code.OK
    state.work_done += key.order_count // PASSED_PER_ORDER
    budget: i64 = state.limits[limits.CANCELS_PER_COMMAND]
    order = key.first_order
    while order is not None:
        following = order.newer_of_key
        if is_in_scope(order, market, event, side):
            if result.filled < budget and not is_uncrossing(state, order.position.market):
                close(state, order, terms.CLOSE_BY_CANCEL_ALL)
                result.filled += 1
                state.work_done += 1
            elif not order.is_inactive(state.stamp_ns):
                cancel_later(state, key)
                break
        order = following
    return Code.OK


def is_in_scope(order: Order, market: i64, event: i64, side: i64) -> bool:
    """Return whether a CANCEL_ALL with these fields means an order."""
    place = order.position.market
    if (market != 0 and market != place.number) or (event != 0 and event != place.event.number):
        return False
    return side == 0 or order.is_bid == (side == terms.BID)


def cancel_later(state: State, key: Key) -> None:
    """Mark all orders of the key as pending cancels. A repeated command queues no second job."""
    last = key.last_order
    if last is not None and last.priority >= state.restrictions_of_key(key).watermark:
        purge_key(state, key, terms.CLOSE_BY_CANCEL_ALL)
