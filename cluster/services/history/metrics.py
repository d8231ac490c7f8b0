"""What a recorder and a publisher tell Prometheus."""

from collections.abc import Iterator
from typing import Final

from prometheus_client import ProcessCollector
from prometheus_client.core import Metric
from prometheus_client.registry import Collector

from quorumbook.cluster.runtime.service.metric_tables import counters, gauges
from quorumbook.cluster.services.history.day_keeper import DayKeeper
from quorumbook.cluster.services.history.progress import Progress, PublisherProgress

PREFIX: Final = "quorumbook_history"
LAG_SECONDS_MAX: Final = 60


def _lateness(seconds: float) -> str:
    return f"{seconds:.0f} s behind" if seconds > LAG_SECONDS_MAX else ""


class RecorderMetrics(Collector):
    """Reads the progress of a recorder whenever Prometheus asks."""

    def __init__(self, progress: Progress, days: DayKeeper) -> None:
        """Read `progress`, and that of the days' files."""
        self._progress = progress
        self._days = days
        self._process = ProcessCollector(registry=None)

    def trouble(self) -> str:
        """Return why the process is not healthy; "" if it is.

        Missing days' files do not count, because they must not hold up an upgrade.
        """
        lag_seconds = self._progress.lag_seconds if self._progress.is_recording else 0
        return self._progress.trouble or _lateness(lag_seconds)

    def collect(self) -> Iterator[Metric]:
        """Yield every figure; the pages of metrics are made from their help texts."""
        now = self._progress
        yield from gauges(
            PREFIX,
            ("recording", "1 while this process records, 0 while it waits", now.is_recording),
            ("applied_index", "Last log index of the exchange", now.applied_index),
            ("recorded_index", "Up to here, everything is in the database", now.recorded_index),
            ("lag_seconds", "How long the database has been behind", now.lag_seconds),
            ("delay_seconds", "How late the newest event was recorded", now.delay_seconds),
            ("gap", "1 if the nodes have deleted events that the database lacks", now.has_gap),
            ("day_failing", "1 if making a day's files fails repeatedly", self._days.is_failing),
            (
                "day_lag_seconds",
                "How long a day has been over, without any day getting its files",
                self._days.lag_seconds,
            ),
        )
        yield from counters(
            PREFIX,
            ("events", "Events recorded", now.events),
            ("transactions", "Transactions committed", now.transactions),
            ("failures", "Interruptions, by the part that failed", "part", now.failures),
            ("days", "Days whose files were made", self._days.made),
            ("day_failures", "Failed attempts to make a day's files", self._days.failures),
        )
        yield from self._process.collect()


class PublisherMetrics(Collector):
    """Reads the progress of a publisher whenever Prometheus asks."""

    def __init__(self, progress: PublisherProgress) -> None:
        """Read `progress`."""
        self._progress = progress
        self._process = ProcessCollector(registry=None)

    def trouble(self) -> str:
        """Return why the process is not healthy; "" if it is."""
        return self._progress.trouble or _lateness(self._progress.lag_seconds)

    def collect(self) -> Iterator[Metric]:
        """Yield every figure; the pages of metrics are made from their help texts."""
        now = self._progress
        yield from gauges(
            PREFIX,
            (
                "publisher_lag_seconds",
                "Age of the oldest event that is not published, or of a failure",
                now.lag_seconds,
            ),
        )
        yield from counters(
            PREFIX,
            ("publisher_events", "Events published", now.events),
            ("publisher_failures", "Interruptions", now.failures),
        )
        yield from self._process.collect()
