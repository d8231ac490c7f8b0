"""What connections that are gone have said last, as long as it is on its way through the log."""

import asyncio
from functools import partial
from typing import TYPE_CHECKING, NamedTuple

if TYPE_CHECKING:
    from quorumbook.node.gateway.interfaces import VenueView
    from quorumbook.node.gateway.reply_router import ReplyRouter


class _Ending(NamedTuple):
    """The sequence after a connection's last command, and the callers that wait for it."""

    next_sequence: int
    heard: asyncio.Event


class InFlightCommands:
    """Lets a client that resumes a session wait for the commands of the previous connection.

    Otherwise, the next sequence in its login would be wrong: the old commands use those numbers,
    and the client would take their replies for those of its own commands, which would never run.
    """

    def __init__(self, view: VenueView, replies: ReplyRouter) -> None:
        """Start with nothing on its way."""
        self._view = view
        self._replies = replies
        self._endings: dict[int, _Ending] = {}

    def add(self, session: int, next_sequence: int) -> None:
        """Record that a session's connection has closed.

        Its commands before `next_sequence` count.
        """
        if not self._is_heard(session, next_sequence):
            self._endings[session] = _Ending(next_sequence, asyncio.Event())
            self._replies.awaited[session] = partial(self._answered, session)

    def _answered(self, session: int, sequence: int) -> None:
        """Stop waiting at the last command's reply: a refused write uses up no sequence."""
        if sequence + 1 >= self._endings[session].next_sequence:
            self._end(session)

    def _end(self, session: int) -> None:
        del self._replies.awaited[session]
        self._endings.pop(session).heard.set()

    def _is_heard(self, session: int, next_sequence: int) -> bool:
        known = self._view.session(session)
        return known is None or known.next_sequence >= next_sequence

    def applied(self) -> None:
        """Wake the callers whose commands were executed by the last entry."""
        for session, ending in list(self._endings.items()):
            if self._is_heard(session, ending.next_sequence):
                self._end(session)

    def clear(self) -> None:
        """Wake all callers: this node is no longer the leader, and the commands may be lost."""
        for session in list(self._endings):
            self._end(session)

    def has_commands(self, session: int) -> bool:
        """Return whether commands of a previous connection have no result yet."""
        return session in self._endings

    async def wait_for_results(self, session: int) -> None:
        """Return once they have a result, or are lost."""
        if session in self._endings:
            await self._endings[session].heard.wait()
