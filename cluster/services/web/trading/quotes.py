"""Sends an atomic quote. Like an order, it runs once, because its orders have client order IDs."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from quorumbook.client import QuoteLeg, RejectedError, Reply
from quorumbook.cluster.services.web.http.problems import Problem, problem_of
from quorumbook.cluster.services.web.trading.acting import act
from quorumbook.cluster.services.web.trading.placing import answer_without_sending
from quorumbook.cluster.services.web.views.meaning import OrderTerms
from quorumbook.cluster.services.web.views.order_views import Placed, placed_with

if TYPE_CHECKING:
    from quorumbook.cluster.services.web.serving.operations import Call


async def place_quote(
    call: Call, orders: Sequence[OrderTerms], replaced: Sequence[int], are_own_ids: Sequence[bool]
) -> list[Placed]:
    """Place all orders or none, and return the answer to each. Raises ClientError, Problem.

    `replaced` has the client order ID of the order that each one replaces, or 0.
    """
    may_repeat = bool(call.idempotency_key)
    earlier = await call.services.retries.earlier_orders(call.account, may_repeat=may_repeat)
    before = [
        await answer_without_sending(call, earlier, order, None, is_own_id=is_own_id)
        for order, is_own_id in zip(orders, are_own_ids, strict=True)
    ]
    if repeated := _one_quote(before):
        return repeated
    if any(before):  # Such an order has skipped the check of who may buy.
        message = "an earlier order has the client order ID of an order in this quote"
        raise Problem(422, "client_order_id_in_use", message)
    for order in orders:
        earlier.note_sent(order)
    try:
        reply = await _send(call, orders, replaced)
    except RejectedError as error:
        if repeated := _one_quote([await earlier.answer_after(one, error) for one in orders]):
            return repeated
        problem = problem_of(error)
        if 0 < error.result <= len(orders) and not error.wait_ns:
            problem.field = f"orders[{error.result - 1}]"
        raise problem from error
    return [
        placed_with(reply.log_index, order_id, one.client_order_id, 0, ())
        for order_id, one in enumerate(orders, reply.result)
    ]


async def _send(call: Call, orders: Sequence[OrderTerms], replaced: Sequence[int]) -> Reply:
    expiry_ns = orders[0].expiry_ns
    legs = [
        QuoteLeg(
            market=one.market,
            intent=one.intent,
            price=one.price,
            lots=one.lots,
            client_order_id=one.client_order_id,
            replaces=old,
            group=one.group,
        )
        for one, old in zip(orders, replaced, strict=True)
    ]
    if call.turn is not None:
        call.turn.quoted = orders
    return await act(
        call,
        lambda entry: entry.quote(legs, expiry_ns=expiry_ns, account=call.account),
        "quote",
        len(legs),
    )


def _one_quote(answers: Sequence[Placed | None]) -> list[Placed]:
    """Return the earlier answers if every order has one, and all were placed together."""
    found = [one for one in answers if one is not None]
    is_whole = len({one.order_id for one in found}) == len(answers)
    return found if is_whole and len({one.log_index for one in found}) == 1 else []
