"""Auctions: orders rest and may cross, until the market opens and they trade at one price.

A market has an auction before it opens for the first time and after a halt. When the auction ends,
a background job finds the price, and the best and oldest orders of both sides trade at it.

Orders of one account (since rules 2, of one owner) may not cross each other in an auction. Nothing
trades before the market opens, so two that cross would distort the price, only to be cancelled when
they meet.

Orders of an order group are refused: they may fill less than they say, and so could set the price
for almost nothing. The market waits only a limited time for cancelled orders to leave, or somebody
who keeps cancelling could keep it shut.
"""

from typing import Final

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import FILLS_PER_ORDER
from quorumbook.node.domain.terms import (
    AUCTION,
    CLOSE_BY_FILL_LIMIT,
    CLOSE_BY_SELF_TRADE,
)
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND
from quorumbook.node.engine.markets.auction_price import find_auction_price
from quorumbook.node.engine.markets.known_results import is_known
from quorumbook.node.engine.markets.lifecycle import set_market_state, start_job
from quorumbook.node.engine.matching.matching import (
    cancels_resting,
    cancels_taker,
    covers_owner,
    execute,
    moves_price,
)
from quorumbook.node.engine.records.account import Account, others_of_owner
from quorumbook.node.engine.records.background_job import (
    CANCEL_ACCOUNT,
    CANCEL_AT_GAME_START,
    CANCEL_PAUSED,
    CANCEL_POSITION,
    CLOSE_MISSED,
    PURGE_ACCOUNT,
    PURGE_KEY,
    REGRID_MARKET,
    STOP_VENUE,
    UNCROSS_MARKET,
    BackgroundJob,
)
from quorumbook.node.engine.records.market import Market
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.order_request import OrderRequest
from quorumbook.node.engine.records.position import Position
from quorumbook.node.engine.records.timer import AUCTION_START, OPENING
from quorumbook.node.engine.risk.own_orders import self_trade_mode
from quorumbook.node.engine.risk.trading_pauses import code_of_level, level_of_market
from quorumbook.node.engine.settlement.position_changes import is_far_behind
from quorumbook.node.engine.settlement.silence import are_settlers_silent
from quorumbook.node.engine.state.invariants import require
from quorumbook.node.engine.state.order_removal import close, close_expired, publish_level
from quorumbook.node.engine.state.state import State

NO_PRICE: Final = 0
"""The cursor of a job that has not found the auction price yet."""
NO_OPENING: Final = -1
"""The cursor of a job that only cancels the orders of groups, when an auction starts."""
_WAITS_MOST: Final = 1_000
"""How often an opening market waits for orders that have ended, and for how many log entries.

Otherwise a trader could always have such an order, and delay the opening for ever.
"""
_LOOKS_MOST: Final = 100
"""Number of queued jobs to search for one that may close the market's orders."""


def schedule_auction(state: State, frame: bytes, offset: i64) -> Code:
    """Begin the call phase of a new or halted market at a time of the log: 0 is now, -1 never."""
    number = read_i64_le(frame, offset + layout.AUCTION_CALL_MARKET) & 0xFFFFFFFF
    market = state.market(number)
    begins_at = read_i64_le(frame, offset + layout.AUCTION_CALL_BEGINS_AT)
    if market is None:
        return state.no_market(number, Code.MARKET_STATE_INVALID)
    if not can_be_called(market) or is_known(state, market):
        return Code.MARKET_STATE_INVALID
    if not market.is_named:
        return Code.OUTCOME_UNNAMED
    if begins_at == 0:
        start_auction(state, market)
        return Code.OK
    if begins_at < 0:
        begins_at = 0
    elif begins_at <= state.stamp_ns:
        return Code.TIMES_INVALID
    state.timers.set(AUCTION_START, market.number, begins_at)
    state.touch(market.page)
    state.writer.auction_scheduled(market, begins_at)
    return Code.OK


