"""Runs background jobs: mass work that is done in slices, at the end of each log entry.

The oldest job goes first, and gets what timers have left of the entry's budget.
"""

from mypy_extensions import i64

from quorumbook.node.domain import since
from quorumbook.node.domain.terms import (
    CLOSE_BY_GAME,
    CLOSE_BY_GRID,
    CLOSE_BY_HALT,
    CLOSE_BY_MARKET,
    CLOSE_BY_MARKET_STOP,
    HALTED,
    IOC,
    PAUSE_ACCOUNT,
)
from quorumbook.node.engine.accounts.ended_approvals import return_cash_of
from quorumbook.node.engine.accounts.heartbeats import process_missed
from quorumbook.node.engine.authority.protection import process_granted_keys
from quorumbook.node.engine.markets.archiving import schedule_archiving
from quorumbook.node.engine.markets.auction import process_auction
from quorumbook.node.engine.markets.payouts import pay_out
from quorumbook.node.engine.matching.order_groups import process_group
from quorumbook.node.engine.orders.cancel_all import is_to_be_cancelled, process_cancelled
from quorumbook.node.engine.orders.delay_end import close_waiting_in
from quorumbook.node.engine.parlays.results import pass_result_on
from quorumbook.node.engine.records.account import PASSED_PER_ITEM, Account
from quorumbook.node.engine.records.background_job import (
    ANSWER_EXITS,
    CANCEL_ACCOUNT,
    CANCEL_AT_GAME_START,
    CANCEL_PAUSED,
    CANCEL_POSITION,
    CLOSE_GROUP,
    CLOSE_MARKET,
    CLOSE_MISSED,
    EXIT_VAULT,
    PURGE_ACCOUNT,
    PURGE_KEY,
    REDEEM_MARKET,
    REGRID_MARKET,
    REVOKE_GRANTED,
    STOP_MARKET,
    UNCROSS_MARKET,
    BackgroundJob,
)
from quorumbook.node.engine.records.market import Event, Market
from quorumbook.node.engine.records.order_book import NO_ASK, NO_BID
from quorumbook.node.engine.records.position import Position
from quorumbook.node.engine.risk.kill_switch import finish_closing
from quorumbook.node.engine.risk.order_purge import close_older, close_purged, process_key_purge
from quorumbook.node.engine.risk.trading_pauses import cancel_flagged, process_paused_orders
from quorumbook.node.engine.settlement.exits import process_exit, process_old_exits
from quorumbook.node.engine.settlement.position_changes import is_far_behind
from quorumbook.node.engine.state.invariants import require
from quorumbook.node.engine.state.order_removal import close
from quorumbook.node.engine.state.state import State


def run_jobs(state: State, budget: i64) -> i64:
    """Work through the queue of background jobs; return the rest of the entry's budget."""
    while budget > 0 and has_runnable_job(state):
        job = state.jobs.first()
        assert job is not None
        if job.kind == REDEEM_MARKET and is_far_behind(state):
            state.jobs.put_behind(job)
            budget -= 1
            continue
        state.touch(job.page)
        if job.until == 0:
            job.until = state.next_watermark()
        budget = run_job(state, job, budget)
        if budget > 0:
            finish(state, job)
            budget -= 1  # Also one that had nothing to do: of these there may be very many.
    return budget


def finish(state: State, job: BackgroundJob) -> None:
    """Remove a finished job from the queue."""
    state.jobs.drop_first()
    if job.kind == PURGE_KEY:
        return_cash_of(state, state.key(job.account))
    if job.kind >= PURGE_ACCOUNT:
        finish_closing(state, job)
    elif is_of_market(job.kind):
        market = state.market_or_parlay(job.market)
        assert market is not None
        state.touch(market.page)
        market.jobs -= 1
        if job.kind == REDEEM_MARKET and state.next_rules >= since.ARCHIVED_MARKETS:
            schedule_archiving(state, market)


def is_of_market(kind: i64) -> bool:
    """Return whether a market counts jobs of this kind and waits for them."""
    if kind == UNCROSS_MARKET:
        return True
    return kind == CLOSE_MARKET or kind == REDEEM_MARKET or kind == REGRID_MARKET


