"""Orders for an account that was checked before: what every API of the web process goes through.

APIs in the form of other exchanges use it, too: they have their own requests and logins,
and call `place_order` with a client order id that is always the same for the same request.
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Sequence
from functools import partial
from typing import TYPE_CHECKING, Final

from blake3 import blake3

from quorumbook.client import ClientError, RejectedError, Reply
from quorumbook.client.event_types.private_events import OrderFilled
from quorumbook.cluster.web.http.problems import UNKNOWN, Problem, refused
from quorumbook.cluster.web.venue.acting import act, refusal_of
from quorumbook.cluster.web.venue.past_events import past_executions
from quorumbook.cluster.web.venue.past_orders import PastOrder, PastOrders
from quorumbook.cluster.web.views.meaning import Order, OrderTerms
from quorumbook.cluster.web.views.order_views import Placed, placed_with
from quorumbook.node.domain.codes import Code

if TYPE_CHECKING:
    from quorumbook.client.commands.order_entry import OrderEntry
    from quorumbook.cluster.web.http.operations import Call
    from quorumbook.cluster.web.services import Services
    from quorumbook.cluster.web.venue.account_feed import AccountFeed

FILLS_SECONDS: Final = 2.0
"""An order is answered without its prices if the stream with its fills is later than this."""
TERMS: Final = (
    *("market", "intent", "price", "lots", "time_in_force", "client_order_id", "expiry_ns"),
    *("self_trade", "spend", "flags"),
)
CHECK_SECONDS: Final = 10.0
"""To find out whether an order was placed before. After that it is refused."""
EVENTS_MAX: Final = 8_192
"""How far back to look for an order whose id the exchange still knows."""
_NOT_SHOWN: Final = "the exchange has not shown in time whether this order was placed before"
_CHECKED_AFTER_ID: Final = frozenset(
    {Code.INSUFFICIENT_FUNDS, Code.INSUFFICIENT_SHARES, Code.WOULD_CROSS, Code.CANNOT_FILL}
)
"""Frequent rejections which show that the id was free."""


def client_order_id_of(name: bytes) -> int:
    """Return the client order id that a name always has, such as that of a request.

    It has 62 bits, so answers show it as text. It must never change: a retry across an upgrade
    would run twice.
    """
    return (int.from_bytes(blake3(name).digest(length=8), "little") >> 2) + 1


async def place_order(
    call: Call, order: Order, *, may_repeat: bool, is_own_id: bool = False
) -> Placed:
    """Place an order, and return what it came to. Raises ClientError, Problem.

    With `may_repeat` its client order id belongs to one request: if the order was placed before,
    the answer is that of the first time. `is_own_id` is as in `earlier_answer`.
    """
    services, account = call.services, call.account
    feed = services.account_feeds.running(account)
    if feed is None or (may_repeat and not (feed.recent_orders.are_all_own and feed.is_fresh)):
        feed = await feed_for_orders(services, account, may_repeat=may_repeat)
    before = earlier_answer(feed, order, is_own_id=is_own_id) if may_repeat else None
    if before is not None:
        return before
    refusal = order.lateness() if type(order) is OrderTerms and order.expiration else None
    if refusal is None and services.admission.has_rules:
        refusal = await refusal_of(call, order)
    if refusal is not None:
        await learn_earlier_orders(feed if may_repeat else None)
        before = earlier_answer(feed, order, is_own_id=is_own_id) if may_repeat else None
        if before is None:
            raise refusal
        return before
    if feed is not None:
        feed.recent_orders.note_sent(order.client_order_id)
    try:
        reply = await act(call, partial(_send, account, order), order)
    except RejectedError as error:
        before = await first_answer(services, feed, order, error) if may_repeat else None
        if before is None:
            raise
        return before
    if not reply.filled:
        return placed_with(reply.log_index, reply.result, order.client_order_id, 0, ())
    return await placed(feed, reply, order.client_order_id)


def _send(account: int, one: Order, orders: OrderEntry) -> Awaitable[Reply]:
    """Send an order. A plain one needs none of the client's checks and conversions."""
    name, sender = one.client_order_id, orders.sender
    if (
        name
        and sender.session.has_room
        and not (one.expiry_ns or one.self_trade or one.spend or one.flags)
    ):
        terms = (account, one.market, name, one.price, one.intent, one.time_in_force, one.lots)
        try:
            return sender.submit(lambda frames: frames.place(*terms))
        except (ValueError, OverflowError):
            pass  # A number does not fit. The client's check names it.
    return orders.place(account=account, **{name: getattr(one, name) for name in TERMS})


