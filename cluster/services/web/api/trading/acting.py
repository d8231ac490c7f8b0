"""The one way in which this process acts for an account: in the slot of the caller's approval.

Every route that trades goes through `act`. So an API key with a budget cannot leave it
through any API, and its owner sees what it was refused. A route that can open or grow a position
asks `refusal_of` or `require_admission` first.
"""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from functools import cache, partial
from http import HTTPStatus
from typing import TYPE_CHECKING, Final

from quorumbook.client import (
    ClientError,
    RejectedError,
    Reply,
    SessionOverError,
)
from quorumbook.cluster.runtime.venue.live_orders import live_orders
from quorumbook.cluster.services.web.api.trading.heartbeat_orders import require_deadline
from quorumbook.cluster.services.web.transport.fairness.command_queue import PART_SIZE
from quorumbook.cluster.services.web.transport.fairness.metering import MISSED_CANCEL_SECONDS
from quorumbook.cluster.services.web.transport.fairness.waits import Stage, WaitingFor, note_wait
from quorumbook.cluster.services.web.transport.http.problems import (
    UNKNOWN,
    Problem,
    code_name,
    explain,
    problem_of,
)
from quorumbook.cluster.services.web.views.amounts import money_text, price_text, shares_text
from quorumbook.cluster.services.web.views.meaning import Order
from quorumbook.cluster.services.web.views.order_views import SIDES, Side
from quorumbook.config.clocks import monotonic_ns
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import Scope

if TYPE_CHECKING:
    from quorumbook.client.commands.order_entry import OrderEntry
    from quorumbook.client.record_types.records import OrderRecord
    from quorumbook.cluster.services.web.api.serving.operations import Call

_NO_REFUSALS: Final = frozenset({Code.OK, Code.CLIENT_ORDER_ID_IN_USE, Code.UNKNOWN_ORDER})
"""A repeated request gets these, and so does the cancel of an order that has just filled."""
_SENDING_SECONDS: Final = 0.05
"""How long a batch of orders counts as in flight. After that, it may only wait for a taker delay,
which must not hold up the owner's cancels."""


async def act[Result](
    call: Call,
    command: Callable[[OrderEntry], Awaitable[Result]],
    action: Order | str,
    count: int = 1,
    *,
    is_cancel: bool = False,
    may_be_delayed: bool = False,
) -> Result:
    """Send a command for the caller, or `count` of them, when it is the owner's turn.

    `action` is what a refusal names. A cancel has reserved room in the queue, and is also sent
    while the vault is frozen. Raises ClientError.
    """
    services, turn = call.services, call.turn
    exchange, queue = services.exchange, services.commands
    orders = exchange.orders_in(call.caller.slot)
    owner = services.shares.of_account(call.account)
    if turn is not None and not turn.is_first:
        with WaitingFor(Stage.WAITING):
            await turn.wait()
    if not queue.try_enter(owner, count, is_cancel=is_cancel):
        with WaitingFor(Stage.WAITING):
            await queue.enter(owner, count, is_cancel=is_cancel)
    leave: Callable[[], None] = partial(queue.leave, owner, count)
    if may_be_delayed:
        leave = _also_after(_SENDING_SECONDS, leave)
    had_deadline, began_ns = False, monotonic_ns()
    try:
        if not is_cancel:
            if services.vault_condition.is_outdated:
                await services.vault_condition.refresh()
            services.vault_condition.require_not_frozen()
        if call.needs_deadline:
            await require_deadline(call)
            had_deadline = True
        if (turn or call.unsent) and not exchange.client.session.has_room:
            await exchange.wait_for_room()
        if call.unsent is not None:
            services.unsent_orders.note_sending(call.unsent)
        if turn is not None:
            orders = turn.begin_sending(action, orders)
        try:
            return await command(orders)
        except SessionOverError:  # Nothing was sent.
            return await exchange.trade(lambda: command(orders))
    except RejectedError as error:
        if turn is not None:
            turn.check_rejection()
        note_rejection(call, action, error.code)
        if error.code is Code.UNKNOWN_ORDER:
            note_missed_cancels(call)
        raise
    finally:
        leave()
        note_wait(Stage.NODES, began_ns)
        if had_deadline:  # It may have passed before the order ran.
            with suppress(ClientError):
                await require_deadline(call)


def _also_after(seconds: float, work: Callable[[], None]) -> Callable[[], None]:
    """Return a function that does `work` once. If nobody has called it in time, a timer does."""
    once = cache(work)
    asyncio.get_running_loop().call_later(seconds, once)
    return once


async def act_many(
    call: Call,
    commands: Callable[[OrderEntry], Awaitable[list[Reply | ClientError]]],
    actions: Sequence[Order | str],
) -> list[Reply | ClientError]:
    """Do the same for orders that are sent together, and return the result of each."""
    if not actions:
        return []
    replies = await act(call, commands, "", len(actions), may_be_delayed=True)
    for action, reply in zip(actions, replies, strict=True):
        if isinstance(reply, RejectedError):
            note_rejection(call, action, reply.code)
    return replies


