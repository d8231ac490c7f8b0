"""Errors at a program's start that can pass by themselves, and how to wait until they have.

After a machine has started, its address, its name or another program may come later than ours.
"""

import errno
import math
import os
import socket
import time
from collections.abc import Callable
from typing import Final

from quorumbook.node.watchdog import allow_long_work

EXIT_TRY_AGAIN: Final = 75
"""`EX_TEMPFAIL` of sysexits.h: nothing is damaged, and a supervisor should start it again."""
WAIT_VARIABLE: Final = "QUORUMBOOK_START_WAIT_SECONDS"
"""Limits the wait. Commands set it, because a person may have mistyped the address."""

_PASSING: Final = frozenset(
    {
        *(errno.EADDRINUSE, errno.EADDRNOTAVAIL, errno.ENODEV),
        *(errno.ENETDOWN, errno.ENETUNREACH, errno.EHOSTDOWN, errno.EHOSTUNREACH),
        *(errno.EAGAIN, errno.EBUSY, errno.ENOLCK),
        *(errno.ENOMEM, errno.ENOBUFS, errno.EMFILE, errno.ENFILE, errno.ENOSPC, errno.EDQUOT),
    }
)
_PAUSE_SECONDS: Final = 0.25
_TELL_SECONDS: Final = 30.0


class WaitLimitError(ValueError):
    """The environment variable that limits the wait has no valid value."""


def is_passing(error: BaseException) -> bool:
    """Return whether `error`, or an error that caused it, may be gone at a later attempt."""
    if isinstance(error, socket.gaierror | ConnectionError | TimeoutError | MemoryError):
        return True
    if isinstance(error, OSError) and error.errno in _PASSING:
        return True
    return error.__cause__ is not None and is_passing(error.__cause__)


def wait_out[Result](attempt: Callable[[], Result], tell: Callable[[str], object]) -> Result:
    """Call `attempt` until it raises no passing error, and return its result. This blocks.

    `tell` gets the error's text at first, when it changes, and every 30 seconds. The last error is
    raised if `WAIT_VARIABLE` limits the wait.
    """
    give_up_at = time.monotonic() + _wait_seconds()
    told, tell_at = "", 0.0
    while True:
        try:
            return attempt()
        except Exception as error:
            now = time.monotonic()
            if not is_passing(error) or now >= give_up_at:
                raise
            if str(error) != told or now >= tell_at:
                told, tell_at = str(error), now + _TELL_SECONDS
                tell(told)
        allow_long_work()  # A restart would not bring the address any sooner.
        time.sleep(_PAUSE_SECONDS)


def _wait_seconds() -> float:
    text = os.environ.get(WAIT_VARIABLE, "")
    if not text:
        return math.inf
    if not text.replace(".", "", 1).isdecimal():
        raise WaitLimitError(f"{WAIT_VARIABLE} must be a number of seconds, not {text!r}")
    return float(text)
