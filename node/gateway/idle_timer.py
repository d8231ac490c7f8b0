"""How long a client has said nothing, and what that means."""

from typing import Final

SILENCES_PER_IDLENESS: Final = 3
"""A client counts as disconnected when it was silent for `idle_ms` divided by this."""


class IdleTimer:
    """Times are the loop's, in seconds."""

    def __init__(self, now: float, idle_ms: int) -> None:
        """Start with a client that has just sent something."""
        self._idle_ms = idle_ms
        self._heard_at = now
        self._is_overdue = False

    def reset(self, now: float) -> None:
        """Record that data arrived."""
        self._heard_at = now
        self._is_overdue = False

    def idle_ms(self, now: float) -> int:
        """Return how long it lasts."""
        return int((now - self._heard_at) * 1_000)

    def is_connected(self, now: float) -> bool:
        """Return whether the client counts as connected.

        After a longer silence its link may be dead.
        """
        return self.idle_ms(now) * SILENCES_PER_IDLENESS < self._idle_ms

    def has_expired(self, now: float) -> bool:
        """Return at a heartbeat whether the client was silent for too long.

        It takes two heartbeats in succession: after a stall of this loop, the client's bytes are
        still unread, and they are read before the second one.
        """
        was_overdue, self._is_overdue = self._is_overdue, self.idle_ms(now) > self._idle_ms
        return was_overdue and self._is_overdue
