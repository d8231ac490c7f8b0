"""A short path for a program that places one order after another.

Such a program sleeps between orders, so every call finds the processor's caches cold. This path
changes the resend queue and the waiters itself, as the ordinary one would in a dozen calls. It
handles only the usual case. In any other it changes nothing, and the ordinary path takes over.

So a change to the resend queue or the waiters must be made here too.
tests/client/test_lone_orders.py compares both paths.
"""

import asyncio
from typing import Final

from quorumbook.client.commands.reply_waiters import ReplyWaiters
from quorumbook.client.formats.messages import REPLY
from quorumbook.client.replies import Reply
from quorumbook.client.tracing import current_frame
from quorumbook.client.transport.resend import Chunk
from quorumbook.client.transport.session import TradeSession

_new: Final = tuple.__new__
"""Makes a named tuple without its constructor, which is interpreted."""


class LoneOrders:
    """Sends an order while no other command is on its way, and takes its reply."""

    def __init__(self, session: TradeSession, waiters: ReplyWaiters, reply_seconds: float) -> None:
        """Work in `session`. Only `waiters` may need its replies."""
        self._session = session
        self._waiters = waiters
        self._reply_seconds = reply_seconds
        self._accept = session.accepted

    def place(
        self,
        account: int | None,
        market: int,
        client_order_id: int,
        price: int,
        intent: int,
        time_in_force: int,
        lots: int,
    ) -> asyncio.Future[Reply] | None:
        """Send an order as `CommandSender.submit` does; return None if nothing was sent."""
        session, waiters = self._session, self._waiters
        queue, frames, connection = session.queue, session.frames, session.connection
        sequence, owner = frames.next_sequence, session.account if account is None else account
        if queue.base != sequence or not session.sends_alone or connection is None or not owner:
            return None
        session.binding.check()
        loop, transport = session.binding.loop, connection.transport
        if loop is None or transport is None or transport.is_closing():
            return None
        if session.failure is not None or current_frame():
            return None
        deadline = loop.time() + self._reply_seconds
        if deadline < waiters.timer_at or loop is not waiters.loop:
            return None  # No timer would end the wait.
        try:
            frames.place(owner, market, client_order_id, price, intent, time_in_force, lots)
        except BaseException:
            frames.take()
            frames.next_sequence = sequence
            raise
        frame = frames.take()
        queue.on_their_way.append(_new(Chunk, (sequence, 1, frame)))
        queue.next_sequence = queue.sent = queue.unsent = sequence + 1
        connection.write(frame if session.signer is None else session.signed(frame))
        connection.take_lone_reply = self._take_reply
        future: asyncio.Future[Reply] = loop.create_future()
        waiters.waiting[sequence] = (future, deadline, self._reply_seconds, self._accept)
        return future

    def _take_reply(self, frame: bytes) -> bool:
        """Take a reply if its command was executed, and no other has been written since."""
        reply = _new(Reply, REPLY.unpack(frame))
        _, code, sequence, log_index, _, _ = reply
        session, waiters = self._session, self._waiters
        queue, waiter = session.queue, waiters.waiting.get(sequence)
        if code or waiter is None or waiter[0].done() or session.is_draining:
            return False
        if not sequence == queue.base == queue.next_sequence - 1 or session.turns.waiting:
            return False
        queue.base = queue.next_sequence
        queue.on_their_way.clear()
        del waiters.waiting[sequence]
        if log_index > waiters.log_index:  # noqa: PLR1730 - faster than max()
            waiters.log_index = log_index
        waiter[0].set_result(reply)
        return True
