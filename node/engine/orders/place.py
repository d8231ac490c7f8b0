"""Places an order: checks it, locks its money, matches it, and rests what is left.

Checks run in the order of the codes. They change nothing in the state, but may
reduce the order to what it can have. Money and shares are checked last.
"""

from mypy_extensions import i16, i32, i64

from quorumbook.node.domain import limits, since, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.units import MAX_PRICE, MAX_SUPPLY, MIN_PRICE, PRICE_SCALE
from quorumbook.node.engine.markets.auction import prevent_self_trade_in_auction
from quorumbook.node.engine.matching.circuit_breaker import is_outside_band
from quorumbook.node.engine.matching.matching import (
    best_crossing,
    can_fill,
    can_spend,
    covers_owner,
    match,
    would_cross,
)
from quorumbook.node.engine.matching.order_groups import check_group, join_group
from quorumbook.node.engine.orders.delay_allocation import allocate, cannot_fill
from quorumbook.node.engine.orders.delay_start import check_wait, delay_of, start_wait
from quorumbook.node.engine.records.account import Account
from quorumbook.node.engine.records.market import Market
from quorumbook.node.engine.records.order import Order, is_tiny
from quorumbook.node.engine.records.order_request import KNOWN_FLAGS, OrderRequest
from quorumbook.node.engine.risk.kill_switch import kill_switch_of
from quorumbook.node.engine.risk.own_orders import is_limited_to_own
from quorumbook.node.engine.risk.pre_trade_checks import (
    cash_needed,
    check_risk,
    is_size,
    lacks_place,
    most_to_reduce,
    open_orders_allowed,
    room_in_limits,
)
from quorumbook.node.engine.risk.tiny_orders import tiny_orders_left
from quorumbook.node.engine.risk.trading_pauses import code_of_level, pause_level, wait_ns
from quorumbook.node.engine.state import ledger
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.invariants import require
from quorumbook.node.engine.state.order_removal import free_and_report, reserve_client_order_id
from quorumbook.node.engine.state.state import State


def place(state: State, request: OrderRequest, result: CommandResult) -> Code:
    """Place an order: lock its possible cost, match it, and rest or close the remainder.

    `result` is the order's id. If it is rejected during a pause that ends automatically, `result`
    is how long the pause lasts.
    """
    account = state.account(request.account)
    if account is None:
        return Code.UNKNOWN_ACCOUNT
    if kill_switch_of(state, account) is not None:
        return Code.ACCOUNT_STOPPED
    market = state.market(request.market)
    if market is None:
        return state.no_market(request.market, Code.MARKET_NOT_OPEN)
    code = check(state, request, account, market)
    if code is not Code.OK:
        result.value = wait_ns(state, account, market, code)
        return code
    if market.taker_delay is not None:
        delay_ns = delay_of(state, request, market)
        if delay_ns != 0:
            return place_later(state, request, account, market, delay_ns, result)
    order = make_order(state, request, account, market)
    result.value = order.id
    state.touch_backing(order)
    ledger.lock(order)
    result.filled = enter(state, order)
    return Code.OK


def place_later(
    state: State,
    request: OrderRequest,
    account: Account,
    market: Market,
    delay_ns: i64,
    result: CommandResult,
) -> Code:
    """Let a valid order wait, if its sender can tell that from an order that has not filled."""
    if request.flags & terms.MAY_WAIT == 0:
        result.filled = -delay_ns
        return Code.WOULD_CROSS
    until_ns = state.stamp_ns + delay_ns
    code = check_wait(state, request, account, until_ns)
    if code is not Code.OK:
        return code
    arrival = allocate(state, request, account, market)
    if cannot_fill(request, arrival):
        return Code.CANNOT_FILL
    order = make_order(state, request, account, market)
    start_wait(state, request, order, until_ns, arrival)
    result.value = order.id
    result.filled = -delay_ns
    return Code.OK


def check(state: State, request: OrderRequest, account: Account, market: Market) -> Code:
    """Return why the order cannot be entered, or OK."""
    request.is_cut = False
    request.is_sized = request.lots != 0
    if request.spend != 0 and request.lots == 0:
        most = most_to_buy(request, market)
        allowed: i64 = state.limits[limits.LOTS_PER_ORDER]
        request.lots = room_in_limits(request, account, market, min(most, allowed))
        request.is_cut = request.lots < most
    if not request.is_buy and sells_all_at_once(state, request, account, market):
        request.flags |= terms.REDUCE_ONLY  # So the market's minimum does not apply.
    code = check_terms(state, request, account, market)
    if code is not Code.OK:
        return code
    code = check_account(state, request, account, market)
    if code is not Code.OK:
        return code
    code = check_risk(state, request, account, market)
    if code is not Code.OK:
        return code
    code = check_book(state, request, account, market)
    if code is not Code.OK:
        return code
    return check_funds(request, account, market)


