"""Matches an order by price and time, at the maker's price, in one book of YES prices.

A bid is a BUY_YES or a SELL_NO, an ask a SELL_YES or a BUY_NO. Two buyers fund a new complete set
(mint), two sellers return one (merge), a buyer and a seller of the same side transfer shares. The
taker gets the better price.
"""

from mypy_extensions import i64

from quorumbook.node.domain import since
from quorumbook.node.domain.limits import FILLS_PER_ORDER
from quorumbook.node.domain.terms import (
    ASK,
    BID,
    BUY_YES,
    CALLED,
    CANCEL_RESTING,
    CANCEL_TAKER,
    CLOSE_BY_FILL_LIMIT,
    CLOSE_BY_GRID,
    CLOSE_BY_HALT,
    CLOSE_BY_SELF_TRADE,
    CLOSE_BY_SPENDING,
    MAKER,
    MERGE,
    MINT,
    SAME_ACCOUNT,
    TAKER,
    TRANSFER,
)
from quorumbook.node.domain.units import MAX_SUPPLY, PRICE_SCALE
from quorumbook.node.engine.matching.circuit_breaker import trigger_circuit_breaker
from quorumbook.node.engine.matching.fee_distribution import distribute_fees
from quorumbook.node.engine.matching.order_groups import (
    GroupCapacity,
    count_fill,
    find_active_group,
    most_to_fill,
)
from quorumbook.node.engine.records.account import Account, have_one_owner
from quorumbook.node.engine.records.market import Market
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.order_book import BookSide, PriceLevel
from quorumbook.node.engine.records.order_request import OrderRequest
from quorumbook.node.engine.records.price_window import PriceSpan
from quorumbook.node.engine.risk.own_orders import self_trade_mode
from quorumbook.node.engine.risk.tiny_orders import tiny_orders_left
from quorumbook.node.engine.settlement.batch_builder import seal_batch
from quorumbook.node.engine.settlement.position_changes import record_fill
from quorumbook.node.engine.state.fees import OrderBudget, affordable, sale_cost
from quorumbook.node.engine.state.ledger import change_collateral, merge_pairs, settle
from quorumbook.node.engine.state.order_removal import close_quietly, remove_from_book
from quorumbook.node.engine.state.state import State


def best_crossing(makers: BookSide, price: i64) -> PriceLevel | None:
    """Return the best level of `makers` that an order at this YES price trades with, or None."""
    best = makers.best
    if best < price if makers.is_bid else best > price:
        return None
    return makers.level(best)


def match(state: State, taker: Order) -> None:
    """Fill `taker`, best price and oldest order first, until its `match_end_reason` is set.

    Every maker that is visited counts against the fill limit, whether it fills, belongs to the
    taker's account, or is a pending cancel.
    """
    market = taker.position.market
    makers = market.makers_for(taker.is_bid)
    most: i64 = state.limits[FILLS_PER_ORDER]
    touches = most
    while taker.leaves > 0 and taker.match_end_reason == 0:
        level = best_crossing(makers, taker.book_price)
        if level is None:
            break
        if touches == 0:
            taker.match_end_reason = CLOSE_BY_FILL_LIMIT
            break
        touches = fill_from_level(state, market, level, taker, touches)
    state.work_done += most - touches
    if market.price_window is not None:
        market.price_window.end_order()


def fill_from_level(
    state: State, market: Market, level: PriceLevel, taker: Order, touches: i64
) -> i64:
    """Fill `taker` from one price level, oldest maker first; return the remaining visits.

    If the level keeps its lots, there is nothing to publish: the taker may only have met its own
    orders, or may have no money left.
    """
    before = level.lots
    while taker.leaves > 0 and touches > 0 and taker.match_end_reason == 0:
        maker = level.head
        if maker is None:
            break
        touches -= 1
        if maker.is_inactive(state.stamp_ns):
            close_quietly(state, maker, maker.close_reason(state.stamp_ns))
        elif maker.account is taker.account or (
            taker.spares_owner and have_one_owner(maker.account, taker.account)
        ):
            prevent_self_trade(state, maker, taker)
        else:
            trade_with(state, market, level, maker, taker)
    if level.lots != before:
        state.writer.depth(market, level.price, ASK if taker.is_bid else BID, level.lots)
    return touches


