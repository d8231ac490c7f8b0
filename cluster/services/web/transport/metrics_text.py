"""Formats metrics for Prometheus in short steps, so that a scrape does not delay orders.

Each route has its own histogram, so a busy web process has thousands of samples.
"""

from collections.abc import Iterable, Sequence
from copy import copy
from itertools import chain
from typing import Final

from prometheus_client.core import Metric
from prometheus_client.exposition import generate_latest
from prometheus_client.registry import Collector
from prometheus_client.samples import Sample

from quorumbook.cluster.services.web.transport.fairness.long_work import end_long_step

_SAMPLES_A_STEP: Final = 100


class _Part(Collector):
    """A metric with only some of its samples."""

    def __init__(self, metric: Metric, samples: Sequence[Sample]) -> None:
        self._metric = copy(metric)
        self._metric.samples = list(samples)

    def collect(self) -> list[Metric]:
        return [self._metric]


async def metrics_text(collector: Collector, parts: Iterable[Metric] = ()) -> bytes:
    """Return what `generate_latest` returns, for metrics without `_created` samples.

    `parts` adds a metric that is too large to make in one step. All its parts have the same name.
    """
    texts, last_header = [], b""
    metrics = list(collector.collect())  # All values are read at the same moment.
    for metric in chain(metrics, parts):
        header = generate_latest(_Part(metric, []))
        if header != last_header:
            texts.append(header)
        last_header = header
        for begin in range(0, len(metric.samples), _SAMPLES_A_STEP):
            await end_long_step()
            part = _Part(metric, metric.samples[begin : begin + _SAMPLES_A_STEP])
            texts.append(generate_latest(part).removeprefix(header))
    return b"".join(texts)
