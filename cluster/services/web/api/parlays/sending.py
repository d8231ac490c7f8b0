"""Sends a parlay's bid or sale once, and waits for the house's answer.

Both are orders whose client order ID follows from the idempotency key. So every web process finds
a retry in the account's events, and the exchange rejects one that is sent all the same.
"""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Final, TypedDict

from quorumbook.client import ClientError, OutcomeUnknownError, RejectedError, Reply
from quorumbook.client.commands.parlays import Parlays
from quorumbook.client.history.database import DatabaseError
from quorumbook.client.parlay_legs import is_parlay
from quorumbook.client.record_types.parlay_records import ParlayRecord
from quorumbook.cluster.services.web.api.parlays.refusals import naming_legs, unfilled
from quorumbook.cluster.services.web.api.parlays.views import ParlayTrade
from quorumbook.cluster.services.web.api.routes.orders import default_client_order_id
from quorumbook.cluster.services.web.api.serving.operations import Call
from quorumbook.cluster.services.web.api.trading.acting import act
from quorumbook.cluster.services.web.transport.fairness.waits import Stage, WaitingFor
from quorumbook.cluster.services.web.transport.http.problems import UNKNOWN, Problem, not_found
from quorumbook.cluster.services.web.transport.tracing import NotedOrder
from quorumbook.cluster.services.web.users.parlay_house import already_pending
from quorumbook.cluster.services.web.users.retries import (
    OrderFeed,
    PastOrder,
    key_reused,
    order_id_for_key,
    order_since,
)
from quorumbook.cluster.services.web.views.about import MS
from quorumbook.cluster.services.web.views.amounts import money_text, price_text
from quorumbook.cluster.services.web.views.order_views import Money, total_of
from quorumbook.config import clocks
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import PARLAY_OFFER_NS
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND, PRICE_SCALE

_ANSWER_SECONDS: Final = PARLAY_OFFER_NS / NANOSECONDS_PER_SECOND + 3
"""The order has ended by then, and the page and the agents' server still wait."""
_SENDING_NS: Final = 15 * NANOSECONDS_PER_SECOND
_LATE_NS: Final = 5 * NANOSECONDS_PER_SECOND


class _Terms(TypedDict):
    client_order_id: int
    accept_by_ns: int
    account: int


Command = Callable[[Parlays, _Terms], Awaitable[Reply]]
"""Sends an order with these keyword arguments."""


@dataclass
class HouseOrder:
    """A request to buy a parlay, or to sell one back."""

    action: str
    """What an agent's owner reads if it is rejected."""
    prepare: Callable[[], Awaitable[Command]]
    """Checks it against the house's offer and the owner's open parlays."""
    legs: list[int]
    is_like: Callable[[PastOrder], bool]
    """Returns whether an earlier order has its terms."""


async def parlays_of_owner(call: Call, *, to_send: bool) -> list[ParlayRecord]:
    """Return the bids and open parlays of all accounts of the caller's owner.

    With `to_send`, raises Problem if one waits for the house. Another process may have sent it.
    """
    services = call.services
    accounts = {call.account, *services.owners.accounts_with(call.account)}
    if terms := (await services.house.offer()).terms:
        accounts.discard(terms.account)  # It has everybody's.
    answers = await asyncio.gather(*map(services.exchange.client.queries.parlays, accounts))
    found = [one for some in answers for one in some if one.account in accounts]
    if to_send and any(one.order_id for one in found):
        raise already_pending()
    return found


