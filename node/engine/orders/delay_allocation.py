"""Divides an order that has to wait among the owners whose offers it meets on arrival.

Each owner gets its own part of the order's lots, budget and fill limit, and the circuit breaker is
asked now. So what an owner trades later depends only on its own offers. Otherwise the taker's
second wallet could use up one of these during the wait, and so call off a trade with a maker.

Allocations name owners and not orders, because makers replace their orders every second. Taking
only the orders that rested before would not do: the second wallet rests first, and withdraws later.
"""

from typing import Final

from mypy_extensions import i64

from quorumbook.node.domain import since, terms
from quorumbook.node.domain.limits import FILLS_PER_ORDER
from quorumbook.node.domain.units import MAX_PRICE, MIN_PRICE, PRICE_SCALE
from quorumbook.node.engine.matching.matching import best_crossing, is_own, next_crossing
from quorumbook.node.engine.matching.order_groups import GroupCapacity
from quorumbook.node.engine.records.account import Account, owner_of, subaccounts_of
from quorumbook.node.engine.records.arrival import Allocation, Arrival
from quorumbook.node.engine.records.fee_schedule import FeeSchedule
from quorumbook.node.engine.records.market import Market
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.order_book import BookSide
from quorumbook.node.engine.records.order_request import OrderRequest
from quorumbook.node.engine.records.price_window import PriceSpan
from quorumbook.node.engine.records.waiting_order import owner_number
from quorumbook.node.engine.state.fees import OrderBudget
from quorumbook.node.engine.state.state import State

OWNERS_PER_ORDER: Final = 64
OFFERS_PER_OWNER: Final = 128
"""So many of an owner's orders are found wherever they are in the book."""
BEYOND_COMPETITION: Final = 500
"""An order trades at most 0.05 beyond the price that a competing owner offered on arrival. Without
this, an owner could attract orders with the best offer, and then move it to their limit."""


def allocate(
    state: State, request: OrderRequest, account: Account, market: Market
) -> Arrival | None:
    """Divide the order that gets the next id; return None before rules 6. Nothing changes."""
    if state.rules_version < since.DELAYED_ORDERS_KEEP_MAKERS:
        return None
    walk = BookWalk(state, request, market)
    walk.run(account)
    arrival = walk.arrival
    allocations = list(arrival.allocations.by_owner.values())
    if request.time_in_force == terms.FOK:
        keep_one_owner(state, request, market, arrival, walk.last_price)
    elif len(allocations) > 0:
        allocations[-1].cash += walk.budget
        if arrival.reason == terms.CLOSE_BY_SPENDING:  # At a lower price, its money buys more lots.
            allocations[-1].lots += walk.needed
        for allocation in allocations:  # A maker may quote again with more orders. Rounds down.
            allocation.fills += walk.visits // len(allocations)
    return arrival


def cannot_fill(request: OrderRequest, arrival: Arrival | None) -> bool:
    """Return whether this is a fill-or-kill order that no single owner can fill."""
    if arrival is None or request.time_in_force != terms.FOK:
        return False
    return len(arrival.allocations.by_owner) == 0


