"""A node's buffers may fill during the run, and hide no leak."""

import os
from pathlib import Path

import pytest

from tests.unattended import watching
from tests.unattended.growth import Sample, growing


@pytest.mark.parametrize(("leak", "found"), [(0, []), (0.1, ["megabytes"])])
def test_only_growth_beyond_the_buffers_counts(leak: float, found: list[str]) -> None:
    hour = [
        Sample(60 * minute, 1, 40 + (0.5 + leak) * minute, 9, buffered=0.4 * minute)
        for minute in range(60)
    ]
    assert growing(hour) == found


def test_only_a_node_that_reports_buffers_has_them(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    expected = {"node@1": 0, "node@2": 2.5, "backup@2": 0}
    for name in expected:
        unit = tmp_path / f"quorumbook-{name}.service"
        unit.mkdir()
        (unit / "cgroup.procs").write_text(str(os.getpid()))
    series = {"metric": {"instance": "10.0.0.12:7422"}, "value": [0, "2500000"]}
    monkeypatch.setattr(watching, "_ask", lambda _: {"result": [series]})

    assert {name: one.buffered for name, one in watching.samples_of(tmp_path)} == expected
