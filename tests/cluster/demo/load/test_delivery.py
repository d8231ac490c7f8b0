"""What a delivery sends, and the latencies that it reports."""

import asyncio

from quorumbook.cluster.demo.load.delivery import Delivery
from quorumbook.node.domain.replies import REPLY_SIZE

MS = 1_000_000


def test_latency_at_a_rate_counts_from_when_each_command_was_due() -> None:
    async def deliver() -> Delivery:
        delivery = Delivery(b"abc", range(4), 1, rate=1_000)
        assert delivery.next_frames(16, 100 * MS) == b"a"
        assert delivery.next_frames(16, 104 * MS) == b"bc"  # Both are late.
        assert delivery.take(1, 2, bytes(2 * REPLY_SIZE), 105 * MS)
        assert delivery.take(3, 3, bytes(REPLY_SIZE), 109 * MS)
        return delivery

    assert asyncio.run(deliver()).durations == [(5 * MS, 1), (4 * MS, 1), (7 * MS, 1)]