def start_auction_on_timer(state: State, number: i64) -> None:
    """Start the auction of a market at its time.

    A market that changed its state since has no such time.
    """
    market = state.market(number)
    assert market is not None
    # Otherwise its event has been decided meanwhile.
    if can_be_called(market) and not is_known(state, market):
        start_auction(state, market)


def start_auction(state: State, market: Market) -> None:
    """Start the auction of a market, and queue a job that cancels the orders of groups."""
    set_market_state(state, market, terms.AUCTION)
    if market.grouped is not None:
        start_job(state, market, UNCROSS_MARKET).cursor = NO_OPENING


def can_be_called(market: Market) -> bool:
    """Return whether the market may open. It may not with a result, or in a decided event."""
    if market.event.is_decided or market.resolution is not None:
        return False
    return market.state == terms.CREATED or market.state == terms.HALTED


def end_auction(state: State, market: Market) -> Code:
    """End the call phase of a market, unless nothing may trade: uncross it, and open it."""
    code = check_trading(state, market)
    if code is Code.OK:
        start_job(state, market, UNCROSS_MARKET).until = state.log_index + _WAITS_MOST
        set_market_state(state, market, terms.UNCROSSING)
    return code


def wait_to_open(state: State, market: Market) -> None:
    """Retry soon to end an auction that a pause or a kill switch keeps from ending."""
    state.timers.set(OPENING, market.number, state.stamp_ns + NANOSECONDS_PER_SECOND)


def check_trading(state: State, market: Market) -> Code:
    """Return what blocks all trading in a market, or OK."""
    if state.venue_stop is not None:
        return Code.VENUE_STOPPED
    if market.kill_switch is not None:
        return Code.MARKET_STOPPED
    if is_far_behind(state):
        return Code.SETTLEMENT_BEHIND
    if are_settlers_silent(state):
        return Code.SETTLERS_SILENT
    level = level_of_market(state, market)
    return Code.OK if level == terms.NO_PAUSE else code_of_level(level)


def process_auction(state: State, job: BackgroundJob, market: Market, budget: i64) -> i64:
    """Execute the auction of a market and open it.

    Return the rest of the budget, 0 if there is more to do.

    The price is determined once all orders that have ended are removed; it is then the job's
    cursor, and no order may leave any more: see `is_uncrossing`. A pause or kill switch of the
    whole market returns it to the auction until it ends.
    """
    if market.times is not None and market.times.are_over(state.stamp_ns):
        return 0  # It closes in a moment.
    budget = close_grouped(state, market, budget)
    if budget == 0:
        return 0
    if market.state != terms.UNCROSSING or job.cursor == NO_OPENING:
        return budget
    if job.cursor == NO_PRICE and may_wait(state, job):
        if others_wait(state, market):
            again = start_job(state, market, UNCROSS_MARKET)
            again.account = job.account + 1
            again.until = job.until
            return budget
        budget = 0 if is_anything_due(state) else close_expired(state, budget)
        if budget == 0:
            job.account += 1
            state.jobs.put_behind(job)
            return 0
    # A market that has traded everything opens. Its circuit breaker starts from the auction price.
    is_done = job.cursor != NO_PRICE and not market.book.is_crossed
    if not is_done and check_trading(state, market) is not Code.OK:
        set_market_state(state, market, terms.AUCTION)
        wait_to_open(state, market)
        return budget
    if job.cursor == NO_PRICE:
        budget = find_price(state, job, market, budget)
    budget = uncross(state, market, job.cursor, budget)
    budget = close_market_orders(state, market, budget)
    if budget > 0:
        open_uncrossed(state, market)
    return budget


def may_wait(state: State, job: BackgroundJob) -> bool:
    """Return whether a market that opens may still wait for others."""
    return job.account < _WAITS_MOST and state.log_index < job.until


def others_wait(state: State, market: Market) -> bool:
    """Return whether a queued job may still close orders of this market.

    Orders that have ended count in the auction price for as long as they are in the book.
    """
    queue = state.jobs
    if queue.tail - queue.head == queue.uncrossings + queue.payouts:
        return False
    number = queue.head + 1
    end = min(queue.tail, number + _LOOKS_MOST)
    while number < end:
        job = queue.get(number)
        assert job is not None
        if may_close(state, job, market):
            return True
        number += 1
    return end < queue.tail


