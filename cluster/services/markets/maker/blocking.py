"""What the maker does if somebody's order is in the way of a bid, in a market with a taker delay.

It cannot simply take that order: its own would wait, and leave the book empty meanwhile. A second
wallet could use that gap to call off the first wallet's waiting order.
"""

from collections.abc import Sequence
from dataclasses import replace
from typing import Final

from quorumbook.client.record_types.records import OrderRecord
from quorumbook.cluster.services.markets.maker.changes import Changes, Placement
from quorumbook.node.domain.terms import TimeInForce

_MARGIN: Final = 500
"""An order that waits cannot be cancelled after news, so it takes only what is so much cheaper."""
_TAKING_PARTS: Final = 4


def outbid_orders(todo: Changes, resting: Sequence[OrderRecord]) -> list[OrderRecord]:
    """Return the orders that a higher bid replaces. They can safely stay until it is accepted."""
    new = [one.order for one in todo.placements]
    return [
        old
        for old in resting
        if old.order_id in todo.cancels
        and any(one.intent == old.intent and one.price > old.price for one in new)
    ]


def behind(placement: Placement, offer: int, tick: int) -> Placement:
    """Return a bid just below an offer, and an order that takes the offer if it is very cheap.

    Both may be sent: together they have the lots of the rejected bid. A price of 0 means no bid.
    """
    order, taking = placement
    # An offer at the lowest price leaves no room for a bid, so that one is always taken.
    limit = max(tick, (taking.price - _MARGIN) // tick * tick) if taking else 0
    lots = order.lots // _TAKING_PARTS
    bid = replace(order, price=min(order.price, (offer - 1) // tick * tick))
    if offer > limit or not lots:
        return Placement(bid, None)
    taking = replace(order, price=limit, lots=lots, time_in_force=TimeInForce.IOC, expiry_ns=0)
    return Placement(replace(bid, lots=order.lots - lots), taking)
