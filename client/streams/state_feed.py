"""A feed that begins with the state as it is, and so needs no past when it goes on elsewhere."""

import asyncio

from quorumbook.client.errors import ClientError, SubscriptionRefusedError
from quorumbook.client.gap import StreamGap
from quorumbook.client.streams.freshness import Freshness
from quorumbook.client.streams.reader_interfaces import FeedOwner
from quorumbook.client.transport.connection import RefusedMessage
from quorumbook.client.transport.loop_binding import StaysHere
from quorumbook.node.protocol import refusals
from quorumbook.node.protocol.encoding import encode_subscribe, encode_unsubscribe
from quorumbook.node.protocol.event_routes import route_key


class StateFeed(StaysHere):
    """What such feeds have in common: how they are asked for, confirmed, refused and ended.

    Those who wait for something new wait for `ready`.
    """

    def __init__(self, reader: FeedOwner[StateFeed], feed: int, stream: int) -> None:
        """Prepare; nothing is asked for yet."""
        self.reader = reader
        self.ready = asyncio.Event()
        self.ended = False
        self.has_begun = False
        """Whether a node has ever said yes."""
        self._confirmed: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        self._error: ClientError | None = None
        self.freshness = Freshness()
        self.feed = feed
        self.stream = stream
        self.key = route_key(feed, stream)
        self.request = 0

    def close(self) -> None:
        """Follow no more. Thread-safe."""
        if self.ended or self.reader.binding.hand_over(self.close):
            return
        self.reader.unsubscribe(self)
        self.end(None)

    async def wait(self) -> bool:
        """Wait for something new; return whether it can still come, or raise why not."""
        self.reader.binding.check()
        if self._error is not None:
            raise self._error
        if self.ended:
            return False
        self.ready.clear()
        await self.ready.wait()
        return True

    @property
    def sequence(self) -> int:
        """How far the state has got in the data of its market; of all markets the sum."""
        raise NotImplementedError

    # For the reader.

    def change_reader(self, reader: FeedOwner[StateFeed]) -> None:
        """Belong to another reader from now on."""
        self.reader = reader

    async def confirmed(self) -> None:
        """Return once the node has said that it follows."""
        await self._confirmed

    def request_frame(self) -> bytes:
        """Return the SUBSCRIBE, which begins with the newest state, whatever was seen before."""
        return encode_subscribe(self.request, self.feed, self.stream, 0, 0, 0)

    def unsubscribe_frame(self) -> bytes:
        """Return the UNSUBSCRIBE."""
        return encode_unsubscribe(self.request, self.feed, self.stream)

    def take(self, frames: bytes) -> None:
        """Take events: there are none of these feeds."""

    def take_message(self, kind: int, frame: bytes) -> None:
        """Take a SUBSCRIBED: the state as it is comes next."""
        del kind, frame
        self.has_begun = True
        if not self._confirmed.done():
            self._confirmed.set_result(None)

    def take_state(self, frame: bytes) -> None:
        """Take what the feed is made of."""
        raise NotImplementedError

    def take_newest(self, sequence: int) -> None:
        """Ask for the state anew if it is older than `sequence`, to which the node has told it."""
        if self.sequence < sequence:
            self.reader.take_gap(StreamGap(self.feed, self.stream, self.sequence, sequence))

    def take_refusal(self, refused: RefusedMessage) -> None:
        """End the feed, unless the node only does not know the market yet: then try another."""
        if refused.reason == refusals.STREAM_UNKNOWN and self.has_begun:
            self.reader.restart()
            return
        self.reader.forget(self)
        self.end(SubscriptionRefusedError(refused.refusal, refused.detail))

    def end(self, error: ClientError | None) -> None:
        """Stop, with `error` if there is one."""
        self.ended = True
        self._error = self._error or error
        if not self._confirmed.done():
            self._confirmed.set_exception(error or ClientError("the client was closed"))
            self._confirmed.exception()  # Seen, even if nobody waits.
        self.ready.set()