def covers_owner(state: State, account: Account, self_trade: i64) -> bool:
    """Return whether an order must not trade with other accounts of its owner either.

    Since rules 2, unless it says otherwise.
    """
    if account.subaccount_link is None or state.rules_version < since.SELF_TRADE_COVERS_OWNER:
        return False
    return self_trade & SAME_ACCOUNT == 0


def cancels_resting(self_trade: i64) -> bool:
    """Return whether self-trade prevention cancels the order in the book."""
    return self_trade & ~SAME_ACCOUNT != CANCEL_TAKER


def cancels_taker(self_trade: i64) -> bool:
    """Return whether self-trade prevention cancels the arriving order."""
    return self_trade & ~SAME_ACCOUNT != CANCEL_RESTING


def prevent_self_trade(state: State, maker: Order, taker: Order) -> None:
    """Prevent a trade of an owner with itself, in the way that the taker asks for and may."""
    mode = self_trade_mode(state, taker.entered_by, i64(taker.self_trade), maker)
    if cancels_resting(mode):
        close_quietly(state, maker, CLOSE_BY_SELF_TRADE)
    if cancels_taker(mode):
        taker.match_end_reason = CLOSE_BY_SELF_TRADE


def trade_with(state: State, market: Market, level: PriceLevel, maker: Order, taker: Order) -> None:
    """Let two orders trade what the taker can pay, unless that would move the price too far."""
    most = min(maker.leaves, taker.leaves)
    grouped = maker.membership is not None or taker.membership is not None
    if grouped:
        most = most_to_fill(state, maker, taker)
    lots = size_of_fill(maker, taker, most)
    if lots == 0:
        return
    was_tiny = maker.counts_as_tiny
    watch = market.price_window
    if watch is None or not moves_price(state, maker.account, taker.account):
        fill(state, market, level, maker, taker, lots)
    elif watch.span(state.stamp_ns, state.rules_version).admits(level.price):
        fill(state, market, level, maker, taker, lots)
        state.touch(watch.page)
        if state.rules_version >= since.GRADUAL_REFERENCE_PRICE:
            watch.follow(level.price, state.stamp_ns)
        else:
            watch.note(level.price, state.stamp_ns)
    else:
        trigger_circuit_breaker(state, market, level.price)
        taker.match_end_reason = CLOSE_BY_HALT
        return
    if grouped:
        count_fill(state, maker, taker, lots)
    is_new_dust = maker.counts_as_tiny and not was_tiny
    if is_new_dust and tiny_orders_left(state, maker.account, market.number, maker.is_bid) < 0:
        close_quietly(state, maker, CLOSE_BY_GRID)


def moves_price(state: State, maker: Account, taker: Account) -> bool:
    """Return whether a trade counts for the price band and the circuit breaker.

    Since rules 2 a trade between accounts of one owner does not.
    """
    return state.rules_version < since.OWN_TRADES_MOVE_NO_PRICE or not have_one_owner(maker, taker)


def size_of_fill(maker: Order, taker: Order, most: i64) -> i64:
    """Return how many of `most` lots the two orders exchange.

    A taker without money for more stops matching.
    """
    if taker.budget > MAX_SUPPLY:
        return most
    paid = affordable(taker, maker.book_price, most)
    if paid < most:
        taker.match_end_reason = CLOSE_BY_SPENDING
    return paid


def fill(
    state: State, market: Market, level: PriceLevel, maker: Order, taker: Order, lots: i64
) -> None:
    """Execute one fill at the maker's price."""
    level.lots -= lots
    execute(state, market, level.price, maker, taker, lots, called=False)


