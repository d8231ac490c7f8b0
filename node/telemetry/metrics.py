"""The collectors that read the metrics in `metric_table` when Prometheus asks.

Each series names the cluster, and exists from the start: a counter that first appears with the
value 1 has no rate, and raises no alert.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from threading import Event
from typing import Final

from prometheus_client import ProcessCollector
from prometheus_client.core import (
    CounterMetricFamily,
    GaugeMetricFamily,
    HistogramMetricFamily,
    Metric,
)
from prometheus_client.registry import Collector
from prometheus_client.samples import Exemplar

from quorumbook.node.telemetry.histogram import Histogram, cumulative
from quorumbook.node.telemetry.metric_table import DISTRIBUTIONS, SCALARS, Distribution, Scalar
from quorumbook.node.telemetry.readings import Readings

CLUSTER: Final = "cluster"
"""The label that distinguishes clusters: the id in their genesis."""
_SECONDS: Final = 1e-9
_BREAK_SECONDS: Final = 0.000_05
BUILD_INFO: Final = "quorumbook_build_info"


def build_info() -> GaugeMetricFamily:
    """Return the metric that names the build, without a series."""
    return GaugeMetricFamily(
        BUILD_INFO, "Version and form of the core; always 1", labels=["version", "form", CLUSTER]
    )


def metric_names() -> list[str]:
    """Return the name of every metric as Prometheus shows it, counters with their `_total`."""
    scalars = [row.name + ("_total" if row.kind is CounterMetricFamily else "") for row in SCALARS]
    return sorted([BUILD_INFO, *scalars, *(row.name for row in DISTRIBUTIONS)])


class NodeCollector(Collector):
    """Turns the current readings into metric families, only when a scrape asks for them."""

    def __init__(self, read: Callable[[], Readings]) -> None:
        """Collect what `read` returns; it is called in the exporter's thread."""
        self._read = read

    def describe(self) -> Iterator[Metric]:
        """Yield every metric without a series: Prometheus may ask for some of them by name."""
        yield GaugeMetricFamily(BUILD_INFO, "")
        for scalar in SCALARS:
            yield scalar.kind(scalar.name, scalar.help)
        for distribution in DISTRIBUTIONS:
            yield HistogramMetricFamily(distribution.name, distribution.help)

    def collect(self) -> Iterator[Metric]:
        """Yield every metric in the table."""
        now = self._read()
        cluster = now.standing.cluster_id
        build = build_info()
        build.add_metric([now.build.version, now.build.form, cluster], 1)
        yield build
        # Formatting all of them takes some milliseconds and holds the interpreter's lock. The event
        # loop can take the lock in the breaks, so clients do not wait.
        between = Event()
        for scalar in SCALARS:
            yield _scalar(scalar, now, cluster)
            between.wait(_BREAK_SECONDS)
        for distribution in DISTRIBUTIONS:
            yield _distribution(distribution, now, cluster)
            between.wait(_BREAK_SECONDS)


class ProcessMetrics(Collector):
    """Prometheus' standard metrics of a process: memory, processor time and open files."""

    def __init__(self, read: Callable[[], Readings]) -> None:
        """Use the cluster in what `read` returns as a label."""
        self._read = read
        self._process = ProcessCollector(registry=None)

    def describe(self) -> Iterable[Metric]:
        """Return the same as `collect`, because the names never change."""
        return self._process.collect()

    def collect(self) -> Iterator[Metric]:
        """Yield the metrics of this process."""
        cluster = self._read().standing.cluster_id
        for family in self._process.collect():
            family.samples = [
                sample._replace(labels={**sample.labels, CLUSTER: cluster})
                for sample in family.samples
            ]
            yield family


def _scalar(row: Scalar, now: Readings, cluster: str) -> Metric:
    value = row.read(now)
    family = row.kind(row.name, row.help, labels=[*filter(None, [row.label]), CLUSTER])
    if isinstance(value, Mapping):
        for label, one in sorted(value.items()):
            family.add_metric([label, cluster], one)
    else:
        family.add_metric([cluster], value)
    return family


def _distribution(row: Distribution, now: Readings, cluster: str) -> Metric:
    labels = [*filter(None, [row.label]), CLUSTER]
    family = HistogramMetricFamily(row.name, row.help, labels=labels)
    for label, source in row.sources.items():
        histogram = now.histograms.get(source)
        if histogram is not None:
            counts = list(histogram.counts)
            buckets, total = cumulative(counts, histogram.total, row.scale, row.shown)
            linked = _linked(buckets, histogram, row)
            family.add_metric([*filter(None, [label]), cluster], linked, total)
    return family


def _linked(
    buckets: list[tuple[str, float]], histogram: Histogram, row: Distribution
) -> list[tuple[str, float] | tuple[str, float, Exemplar]]:
    """Return the buckets, with a trace for those that have one. Only OpenMetrics shows it."""
    linked: list[tuple[str, float] | tuple[str, float, Exemplar]] = [*buckets]
    for bucket, (value, trace_id, at_ns) in list(histogram.traced.items()):
        if bucket in row.shown:
            place = bucket - row.shown.start
            exemplar = Exemplar({"trace_id": trace_id}, value * row.scale, at_ns * _SECONDS)
            linked[place] = (*buckets[place], exemplar)
    return linked
