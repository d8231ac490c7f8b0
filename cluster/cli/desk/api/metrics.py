"""What the desk's API tells Prometheus and health checks."""

import time
from collections.abc import Iterator
from typing import Final

from prometheus_client import ProcessCollector
from prometheus_client.core import Metric

from quorumbook.cluster.cli.desk.api.errors import CODES, Error
from quorumbook.cluster.runtime.service.metric_tables import counters, gauges

_PREFIX: Final = "quorumbook_desk"
_FAILED_SECONDS: Final = 600.0
"""Longer than the alert waits, so that one request that stays failed reaches somebody."""


class ApiStatus:
    """Figures since the process began."""

    def __init__(self) -> None:
        """Begin as not ready."""
        self.failure = "starting"
        """Why it could not list or sign now; "" if it could."""
        self.waiting = 0
        self._answers = dict.fromkeys(("ok", *CODES), 0)
        self._failed: dict[str, tuple[float, str]] = {}
        """By route, when and why its last request has failed, unless the caller was at fault."""
        self._process = ProcessCollector(registry=None)

    def count(self, route: str, error: Error | None) -> None:
        """Note an answer."""
        self._answers[error.code if error else "ok"] += 1
        if error is None:
            self._failed.pop(route, None)
        elif CODES[error.code].status.is_server_error:
            self._failed[route] = time.monotonic(), f"{route} has failed: {error.message}"

    def trouble(self) -> str:
        """Return why the process is not healthy; "" if it is."""
        since = time.monotonic() - _FAILED_SECONDS
        recent = (reason for at, reason in self._failed.copy().values() if at > since)
        return self.failure or next(recent, "")

    def collect(self) -> Iterator[Metric]:
        """Yield every figure; the pages of metrics are made from their help texts."""
        yield from gauges(
            _PREFIX,
            ("healthy", "1 while its key, the nodes and the database work", not self.trouble()),
            ("waiting", "Its signatures that wait for a second person", self.waiting),
        )
        yield from counters(
            _PREFIX, ("answers", "Answers, as `ok` or by the error's code", "code", self._answers)
        )
        yield from self._process.collect()