def sells_all_at_once(
    state: State, request: OrderRequest, account: Account, market: Market
) -> bool:
    """Return whether, since rules 4, a sale is for all free shares and does not rest."""
    if (
        can_rest(request.time_in_force)
        or market.state != terms.OPEN
        or state.rules_version < since.REMAINDERS_CAN_BE_SOLD
    ):
        return False
    return request.lots == most_to_reduce(request, account, market)


def size_of(request: OrderRequest, market: Market) -> i64:
    """Return how large an order is: lots that its money cannot buy do not count."""
    if request.spend == 0:
        return request.lots
    return min(request.lots, most_to_buy(request, market))


def most_to_buy(request: OrderRequest, market: Market) -> i64:
    """Return how many lots an amount of money can buy: at the best price that there is.

    At least one, so that an order for too little is refused for that.
    """
    price = request.price
    if price < MIN_PRICE or price > MAX_PRICE:
        return 1
    level = best_crossing(market.makers_for(request.is_bid), request.book_price)
    if level is not None:
        price = level.price if request.intent == terms.BUY_YES else PRICE_SCALE - level.price
    return max(1, request.spend // price)


def check_admission(state: State, request: OrderRequest, account: Account, market: Market) -> Code:
    """Check that the market accepts orders now, and this kind of order from the account."""
    if market.times is not None and market.times.are_over(state.stamp_ns):
        return Code.MARKET_NOT_OPEN
    if market.state != terms.OPEN:
        code = check_auction(state, request, market)
        if code is not Code.OK:
            return code
    level = pause_level(state, account, market.event, market)
    if level == terms.NO_PAUSE:
        return Code.OK
    if level == terms.PAUSE_POST_ONLY and request.time_in_force == terms.POST_ONLY:
        return Code.OK
    return code_of_level(level)


def check_auction(state: State, request: OrderRequest, market: Market) -> Code:
    """Check that a market which is not open has an auction, and that the order can rest.

    An order of a group may fill less than its size, which would distort the auction price. Since
    rules 2 an IOC order without a price is a market order.
    """
    if market.state == terms.UNCROSSING:
        return Code.MARKET_UNCROSSING
    if market.state != terms.AUCTION:
        return Code.MARKET_NOT_OPEN
    fits = can_rest(request.time_in_force)
    if not fits and state.rules_version >= since.MARKET_ORDERS_IN_AUCTIONS:
        fits = becomes_market_order(request)
    return Code.OK if fits and request.group == 0 else Code.MARKET_IN_AUCTION


def becomes_market_order(request: OrderRequest) -> bool:
    """Give an IOC order without a price the worst one that it can have; return whether it has it.

    It rests until the auction ends. So it cannot be for an amount of money, or reduce-only.
    """
    worst = MAX_PRICE if request.is_buy else MIN_PRICE
    if request.price == 0:
        request.reprice(worst)
    if request.time_in_force != terms.IOC or request.price != worst:
        return False
    return request.spend == 0 and not request.only_reduces


def is_market_order(request: OrderRequest, market: Market) -> bool:
    """Return whether a request that the market accepts is for a market order in its auction."""
    return market.state == terms.AUCTION and request.time_in_force == terms.IOC


def check_terms(state: State, request: OrderRequest, account: Account, market: Market) -> Code:
    """Check an order's own fields and its market's rules."""
    code = check_form(state, request, account, market)
    return check_fit(request, market) if code is Code.OK else code


def check_form(state: State, request: OrderRequest, account: Account, market: Market) -> Code:
    """Check that the market accepts orders, and that each field of this one is valid."""
    code = check_admission(state, request, account, market)
    if code is not Code.OK:
        return code
    if request.intent < terms.BUY_YES or request.intent > terms.SELL_NO:
        return Code.INTENT_INVALID
    if request.time_in_force < terms.GTC or request.time_in_force > terms.GTD:
        return Code.TIME_IN_FORCE_INVALID
    if request.price < MIN_PRICE or request.price > MAX_PRICE:
        return Code.PRICE_OUT_OF_RANGE
    if not market.is_on_grid(request.price) and not is_market_order(request, market):
        return Code.PRICE_OFF_TICK
    if not is_size(state, request.lots):
        return Code.SIZE_OUT_OF_RANGE
    return check_conditions(state, request)


def check_fit(request: OrderRequest, market: Market) -> Code:
    """Check that an order is neither too small for its market nor too far from its prices."""
    if not request.only_reduces and size_of(request, market) < market.rules.min_lots:
        return Code.SIZE_BELOW_MINIMUM
    if is_outside_band(market, request.book_price) and not is_market_order(request, market):
        return Code.PRICE_OUTSIDE_BAND
    return Code.OK


def check_conditions(state: State, request: OrderRequest) -> Code:
    """Check flags, times, the notional amount and the mode of self-trade prevention."""
    if not request.has_terms and request.time_in_force != terms.GTD:
        return Code.OK
    other_flags = request.flags & ~KNOWN_FLAGS
    if other_flags != 0 and (
        other_flags != terms.MAY_WAIT or state.rules_version < since.TAKER_DELAY
    ):
        return Code.FLAGS_INVALID
    if request.only_reduces and can_rest(request.time_in_force):
        return Code.FLAGS_INVALID
    code = check_times(state, request)
    if code is not Code.OK:
        return code
    if request.spend != 0:
        code = check_spend(request)
        if code is not Code.OK:
            return code
    mode = request.self_trade
    if mode & terms.SAME_ACCOUNT != 0 and state.rules_version >= since.SELF_TRADE_COVERS_OWNER:
        mode -= terms.SAME_ACCOUNT
    if mode < terms.CANCEL_RESTING or mode > terms.CANCEL_BOTH:
        return Code.SELF_TRADE_INVALID
    if is_limited_to_own(state, request.entered_by):
        request.self_trade = mode  # It cannot allow a trade with its owner's other accounts.
    return Code.OK


def check_times(state: State, request: OrderRequest) -> Code:
    """Check the order's expiry, and the time until which it may be executed."""
    if request.expiry_ns != 0:
        if request.time_in_force != terms.GTD and request.time_in_force != terms.POST_ONLY:
            return Code.EXPIRY_INVALID
        if request.expiry_ns <= state.stamp_ns:
            return Code.EXPIRY_INVALID
    elif request.time_in_force == terms.GTD:
        return Code.EXPIRY_INVALID
    if request.accept_by_ns != 0 and request.accept_by_ns < state.stamp_ns:
        return Code.ACCEPT_BY_PASSED
    return Code.OK


def check_spend(request: OrderRequest) -> Code:
    """Check an amount of money: for a buy that does not rest."""
    if request.spend < 0 or request.spend > MAX_SUPPLY:
        return Code.SPEND_INVALID
    if not request.is_buy or can_rest(request.time_in_force):
        return Code.SPEND_INVALID
    return Code.OK


def check_account(state: State, request: OrderRequest, account: Account, market: Market) -> Code:
    """Check the client order id and the account's counts. An order that cannot rest needs no room.

    A reduce-only order is cut down to what it can reduce.
    """
    if request.client_order_id < 1:
        return Code.CLIENT_ORDER_ID_INVALID
    if account.orders_by_client.has(request.client_order_id):
        return Code.CLIENT_ORDER_ID_IN_USE
    rests = can_rest(request.time_in_force) or market.state == terms.AUCTION
    if rests and account.order_count >= open_orders_allowed(state, account):
        return Code.TOO_MANY_OPEN_ORDERS
    if (
        rests
        and is_tiny(request.price, request.lots, request.group != 0)
        and tiny_orders_left(state, account, market.number, request.is_bid) <= 0
    ):
        return Code.TOO_MANY_OPEN_ORDERS
    if lacks_place(state, account, market):
        return Code.TOO_MANY_POSITIONS
    if request.only_reduces:
        code = cut_down(request, account, market)
        if code is not Code.OK:
            return code
    return Code.OK if request.group == 0 else check_group(state, request)


def cut_down(request: OrderRequest, account: Account, market: Market) -> Code:
    """Cut an order down to the position that it can reduce.

    Only a complete remainder may be below the minimum size.
    """
    most = most_to_reduce(request, account, market)
    if most == 0:
        return Code.NOTHING_TO_REDUCE
    size = min(size_of(request, market), most)
    request.takes_rest = size == most and not sells_beside(request, account, market)
    if request.lots >= most:
        request.lots = most
        request.is_cut = False  # To reduce all that it can is enough.
    if size < market.rules.min_lots and not request.takes_rest:
        return Code.SIZE_BELOW_MINIMUM
    return Code.OK


def sells_beside(request: OrderRequest, account: Account, market: Market) -> bool:
    """Return whether other sales have locked shares that the order could reduce.

    In that case it does not take the complete remainder.
    """
    position = account.positions[market.number]
    is_yes = request.intent == terms.SELL_YES or request.intent == terms.BUY_NO
    return (position.yes_locked if is_yes else position.no_locked) > 0


def can_rest(time_in_force: i64) -> bool:
    """Return whether the unfilled part stays in the book."""
    return time_in_force != terms.IOC and time_in_force != terms.FOK


def check_book(state: State, request: OrderRequest, account: Account, market: Market) -> Code:
    """Check the conditions that depend on the book.

    A post-only order must not cross, a FOK order must fill, and an order that crosses must have the
    minimum value.
    """
    if request.time_in_force == terms.POST_ONLY:
        if would_cross(state, market.makers_for(request.is_bid), request.book_price):
            return Code.WOULD_CROSS
    elif request.time_in_force == terms.FOK:
        if request.spend != 0:
            can = can_spend(state, request, account, market)
        else:
            can = can_fill(state, market, account, request)
        if not can:
            return Code.CANNOT_FILL
    if is_worthless(state, request, market, request.lots):
        return Code.VALUE_BELOW_MINIMUM
    return Code.OK


def is_worthless(state: State, request: OrderRequest, market: Market, lots: i64) -> bool:
    """Return whether `lots` at the placement's price are too little for an order that crosses."""
    least = market.rules.min_value
    if least == 0 or request.value(lots) >= least:
        return False
    if request.only_reduces and request.takes_rest:
        return False
    return would_cross(state, market.makers_for(request.is_bid), request.book_price)


def check_funds(request: OrderRequest, account: Account, market: Market) -> Code:
    """Check that the account can lock the order's possible cost."""
    if request.is_buy:
        needed = cash_needed(request, market, request.lots)
        return Code.OK if account.cash_free >= needed else Code.INSUFFICIENT_FUNDS
    position = account.positions.get(market.number)
    free: i64 = 0
    if position is not None:
        free = position.yes_free if request.intent == terms.SELL_YES else position.no_free
    return Code.OK if free >= request.lots else Code.INSUFFICIENT_SHARES


def make_order(state: State, request: OrderRequest, account: Account, market: Market) -> Order:
    """Create the order of a request. It is not in a book yet."""
    order = Order(
        state.next_order_id(),
        request.client_order_id,
        account,
        state.position(account, market),
        request.intent,
        request.time_in_force,
        request.price,
        request.lots,
    )
    entered_by = request.entered_by
    assert entered_by is not None
    order.entered_by = entered_by
    order.flags = i32(request.flags & KNOWN_FLAGS)
    order.due_ns = request.expiry_ns
    order.self_trade = i16(request.self_trade)
    if request.spend != 0:
        order.budget = request.spend
    if request.group != 0:
        join_group(state, order, request.account, request.group)
    return order


def enter(state: State, order: Order) -> i64:
    """Match an order that has passed all checks and locked its cost, then rest or close it.

    Return the lots that filled.
    """
    before = order.leaves
    reason = trade(state, order)
    filled = before - order.leaves
    if order.leaves > 0 and reason == 0:
        state.rest(order)
        check_uncrossed(order)
        return filled
    reserve_client_order_id(state, order)
    if order.leaves == 0:
        return filled
    state.touch_all(order.position)
    free_and_report(state, order, order.leaves, reason)
    return filled


def trade(state: State, order: Order) -> i64:
    """Match an order; return why its remainder cannot rest, or 0."""
    before = order.leaves
    if order.account.subaccount_link is not None:
        order.spares_owner = covers_owner(state, order.account, i64(order.self_trade))
    if order.position.market.state == terms.AUCTION:
        prevent_self_trade_in_auction(state, order)
    else:
        match(state, order)
    order.self_trade = terms.CANCEL_RESTING  # Of this arrival: one that rests has the default.
    over = order.leaves == 0 or order.budget <= MAX_SUPPLY
    require(over or order.time_in_force != terms.FOK, "a fill-or-kill order was left with lots")
    if order.match_end_reason != 0:
        return i64(order.match_end_reason)
    if order.time_in_force == terms.IOC and order.position.market.state != terms.AUCTION:
        return terms.CLOSE_BY_IMMEDIATE
    if order.budget <= MAX_SUPPLY and order.leaves > 0:
        return terms.CLOSE_BY_SPENDING
    if order.leaves != before and leaves_excess_dust(state, order, order.account, before):
        return terms.CLOSE_BY_GRID
    return 0


def leaves_excess_dust(state: State, taker: Order, account: Account, before: i64) -> bool:
    """Return whether fills have left a tiny remainder, for which the owner has no room.

    An order that was already tiny with `before` lots was checked when it arrived.
    """
    if taker.leaves == 0 or is_tiny(taker.price, before, taker.membership is not None):
        return False
    if not is_tiny(taker.price, taker.leaves, False):
        return False
    return tiny_orders_left(state, account, taker.position.market.number, taker.is_bid) <= 0


def check_uncrossed(order: Order) -> None:
    """Stop the replica if an order that just joined the book crosses another one.

    Only orders that it could trade with count.
    """
    market = order.position.market
    require(market.state == terms.AUCTION or not market.book.is_crossed, "the book is crossed")
