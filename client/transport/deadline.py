"""Waiting for an answer of the exchange, but not while the program itself stands still."""

import asyncio
from typing import Final

STOPPED_SECONDS: Final = 1.0
"""A timer that is so late shows that the program was stopped."""


class Deadline:
    """A time by which an answer should be there.

    Behind a debugger's breakpoint, or a signal that has stopped the process, all timers are over at
    once, though answers wait in the socket or only need another connection.
    """

    def __init__(self, seconds: float) -> None:
        """Begin now."""
        self._loop = asyncio.get_running_loop()
        self._seconds = seconds
        self.at = self._loop.time() + seconds

    def is_put_off(self) -> bool:
        """Tell, behind a timeout, whether the program was stopped; it then begins anew."""
        now = self._loop.time()
        if now - self.at < STOPPED_SECONDS:
            return False
        self.at = now + self._seconds
        return True
