"""How old the newest backup or trial is, when no clock that has dated one can be trusted."""

import math
import time
from collections.abc import Iterable
from typing import Final

_AHEAD_SECONDS_MAX: Final = 60.0
"""Right clocks differ by less."""


class Age:
    """The time since the newest of some events, measured with the monotonic clock.

    Dates count only for the events that are there at the first look. One that appears later has
    happened since the look before, whatever its date says.
    """

    def __init__(self) -> None:
        self._happened_at: dict[tuple[str, int], float] = {}
        self._newest_at = -math.inf
        self._looked_at: float | None = None

    @property
    def seconds(self) -> float:
        """Infinite if there is no event, or only one with a date in the future."""
        return time.monotonic() - self._newest_at

    def look(self, events: Iterable[tuple[str, int]]) -> None:
        """Take the name and the date in ns of each event that counts now."""
        found, now = set(events), time.monotonic()
        for event in found - self._happened_at.keys():
            age = time.time() - event[1] / 1e9
            if self._looked_at is not None:
                age = min(age, now - self._looked_at)
            elif age < -_AHEAD_SECONDS_MAX:
                age = math.inf
            self._happened_at[event] = now - max(age, 0)
        self._newest_at = max((self._happened_at[one] for one in found), default=-math.inf)
        self._looked_at = now