def execute(
    state: State,
    market: Market,
    price: i64,
    maker: Order,
    taker: Order,
    lots: i64,
    *,
    called: bool,
) -> None:
    """Settle both sides of one fill. In an auction (`called`), both orders count as makers.

    They then pay maker fees, and neither gets a rebate. The caller updates the lots of the price
    levels.
    """
    writer = state.writer
    treasury = state.treasury
    state.touch_owner(maker.position)
    state.touch_owner(taker.position)
    state.touch(market.page)
    state.touch_collateral(market)
    state.orders.touch(maker)
    if called:
        state.orders.touch(taker)
    kind = match_kind(maker, taker)
    if kind == MINT:
        market.open_interest += lots
        change_collateral(market, PRICE_SCALE * lots, treasury)
    elif kind == MERGE:
        market.open_interest -= lots
        change_collateral(market, -PRICE_SCALE * lots, treasury)
    fill_id = state.next_fill_id()
    maker_fee = settle(maker, price, lots, maker.schedule.maker_bps)
    schedule = taker.schedule
    taker_fee = settle(taker, price, lots, schedule.maker_bps if called else schedule.taker_bps)
    if state.vault is not None:
        record_fill(state, maker, taker, price * lots, lots, maker_fee, taker_fee)
    charge_agent(state, maker, price, lots, maker_fee)
    charge_agent(state, taker, price, lots, taker_fee)
    side: i64 = BID if taker.is_bid else ASK
    market.note_fill(fill_id, price, lots, side)
    writer.fill(fill_id, price, kind, lots, maker, taker, side)
    rules = state.rules_version
    writer.order_filled(maker, price, lots, fill_id, maker_fee, CALLED if called else MAKER, rules)
    writer.order_filled(taker, price, lots, fill_id, taker_fee, CALLED if called else TAKER, rules)
    if called:
        maker_fee += taker_fee
        taker_fee = 0
    if maker_fee + taker_fee > 0:
        distribute_fees(state, maker, maker_fee, taker_fee, fill_id)
    if maker.leaves == 0:
        remove_from_book(state, maker)
    else:
        maker.recount_tiny()
    if called and taker.leaves == 0:
        remove_from_book(state, taker)
    elif called:
        taker.recount_tiny()
    merge_pairs(maker.position, treasury)
    merge_pairs(taker.position, treasury)
    if state.batch_due:
        seal_batch(state)


def charge_agent(state: State, order: Order, price: i64, lots: i64, fee: i64) -> None:
    """Count the cost of a fill towards the budget of the order's agent.

    A sale pays its fee from its proceeds.
    """
    entered_by = order.entered_by
    assert entered_by is not None
    agent = entered_by.agent
    if agent is None:
        return
    state.touch(agent.page)
    if order.is_buy:
        agent.spending.add(state.stamp_ns, order.own_price(price) * lots + fee)
    else:
        agent.spending.add(state.stamp_ns, sale_cost(entered_by, order.schedule, order.price, lots))


def match_kind(maker: Order, taker: Order) -> i64:
    """Return TRANSFER, MINT or MERGE for two orders on opposite sides of the book."""
    if maker.is_buy != taker.is_buy:
        return TRANSFER
    return MINT if maker.is_buy else MERGE


def would_cross(
    state: State, makers: BookSide, price: i64, leaving: list[Order] | None = None
) -> bool:
    """Return whether a post-only order would trade, or would visit too many pending cancels.

    Orders in `leaving` count as cancelled.
    """
    touches: i64 = state.limits[FILLS_PER_ORDER]
    level = best_crossing(makers, price)
    while level is not None:
        maker = level.head
        while maker is not None:
            if leaving is None or maker not in leaving:
                if touches == 0 or not maker.is_inactive(state.stamp_ns):
                    return True
                touches -= 1
                state.work_done += 1
            maker = maker.behind
        level = next_crossing(makers, price, level.price)
    return False


