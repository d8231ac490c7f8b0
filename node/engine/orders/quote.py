"""Enters several orders that only rest, all of them or none.

A leg may replace an order of the same account, which leaves in the same step. So a market maker
moves both sides of many markets at once, and is never seen with half a quote. Since no leg may
trade on arrival, every check can come before the first change.
"""

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import since, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.engine.markets.auction import close_inactive_orders, would_self_trade
from quorumbook.node.engine.matching.matching import would_cross
from quorumbook.node.engine.matching.order_groups import check_group
from quorumbook.node.engine.orders.cancel import check_removal
from quorumbook.node.engine.orders.delay_start import waiting_or_unknown
from quorumbook.node.engine.orders.place import check_terms, enter, make_order
from quorumbook.node.engine.orders.replace import take_out
from quorumbook.node.engine.records.account import Account
from quorumbook.node.engine.records.market import Market
from quorumbook.node.engine.records.order import Order, is_tiny
from quorumbook.node.engine.records.order_request import OrderRequest
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.risk.kill_switch import kill_switch_of
from quorumbook.node.engine.risk.owner_limits import exceeds_owner_positions
from quorumbook.node.engine.risk.pre_trade_checks import (
    check_replacing_order,
    open_orders_allowed,
    positions_allowed,
)
from quorumbook.node.engine.risk.tiny_orders import tiny_orders_left
from quorumbook.node.engine.state import ledger
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.fees import carried, largest_cost, sale_cost
from quorumbook.node.engine.state.invariants import require
from quorumbook.node.engine.state.state import State


class QuoteTotals:
    """Sums over the legs of a quote that were checked already, and the orders that it replaces."""

    def __init__(self, account: Account) -> None:
        """Begin without legs."""
        self.account: Account = account
        self.leaving: list[Order] = []
        self.legs: list[OrderRequest] = []
        self.names: list[int] = []
        # Cash that the replaced orders release, minus what the legs lock, in micro-USDC.
        self.cash: i64 = 0
        # The same for the exposure of an agent's sales.
        self.offers: i64 = 0

    def lots_ahead(self, request: OrderRequest) -> i64:
        """Return the lots that earlier legs add on one side of a market.

        The lots of replaced orders are subtracted.
        """
        lots: i64 = 0
        for leg in self.legs:
            if leg.market == request.market and leg.is_bid == request.is_bid:
                lots += leg.lots
        for order in self.leaving:
            if order.position.market.number == request.market and (order.is_bid == request.is_bid):
                lots -= order.leaves
        return lots

    def tiny_ahead(self, request: OrderRequest) -> i64:
        """Return the tiny orders that earlier legs add on one side, less those that leave."""
        count: i64 = 0
        for leg in self.legs:
            is_beside = leg.market == request.market and leg.is_bid == request.is_bid
            if is_beside and is_tiny(leg.price, leg.lots, leg.group != 0):
                count += 1
        for order in self.leaving:
            is_here = order.position.market.number == request.market
            if is_here and order.is_bid == request.is_bid and order.counts_as_tiny:
                count -= 1
        return count

    def shares(self, request: OrderRequest) -> i64:
        """Return the lots that a selling leg may lock once the replaced orders are closed."""
        lots: i64 = 0
        position = self.account.positions.get(request.market)
        if position is not None:
            lots = position.yes_free if request.intent == terms.SELL_YES else position.no_free
        for order in self.leaving:
            if order.position is position and order.intent == request.intent:
                lots += order.leaves
        for leg in self.legs:
            if leg.market == request.market and leg.intent == request.intent:
                lots -= leg.lots
        return lots

    def crosses(self, request: OrderRequest) -> bool:
        """Return whether a leg would trade with an earlier one."""
        for leg in self.legs:
            if leg.market == request.market and leg.is_bid != request.is_bid:
                bid = leg if leg.is_bid else request
                ask = request if leg.is_bid else leg
                if bid.book_price >= ask.book_price:
                    return True
        return False

    def has_name(self, client_order_id: i64) -> bool:
        """Return whether a client order id is taken, by an order or an earlier leg."""
        return self.account.orders_by_client.has(client_order_id) or client_order_id in self.names

    def is_held(self, market: i64) -> bool:
        """Return whether the account still has anything in a market without the replaced orders."""
        position = self.account.positions.get(market)
        if position is None or not position.is_held:
            return False
        working = position.open_bids + position.open_asks
        for order in self.leaving:
            if order.position is position:
                working -= order.leaves
        shares = position.yes_free + position.yes_locked + position.no_free + position.no_locked
        return working + shares > 0

    def has_place(self, leg: OrderRequest) -> bool:
        """Return whether the account or an earlier leg has a position in the leg's market."""
        if self.is_held(leg.market):
            return True
        return any(earlier.market == leg.market for earlier in self.legs)

    def count_positions(self) -> i64:
        """Return in how many markets there is anything with the legs so far."""
        count = self.account.held_count
        known: list[int] = []
        for order in self.leaving:
            left = order.position.market.number
            if left not in known and not self.is_held(left):
                known.append(left)
                count -= 1
        known = []
        for leg in self.legs:
            if leg.market not in known and not self.is_held(leg.market):
                known.append(leg.market)
                count += 1
        return count


