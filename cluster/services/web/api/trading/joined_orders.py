"""Orders that a client has joined into one HTTP request. The answer waits for no taker delay."""

from typing import Annotated

import msgspec
from msgspec import Meta

from quorumbook.cluster.services.web.api.serving.operations import Call
from quorumbook.cluster.services.web.api.trading.order_batch import (
    STILL_RUNNING,
    Delayed,
    OrderBatch,
    Part,
)
from quorumbook.cluster.services.web.transport.http.problems import Problem, ProblemAnswer
from quorumbook.cluster.services.web.views.order_views import OrderRequest, Pending

Answer = msgspec.Raw | Pending | ProblemAnswer


class JoinedOrder(msgspec.Struct, forbid_unknown_fields=True):
    """An order, and the Idempotency-Key that it would have alone."""

    idempotency_key: Annotated[str, Meta(pattern="^[!-~]{1,64}$", examples=["order-1"])]
    order: OrderRequest


async def place_joined(call: Call, joined: list[JoinedOrder]) -> list[Answer]:
    """Place orders, and return the answer to each. Raises ClientError, Problem."""
    parts = [Part(at, one.idempotency_key, one.order) for at, one in enumerate(joined)]
    await OrderBatch(call, parts).run()
    return [_answer(one.outcome) for one in parts]


def _answer(outcome: bytes | Delayed | Problem | None) -> Answer:
    assert outcome is not None
    if isinstance(outcome, Delayed):
        return Pending(outcome.is_repeated)
    if isinstance(outcome, Problem):
        return Pending(repeated=True) if outcome.code == STILL_RUNNING else outcome.answer()
    return msgspec.Raw(outcome)