def can_fill(
    state: State,
    market: Market,
    account: Account,
    request: OrderRequest,
) -> bool:
    """Return whether active orders of others can fill all of it at once.

    This respects the fill limit, the limits of order groups, and the circuit breaker.
    """
    touches: i64 = state.limits[FILLS_PER_ORDER]
    needed = request.lots
    price = request.book_price
    makers = market.makers_for(request.is_bid)
    watch = market.price_window
    span = None if watch is None else watch.span(state.stamp_ns, state.rules_version)
    rooms = GroupCapacity(state.stamp_ns)
    spares_owner = covers_owner(state, account, request.self_trade)
    if rooms.of_group(find_active_group(state, account.number, request.group)) < needed:
        return False
    level = best_crossing(makers, price)
    while level is not None:
        maker = level.head
        while maker is not None:
            if touches == 0:
                return False
            touches -= 1
            state.work_done += 1
            if not maker.is_inactive(state.stamp_ns):
                if not is_own(maker.account, account, spares_owner):
                    lots = min(maker.leaves, rooms.of_order(maker))
                    if lots > 0 and not is_admitted(state, span, maker, account):
                        return False
                    rooms.take(maker, lots)
                    needed -= lots
                    if needed <= 0:
                        return True
                elif stops_at(state, request, maker):
                    return False
            maker = maker.behind
        level = next_crossing(makers, price, level.price)
    return False


def stops_at(state: State, request: OrderRequest, own: Order) -> bool:
    """Return whether an order would be cancelled when it meets this order of its owner."""
    return cancels_taker(self_trade_mode(state, request.entered_by, request.self_trade, own))


def is_own(maker: Account, taker: Account, spares_owner: bool) -> bool:
    """Return whether an order of `taker` must not trade with one of `maker`."""
    return maker is taker or (spares_owner and have_one_owner(maker, taker))


def is_admitted(state: State, span: PriceSpan | None, maker: Order, taker: Account) -> bool:
    """Return whether a fill would not trigger the circuit breaker; if so, include its price."""
    if span is None or not moves_price(state, maker.account, taker):
        return True
    return span.admits(maker.book_price)


def next_crossing(makers: BookSide, price: i64, behind: i64) -> PriceLevel | None:
    """Return the price level that an order would trade with after the one at `behind`, or None."""
    following = makers.worse(behind)
    if following < price if makers.is_bid else following > price:
        return None
    return makers.level(following)


def can_spend(state: State, request: OrderRequest, account: Account, market: Market) -> bool:
    """Return whether the whole budget can be spent at once, or all lots bought, within all limits.

    The whole budget means: what remains is less than the cost of one more lot at the current price.
    At least one lot must be bought. If trading limits have reduced the lots of an order by
    notional, buying all of them is not enough.

    Since rules 2 an order that states its size fills all of it.
    """
    whole = request.is_sized and state.rules_version >= since.FILL_OR_KILL_KEEPS_SIZE
    touches: i64 = state.limits[FILLS_PER_ORDER]
    needed = request.lots
    purse = OrderBudget(market.rules.schedule, request.spend, 0, 0)
    watch = market.price_window
    span = None if watch is None else watch.span(state.stamp_ns, state.rules_version)
    rooms = GroupCapacity(state.stamp_ns)
    own = rooms.of_group(find_active_group(state, account.number, request.group))
    spares_owner = covers_owner(state, account, request.self_trade)
    makers = market.makers_for(request.is_bid)
    level = best_crossing(makers, request.book_price)
    while level is not None:
        price = level.price if request.intent == BUY_YES else PRICE_SCALE - level.price
        maker = level.head
        while maker is not None:
            if touches == 0:
                return not whole and needed < request.lots and purse.affordable(price, 1) == 0
            touches -= 1
            state.work_done += 1
            if maker.is_inactive(state.stamp_ns):
                pass
            elif is_own(maker.account, account, spares_owner):
                if stops_at(state, request, maker):
                    return False
            else:
                wanted = min(needed, own)
                can = min(maker.leaves, rooms.of_order(maker))
                most = min(wanted, can)
                lots = purse.affordable(price, most)
                if lots > 0 and not is_admitted(state, span, maker, account):
                    return False
                purse.pay(price, lots)
                rooms.take(maker, lots)
                needed -= lots
                own -= lots
                has_all = needed == 0 and not request.is_cut
                if whole and (has_all or lots < most or own == 0):
                    return needed == 0
                if has_all or lots < most:
                    return needed < request.lots
                if needed == 0 or own == 0:
                    return purse.affordable(price, 1) == 0
            maker = maker.behind
        level = next_crossing(makers, request.book_price, level.price)
    return not whole and needed < request.lots and purse.affordable(request.price, 1) == 0
