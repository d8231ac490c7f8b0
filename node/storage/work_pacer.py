"""Limits background work to an eighth of a core, by sleeping between its steps.

A low priority would not do. It counts only among the processes of one session, and on a busy
machine it can keep a snapshot from ever finishing.

A child process imports this module before it can rest, so it must import little.
"""

import os
import time
from typing import Final

URGENCY_BYTES: Final = 1
"""The first byte of a file says whether the work on it is urgent, so that all processes see it."""
_URGENT: Final = b"\1"
_STEP_NS: Final = 1_000_000
_LONGEST_STEP_NS: Final = 4 * _STEP_NS
"""More work than this since the last rest does not make the next one longer."""
_RESTS_A_STEP: Final = 7


class WorkPacer:
    """Paces the work on one file. Call `rest` often during the work, always in the same thread."""

    def __init__(self, descriptor: int) -> None:
        """Begin without any work."""
        self._descriptor: Final = descriptor
        self._rested_ns = 0

    def set_urgent(self, *, is_urgent: bool) -> None:
        """Tell the threads and processes that work on the file whether they may rest."""
        os.pwrite(self._descriptor, _URGENT if is_urgent else b"\0", 0)

    def rest(self) -> None:
        """Sleep in proportion to the work since the last rest, once that is a millisecond."""
        now_ns = time.monotonic_ns()  # Much cheaper than the thread's processor time.
        worked_ns = now_ns - self._rested_ns
        if worked_ns < _STEP_NS:
            return
        if os.pread(self._descriptor, URGENCY_BYTES, 0) != _URGENT:
            time.sleep(min(worked_ns, _LONGEST_STEP_NS) * _RESTS_A_STEP / 1e9)
        self._rested_ns = time.monotonic_ns()