class BookWalk:
    """Goes through the book as matching would, and adds up what each owner would trade."""

    def __init__(self, state: State, request: OrderRequest, market: Market) -> None:
        """Start before the best offer."""
        self.state: State = state
        self.request: OrderRequest = request
        self.makers: BookSide = market.makers_for(request.is_bid)
        self.arrival: Arrival = Arrival(state.next_watermark())
        self.needed: i64 = request.lots
        self.visits: i64 = state.limits[FILLS_PER_ORDER]
        self.last_price: i64 = 0
        self.budget: i64 = request.spend
        self.schedule: FeeSchedule = market.rules.schedule
        self.rooms: GroupCapacity = GroupCapacity(state.stamp_ns)
        self.span: PriceSpan = PriceSpan(0, 0, 0, 0)
        if market.price_window is not None:
            self.span = market.price_window.span(state.stamp_ns, state.rules_version)

    def run(self, account: Account) -> None:
        """Visit offers until the order of `account` would have stopped matching."""
        state = self.state
        maker = next_offer(self.makers, self.request.book_price, None)
        while maker is not None and self.needed > 0 and self.arrival.reason == 0:
            if self.visits == 0:
                self.arrival.reason = terms.CLOSE_BY_FILL_LIMIT
                break
            self.visits -= 1
            state.work_done += 1
            if not maker.is_inactive(state.stamp_ns) and not is_own(maker.account, account, True):
                self.meet(maker)
            maker = next_offer(self.makers, self.request.book_price, maker)
        self.arrival.lots = self.request.lots - self.needed
        competing = self.competing_price(account)
        if competing != 0 and self.request.is_bid:
            worst = max(competing, self.last_price) + BEYOND_COMPETITION
            self.arrival.highest = min(self.arrival.highest, worst)
        elif competing != 0:
            worst = min(competing, self.last_price) - BEYOND_COMPETITION
            self.arrival.lowest = max(self.arrival.lowest, worst)

    def competing_price(self, account: Account) -> i64:
        """Return the best price of a second owner within the order's limit; 0 if there is none.

        If too many offers are in front of it, the price that the search has reached counts.
        """
        state = self.state
        visits: i64 = state.limits[FILLS_PER_ORDER]
        first: i64 = 0
        offer = next_offer(self.makers, self.request.book_price, None)
        while offer is not None and visits > 0:
            visits -= 1
            state.work_done += 1
            if not offer.is_inactive(state.stamp_ns) and not is_own(offer.account, account, True):
                if first != 0 and first != owner_number(offer.account):
                    break
                first = owner_number(offer.account)
            offer = next_offer(self.makers, self.request.book_price, offer)
        return 0 if offer is None else offer.book_price

    def meet(self, maker: Order) -> None:
        """Add what the order would trade with one offer to the allocation of its owner."""
        arrival = self.arrival
        by_owner = arrival.allocations.by_owner
        owner = owner_of(maker.account) or maker.account
        offered = min(maker.leaves, self.rooms.of_order(maker))
        most = min(self.needed, offered)
        allocation = by_owner.get(owner.number) or Allocation(owner, 0, 0, 0)
        purse = OrderBudget(self.schedule, self.budget, allocation.fee_whole, allocation.fee_rest)
        lots = affordable_lots(self.request, purse, maker, most)
        if lots < most:
            arrival.reason = terms.CLOSE_BY_SPENDING
        if lots == 0:
            return
        if owner.number not in by_owner and len(by_owner) == OWNERS_PER_ORDER:
            arrival.reason = terms.CLOSE_BY_FILL_LIMIT
            return
        if not self.span.admits(maker.book_price):
            arrival.reason = terms.CLOSE_BY_HALT
            arrival.halt_price = maker.book_price
            return
        if len(by_owner) == 0 and self.span.move != 0:
            limit_prices(arrival, self.span)
        by_owner[owner.number] = allocation
        allocation.fills += 1
        allocation.lots += lots
        allocation.cash += pay(self.request, purse, maker, lots)
        allocation.fee_whole = purse.fee_whole
        allocation.fee_rest = purse.fee_rest
        self.budget = purse.budget
        self.rooms.take(maker, lots)
        self.needed -= lots
        self.last_price = maker.book_price


def limit_prices(arrival: Arrival, span: PriceSpan) -> None:
    """Allow the prices that are within the allowed move of recent fills or of the reference."""
    low = max(span.low, span.reference)
    high = span.high if span.reference == 0 else min(span.high, span.reference)
    arrival.lowest = max(MIN_PRICE, high - span.move)
    arrival.highest = min(MAX_PRICE, low + span.move)


def keep_one_owner(
    state: State, request: OrderRequest, market: Market, arrival: Arrival, worst_price: i64
) -> None:
    """Give a fill-or-kill order to the first owner that can fill it alone, or to nobody.

    Smaller offers in front are passed over, or one lot would block all such orders. But only
    prices count that the order would have reached anyway.
    """
    fills: i64 = state.limits[FILLS_PER_ORDER]
    search = OfferSearch(state, market, request.is_bid, worst_price, arrival)
    met = arrival.allocations.by_owner
    arrival.allocations.by_owner = {}
    for allocation in met.values():
        whole = Allocation(allocation.owner, fills, request.lots, request.spend)
        if fills_whole(state, request, market.rules.schedule, search.offers_of(whole)):
            arrival.allocations.by_owner[allocation.owner.number] = whole
            return