async def feed_for_orders(
    services: Services, account: int, *, may_repeat: bool
) -> AccountFeed | None:
    """Return an account's feed. Raises ClientError, Problem.

    With `may_repeat`, the feed or the exchange knows each recent order of the account.
    """
    if not may_repeat:
        return await services.feed_of(account)
    feed = await services.account_feeds.of(account)
    recent = feed.recent_orders
    if recent.are_all_own and feed.is_fresh:
        return feed
    try:
        async with asyncio.timeout(CHECK_SECONDS):
            # An account cannot have closed more orders than it has events.
            if not recent.is_complete and feed.sequence > await services.exchange.remembered_ids():
                await recent.load()
            if recent.has_other_senders or not feed.is_fresh:
                await feed.catch_up()
    except TimeoutError as error:
        raise refused("exchange_unavailable", _NOT_SHOWN) from error
    return feed


async def learn_earlier_orders(feed: AccountFeed | None) -> None:
    """Have a feed know all recent orders, before one is refused without asking the exchange.

    It may be the retry of an order that ran before its owner was blocked. Raises Problem.
    """
    if feed is None:
        return
    try:
        async with asyncio.timeout(CHECK_SECONDS):
            await feed.recent_orders.load()
            await feed.catch_up()
    except TimeoutError as error:
        raise refused("exchange_unavailable", _NOT_SHOWN) from error


def earlier_answer(feed: AccountFeed | None, order: Order, *, is_own_id: bool) -> Placed | None:
    """Return the first answer to an order that was placed in the last minutes. Raises Problem.

    An id that the client chose itself may come again with other terms: the exchange decides then.
    """
    past = feed.recent_orders.get(order.client_order_id) if feed else None
    if past is None:
        return None
    if past.matches(order):
        return past.answer(order)
    if not is_own_id:
        raise Problem(422, "idempotency_key_reused", "this request came before with other terms")
    return None


async def first_answer(
    services: Services, feed: AccountFeed | None, order: Order, error: ClientError
) -> Placed | None:
    """Return the first answer to an order that the exchange has rejected, if it came before.

    The exchange checks the id late: a retry can also be rejected because the market has closed.
    """
    if feed is None or not isinstance(error, RejectedError) or error.code in _CHECKED_AFTER_ID:
        return None
    is_known = error.code is Code.CLIENT_ORDER_ID_IN_USE
    try:
        async with asyncio.timeout(CHECK_SECONDS):
            past = await _find(services, feed, order, error)
    except (ClientError, TimeoutError) as failure:
        if not is_known:
            return None
        message = "an order with this id exists, but its result cannot be read now: ask again"
        raise Problem(504, "outcome_unknown", message, status=UNKNOWN) from failure
    return past.answer(order) if past is not None and past.matches(order) else None


async def _find(
    services: Services, feed: AccountFeed, order: Order, error: RejectedError
) -> PastOrder | None:
    name, is_known = order.client_order_id or 0, error.code is Code.CLIENT_ORDER_ID_IN_USE
    await feed.recent_orders.load()
    if is_known and feed.recent_orders.get(name) is None:
        await feed.catch_up()
    past = feed.recent_orders.get(name)
    if past is None and is_known:
        period = (max(0, feed.sequence - EVENTS_MAX), feed.sequence)
        past = PastOrders(await past_executions(services.exchange, feed.account, *period)).get(name)
    if past is None and not error.wait_ns:
        one = await services.exchange.client.queries.order_by_client_id(name, feed.account)
        past = None if one is None else PastOrder.of_open_order(one, error.log_index)
    return past


async def placed(feed: AccountFeed | None, reply: Reply, client_order_id: int | None) -> Placed:
    """Return the answer to an order, with the prices of what it filled at once."""
    fills: Sequence[OrderFilled] = ()
    if reply.filled and feed is not None:
        fills = await feed.fills(reply.result, reply.log_index, reply.filled, FILLS_SECONDS)
    return placed_with(reply.log_index, reply.result, client_order_id, reply.filled, fills)