def legs_of(frame: bytes, offset: i64) -> i64:
    """Return how many orders a QUOTE counts as: its number of legs, up to the maximum."""
    count = (read_i64_le(frame, offset + layout.ACCOUNT) >> 32) & 0xFFFFFFFF
    return max(1, min(count, layout.QUOTE_LEGS))


def quote(
    state: State, entered_by: Key | None, frame: bytes, offset: i64, result: CommandResult
) -> Code:
    """Enter every leg as a post-only order, or none; `result` is the id of the first one.

    The ids of the others follow without gaps. If the quote is rejected, `result` is the number of
    the rejected leg, from 1.
    """
    word = read_i64_le(frame, offset + layout.ACCOUNT)
    account = state.account(word & 0xFFFFFFFF)
    count = (word >> 32) & 0xFFFFFFFF
    if account is None:
        return Code.UNKNOWN_ACCOUNT
    if kill_switch_of(state, account) is not None:
        return Code.ACCOUNT_STOPPED
    if count < 1 or count > layout.QUOTE_LEGS:
        return Code.LEGS_INVALID
    totals = QuoteTotals(account)
    code = find_replaced_orders(state, entered_by, totals, frame, offset, result)
    number: i64 = 0
    while number < count and code is Code.OK:
        result.value = number + 1
        leg = OrderRequest()
        leg.entered_by = entered_by
        start = offset + layout.QUOTE_LEG + number * layout.LEG_SIZE
        leg.read_leg(account.number, frame, start)
        leg.accept_by_ns = read_i64_le(frame, offset + layout.QUOTE_ACCEPT_BY)
        inherit_terms(
            leg,
            account.orders_by_client.get(
                read_i64_le(frame, start + layout.LEG_OLD_CLIENT_ORDER_ID)
            ),
        )
        if (
            leg.flags & terms.EXPIRES_WITH_QUOTE != 0
            and state.rules_version >= since.EXPIRING_QUOTES
        ):
            leg.flags -= terms.EXPIRES_WITH_QUOTE
            leg.expiry_ns = leg.accept_by_ns
        code = check_leg(state, totals, leg)
        totals.legs.append(leg)
        totals.names.append(leg.client_order_id)
        number += 1
    if code is Code.OK:
        replace_with_legs(state, totals, result)
    return code


def inherit_terms(leg: OrderRequest, old: Order | None) -> None:
    """Copy the expiry, the fees and (unless the leg names one) the group of the replaced order.

    The leg's lots are new: towards a fee cap, they come on top of what the old order has filled.
    """
    if old is not None:
        leg.expiry_ns = old.due_ns
        if leg.group == 0:
            leg.group = old.group_number()
        if old.position.market.number == leg.market and old.intent == leg.intent:
            leg.paid = carried(old, old.lots - old.leaves + leg.lots)


def find_replaced_orders(
    state: State,
    entered_by: Key | None,
    totals: QuoteTotals,
    frame: bytes,
    offset: i64,
    result: CommandResult,
) -> Code:
    """Find the orders that the quote replaces. Each must be active, and may be named only once."""
    count = (read_i64_le(frame, offset + layout.ACCOUNT) >> 32) & 0xFFFFFFFF
    number: i64 = 0
    while number < count:
        leg = offset + layout.QUOTE_LEG + number * layout.LEG_SIZE
        name = read_i64_le(frame, leg + layout.LEG_OLD_CLIENT_ORDER_ID)
        number += 1
        if name == 0:
            continue
        result.value = number
        order = totals.account.orders_by_client.get(name)
        if order is None or order in totals.leaving or order.is_inactive(state.stamp_ns):
            return waiting_or_unknown(state, totals.account, 0, name, result)
        if (
            entered_by is not None
            and entered_by.agent is not None
            and order.entered_by is not entered_by
        ):
            return Code.AGENT_NOT_ITS_ORDER
        code = check_removal(state, entered_by, order)
        if code is not Code.OK:
            return code
        totals.leaving.append(order)
        totals.cash += order.cash_locked
        if not order.is_buy:
            totals.offers += sale_cost(entered_by, order.schedule, order.price, order.leaves)
    return Code.OK


