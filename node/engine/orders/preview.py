"""Previews an order: what it would do if it were the next command. Nothing changes.

The same checks run, and the same ledger moves money, on copies of the account and of its position
that belong to no page and no book. Resting orders are read where they are.
"""

from librt.strings import BytesWriter, write_i64_le
from mypy_extensions import i16, i64

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.commands import PLACE
from quorumbook.node.domain.limits import FILLS_PER_ORDER
from quorumbook.node.domain.records import FILLS_PER_PREVIEW
from quorumbook.node.domain.terms import (
    AUCTION,
    BROKER,
    CLOSE_BY_FILL_LIMIT,
    CLOSE_BY_HALT,
    CLOSE_BY_ORDER_GROUP,
    CLOSE_BY_SELF_TRADE,
    CLOSE_BY_SPENDING,
    FOK,
)
from quorumbook.node.domain.units import MAX_LOTS
from quorumbook.node.engine.markets.auction import find_met
from quorumbook.node.engine.matching.matching import (
    best_crossing,
    cancels_resting,
    cancels_taker,
    covers_owner,
    is_admitted,
    is_own,
    match_kind,
    next_crossing,
    size_of_fill,
)
from quorumbook.node.engine.matching.order_groups import GroupCapacity, join_group
from quorumbook.node.engine.orders.approved_commands import check_in_force, find_approval
from quorumbook.node.engine.orders.delay_allocation import allocate, cannot_fill
from quorumbook.node.engine.orders.delay_start import check_wait, delay_of
from quorumbook.node.engine.orders.place import can_rest, check, leaves_excess_dust
from quorumbook.node.engine.records.account import Account
from quorumbook.node.engine.records.arrival import Arrival
from quorumbook.node.engine.records.fields import write_pair
from quorumbook.node.engine.records.market import Event, Market
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.order_request import OrderRequest
from quorumbook.node.engine.records.position import Position
from quorumbook.node.engine.records.price_window import PriceSpan
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.records.treasury import Treasury
from quorumbook.node.engine.records.waiting_order import owner_number
from quorumbook.node.engine.risk.kill_switch import kill_switch_of
from quorumbook.node.engine.risk.own_orders import self_trade_mode
from quorumbook.node.engine.risk.permissions import preview_permission
from quorumbook.node.engine.settlement.exits import check_vault_permission
from quorumbook.node.engine.state import ledger
from quorumbook.node.engine.state.state import State


class Preview:
    """The expected result of an order. Money is in micro-USDC, sizes are in lots."""

    def __init__(self, code: Code) -> None:
        """Create the preview of an order that would be rejected, or would fill nothing."""
        self.code: Code = code
        self.filled: i64 = 0
        self.rested: i64 = 0
        # A waiting order counts its fee for each owner, so its budget may buy a little less.
        self.most_filled: i64 = MAX_LOTS
        # The cost of the fills, or the proceeds, without the fee.
        self.value: i64 = 0
        self.fee: i64 = 0
        # This excludes what the account would receive as the fee account, and refunds for other
        # orders of a group that this order triggers.
        self.cash_free: i64 = 0
        self.fill_count: i64 = 0
        self.out: BytesWriter = BytesWriter()
        self.last_price: i64 = 0
        self.last_kind: i64 = 0
        self.last_lots: i64 = 0

    def add(self, price: i64, kind: i64, lots: i64) -> None:
        """Add a fill at a price in the owner's terms. Equal neighbours become one record."""
        self.filled += lots
        self.value += price * lots
        if price == self.last_price and kind == self.last_kind:
            self.last_lots += lots
            return
        self.write_last()
        self.last_price = price
        self.last_kind = kind
        self.last_lots = lots

    def write_last(self) -> None:
        """Write the record that is being added up, if there is one."""
        if self.last_lots > 0 and self.fill_count < FILLS_PER_PREVIEW:
            write_pair(self.out, self.last_price, self.last_kind)
            write_i64_le(self.out, self.last_lots)
            self.fill_count += 1
        self.last_lots = 0

    def fills(self) -> bytes:
        """Return the fills in order: `price i32, kind i32, lots i64` each."""
        self.write_last()
        return self.out.getvalue()

    def record(self, stamp_ns: i64) -> bytes:
        """Return the preview's record, true at this time of the log."""
        fills = self.fills()
        out = BytesWriter()
        write_pair(out, self.code.value, self.fill_count)
        write_i64_le(out, stamp_ns)
        write_i64_le(out, self.filled)
        write_i64_le(out, self.rested)
        write_i64_le(out, self.value)
        write_i64_le(out, self.fee)
        write_i64_le(out, self.cash_free)
        out.write(fills)
        return out.getvalue()


