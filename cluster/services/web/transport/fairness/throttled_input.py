"""Feeds a connection's input to its parser in small pieces, within its client's processor time.

One read can hold 40,000 WebSocket pings or 10,000 pipelined requests. Parsing them at once would
stop the event loop for a long time. What has to wait stays here while the socket is not read, so
TCP slows the sender down (backpressure).
"""

import asyncio
from collections.abc import Callable
from typing import Final

from quorumbook.cluster.services.web.transport.fairness.connections import Slot
from quorumbook.config.clocks import thread_time

_STEP_SECONDS: Final = 0.000_5
"""After so much parsing, the rest waits for the next round of the event loop."""
_SECONDS_A_BYTE: Final = 0.001 / 16_384
"""The least price of input, which limits the memory that a client can fill in a second."""


class ThrottledInput:
    """The input of one connection that has not been parsed yet."""

    def __init__(
        self,
        transport: asyncio.Transport,
        slot: Slot,
        feed: Callable[[bytes], None],
        piece_bytes: int,
    ) -> None:
        """Give `feed` up to `piece_bytes` at a time."""
        self._transport = transport
        self._slot = slot
        self._feed: Callable[[bytes], None] | None = feed
        self._piece_bytes = piece_bytes
        self._data = b""
        self._at = 0
        self._is_planned = self._is_held = self._is_paused = False

    @property
    def is_waiting(self) -> bool:
        """Whether some input has not been parsed."""
        return self._at < len(self._data)

    def add(self, data: bytes) -> None:
        """Take what was read from the socket."""
        self._data, self._at = self._data[self._at :] + data, 0
        share = self._slot.share
        if self._is_planned or (share and share.processor.must_wait):
            self._plan()
        else:
            self._parse()

    def pause_reading(self) -> None:
        """Read and parse nothing until `resume_reading`."""
        self._is_held = True
        self._plan()

    def resume_reading(self) -> None:
        """Parse what waits, and then read the socket again."""
        self._is_held = False
        self._plan()

    def end(self) -> bytes:
        """Parse no more, let the socket be read freely, and return what is left."""
        rest = self._data[self._at :]
        self._data, self._at = b"", 0
        self.resume_reading()
        self._feed = None
        return rest

    def _parse(self) -> None:
        began, size = thread_time(), 0
        while self.is_waiting and self._feed and not self._is_held:
            piece = self._data[self._at : self._at + self._piece_bytes]
            self._at += len(piece)
            size += len(piece)
            self._feed(piece)
            if self._at < len(self._data) and thread_time() - began > _STEP_SECONDS:
                break
        if self._slot.share is not None:
            self._slot.share.processor.charge(max(thread_time() - began, size * _SECONDS_A_BYTE))
        self._plan()

    def _plan(self) -> None:
        """Pause or resume the socket, and ask for a turn if input waits."""
        transport, is_waiting = self._transport, self.is_waiting
        if self._feed is None or transport.is_closing():
            return
        if self._is_paused != (is_waiting or self._is_held):
            self._is_paused = not self._is_paused
            (transport.pause_reading if self._is_paused else transport.resume_reading)()
        if not is_waiting:
            self._data, self._at = b"", 0
        elif not (self._is_held or self._is_planned):
            self._is_planned = True
            if self._slot.share is None:
                asyncio.get_running_loop().call_soon(self._take_turn)
            else:
                self._slot.share.processor.call_in_turn(ThrottledInput, self._take_turn)

    def _take_turn(self) -> None:
        self._is_planned = False
        if not self._transport.is_closing():
            self._parse()
