"""The calls that wait for the replies to their commands."""

import asyncio
from collections.abc import Callable
from math import inf
from typing import Final

from quorumbook.client.errors import OutcomeUnknownError, SessionLostError
from quorumbook.client.replies import Reply, parse_replies
from quorumbook.client.transport.deadline import STOPPED_SECONDS, Deadline

Accept = Callable[[Reply], Reply]
"""Returns the reply to a command that was executed, and raises the error of any other."""
_Waiter = tuple["asyncio.Future[Reply]", float, float, Accept | None]
"""A future, its deadline in the loop's time, the seconds that it was given, and its `Accept`."""
_LATENESS: Final = 0.01
"""The part of its time by which a timeout may be late, so that one timer ends many of them."""


class ReplyWaiters:
    """The calls that wait for replies, by sequence number."""

    def __init__(self) -> None:
        """Start without any."""
        self.waiting: dict[int, _Waiter] = {}
        self.loop: asyncio.AbstractEventLoop | None = None
        self._timer: asyncio.TimerHandle | None = None
        self.timer_at = inf
        self.log_index = 0
        """Of the newest reply that a call has got."""
        self.on_given_up: Callable[[int], None] = lambda _sequence: None

    def take_replies(self, frames: bytes) -> None:
        """Pass replies to the calls that wait for them."""
        waiters = self.waiting
        if not waiters:
            return
        for reply in parse_replies(frames):
            waiter = waiters.pop(reply.sequence, None)
            if waiter is None:
                continue
            future, _, _, accept = waiter
            if future.done():
                continue
            if reply.log_index > self.log_index:  # noqa: PLR1730 - faster than max()
                self.log_index = reply.log_index
            try:
                future.set_result(accept(reply) if reply.code and accept is not None else reply)
            except Exception as error:  # noqa: BLE001 - it belongs to the call that waits
                _fail(future, error.with_traceback(None))

    def take_loss(self, first: int, last: int, reason: str) -> None:
        """Tell the calls that wait for these sequence numbers that no reply will come."""
        for sequence in [number for number in self.waiting if first <= number <= last]:
            _fail(self.waiting.pop(sequence)[0], SessionLostError(sequence, reason))

    def outcome_of(
        self, sequence: int, seconds: float, accept: Accept, loop: asyncio.AbstractEventLoop
    ) -> asyncio.Future[Reply]:
        """Return a future for what `accept` makes of the reply to `sequence`.

        It gets OutcomeUnknownError after `seconds`. All these futures share one timer, because a
        timer for each would cost more than the rest of an order.
        """
        future: asyncio.Future[Reply] = loop.create_future()
        deadline = loop.time() + seconds
        self.waiting[sequence] = (future, deadline, seconds, accept)
        if deadline < self.timer_at or loop is not self.loop:
            self._set_timer(loop, deadline)
        return future

    def _set_timer(self, loop: asyncio.AbstractEventLoop, at: float) -> None:
        if self._timer is not None and loop is self.loop:
            self._timer.cancel()
        self.loop, self.timer_at = loop, at
        self._timer = loop.call_at(at, self._time_out, loop)

    def _time_out(self, loop: asyncio.AbstractEventLoop) -> None:
        """Fail the futures whose time is over, unless the program was stopped: see `Deadline`."""
        if loop is not self.loop:  # The client was closed, and opened in another loop.
            return
        self._timer, self.timer_at = None, inf
        now, earliest = loop.time(), inf
        for sequence, (future, deadline, seconds, accept) in list(self.waiting.items()):
            if deadline > now:
                step = min(seconds * _LATENESS, STOPPED_SECONDS / 10)
                earliest = min(earliest, max(deadline, now + step))
            elif now - deadline >= STOPPED_SECONDS:
                self.waiting[sequence] = (future, now + seconds, seconds, accept)
                earliest = min(earliest, now + seconds)
            else:
                self.forget(sequence)
                _fail(future, OutcomeUnknownError(sequence, f"no reply within {seconds} s"))
        if earliest < inf:
            self._set_timer(loop, earliest)

    def expect(self, sequence: int) -> asyncio.Future[Reply]:
        """Return a future for the reply to `sequence`, also if it is a rejection."""
        future: asyncio.Future[Reply] = asyncio.get_running_loop().create_future()
        self.waiting[sequence] = (future, inf, inf, None)
        return future

    def forget(self, sequence: int) -> None:
        """Stop waiting for the reply to `sequence`."""
        if self.waiting.pop(sequence, None) is not None:
            self.on_given_up(sequence)

    def forget_cancelled(self) -> None:
        """Do that for the futures of `outcome_of` that their callers have cancelled."""
        for sequence, (future, _, _, accept) in list(self.waiting.items()):
            if accept is not None and future.cancelled():
                self.forget(sequence)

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


def _fail(future: asyncio.Future[Reply], error: Exception) -> None:
    if not future.done():
        future.set_exception(error)
        future.exception()  # Seen, even if nobody waits any more.
