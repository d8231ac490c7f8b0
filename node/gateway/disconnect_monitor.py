"""Presence: sessions whose clients are gone, and since when they are.

Only the leader watches. It says in the log that a client is gone; what that means the venue knows.
A new leader gives every client the whole grace to find it.
"""

from typing import TYPE_CHECKING, Final

from quorumbook.node.protocol.encoding import encode_session_gone

if TYPE_CHECKING:
    import asyncio

    from quorumbook.node.gateway.command_queue import CommandQueue
    from quorumbook.node.gateway.interfaces import Leadership, VenueView
    from quorumbook.node.gateway.reply_router import ReplyRouter

LOOKS_PER_GRACE: Final = 4
"""Checks in a grace period. The period may last longer by the time between two checks."""
LOOK_SECONDS_MAX: Final = 0.25


class DisconnectMonitor:
    """Proposes a SESSION_GONE for a watched session without a client for the grace period.

    And for any whose client logs out.
    """

    def __init__(
        self,
        loop: asyncio.AbstractEventLoop,
        view: VenueView,
        leadership: Leadership,
        command_queue: CommandQueue,
        replies: ReplyRouter,
    ) -> None:
        """Create a monitor that does nothing until `start`."""
        self._loop = loop
        self._view = view
        self._leadership = leadership
        self._command_queue = command_queue
        self._replies = replies
        self._timer: asyncio.TimerHandle | None = None
        self._absent_since: dict[int, float] = {}
        self._said: dict[int, int] = {}

    def start(self) -> None:
        """Look from now on."""
        grace = self._view.disconnect_ms / 1_000
        delay = min(grace / LOOKS_PER_GRACE, LOOK_SECONDS_MAX)
        self._timer = self._loop.call_later(delay, self._look_again)

    def stop(self) -> None:
        """Stop checking."""
        if self._timer is not None:
            self._timer.cancel()

    def reset(self) -> None:
        """Start again: this node is no longer the leader, and its proposals may be lost."""
        self._absent_since.clear()
        self._said.clear()

    def note_logout(self, session: int) -> None:
        """Report at once that a client without cancel on disconnect has logged out.

        Its session can then be replaced by one that is in use. Other sessions have the grace
        period.
        """
        known = self._view.session(session)
        if known is not None and not known.on_disconnect and self._leadership.ready:
            self._command_queue.add_internal(encode_session_gone(session, known.next_sequence))

    def _look_again(self) -> None:
        self.check()
        self.start()

    def check(self) -> None:
        """Find absent clients, and propose disconnects for those that are absent for too long."""
        if not self._leadership.ready:
            return
        now, grace = self._loop.time(), self._view.disconnect_ms / 1_000
        watched = self._view.watched_sessions()
        for gone in self._absent_since.keys() - watched.keys():
            del self._absent_since[gone]
            self._said.pop(gone, None)
        for number, next_sequence in watched.items():
            taker = self._replies.taker(number)
            if taker is not None and taker.is_active(now):
                self._absent_since.pop(number, None)
                self._said.pop(number, None)
                continue
            waited = now - self._absent_since.setdefault(number, now)
            if waited >= grace and self._said.get(number) != next_sequence:
                self._said[number] = next_sequence
                self._command_queue.add_internal(encode_session_gone(number, next_sequence))
