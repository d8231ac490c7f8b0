"""The bettor's commands: a bid that creates a parlay, and a sale that cashes it out.

Both are ordinary orders in the parlay's market, so funds, budgets and cancels work as usual.
"""

from typing import Final

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.engine.orders.place import check, enter, make_order
from quorumbook.node.engine.parlays.leg_checks import check_new_legs, check_open_legs
from quorumbook.node.engine.parlays.results import publish
from quorumbook.node.engine.records.account import (
    Account,
    have_one_owner,
)
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.order_book import OrderBook
from quorumbook.node.engine.records.order_request import OrderRequest
from quorumbook.node.engine.records.parlay import LEGS_SIZE, Parlay, new_parlay_market
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.records.timer import PARLAY_OFFER_END
from quorumbook.node.engine.records.token_bucket import TOKEN
from quorumbook.node.engine.risk.kill_switch import kill_switch_of
from quorumbook.node.engine.risk.work_quotas import charge_owner_quota
from quorumbook.node.engine.state import ledger
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.state import State

MOST_PARLAYS: Final[i64] = layout.EVENT_ENTRY - terms.FIRST_PARLAY
MANY_PARLAYS: Final[i64] = 1 << 24
"""Each bid uses up a number for ever. After this many, an owner gets only one a second."""


def place_parlay(state: State, key: Key, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Create a parlay and rest its bid, or do neither; `result` is the parlay's number."""
    house = state.parlays.house
    account = state.account(i32_at(frame, offset + layout.ACCOUNT))
    seller = state.account(house.account)
    if account is None:
        return Code.UNKNOWN_ACCOUNT
    if seller is None or house.most_open == 0 or have_one_owner(account, seller):
        return Code.NOT_PERMITTED
    if house.open >= house.most_open or house.created == MOST_PARLAYS:
        return Code.TOO_MANY_MARKETS
    market = new_parlay_market(terms.FIRST_PARLAY + house.created, state.schedules[house.schedule])
    start = offset + layout.PARLAY_PLACE_LEGS
    parlay = Parlay(market, account, seller, frame[start : start + LEGS_SIZE])
    parlay.price = i32_at(frame, offset + layout.PARLAY_PLACE_PRICE)
    parlay.lots = read_i64_le(frame, offset + layout.PARLAY_PLACE_LOTS)
    parlay.placed_ns = state.stamp_ns
    request = offer_of(state, key, parlay, terms.BUY_YES, parlay.price)
    request.client_order_id = read_i64_le(frame, offset + layout.PARLAY_PLACE_CLIENT_ORDER_ID)
    request.accept_by_ns = read_i64_le(frame, offset + layout.PARLAY_PLACE_ACCEPT_BY)
    code = check_bid(state, parlay, request, result)
    if code is not Code.OK:
        return code
    if house.created >= MANY_PARLAYS:
        result.value = charge_owner_quota(state, account.number, TOKEN)
        if result.value > 0:
            return Code.RATE_EXCEEDED
    state.touch(house.page)
    house.created += 1
    house.open += 1
    state.add_parlay_market(market)
    state.parlays.add(parlay)
    state.writer.market_created(market)
    state.writer.market_state(market)
    rest_offer(state, parlay, request)
    result.value = market.number
    return Code.OK


def check_bid(state: State, parlay: Parlay, request: OrderRequest, result: CommandResult) -> Code:
    """Check the legs, the order and the stake of a new parlay."""
    code = check_new_legs(state, parlay, result)
    if code is Code.OK:
        code = check_order(state, parlay, request, parlay.account, result)
    if code is not Code.OK:
        return code
    if parlay.price < parlay.product():  # It would pay more than its stake if all legs dropped out.
        return Code.PRICE_OUT_OF_RANGE
    if parlay.price * parlay.lots < terms.LEAST_PARLAY_STAKE:
        return Code.VALUE_BELOW_MINIMUM
    return Code.OK


def cash_out(state: State, key: Key, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Rest a sale of a whole parlay; `result` is the order's id."""
    parlay = state.parlays.get(i32_at(frame, offset + layout.MARKET))
    if parlay is None or parlay.account.number != i32_at(frame, offset + layout.ACCOUNT):
        return Code.UNKNOWN_MARKET
    if parlay.state != terms.PARLAY_OPEN:
        return Code.MARKET_NOT_OPEN
    price = i32_at(frame, offset + layout.PARLAY_CASH_OUT_PRICE)
    request = offer_of(state, key, parlay, terms.SELL_YES, price)
    request.client_order_id = read_i64_le(frame, offset + layout.PARLAY_CASH_OUT_CLIENT_ORDER_ID)
    request.accept_by_ns = read_i64_le(frame, offset + layout.PARLAY_CASH_OUT_ACCEPT_BY)
    code = check_order(state, parlay, request, parlay.account, result)
    if code is Code.OK:
        rest_offer(state, parlay, request)
        result.value = parlay.order_id
    return code


def request_for(key: Key, parlay: Parlay, intent: i64, price: i64) -> OrderRequest:
    """Return an order for all lots of a parlay, still without a time in force."""
    request = OrderRequest()
    request.entered_by = key
    request.lots = parlay.lots
    request.set_intent(intent, price)
    return request


def offer_of(state: State, key: Key, parlay: Parlay, intent: i64, price: i64) -> OrderRequest:
    """Return a bettor's order. It expires soon, so no job for all markets has to visit parlays."""
    request = request_for(key, parlay, intent, price)
    request.time_in_force = terms.GTD
    request.expiry_ns = state.stamp_ns + terms.PARLAY_OFFER_NS
    return request


def check_order(
    state: State, parlay: Parlay, request: OrderRequest, account: Account, result: CommandResult
) -> Code:
    """Check an order of the bettor or the house like any other, and then against the open legs."""
    if kill_switch_of(state, account) is not None:
        return Code.ACCOUNT_STOPPED
    code = check(state, request, account, parlay.market)
    return check_open_legs(state, parlay, request, account, result) if code is Code.OK else code


def enter_order(state: State, parlay: Parlay, request: OrderRequest, account: Account) -> Order:
    """Lock the cost of an order that has passed `check_order`, and match or rest it."""
    order = make_order(state, request, account, parlay.market)
    state.touch_owner(order.position)
    ledger.lock(order)
    enter(state, order)
    return order


def rest_offer(state: State, parlay: Parlay, request: OrderRequest) -> None:
    """Rest the bettor's order, and ask the house for its answer."""
    state.touch(parlay.page)
    parlay.market.book = OrderBook()
    parlay.order_id = enter_order(state, parlay, request, parlay.account).id
    parlay.order_price = request.price
    state.timers.set(PARLAY_OFFER_END, parlay.market.number, request.expiry_ns)
    publish(state, parlay)
