"""Waits for the end of an order's taker delay, but no longer than its sender does."""

import asyncio
from typing import Final

from quorumbook.client import Reply
from quorumbook.client.record_types.records import DelayResultRecord
from quorumbook.cluster.services.web.exchange.venue.account_feed import FILLS_SECONDS, AccountFeed
from quorumbook.cluster.services.web.exchange.venue.exchange import Exchange
from quorumbook.cluster.services.web.transport.fairness.waits import Stage, note_wait
from quorumbook.config import clocks

_EARLY_SECONDS: Final = 0.1
"""The delay began before its reply came."""


class StillWaitingError(Exception):
    """The order is accepted, and its result will not be known in time for the answer."""

    def __init__(self, order_id: int) -> None:
        """Name the order."""
        super().__init__(f"order {order_id} waits for its taker delay")
        self.order_id = order_id


async def delay_end(
    exchange: Exchange,
    reply: Reply,
    account: int,
    answer_by: float | None,
    *,
    is_new: bool,
    feed: AccountFeed | None = None,
) -> DelayResultRecord:
    """Return what a waiting order did. Raises OutcomeUnknownError.

    Raises StillWaitingError if that is not known by `answer_by`, a time of the monotonic clock.
    With the account's `feed`, a node is asked only if the event is late.
    """
    least_s = reply.delay_ns / 1e9 if is_new else 0
    left_s = None if answer_by is None else answer_by - clocks.monotonic()
    if left_s is not None and left_s < least_s:
        raise StillWaitingError(reply.result)
    began_ns = clocks.monotonic_ns()
    try:
        async with asyncio.timeout(left_s):
            await asyncio.sleep(max(0.0, least_s - _EARLY_SECONDS))
            if feed and (end := await feed.delay_end(reply.result, reply.log_index, FILLS_SECONDS)):
                order, result = (
                    (end.order_id, end.client_order_id),
                    (end.reason, end.filled, end.rested),
                )
                at = end.header.log_index, end.header.stamp_ns
                return DelayResultRecord(*order, account, end.market, *result, *at)
            return await exchange.client.orders.result_of(reply, account=account)
    except TimeoutError as error:
        raise StillWaitingError(reply.result) from error
    finally:
        note_wait(Stage.NODES, began_ns)
        note_wait(Stage.TAKER_DELAY, began_ns, reply.delay_ns)
