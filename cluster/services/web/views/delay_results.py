"""The answer to an order that has waited for a taker delay."""

import msgspec

from quorumbook.client import RejectedError
from quorumbook.client.event_types.private_events import DelayEnded
from quorumbook.client.record_types.records import DelayResultRecord
from quorumbook.cluster.services.web.transport.http.problems import Problem, code_name
from quorumbook.cluster.services.web.views.account_events import reason_name
from quorumbook.cluster.services.web.views.amounts import shares_text
from quorumbook.cluster.services.web.views.order_views import AfterDelay, Placed
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import CloseReason, TimeInForce

DelayEnd = DelayEnded | DelayResultRecord


def after_delay(placed: Placed, end: DelayEnd, time_in_force: int) -> Placed:
    """Add how the delay has ended. Raises RejectedError or Problem for an unfilled FOK."""
    if time_in_force == TimeInForce.FOK and not end.filled:
        if end.reason != CloseReason.IMMEDIATE:
            message = f"the order was cancelled during its delay: {reason_name(end.reason)}"
            raise Problem(422, code_name(Code.CANNOT_FILL), message, log_index=placed.log_index)
        raise RejectedError(Code.CANNOT_FILL, 0, placed.log_index)
    view = AfterDelay(shares_text(end.rested), reason_name(end.reason) if end.reason else None)
    return msgspec.structs.replace(placed, after_delay=view)
