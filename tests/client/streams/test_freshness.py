"""The age and connection state of a feed, tested with a fake clock."""

import asyncio
from typing import Any

from quorumbook.client.streams.followed_streams import FollowedStreams
from quorumbook.client.streams.subscription import Subscription
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.encoding import encode_heartbeat, encode_newest, encode_subscribed
from tests.node.gateway.test_public_feeds import Clock

MARKET = 1
SEQUENCE = 3


class ClockedFeed:
    """A subscription to one market. The client gets the leader's index on another connection."""

    def __init__(self) -> None:
        """Subscribe, and deliver the node's confirmation."""
        self.clock: Any = Clock()
        self.leader_index = 0
        self.streams = FollowedStreams(lambda: self.leader_index)
        reader: Any = None  # The test sends no requests.
        self.feed: Any = Subscription(reader, messages.MARKET_DATA, MARKET)
        self.feed.freshness._loop = self.clock  # type: ignore[assignment]
        self.feed.freshness.confirm()
        self.streams.add(self.feed)
        confirmation = encode_subscribed(0, self.feed.feed, MARKET, 0, 1, SEQUENCE)
        self.streams.take_message(messages.SUBSCRIBED, confirmation)

    def age_after_beat(self, log_index: int) -> float:
        """Deliver a heartbeat after one second, and return the feed's age."""
        self.clock.now += 1
        newest = encode_newest(self.feed.feed, MARKET, SEQUENCE)
        self.streams.take_message(messages.HEARTBEAT, encode_heartbeat(log_index, 0, newest))
        return float(self.feed.freshness.age_seconds)


def test_heartbeats_from_a_lagging_node_do_not_refresh_a_feed() -> None:
    """The node has one heartbeat period to reach the index that the leader reported."""

    async def body() -> None:
        clocked = ClockedFeed()
        assert clocked.age_after_beat(5) == 0
        clocked.leader_index = 9
        assert [clocked.age_after_beat(5) for _ in range(3)] == [0, 1, 2]
        clocked.leader_index = 0  # The leader's connection is lost; its index still counts.
        assert clocked.age_after_beat(8) == 3
        assert clocked.age_after_beat(9) == 0

    asyncio.run(body())


def test_book_ages_while_the_program_has_unprocessed_events() -> None:
    async def body() -> None:
        clocked = ClockedFeed()
        followed = SEQUENCE - 1
        clocked.feed.freshness.followed = lambda: followed
        assert [clocked.age_after_beat(5) for _ in range(3)] == [1, 2, 3]
        followed = SEQUENCE
        assert clocked.feed.freshness.age_seconds == 2
        assert clocked.age_after_beat(5) == 0

    asyncio.run(body())


def test_disconnected_feed_ages_despite_late_heartbeats() -> None:
    async def body() -> None:
        clocked = ClockedFeed()
        assert clocked.feed.freshness.is_connected
        clocked.streams.disconnect()
        assert not clocked.feed.freshness.is_connected
        assert [clocked.age_after_beat(5) for _ in range(3)] == [1, 2, 3]

    asyncio.run(body())
