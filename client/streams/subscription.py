"""Follows one stream of events, without gaps or repeated events, also over reconnects."""

import asyncio
from collections import deque
from collections.abc import AsyncIterator, Iterator
from typing import Final

from quorumbook.client.errors import ClientError, StreamGapError, SubscriptionRefusedError
from quorumbook.client.event_types.event_header import parse_header
from quorumbook.client.event_types.events import Event, iterate_events
from quorumbook.client.formats import messages as formats
from quorumbook.client.gap import StreamGap
from quorumbook.client.streams.freshness import Freshness
from quorumbook.client.streams.reader_interfaces import SubscriptionOwner
from quorumbook.client.streams.steps import Steps
from quorumbook.client.transport.connection import RefusedMessage
from quorumbook.client.transport.loop_binding import StaysHere
from quorumbook.node.protocol import messages, refusals
from quorumbook.node.protocol.encoding import encode_subscribe, encode_unsubscribe
from quorumbook.node.protocol.event_routes import (
    behind_position,
    event_count,
    is_gapless,
    last_frame_offset,
    route_key,
    select_events,
)

BUFFERED_BYTES_MOST: Final = 64 << 20
"""A consumer that is further behind than this gets an error and not more memory."""
BOOK_BYTES_MOST: Final = 4 << 20
"""One that keeps a book gets the whole of it again: that is less, and what has passed is past."""
ROUNDS_MOST: Final = 30
"""Over all nodes, some seconds with their pauses, for a past that is ahead of all of them."""
_SAID_BY_WHO_LAGS: Final = frozenset({refusals.STREAM_UNKNOWN, refusals.NOT_PERMITTED})
"""Of a stream that was followed before: a node that has just started may not know it again yet."""


