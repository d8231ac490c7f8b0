"""Risk checks of an order: reduce-only, position limits, open orders, an agent's budget.

They run after the order's own terms are checked, so that nothing here overflows.
"""

from typing import Final

from mypy_extensions import i64

from quorumbook.node.domain import limits, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.commands import EVENT_ENTRY
from quorumbook.node.engine.records.account import Account
from quorumbook.node.engine.records.agent import ENTRIES, Agent
from quorumbook.node.engine.records.market import Market
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.order_request import OrderRequest
from quorumbook.node.engine.records.position import Position
from quorumbook.node.engine.records.restrictions import TradingLimits
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.risk.own_orders import may_use_group
from quorumbook.node.engine.risk.owner_limits import exceeds_owner_positions, limit_orders_by_owner
from quorumbook.node.engine.state.fees import largest_cost, sale_cost
from quorumbook.node.engine.state.state import State


def most_to_reduce(request: OrderRequest, account: Account, market: Market) -> i64:
    """Return the most lots with which the order can only reduce the account's position.

    For a sale: the shares that no other sale has locked. For a buy in a NET account: the opposite
    shares that it pairs off, minus those that the account's own sales would pair off if they were
    cancelled. In a HOLD account a buy only adds, so the result is 0.
    """
    position = account.positions.get(market.number)
    if position is None:
        return 0
    if request.intent == terms.SELL_YES:
        return position.yes_free
    if request.intent == terms.SELL_NO:
        return position.no_free
    if not account.is_net:
        return 0
    if request.intent == terms.BUY_YES:
        return max(0, position.no_free - position.yes_locked)
    return max(0, position.yes_free - position.no_locked)


NO_LIMIT: Final = 0


def check_risk(state: State, request: OrderRequest, account: Account, market: Market) -> Code:
    """Check an order against the limits of its market, its account and its agent."""
    if market.kill_switch is not None:
        return Code.MARKET_STOPPED
    if account.trading_limits is None and market.trading_limits is None:
        entered_by = request.entered_by
        if entered_by is None or entered_by.agent is None:
            return Code.OK
    return check_replacing_order(state, request, account, market, request.lots, 0, 0, 0)


def check_change(state: State, request: OrderRequest, old: Order, lots: i64) -> Code:
    """Check whether `lots` may replace an open order; return the reason if not."""
    market = old.position.market
    if market.kill_switch is not None:
        return Code.MARKET_STOPPED
    entered_by = request.entered_by
    if entered_by is not None and entered_by.agent is not None and old.entered_by is not entered_by:
        return Code.AGENT_NOT_ITS_ORDER
    if old.membership is not None and not may_use_group(state, entered_by, old.membership.group):
        return Code.AGENT_NOT_ITS_ORDER
    offered = 0 if old.is_buy else sale_cost(entered_by, old.schedule, old.price, old.leaves)
    cash = old.cash_locked
    return check_replacing_order(
        state, request, old.account, market, lots, old.leaves, cash, offered
    )


def check_replacing_order(
    state: State,
    request: OrderRequest,
    account: Account,
    market: Market,
    lots: i64,
    freed_lots: i64,
    freed_cash: i64,
    freed_offers: i64,
) -> Code:
    """Check a new order against trading limits and budgets, given what the replaced orders release.

    Released are lots, the cash of buys and the exposure of sales, in micro-USDC. Values below 0 are
    orders that the same command enters first.
    """
    if account.trading_limits is not None or market.trading_limits is not None:
        held = net_position(request, account, market) - freed_lots
        code = check_limits(request, account, market, held + lots)
        if code is not Code.OK:
            return code
    entered_by = request.entered_by
    if entered_by is None or entered_by.agent is None:
        return Code.OK
    approval = entered_by.approval
    if approval is not None and approval.own_account != 0 and not request.is_buy:
        return Code.OK  # It can sell only what it has bought.
    exposure = entered_by.exposure - freed_cash
    offered = entered_by.agent.offered - freed_offers
    return check_agent(state, request, entered_by.agent, exposure, offered, market, lots)


