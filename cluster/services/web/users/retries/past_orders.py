"""The orders that an account has placed, by client order id, from the events of its stream."""

from collections import OrderedDict
from collections.abc import Iterable, Iterator
from typing import Final

import msgspec

from quorumbook.client.event_types.events import Event
from quorumbook.client.event_types.private_events import (
    DelayEnded,
    OrderAmended,
    OrderClosed,
    OrderDelayed,
    OrderFilled,
    OrderRested,
    ParlayChanged,
    ParlayDeclined,
)
from quorumbook.client.parlay_legs import ParlayLeg, is_parlay
from quorumbook.client.record_types.records import OrderRecord
from quorumbook.cluster.services.web.views.delay_results import DelayEnd, after_delay
from quorumbook.cluster.services.web.views.meaning import Order
from quorumbook.cluster.services.web.views.order_views import Money, Placed, placed_for
from quorumbook.node.domain.terms import CloseReason, Liquidity, OrderFlag

_ON_ARRIVAL: Final = frozenset(
    {CloseReason.IMMEDIATE, CloseReason.SPENT, CloseReason.FILL_LIMIT, CloseReason.SELF_TRADE}
)
"""Why an order can be closed before it has rested or filled."""
_OrderEvent = OrderRested | OrderFilled | OrderClosed
_HouseAnswer = OrderFilled | OrderClosed | ParlayDeclined


class PastOrder(msgspec.Struct, gc=False):
    """An order as it arrived. Terms that its events do not show are None."""

    order_id: int
    log_index: int
    stamp_ns: int
    market: int
    lots: int
    intent: int | None = None
    price: int | None = None
    filled: int = 0
    value: int = 0
    fee: int = 0
    is_own: bool = False
    """Whether this process has sent it."""
    delay_ns: int = 0
    """Its taker delay, while it waits."""
    delay_end: DelayEnd | None = None
    has_ended: bool = False
    """Only a parlay's order is followed until it fills or closes."""
    legs: tuple[ParlayLeg, ...] = ()
    declined: ParlayDeclined | None = None

    @classmethod
    def of_open_order(cls, one: OrderRecord, log_index: int) -> PastOrder:
        """Return an open order whose events are gone, and with them the prices of its fills."""
        terms = (one.market, one.lots, one.intent, one.price)
        return cls(one.order_id, log_index, 0, *terms, filled=one.lots - one.leaves)

    def matches(self, order: Order) -> bool:
        """Return whether `order` has the same terms, as far as they are known."""
        may_be_cut = bool(order.spend or order.flags & OrderFlag.REDUCE_ONLY)
        return (
            self.market == order.market
            and self.intent in {None, order.intent}
            and self.price in {None, order.price}
            and (may_be_cut or self.lots == order.lots)
        )

    def answer(self, client_order_id: int | None, time_in_force: int = 0) -> Placed:
        """Return the answer for a request that repeats this order. Raises RejectedError."""
        money = Money(self.filled, self.value, self.fee)
        names = (self.log_index, self.order_id, client_order_id)
        placed = placed_for(*names, self.intent or 0, money, repeated=True)
        return after_delay(placed, self.delay_end, time_in_force) if self.delay_end else placed