def preview_in_slot(state: State, request: OrderRequest, key: Key, slot: i64) -> Preview:
    """Return the result of an order, under the key's approval if it needs one."""
    request.entered_by = key
    if slot != 0 or (key.role == BROKER and state.is_protected):
        approval = find_approval(state, key, request.account, slot)
        if approval is None:
            return Preview(Code.APPROVAL_MISSING)
        code = check_in_force(state, approval)
        if code is not Code.OK:
            return Preview(code)
        request.entered_by = approval.key
    return preview(state, request, key)


def preview(state: State, request: OrderRequest, key: Key) -> Preview:
    """Return the result that the order would have if `key` sent it now."""
    account = state.account(request.account)
    code = preview_permission(state, key, account)
    if code is Code.OK and state.vault is not None:
        code = check_vault_permission(state, state.vault, account, PLACE)
    if code is not Code.OK:
        return Preview(code)
    if account is None:
        return Preview(Code.UNKNOWN_ACCOUNT)
    if kill_switch_of(state, account) is not None:
        return Preview(Code.ACCOUNT_STOPPED)
    market = state.market(request.market)
    if market is None:
        return Preview(state.no_market(request.market, Code.MARKET_NOT_OPEN))
    code = check(state, request, account, market)
    delay_ns = delay_of(state, request, market) if code is Code.OK else 0
    arrival: Arrival | None = None
    if delay_ns != 0:
        code = check_wait(state, request, account, state.stamp_ns + delay_ns)
        arrival = allocate(state, request, account, market)
        if code is Code.OK and cannot_fill(request, arrival):
            code = Code.CANNOT_FILL
    seen = Preview(code)
    seen.cash_free = account.cash_free
    if arrival is not None and arrival.reason == CLOSE_BY_SPENDING and request.time_in_force != FOK:
        seen.most_filled = arrival.lots
    if code is Code.OK:
        ghost = copy_for_preview(state, request, account, market)
        if market.state == AUCTION:
            look_in_call(state, request.entered_by, account, market, ghost)
        look(state, request, ghost, seen, arrival)
    return seen


def copy_for_preview(
    state: State, request: OrderRequest, account: Account, market: Market
) -> Order:
    """Return the order as it would enter, with copies of its account and its market."""
    owner = Account(account.number, account.mode, account.address)
    owner.cash_free = account.cash_free
    owner.cash_locked = account.cash_locked
    owner.subaccount_link = account.subaccount_link
    # An exclusive event holds the collateral of its markets, so it needs a copy as well.
    event = Event(market.event.number, market.event.kind, market.event.name)
    place = Market(market.number, event, market.tick, market.rules, market.name)
    position = Position(0, owner, place)
    known = account.positions.get(market.number)
    if known is not None:
        position.yes_free = known.yes_free
        position.yes_locked = known.yes_locked
        position.no_free = known.no_free
        position.no_locked = known.no_locked
    order = Order(
        0,
        request.client_order_id,
        owner,
        position,
        request.intent,
        request.time_in_force,
        request.price,
        request.lots,
    )
    # It gets no `entered_by`: the ledger would change the exposure of that key, which is no copy.
    order.self_trade = i16(request.self_trade)
    order.spares_owner = covers_owner(state, account, request.self_trade)
    if request.spend != 0:
        order.budget = request.spend
    if request.group != 0:
        join_group(state, order, account.number, request.group)
    ledger.lock(order)
    return order


def look(
    state: State, request: OrderRequest, taker: Order, seen: Preview, arrival: Arrival | None = None
) -> None:
    """Walk through the book as matching would, and record the result."""
    market = state.market(request.market)
    assert market is not None
    treasury = Treasury()
    touches: i64 = state.limits[FILLS_PER_ORDER]
    watch = market.price_window
    span: PriceSpan | None = None
    if watch is not None:
        span = watch.span(state.stamp_ns, state.rules_version)
    rooms = GroupCapacity(state.stamp_ns)
    makers = market.makers_for(taker.is_bid)
    level = best_crossing(makers, taker.book_price)
    while level is not None and taker.leaves > 0 and taker.match_end_reason == 0:
        maker = level.head
        while maker is not None and taker.leaves > 0 and taker.match_end_reason == 0:
            if touches == 0:
                taker.match_end_reason = CLOSE_BY_FILL_LIMIT
                break
            touches -= 1
            if arrival is None or not is_passed_over(arrival, maker, taker):
                meet(state, request.entered_by, maker, taker, span, rooms, treasury, seen)
            elif request.time_in_force != FOK and not maker.is_inactive(state.stamp_ns):
                taker.match_end_reason = i16(arrival.reason)
            maker = maker.behind
        level = next_crossing(makers, taker.book_price, level.price)
    if taker.leaves > 0:
        rests = can_rest(request.time_in_force) or market.state == AUCTION
        account = state.account(request.account)  # The taker has only a copy, without orders.
        assert account is not None
        rests = rests and not leaves_excess_dust(state, taker, account, request.lots)
        if rests and taker.match_end_reason == 0:
            seen.rested = taker.leaves
        else:
            ledger.release(taker, taker.leaves)
    ledger.merge_pairs(taker.position, treasury)
    seen.cash_free = taker.account.cash_free


