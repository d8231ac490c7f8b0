"""Dashboard files match the code, and Grafana and Prometheus accept them."""

import json
import shutil
import subprocess
from pathlib import Path
from typing import Any

import pytest

from quorumbook.cluster.operations.monitoring.dashboards import DASHBOARDS, Dashboard
from quorumbook.cluster.operations.monitoring.grafana import FOLDER, as_json, file_name

named = pytest.mark.parametrize("dashboard", DASHBOARDS, ids=lambda one: one.name)


@named
def test_dashboard_file_is_up_to_date(dashboard: Dashboard) -> None:
    """Regenerate it with `python -m quorumbook.cluster.operations.monitoring.grafana`."""
    assert (FOLDER / file_name(dashboard)).read_text() == as_json(dashboard)


@named
def test_grafana_sdk_round_trips_every_dashboard_field(dashboard: Dashboard) -> None:
    models = pytest.importorskip("grafana_foundation_sdk.models.dashboard")
    encoder = pytest.importorskip("grafana_foundation_sdk.cog.encoder")
    pytest.importorskip("grafana_foundation_sdk.cog.plugins").register_default_plugins()
    written = json.loads(as_json(dashboard))

    read = json.loads(encoder.JSONEncoder().encode(models.Dashboard.from_json(written)))

    assert lost(written, read) == []


@pytest.mark.integration
def test_prometheus_parses_every_dashboard_query(tmp_path: Path) -> None:
    if shutil.which("promtool") is None:
        pytest.skip("queries need promtool, from Debian's package prometheus")
    rules = [{"record": f"q{n}", "expr": query} for n, query in enumerate(queries())]
    file = tmp_path / "queries.yml"
    file.write_text(json.dumps({"groups": [{"name": "queries", "rules": rules}]}))

    result = subprocess.run(
        ["promtool", "check", "rules", str(file)], capture_output=True, text=True, check=False
    )

    assert result.returncode == 0, result.stderr


def queries() -> list[str]:
    """Return every query of every dashboard, as Grafana sends it for all clusters."""
    return [
        query.expression.replace("$__rate_interval", "5m").replace("$cluster", ".*")
        for dashboard in DASHBOARDS
        for panel in dashboard.panels
        for query in panel.queries
    ]


def lost(before: Any, after: Any, place: str = "$") -> list[str]:
    """Return where `after` lacks something that `before` has."""
    if isinstance(before, dict) and isinstance(after, dict):
        return [
            one
            for key, value in before.items()
            for one in lost(value, after.get(key), f"{place}.{key}")
        ]
    if isinstance(before, list) and isinstance(after, list) and len(before) == len(after):
        pairs = zip(before, after, strict=True)
        return [one for n, pair in enumerate(pairs) for one in lost(*pair, f"{place}[{n}]")]
    return [] if before == after else [place]
