"""Sends an atomic quote. Like an order, it runs once, because its orders have client order IDs."""

from collections.abc import Sequence
from typing import TYPE_CHECKING

from quorumbook.client import RejectedError, Reply
from quorumbook.cluster.services.web.api.trading.acting import act
from quorumbook.cluster.services.web.api.trading.placing import answer_without_sending, execute
from quorumbook.cluster.services.web.transport.http.problems import Problem, problem_of
from quorumbook.cluster.services.web.views.meaning import OrderTerms
from quorumbook.cluster.services.web.views.order_views import Placed, placed_with
from quorumbook.node.domain.terms import EXPIRES_WITH_QUOTE

if TYPE_CHECKING:
    from quorumbook.client.commands.command_sender import Write
    from quorumbook.cluster.services.web.api.serving.operations import Call
    from quorumbook.cluster.services.web.users.retries import EarlierOrders


async def place_quote(
    call: Call, orders: Sequence[OrderTerms], replaced: Sequence[int], are_own_ids: Sequence[bool]
) -> list[Placed]:
    """Place all orders or none, and return the answer to each. Raises ClientError, Problem.

    `replaced` has the client order ID of the order that each one replaces, or 0.
    """
    may_repeat = bool(call.idempotency_key)
    earlier = await call.services.retries.earlier_orders(call.account, may_repeat=may_repeat)
    if repeated := await answers_without_sending(call, earlier, orders, are_own_ids):
        return repeated
    for order in orders:
        earlier.note_sent(order)
    if call.turn is not None:
        call.turn.quoted = orders
    write = write_quote(call.account, orders, replaced)
    outcome: Reply | RejectedError
    try:
        outcome = await act(call, lambda entry: execute(entry, write), "quote", len(orders))
    except RejectedError as error:
        outcome = error
    return await answers_to_quote(earlier, orders, outcome)


async def answers_without_sending(
    call: Call, earlier: EarlierOrders, orders: Sequence[OrderTerms], are_own_ids: Sequence[bool]
) -> list[Placed]:
    """Return the first answers to a retry; none for a quote to send. Raises Problem."""
    before = [
        await answer_without_sending(call, earlier, order, None, is_own_id=is_own_id)
        for order, is_own_id in zip(orders, are_own_ids, strict=True)
    ]
    repeated = one_quote(before)
    if any(before) and not repeated:  # Such an order has skipped the check of who may buy.
        message = "an earlier order has the client order ID of an order in this quote"
        raise Problem(422, "client_order_id_in_use", message)
    return repeated


def write_quote(account: int, orders: Sequence[OrderTerms], replaced: Sequence[int]) -> Write:
    """Return what writes a quote. Its orders were checked when the request was read."""
    expiry_ns = orders[0].expiry_ns
    flags = EXPIRES_WITH_QUOTE if expiry_ns else 0
    legs = [
        (
            one.market,
            one.price,
            int(one.intent),
            flags,
            one.group,
            one.lots,
            one.client_order_id or 0,
            old,
        )
        for one, old in zip(orders, replaced, strict=True)
    ]
    return lambda frames: frames.quote(account, legs, expiry_ns)


async def answers_to_quote(
    earlier: EarlierOrders, orders: Sequence[OrderTerms], outcome: Reply | RejectedError
) -> list[Placed]:
    """Return the answers to a quote that was sent. Raises Problem."""
    if isinstance(outcome, Reply):
        return [
            placed_with(outcome.log_index, order_id, one.client_order_id, 0, ())
            for order_id, one in enumerate(orders, outcome.result)
        ]
    if repeated := one_quote([await earlier.answer_after(one, outcome) for one in orders]):
        return repeated
    problem = problem_of(outcome)
    if 0 < outcome.result <= len(orders) and not outcome.wait_ns:
        problem.field = f"orders[{outcome.result - 1}]"
    raise problem from outcome


def one_quote(answers: Sequence[Placed | None]) -> list[Placed]:
    """Return the earlier answers if every order has one, and all were placed together."""
    found = [one for one in answers if one is not None]
    is_whole = len({one.order_id for one in found}) == len(answers)
    return found if is_whole and len({one.log_index for one in found}) == 1 else []