def has_runnable_job(state: State) -> bool:
    """Return whether the next log entry will run a job.

    Payouts wait while too many batches are unconfirmed on the chain; no other job waits for
    payouts.
    """
    queue = state.jobs
    waiting = queue.tail - queue.head
    return waiting > queue.payouts or (waiting > 0 and not is_far_behind(state))


def run_job(state: State, job: BackgroundJob, budget: i64) -> i64:
    """Process up to `budget` items of the job.

    Return the rest of the budget; 0 means that there is more to do.
    """
    account = account_of_job(state, job)
    if account is not None:
        return process_account(state, job, account, budget)
    if job.kind == REVOKE_GRANTED:
        return process_granted_keys(state, job, budget)
    if job.kind == CLOSE_MISSED:
        return process_missed(state, job, budget)
    if job.kind == ANSWER_EXITS:
        return process_old_exits(state, job, budget)
    if job.kind == EXIT_VAULT:
        return process_exit(state, job, budget)
    if job.kind >= PURGE_ACCOUNT:
        return process_kill_switch(state, job, budget)
    if job.kind == CANCEL_PAUSED:
        return process_paused_orders(state, job, budget)
    if job.kind == CLOSE_GROUP:
        return process_group(state, job, budget)
    market = state.market_or_parlay(job.market)
    require(market is not None, "a sweep names no market")
    assert market is not None
    if job.kind == CANCEL_POSITION:
        account = state.account(job.account)
        assert account is not None
        # Jobs run in order: the one that deletes positions comes later.
        return process_market_of_account(state, job, account.positions[job.market], budget)
    return process_market(state, job, market, budget)


def process_market_of_account(
    state: State, job: BackgroundJob, position: Position, budget: i64
) -> i64:
    """Close the account's cancelled orders in one market; return the rest of the budget."""
    budget = process_cancelled(state, position, job.until, budget)
    if budget > 0 and is_to_be_cancelled(position):
        state.jobs.add(job.kind, job.account, job.market)
    return budget


def process_market(state: State, job: BackgroundJob, market: Market, budget: i64) -> i64:
    """Process up to `budget` items of a job on a whole market; return the rest of the budget."""
    if job.kind == CLOSE_MARKET:
        reason: i64 = CLOSE_BY_HALT if market.state == HALTED else CLOSE_BY_MARKET
        return process_book(state, market, reason, close_waiting_in(state, market, budget))
    if job.kind == CANCEL_AT_GAME_START:
        return process_game_start(state, job, market, budget)
    if job.kind == UNCROSS_MARKET:
        return process_auction(state, job, market, budget)
    if job.kind == REGRID_MARKET:
        return process_price_grid(state, job, market, budget)
    return pass_result_on(state, market, process_positions(state, market, budget))


def account_of_job(state: State, job: BackgroundJob) -> Account | None:
    """Return the account whose positions a job goes through, or None for other kinds of jobs."""
    if job.kind == CANCEL_ACCOUNT or job.kind == PURGE_ACCOUNT:
        return state.account(job.account)
    if job.kind == CANCEL_PAUSED and job.account == PAUSE_ACCOUNT:
        return state.account(job.market)
    return None


def process_account(state: State, job: BackgroundJob, account: Account, budget: i64) -> i64:
    """Close the pending cancels of an account, position by position; return the rest of the budget.

    It goes from the last list index down, so a position that moves meanwhile moves to an index that
    is still to come. Positions without anything to close cost almost nothing, because there may be
    very many.
    """
    passed: i64 = 0
    while job.cursor > 0 and budget > 0 and account.order_count > 0:
        place = job.cursor - 1
        if place < len(account.position_list):
            position = account.position_list[place]
            left = process_position(state, job, position, budget)
            if left == 0:
                return 0
            if left == budget:
                passed += 1
            else:
                budget = left - 1
        job.cursor = place
        if passed == PASSED_PER_ITEM:
            passed = 0
            budget -= 1
    return budget


