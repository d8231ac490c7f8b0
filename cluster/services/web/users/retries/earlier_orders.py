"""Finds the first answer to an order that comes again, by its client order id."""

import asyncio
from typing import Final

import msgspec

from quorumbook.client import ClientError, RejectedError, Reply
from quorumbook.client.parlay_legs import is_parlay
from quorumbook.cluster.services.web.exchange.venue.account_feed import CHECK_SECONDS, FILLS_SECONDS
from quorumbook.cluster.services.web.exchange.venue.delay_ends import delay_end
from quorumbook.cluster.services.web.exchange.venue.exchange import Exchange
from quorumbook.cluster.services.web.exchange.venue.past_events import past_executions
from quorumbook.cluster.services.web.transport.http.problems import UNKNOWN, Problem, refused
from quorumbook.cluster.services.web.users.retries.answers import WINDOW_SECONDS
from quorumbook.cluster.services.web.users.retries.order_feed import OrderFeed
from quorumbook.cluster.services.web.users.retries.past_orders import PastOrder, PastOrders
from quorumbook.cluster.services.web.views.meaning import Order
from quorumbook.cluster.services.web.views.order_views import Placed, fills_money
from quorumbook.config import clocks
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

EVENTS_MAX: Final = 8_192
"""How far back to look for an order whose id the exchange still knows."""
_CHECKED_AFTER_ID: Final = frozenset(
    {Code.INSUFFICIENT_FUNDS, Code.INSUFFICIENT_SHARES, Code.WOULD_CROSS, Code.CANNOT_FILL}
)
"""Frequent rejections which show that the id was free."""


class EarlierOrders:
    """The earlier orders of an account, for the orders of one request."""

    __slots__ = ("_exchange", "_knows_all", "_searched", "answer_by", "feed")

    def __init__(self, exchange: Exchange, feed: OrderFeed | None, *, may_repeat: bool) -> None:
        """Without `may_repeat` the request has no name, and is never taken for a retry."""
        self._exchange = exchange
        self.feed = feed
        self._searched = feed if may_repeat else None
        self._knows_all = False
        self.answer_by: float | None = None
        """Until when a retry may wait for the taker delay of its order, as in `delay_end`."""

    async def answer(self, order: Order, *, is_own_id: bool) -> Placed | None:
        """Return the first answer to an order that was placed in the last minutes. Raises Problem.

        An id that the client chose itself may come again with other terms: the exchange decides.
        """
        feed = self._searched
        past = feed.recent_orders.get(order.client_order_id) if feed else None
        if feed is None or past is None:
            return None
        if past.matches(order):
            past = await _with_result(self._exchange, feed, past, self.answer_by)
            return past.answer(order.client_order_id, order.time_in_force)
        if not is_own_id:
            message = "this request came before with other terms"
            raise Problem(422, "idempotency_key_reused", message)
        return None

    async def answer_before_refusal(self, order: Order, *, is_own_id: bool) -> Placed | None:
        """Return the same for an order that the exchange will not see, so that it cannot tell.

        It may be the retry of an order that ran before it expired, or its owner was blocked.
        """
        if self._searched is not None and not self._knows_all:
            await self._searched.learn_all()
            self._knows_all = True
        return await self.answer(order, is_own_id=is_own_id)

    def unless_sent(self, order: Order, refusal: Problem) -> Problem:
        """Return a refusal, or `unknown` for a retry whose first attempt may still be executed."""
        if self._searched and self._searched.recent_orders.is_on_its_way(order.client_order_id):
            message = "this order was sent before, and its result is not known yet: ask again"
            return Problem(504, "outcome_unknown", message, status=UNKNOWN)
        return refusal.copy()

    def note_sent(self, order: Order) -> None:
        """Note that this process sends an order."""
        if self.feed is not None:
            self.feed.recent_orders.note_sent(order.client_order_id)

    def note_placed(self, order_id: int, order: Order) -> None:
        """Note that the exchange has accepted it."""
        if self.feed is not None:
            self.feed.note_placed(order_id, order)

    async def answer_after(self, order: Order, error: ClientError) -> Placed | None:
        """Return the first answer to an order that the exchange has rejected, if it came before.

        The exchange checks the id late: a retry can also be rejected because the market has closed.
        """
        feed = self._searched
        if feed is None or not isinstance(error, RejectedError) or error.code in _CHECKED_AFTER_ID:
            return None
        try:
            async with asyncio.timeout(CHECK_SECONDS):
                past = await self._find(feed, order.client_order_id or 0, error)
        except (ClientError, TimeoutError) as failure:
            if error.code is not Code.CLIENT_ORDER_ID_IN_USE:
                return None
            message = "an order with this id exists, but its result cannot be read now: ask again"
            raise Problem(504, "outcome_unknown", message, status=UNKNOWN) from failure
        if past is None or not past.matches(order):
            return None
        past = await _with_result(self._exchange, feed, past, self.answer_by)
        return past.answer(order.client_order_id, order.time_in_force)

    async def _find(self, feed: OrderFeed, name: int, error: RejectedError) -> PastOrder | None:
        exchange, is_known = self._exchange, error.code is Code.CLIENT_ORDER_ID_IN_USE
        await feed.recent_orders.load()
        if is_known and feed.recent_orders.get(name) is None:
            await feed.catch_up()
        past = feed.recent_orders.get(name)
        if past is None and is_known:
            period = (max(0, feed.sequence - EVENTS_MAX), feed.sequence)
            past = PastOrders(await past_executions(exchange, feed.account, *period)).get(name)
        if past is None and not error.wait_ns:
            one = await exchange.client.queries.order_by_client_id(name, feed.account)
            past = None if one is None else PastOrder.of_open_order(one, error.log_index)
        return past