def may_close(state: State, job: BackgroundJob, market: Market) -> bool:
    """Return whether a job may close open orders of a market in an auction."""
    kind = job.kind
    if kind == CANCEL_ACCOUNT or kind == PURGE_ACCOUNT:
        account = state.account(job.account)
        assert account is not None
        position = account.positions.get(market.number)
        return position is not None and position.has_dead(state.stamp_ns)
    if kind == CLOSE_MISSED:
        account = state.account(job.account)
        return account is not None and market.number in account.positions
    if kind == PURGE_KEY or kind == CANCEL_PAUSED or kind == STOP_VENUE:
        return True
    if kind == CANCEL_POSITION or kind == CANCEL_AT_GAME_START or kind == REGRID_MARKET:
        return job.market == market.number
    return False  # Of groups it has no orders; others pay out, or are of other markets.


def is_anything_due(state: State) -> bool:
    """Return whether more timers were due in this log entry than it could run."""
    timer = state.timers.first()
    return timer is not None and timer.due_ns <= state.stamp_ns


def find_price(state: State, job: BackgroundJob, market: Market, budget: i64) -> i64:
    """Find and publish the auction price if the book is crossed; return the rest of the budget."""
    found = find_auction_price(market, state.rules_version)
    if found is None:
        return budget
    job.cursor = found.price
    state.touch(market.page)
    state.writer.auction_priced(market, found.price, found.lots, found.imbalance)
    return max(0, budget - found.steps)


def close_grouped(state: State, market: Market, budget: i64) -> i64:
    """Cancel the orders of groups in a market with an auction; return the rest of the budget.

    Such an order may fill less than its size, which would distort the auction price.
    """
    if market.state != terms.AUCTION and market.state != terms.UNCROSSING:
        return budget
    while budget > 0 and market.grouped is not None:
        order = market.grouped.order
        assert order is not None
        close(state, order, terms.CLOSE_BY_ORDER_GROUP)
        budget -= 1
    return budget


def close_market_orders(state: State, market: Market, budget: i64) -> i64:
    """Cancel what the auction has left of its market orders; return the rest of the budget."""
    if budget > 0 and market.market_orders is not None:
        for order in market.market_orders.oldest(state.next_watermark(), budget):
            close(state, order, terms.CLOSE_BY_IMMEDIATE)
            budget -= 1
    return budget


def open_uncrossed(state: State, market: Market) -> None:
    """Open a market. Its circuit breaker starts from the auction price, if the auction has traded.

    Opening clears the window of recent prices.
    """
    watch = market.price_window
    has_traded = watch is not None and watch.span(state.stamp_ns, state.rules_version).low != 0
    set_market_state(state, market, terms.OPEN)
    if has_traded:
        update_reference_price(state, market, market.last_price)


def update_reference_price(state: State, market: Market, price: i64) -> None:
    """Use the auction price as the reference of the price band and the circuit breaker."""
    watch = market.price_window
    if watch is not None:
        state.touch(watch.page)
        watch.note(price, state.stamp_ns)


def uncross(state: State, market: Market, price: i64, budget: i64) -> i64:
    """Let the first orders of both sides trade at one price; return the rest of the budget."""
    bids = market.book.bids
    asks = market.book.asks
    while budget > 0 and bids.best >= price >= asks.best:
        level = bids.level(bids.best)
        assert level is not None
        bid = level.head
        level = asks.level(asks.best)
        assert level is not None
        ask = level.head
        assert bid is not None
        assert ask is not None
        budget -= 1
        if bid.priority < ask.priority:
            execute_auction_fill(state, market, price, bid, ask)
        else:
            execute_auction_fill(state, market, price, ask, bid)
    return budget


