"""The clocks of the web process and the client: the system's, unless a test exchange is running.

They are functions, so a default argument or a stored reference follows the change too. A thread
that blocks on a database measures its patience with `time`, because its wait is always real.
"""

import time as system
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Protocol


class Clocks(Protocol):
    """The functions of the module `time` that read a clock."""

    def time(self) -> float:
        """Return the seconds since 1970."""

    def time_ns(self) -> int:
        """Return the nanoseconds since 1970."""

    def monotonic(self) -> float:
        """Return seconds that never go back."""

    def monotonic_ns(self) -> int:
        """Return nanoseconds that never go back."""

    def thread_time(self) -> float:
        """Return the processor seconds of the calling thread."""

    def process_time(self) -> float:
        """Return the processor seconds of the process."""


_clocks: Clocks = system


def time() -> float:
    """Return the seconds since 1970."""
    return _clocks.time()


def time_ns() -> int:
    """Return the nanoseconds since 1970."""
    return _clocks.time_ns()


def monotonic() -> float:
    """Return seconds that never go back."""
    return _clocks.monotonic()


def monotonic_ns() -> int:
    """Return nanoseconds that never go back."""
    return _clocks.monotonic_ns()


def thread_time() -> float:
    """Return the processor seconds of the calling thread."""
    return _clocks.thread_time()


def process_time() -> float:
    """Return the processor seconds of the process."""
    return _clocks.process_time()


@contextmanager
def replaced(other: Clocks) -> Iterator[None]:
    """Read other clocks within this block, in all threads."""
    global _clocks
    before, _clocks = _clocks, other
    try:
        yield
    finally:
        _clocks = before
