"""One part of the backup program's work, and how its last run ended."""

import time
from collections.abc import Callable
from dataclasses import dataclass

import structlog

from quorumbook.cluster.runtime.output.failure import reason_of

_log = structlog.get_logger()


@dataclass(slots=True)
class Job:
    """Work that is repeated in a thread of its own, so that a slow one delays no other."""

    name: str
    work: Callable[[], None]
    seconds: float
    retry_seconds_max: float
    done_at: float = 0.0
    """When the last run that succeeded began, by the monotonic clock."""
    failures: int = 0
    failure: str = ""

    def run(self) -> bool:
        """Do the work once; return whether it succeeded."""
        began = time.monotonic()
        try:
            self.work()
        except Exception as error:  # noqa: BLE001 - whatever it is, it must show, and be tried again
            reason = reason_of(error)
            if reason != self.failure:
                _log.error("backup_failed", part=self.name, reason=reason)
            self.failures, self.failure = self.failures + 1, reason
            return False
        if self.failure:
            _log.info("backup_recovered", part=self.name)
        self.done_at, self.failure = began, ""
        return True
