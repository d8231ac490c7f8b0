"""All resting orders with their accounts, and what keeps them from being filled."""

from typing import Final, NamedTuple

from msgspec import Struct, field

from quorumbook.client.formats import events as formats
from quorumbook.node.domain import events as layout
from quorumbook.node.domain import terms
from quorumbook.node.domain.units import ORDER_GROUP_WINDOW, PRICE_SCALE

_WINDOW_NS: Final = ORDER_GROUP_WINDOW + ORDER_GROUP_WINDOW // 15
"""The engine counts a fill for up to a fifteenth longer than the window."""


class Order(NamedTuple):
    """A resting order. The price is that of YES."""

    account: int
    market: int
    intent: int
    price: int
    lots: int

    @property
    def is_bid(self) -> bool:
        """Whether it is on the side that buys YES."""
        return self.intent in {terms.BUY_YES, terms.SELL_NO}


class Book(Struct):
    """The state after all events before `until_ns`. It has nothing about idle accounts."""

    rewinds: int = 0
    """Of the history. After another one, its log indexes mean other entries."""
    until_ns: int = 0
    private_index: int = 0
    venue_index: int = 0
    orders: dict[int, Order] = field(default_factory=dict)
    groups: dict[int, dict[int, int]] = field(default_factory=dict)
    """The limits of active order groups, by account and number."""
    fills: dict[int, list[tuple[int, int]]] = field(default_factory=dict)
    """Time and lots of the recent fills of accounts with such groups."""
    pauses: set[tuple[int, int]] = field(default_factory=set)
    """Scope and subject. At every level of a pause, nobody can take a resting order."""

    def apply(self, kind: int, account: int, stamp_ns: int, frames: bytes, start: int) -> int:
        """Apply a private event; return the ID of the order that it is about, or 0."""
        order_id: int = 0
        if kind == layout.ORDER_RESTED:
            order_id, _, market, price, lots, intent = formats.ORDER_RESTED.unpack_from(
                frames, start
            )
            self.orders[order_id] = Order(account, market, intent, _of_yes(intent, price), lots)
        elif kind == layout.ORDER_CLOSED:
            order_id = formats.ORDER_CLOSED.unpack_from(frames, start)[0]
            self.orders.pop(order_id, None)
        elif kind == layout.ORDER_FILLED:
            order_id, _, _, _, lots, leaves, *_ = formats.ORDER_FILLED.unpack_from(frames, start)
            self._change(order_id, leaves)
            if account in self.groups:
                self._note_fill(account, stamp_ns, lots)
        elif kind == layout.ORDER_REDUCED:
            order_id, _, _, _, leaves = formats.ORDER_REDUCED.unpack_from(frames, start)
            self._change(order_id, leaves)
        elif kind == layout.ORDER_AMENDED:
            order_id, _, _, price, _, leaves, _ = formats.ORDER_AMENDED.unpack_from(frames, start)
            self._change(order_id, leaves, price)
        elif kind == layout.ORDER_GROUP_CHANGED:
            number, state, limit, _ = formats.ORDER_GROUP_CHANGED.unpack_from(frames, start)
            self._set_group(account, number, limit if state == terms.GROUP_ACTIVE else 0)
        return order_id

    def room(self, account: int, now_ns: int) -> int | None:
        """Return how many lots an account's orders can surely fill; None without a limit.

        Events do not say which orders are in a group. So each counts as in the smallest one.
        """
        limits = self.groups.get(account)
        if limits is None:
            return None
        recent = (lots for at, lots in self.fills.get(account, ()) if at > now_ns - _WINDOW_NS)
        return max(0, min(limits.values()) - sum(recent))

    def is_paused(self, market: int, event: int) -> bool:
        """Return whether a pause covers everybody in a market."""
        scopes = (terms.PAUSE_VENUE, 0), (terms.PAUSE_EVENT, event), (terms.PAUSE_MARKET, market)
        return not self.pauses.isdisjoint(scopes)

    def clear(self) -> None:
        """Forget all that missing events may have ended."""
        self.orders, self.groups, self.fills, self.pauses = {}, {}, {}, set()

    def _change(self, order_id: int, lots: int, price: int = 0) -> None:
        order = self.orders.pop(order_id, None)
        if order is not None and lots:
            price = _of_yes(order.intent, price) if price else order.price
            self.orders[order_id] = order._replace(price=price, lots=lots)

    def _note_fill(self, account: int, stamp_ns: int, lots: int) -> None:
        fills = self.fills.setdefault(account, [])
        fills.append((stamp_ns, lots))
        if fills[0][0] < stamp_ns - 2 * _WINDOW_NS:
            fills[:] = [one for one in fills if one[0] > stamp_ns - _WINDOW_NS]

    def _set_group(self, account: int, number: int, limit: int) -> None:
        limits = self.groups.setdefault(account, {})
        limits[number] = limit
        if not limit:
            del limits[number]
        if not limits:
            del self.groups[account]
            self.fills.pop(account, None)


def _of_yes(intent: int, price: int) -> int:
    return price if intent in {terms.BUY_YES, terms.SELL_YES} else PRICE_SCALE - price
