"""What a process knows about its chain providers, for metrics and alarms."""

import time
from dataclasses import dataclass
from typing import Final

ALARM_SECONDS: Final = 900.0
"""A difference stays an alarm for so long, so that somebody notices it."""
CORRECTIONS_MAX: Final = 4
"""More corrected answers within that time are an alarm, too."""


@dataclass
class Health:
    """The state of one provider."""

    name: str
    calls: int = 0
    failure: str = ""
    """Why its last answer was not usable."""
    differed_at: float = float("-inf")
    corrected_at: tuple[float, ...] = ()
    """The recent differences that were gone when the call was repeated."""

    @property
    def differs(self) -> bool:
        """Whether other providers have contradicted it recently."""
        return time.monotonic() < self.differed_at + ALARM_SECONDS


BY_URL: Final[dict[str, Health]] = {}
"""Of the whole process, so that an alarm outlasts the connection that has raised it."""
