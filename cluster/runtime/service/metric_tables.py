"""The table format in which services list their metrics.

A row is `(name, help text, value)`, and the value None gives no series. A metric with a label is
`(name, help text, label, values by label)`. docs/reference/metrics.md is made from the help texts.
"""

from collections.abc import Iterator, Mapping
from typing import Any

from prometheus_client.core import CounterMetricFamily, GaugeMetricFamily, Metric

Row = tuple[str, str, float | None] | tuple[str, str, str, Mapping[Any, float]]


def gauges(prefix: str, *rows: Row) -> Iterator[Metric]:
    """Return a gauge for each row, named `prefix_name`."""
    return (_family(GaugeMetricFamily, prefix, row) for row in rows)


def counters(prefix: str, *rows: Row) -> Iterator[Metric]:
    """Return a counter for each row, named `prefix_name_total`."""
    return (_family(CounterMetricFamily, prefix, row) for row in rows)


def _family(kind: type[GaugeMetricFamily | CounterMetricFamily], prefix: str, row: Row) -> Metric:
    name, text = f"{prefix}_{row[0]}", row[1]
    if len(row) == 3:
        return kind(name, text, value=row[2])
    family = kind(name, text, labels=[row[2]])
    for label, value in list(row[3].items()):  # Another thread may add a label meanwhile.
        family.add_metric([label], value)
    return family
