"""`quorumbook doctor` finds what is wrong with a machine, and its advice repairs it."""

import json
import os
import re
import shlex
import socket
import subprocess
from pathlib import Path
from typing import Any

import pytest

from quorumbook.cluster.cli.commands import doctor_firewall
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.operations.monitoring.disk_latency import measure_syncs
from quorumbook.cluster.operations.monitoring.file_checks import check_versions
from quorumbook.cluster.operations.monitoring.machine_checks import (
    OPEN_FILES_RESERVED,
    check_disk,
    check_open_files,
)
from quorumbook.cluster.runtime.local.deployment import Plan, create_deployment
from quorumbook.cluster.runtime.local.status import poll_status
from quorumbook.node.gateway.gateway_limits import GatewayLimits
from quorumbook.node.gateway.open_files import RESERVED
from tests.support.small_disk import small_disk_at
from tests.support.terminal import Terminal, running_cluster

pytestmark = pytest.mark.integration


@pytest.fixture
def stopped(tmp_path: Path) -> Terminal:
    """Return a cluster that has not been started."""
    create_deployment(tmp_path / "cluster", Plan(3, free_base_port(), "dev"))
    return Terminal(tmp_path / "cluster")


def checks(terminal: Terminal, code: int = 0) -> dict[str, dict[str, Any]]:
    """Return the findings of the doctor by check; `code` 1 if there must be an error."""
    report = terminal("doctor", code=code)
    report = json.loads(report) if code else report
    assert report["ok"] == (code == 0)
    return {one["check"]: one for one in report["checks"]}


def run_advice(finding: dict[str, Any]) -> None:
    """Run the commands that a finding proposes."""
    for command in re.findall("`(.+?)`", finding["advice"]):
        subprocess.run(shlex.split(command), check=True)


def test_doctor_reports_readable_secrets_and_its_advice_fixes_them(stopped: Terminal) -> None:
    assert checks(stopped)["keys"]["status"] == "ok"
    (stopped.data / "authority" / "authorities.pem").chmod(0o644)
    for name in ("operator.key", "node-2/cluster.key"):
        (stopped.data / name).chmod(0o640)

    found = checks(stopped, code=1)["keys"]

    assert found["found"] == "other users may read operator.key, node-2/cluster.key"
    run_advice(found)
    assert checks(stopped)["keys"]["status"] == "ok"


def test_doctor_reports_root_owned_files_and_its_advice_fixes_them(stopped: Terminal) -> None:
    if os.geteuid() != 0:
        pytest.skip("files of two users need root")
    for path in (stopped.data / "node-1", *(stopped.data / "node-1").rglob("*")):
        os.chown(path, 12_345, 12_345)
    os.chown(stopped.data / "node-1" / "node.toml", 0, 0)

    found = checks(stopped, code=1)["owners"]

    assert found["found"].startswith("node-1/node.toml belong")
    run_advice(found)
    assert checks(stopped)["owners"]["status"] == "ok"


def test_doctor_reports_invalid_settings(stopped: Terminal) -> None:
    with (stopped.data / "node-3" / "node.toml").open("a") as file:
        file.write("[gateway]\nconnections = 0\n")

    found = checks(stopped, code=1)["settings"]

    assert "node-3/node.toml" in found["found"]
    assert "connections" in found["found"]


def test_doctor_checks_a_machine_without_a_cluster(tmp_path: Path) -> None:
    found = checks(Terminal(tmp_path / "not" / "yet"))

    assert set(found) >= {"clock", "disk space", "disk latency", "open files", "program", "swap"}
    assert list(tmp_path.iterdir()) == []


def test_doctor_reports_a_tmpfs_and_low_disk_space(tmp_path: Path) -> None:
    with small_disk_at(tmp_path, "64m") as disk:
        found = {one.check: one for one in check_disk(disk)}

    assert found[f"disk of {disk}"].status == found["disk space"].status == "error"


def test_sync_latency_measurement_gives_ordered_percentiles_and_leaves_no_file(
    tmp_path: Path,
) -> None:
    latency = measure_syncs(tmp_path)

    assert 0 < latency.p50_ns <= latency.p99_ns
    assert list(tmp_path.iterdir()) == []


def test_doctor_warns_about_a_low_open_file_limit() -> None:
    assert RESERVED + GatewayLimits().connections_reserved == OPEN_FILES_RESERVED
    assert check_open_files([], 100).status == "ok"
    assert check_open_files([], 1 << 62).status == "warning"


def test_doctor_reports_nodes_that_run_another_version(tmp_path: Path) -> None:
    with running_cluster(tmp_path / "cluster") as terminal:
        found = checks(terminal)
        statuses = [one for one in poll_status(terminal.deployment).values() if one is not None]

    assert found["versions"]["found"].count("node") == 3
    assert check_versions(statuses, "0.0.1").status == "error"


def test_doctor_warns_if_prometheus_answers_at_a_public_address(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    def statuses(port: int) -> list[str]:
        return [finding.status for finding in doctor_firewall.check_firewall("127.0.0.1", port)]

    with socket.create_server(("127.0.0.1", 0)) as prometheus:
        port = prometheus.getsockname()[1]
        assert statuses(port) == []
        monkeypatch.setattr(doctor_firewall, "is_public", lambda _: True)
        assert statuses(port) == ["warning"]
    assert statuses(port) == ["ok"]
