"""Printed command lines run unchanged in a shell."""

import re
import subprocess
import sys
from pathlib import Path

import pytest

from quorumbook.chaos.invocation import invocation
from quorumbook.chaos.report.run_report import from_json
from quorumbook.chaos.simulation.seed_run import Case
from tests.support.paths import ROOT

pytestmark = pytest.mark.slow

SOURCES = ROOT
BARE = {"PATH": "/usr/bin:/bin"}
"""A shell in which no environment was activated."""


def in_a_shell(line: str, folder: Path) -> str:
    """Give a plain shell one command line, and return what it prints."""
    done = subprocess.run(
        ["/bin/sh", "-c", line], cwd=folder, env=BARE, check=True, capture_output=True, text=True
    )
    return done.stdout


def test_interpreter_path_is_relative_where_possible_and_quoted(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(sys, "executable", "/work tree/.venv/bin/python")
    monkeypatch.setattr(Path, "cwd", lambda: Path("/work tree"))
    assert invocation("sim", "--seeds", "1") == ".venv/bin/python -m quorumbook.chaos sim --seeds 1"

    monkeypatch.setattr(Path, "cwd", lambda: Path("/elsewhere"))
    assert invocation("sim") == "'/work tree/.venv/bin/python' -m quorumbook.chaos sim"


def test_command_in_a_report_runs_in_a_shell(tmp_path: Path) -> None:
    file = tmp_path / "a report.json"
    subprocess.run(
        [sys.executable, "-m", "quorumbook.chaos", "sim", "--seeds", "3:4", "--json", str(file)],
        cwd=tmp_path,
        check=True,
        capture_output=True,
    )
    first = from_json(file.read_bytes())
    file.unlink()
    in_a_shell(first.command, tmp_path)
    again = from_json(file.read_bytes())

    assert (again.command, again.seeds) == (first.command, 1)
    assert again.simulated_seconds == first.simulated_seconds


def test_command_that_reproduces_a_case_runs_in_a_shell() -> None:
    assert "trace " in in_a_shell(Case(3, 3, 1.0, (), ()).command(), Path.cwd())


def test_documented_commands_use_the_interpreter_of_the_build() -> None:
    page = (SOURCES / "docs" / "contributors" / "testing.md").read_text()
    lines = [
        line
        for line in page.splitlines()
        if re.search(r"python\S* -m quorumbook.chaos [a-z]", line)
    ]

    assert len(lines) > 8
    assert [line for line in lines if ".venv/bin/python -m quorumbook.chaos" not in line] == []
