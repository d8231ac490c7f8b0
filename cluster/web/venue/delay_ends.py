"""Waits for the end of an order's taker delay, but no longer than its sender does."""

import asyncio
import time

from quorumbook.client import Reply
from quorumbook.client.record_types.records import DelayResultRecord
from quorumbook.cluster.web.venue.exchange import Exchange


class StillWaitingError(Exception):
    """The order is accepted, and its result will not be known in time for the answer."""

    def __init__(self, order_id: int) -> None:
        """Name the order."""
        super().__init__(f"order {order_id} waits for its taker delay")
        self.order_id = order_id


async def delay_end(
    exchange: Exchange, reply: Reply, account: int, answer_by: float | None, *, is_new: bool
) -> DelayResultRecord:
    """Return what a waiting order did. Raises OutcomeUnknownError.

    Raises StillWaitingError if that is not known by `answer_by`, a time of the monotonic clock.
    """
    least_s = reply.delay_ns / 1e9 if is_new else 0
    left_s = None if answer_by is None else answer_by - time.monotonic()
    if left_s is not None and left_s < least_s:
        raise StillWaitingError(reply.result)
    try:
        async with asyncio.timeout(left_s):
            await asyncio.sleep(least_s)
            return await exchange.client.orders.result_of(reply, account=account)
    except TimeoutError as error:
        raise StillWaitingError(reply.result) from error
