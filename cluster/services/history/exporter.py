"""The process of `history export --follow`, with its health and metrics."""

import asyncio
import time
from collections.abc import Iterator
from typing import Final

import structlog
from prometheus_client.core import Metric

from quorumbook.client.history import History
from quorumbook.client.history.database import DatabaseError
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.service.metric_tables import counters, gauges
from quorumbook.cluster.services.history.parquet_follower import ParquetFollower

_PREFIX: Final = "quorumbook_history_exporter"
_LOOK_SECONDS: Final = 5.0
_LAG_SECONDS_MAX: Final = 60
_log = structlog.get_logger()


class Exporter:
    """Writes a file at each interval, and goes on after failures."""

    def __init__(self) -> None:
        """Begin with nothing exported."""
        self._failure = "starting"
        self._current_at = time.monotonic()
        self._rows = self._log_index = 0

    async def run(self, follower: ParquetFollower, history: History, every_s: float) -> None:
        """Work until cancelled."""
        due_at = 0.0
        while True:
            try:
                if time.monotonic() >= due_at:
                    await self._catch_up(follower)
                    due_at = time.monotonic() + every_s
                is_current = (await asyncio.to_thread(history.source)).is_current
                failure = "" if is_current else "the recorder is behind, or does not run"
            except (DatabaseError, DeploymentError, OSError) as error:
                failure = str(error)
            if not failure:
                self._current_at = time.monotonic()
            elif failure != self._failure:
                _log.warning("history_not_exported", reason=failure)
            self._failure = failure
            await asyncio.sleep(min(every_s, _LOOK_SECONDS))

    async def _catch_up(self, follower: ParquetFollower) -> None:
        has_more = True
        while has_more:
            has_more = await asyncio.to_thread(follower.step)
            if rows := follower.rows - self._rows:
                _log.info("history_exported", rows=rows, log_index=follower.log_index)
            self._rows, self._log_index = follower.rows, follower.log_index

    def trouble(self) -> str:
        """Return why the process is not healthy; "" if it is."""
        seconds = time.monotonic() - self._current_at
        return self._failure or (f"{seconds:.0f} s behind" if seconds > _LAG_SECONDS_MAX else "")

    def collect(self) -> Iterator[Metric]:
        """Yield every figure."""
        yield from gauges(
            _PREFIX,
            (
                "lag_seconds",
                "How long the export to Parquet has been behind or failing",
                time.monotonic() - self._current_at,
            ),
            ("log_index", "Last exported log entry", self._log_index),
        )
        yield from counters(_PREFIX, ("rows", "Rows exported", self._rows))
