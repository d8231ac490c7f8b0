"""The request with which the SDK resumes a subscription on a new connection."""

import asyncio
import random

import pytest
from nacl.signing import SigningKey

from quorumbook.client.streams.reader import Reader
from quorumbook.client.streams.subscription import Subscription
from quorumbook.client.timing import ClientTiming
from quorumbook.client.transport.connection import Address
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.encoding import encode_subscribed
from quorumbook.node.protocol.fields import field_i64


@pytest.mark.parametrize(("confirmed_index", "asked_index"), [(0, 1), (1, 1), (2, 1), (9, 8)])
def test_all_streams_subscription_never_resumes_from_index_zero(
    confirmed_index: int, asked_index: int
) -> None:
    """Index 0 means "from now on", which would silently skip the events during the outage."""
    assert asyncio.run(resume_index(confirmed_index)) == asked_index


async def resume_index(confirmed_index: int) -> int:
    """Return the resume index of a subscription that was confirmed at `confirmed_index`."""
    reader = Reader(
        [Address("127.0.0.1", 1)],
        SigningKey(bytes(32)),
        timing=ClientTiming(),
        random=random.Random(1),
    )
    subscription = Subscription(reader, messages.EXECUTIONS, 0)
    begun = subscription.request_frame()
    assert field_i64(begun, messages.SUBSCRIBE_FROM_LOG_INDEX) == 0

    confirmation = encode_subscribed(0, messages.EXECUTIONS, 0, 0, confirmed_index, 0)
    subscription.take_message(messages.SUBSCRIBED, confirmation)

    return field_i64(subscription.request_frame(), messages.SUBSCRIBE_FROM_LOG_INDEX)
