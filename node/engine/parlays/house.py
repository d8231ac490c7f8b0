"""Names the house, and executes its answers to bids and sales."""

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import limits, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.identifiers import ADDRESS_SIZE
from quorumbook.node.domain.units import PRICE_SCALE
from quorumbook.node.engine.accounts.accounts import (
    account_for,
    add_subaccount,
    check_address,
    check_subaccount,
)
from quorumbook.node.engine.markets.trading_rules import enter_schedule
from quorumbook.node.engine.parlays.offers import check_order, enter_order, request_for
from quorumbook.node.engine.parlays.results import end_offer, end_parlay, expire_offer, publish
from quorumbook.node.engine.records.account import (
    Account,
    owner_of,
)
from quorumbook.node.engine.records.fee_schedule import FeeSchedule
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.order_request import OrderRequest
from quorumbook.node.engine.records.parlay import Parlay
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.state import State


def set_house(state: State, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Name the house of new parlays; `result` is its account. Open parlays keep their house.

    It is always a subaccount, so that it can lose only the cash that its owner moves there.
    """
    start = offset + layout.HOUSE_SET_ADDRESS
    address = frame[start : start + ADDRESS_SIZE]
    most_open = i32_at(frame, offset + layout.HOUSE_SET_MOST_OPEN)
    number = i32_at(frame, offset + layout.HOUSE_SET_SCHEDULE)
    schedule = FeeSchedule(terms.SHAPED, 0, 0, 0, 0) if number == 0 else state.schedule(number)
    if schedule is None:
        return Code.UNKNOWN_SCHEDULE
    if most_open < 0 or most_open > state.limits[limits.POSITIONS_PER_ACCOUNT]:
        return Code.LIMIT_OUT_OF_RANGE
    account = existing_house(state, address)
    code = check_new_house(state, address) if account is None else Code.OK
    if code is Code.OK:
        code = enter_schedule(state, schedule, result)
    if code is not Code.OK:
        return code
    if account is None:
        account = add_subaccount(state, account_for(state, address), terms.NET)
    house = state.parlays.house
    if house.page is None:
        house.page = state.parlays.house_table.put(0, house)
    state.touch(house.page)
    state.touch(account.page)
    house.account = account.number
    house.schedule = result.value
    house.most_open = most_open
    state.writer.house_changed(account, house)
    result.value = account.number
    return Code.OK


def existing_house(state: State, address: bytes) -> Account | None:
    """Return the subaccount with an address, or the present house if its owner has the address."""
    named = state.accounts_by_address.get(address)
    if named is None or owner_of(named) is not None:
        return named
    present = state.account(state.parlays.house.account)
    return present if present is not None and owner_of(present) is named else None


def check_new_house(state: State, address: bytes) -> Code:
    """Check that a subaccount can be opened for an address, and its own account if it has none."""
    owner = state.accounts_by_address.get(address)
    if owner is not None:
        return check_subaccount(state, owner, terms.NET)
    if state.limits[limits.SUBACCOUNTS_PER_OWNER] == 0:
        return Code.TOO_MANY_SUBACCOUNTS
    return check_address(state, address, 2)


def answer(
    state: State, kind: i64, key: Key, frame: bytes, offset: i64, result: CommandResult
) -> Code:
    """Accept or decline an order. It cannot be changed, so its id stands for all its terms."""
    parlay = state.parlays.get(i32_at(frame, offset + layout.MARKET))
    if parlay is None:
        return Code.UNKNOWN_ORDER
    if parlay.house.number != i32_at(frame, offset + layout.ACCOUNT):
        return Code.NOT_PERMITTED
    order_id = read_i64_le(frame, offset + layout.TARGET_ORDER_ID)
    order = state.orders.get(order_id)
    if order_id == 0 or order_id != parlay.order_id:
        return Code.UNKNOWN_ORDER
    if kind == layout.PARLAY_DECLINE:
        return decline(state, parlay, order, frame, offset)
    if order is None or order.is_inactive(state.stamp_ns):
        return Code.UNKNOWN_ORDER
    intent: i64 = terms.BUY_NO if order.is_buy else terms.SELL_NO
    request = request_for(key, parlay, intent, PRICE_SCALE - order.price)
    request.time_in_force = terms.FOK
    request.client_order_id = read_i64_le(frame, offset + layout.TARGET_CLIENT_ORDER_ID)
    return accept(state, parlay, request, result)


def accept(state: State, parlay: Parlay, request: OrderRequest, result: CommandResult) -> Code:
    """Fill the bettor's order with that of the house; `result` is the id of the latter."""
    code = check_order(state, parlay, request, parlay.house, result)
    if code is not Code.OK:
        return code
    result.value = enter_order(state, parlay, request, parlay.house).id
    result.filled = parlay.lots
    end_offer(state, parlay, 0)
    if parlay.state == terms.PARLAY_OPEN:
        end_parlay(state, parlay, terms.PARLAY_CASHED_OUT, request.book_price)
        return Code.OK
    parlay.count_in_legs(-1)
    parlay.state = terms.PARLAY_OPEN
    parlay.count_in_legs(1)
    publish(state, parlay)
    return Code.OK


def decline(state: State, parlay: Parlay, order: Order | None, frame: bytes, offset: i64) -> Code:
    """Tell the bettor why its order is not filled, and let the order expire now."""
    reason = i32_at(frame, offset + layout.PARLAY_DECLINE_REASON)
    leg = i32_at(frame, offset + layout.PARLAY_DECLINE_LEG)
    if reason < 1 or reason > terms.LAST_DECLINE_REASON:
        return Code.MALFORMED
    if leg != 0 and parlay.find_leg(leg) < 0:
        return Code.UNKNOWN_MARKET
    if order is not None:  # A cancelled bid would still count as an open parlay.
        state.touch_owner(order.position)
        state.writer.parlay_declined(order, reason, leg)
    expire_offer(state, parlay.market.number)
    return Code.OK
