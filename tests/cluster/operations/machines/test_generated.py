"""Units and Prometheus's jobs come from the table of programs."""

import re

from quorumbook.cluster.operations.deploy import programs
from quorumbook.cluster.operations.deploy.programs import NODE, PROGRAMS
from quorumbook.cluster.operations.machines.generated import generated_files
from quorumbook.cluster.operations.machines.units import REPORTER, unit_text
from tests.support.paths import ROOT


def test_generated_files_are_current() -> None:
    """If this fails: python -m quorumbook.cluster.operations.machines."""
    files = generated_files(ROOT)

    assert [file.name for file, text in files.items() if file.read_text() != text] == []
    assert set(ROOT.glob("config/deployment/*.service")) <= files.keys()


def test_systemd_gives_up_only_on_a_node_with_damage_or_wrong_settings() -> None:
    for kind in (one for one in PROGRAMS if one.unit is not None):
        found = re.findall(
            r"^(Restart|RestartPrevent\w+|StartLimit\w+)=(.*)", unit_text(kind), re.MULTILINE
        )
        restarts = {"Restart": "always"}
        if kind is NODE:
            restarts = {"Restart": "on-failure", "RestartPreventExitStatus": "2 70"}
        assert dict(found) == {"StartLimitIntervalSec": "0", **restarts}


def test_alert_rules_name_only_jobs_of_the_table() -> None:
    rules = (ROOT / "config" / "monitoring" / "alerts.yml").read_text()

    assert set(re.findall(r'job="([^"]+)"', rules)) == {
        one.job for one in (*PROGRAMS, REPORTER) if one.job
    }


def test_no_two_programs_share_a_port() -> None:
    ports = [
        port
        for kind in (*vars(programs).values(), REPORTER)
        if isinstance(kind, programs.ProgramKind) and kind.port is not None
        for port in {kind.port_of(0, number) for number in range(1, 6)}
    ]
    assert len(ports) == len(set(ports)) > 20
