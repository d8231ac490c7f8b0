"""The streams that a client follows over one connection, and what becomes of what comes."""

import struct
from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING

from quorumbook.client.errors import ClientError
from quorumbook.client.streams.state_feed import StateFeed
from quorumbook.client.streams.subscription import Subscription
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.event_routes import EventRouter, route_key
from quorumbook.node.protocol.fields import field_i32, field_i64

if TYPE_CHECKING:
    from quorumbook.client.transport.connection import RefusedMessage

Feed = Subscription | StateFeed
_NEWEST = struct.Struct("<qq")
"""A stream with its feed, as `route_key` puts them together, and its newest sequence."""


class FollowedStreams:
    """Hands everything to the feed that it is for, once the node has said yes to that.

    What comes before is for one that is closed, to the same stream.
    """

    def __init__(self, leader_index: Callable[[], int]) -> None:
        """Follow nothing; `leader_index` returns how far the leader is, 0 if nobody knows."""
        self._feeds: dict[int, Feed] = {}
        self._by_request: dict[int, Feed] = {}
        self.log_index = 0
        """How far the feeds have come on this connection."""
        self._router = EventRouter()
        self._leader_index = leader_index
        self._least_index = 0
        """Where the leader was a heartbeat ago: a node that is not there lags behind."""
        self._beats = 0, 0
        """The indexes of the last two heartbeats: a node that has not gone on since the first of
        them may be cut off from the others."""

    def __iter__(self) -> Iterator[Feed]:
        """Yield the feeds, whatever becomes of them meanwhile."""
        return iter(list(self._feeds.values()))

    def __len__(self) -> int:
        """Return how many there are."""
        return len(self._feeds)

    def __contains__(self, feed: Feed) -> bool:
        """Tell whether `feed` goes on."""
        return self._feeds.get(feed.key) is feed

    def refuse_twice(self, wanted: Feed) -> None:
        """Raise ClientError when events would come twice over this connection."""
        keys = (wanted.key, route_key(wanted.feed, 0))
        near = [self._feeds[one] for one in keys if one in self._feeds]
        for one in near if wanted.stream else list(self):
            if one.key == wanted.key or (
                isinstance(one, Subscription)
                and one.feed == wanted.feed
                and 0 in {one.stream, wanted.stream}
            ):
                raise ClientError(
                    f"stream {wanted.stream} of feed {wanted.feed} (0 is all) cannot be followed "
                    f"beside stream {one.stream}: take what you need of one, or another client"
                )

    def add(self, feed: Feed) -> None:
        """Hand to `feed` what is for it from now on."""
        self._feeds[feed.key] = feed
        self._by_request[feed.request] = feed
        self._router.add(feed.key)

    def remove(self, feed: Feed) -> None:
        """Hand nothing more to `feed`."""
        if feed in self:
            del self._feeds[feed.key]
            self._by_request.pop(feed.request, None)
            feed.freshness.is_connected = False
            self._router.remove(feed.key)

    def disconnect(self) -> None:
        """Note that no node has said yes to any: the connection is gone."""
        self.log_index = 0
        for feed in self:
            feed.freshness.is_connected = False

    def take_events(self, frames: bytes) -> None:
        """Take whole event frames."""
        for part in self._router.route(frames):
            feed = self._served(part.key)
            if feed is not None:
                feed.take(part.frames)
                self._note_position(feed)

    def take_message(self, kind: int, frame: bytes) -> None:
        """Take a message that is about feeds."""
        if kind == messages.HEARTBEAT:
            self._take_heartbeat(frame)
        elif kind == messages.TICKER:
            market = field_i32(frame, messages.TICKER_MARKET)
            log_index = field_i64(frame, messages.TICKER_LOG_INDEX)
            is_current = log_index >= self._least_index and log_index > self._beats[0]
            for stream in (market, 0):
                told = self._take_state(messages.TICKERS, stream, frame)
                if told is not None and is_current:
                    told.freshness.confirm()  # Heartbeats leave out who will soon get another.
        elif kind == messages.BOOK_ORDERS:
            self._take_state(messages.ORDERS, field_i32(frame, messages.BOOK_ORDERS_MARKET), frame)
        elif kind in {messages.SUBSCRIBED, messages.DEPTH_LEVELS}:
            feed = self._by_request.get(field_i64(frame, messages.SUBSCRIBED_REQUEST))
            if feed is not None:
                feed.freshness.is_connected = True
                feed.take_message(kind, frame)
                self._note_position(feed)

    def take_refusal(self, refused: RefusedMessage) -> None:
        """Tell the feed that was refused."""
        feed = self._by_request.get(refused.request)
        if feed is not None:
            feed.take_refusal(refused)

    def _note_position(self, feed: Feed) -> None:
        if isinstance(feed, Subscription):
            self.log_index = max(self.log_index, feed.last_log_index)

    def _served(self, key: int) -> Feed | None:
        feed = self._feeds.get(key)
        return feed if feed is not None and feed.freshness.is_connected else None

    def _take_state(self, feed: int, stream: int, frame: bytes) -> StateFeed | None:
        found = self._served(route_key(feed, stream))
        if not isinstance(found, StateFeed):
            return None
        found.take_state(frame)
        return found

    def _take_heartbeat(self, frame: bytes) -> None:
        """Let each feed look whether it has got all that the node has sent."""
        log_index = field_i64(frame, messages.HEARTBEAT_LOG_INDEX)
        self._beats = self._beats[1], log_index
        is_current = log_index >= self._least_index
        self._least_index = max(self._least_index, self._leader_index())
        for key, sequence in _NEWEST.iter_unpack(frame[messages.HEARTBEAT_RECORDS :]):
            feed = self._served(key)
            if feed is None:
                continue
            feed.take_newest(sequence)
            if is_current and feed.freshness.is_connected:  # Else something is missing.
                feed.freshness.confirm(sequence)
