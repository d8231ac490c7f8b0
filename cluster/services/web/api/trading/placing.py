"""Orders for an account that was checked before: what every API of the web process goes through.

APIs in the form of other exchanges use it, too: they have their own requests and logins,
and call `place_order` with a client order id that is always the same for the same request.
"""

import asyncio
from collections.abc import Sequence
from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING, Final

from quorumbook.client import ClientError, NewOrder, RejectedError, Reply
from quorumbook.client.event_types.private_events import OrderFilled
from quorumbook.cluster.services.web.api.trading.acting import (
    act,
    act_many,
    note_failure,
    refusal_of,
)
from quorumbook.cluster.services.web.api.trading.edited_texts import read_texts, refusal_after_edit
from quorumbook.cluster.services.web.exchange.venue.account_feed import FILLS_SECONDS
from quorumbook.cluster.services.web.exchange.venue.delay_ends import delay_end
from quorumbook.cluster.services.web.transport.fairness.command_queue import WAIT_SECONDS
from quorumbook.cluster.services.web.transport.fairness.waits import Stage, WaitingFor, note_wait
from quorumbook.cluster.services.web.transport.http.problems import (
    REJECTED,
    Problem,
    ProblemAnswer,
    invalid,
    problem_of,
)
from quorumbook.cluster.services.web.transport.tracing import NotedOrder
from quorumbook.cluster.services.web.users.retries import EarlierOrders
from quorumbook.cluster.services.web.views.delay_results import after_delay
from quorumbook.cluster.services.web.views.meaning import Order, OrderTerms
from quorumbook.cluster.services.web.views.order_views import Placed, placed_with
from quorumbook.config import clocks
from quorumbook.node.domain.terms import TimeInForce

if TYPE_CHECKING:
    from quorumbook.client.commands.command_sender import Write
    from quorumbook.client.commands.order_entry import OrderEntry
    from quorumbook.cluster.services.web.api.serving.operations import Call
    from quorumbook.cluster.services.web.exchange.venue.account_feed import AccountFeed

TERMS: Final = (
    *("market", "intent", "price", "lots", "time_in_force", "client_order_id", "expiry_ns"),
    *("self_trade", "spend", "flags", "group"),
)


async def place_order(
    call: Call,
    order: Order,
    *,
    may_repeat: bool,
    is_own_id: bool = False,
    last_edit: int | None = None,
    answer_by: float | None = None,
) -> Placed:
    """Place an order, and return what it came to. Raises ClientError, Problem.

    With `may_repeat` its client order id belongs to one request: if the order was placed before,
    the answer is that of the first time. `is_own_id` says that the client chose that id.
    With `last_edit`, the order is rejected if its market's texts were edited after that time.
    With `answer_by`, a taker delay that lasts beyond that monotonic time raises StillWaitingError.
    """
    account, noted = call.account, note_order(call, order)
    if last_edit is not None and not (call.unsent and call.unsent.refusal):
        await read_texts(call.services, [order.market])
    earlier = await call.services.retries.earlier_orders(account, may_repeat=may_repeat)
    earlier.answer_by = answer_by
    before = await answer_without_sending(call, earlier, order, last_edit, is_own_id=is_own_id)
    if before is not None:
        return before
    earlier.note_sent(order)
    outcome: Reply | ClientError
    try:
        outcome = await act(call, partial(_send, account, order), order)
    except RejectedError as error:
        outcome = error
    else:
        noted.order_id = outcome.result
    if isinstance(outcome, ClientError) or not outcome.is_waiting:
        return await answer_to(earlier, order, outcome)
    return await answer_after_delay(call, earlier, order, outcome, answer_by)


async def answer_after_delay(
    call: Call, earlier: EarlierOrders, order: Order, reply: Reply, answer_by: float | None = None
) -> Placed:
    """Return the answer to an order that has just entered a taker delay, once that has ended."""
    end = await delay_end(
        call.services.exchange, reply, call.account, answer_by, is_new=True, feed=earlier.feed
    )
    reply = reply._replace(log_index=end.log_index, filled=end.filled)
    return after_delay(await answer_to(earlier, order, reply), end, order.time_in_force)


async def place_orders(
    call: Call,
    orders: Sequence[NewOrder],
    are_own_ids: Sequence[bool],
    *,
    may_repeat: bool,
    last_edits: Sequence[int | None] = (),
) -> list[Placed | ProblemAnswer]:
    """Do the same for orders that are sent together, and return the answer to each."""
    noted = [note_order(call, one) for one in orders]
    last_edits = last_edits or [None] * len(orders)
    if any(one is not None for one in last_edits):
        await read_texts(call.services, [one.market for one in orders])
    earlier = await call.services.retries.earlier_orders(call.account, may_repeat=may_repeat)
    answers: dict[int, Placed | ProblemAnswer] = {}
    for at, order in enumerate(orders):
        try:
            before = await answer_without_sending(
                call, earlier, order, last_edits[at], is_own_id=are_own_ids[at]
            )
        except (Problem, ClientError) as error:
            answers[at] = answer_for(call, error)
        else:
            if before is not None:
                answers[at] = before
    sent = [at for at in range(len(orders)) if at not in answers]
    new = [orders[at] for at in sent]
    for order in new:
        earlier.note_sent(order)
    replies = await act_many(call, lambda entry: entry.place_many(new, account=call.account), new)
    for at, order, reply in zip(sent, new, replies, strict=True):
        if isinstance(reply, Reply):
            noted[at].order_id = reply.result
        try:
            answers[at] = await answer_to(earlier, order, reply)
        except (Problem, ClientError) as error:
            answers[at] = answer_for(call, error)
    if _may_wait(call.services.exchange.client.orders):
        delayed = await asyncio.gather(*(_with_delay(call, orders[at], answers[at]) for at in sent))
        answers.update(zip(sent, delayed, strict=True))
    return [answers[at] for at in range(len(orders))]


