"""Sends commands in a session and waits for their replies."""

import asyncio
from collections.abc import Callable, Iterable
from typing import NamedTuple

from quorumbook.client.commands.reply_waiters import ReplyWaiters
from quorumbook.client.errors import (
    ArgumentError,
    ClientError,
    NotConnectedError,
    OutcomeUnknownError,
)
from quorumbook.client.replies import Reply
from quorumbook.client.streams.named_markets import NamedMarkets
from quorumbook.client.tracing import current_frame
from quorumbook.client.transport.deadline import Deadline
from quorumbook.client.transport.session import TradeSession
from quorumbook.node.protocol.command_frames import CommandFrames

__all__ = ["CommandSender", "ReplyWaiters", "Sent", "SlotSender", "Write"]
Write = Callable[[CommandFrames], None]
"""Writes one command."""


class Sent(NamedTuple):
    """A command that was sent."""

    sequence: int
    reply: asyncio.Future[Reply]
    deadline: Deadline


class CommandSender:
    """Sends commands in a session and waits for their replies."""

    slot = 0
    """Of the approvals under which a broker acts."""

    def __init__(
        self,
        session: TradeSession,
        waiters: ReplyWaiters,
        reply_seconds: float,
        names: NamedMarkets | None = None,
    ) -> None:
        """Send through `session`; `waiters` gets its replies, and `names` finds markets by name."""
        self.names = names or NamedMarkets()
        self.session = session
        self._waiters = waiters
        self._reply_seconds = reply_seconds
        self._accept = session.accepted
        waiters.on_given_up, session.before_resending = session.give_up, waiters.forget_cancelled

    @property
    def account(self) -> int:
        """The account of the key; 0 for brokers and operators."""
        return self.session.account

    def owner(self, account: int | None) -> int:
        """Return `account`, or the key's own account if it is None."""
        session = self.session
        owner = session.account if account is None else account
        if not owner or not session.number:
            self.check_open()
            raise ArgumentError("account", account, "given: this key has no account of its own")
        return owner

    @property
    def cluster_id(self) -> bytes:
        """The ID of the cluster, which attestations are signed for. Any thread may read it."""
        self._check_was_opened()
        return self.session.cluster_id

    def check_open(self) -> None:
        """Raise an error if no session was opened, or if it belongs to another loop or process."""
        self.session.binding.check()
        self._check_was_opened()

    def _check_was_opened(self) -> None:
        if not self.session.number:
            raise NotConnectedError("the client is not open: `await client.open()` comes first")

    async def execute(self, write: Write) -> Reply:
        """Send the command that `write` writes, and return its reply.

        Raises RejectedError if the exchange rejected it, CommandRefusedError if no node accepts it,
        and OutcomeUnknownError if no reply came in time: then it may have been executed. After any
        other error, nothing has changed.
        """
        if self.session.room <= 0:
            self.check_open()
            await self.session.wait_for_room(self._reply_seconds)
        return await self.submit(write)

    def submit(self, write: Write) -> asyncio.Future[Reply]:
        """Send a command at once, and return a future for what `execute` returns or raises.

        It needs no task and no timer. It does not wait for room in the session's window: commands
        beyond it wait in memory. If this call raises an error, nothing was sent.
        """
        session = self.session
        binding = session.binding
        binding.check()
        if not session.number:
            self._check_was_opened()
        loop = binding.loop or asyncio.get_running_loop()
        sequence = session.send(write, current_frame())
        return self._waiters.outcome_of(sequence, self._reply_seconds, self._accept, loop)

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

    async def _send(self, write: Write) -> Sent:
        await self.session.wait_for_room(self._reply_seconds)
        sequence = self.session.send(write, current_frame())
        return Sent(sequence, self._waiters.expect(sequence), Deadline(self._reply_seconds))

    async def _outcome(self, sent: Sent | ClientError) -> Reply | ClientError:
        if isinstance(sent, ClientError):
            return sent
        try:
            if sent.reply.done():
                reply = sent.reply.result()
            else:
                reply = await self._waiters.reply_by(*sent)
            return self.session.accepted(reply)
        except TimeoutError:
            return OutcomeUnknownError(sent.sequence, f"no reply within {self._reply_seconds} s")
        except ClientError as error:
            return error


class SlotSender(CommandSender):
    """Sends a broker's commands under the approvals in one slot."""

    def __init__(self, sender: CommandSender, slot: int) -> None:
        """Share the session of `sender`."""
        super().__init__(sender.session, sender._waiters, sender._reply_seconds, sender.names)  # noqa: SLF001 - of the base class
        self.slot = slot

    def submit(self, write: Write) -> asyncio.Future[Reply]:
        """Send a command in the slot at once."""
        return super().submit(self._in_slot(write))

    async def _send(self, write: Write) -> Sent:
        return await super()._send(self._in_slot(write))

    def _in_slot(self, write: Write) -> Write:
        def write_in_slot(frames: CommandFrames) -> None:
            frames.slot = self.slot
            try:
                write(frames)
            finally:
                frames.slot = 0

        return write_in_slot
