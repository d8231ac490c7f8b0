"""Says how old a feed is: without that, a quiet market looks like a lost connection."""

import asyncio
from collections.abc import Callable
from typing import Final

_EVERYTHING: Final = 1 << 63


class Freshness:
    """How recently a feed was confirmed to be complete.

    With each heartbeat, a node sends the number of the newest event. This confirms the feed if no
    event is missing and the node does not lag behind the leader. If your program has to take the
    events from the feed, only events that it has taken count.
    """

    def __init__(self) -> None:
        """Start when the feed is requested."""
        self._loop = asyncio.get_running_loop()
        self._confirmed_at = self._loop.time()
        self._told = 0, self._confirmed_at
        """The newest sequence of a confirmation that the program may not have got to, and when."""
        self.is_connected = False
        """Whether a node serves the feed now."""
        self.followed: Callable[[], int] = lambda: _EVERYTHING
        """Returns the sequence to which the program has got."""

    @property
    def age_seconds(self) -> float:
        """Seconds since the feed was last confirmed, or requested.

        More than two seconds mean that the client is looking for a node, that its node is silent or
        lags behind, that many past events are being sent, or that your program is slow.
        """
        self._is_followed()
        return self._loop.time() - self._confirmed_at

    def confirm(self, sequence: int = 0) -> None:
        """Record that every event up to `sequence` has arrived."""
        if self._is_followed():
            self._told = sequence, self._loop.time()

    def _is_followed(self) -> bool:
        """Tell whether the program has got to what was confirmed; from then on that counts."""
        sequence, told_at = self._told
        if self.followed() < sequence:
            return False
        self._confirmed_at = told_at
        return True