async def answer_since(
    exchange: Exchange, feed: OrderFeed, name: int, since_ns: int
) -> Placed | None:
    """Return the first answer to the order with a client order id; None if none came since then.

    Raises ClientError, or Problem if the account's events do not reach back far enough.
    """
    past = await order_since(exchange, feed, name, since_ns)
    if past is None or is_parlay(past.market):
        return None
    return (await _with_result(exchange, feed, past)).answer(name)


async def order_since(
    exchange: Exchange, feed: OrderFeed, name: int, since_ns: int
) -> PastOrder | None:
    """Return that order as its events show it so far. Raises the same."""
    await feed.learn_all()
    past = feed.recent_orders.get(name)
    if past is None and clocks.time_ns() - since_ns > WINDOW_SECONDS * NANOSECONDS_PER_SECOND:
        past = await _older_order(exchange, feed, name, since_ns)
    return past


async def _with_result(
    exchange: Exchange, feed: OrderFeed, past: PastOrder, answer_by: float | None = None
) -> PastOrder:
    """Return an order once its taker delay has ended. Raises OutcomeUnknownError."""
    if not past.delay_ns:
        return past
    reply = Reply(
        session=0,
        sequence=0,
        log_index=past.log_index,
        code=Code.OK,
        result=past.order_id,
        filled=-past.delay_ns,
    )
    end = await delay_end(exchange, reply, feed.account, answer_by, is_new=False)
    money = fills_money(await feed.fills(end.order_id, end.log_index, end.filled, FILLS_SECONDS))
    return msgspec.structs.replace(
        past,
        log_index=end.log_index,
        filled=end.filled,
        value=money.value,
        fee=money.fee,
        delay_end=end,
    )


async def _older_order(
    exchange: Exchange, feed: OrderFeed, name: int, since_ns: int
) -> PastOrder | None:
    upto = feed.sequence
    too_old = refused("history_unavailable", "the orders of that time cannot be read here")
    try:
        events = await past_executions(exchange, feed.account, max(0, upto - EVENTS_MAX), upto)
    except TimeoutError as error:
        raise too_old from error
    past = PastOrders(events).get(name)
    # Nodes drop only old events, so a short list is complete for the last minutes.
    if past is None and len(events) >= EVENTS_MAX and events[0].header.stamp_ns > since_ns:
        raise too_old
    return past