async def send_once(call: Call, order: HouseOrder) -> ParlayTrade:
    """Return the trade, also to a retry. Raises ClientError, DatabaseError, Problem."""
    services, retries, accept_by_ns = call.services, call.services.retries, _deadline(call)
    if call.signature:  # It need not cover the idempotency key, so a copy may have another one.
        # Giving up early would gain nothing: sending a parlay waits for the database too.
        first_key = await retries.shared_key(call.signature, is_patient=True)
        call.use_first_key(first_key or call.idempotency_key)
        retries.share_key(call.signature, call.idempotency_key)
    name = default_client_order_id(call)
    if call.span is not None:
        call.span.orders.append(NotedOrder(client_order_id=name))
    with WaitingFor(Stage.NODES):
        feed = await services.account_feeds.of(call.account)
        if call.idempotency_key:
            await feed.learn_enough()
    past = feed.recent_orders.get(name)
    if past is None:
        try:
            with services.house.only_order_of(services.shares.of_account(call.account).name):
                await _send(call, feed, order, name, accept_by_ns)
                past = await _ended(feed, name)
        except (ClientError, DatabaseError, Problem) as error:
            past = await _first_attempt(call, feed, name, error)
        else:
            return _trade(past, order.legs, repeated=False)
    if not order.is_like(past):
        raise key_reused()
    return _trade(past if past.has_ended else await _ended(feed, name), order.legs, repeated=True)


async def earlier_trade(call: Call, key: str, since_ns: int) -> ParlayTrade:
    """Return the answer to the request with an idempotency key. Raises ClientError, Problem."""
    feed = await call.services.account_feeds.of(call.account)
    name = order_id_for_key(call.account, key, 0)
    past = await order_since(call.services.exchange, feed, name, since_ns)
    if past is None or not is_parlay(past.market):
        raise _unknown() if feed.recent_orders.is_on_its_way(name) else not_found("parlay")
    return _trade(past if past.has_ended else await _ended(feed, name), (), repeated=True)


def _deadline(call: Call) -> int:
    """Return the time after which the exchange rejects the order, because its sender gives up."""
    latest_ns = clocks.time_ns() + _SENDING_NS
    if call.caller.csrf_token and b"x-not-after" in call.headers:
        return min(latest_ns, int(call.headers[b"x-not-after"]) * MS + _LATE_NS)
    return latest_ns


async def _send(
    call: Call, feed: OrderFeed, order: HouseOrder, name: int, accept_by_ns: int
) -> None:
    if call.unsent is not None and call.unsent.refusal is not None:
        raise call.unsent.refusal.copy()
    terms = _Terms(client_order_id=name, accept_by_ns=accept_by_ns, account=call.account)
    with naming_legs(order.legs):
        command = await order.prepare()
        # A copy may reach another process before that can know the key of the signature.
        async with call.services.retries.claim(call.account, [call.signature]):
            was_sent_before = feed.recent_orders.is_on_its_way(name)
            feed.recent_orders.note_sent(name)
            try:
                await act(call, lambda orders: command(Parlays(orders.sender), terms), order.action)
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
    is_used = isinstance(error, RejectedError) and error.code is Code.CLIENT_ORDER_ID_IN_USE
    if past is None and is_used:
        with suppress(ClientError, Problem):
            past = await order_since(call.services.exchange, feed, name, 0)
    if past is None:
        raise _unknown() if is_used or feed.recent_orders.is_on_its_way(name) else error
    return past


async def _ended(feed: OrderFeed, name: int) -> PastOrder:
    """Return a recent order once it has filled or closed. Raises Problem if that takes too long."""
    news = asyncio.Event()
    feed.listeners[news] = news.set
    try:
        with suppress(TimeoutError), WaitingFor(Stage.HOUSE):
            async with asyncio.timeout(_ANSWER_SECONDS):
                while not feed.ended:
                    if (past := feed.recent_orders.get(name)) and past.has_ended:
                        return past
                    news.clear()
                    await news.wait()
    finally:
        del feed.listeners[news]
    raise _unknown()


def _trade(past: PastOrder, legs: Sequence[int], *, repeated: bool) -> ParlayTrade:
    """Return the answer to an order that has ended. Raises Problem unless it has filled."""
    if not past.filled:
        raise unfilled(past.declined, legs or [one.market for one in past.legs], past.log_index)
    total = total_of(past.intent or 0, Money(past.filled, past.value, past.fee))
    money = money_text(past.filled * PRICE_SCALE), money_text(past.fee), money_text(total)
    return ParlayTrade(past.market, price_text(past.value // past.filled), *money, repeated)


def _unknown() -> Problem:
    message = (
        "the house's answer is not known yet: repeat the request with the same idempotency key"
    )
    return Problem(504, "outcome_unknown", message, status=UNKNOWN)