async def cancel_many(call: Call, order_ids: Sequence[int]) -> list[Reply | ClientError]:
    """Cancel orders, and return the result of each. Other owners' commands go in between."""
    replies: list[Reply | ClientError] = []
    for begin in range(0, len(order_ids), PART_SIZE):
        some = order_ids[begin : begin + PART_SIZE]
        command = partial(_cancel, call.account, some)
        replies += await act(call, command, "cancel", len(some), is_cancel=True)
    for one in replies:
        if not isinstance(one, Reply | RejectedError):
            note_failure(call, problem_of(one))
    missed = sum(
        isinstance(one, RejectedError) and one.code is Code.UNKNOWN_ORDER for one in replies
    )
    note_missed_cancels(call, missed)
    return replies


async def _cancel(
    account: int, order_ids: Sequence[int], orders: OrderEntry
) -> list[Reply | ClientError]:
    return await orders.cancel_many(order_ids, account=account)


def note_failure(call: Call, problem: Problem) -> None:
    """Record that one part of a batch has failed, because the batch still has the status 200."""
    if call.span is not None and problem.http_status >= HTTPStatus.INTERNAL_SERVER_ERROR:
        call.span.note_problem(problem.code, problem.http_status)


def note_missed_cancels(call: Call, count: int = 1) -> None:
    """Charge cancels that have found no order. They are never refused, so they are slowed down."""
    call.services.shares.of_account(call.account).processor.charge(count * MISSED_CANCEL_SECONDS)


async def act_once(
    call: Call,
    command: Callable[[OrderEntry], Awaitable[Reply]],
    action: str,
    *,
    opens_position: bool = False,
) -> Reply:
    """Send a command unless a request with this idempotency key or signature may have sent it.

    Unlike an order, it has no ID by which the exchange would reject a second one.
    """
    async with call.services.retries.claim(call.account, (call.idempotency_key, call.signature)):
        if opens_position:
            await require_admission(call, action)
        return await act(call, command, action)


async def orders_to_cancel(call: Call, market: int) -> list[OrderRecord]:
    """Return the live orders in a market, with those that were sent just before this request."""
    services = call.services
    await services.commands.wait_for_replies(services.shares.of_account(call.account))
    return (await live_orders(services.exchange.client.queries, call.account, market)).orders


async def still_waiting(call: Call, market: int = 0, event: int = 0) -> list[int]:
    """Return the IDs of orders that a cancel has not stopped, because they are in a taker delay.

    Raises Problem if that is not known.
    """
    services, client = call.services, call.services.exchange.client
    try:
        found = await client.queries.waiting_orders(call.account, market=market)
        if found and event:
            await services.markets.load_events([event])
            found = [one for one in found if one.market in services.markets.of_event.get(event, ())]
    except ClientError as error:
        message = "the orders in the book are cancelled, but one may be in a taker delay: ask again"
        raise Problem(504, "outcome_unknown", message, status=UNKNOWN) from error
    return [one.order_id for one in found]


async def refusal_of(call: Call, action: Order | str) -> Problem | None:
    """Return why the caller may not open or grow a position, if so. A sale is never refused."""
    if not isinstance(action, str) and not is_purchase(action.intent):
        return None
    refusal = await call.services.admission.refusal(call)
    if refusal is not None and call.caller.slot:
        text = action if isinstance(action, str) else _order_text(action)
        call.services.refusals.add(call.caller, text, refusal.code, refusal.message)
    return refusal


async def require_admission(call: Call, action: str) -> None:
    """Raise Problem unless the caller may open or grow a position."""
    refusal = await refusal_of(call, action)
    if refusal is not None:
        raise refusal


async def is_stopped(call: Call, *, linearizable: bool = True) -> bool:
    """Return whether the caller's account has an active kill switch. Raises ClientError."""
    account, queries = call.caller.account, call.services.exchange.client.queries
    found = await queries.kill_switches(account, linearizable=linearizable) if account else []
    return any((one.scope, one.subject) == (Scope.ACCOUNT, account) for one in found)


def is_purchase(intent: int) -> bool:
    """Return whether an order buys. Nobody can sell shares that they do not have."""
    return SIDES[intent][0] is Side.BUY


def note_rejection(call: Call, action: Order | str, code: Code) -> None:
    """Record what the exchange has rejected, or would reject, if the caller has its own budget."""
    if call.caller.slot and code not in _NO_REFUSALS:
        text = action if isinstance(action, str) else _order_text(action)
        call.services.refusals.add(call.caller, text, code_name(code), explain(code))


def _order_text(order: Order) -> str:
    side, outcome = SIDES[order.intent]
    size = shares_text(order.lots) if order.lots else f"{money_text(order.spend)} worth of"
    price = price_text(order.price)
    return f"{side.value} {size} {outcome.value} at {price} in market {order.market}"