def note_order(call: Call, order: Order) -> NotedOrder:
    """Name an order in its request's span, before anything can fail."""
    noted = NotedOrder(order.market, order.client_order_id)
    if call.span is not None:
        call.span.orders.append(noted)
    return noted


async def _with_delay(
    call: Call, order: Order, answer: Placed | ProblemAnswer
) -> Placed | ProblemAnswer:
    """Add how the delay of a batch's order has ended. The client's reply says only what filled."""
    services = call.services
    has_run = isinstance(answer, Placed) or answer.status == REJECTED
    if order.time_in_force == TimeInForce.POST_ONLY or not has_run:
        return answer
    with suppress(ClientError, Problem):
        if delay_ns := (await services.markets.details(order.market)).taker_delay_ns:
            # A rejection, such as that of a fill-or-kill order, may also come after the delay.
            note_wait(Stage.TAKER_DELAY, clocks.monotonic_ns() - delay_ns)
            ask = services.exchange.client.queries.delay_result
            if isinstance(answer, Placed) and (
                end := await ask(int(answer.order_id), call.account)
            ):
                return after_delay(answer, end, order.time_in_force)
    return answer


def _may_wait(orders: OrderEntry) -> bool:
    """Return whether this process has met a market with a taker delay."""
    return orders.delayed is not None and orders.delayed.may_wait


async def answer_without_sending(
    call: Call, earlier: EarlierOrders, order: Order, last_edit: int | None, *, is_own_id: bool
) -> Placed | None:
    """Return the first answer to a retry; None for an order to send. Raises Problem."""
    before = await earlier.answer(order, is_own_id=is_own_id)
    if before is not None:
        return before
    if call.unsent is not None and call.unsent.refusal is not None:
        raise earlier.unless_sent(order, call.unsent.refusal)
    refusal = order.lateness() if type(order) is OrderTerms and order.expiration else None
    if refusal is None and call.services.admission.has_rules:
        refusal = await refusal_of(call, order)
    if refusal is None and last_edit is not None:
        refusal = refusal_after_edit(call.services, order.market, last_edit)
    if refusal is None:
        return None
    before = await earlier.answer_before_refusal(order, is_own_id=is_own_id)
    if before is None:
        raise refusal
    return before


async def answer_to(earlier: EarlierOrders, order: Order, outcome: Reply | ClientError) -> Placed:
    """Return the answer to an order that was sent. Raises ClientError, Problem."""
    if isinstance(outcome, ClientError):
        before = await earlier.answer_after(order, outcome)
        if before is None:
            raise outcome
        return before
    earlier.note_placed(outcome.result, order)
    if not outcome.filled:
        return placed_with(outcome.log_index, outcome.result, order.client_order_id, 0, ())
    return await placed(earlier.feed, outcome, order.client_order_id)


def answer_for(call: Call, error: Problem | ClientError) -> ProblemAnswer:
    """Return the answer to one order of several that has not succeeded."""
    problem = error if isinstance(error, Problem) else problem_of(error)
    note_failure(call, problem)
    return problem.answer()


async def _send(account: int, one: Order, orders: OrderEntry) -> Reply:
    """Send an order. A plain one needs none of the client's checks and conversions."""
    name, sender = one.client_order_id, orders.sender
    if (
        name
        and sender.session.has_room
        and not (one.expiry_ns or one.self_trade or one.spend or one.flags or one.group)
        and (one.time_in_force == TimeInForce.POST_ONLY or not _may_wait(orders))
    ):
        terms = (account, one.market, name, one.price, one.intent, one.time_in_force, one.lots)
        try:
            reply = sender.submit(lambda frames: frames.place(*terms))
        except ValueError, OverflowError, TypeError:
            pass  # A number does not fit. The client's check names it.
        else:
            try:
                return await reply
            except RejectedError as error:
                if not (orders.delayed and orders.delayed.needs_other_flag(error, had_flag=False)):
                    raise
    named = {name: getattr(one, name) for name in TERMS}
    return await orders.place(account=account, wait=False, **named)


def submit(entry: OrderEntry, write: Write) -> asyncio.Future[Reply]:
    """Send a command without the client's checks, and return its future reply. Raises Problem."""
    try:
        return entry.sender.submit(write)
    except (ValueError, OverflowError, TypeError) as error:  # Compiled code raises the last.
        raise invalid("", "a number in this request is too large") from error


async def execute(entry: OrderEntry, write: Write) -> Reply:
    """Do the same once the session has room, and return the reply. Raises ClientError, Problem."""
    if not entry.sender.session.has_room:
        await entry.sender.session.wait_for_room(WAIT_SECONDS)
    return await submit(entry, write)


async def placed(feed: AccountFeed | None, reply: Reply, client_order_id: int | None) -> Placed:
    """Return the answer to an order, with the prices of what it filled at once."""
    fills: Sequence[OrderFilled] = ()
    if reply.filled and feed is not None:
        with WaitingFor(Stage.NODES):
            fills = await feed.fills(reply.result, reply.log_index, reply.filled, FILLS_SECONDS)
    return placed_with(reply.log_index, reply.result, client_order_id, reply.filled, fills)
