"""Sends commands in a session and waits for their replies."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Iterable
from typing import NamedTuple

from quorumbook.client.errors import (
    ArgumentError,
    ClientError,
    NotConnectedError,
    OutcomeUnknownError,
    SessionLostError,
)
from quorumbook.client.replies import Reply, parse_replies
from quorumbook.client.streams.named_markets import NamedMarkets
from quorumbook.client.tracing import current_frame
from quorumbook.client.transport.deadline import Deadline
from quorumbook.client.transport.session import TradeSession
from quorumbook.node.protocol.command_frames import CommandFrames

Write = Callable[[CommandFrames], None]
"""Writes one command."""


class ReplyWaiters:
    """The calls that wait for replies, by sequence number."""

    def __init__(self) -> None:
        """Start without any."""
        self._futures: dict[int, asyncio.Future[Reply]] = {}
        self.log_index = 0
        """Of the newest reply that a call has got."""

    def take_replies(self, frames: bytes) -> None:
        """Pass replies to the calls that wait for them."""
        if not self._futures:
            return
        for reply in parse_replies(frames):
            future = self._futures.pop(reply.sequence, None)
            if future is not None and not future.done():
                future.set_result(reply)
                self.log_index = max(self.log_index, reply.log_index)

    def take_loss(self, first: int, last: int, reason: str) -> None:
        """Tell the calls that wait for these sequence numbers that no reply will come."""
        for sequence in [number for number in self._futures if first <= number <= last]:
            future = self._futures.pop(sequence)
            if not future.done():
                future.set_exception(SessionLostError(sequence, reason))
                future.exception()  # Seen, even if nobody waits any more.

    def expect(self, sequence: int) -> asyncio.Future[Reply]:
        """Return a future for the reply to `sequence`."""
        future: asyncio.Future[Reply] = asyncio.get_running_loop().create_future()
        self._futures[sequence] = future
        return future

    def forget(self, sequence: int) -> None:
        """Stop waiting for the reply to `sequence`."""
        self._futures.pop(sequence, None)

    async def reply_to(self, sequence: int, seconds: float) -> Reply:
        """Return the reply to `sequence`, or raise OutcomeUnknownError after `seconds`."""
        return await self.reply_within(seconds, sequence, self.expect(sequence))

    async def reply_within(
        self, seconds: float, sequence: int, reply: asyncio.Future[Reply]
    ) -> Reply:
        """Return the reply that `expect` returned a future for, or raise OutcomeUnknownError.

        Call `expect` before you start a task for this: the reply may come before the task runs.
        """
        try:
            return await self.reply_by(sequence, reply, Deadline(seconds))
        except TimeoutError as error:
            raise OutcomeUnknownError(sequence, f"no reply within {seconds} s") from error
        finally:
            self.forget(sequence)

    async def reply_by(
        self, sequence: int, reply: asyncio.Future[Reply], deadline: Deadline
    ) -> Reply:
        """Return the reply that `expect` returned a future for, or raise TimeoutError."""
        while True:
            try:
                async with asyncio.timeout_at(deadline.at):
                    return await reply
            except TimeoutError:
                if not reply.cancelled():  # It came in the same step of the loop.
                    return reply.result()
                if not deadline.is_put_off():
                    raise
            reply = self.expect(sequence)


class Sent(NamedTuple):
    """A command that was sent."""

    sequence: int
    reply: asyncio.Future[Reply]
    deadline: Deadline


class CommandSender:
    """Sends commands in a session and waits for their replies."""

    def __init__(
        self,
        session: TradeSession,
        waiters: ReplyWaiters,
        reply_seconds: float,
        names: NamedMarkets | None = None,
    ) -> None:
        """Send through `session`; `waiters` gets its replies, and `names` finds markets by name."""
        self.names = names or NamedMarkets()
        self._session = session
        self._waiters = waiters
        self._reply_seconds = reply_seconds

    @property
    def account(self) -> int:
        """The account of the key; 0 for brokers and operators."""
        return self._session.account

    def owner(self, account: int | None) -> int:
        """Return `account`, or the key's own account if it is None."""
        self.check_open()
        owner = self.account if account is None else account
        if not owner:
            raise ArgumentError("account", account, "given: this key has no account of its own")
        return owner

    @property
    def cluster_id(self) -> bytes:
        """The ID of the cluster, which attestations are signed for. Any thread may read it."""
        self._check_was_opened()
        return self._session.cluster_id

    def check_open(self) -> None:
        """Raise an error if no session was opened, or if it belongs to another loop or process."""
        self._session.binding.check()
        self._check_was_opened()

    def _check_was_opened(self) -> None:
        if not self._session.number:
            raise NotConnectedError("the client is not open: `await client.open()` comes first")

    async def execute(self, write: Write) -> Reply:
        """Send the command that `write` writes, and return its reply.

        Raises RejectedError if the exchange rejected it, CommandRefusedError if no node accepts it,
        and OutcomeUnknownError if no reply came in time: then it may have been executed. After any
        other error, nothing has changed.
        """
        self.check_open()
        await self._session.wait_for_room(self._reply_seconds)
        sequence = self._write(write)
        reply = await self._waiters.reply_to(sequence, self._reply_seconds)
        return self._session.accepted(reply)

    async def execute_many(
        self, commands: Iterable[Write | ClientError]
    ) -> list[Reply | ClientError]:
        """Send commands in order, and return the reply or the error of each.

        If no more can be sent, the remaining ones get the reason as their error.
        """
        self.check_open()
        sent: list[Sent | ClientError] = []
        trouble: ClientError | None = None
        try:
            for command in commands:
                if isinstance(command, ClientError):
                    sent.append(command)
                elif trouble is not None:
                    sent.append(trouble)
                else:
                    try:
                        sent.append(await self._send(command))
                    except ClientError as error:
                        trouble = error
                        sent.append(error)
            return [await self._outcome(one) for one in sent]
        finally:
            for one in sent:
                if isinstance(one, Sent):
                    self._waiters.forget(one.sequence)

    def _write(self, write: Write) -> int:
        context = current_frame()  # First: if it fails, nothing has been written.
        sequence = self._session.write(write)
        if context:
            self._session.trace(sequence, context)
        self._session.flush_soon()
        return sequence

    async def _send(self, write: Write) -> Sent:
        await self._session.wait_for_room(self._reply_seconds)
        sequence = self._write(write)
        return Sent(sequence, self._waiters.expect(sequence), Deadline(self._reply_seconds))

    async def _outcome(self, sent: Sent | ClientError) -> Reply | ClientError:
        if isinstance(sent, ClientError):
            return sent
        try:
            if sent.reply.done():
                reply = sent.reply.result()
            else:
                reply = await self._waiters.reply_by(*sent)
            return self._session.accepted(reply)
        except TimeoutError:
            return OutcomeUnknownError(sent.sequence, f"no reply within {self._reply_seconds} s")
        except ClientError as error:
            return error


class SlotSender(CommandSender):
    """Sends a broker's commands under the approvals in one slot."""

    def __init__(self, sender: CommandSender, slot: int) -> None:
        """Share the session of `sender`."""
        super().__init__(sender._session, sender._waiters, sender._reply_seconds, sender.names)  # noqa: SLF001 - of the base class
        self._slot = slot

    def _write(self, write: Write) -> int:
        def write_in_slot(frames: CommandFrames) -> None:
            frames.slot = self._slot
            try:
                write(frames)
            finally:
                frames.slot = 0

        return super()._write(write_in_slot)
