"""Whether a feed can be relied on, by a clock that the test moves."""

import asyncio
from typing import Any

from quorumbook.client.streams.followed_streams import FollowedStreams
from quorumbook.client.streams.subscription import Subscription
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.encoding import encode_heartbeat, encode_newest, encode_subscribed
from tests.node.gateway.test_public_feeds import Clock

MARKET = 1
SEQUENCE = 3


class Stage:
    """A client that follows a market, and hears from its leader over another connection."""

    def __init__(self) -> None:
        """Subscribe, and have the node say yes."""
        self.clock: Any = Clock()
        self.leader_index = 0
        self.streams = FollowedStreams(lambda: self.leader_index)
        reader: Any = None  # Nothing is asked for.
        self.feed: Any = Subscription(reader, messages.MARKET_DATA, MARKET)
        self.feed.freshness._loop = self.clock  # type: ignore[assignment]
        self.feed.freshness.confirm()
        self.streams.add(self.feed)
        yes = encode_subscribed(0, self.feed.feed, MARKET, 0, 1, SEQUENCE)
        self.streams.take_message(messages.SUBSCRIBED, yes)

    def age_after_beat(self, log_index: int) -> float:
        """Let a second pass and the node say where it is; return the feed's age."""
        self.clock.now += 1
        newest = encode_newest(self.feed.feed, MARKET, SEQUENCE)
        self.streams.take_message(messages.HEARTBEAT, encode_heartbeat(log_index, 0, newest))
        return float(self.feed.freshness.age_seconds)


def test_a_node_that_lags_behind_the_leader_confirms_nothing() -> None:
    """It has a heartbeat's time to get where the leader was: by then others see more than it."""

    async def body() -> None:
        stage = Stage()
        assert stage.age_after_beat(5) == 0
        stage.leader_index = 9
        assert [stage.age_after_beat(5) for _ in range(3)] == [0, 1, 2]
        stage.leader_index = 0  # Its connection is lost, and what it said is not.
        assert stage.age_after_beat(8) == 3
        assert stage.age_after_beat(9) == 0

    asyncio.run(body())


def test_a_book_is_as_old_as_what_the_program_has_followed() -> None:
    """What came and waits for the program confirms nothing; a moment later it may."""

    async def body() -> None:
        stage = Stage()
        followed = SEQUENCE - 1
        stage.feed.freshness.followed = lambda: followed
        assert [stage.age_after_beat(5) for _ in range(3)] == [1, 2, 3]
        followed = SEQUENCE
        assert stage.feed.freshness.age_seconds == 2
        assert stage.age_after_beat(5) == 0

    asyncio.run(body())


def test_without_a_connection_a_feed_grows_old() -> None:
    """A heartbeat that still comes confirms nothing."""

    async def body() -> None:
        stage = Stage()
        assert stage.feed.freshness.is_connected
        stage.streams.disconnect()
        assert not stage.feed.freshness.is_connected
        assert [stage.age_after_beat(5) for _ in range(3)] == [1, 2, 3]

    asyncio.run(body())
