"""Matches an order at the end of its taker delay, within the allocations that it got on arrival."""

from mypy_extensions import i64

from quorumbook.node.domain import terms
from quorumbook.node.engine.matching.circuit_breaker import trigger_circuit_breaker
from quorumbook.node.engine.matching.matching import best_crossing, fill
from quorumbook.node.engine.matching.order_groups import count_fill, most_to_fill
from quorumbook.node.engine.orders.delay_allocation import (
    OfferSearch,
    affordable_lots,
    by_priority,
    fills_whole,
    pay,
)
from quorumbook.node.engine.orders.place import can_rest
from quorumbook.node.engine.records.arrival import Arrival
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.order_book import PriceLevel
from quorumbook.node.engine.records.order_request import OrderRequest
from quorumbook.node.engine.records.waiting_order import owner_number
from quorumbook.node.engine.risk.tiny_orders import tiny_orders_left
from quorumbook.node.engine.state.fees import OrderBudget
from quorumbook.node.engine.state.order_removal import close_quietly, publish_level
from quorumbook.node.engine.state.state import State


def trade_allocations(state: State, request: OrderRequest, taker: Order, arrival: Arrival) -> i64:
    """Match an order that has waited; return why its remainder cannot rest, or 0.

    This uses up the allocations, so they must have left their page.
    """
    market = taker.position.market
    allocations = list(arrival.allocations.by_owner.values())
    search = OfferSearch(state, market, taker.is_bid, taker.book_price, arrival)
    offers = by_priority(
        [offer for allocation in allocations for offer in search.offers_of(allocation)]
    )
    is_fill_or_kill = taker.time_in_force == terms.FOK
    if is_fill_or_kill and not fills_whole(state, request, taker.schedule, offers):
        return terms.CLOSE_BY_IMMEDIATE
    is_spent = fill_offers(state, request, taker, arrival, offers)
    if market.price_window is not None:
        market.price_window.end_order()
    if arrival.halt_price != 0 and market.rules.move != 0:
        # Even if that offer has gone. The halt cancels later orders, so it must not be optional.
        trigger_circuit_breaker(state, market, arrival.halt_price)
        return terms.CLOSE_BY_HALT
    is_complete = all(allocation.lots == 0 for allocation in allocations)
    if is_fill_or_kill or (is_complete and is_spent):
        return terms.CLOSE_BY_SPENDING
    if is_complete and arrival.reason != 0 and arrival.halt_price == 0:
        return arrival.reason
    crosses = best_crossing(market.makers_for(taker.is_bid), taker.book_price) is not None
    return terms.CLOSE_BY_IMMEDIATE if crosses or not can_rest(request.time_in_force) else 0


def fill_offers(
    state: State, request: OrderRequest, taker: Order, arrival: Arrival, offers: list[Order]
) -> bool:
    """Fill the offers in turn; return whether an allocation has run out of money."""
    market = taker.position.market
    is_spent = False
    changed: PriceLevel | None = None
    purses = {
        number: OrderBudget(taker.schedule, allotted.cash, 0, 0)
        for number, allotted in arrival.allocations.by_owner.items()
    }
    for maker in offers:
        allocation = arrival.allocations.by_owner[owner_number(maker.account)]
        # An earlier fill may have triggered the offer's group.
        if allocation.lots == 0 or maker.is_inactive(state.stamp_ns):
            continue
        most = min(allocation.lots, most_to_fill(state, maker, taker))
        purse = purses[allocation.owner.number]
        lots = affordable_lots(request, purse, maker, most)
        pay(request, purse, maker, lots)
        allocation.lots -= lots
        if lots < most:
            allocation.lots = 0
            is_spent = True
        if lots > 0:
            if changed is not None and changed is not maker.level:
                publish_level(state, market, changed, maker.is_bid)
            changed = maker.level
            fill_offer(state, maker, taker, lots)
    if changed is not None:
        publish_level(state, market, changed, not taker.is_bid)
    return is_spent


def fill_offer(state: State, maker: Order, taker: Order, lots: i64) -> None:
    """Execute one fill, and update the price window and the maker's group and tiny orders."""
    market = taker.position.market
    level = maker.level
    assert level is not None
    was_tiny = maker.counts_as_tiny
    state.work_done += 1
    fill(state, market, level, maker, taker, lots)
    window = market.price_window
    if window is not None:
        state.touch(window.page)
        window.follow(level.price, state.stamp_ns)
    count_fill(state, maker, taker, lots)
    is_new_dust = maker.counts_as_tiny and not was_tiny
    if is_new_dust and tiny_orders_left(state, maker.account, market.number, maker.is_bid) < 0:
        close_quietly(state, maker, terms.CLOSE_BY_GRID)
