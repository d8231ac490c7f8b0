"""A limit that a provider's refusal lowers for a while."""

import time
from typing import Final

RETRY_SECONDS: Final = 300.0
"""After this time, a program tries again what it has reduced or given up after an error."""
_FIRST_RETRY_SECONDS: Final = 30.0


class ReducedLimit:
    """A limit that is lowered after a provider refuses a request, and restored later.

    One refusal may have had another cause, so the limit returns soon. Each further one doubles the
    wait, up to RETRY_SECONDS.
    """

    def __init__(self, full: int) -> None:
        """Begin with the full value."""
        self._full: Final = full
        self._reduced, self._until, self._seconds = full, float("-inf"), 0.0

    @property
    def value(self) -> int:
        """The limit that applies now."""
        return self._reduced if time.monotonic() < self._until else self._full

    @value.setter
    def value(self, reduced: int) -> None:
        now = time.monotonic()
        if reduced >= self._full:
            self._until = float("-inf")
            return
        if now >= self._until:  # Otherwise the caller is still searching for the limit.
            is_repeated = now < self._until + RETRY_SECONDS
            seconds = 2 * self._seconds if is_repeated else _FIRST_RETRY_SECONDS
            self._seconds = min(seconds, RETRY_SECONDS)
        self._reduced, self._until = reduced, now + self._seconds
