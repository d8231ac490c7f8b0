"""Orders that a client has joined into one request. Each behaves as if it had come alone.

Each is remembered under its own idempotency key, as a request of `POST /v1/orders`. So its sender
can repeat it there, whatever has become of the others.
"""

from typing import Annotated, Final

import msgspec
from msgspec import Meta

from quorumbook.client import ClientError, NewOrder
from quorumbook.cluster.services.web.http.problems import UNKNOWN, Problem, ProblemAnswer
from quorumbook.cluster.services.web.retries import StillRunningError, order_id_for_key, request_of
from quorumbook.cluster.services.web.serving.operations import Call, Quota
from quorumbook.cluster.services.web.trading.heartbeat_orders import (
    require_deadline,
    under_heartbeats,
)
from quorumbook.cluster.services.web.trading.placing import (
    Batch,
    NewlyWaitingError,
    Outcome,
    answer_for,
)
from quorumbook.cluster.services.web.venue.delay_ends import StillWaitingError
from quorumbook.cluster.services.web.views.order_views import (
    OrderRequest,
    Pending,
    Placed,
    with_uuid,
)

Answer = msgspec.Raw | Pending | ProblemAnswer
_AT_ONCE: Final = 0.0
"""A time of the monotonic clock that has passed."""
_encode: Final = msgspec.json.Encoder().encode


class JoinedOrder(msgspec.Struct, forbid_unknown_fields=True):
    """An order, and the Idempotency-Key that it would have alone."""

    idempotency_key: Annotated[str, Meta(pattern="^[!-~]{1,64}$", examples=["order-1"])]
    order: OrderRequest


async def place_joined(call: Call, joined: list[JoinedOrder]) -> list[Answer]:
    """Place orders, and return the answer to each. Raises ClientError, Problem."""
    answers: dict[int, Answer] = {}
    begun: dict[int, JoinedOrder] = {}
    try:
        orders = _begin(call, joined, begun, answers)
        outcomes = await _place(call, orders, [one.order for one in begun.values()])
        for at, outcome in zip(list(begun), outcomes, strict=True):
            answers[at] = _end(call, begun.pop(at), outcome)
    except BaseException as error:
        for one in begun.values():
            call.services.retries.end_part((call.account, one.idempotency_key), error, "")
        raise
    return [answers[at] for at in range(len(joined))]


def _begin(
    call: Call, joined: list[JoinedOrder], begun: dict[int, JoinedOrder], answers: dict[int, Answer]
) -> list[NewOrder]:
    """Add each order to `begun` or to `answers`, and return the terms of the former."""
    account, retries, orders = call.account, call.services.retries, []
    share = call.services.shares.of_account(account)
    for at, one in enumerate(joined):
        key, body = one.idempotency_key, one.order
        try:
            if at:  # The request itself has counted for the first.
                share.take(Quota.WRITES)
            request = request_of("POST", "/v1/orders", {"body": body})
            earlier = retries.begin_part((account, key), request, call.signature)
            if earlier is not None:
                answers[at] = msgspec.Raw(earlier)
                continue
            begun[at] = one
            terms = body.read(order_id_for_key(account, key, 0))
            orders.append((under_heartbeats(call, terms) if body.heartbeat else terms).for_client())
        except StillRunningError:
            answers[at] = Pending(repeated=True)
        except Problem as error:
            answers[at] = _end(call, begun.pop(at), error) if at in begun else error.answer()
    return orders


async def _place(call: Call, orders: list[NewOrder], bodies: list[OrderRequest]) -> list[Outcome]:
    if not orders:
        return []
    batch = Batch(call, orders, may_repeat=True)
    are_own_ids = [bool(one.client_order_id) for one in bodies]
    await batch.check(are_own_ids, [one.last_edit for one in bodies], answer_by=_AT_ONCE)
    with_heartbeat = [at for at in batch.unanswered() if bodies[at].heartbeat]
    call.needs_deadline = bool(with_heartbeat)
    if call.needs_deadline:
        try:
            await require_deadline(call)
        except (Problem, ClientError) as error:  # The other orders need none.
            batch.fail(with_heartbeat, error)
            call.needs_deadline = False
    try:
        await batch.send(wait=False)
    except (Problem, ClientError) as error:  # Retries among the orders keep their first answers.
        batch.fail(batch.unanswered(), error)
    return batch.outcomes()


def _end(call: Call, one: JoinedOrder, outcome: Outcome) -> Answer:
    """Remember an order's outcome under its key, and return its answer."""
    end, name = call.services.retries.end_part, (call.account, one.idempotency_key)
    if isinstance(outcome, Placed):
        content = _encode(with_uuid(outcome, one.order.client_order_id))
        end(name, content, call.signature)
        return msgspec.Raw(content)
    if isinstance(outcome, StillWaitingError):
        # This is not kept, so the next request finds the order in the account's events.
        end(name, Problem(504, "outcome_unknown", f"{outcome}: ask again", status=UNKNOWN), "")
        return Pending(repeated=not isinstance(outcome, NewlyWaitingError))
    end(name, outcome, call.signature)
    return answer_for(call, outcome)
