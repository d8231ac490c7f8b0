"""Model of rules 6 for waiting orders: they trade only with the owners that they met on arrival."""

from dataclasses import dataclass, field, replace

from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import CloseReason, PauseScope, TimeInForce
from tests.support.reference_model.book import WHOLE, ModelOrder
from tests.support.reference_model.keys import ModelKeys
from tests.support.reference_model.records import ModelMarket
from tests.support.reference_model.trading import AT_ONCE


@dataclass
class Part:
    """What one owner may trade with a waiting order."""

    fills: int = 0
    lots: int = 0
    cash: int = 0
    rate_sum: int = 0
    """For its fee, which does not depend on the fills of other owners."""


@dataclass
class ModelArrival:
    """What an order would have done when it arrived."""

    parts: dict[int, Part] = field(default_factory=dict)
    prices: range = range(WHOLE)
    worst_price: int = 0
    """In the order's own terms."""
    halt_price: int = 0
    reason: CloseReason | None = None


class ModelAllocations(ModelKeys):
    """Divides an order among owners, and later trades each part."""

    def _main_account(self, order: ModelOrder) -> int:
        return self.accounts[order.account].owner or order.account

    def _pretend_fill(self, copy: ModelOrder, maker: ModelOrder, lots: int) -> int:
        """Take a fill from a copy of the taker, and return its cost."""
        cost, schedule = self._cost_of_lots(copy, maker.yes_price, lots), copy.schedule
        price = copy.in_own_terms(maker.yes_price)
        copy.rate_sum += schedule.rate(schedule.taker_bps, price) * lots
        copy.leaves -= lots
        copy.budget -= cost
        return cost

    def _allocate(self, order: ModelOrder) -> ModelArrival:
        market, copy, arrival = self.markets[order.market], replace(order), ModelArrival()
        visits, others, prices = self.limits[Limit.FILLS_PER_ORDER], [], list[int]()
        for maker in market.book.makers_for(order):
            if not copy.leaves or arrival.reason:
                break
            if not visits:
                arrival.reason = CloseReason.FILL_LIMIT
                break
            visits -= 1
            if maker.is_over or self._have_one_owner(maker, order):
                continue
            others.append(maker)
            most = min(copy.leaves, self._lots_in_turn(others)[-1])
            copy.rate_sum = arrival.parts.get(self._main_account(maker), Part()).rate_sum
            lots = self._lots_to_pay(maker, copy, most)
            arrival.reason = CloseReason.SPENT if lots < most else None
            if lots and self._moves_too_far(market, [*prices, maker.yes_price]):
                arrival.reason, arrival.halt_price = CloseReason.MARKET_PAUSED, maker.yes_price
            elif lots:
                prices.append(maker.yes_price)
                part = arrival.parts.setdefault(self._main_account(maker), Part())
                part.fills, part.lots = part.fills + 1, part.lots + lots
                part.cash += self._pretend_fill(copy, maker, lots)
                part.rate_sum = copy.rate_sum
        if prices:
            arrival.prices = self._allowed_prices(market, prices[0])
            arrival.worst_price = self._worst_price(order, prices[-1])
            *_, last = arrival.parts.values()
            last.cash += copy.budget
            last.lots += copy.leaves if arrival.reason == CloseReason.SPENT else 0
            for part in arrival.parts.values():
                part.fills, part.rate_sum = part.fills + visits // len(arrival.parts), 0
            if order.time_in_force == TimeInForce.FOK:
                self._keep_one_owner(order, arrival, prices[-1])
        return arrival

    def _worst_price(self, order: ModelOrder, last: int) -> int:
        """Return a price 0.05 beyond what a second owner offers, or else the order's limit."""
        owners = set()
        for place, maker in enumerate(self.markets[order.market].book.makers_for(order)):
            if not maker.is_over and not self._have_one_owner(maker, order):
                owners.add(self._main_account(maker))
            if len(owners) == 2 or place == self.limits[Limit.FILLS_PER_ORDER]:
                prices = order.in_own_terms(maker.yes_price), order.in_own_terms(last)
                return max(prices) + 500 if order.buys else min(prices) - 500
        return order.price

    def _allowed_prices(self, market: ModelMarket, first: int) -> range:
        if not market.move:
            return range(WHOLE)
        now = self.now_ns // (market.window_ns // 8)
        seen = [first, *(price for eighth, price in market.prices if eighth > now - 8)]
        lowest = min(max(seen), market.reference or WHOLE) - market.move
        return range(lowest, max(min(seen), market.reference) + market.move + 1)

    def _keep_one_owner(self, order: ModelOrder, arrival: ModelArrival, worst: int) -> None:
        whole = Part(self.limits[Limit.FILLS_PER_ORDER], order.lots, order.budget)
        capped = replace(order, price=order.in_own_terms(worst))
        for owner in list(arrival.parts):
            arrival.parts = {owner: whole}
            if self._fills_whole(order, self._offers(capped, arrival)):
                return
        arrival.parts = {}

    def _offers(self, order: ModelOrder, arrival: ModelArrival) -> list[ModelOrder]:
        fills, offers = {owner: part.fills for owner, part in arrival.parts.items()}, []
        for maker in self.markets[order.market].book.makers_for(order):
            owner = self._main_account(maker)
            if not replace(order, price=arrival.worst_price).crosses(maker.yes_price):
                break
            if fills.get(owner) and not maker.is_over and maker.yes_price in arrival.prices:
                fills[owner] -= 1
                offers.append(maker)
        return offers

    def _fills_whole(self, order: ModelOrder, offers: list[ModelOrder]) -> bool:
        copy, next_price = replace(order), order.yes_price
        for maker, can in zip(offers, self._lots_in_turn(offers), strict=True):
            lots = self._lots_to_pay(maker, copy, min(can, copy.leaves))
            self._pretend_fill(copy, maker, lots)
            if lots < can or not copy.leaves:
                next_price = maker.yes_price
                break
        if order.is_sized or (not copy.leaves and not order.is_cut):
            return not copy.leaves
        return copy.leaves < order.lots and self._cost_of_lots(copy, next_price, 1) > copy.budget

    def _trade_allocations(self, order: ModelOrder, arrival: ModelArrival) -> None:
        market, offers = self.markets[order.market], self._offers(order, arrival)
        is_fill_or_kill = order.time_in_force == TimeInForce.FOK
        if is_fill_or_kill and not self._fills_whole(order, offers):
            self._close(order, CloseReason.IMMEDIATE)
            return
        spent = [self._trade_part(order, one, arrival) for one in offers]
        self._end_order(market)
        why = None
        if arrival.halt_price and market.move:
            self._pause_by_itself(market, arrival.halt_price)
            self._doom(PauseScope.MARKET, market.number)
            why = CloseReason.MARKET_PAUSED
        elif is_fill_or_kill or not any(part.lots for part in arrival.parts.values()):
            stopped = None if arrival.halt_price else arrival.reason
            why = CloseReason.SPENT if is_fill_or_kill or any(spent) else stopped
        if not order.leaves:
            return
        if why or order.time_in_force in AT_ONCE or market.met_by(order):
            self._close(order, why or CloseReason.IMMEDIATE)
        else:
            market.book.rest(order)
            self._fact(order.account, "rested", order.order_id, order.price, leaves=order.leaves)

    def _trade_part(self, order: ModelOrder, maker: ModelOrder, arrival: ModelArrival) -> bool:
        """Trade with one offer. Return whether its owner's part has run out of money."""
        part, market = arrival.parts[self._main_account(maker)], self.markets[order.market]
        lots = most = 0 if maker.is_over else min(part.lots, maker.leaves, self._room(maker))
        if order.has_spend:
            copy = replace(order, budget=part.cash, rate_sum=part.rate_sum)
            lots = self._lots_to_pay(maker, copy, most)
            self._pretend_fill(copy, maker, lots)
            part.cash, part.rate_sum = copy.budget, copy.rate_sum
        part.lots = 0 if lots < most else part.lots - lots
        if lots:
            was_tiny = maker.is_tiny
            self._fill(maker, order, market, lots)
            self._note_trade(market, maker.yes_price)
            if self._count_in_group(maker, lots) and maker.leaves:
                self._close(maker, CloseReason.ORDER_GROUP)
            if maker.leaves and not was_tiny and self._has_too_many_tiny(maker):
                self._close(maker, CloseReason.OFF_GRID)
        return lots < most
