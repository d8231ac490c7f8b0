"""Replies to the connections whose sessions they belong to: one write a session and entry."""

from collections.abc import Callable
from typing import Protocol

from quorumbook.node.domain.codes import Code
from quorumbook.node.gateway.counters import GatewayCounters
from quorumbook.node.protocol import refusals
from quorumbook.node.protocol.reply_runs import ReplyRuns


class ReplyTaker(Protocol):
    """The part of a connection that replies go to."""

    def is_active(self, now: float) -> bool:
        """Return whether the client is active.

        Its link may be dead while the connection is open.
        """

    def take_replies(self, frames: bytes, newest: int) -> None:
        """Send `frames`; the window has moved past `newest`."""

    def note_missed(self, commands: int) -> None:
        """Note that this many commands have named an order that does not exist."""

    def refuse(self, reason: int, detail: int = 0) -> None:
        """Send the reason why the session ends here."""


class ReplyRouter:
    """Maps each session to its connection. A session has at most one."""

    def __init__(self, counters: GatewayCounters) -> None:
        """Start without sessions."""
        self._takers: dict[int, ReplyTaker] = {}
        self._counters = counters
        self.awaited: dict[int, Callable[[int], None]] = {}
        """By session without a connection: who wants to know its newest answered sequence."""

    def attach(self, session: int, taker: ReplyTaker) -> None:
        """Send the session's replies to `taker` from now on."""
        self._takers[session] = taker

    def detach(self, session: int, taker: ReplyTaker) -> None:
        """Stop sending to `taker`, unless another one has already replaced it."""
        if self._takers.get(session) is taker:
            del self._takers[session]

    def taker(self, session: int) -> ReplyTaker | None:
        """Return the connection of `session` on this node."""
        return self._takers.get(session)

    def publish(self, replies: bytes) -> None:
        """Send the replies of one entry to their connections.

        Replies of sessions without a connection are dropped. A refused write closes its connection
        first, because a client would take its replies for outcomes.
        """
        takers = self._takers
        if not takers and not self.awaited:
            return
        runs = ReplyRuns(replies)
        for session, code in runs.refused:
            self._refuse_write(session, code)
        for session, commands in runs.missed:
            if session in takers:
                takers[session].note_missed(commands)
        for session, frames, newest in zip(runs.sessions, runs.frames, runs.newest, strict=True):
            taker = takers.get(session)
            if taker is not None:
                self._counters.reply_bytes += len(frames)
                taker.take_replies(frames, newest)
            elif session:
                self._counters.replies_unrouted += 1
                if session in self.awaited:
                    self.awaited[session](newest)

    def _refuse_write(self, session: int, code: int) -> None:
        taker = self._takers.get(session)
        if taker is None:
            return
        if code == Code.SIGNATURE_MISSING:  # It has logged in before the switch.
            taker.refuse(refusals.SIGNATURE_REQUIRED)
        else:
            taker.refuse(refusals.WRITE_REFUSED, code)
