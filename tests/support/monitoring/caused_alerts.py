"""Waits for the alerts that a test triggers to fire, and later to clear."""

import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from threading import Event
from typing import Final

from tests.support.monitoring.alert_stack import AlertStack

_MOST_SECONDS: Final = 90.0
_LOOK_SECONDS: Final = 0.1


class CausedAlerts:
    """Waits for alerts, and tracks which ones must clear."""

    def __init__(self, stack: AlertStack) -> None:
        """Use the Prometheus of `stack`."""
        self._stack = stack
        self._caused: set[str] = set()

    def await_silence(self, alerts: set[str]) -> None:
        """Wait until none of `alerts` fires, as an earlier fault may have raised some."""
        self._await_none(lambda: alerts & self._stack.firing())

    def await_firing(self, alerts: set[str]) -> None:
        """Wait until all of `alerts` fire."""
        self._caused |= alerts
        self._await_none(lambda: alerts - self._stack.firing())

    def await_clear(self) -> None:
        """Wait until every alert that has fired is over."""
        self._await_none(lambda: self._caused & self._stack.firing())

    @staticmethod
    def _await_none(left: Callable[[], set[str]]) -> None:
        deadline = time.monotonic() + _MOST_SECONDS
        while names := left():
            assert time.monotonic() < deadline, names
            time.sleep(_LOOK_SECONDS)


@contextmanager
def repeating(action: Callable[[], object], pause_seconds: float = 0.005) -> Iterator[None]:
    """Do something again and again during the block."""
    ended = Event()

    def work() -> None:
        while not ended.wait(pause_seconds):
            action()

    with ThreadPoolExecutor(1) as pool:
        working = pool.submit(work)
        try:
            yield
        finally:
            ended.set()
        working.result()