def check_position_increase(key: Key, account: Account, market: Market, lots: i64) -> Code:
    """Check whether the account may become `lots` longer in a market without an order."""
    if market.kill_switch is not None:
        return Code.MARKET_STOPPED
    if key.agent is not None and not allows_market(key.agent, market):
        return Code.AGENT_MARKET_NOT_ALLOWED
    own = account.trading_limits
    if own is None and market.trading_limits is None:
        return Code.OK
    reached = lots + net_of(account.positions.get(market.number), True)
    if is_reduce_only(account) and reached > 0:
        return Code.REDUCE_ONLY
    if exceeds_position(account, market, True, reached):
        return Code.POSITION_LIMIT_EXCEEDED
    return Code.OK


def check_position_decrease(key: Key, account: Account, market: Market, lots: i64) -> Code:
    """Check whether the account may become `lots` shorter in a market without an order."""
    if key.agent is not None and not allows_market(key.agent, market):
        return Code.AGENT_MARKET_NOT_ALLOWED
    own = account.trading_limits
    if own is None and market.trading_limits is None:
        return Code.OK
    reached = lots + net_of(account.positions.get(market.number), False)
    if is_reduce_only(account) and reached > 0:
        return Code.REDUCE_ONLY
    if exceeds_position(account, market, False, reached):
        return Code.POSITION_LIMIT_EXCEEDED
    return Code.OK


def is_reduce_only(account: Account) -> bool:
    """Return whether an operator only allows the account to reduce its positions."""
    bounds = account.trading_limits
    return bounds is not None and bounds.reduce_only != 0


def is_size(state: State, lots: i64) -> bool:
    """Return whether one command may enter, split, merge or convert this many lots."""
    most: i64 = state.limits[limits.LOTS_PER_ORDER]
    return 1 <= lots <= most


def cash_needed(request: OrderRequest, market: Market, lots: i64) -> i64:
    """Return the most that a buy of `lots` on a placement's terms can cost, in micro-USDC."""
    needed = largest_cost(market.rules.schedule, request.price, lots, 0, 0)
    return needed if request.spend == 0 else min(needed, request.spend)


def open_orders_allowed(state: State, account: Account) -> i64:
    """Return how many orders the account may have in the books, besides those that wait."""
    most: i64 = state.limits[limits.OPEN_ORDERS_PER_ACCOUNT]
    bounds = account.trading_limits
    if bounds is not None and bounds.open_orders != NO_LIMIT:
        most = min(most, bounds.open_orders)
    return limit_orders_by_owner(state, account, most - account.waiting_count)


def positions_allowed(state: State, account: Account) -> i64:
    """Return in how many markets the account may have a position."""
    most: i64 = state.limits[limits.POSITIONS_PER_ACCOUNT]
    bounds = account.trading_limits
    if bounds is not None and bounds.positions != NO_LIMIT:
        return min(most, bounds.positions)
    return most


def lacks_place(state: State, account: Account, market: Market) -> bool:
    """Return whether the account has reached its limit of positions and has none in this market.

    A position without shares and orders counts only towards the limit of the owner.
    """
    if exceeds_owner_positions(state, account, market.number):
        return True
    if account.held_count < positions_allowed(state, account):
        return False
    position = account.positions.get(market.number)
    return position is None or not position.is_held


def room_in_limits(request: OrderRequest, account: Account, market: Market, most: i64) -> i64:
    """Return how many of `most` lots the limits allow for a buy by notional amount, at least one.

    The number of lots is derived from the best offer. Otherwise, a single lot offered very cheaply
    would block the order.
    """
    held = net_position(request, account, market)
    for bounds in (account.trading_limits, market.trading_limits):
        if bounds is not None:
            if bounds.reduce_only != 0:
                most = min(most, -held)
            if bounds.order_lots != NO_LIMIT:
                most = min(most, bounds.order_lots)
            if bounds.position_lots != NO_LIMIT:
                in_parlays = account.lots_in_parlays(market.number, request.is_bid)
                most = min(most, bounds.position_lots - held - in_parlays)
    return max(1, most)


