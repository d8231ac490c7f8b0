"""Counters, the collector, the operators' page and the log."""

import json
import re
from dataclasses import replace
from http.client import HTTPConnection
from itertools import count
from pathlib import Path

import pytest
import structlog
from prometheus_client import CollectorRegistry, generate_latest
from prometheus_client.openmetrics.exposition import generate_latest as generate_openmetrics
from prometheus_client.openmetrics.parser import (
    text_string_to_metric_families as parse_openmetrics,
)
from prometheus_client.parser import text_string_to_metric_families

from quorumbook.node.telemetry.histogram import BUCKETS, Histogram, cumulative
from quorumbook.node.telemetry.http_page import OperatorPage
from quorumbook.node.telemetry.logs import LOG_FILE, LogFile, configure_logs
from quorumbook.node.telemetry.metrics import NodeCollector, metric_names
from quorumbook.node.telemetry.readings import (
    Build,
    ConsensusReading,
    GatewayReading,
    RaftStatus,
    Readings,
    SnapshotReading,
    VenueReading,
)
from quorumbook.node.telemetry.stages import STAGES, StageClock
from tests.support.paths import ROOT


def readings(leader: int = 1) -> Readings:
    """Return sample readings of a busy leader."""
    stages = StageClock(lambda: 0)
    stages.histograms["total"].observe(1_500)
    return Readings(
        Build("0.1.0", "pure"),
        RaftStatus("0c" * 16, 1, "leader", True, 3, leader, 10, 10, 11, "ab" * 32),
        SnapshotReading(5, "cd" * 32, "ef" * 32),
        VenueReading(1, 2, 3, 4, 5, 600, {"UNKNOWN_ORDER": 7}),
        GatewayReading(1, 2, 300, 400, 0, {"THROTTLED": 2}),
        ConsensusReading(1, 9, 4096, 1, {2: 0, 3: 4}, clock_offset_ns=-250_000_000),
        histograms={
            **stages.histograms,
            "fsync": Histogram(),
            "group_commands": stages.entry_commands,
        },
    )


def test_histogram_counts_negative_and_huge_values() -> None:
    histogram = Histogram()
    for value in (-5, 0, 1, 2, 1_000, 1 << 60):
        histogram.observe(value)

    assert histogram.count == 6
    assert histogram.counts[0] == 2
    assert histogram.counts[BUCKETS - 1] == 1


def test_histogram_quantile_overestimates_by_at_most_a_factor_of_two() -> None:
    histogram = Histogram()
    for value in range(1, 1_001):
        histogram.observe(value)

    assert 500 <= histogram.quantile(0.5) <= 1_000
    assert 990 <= histogram.quantile(0.99) <= 1_980


def test_exported_buckets_are_cumulative_and_end_with_infinity() -> None:
    histogram = Histogram()
    for value in (1, 3, 3, 900):
        histogram.observe(value)
    buckets, total = cumulative(histogram.counts, histogram.total, 1)

    assert [count for _, count in buckets] == sorted(count for _, count in buckets)
    assert buckets[-1] == ("+Inf", 4.0)
    assert total == 907


def test_quorum_latency_is_measured_only_for_entries_proposed_by_this_node() -> None:
    now_ns = count(1_000, 1_000)
    stages = StageClock(lambda: next(now_ns))
    stages.proposed(100, 0)
    stages.proposed(200, 0)
    stages.committed(200, 5, 500)
    stages.applied()
    stages.replied()
    stages.committed(300, 5, 500)
    stages.applied()
    stages.replied()

    assert stages.histograms["quorum"].total == 1_000
    assert stages.histograms["total"].total == 5_000
    assert stages.histograms["apply"].count == 2
    assert stages.entry_commands.count == 2


def test_every_latency_stage_is_exported() -> None:
    registry = CollectorRegistry()
    registry.register(NodeCollector(readings))
    families = {
        family.name: family
        for family in text_string_to_metric_families(generate_latest(registry).decode())
    }
    stages = {sample.labels["stage"] for sample in families["quorumbook_stage_seconds"].samples}

    assert stages == set(STAGES)


def test_every_series_has_a_cluster_label_and_no_market_label() -> None:
    registry = CollectorRegistry()
    registry.register(NodeCollector(readings))
    text = generate_latest(registry).decode()

    cluster = f'cluster="{"0c" * 16}"'
    series = [line for line in text.splitlines() if not line.startswith("#")]

    assert f'quorumbook_rejections_total{{{cluster},code="UNKNOWN_ORDER"}} 7.0' in text
    assert f'quorumbook_peer_lag_entries{{{cluster},peer="3"}} 4.0' in text
    assert f"quorumbook_clock_offset_seconds{{{cluster}}} -0.25" in text
    assert "market=" not in text
    assert [line for line in series if cluster not in line] == []


def test_every_series_is_exported_before_its_first_increment() -> None:
    """A counter that first appears with the value 1 has no rate, and raises no alert."""
    idle, busy = readings(), readings()
    idle.venue.rejections.clear()
    idle.gateway.refusals.clear()
    busy.gateway.refusals["KEY_UNKNOWN"] = 1
    for name in busy.histograms:
        busy.histograms[name].observe(1 << 20)
        idle.histograms[name].counts[:] = [0] * BUCKETS
    series = []
    for now in (idle, busy):
        families = NodeCollector(lambda now=now: now).collect()  # type: ignore[misc]
        samples = [sample for family in families for sample in family.samples]
        series.append({(one.name, *sorted(one.labels.items())) for one in samples})

    assert series[0] == series[1]
    assert ("quorumbook_refusals_total", ("cluster", "0c" * 16), ("code", "KEY_UNKNOWN")) in series[
        0
    ]


