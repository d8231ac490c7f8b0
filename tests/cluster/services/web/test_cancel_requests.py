"""A route's declaration says whether a request is a cancel, and its wording does not."""

import pytest

from quorumbook.cluster.services.web.api.serving.operations import Kind, Weight
from quorumbook.cluster.services.web.app import OPERATIONS, cancel_requests


@pytest.mark.parametrize(
    ("request_line", "is_cancel"),
    [
        (b"DELETE /v1/orders?market=3", True),
        (b"DELETE /v1/orders/17", True),
        (b"DELETE /v1/orders/by-client-id/a%20b", True),
        (b"POST /v1/orders/batch-cancel", True),
        (b"POST /v1/order-groups/2/trigger", True),
        (b"POST /forkast/v1/order/cancel-order/17", True),
        (b"DELETE /polymarket/cancel-all", True),
        (b"POST /v1/orders", False),
        (b"POST /v1/orders?cancel", False),
        (b"GET /v1/markets?search=cancelled", False),
        (b"DELETE /v1/time", False),
        (b"DELETE /\xff", False),
    ],
)
def test_only_cancels_may_use_the_reserve_of_connections(
    request_line: bytes, *, is_cancel: bool
) -> None:
    method, target = request_line.split()

    assert cancel_requests().includes(method, target) is is_cancel


def test_no_rate_limit_refuses_a_route_that_cancels_orders() -> None:
    weights = {operation.weight for operation in OPERATIONS if operation.kind is Kind.CANCEL}

    assert weights == {Weight.CANCEL}
