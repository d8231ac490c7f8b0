"""A run that ends with an error still reports its earlier results."""

from collections.abc import Iterator
from pathlib import Path

import click
import pytest
from click.testing import CliRunner

from quorumbook.chaos.attack.fuzz import FuzzResult
from quorumbook.chaos.commands import attack, real
from quorumbook.chaos.real import campaign
from quorumbook.chaos.real.campaign import RunState
from quorumbook.chaos.real.round import RoundFailedError
from quorumbook.chaos.real.tool import ToolFailedError
from quorumbook.chaos.report.failure import FINISHED, report_failures
from quorumbook.chaos.report.run_report import RunReport, from_json

pytestmark = pytest.mark.integration


def reported(command: click.Command, folder: Path, *words: str) -> RunReport:
    """Run a command that must exit with 1, and return its report."""
    json_file, html_file = folder / "report.json", folder / "report.html"
    asked = [*words, "--json", str(json_file), "--html", str(html_file)]
    done = CliRunner().invoke(command, asked, standalone_mode=False)

    assert (done.exception, done.return_value) == (None, 1)
    report = from_json(json_file.read_bytes())
    for violation in report.violations:
        assert violation.what in done.output.replace("│ ", "").replace(" │", "")
        assert violation.what in html_file.read_text()
    return report


class FailingRound:
    """The second round fails, and so would a third."""

    played = 0
    error: Exception

    def __init__(self, folder: Path, *_: object) -> None:
        """Make nothing."""
        self.folder = folder

    async def play(self, *_: object) -> None:
        """Raise but for the first time."""
        FailingRound.played += 1
        if FailingRound.played > 1:
            raise FailingRound.error


@pytest.mark.parametrize(
    "error", [RoundFailedError("no leader"), ToolFailedError("mkfs: oh"), ValueError("a bug")]
)
def test_chaos_run_reports_the_rounds_completed_before_an_error(
    error: Exception, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    tidied = []

    def judge(run_state: RunState, _: object) -> None:
        run_state.judged += 1
        run_state.operations.acknowledged += 7

    def tidy(*_: object, violated: bool) -> None:
        tidied.append(violated)

    monkeypatch.setattr(FailingRound, "played", 0)
    monkeypatch.setattr(FailingRound, "error", error, raising=False)
    monkeypatch.setattr(campaign, "Round", FailingRound)
    monkeypatch.setattr(campaign, "_judge", judge)
    monkeypatch.setattr(campaign, "_tidy", tidy)
    monkeypatch.setattr(campaign, "at_first_signal", lambda _: None)

    report = reported(real.command, tmp_path, "--rootless", "--minutes", "10", "--seed", "9")

    assert report.operations.acknowledged == 7
    assert report.checks["rounds that converged and were judged"] == 1
    (violation,) = report.violations
    assert violation.invariant == FINISHED
    assert violation.what == f"{type(error).__name__}: {error}"
    assert violation.seed == 9
    assert "ended by an error, 3 nodes" in report.title.replace(":", ",")
    assert tidied == [False, True]  # What the failed round left is kept.


def test_fuzz_report_includes_an_error_and_earlier_findings(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def failing(*_: object) -> Iterator[FuzzResult]:
        yield FuzzResult("genesis", 7)
        raise RuntimeError("no process can be started")

    monkeypatch.setattr("quorumbook.chaos.shutdown.exit_on_first_signal", lambda: None)
    monkeypatch.setattr("quorumbook.chaos.attack.fuzz.fuzz", failing)

    report = reported(attack.command, tmp_path, "fuzz")

    assert report.checks == {"genesis": 7}
    (violation,) = report.violations
    assert violation.what == "RuntimeError: no process can be started"
    assert violation.reproduce.endswith("attack fuzz")


def test_usage_errors_and_interrupts_are_not_recorded_as_violations() -> None:
    violations: list[str] = []
    with (
        pytest.raises(click.UsageError),
        report_failures(lambda *arguments: violations.extend(arguments)),
    ):
        raise click.UsageError("no such target")
    with (
        pytest.raises(KeyboardInterrupt),
        report_failures(lambda *arguments: violations.extend(arguments)),
    ):
        raise KeyboardInterrupt
    assert violations == []
