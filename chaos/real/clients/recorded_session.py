"""A trading session of the SDK of which everything is recorded."""

import asyncio
from collections.abc import Callable, Sequence
from random import Random
from typing import Final

from nacl.signing import SigningKey

from quorumbook.chaos.real.clients.progress import ProgressFile
from quorumbook.chaos.real.clients.recording import SessionRecorder
from quorumbook.client.commands.order_entry import ReplyWaiters
from quorumbook.client.errors import ClientError
from quorumbook.client.replies import REPLY_BYTES, Reply
from quorumbook.client.timing import ClientTiming
from quorumbook.client.transport.connection import Address
from quorumbook.client.transport.session import TradeSession
from quorumbook.node.protocol.command_frames import CommandFrames

TIMING: Final = ClientTiming(
    connect=0.5, login=2.0, reply=60.0, open=5.0, backoff_most=0.2, heartbeat=0.3, silence=1.5
)
"""Short timeouts.

A client that waits for a dead node would measure its own timeout, not the cluster.
"""


class RecordedSession:
    """Sends commands through a `TradeSession`, and records them on disk before they are sent."""

    def __init__(
        self,
        addresses: Sequence[Address],
        key: SigningKey,
        recorder: SessionRecorder,
        progress: tuple[ProgressFile, int],
        *,
        window: int,
        random: Random,
    ) -> None:
        """Prepare; nothing is connected before `open`."""
        self._recorder = recorder
        self._progress, self._slot = progress
        self._waiters = ReplyWaiters()
        self._frames = CommandFrames(1)
        self._is_closing = False
        self.listener: Callable[[bytes], None] | None = None
        """Receives all replies as they arrive."""
        self.session = TradeSession(
            addresses,
            key,
            window=window,
            timing=TIMING,
            random=random,
            on_replies=self._take_replies,
            on_lost=self._take_loss,
        )

    async def open(self) -> None:
        """Log in. Raises ClientError."""
        await self.session.open()

    @property
    def room(self) -> int:
        """Return how many more commands fit into the window; 0 once the session is lost."""
        return 0 if self.session.failure is not None else self.session.room

    def send(self, write: Callable[[CommandFrames], None]) -> int:
        """Record and send the commands that `write` writes; return the sequence of the first."""
        frames = self._frames
        write(frames)
        first, count = frames.next_sequence - frames.count, frames.count
        content = frames.take()
        self._recorder.sent(self.session.number, first, count, content)
        try:
            numbered = self.session.send_frames(content, count)
        except ClientError:
            self._recorder.lost(first, first + count - 1)  # It was not even sent.
            raise
        assert numbered == first, f"the session numbers from {numbered}, the recording from {first}"
        return first

    async def ask(self, write: Callable[[CommandFrames], None]) -> Reply:
        """Send one command and return its reply. Raises OutcomeUnknownError or SessionOverError."""
        return await self._waiters.reply_to(self.send(write), TIMING.reply)

    async def ask_all(self, write: Callable[[CommandFrames], None]) -> list[Reply]:
        """Send several commands and return their replies, in order.

        Raises the same errors as `ask`.
        """
        first = self.send(write)
        wanted = range(first, self._frames.next_sequence)
        waiters = self._waiters
        return await asyncio.gather(
            *(waiters.reply_within(TIMING.reply, one, waiters.expect(one)) for one in wanted)
        )

    async def drained(self) -> None:
        """Return when every command has its reply. Raises the session's failure."""
        await self.session.drained()

    async def close(self) -> None:
        """Log out."""
        self._is_closing = True
        failure = self.session.failure
        await self.session.close()
        self._recorder.close("" if failure is None else failure.reason)

    def _take_replies(self, replies: bytes) -> None:
        reconnections = self.session.reconnections
        self._recorder.received(reconnections, replies)
        self._progress.acknowledge(self._slot, len(replies) // REPLY_BYTES, reconnections)
        self._waiters.take_replies(replies)
        if self.listener is not None:
            self.listener(replies)

    def _take_loss(self, first: int, last: int, reason: str) -> None:
        # What is still without a reply when the client leaves is the client's own loss.
        self._recorder.lost(first, last, "" if self._is_closing else reason)
        self._progress.lose(self._slot, last - first + 1)
        self._waiters.take_loss(first, last, reason)
