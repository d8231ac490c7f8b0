"""How many bytes may be on their way to one peer."""

from typing import Final

LEAST_BYTES: Final = 64 << 10
_PERIOD_SECONDS: Final = 0.5


class SendWindow:
    """Allows as many bytes as the peer has acknowledged in the last half to whole second.

    On a fast link, that doubles with each round trip. On a slow one it stays small, because all
    later messages on the connection wait behind these bytes: votes, reads, the next term.
    """

    def __init__(self) -> None:
        """Start with the smallest window."""
        self.size = LEAST_BYTES
        self._period_ends = 0.0
        self._in_period = 0
        self._in_last_period = 0

    @property
    def message_size(self) -> int:
        """Most bytes of one message. If one could fill the window, that would never shrink."""
        return self.size // 2

    def acknowledge(self, size: int, now: float) -> None:
        """Record that `size` more bytes have arrived."""
        if now >= self._period_ends:
            is_next = now < self._period_ends + _PERIOD_SECONDS
            self._in_last_period = self._in_period if is_next else 0
            self._in_period = 0
            self._period_ends = now + _PERIOD_SECONDS
        self._in_period += size
        self.size = max(LEAST_BYTES, self._in_last_period + self._in_period)
