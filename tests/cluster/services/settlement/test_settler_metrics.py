"""The settler's Prometheus metrics."""

import re
from http.client import HTTPConnection

import pytest
from prometheus_client import CollectorRegistry

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.service.health import serve
from quorumbook.cluster.services.settlement.settler.metrics import PREFIX, GasPrice, SettlerMetrics
from tests.support.paths import ROOT
from tests.support.reference_model.settlement import SettlementWorld, begun_world

pytestmark = pytest.mark.integration


def read(port: int, accept: str) -> tuple[str, str]:
    """Return the type and the text of a settler's metrics."""
    connection = HTTPConnection("::1", port, timeout=10)
    try:
        connection.request("GET", "/metrics", headers={"Accept": accept})
        answer = connection.getresponse()
        return answer.headers["Content-Type"], answer.read().decode()
    finally:
        connection.close()


def test_settler_metrics_report_batch_progress_and_alarms() -> None:
    """Every alarm has a series from the start, so that alert rules can match it."""
    world = begun_world()
    world.run(20)
    registry = CollectorRegistry()
    registry.register(SettlerMetrics(world.settlers[0]))

    def value(name: str, **labels: str) -> float | None:
        return registry.get_sample_value(f"quorumbook_settler_{name}", labels)

    assert value("batch", step="final") == value("batch", step="signed") == 1
    assert value("alarm", alarm="frozen") == value("alarm", alarm="outvoted") == 0
    assert value("owed_micro_usdc") == world.venue.ledger.totals.cash
    assert value("batch_waiting_seconds") == value("gas_price_wei") == 0
    assert not SettlerMetrics(world.settlers[0]).trouble()
    world.exchanges[0].diverged = True
    world.venue.seal_batch()
    world.run(30)
    assert value("alarm", alarm="other_batch") == 1
    assert "other_batch" in SettlerMetrics(world.settlers[0]).trouble()


@pytest.mark.integration
def test_settler_series_have_a_cluster_label_and_exist_from_the_start() -> None:
    """Clusters can share one Prometheus, and the first failure shows as an increase from 0."""
    settler = SettlementWorld().settlers[0]
    metrics = SettlerMetrics(settler, "c1", GasPrice(lambda: 7, 9))
    stop = serve(metrics, "::1", port := free_base_port())
    try:
        kind, text = read(port, "application/openmetrics-text;version=1.0.0")
        plain, _ = read(port, "*/*")
    finally:
        stop()

    lines = [line for line in text.splitlines() if not line.startswith("#")]
    assert all('cluster="c1"' in line for line in lines)
    for series in (
        'unanswered_total{cluster="c1",duty="sign"} 0.0',
        'sent_total{cluster="c1"} 0.0',
        'gas_price_wei{cluster="c1"} 7.0',
        'gas_price_max_wei{cluster="c1"} 9.0',
    ):
        assert f"quorumbook_settler_{series}" in lines
    assert kind.startswith("application/openmetrics-text")
    assert plain.startswith("text/plain")


def test_settlement_docs_list_every_settler_metric_with_its_labels() -> None:
    families = SettlerMetrics(SettlementWorld().settlers[0], "c1").collect()
    exported = {
        (sample.name, ", ".join(sorted(sample.labels.keys() - {"cluster"})))
        for family in families
        for sample in family.samples
        if sample.name.startswith(PREFIX)
    }
    page = (ROOT / "docs" / "reference" / "metrics-programs.md").read_text()
    listed = re.findall(rf"^\| `({PREFIX}\w+)` \| \w+(?: \(([\w, ]+)\))? \|", page, re.MULTILINE)

    assert sorted(listed) == sorted(exported)
