"""A limit that a provider's refusal lowers for a while."""

import time
from typing import Final

RETRY_SECONDS: Final = 300.0
"""After this time, a program tries again what it has reduced or given up after an error."""


class ReducedLimit:
    """Returns to its full value by itself, because the refusal may have had another cause."""

    def __init__(self, full: int) -> None:
        """Begin with the full value."""
        self._full: Final = full
        self._reduced, self._until = full, 0.0

    @property
    def value(self) -> int:
        """The limit that applies now."""
        return self._reduced if time.monotonic() < self._until else self._full

    @value.setter
    def value(self, reduced: int) -> None:
        self._reduced, self._until = reduced, time.monotonic() + RETRY_SECONDS