def execute_auction_fill(
    state: State, market: Market, price: i64, older: Order, newer: Order
) -> None:
    """Let two orders trade. Neither belongs to a group."""
    require(older.account is not newer.account, "an account's own orders cross in a call")
    lots = min(older.leaves, newer.leaves)
    level = market.book.side(older.is_bid).level(older.book_price)
    other = market.book.side(newer.is_bid).level(newer.book_price)
    assert level is not None
    assert other is not None
    level.lots -= lots
    other.lots -= lots
    execute(state, market, price, older, newer, lots, called=True)
    if moves_price(state, older.account, newer.account):
        update_reference_price(state, market, price)
    publish_level(state, market, level, older.is_bid)
    publish_level(state, market, other, newer.is_bid)


def prevent_self_trade_in_auction(state: State, order: Order) -> None:
    """Prevent an order from crossing others of its account or owner, oldest first.

    The order itself says how.
    """
    met: list[Order] = []
    market = order.position.market
    are_all = find_met(
        state, order.account, market, order.is_bid, order.book_price, met, order.spares_owner
    )
    for own in met:
        if order.match_end_reason != 0:
            return
        if own.is_inactive(state.stamp_ns):
            close(state, own, own.close_reason(state.stamp_ns))
            continue
        mode = self_trade_mode(state, order.entered_by, i64(order.self_trade), own)
        if cancels_resting(mode):
            close(state, own, CLOSE_BY_SELF_TRADE)
        if cancels_taker(mode):
            order.match_end_reason = CLOSE_BY_SELF_TRADE
    if order.match_end_reason == 0 and not are_all:
        order.match_end_reason = CLOSE_BY_FILL_LIMIT


def would_self_trade(
    state: State, account: Account, market: Market, leg: OrderRequest, leaving: list[Order]
) -> bool:
    """Return whether a leg of a quote would trade with its own account or owner.

    The answer is also yes if there are too many orders to check. Orders in `leaving` count as
    cancelled.
    """
    if market.state != AUCTION:
        return False
    met: list[Order] = []
    by_owner = covers_owner(state, account, leg.self_trade)
    are_all = find_met(state, account, market, leg.is_bid, leg.book_price, met, by_owner)
    return not are_all or any(
        own not in leaving and not own.is_inactive(state.stamp_ns) for own in met
    )


def close_inactive_orders(state: State, leg: Order) -> None:
    """Close the inactive orders that a leg entering an auction would meet."""
    met: list[Order] = []
    by_owner = covers_owner(state, leg.account, i64(leg.self_trade))
    market = leg.position.market
    find_met(state, leg.account, market, leg.is_bid, leg.book_price, met, by_owner)
    for own in met:
        close(state, own, own.close_reason(state.stamp_ns))


def find_met(
    state: State,
    account: Account,
    market: Market,
    is_bid: bool,
    price: i64,
    met: list[Order],
    by_owner: bool,
) -> bool:
    """Add the account's orders that one at this YES price crosses, oldest first.

    With `by_owner`, those of its owner's other accounts follow. This includes inactive orders,
    because a job may reach them only once the auction has its price. Each order that is checked
    counts against the fill limit, as in normal trading; return whether all could be checked.
    """
    most: i64 = state.limits[FILLS_PER_ORDER]
    touches = find_crossed(account.positions.get(market.number), is_bid, price, met, most)
    if by_owner:
        for other in others_of_owner(account):
            if touches < 0:
                break
            touches = find_crossed(other.positions.get(market.number), is_bid, price, met, touches)
            state.work_done += 1
    state.work_done += most - max(0, touches)
    return touches >= 0


def find_crossed(
    position: Position | None, is_bid: bool, price: i64, met: list[Order], touches: i64
) -> i64:
    """Add the orders of a position that one at this YES price crosses.

    Return how many more may be checked, or -1 if there were too many.
    """
    if position is None:
        return touches
    own = position.first_ask if is_bid else position.first_bid
    while own is not None:
        if touches == 0:
            return -1
        crosses = price >= own.book_price if is_bid else price <= own.book_price
        if crosses:
            met.append(own)
        touches -= 1
        own = own.newer
    return touches