def test_latency_bucket_has_its_last_trace_as_an_exemplar() -> None:
    now_ns = [0]
    stages = StageClock(lambda: now_ns[0])
    trace_id = "4bf92f3577b34da6a3ce929d0e0e4736"
    for stamp_ns, wait_ns in ((1, 5_000_000), (2, 1_000_000)):
        stages.proposed(stamp_ns, now_ns[0])
        now_ns[0] += wait_ns
        stages.committed(stamp_ns, 1, 100)
        stages.applied()
        if stamp_ns == 1:
            stages.link(trace_id, 1_700_000_000_000_000_000)
        stages.replied()
    now = replace(readings(), histograms=stages.histograms)
    registry = CollectorRegistry()
    registry.register(NodeCollector(lambda: now))
    linked = [
        (sample.labels["stage"], float(sample.labels["le"]), sample.exemplar)
        for family in parse_openmetrics(generate_openmetrics(registry).decode())  # type: ignore[no-untyped-call]
        for sample in family.samples
        if sample.exemplar is not None
    ]

    assert [stage for stage, _, _ in linked] == ["quorum", "total"]
    for _, limit, exemplar in linked:
        assert exemplar.labels == {"trace_id": trace_id}
        assert limit / 2 < exemplar.value == 0.005 <= limit
        assert float(exemplar.timestamp) == 1_700_000_000


def test_metrics_page_documents_exactly_the_exported_metrics() -> None:
    text = (ROOT / "docs" / "reference" / "metrics.md").read_text()
    section = text.split("\n## ")[1]
    documented = set(re.findall(r"^\| `(quorumbook_[a-z_]+)`", section, re.MULTILINE))

    assert documented == set(metric_names())


@pytest.mark.integration
def test_http_page_serves_metrics_status_and_health() -> None:
    page = OperatorPage("127.0.0.1", 0, readings)
    page.start()
    try:
        connection = HTTPConnection("127.0.0.1", page.port, timeout=5)
        answers = {}
        for path in ("/metrics", "/status", "/healthz", "/"):
            connection.request("GET", path)
            answer = connection.getresponse()
            answers[path] = (answer.status, answer.read())
        connection.close()
    finally:
        page.stop()
    status = json.loads(answers["/status"][1])

    assert [answers[path][0] for path in ("/metrics", "/status", "/healthz", "/")] == [
        200,
        200,
        200,
        404,
    ]
    assert (status["role"], status["checkpoint"]["index"], status["venue"]["accounts"]) == (
        "leader",
        5,
        2,
    )
    assert status["build"] == {"version": "0.1.0", "form": "pure"}
    assert (status["cluster_id"], status["node"]) == ("0c" * 16, 1)


@pytest.mark.integration
def test_node_without_a_leader_is_unhealthy() -> None:
    page = OperatorPage("127.0.0.1", 0, lambda: readings(leader=0))
    page.start()
    try:
        connection = HTTPConnection("127.0.0.1", page.port, timeout=5)
        connection.request("GET", "/healthz")
        status = connection.getresponse().status
        connection.close()
    finally:
        page.stop()

    assert status == 503


def test_log_line_is_a_json_object_with_the_node_number(tmp_path: Path) -> None:
    configure_logs(tmp_path, "info", 2)
    try:
        structlog.get_logger().info("snapshot_saved", index=7, key=b"\x01")
        structlog.get_logger().debug("not_written")
    finally:
        structlog.get_config()["logger_factory"]._file.close()
        structlog.reset_defaults()
    lines = (tmp_path / LOG_FILE).read_text().splitlines()

    assert len(lines) == 1
    assert json.loads(lines[0])["event"] == "snapshot_saved"
    assert json.loads(lines[0])["node"] == 2


def test_log_is_rotated_at_its_size_limit_and_two_files_are_kept(tmp_path: Path) -> None:
    lines = [f"line {number:03}\n".encode() for number in range(100)]
    file = LogFile(tmp_path, rotate_at_bytes=90)
    for line in lines[:50]:
        file.write(line)
        file.flush()
    file.close()
    file = LogFile(tmp_path, rotate_at_bytes=90)  # A restart goes on where it was.
    for line in lines[50:]:
        file.write(line)
        file.flush()
    file.close()
    older, newer = sorted(tmp_path.iterdir(), reverse=True)

    assert (older.name, newer.name) == ("node.jsonl.1", LOG_FILE)
    assert older.read_bytes() + newer.read_bytes() == b"".join(lines[-20:])


def test_failed_log_rotation_loses_no_line(tmp_path: Path) -> None:
    (tmp_path / "node.jsonl.1").mkdir()
    file = LogFile(tmp_path, rotate_at_bytes=10)
    for _ in range(5):
        file.write(b"a line\n")
    file.close()

    assert (tmp_path / LOG_FILE).read_bytes() == b"a line\n" * 5