def check_leg(state: State, totals: QuoteTotals, leg: OrderRequest) -> Code:
    """Check one leg together with the legs before it, as if the replaced orders were closed."""
    account = totals.account
    market = state.market(leg.market)
    if market is None:
        return state.no_market(leg.market, Code.MARKET_NOT_OPEN)
    code = check_terms(state, leg, account, market)
    if code is not Code.OK:
        return code
    code = check_counts(state, totals, leg)
    if code is not Code.OK:
        return code
    if market.kill_switch is not None:
        return Code.MARKET_STOPPED
    ahead = totals.lots_ahead(leg)
    code = check_replacing_order(
        state, leg, account, market, leg.lots, -ahead, totals.cash, totals.offers
    )
    if code is not Code.OK:
        return code
    if totals.crosses(leg) or would_cross(
        state, market.makers_for(leg.is_bid), leg.book_price, totals.leaving
    ):
        return Code.WOULD_CROSS
    if would_self_trade(state, account, market, leg, totals.leaving):
        return Code.WOULD_CROSS
    return check_funds(totals, leg, market)


def check_counts(state: State, totals: QuoteTotals, leg: OrderRequest) -> Code:
    """Check the leg's name and group, and how many orders and positions there would be."""
    account = totals.account
    if leg.client_order_id < 1:
        return Code.CLIENT_ORDER_ID_INVALID
    if totals.has_name(leg.client_order_id):
        return Code.CLIENT_ORDER_ID_IN_USE
    orders = account.order_count - len(totals.leaving) + len(totals.legs)
    if orders >= open_orders_allowed(state, account):
        return Code.TOO_MANY_OPEN_ORDERS
    if is_tiny(leg.price, leg.lots, leg.group != 0):
        left = tiny_orders_left(state, account, leg.market, leg.is_bid)
        if totals.tiny_ahead(leg) >= left:
            return Code.TOO_MANY_OPEN_ORDERS
    if exceeds_owner_positions(state, account, leg.market):
        return Code.TOO_MANY_POSITIONS
    if totals.count_positions() >= positions_allowed(state, account) and not totals.has_place(leg):
        return Code.TOO_MANY_POSITIONS
    return Code.OK if leg.group == 0 else check_group(state, leg)


def check_funds(totals: QuoteTotals, leg: OrderRequest, market: Market) -> Code:
    """Check that the account can also lock this leg, and add it to the totals."""
    if not leg.is_buy:
        totals.offers -= sale_cost(leg.entered_by, market.rules.schedule, leg.price, leg.lots)
        return Code.OK if totals.shares(leg) >= leg.lots else Code.INSUFFICIENT_SHARES
    needed = largest_cost(market.rules.schedule, leg.price, leg.lots, leg.paid, 0)
    if totals.account.cash_free + totals.cash < needed:
        return Code.INSUFFICIENT_FUNDS
    totals.cash -= needed
    return Code.OK


def replace_with_legs(state: State, totals: QuoteTotals, result: CommandResult) -> None:
    """Close the old orders and enter the legs. No shares are merged in between."""
    for old in totals.leaving:
        take_out(state, old)
    entered: list[Order] = []
    for leg in totals.legs:
        market = state.market(leg.market)
        assert market is not None
        order = make_order(state, leg, totals.account, market)
        order.fee_whole = leg.paid
        state.touch_backing(order)
        ledger.lock(order)
        entered.append(order)
    result.value = entered[0].id
    for old in totals.leaving:
        ledger.merge_pairs(old.position, state.treasury)
    for order in entered:
        if order.position.market.state == terms.AUCTION:
            close_inactive_orders(state, order)  # It meets no others: see `would_self_trade`.
            state.rest(order)
            continue
        filled = enter(state, order)
        require(filled == 0 and order.page is not None, "a leg of a quote did not rest")