def fills_whole(
    state: State, request: OrderRequest, schedule: FeeSchedule, offers: list[Order]
) -> bool:
    """Return whether the offers fill all lots, or use up the budget of an order without a size."""
    purse = OrderBudget(schedule, request.spend, 0, 0)
    rooms = GroupCapacity(state.stamp_ns)
    needed = request.lots
    price = request.price
    for maker in offers:
        offered = min(maker.leaves, rooms.of_order(maker))
        most = min(needed, offered)
        lots = affordable_lots(request, purse, maker, most)
        pay(request, purse, maker, lots)
        rooms.take(maker, lots)
        needed -= lots
        if needed == 0 or lots < most:
            price = buying_price(request, maker)
            break
    if needed == 0 and not request.is_cut:
        return True
    return not request.is_sized and needed < request.lots and purse.affordable(price, 1) == 0


def buying_price(request: OrderRequest, maker: Order) -> i64:
    """Return the price of an offer in terms of the outcome that the request buys."""
    return maker.book_price if request.is_bid else PRICE_SCALE - maker.book_price


def affordable_lots(request: OrderRequest, purse: OrderBudget, maker: Order, most: i64) -> i64:
    """Return how many of `most` lots of an offer the order's budget allows, if it has one."""
    return most if request.spend == 0 else purse.affordable(buying_price(request, maker), most)


def pay(request: OrderRequest, purse: OrderBudget, maker: Order, lots: i64) -> i64:
    """Take the cost of lots from the order's budget and return it; 0 without a budget."""
    before = purse.budget
    if request.spend != 0:
        purse.pay(buying_price(request, maker), lots)
    return before - purse.budget


def next_offer(makers: BookSide, limit: i64, last: Order | None) -> Order | None:
    """Return the offer after `last`, or the best one, if it is within a taker's limit price."""
    if last is None:
        level = best_crossing(makers, limit)
    elif last.behind is not None:
        return last.behind
    else:
        level = next_crossing(makers, limit, last.book_price)
    return None if level is None else level.head


def by_priority(offers: list[Order]) -> list[Order]:
    """Return the offers of one side by price and then time, each of them once."""
    ranked = {
        (-offer.book_price if offer.is_bid else offer.book_price, offer.priority): offer
        for offer in offers
    }
    return [ranked[rank] for rank in sorted(ranked)]


class OfferSearch:
    """Finds an owner's offers through its accounts, so that no orders of others can hide them."""

    def __init__(
        self, state: State, market: Market, is_bid: bool, limit: i64, arrival: Arrival
    ) -> None:
        """Search for a taker on this side with this limit, which is a price of YES."""
        self.state: State = state
        self.market: Market = market
        self.is_bid: bool = is_bid
        self.limit: i64 = limit
        self.lowest: i64 = arrival.lowest if is_bid else max(limit, arrival.lowest)
        self.highest: i64 = min(limit, arrival.highest) if is_bid else arrival.highest
        self.best: dict[int, list[Order]] | None = None

    def offers_of(self, allocation: Allocation) -> list[Order]:
        """Return the offers that an allocation may fill, the best first."""
        usable = [
            order
            for order in self.orders_of(allocation.owner)
            if self.lowest <= order.book_price <= self.highest
            and not order.is_inactive(self.state.stamp_ns)
        ]
        return by_priority(usable)[: allocation.fills]

    def orders_of(self, owner: Account) -> list[Order]:
        """Return an owner's orders on the other side. Of too many, the newest and the best."""
        found: list[Order] = []
        for account in [owner, *subaccounts_of(owner)]:
            self.state.work_done += 1
            position = account.positions.get(self.market.number)
            if position is None:
                continue
            order = position.last_ask if self.is_bid else position.last_bid
            while order is not None:
                if len(found) == OFFERS_PER_OWNER:
                    return found + self.best_by_owner().get(owner.number, [])
                self.state.work_done += 1
                found.append(order)
                order = order.older
        return found

    def best_by_owner(self) -> dict[int, list[Order]]:
        """Return the offers that an order without a delay could reach. The book is read once."""
        if self.best is not None:
            return self.best
        best: dict[int, list[Order]] = {}
        makers = self.market.makers_for(self.is_bid)
        visits: i64 = self.state.limits[FILLS_PER_ORDER]
        offer = next_offer(makers, self.limit, None)
        while offer is not None and visits > 0:
            visits -= 1
            self.state.work_done += 1
            best.setdefault(owner_number(offer.account), []).append(offer)
            offer = next_offer(makers, self.limit, offer)
        self.best = best
        return best