class Subscription(StaysHere):
    """The events of one stream, or of all streams of a feed if `stream` is 0.

    Iterate with `async for`, or take whole batches of frames with `batch`. To resume in another
    process, store `last_sequence` and `last_log_index`. For several streams, `last_sequence` counts
    the events of all of them.
    """

    def __init__(
        self,
        reader: SubscriptionOwner[Subscription],
        feed: int,
        stream: int,
        *,
        with_depth: bool = False,
        last_sequence: int | None = None,
        last_log_index: int = 0,
        partial: bool = False,
    ) -> None:
        """Create a subscription that begins after the `last_...` events; None means now.

        With `partial`, it may begin later if no node stores all past events.
        """
        self._reader = reader
        self._with_depth = with_depth
        self._is_single = stream != 0 or feed == messages.VENUE
        self._frames: deque[bytes] = deque()
        self._buffered = 0
        self._events: Iterator[Event] = iter(())
        """Of the last batch, those that iteration has not come to."""
        self._ready = asyncio.Event()
        self._confirmed: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        self._error: ClientError | None = None
        self._ended = False
        self._has_position = last_sequence is not None or last_log_index > 0
        self._is_counted = self._is_single or last_sequence is not None or last_log_index == 0
        self._may_begin_later = partial
        self._begins_later = False
        """Until an event or a heartbeat tells at which sequence."""
        self._is_refilled = False
        self._forgetful_nodes = 0
        """That hold no more of the past that is asked for, since the last event."""
        self._lagging_nodes = 0
        """That had not got as far as what was asked for, since one last said yes."""
        self._levels: list[bytes] = []
        self.freshness = Freshness()
        self.feed = feed
        self.stream = stream
        self.key = route_key(feed, stream)
        self.request = 0
        self.last_sequence = last_sequence or 0
        self.last_log_index = last_log_index
        self.last_ordinal = 0x7FFFFFFF
        self.levels: bytes | None = None
        """The depth that the next events change, when it was asked for and has come.

        The consumer takes it.
        """
        self.levels_sequence = 0

    # For the consumer.

    async def confirmed(self) -> None:
        """Return when the node has confirmed the subscription."""
        await self._confirmed

    async def batch(self) -> bytes:
        """Return the frames that arrived since the last call, or wait for some; b"" at the end.

        Raises SubscriptionRefusedError if the stream could not be resumed without a gap.
        """
        self._reader.binding.check()
        while not self._frames and self.levels is None:
            if self._error is not None:
                raise self._error
            if self._ended:
                return b""
            self._ready.clear()
            await self._ready.wait()
        frames = b"".join(self._frames)
        self._frames.clear()
        self._buffered = 0
        return frames

    def __aiter__(self) -> AsyncIterator[Event]:
        """Yield the events, one by one; who stops and iterates again goes on where it stopped."""
        return Steps(self._next)

    async def _next(self) -> Event:
        while True:
            for event in self._events:
                return event
            frames = await self.batch()
            if not frames:
                raise StopAsyncIteration
            self._events = iterate_events(frames)

    def close(self) -> None:
        """End the subscription. Iteration ends after the events that have arrived. Thread-safe."""
        if self._ended or self._reader.binding.hand_over(self.close):
            return
        self._reader.unsubscribe(self)
        self.end(None)

    # For the reader.

    def change_reader(self, reader: SubscriptionOwner[Subscription]) -> None:
        """Belong to another reader from now on."""
        self._reader = reader

    def request_frame(self) -> bytes:
        """Return the SUBSCRIBE that begins the stream, or resumes it where it stopped."""
        options = messages.WITH_DEPTH if self._with_depth else 0
        if not self._has_position:
            return encode_subscribe(self.request, self.feed, self.stream, options, 0, 0)
        sequence = self.last_sequence + 1 if self._is_single and not self._begins_later else 0
        # All streams resume a group early: the last one may have come in part. Never at 0, which
        # would mean from now on: nothing can have come before entry 1, which holds no group.
        index = self.last_log_index if self._is_single else max(self.last_log_index - 1, 1)
        return encode_subscribe(self.request, self.feed, self.stream, options, index, sequence)

    def unsubscribe_frame(self) -> bytes:
        """Return the UNSUBSCRIBE that ends the stream."""
        return encode_unsubscribe(self.request, self.feed, self.stream)

    def take_message(self, kind: int, frame: bytes) -> None:
        """Take a SUBSCRIBED or a DEPTH_LEVELS."""
        if kind == messages.SUBSCRIBED:
            self._subscribed(frame)
            return
        self._levels.append(frame[messages.LEVELS_RECORDS :])
        if not int.from_bytes(frame[20:24], "little"):
            self._has_position = True
            self.levels = b"".join(self._levels)
            self.levels_sequence = int.from_bytes(frame[32:40], "little")
            self._levels.clear()
            self._settle()

    def _subscribed(self, frame: bytes) -> None:
        """Begin, or go on; with a depth begin anew: the node has skipped what came too fast."""
        _, _, options, _, log_index, sequence = formats.SUBSCRIBED.unpack_from(frame)
        self._lagging_nodes = 0
        with_depth = options == messages.WITH_DEPTH
        if with_depth or not self._has_position:
            self.last_sequence = sequence
            self.last_log_index = log_index
        if with_depth:
            self._drop_position()  # Until the depth is whole.
        else:
            self._has_position = True
            self._settle()

    def _drop_position(self) -> None:
        """Forget the position and the events that wait: a whole depth comes, and has them in it."""
        self._has_position = False
        self._levels.clear()
        self._frames.clear()
        self._buffered = 0

    def _settle(self) -> None:
        if not self._confirmed.done():
            self._confirmed.set_result(None)
        self._ready.set()

    def take(self, frames: bytes) -> None:
        """Buffer what is new; give the connection up on a gap, which resuming then fills."""
        if self._is_single:
            fresh = select_events(frames, self.feed, self.stream, self.last_sequence + 1)
        else:
            fresh = behind_position(frames, self.last_log_index, self.last_ordinal)
        if not fresh:
            return
        if self._begins_later:
            self._begin_behind(parse_header(fresh, 0).stream_sequence - 1)
        header = parse_header(fresh, last_frame_offset(fresh))
        if not self._is_single:
            self.last_sequence += event_count(fresh)
        elif is_gapless(fresh, self.last_sequence):
            self.last_sequence = header.stream_sequence
        else:
            self._reader.take_gap(self._gap(header.stream_sequence))
            return
        self.last_log_index = header.log_index
        self.last_ordinal = header.ordinal
        self._forgetful_nodes = 0
        self._frames.append(fresh)
        self._buffered += len(fresh)
        self._ready.set()
        if self._with_depth and self._buffered > BOOK_BYTES_MOST:
            self._drop_position()
            self._reader.begin_anew(self)
        elif self._buffered > BUFFERED_BYTES_MOST:
            self._reader.unsubscribe(self)
            self.end(ClientError(f"{self._buffered} bytes of events wait for their consumer"))

    def take_newest(self, sequence: int) -> None:
        """Have what is missing sent again if the node has sent events up to `sequence`.

        All streams resume behind the last event that came. When that does not help something before
        it was lost, and the subscription ends with a StreamGapError.
        """
        if self._begins_later:
            self._begin_behind(sequence)  # Nothing of the stream is in the past that is held.
        if self.last_sequence >= sequence or not self._is_counted:
            self._is_refilled = False
        elif self._is_refilled:
            self._reader.unsubscribe(self)
            self.end(StreamGapError(self._gap(sequence)))
        else:
            self._is_refilled = not self._is_single
            self._reader.take_gap(self._gap(sequence))

    def _begin_behind(self, sequence: int) -> None:
        self.last_sequence = sequence
        self._begins_later = self._may_begin_later = False

    def _gap(self, newest_sequence: int) -> StreamGap:
        return StreamGap(self.feed, self.stream, self.last_sequence, newest_sequence)

    def take_refusal(self, refused: RefusedMessage) -> None:
        """End the stream, unless another node may have what this one has not yet, or no more."""
        had_begun = self._confirmed.done()
        if refused.reason == refusals.NOT_YET_APPLIED or (
            had_begun and refused.reason in _SAID_BY_WHO_LAGS
        ):
            self._lagging_nodes += 1
            rounds = self._lagging_nodes // (self._reader.other_nodes + 1)  # Rounds down: whole.
            may_be_final = not had_begun or refused.reason == refusals.NOT_PERMITTED
            if rounds < ROUNDS_MOST or not may_be_final:
                self._reader.look_elsewhere(rounds)
                return
        if refused.reason == refusals.TOO_OLD and self._with_depth:
            self._has_position = False  # A new depth is as good as the past.
            self._reader.resubscribe(self)
            return
        if refused.reason == refusals.TOO_OLD and self._forgetful_nodes < self._reader.other_nodes:
            self._forgetful_nodes += 1
            self._reader.restart()
            return
        if refused.reason == refusals.TOO_OLD and self._may_begin_later:
            self._begins_later = True
            self.last_log_index = refused.detail
            self._reader.resubscribe(self)
            return
        self._reader.forget(self)
        self.end(SubscriptionRefusedError(refused.refusal, refused.detail))

    def end(self, error: ClientError | None) -> None:
        """Stop iteration, with `error` if there is one."""
        self._ended = True
        self._error = self._error or error
        if not self._confirmed.done():
            self._confirmed.set_exception(error or ClientError("the client was closed"))
            self._confirmed.exception()  # Seen, even if nobody waits.
        self._ready.set()