def process_position(state: State, job: BackgroundJob, position: Position, budget: i64) -> i64:
    """Close the pending cancels of a job in one position.

    Return the rest of the budget, 0 if there may be more.
    """
    if job.kind == CANCEL_ACCOUNT:
        return process_cancelled(state, position, job.until, budget)
    if job.kind == PURGE_ACCOUNT:
        return close_purged(state, position, job.until, budget)
    return cancel_flagged(state, job, position, budget)


def process_kill_switch(state: State, job: BackgroundJob, budget: i64) -> i64:
    """Close the open orders of a market, a venue or a key whose kill switch is active."""
    if job.kind == PURGE_KEY:
        return process_key_purge(state, job, budget)
    last: i64 = job.market if job.kind == STOP_MARKET else len(state.markets) - 1
    if job.kind == STOP_MARKET:
        job.cursor = last - 1
    while job.cursor < last and budget > 0:
        market = state.market_after(job.cursor)
        if market is None or market.number > last:  # The remaining ones are archived.
            return budget
        budget = process_book(state, market, CLOSE_BY_MARKET_STOP, budget)
        if budget == 0:
            return 0
        job.cursor = market.number
        budget -= 1
    return budget


def process_book(state: State, market: Market, reason: i64, budget: i64) -> i64:
    """Close a market's open orders, from the best prices outwards.

    Return the rest of the budget.
    """
    book = market.book
    while budget > 0 and market.order_count > 0:
        side = book.bids if book.bids.best != NO_BID else book.asks
        level = side.level(side.best)
        require(level is not None and level.head is not None, "an order count without orders")
        assert level is not None
        order = level.head
        assert order is not None
        close(state, order, reason)
        budget -= 1
    return budget


def process_game_start(state: State, job: BackgroundJob, market: Market, budget: i64) -> i64:
    """Cancel the orders that were open when the game started; return the rest of the budget.

    A closed market has no times. The job that closes it then cancels all remaining orders.
    """
    times = market.times
    while times is not None and budget > 0 and job.cursor < len(market.positions):
        position = market.positions[job.cursor]
        budget = close_older(state, position, times.watermark, CLOSE_BY_GAME, budget)
        if budget == 0:
            return 0
        job.cursor += 1
        budget -= 1
    return budget


def process_price_grid(state: State, job: BackgroundJob, market: Market, budget: i64) -> i64:
    """Cancel open orders with invalid prices, from the lowest price up.

    A price that stays valid counts as one item. So does that of an auction's market orders.
    """
    bids = market.book.bids
    asks = market.book.asks
    while budget > 0:
        lowest_bid = bids.occupied_above(job.cursor)
        price = min(lowest_bid, asks.occupied_above(job.cursor))
        if price == NO_ASK:
            break
        budget -= 1
        if market.is_on_grid(price):
            job.cursor = price
            continue
        level = bids.level(price) if price == lowest_bid else asks.level(price)
        require(level is not None and level.head is not None, "an occupied price without orders")
        assert level is not None
        oldest = level.head
        assert oldest is not None
        if oldest.time_in_force == IOC:
            job.cursor = price
            continue
        close(state, oldest, CLOSE_BY_GRID)
    return budget


def is_paid_out(event: Event) -> bool:
    """Return whether an event has no positions left. Its last market is paid out last."""
    count: i64 = len(event.markets)
    if event.settled != count:
        return False
    while event.paid_out < count:
        if len(event.markets[count - 1 - event.paid_out].positions) > 0:
            return False
        event.paid_out += 1
    return True


def process_positions(state: State, market: Market, budget: i64) -> i64:
    """Pay out the positions of a resolved market and delete them."""
    while budget > 0 and len(market.positions) > 0:
        position = market.positions.pop()
        if position.yes_free > 0 or position.no_free > 0:
            pay_out(state, position)
        state.drop_position(position)
        budget -= 1
    if len(market.positions) == 0:
        require(market.collateral == 0, "a redeemed market kept collateral")
        if is_paid_out(market.event):
            require(market.event.collateral == 0, "a redeemed event kept collateral")
    return budget
