"""A scrape gets the usual text, and lets other requests run meanwhile."""

import asyncio

from prometheus_client import CollectorRegistry, Gauge, generate_latest
from prometheus_client.core import GaugeMetricFamily

from quorumbook.cluster.services.web.transport.metrics_text import metrics_text


def test_large_metric_is_formatted_in_steps_with_the_values_of_one_moment() -> None:
    registry = CollectorRegistry()
    Gauge("empty", "No samples", ["path"], registry=registry)
    large = Gauge("large", "Many samples", ["path"], registry=registry)
    turns = Gauge("turns", "Changes during the scrape", registry=registry)
    for number in range(1_050):
        large.labels(f"/{number}").set(number)
    expected = generate_latest(registry)

    async def scrape() -> bytes:
        task = asyncio.create_task(metrics_text(registry))
        while not task.done():
            await asyncio.sleep(0)
            turns.inc()
        return task.result()

    assert asyncio.run(scrape()) == expected
    assert (registry.get_sample_value("turns") or 0) > 10


def test_metric_in_parts_has_one_header() -> None:
    whole = CollectorRegistry()
    gauge = Gauge("large", "Many samples", ["path"], registry=whole)
    parts = [GaugeMetricFamily("large", "Many samples", labels=["path"]) for _ in range(3)]
    for number in (1, 2):
        gauge.labels(f"/{number}").set(number)
        parts[number].add_metric([f"/{number}"], number)

    assert asyncio.run(metrics_text(CollectorRegistry(), parts)) == generate_latest(whole)
