"""What an order was like at each of its events, as a query would have shown it then.

Events do not have all of that. They lack the time in force and the expiry, and what an order has
filled before it rests: in an earlier message, before an amendment, or as the order that it
replaces. So the exchange is asked for the order, and the later events are counted back. A new order
that this process has placed needs no query.
"""

import asyncio
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import partial
from typing import Final

from quorumbook.client import ClientError
from quorumbook.client.event_types.events import Event
from quorumbook.client.event_types.private_events import (
    OrderAmended,
    OrderFilled,
    OrderReduced,
    OrderRested,
)
from quorumbook.client.queries import Queries
from quorumbook.client.record_types.records import OrderRecord
from quorumbook.cluster.services.web.exchange.venue.account_feed import AccountFeed
from quorumbook.cluster.services.web.transport.fairness.long_work import gather_in_parts
from quorumbook.cluster.services.web.views.account_events import OrderState
from quorumbook.cluster.services.web.views.meaning import Order

SECONDS: Final = 1.0
"""If the exchange takes longer, events are sent with what they say themselves."""
_ORDERS_A_QUERY: Final = 30
"""A query for one order costs about as much as so many orders in a list of all."""
_QUERIES_MAX: Final = 100
"""Orders that are asked for at the same time."""
_NO_RECORD: Final = OrderRecord._make([0] * len(OrderRecord._fields))
_Change = OrderRested | OrderAmended | OrderReduced
_OrderEvent = _Change | OrderFilled


async def read_states(
    queries: Queries, feed: AccountFeed, events: Sequence[Event]
) -> dict[int, OrderState]:
    """Return `states_of` consecutive events of a feed's account."""
    changed = {one.order_id for one in events if isinstance(one, _Change)}
    if not changed:
        return {}
    first, last = events[0].header, events[-1].header
    # A message may begin in the middle of a log entry.
    known = [
        one
        for one in feed.events
        if one.header.log_index == first.log_index
        and one.header.stream_sequence < first.stream_sequence
    ]
    known += events
    altered = {one.order_id for one in known if isinstance(one, OrderAmended | OrderReduced)}
    records = {one: _as_placed(feed.placed[one]) for one in changed - altered if one in feed.placed}
    if missing := changed - records.keys():
        with suppress(ClientError, TimeoutError):
            async with asyncio.timeout(SECONDS):
                records |= await _records(queries, feed.account, missing)
                if any(one.leaves < one.lots for one in records.values()):
                    await feed.catch_up()  # Events of the records' fills may be still to come.
    if feed.oldest_sequence <= last.stream_sequence + 1:
        known += feed.after(last.stream_sequence)
    return states_of([one for one in known if getattr(one, "order_id", 0) in changed], records)


def states_of(events: Sequence[Event], records: Mapping[int, OrderRecord]) -> dict[int, OrderState]:
    """Return the state of its order after each event that opens or changes one, by sequence.

    `records` are the orders as they were placed, or as of any moment after the first event.
    """
    of_order: dict[int, list[_OrderEvent]] = defaultdict(list)
    for event in events:
        if isinstance(event, _OrderEvent):
            of_order[event.order_id].append(event)
    return {
        sequence: state
        for order_id, own in of_order.items()
        for sequence, state in _states(own, records.get(order_id))
    }


def _states(
    events: Sequence[_OrderEvent], record: OrderRecord | None
) -> Iterator[tuple[int, OrderState]]:
    filled = _filled_before(events, record)
    is_amended = any(isinstance(one, OrderAmended) for one in events)
    price = record.price if record and not is_amended else None
    is_new = True
    for event in events:
        if isinstance(event, OrderFilled):
            filled = None if filled is None else filled + event.lots
            continue
        if not isinstance(event, OrderReduced):
            price = event.price
        is_new = is_new and isinstance(event, OrderRested)
        yield event.header.stream_sequence, OrderState(filled, price, is_new, record)


def _filled_before(events: Sequence[_OrderEvent], record: OrderRecord | None) -> int | None:
    """Return what an order had filled before its first event here; None if nothing tells."""
    fills: list[OrderFilled] = []
    for event in events:
        if isinstance(event, OrderAmended):
            return event.lots - event.leaves - sum(one.lots for one in fills)
        if isinstance(event, OrderFilled):
            fills.append(event)
    # Without an amendment, `leaves` only falls. So it tells which fills the record includes.
    if record is not None and any(one.leaves == record.leaves for one in events):
        included = sum(one.lots for one in fills if one.leaves >= record.leaves)
        return max(0, record.lots - record.leaves - included)
    return 0 if any(isinstance(one, OrderRested) for one in events) else None


def _as_placed(order: Order) -> OrderRecord:
    """Return an order before its first fill, with the fields that streams read."""
    return _NO_RECORD._replace(
        intent=order.intent,
        time_in_force=order.time_in_force,
        lots=order.lots,
        leaves=order.lots,
        expiry_ns=order.expiry_ns,
        flags=order.flags,
        group=order.group,
    )


async def _records(queries: Queries, account: int, ids: Collection[int]) -> dict[int, OrderRecord]:
    """Ask the node that has sent the events, so that no answer is older than they are."""
    ask = partial(queries.order, account=account, linearizable=False)
    record = await queries.account(account, linearizable=False) if len(ids) > _QUERIES_MAX else None
    found: Sequence[OrderRecord | None]
    if record is not None and record.orders <= _ORDERS_A_QUERY * len(ids):
        found = await queries.open_orders(account, linearizable=False)
    else:
        found = await gather_in_parts(ask, list(ids), _QUERIES_MAX)
    return {one.order_id: one for one in found if one is not None and one.order_id in ids}
