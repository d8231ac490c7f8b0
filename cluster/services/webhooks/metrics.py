"""What the sender of webhooks tells Prometheus and health checks."""

import time
from collections.abc import Iterable, Iterator
from typing import Final

from prometheus_client import ProcessCollector
from prometheus_client.core import Metric

from quorumbook.cluster.runtime.service.metric_tables import counters, gauges

PREFIX: Final = "quorumbook_webhooks"


class WebhookStatus:
    """Figures since the process began, most of them by receiver."""

    def __init__(self, receivers: Iterable[str]) -> None:
        """Begin with empty queues."""
        self.failure = "starting"
        """Why no events are queued; "" if they are."""
        self.waiting = dict.fromkeys(receivers, 0)
        self.oldest_ns = dict(self.waiting)
        """The time of the first event that waits; 0 if there is none."""
        self.delivered = dict(self.waiting)
        self.failures = dict(self.waiting)
        self._process = ProcessCollector(registry=None)

    def trouble(self) -> str:
        """Return why the process is not healthy. A dead receiver must not hold up an upgrade."""
        return self.failure

    def collect(self) -> Iterator[Metric]:
        """Yield every figure; the pages of metrics are made from their help texts."""
        now_ns = time.time_ns()
        ages = {name: (now_ns - (at or now_ns)) / 1e9 for name, at in self.oldest_ns.items()}
        yield from gauges(
            PREFIX,
            ("healthy", "1 while events are read from the history and queued", not self.failure),
            ("waiting", "Events in a receiver's queue", "receiver", self.waiting),
            ("lag_seconds", "Age of the oldest event in a receiver's queue", "receiver", ages),
        )
        yield from counters(
            PREFIX,
            ("delivered", "Events that a receiver has accepted", "receiver", self.delivered),
            ("failures", "Attempts that have failed", "receiver", self.failures),
        )
        yield from self._process.collect()
