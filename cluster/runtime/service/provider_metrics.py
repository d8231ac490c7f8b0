"""The metrics of every program that asks chain providers."""

from collections.abc import Iterator, Mapping
from typing import Final

from prometheus_client.core import CounterMetricFamily, GaugeMetricFamily, Metric
from prometheus_client.registry import Collector

from quorumbook.contracts.providers.health import BY_URL, Health

PREFIX: Final = "quorumbook_chain_provider"


class ProviderMetrics(Collector):
    """Has one series for each host and port."""

    def __init__(self, providers: Mapping[str, Health] = BY_URL) -> None:
        """Read `providers`, by default those of this process."""
        self._providers: Final = providers

    def collect(self) -> Iterator[Metric]:
        """Yield every figure; none in a program without providers."""
        known, labels = list(self._providers.values()), ["provider"]
        calls = CounterMetricFamily(f"{PREFIX}_calls", "Calls that were sent", labels=labels)
        failing = GaugeMetricFamily(
            f"{PREFIX}_failing", "1 while it is down, limited or behind", labels=labels
        )
        differs = GaugeMetricFamily(
            f"{PREFIX}_differs", "1 for 15 minutes after another has contradicted it", labels=labels
        )
        for name in sorted({one.name for one in known}):
            same = [one for one in known if one.name == name]
            calls.add_metric([name], sum(one.calls for one in same))
            failing.add_metric([name], any(one.failure for one in same))
            differs.add_metric([name], any(one.differs for one in same))
        if known:
            yield from (calls, failing, differs)