class PastOrders:
    """The newest order of each client order id, the oldest first."""

    def __init__(self, events: Iterable[Event] = ()) -> None:
        """Begin with the orders that arrived in these events."""
        self._orders: OrderedDict[int, PastOrder] = OrderedDict()
        self._amended = 0, 0
        """An order and a log index. The events after an amendment look like an arrival."""
        self._early_answers: list[_HouseAnswer] = []
        """To the orders of parlays that were waiting when these events began."""
        self.add(events)

    def __len__(self) -> int:
        """Return how many orders are kept."""
        return len(self._orders)

    def get(self, client_order_id: int | None) -> PastOrder | None:
        """Return the order with this id."""
        return self._orders.get(client_order_id or 0)

    def newest_first(self) -> Iterator[PastOrder]:
        """Yield the orders."""
        return reversed(self._orders.values())

    def add(self, events: Iterable[Event]) -> list[tuple[int, PastOrder]]:
        """Take the next events. Return the orders that arrived in them, with their client ids."""
        arrived = []
        for event in events:
            if type(event) is OrderRested and event.client_order_id not in self._orders:
                # A new order that has filled nothing, as most are.
                header, order_id, name, market, price, lots, intent = event
                log_index = header.log_index
                if self._amended != (order_id, log_index):
                    order = self._orders[name] = PastOrder(
                        order_id, log_index, header.stamp_ns, market, lots, intent, price
                    )
                    arrived.append((name, order))
            elif isinstance(event, OrderAmended):
                self._amended = event.order_id, event.header.log_index
            elif isinstance(event, _OrderEvent) and self._is_arrival(event) and self._take(event):
                arrived.append((event.client_order_id, self._orders[event.client_order_id]))
            elif isinstance(event, OrderDelayed):
                arrived.append((event.client_order_id, self._begin_delay(event)))
            elif isinstance(event, DelayEnded):
                self._end_delay(event)
            elif isinstance(event, _HouseAnswer) and is_parlay(event.market):
                self._answered(event)
            elif isinstance(event, ParlayChanged) and self._orders:
                newest = next(self.newest_first())  # The event follows its order at once.
                if newest.order_id == event.order_id:
                    newest.legs = event.legs
        return arrived

    def _answered(self, event: _HouseAnswer) -> None:
        order = self._orders.get(event.client_order_id)
        if order is None or order.order_id != event.order_id:
            self._early_answers.append(event)
        elif isinstance(event, ParlayDeclined):
            order.declined = event
        else:
            order.has_ended = True
            if isinstance(event, OrderFilled):
                order.filled, order.value, order.fee = (
                    event.lots,
                    event.lots * event.price,
                    event.fee,
                )

    def _begin_delay(self, event: OrderDelayed) -> PastOrder:
        header, name = event.header, event.client_order_id
        where = (event.order_id, header.log_index, header.stamp_ns, event.market)
        order = self._orders[name] = PastOrder(*where, event.lots, event.intent, event.price)
        order.delay_ns = event.until_ns - header.stamp_ns
        self._orders.move_to_end(name)
        return order

    def _end_delay(self, event: DelayEnded) -> None:
        order = self._orders.get(event.client_order_id)
        if order is not None and order.order_id == event.order_id:
            order.log_index, order.delay_ns, order.delay_end = event.header.log_index, 0, event

    def add_earlier(self, earlier: PastOrders) -> None:
        """Take the orders that arrived before these."""
        self._orders = earlier._orders | self._orders
        answers, self._early_answers = self._early_answers, []
        self.add(answers)

    def remove_before(self, stamp_ns: int) -> None:
        """Forget the orders that arrived before this time."""
        while self._orders and next(iter(self._orders.values())).stamp_ns < stamp_ns:
            self._orders.popitem(last=False)

    def _is_arrival(self, event: _OrderEvent) -> bool:
        if self._amended == (event.order_id, event.header.log_index):
            return False
        if isinstance(event, OrderFilled):
            return event.liquidity == Liquidity.TAKER
        return isinstance(event, OrderRested) or event.reason in _ON_ARRIVAL

    def _take(self, event: _OrderEvent) -> bool:
        """Note an event of an order's arrival; return whether it is the first."""
        header, name = event.header, event.client_order_id
        filled = event.lots if isinstance(event, OrderFilled) else 0
        known = order = self._orders.get(name)
        if order is None or order.order_id != event.order_id:
            where = (event.order_id, header.log_index, header.stamp_ns, event.market)
            order = self._orders[name] = PastOrder(*where, filled + event.leaves)
            self._orders.move_to_end(name)
        if order.log_index != header.log_index and not order.delay_ns:
            return False
        if isinstance(event, OrderRested):
            order.intent, order.price = event.intent, event.price
        elif isinstance(event, OrderFilled):
            order.intent = event.intent
            order.filled += filled
            order.value += filled * event.price
            order.fee += event.fee
        return order is not known