def check_limits(request: OrderRequest, account: Account, market: Market, reached: i64) -> Code:
    """Check an order against the trading limits of its account and of its market."""
    if is_reduce_only(account) and reached > 0:
        return Code.REDUCE_ONLY
    if is_too_large(account.trading_limits, request) or is_too_large(
        market.trading_limits, request
    ):
        return Code.ORDER_TOO_LARGE
    if exceeds_position(account, market, request.is_bid, reached):
        return Code.POSITION_LIMIT_EXCEEDED
    return Code.OK


def exceeds_position(account: Account, market: Market, is_yes: bool, reached: i64) -> bool:
    """Return whether a position, with the account's parlays on its side, is above a limit."""
    reached += account.lots_in_parlays(market.number, is_yes)
    return is_too_much(account.trading_limits, reached) or is_too_much(
        market.trading_limits, reached
    )


def net_position(request: OrderRequest, account: Account, market: Market) -> i64:
    """Return the account's position on the order's side if all its open orders fill.

    It is YES minus NO for a bid, NO minus YES for an ask. Below 0, it is what the side can still
    reduce.
    """
    return net_of(account.positions.get(market.number), request.is_bid)


def net_of(position: Position | None, is_bid: bool) -> i64:
    """Return the lots that a position is long on one side if its open orders there fill."""
    if position is None:
        return 0
    net = position.yes_free + position.yes_locked - position.no_free - position.no_locked
    if is_bid:
        return net + position.open_bids
    return position.open_asks - net


def is_too_large(bounds: TradingLimits | None, request: OrderRequest) -> bool:
    """Return whether an order is larger than the trading limits allow."""
    if bounds is None:
        return False
    if bounds.order_lots != NO_LIMIT and request.lots > bounds.order_lots:
        return True
    return bounds.order_value != NO_LIMIT and request.value(request.lots) > bounds.order_value


def is_too_much(bounds: TradingLimits | None, reached: i64) -> bool:
    """Return whether a position is larger than the trading limits allow."""
    return (
        bounds is not None and bounds.position_lots != NO_LIMIT and reached > bounds.position_lots
    )


def check_agent(
    state: State,
    request: OrderRequest,
    agent: Agent,
    exposure: i64,
    offered: i64,
    market: Market,
    lots: i64,
) -> Code:
    """Check an order against the budget of the agent that sends it, open orders included."""
    if not allows_market(agent, market):
        return Code.AGENT_MARKET_NOT_ALLOWED
    if (agent.times_in_force >> request.time_in_force) & 1 == 0:
        return Code.AGENT_TIME_IN_FORCE_NOT_ALLOWED
    if request.value(request.lots) > agent.order_value:
        return Code.AGENT_ORDER_TOO_LARGE
    if request.is_buy:
        needed = cash_needed(request, market, lots)
    else:
        needed = sale_cost(request.entered_by, market.rules.schedule, request.price, lots)
    # Open orders may all fill, so they count in advance.
    if agent.spending.total(state.stamp_ns) + exposure + offered + needed > agent.spend:
        return Code.AGENT_SPEND_EXCEEDED
    if request.is_buy and exposure + needed > agent.exposure:
        return Code.AGENT_EXPOSURE_EXCEEDED
    return Code.OK


def check_cost(state: State, key: Key, cost: i64) -> Code:
    """Check a cost without an order, such as a fee, against the budget of the key if it has one."""
    agent = key.agent
    if agent is None or cost == 0:
        return Code.OK
    open_now = key.exposure + agent.offered
    if agent.spending.total(state.stamp_ns) + open_now + cost > agent.spend:
        return Code.AGENT_SPEND_EXCEEDED
    return Code.OK


def allows_market(agent: Agent, market: Market) -> bool:
    """Return whether an agent's list has the market, or its event, or nothing."""
    listed = False
    entry: i64 = 0
    while entry < ENTRIES:
        what = agent.allowed[entry]
        if what == market.number or what == market.event.number | EVENT_ENTRY:
            return not market.is_parlay  # Its legs could be in any market.
        listed = listed or what != 0
        entry += 1
    return not listed