def is_passed_over(arrival: Arrival, maker: Order, taker: Order) -> bool:
    """Return whether an offer is of another owner, with whom a waiting order would not trade."""
    owner = owner_number(maker.account)
    return owner != owner_number(taker.account) and owner not in arrival.allocations.by_owner


def look_in_call(
    state: State, key: Key | None, account: Account, market: Market, taker: Order
) -> None:
    """Record the result for an order that can only meet orders of its own account or owner."""
    met: list[Order] = []
    are_all = find_met(
        state, account, market, taker.is_bid, taker.book_price, met, taker.spares_owner
    )
    for own in met:
        if taker.match_end_reason == 0 and not own.is_inactive(state.stamp_ns):
            meet_own(state, key, own, taker, Treasury())
    if taker.match_end_reason == 0 and not are_all:
        taker.match_end_reason = CLOSE_BY_FILL_LIMIT


def meet_own(state: State, key: Key | None, own: Order, taker: Order, treasury: Treasury) -> None:
    """Note the end of one of the owner's other orders, of the taker, or of both."""
    mode = self_trade_mode(state, key, i64(taker.self_trade), own)
    if cancels_resting(mode) and own.account.number == taker.account.number:
        give_back(own, taker, treasury)
    if cancels_taker(mode):
        taker.match_end_reason = CLOSE_BY_SELF_TRADE


def meet(
    state: State,
    key: Key | None,
    maker: Order,
    taker: Order,
    span: PriceSpan | None,
    rooms: GroupCapacity,
    treasury: Treasury,
    seen: Preview,
) -> None:
    """Record the result of meeting one maker.

    It is a fill, or the cancellation of an order of the same account.
    """
    if maker.is_inactive(state.stamp_ns):
        if maker.account.number == taker.account.number:
            give_back(maker, taker, treasury)
        return
    # The taker's account is a copy.
    same = maker.account.number == taker.account.number
    if same or is_own(maker.account, taker.account, taker.spares_owner):
        meet_own(state, key, maker, taker, treasury)
        return
    most = min(maker.leaves, taker.leaves)
    most = min(most, rooms.of_order(taker))
    lots = size_of_fill(maker, taker, min(most, rooms.of_order(maker)))
    if lots > seen.most_filled - seen.filled:
        lots = seen.most_filled - seen.filled
        taker.match_end_reason = CLOSE_BY_SPENDING
    if lots == 0:
        return
    price = maker.book_price
    if not is_admitted(state, span, maker, taker.account):
        taker.match_end_reason = CLOSE_BY_HALT
        return
    kind = match_kind(maker, taker)
    seen.fee += ledger.settle(taker, price, lots, taker.schedule.taker_bps)
    ledger.merge_pairs(taker.position, treasury)
    seen.add(taker.own_price(price), kind, lots)
    rooms.take(maker, lots)
    rooms.take(taker, lots)
    if rooms.of_order(taker) == 0:
        taker.match_end_reason = CLOSE_BY_ORDER_GROUP


def give_back(maker: Order, taker: Order, treasury: Treasury) -> None:
    """In the copies, release what a closed order of the same account had locked."""
    twin = Order(
        0,
        maker.client_order_id,
        taker.account,
        taker.position,
        i64(maker.intent),
        i64(maker.time_in_force),
        maker.price,
        maker.lots,
    )
    twin.leaves = maker.leaves
    twin.schedule = maker.schedule
    twin.fee_whole = maker.fee_whole
    twin.fee_rest = maker.fee_rest
    twin.cash_locked = maker.cash_locked
    ledger.release(twin, twin.leaves)
    ledger.merge_pairs(taker.position, treasury)
