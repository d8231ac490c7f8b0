"""All events of a feed, from a position on, at the pace at which they are recorded."""

from collections.abc import Callable
from typing import Final

from quorumbook.client.streams.reader import Reader
from quorumbook.client.streams.subscription import Subscription
from quorumbook.cluster.services.history.writer import StreamPosition
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.encoding import encode_subscribe

WAITING_MOST: Final = 16 << 20
"""Bytes of events that wait; above it nothing more is read, and the past waits at the node."""
_WHOLE_ENTRY: Final = 0x7FFFFFFF


class EventStream(Subscription):
    """Follows all streams of a feed, and compares the number of events with the node's.

    That is the number of all that there have ever been: if one is missing, the subscription ends
    with StreamGapError.
    """

    _reader: Reader

    def __init__(
        self, reader: Reader, feed: int, position: StreamPosition, on_news: Callable[[], None]
    ) -> None:
        """Prepare; `on_news` is called when events have come, or a node has confirmed all."""
        super().__init__(
            reader, feed, 0, last_sequence=position.events, last_log_index=position.log_index
        )
        self.last_ordinal = position.ordinal if position.log_index else _WHOLE_ENTRY
        self._on_news = on_news
        self._complete_index = position.complete_index
        self.is_live = False
        """Whether the node sends events as they happen: the past has come."""
        self.applied_index = 0
        """How far the node was that sends them now, when it was last asked."""
        self.confirmed_index = 0
        """Up to here, all events of the feed have come."""
        self.heartbeat_index = 0
        """How far the node was at its last heartbeat. All events up to there have come, unless they
        are market data, of which a node may still be sending some."""
        self.is_answer_awaited = False
        """Whether something else is to come over the connection: then reading must go on."""

    def request_frame(self) -> bytes:
        """Resume where the feed is complete: a quiet feed's last event may be too old."""
        if self._is_single or self._complete_index < max(self.last_log_index, 1):
            return super().request_frame()
        return encode_subscribe(self.request, self.feed, 0, 0, self._complete_index, 0)

    def close(self) -> None:
        """End the subscription, and leave the connection readable."""
        self._set_reading(on=True)
        super().close()

    def take_message(self, kind: int, frame: bytes) -> None:
        """Begin with the past after each new connection."""
        if kind == messages.SUBSCRIBED:
            self.is_live = False
            self.applied_index = 0
        super().take_message(kind, frame)

    def take(self, frames: bytes) -> None:
        """Buffer events; read no more while too many wait."""
        super().take(frames)
        if self._buffered > WAITING_MOST and not self.is_answer_awaited:
            self._set_reading(on=False)
        self._on_news()

    def take_newest(self, sequence: int) -> None:
        """Compare the number of events with the node's, which names it when the past has come."""
        super().take_newest(sequence)
        if self.last_sequence >= sequence:
            self.is_live = True
            self.confirmed_index = max(self.confirmed_index, self.applied_index)
            self.heartbeat_index = self._reader._followed._beats[1]  # noqa: SLF001 - nobody else needs it
            self._on_news()

    def drain(self, most: int) -> bytes:
        """Return events that have come, at least `most` bytes if there are so many.

        Raises the error that has ended the stream.
        """
        if self._error is not None:
            raise self._error
        parts, size = [], 0
        while self._frames and size < most:
            parts.append(self._frames.popleft())
            size += len(parts[-1])
        self._buffered -= size
        if self._buffered <= WAITING_MOST // 2:
            self._set_reading(on=True)
        return b"".join(parts)

    def is_nearly_drained(self, most: int) -> bool:
        """Return whether the past has come, and `drain` will return all that waits."""
        return self.is_live and self._buffered <= most

    @property
    def is_empty(self) -> bool:
        """Whether everything that has come was drained."""
        return not self._frames

    def _set_reading(self, *, on: bool) -> None:
        connection = self._reader._connection  # noqa: SLF001 - nobody else needs to slow a node down
        transport = connection.transport if connection is not None else None
        if transport is None or transport.is_closing() or transport.is_reading() == on:
            return
        if on:
            transport.resume_reading()
        else:
            transport.pause_reading()
