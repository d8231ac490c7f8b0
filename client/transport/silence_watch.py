"""Notices that a node has stopped answering although its connection is still open.

That happens when the node's process is frozen, or its machine has lost power: nobody closes the
socket. A node sends a heartbeat every second. When one is overdue, the client sends a ping, and
gives the connection up if that gets no answer either. With the default timing, this takes 1.7
seconds, which is well within the five seconds of grace before cancel on disconnect. `LeaderWatch`
is quicker if the other nodes have replaced the silent one.
"""

import asyncio
from collections.abc import Callable
from typing import Final

_PING_AFTER_SECONDS: Final = 1.1
_PING_TIMEOUT_SECONDS: Final = 0.6
_DEFAULT_SILENCE: Final = 4.0
"""A program that allows a longer silence than this gets both times longer in proportion."""
_READING_SECONDS: Final = 0.02
"""If the program itself was blocked, a timer can fire before the bytes that wait are read."""


class SilenceWatch:
    """Calls `ping` when the node is overdue, and `give_up` when it stays silent."""

    def __init__(
        self, silence: float, ping: Callable[[], None], give_up: Callable[[], None]
    ) -> None:
        """Give up after `silence` seconds at the latest. Nothing happens before `start`."""
        scale = silence / _DEFAULT_SILENCE
        self._ping_timeout = min(_PING_TIMEOUT_SECONDS * max(1.0, scale), silence / 2)
        self._ping_after = min(_PING_AFTER_SECONDS * max(1.0, scale), silence - self._ping_timeout)
        self._ping = ping
        self._give_up = give_up
        self._loop = asyncio.get_running_loop()
        self._timer: asyncio.TimerHandle | None = None
        self.heard_at = self._loop.time()
        """When bytes last arrived. The connection sets it."""

    def start(self) -> None:
        """Watch until `stop`."""
        overdue_at = self.heard_at + self._ping_after
        self._timer = self._loop.call_at(overdue_at, self._send_ping, self.heard_at)

    def stop(self) -> None:
        """Call nothing any more."""
        if self._timer is not None:
            self._timer.cancel()

    def _send_ping(self, heard_at: float) -> None:
        if self._is_still_silent(heard_at):
            self._timer = self._loop.call_later(self._ping_timeout, self._read_once_more, heard_at)
            self._ping()

    def _read_once_more(self, heard_at: float) -> None:
        if self._is_still_silent(heard_at):
            self._timer = self._loop.call_later(_READING_SECONDS, self._end, heard_at)

    def _end(self, heard_at: float) -> None:
        if self._is_still_silent(heard_at):
            self._give_up()

    def _is_still_silent(self, heard_at: float) -> bool:
        """Return whether nothing has arrived since `heard_at`; otherwise start to watch anew."""
        if self.heard_at == heard_at:
            return True
        self.start()
        return False
