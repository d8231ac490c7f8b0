"""Notices a step of a program that neither ends nor fails, so that the program is not ready."""

import time
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Final

from prometheus_client.core import GaugeMetricFamily, Metric
from prometheus_client.registry import Collector

from quorumbook.node.watchdog import stalled_seconds

STUCK_SECONDS: Final = 30.0
CHAIN_STUCK_SECONDS: Final = 300.0
"""For steps that wait for a transaction, or read a vault's history."""
_running: Final[dict[object, tuple[str, float, float]]] = {}
"""The name, start and allowed time of each step in this process."""


@contextmanager
def watched_step(name: str, seconds: float = STUCK_SECONDS) -> Iterator[None]:
    """Count the program as stuck while the block has run for longer than `seconds`."""
    _running[key := object()] = name, time.monotonic(), seconds
    try:
        yield
    finally:
        del _running[key]


def why_stuck() -> str:
    """Return which step takes too long, or "". May be called in any thread."""
    if (blocked := stalled_seconds()) > STUCK_SECONDS:
        return f"the event loop has been blocked for {blocked:.0f} s"
    now = time.monotonic()
    for name, began, seconds in _running.copy().values():
        if now - began > seconds:
            return f"{name} has not finished in {now - began:.0f} s"
    return ""


class StepMetrics(Collector):
    """Tells Prometheus whether the program is stuck."""

    def collect(self) -> Iterator[Metric]:
        """Yield the one figure."""
        text = "1 while a step of the program takes far too long"
        yield GaugeMetricFamily("quorumbook_program_stuck", text, value=bool(why_stuck()))
