"""Sends a parlay's bid or sale once, and waits for the house's answer.

Both are orders whose client order ID follows from the idempotency key. So every web process finds
a retry in the account's events, and the exchange rejects one that is sent all the same.
"""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Final

from quorumbook.client.commands.parlays import Parlays
from quorumbook.client.parlay_legs import is_parlay
from quorumbook.client.record_types.parlay_records import ParlayRecord

from quorumbook.client import ClientError, OutcomeUnknownError, Reply
from quorumbook.client.history.database import DatabaseError
from quorumbook.cluster.web.http.problems import UNKNOWN, Problem
from quorumbook.cluster.web.parlays.house import already_pending
from quorumbook.cluster.web.parlays.refusals import naming_legs, unfilled
from quorumbook.cluster.web.parlays.views import ParlayTrade
from quorumbook.cluster.web.retries.answers import key_reused
from quorumbook.cluster.web.retries.order_feed import OrderFeed
from quorumbook.cluster.web.retries.past_orders import PastOrder
from quorumbook.cluster.web.routes.orders import default_client_order_id
from quorumbook.cluster.web.serving.operations import Call
from quorumbook.cluster.web.trading.acting import act
from quorumbook.cluster.web.views.amounts import money_text, price_text
from quorumbook.cluster.web.views.order_views import Money, total_of
from quorumbook.node.domain.terms import PARLAY_OFFER_NS, Intent
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND, PRICE_SCALE

_ANSWER_SECONDS: Final = PARLAY_OFFER_NS / NANOSECONDS_PER_SECOND + 3
"""The order has ended by then, and the page and the agents' server still wait."""
Command = Callable[[Parlays, int], Awaitable[Reply]]
"""Sends an order with a client order ID."""


@dataclass
class HouseOrder:
    """A request to buy a parlay, or to sell one back."""

    action: str
    """What an agent's owner reads if it is rejected."""
    prepare: Callable[[list[ParlayRecord]], Awaitable[Command]]
    """Checks it against the house's offer and the owner's open parlays."""
    legs: list[int]
    sold: int = 0
    """The parlay of a sale."""

    def is_like(self, past: PastOrder) -> bool:
        """Return whether this can be a retry of an earlier order."""
        if self.sold:
            return (past.market, past.intent) == (self.sold, Intent.SELL_YES)
        return is_parlay(past.market) and past.intent == Intent.BUY_YES


async def parlays_of_owner(call: Call) -> list[ParlayRecord]:
    """Return the bids and open parlays of all accounts of the caller's owner."""
    queries = call.services.exchange.client.queries
    accounts = {call.account, *call.services.owners.accounts_with(call.account)}
    found = await asyncio.gather(*map(queries.parlays, accounts))
    return [one for some in found for one in some if one.account in accounts]


async def send_once(call: Call, order: HouseOrder) -> ParlayTrade:
    """Return the trade, also to a retry. Raises ClientError, DatabaseError, Problem."""
    services, name = call.services, default_client_order_id(call)
    feed = await services.account_feeds.of(call.account)
    if call.idempotency_key:
        await feed.learn_enough()
    past = feed.recent_orders.get(name)
    if past is None:
        try:
            with services.house.only_order_of(services.shares.of_account(call.account).name):
                await _send(call, feed, order, name)
                past = await ended_order(feed, name)
        except (ClientError, DatabaseError, Problem) as error:
            past = await _first_attempt(call, feed, name, error)
        else:
            return trade_of(past, order.legs, repeated=False)
    if not order.is_like(past):
        raise key_reused()
    return trade_of(await ended_order(feed, name), order.legs, repeated=True)


async def _send(call: Call, feed: OrderFeed, order: HouseOrder, name: int) -> None:
    if call.unsent is not None and call.unsent.refusal is not None:
        raise call.unsent.refusal.copy()
    held = await parlays_of_owner(call)
    if any(one.order_id for one in held):  # Another process has sent it.
        raise already_pending()
    with naming_legs(order.legs):
        command = await order.prepare(held)
        # The signature does not cover the idempotency key, so a copy could come with another one.
        async with call.services.retries.claim(call.account, [call.signature]):
            was_sent_before = feed.recent_orders.is_on_its_way(name)
            feed.recent_orders.note_sent(name)
            try:
                await act(call, lambda orders: command(Parlays(orders.sender), name), order.action)
            except (ClientError, Problem) as error:
                if not (was_sent_before or isinstance(error, OutcomeUnknownError)):
                    feed.recent_orders.note_failed(name)
                raise


async def _first_attempt(call: Call, feed: OrderFeed, name: int, error: Exception) -> PastOrder:
    """Return the order that a failed request repeats, or raise its error.

    A retry can fail where the first attempt did not, for example because the match has started.
    """
    is_unknown = isinstance(error, OutcomeUnknownError) or getattr(error, "status", "") == UNKNOWN
    if is_unknown or not call.idempotency_key:
        raise error
    if not (call.unsent and call.unsent.refusal):  # In overload, a refusal must ask no node.
        await feed.learn_all()
    past = feed.recent_orders.get(name)
    if past is None:
        raise _unknown() if feed.recent_orders.is_on_its_way(name) else error
    return past


async def ended_order(feed: OrderFeed, name: int) -> PastOrder:
    """Return a recent order once it has filled or closed. Raises Problem if that takes too long."""
    news = asyncio.Event()
    feed.listeners[news] = news.set
    try:
        with suppress(TimeoutError):
            async with asyncio.timeout(_ANSWER_SECONDS):
                while not feed.ended:
                    if (past := feed.recent_orders.get(name)) and past.has_ended:
                        return past
                    news.clear()
                    await news.wait()
    finally:
        del feed.listeners[news]
    raise _unknown()


def trade_of(past: PastOrder, legs: Sequence[int], *, repeated: bool) -> ParlayTrade:
    """Return the answer to an order that has ended. Raises Problem unless it has filled."""
    if not past.filled:
        raise unfilled(past.declined, legs, past.log_index)
    total = total_of(past.intent or 0, Money(past.filled, past.value, past.fee))
    money = money_text(past.filled * PRICE_SCALE), money_text(past.fee), money_text(total)
    return ParlayTrade(past.market, price_text(past.value // past.filled), *money, repeated)


def _unknown() -> Problem:
    message = (
        "the house's answer is not known yet: repeat the request with the same idempotency key"
    )
    return Problem(504, "outcome_unknown", message, status=UNKNOWN)
