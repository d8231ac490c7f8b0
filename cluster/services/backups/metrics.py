"""What the backup program tells Prometheus."""

import math
from collections.abc import Iterator
from typing import Final

from prometheus_client import ProcessCollector
from prometheus_client.core import Metric
from prometheus_client.registry import Collector

from quorumbook.cluster.runtime.service.metric_tables import counters, gauges
from quorumbook.cluster.services.backups.schedule import Schedule

PREFIX: Final = "quorumbook_backup"


class BackupMetrics(Collector):
    """Reads a schedule whenever Prometheus asks."""

    def __init__(self, schedule: Schedule) -> None:
        self._schedule = schedule
        self._process = ProcessCollector(registry=None)

    def trouble(self) -> str:
        """Return why the process is not healthy; "" if it is."""
        return self._schedule.trouble()

    def collect(self) -> Iterator[Metric]:
        """Yield every figure; the pages of metrics are made from their help texts."""
        now = self._schedule
        age = now.backup_age_seconds
        yield from gauges(
            PREFIX,
            ("ready", "1 while all parts are copied in time", not now.trouble()),
            (
                "newest_timestamp_seconds",
                "When the last backup was made, or 0",
                now.newest_backup_at,
            ),
            ("untried_seconds", "Since a backup last passed a trial", now.untried_seconds),
            ("period_seconds", "The time between two backups", now.periods.backup),
            ("expiry_failing", "1 while old backups cannot be deleted", now.is_expiry_failing),
            ("log_index", "The last log index in the store", now.log.last_index),
            ("held_bytes", "Journal that is kept until the store has it", now.log.held_bytes),
            (
                "age_seconds",
                "Since the newest backup was made",
                age if math.isfinite(age) else None,
            ),
        )
        yield from counters(
            PREFIX,
            ("log_gaps", "Parts of the log that never reached the store", now.log.gaps),
            ("failures", "Failed attempts", "part", {job.name: job.failures for job in now.jobs}),
        )
        yield from self._process.collect()
