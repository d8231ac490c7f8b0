"""The pools of threads for blocking work. A test exchange has none, so that its runs repeat."""

from collections.abc import Callable, Iterator
from concurrent.futures import Executor, ThreadPoolExecutor
from contextlib import contextmanager

_make: Callable[[int, str], Executor] = ThreadPoolExecutor


def new_executor(threads: int, name: str) -> Executor:
    """Return an executor with up to so many threads."""
    return _make(threads, name)


@contextmanager
def replaced(make: Callable[[int, str], Executor]) -> Iterator[None]:
    """Get new executors from `make` within this block."""
    global _make
    before, _make = _make, make
    try:
        yield
    finally:
        _make = before
