"""A scrape gets the usual text, and lets other requests run meanwhile."""

import asyncio

from prometheus_client import CollectorRegistry, Gauge, generate_latest

from quorumbook.cluster.web.metrics_text import metrics_text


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
