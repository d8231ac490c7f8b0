"""Suspends a child process for the length of a block."""

import signal
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager


@contextmanager
def suspended(process: subprocess.Popen[bytes] | None) -> Iterator[None]:
    """Send SIGSTOP, and SIGCONT afterwards. The kernel still accepts connections and input."""
    assert process is not None, "the process has not been started"
    process.send_signal(signal.SIGSTOP)
    try:
        yield
    finally:
        process.send_signal(signal.SIGCONT)
