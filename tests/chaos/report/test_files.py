"""Saving reports: output paths, exit codes, and the source commit."""

import os
import subprocess
import sys
from pathlib import Path

import click
import pytest
from click.testing import CliRunner

from quorumbook.chaos.__main__ import app
from quorumbook.chaos.commands.seeds import seeds_of
from quorumbook.chaos.report.publish import publish
from quorumbook.chaos.report.run_report import Figure, from_json, to_json
from quorumbook.chaos.report.table import page_of
from quorumbook.chaos.report.target import TARGET_FILE
from quorumbook.cluster.runtime.output.source_commit import UNKNOWN, source_commit
from tests.chaos.report.test_run_report import report, violated


def test_publish_writes_the_requested_files_and_returns_the_exit_code(tmp_path: Path) -> None:
    json_file, html_file = tmp_path / "run.json", tmp_path / "run.html"

    assert publish(report(), json_file, html_file) == 0
    assert from_json(json_file.read_bytes()) == report()
    assert html_file.read_text() == page_of(report())
    assert publish(violated(), None, None) == 1
    missed = report(figures=[Figure("failover p99", "1.41 s", "up to 1 s", met=False, command="")])
    assert publish(missed, None, None) == 1


def test_interrupted_run_exits_with_the_signal_code_unless_it_failed() -> None:
    assert publish(report(interrupted=True), None, None, 143) == 143
    assert publish(report(), None, None, 143) == 0  # It was done by then.
    broken = violated()
    broken.interrupted = True
    assert publish(broken, None, None, 143) == 1


def test_failure_to_write_one_report_file_does_not_prevent_the_other(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    html_file = tmp_path / "run.html"

    with pytest.raises(click.ClickException, match="cannot be written"):
        publish(report(), tmp_path, html_file)
    assert html_file.exists()
    assert "every invariant held" in capsys.readouterr().out


@pytest.mark.integration
def test_closed_output_pipe_affects_neither_files_nor_exit_code(tmp_path: Path) -> None:
    saved = tmp_path / "saved.json"
    saved.write_bytes(to_json(violated()))
    json_file, html_file = tmp_path / "again.json", tmp_path / "again.html"
    reader, writer = os.pipe()
    os.close(reader)

    command = [sys.executable, "-m", "quorumbook.chaos", "report", str(saved)]
    done = subprocess.run(
        [*command, "--json", str(json_file), "--html", str(html_file)],
        stdout=writer,
        stderr=subprocess.PIPE,
        text=True,
        check=False,
    )
    os.close(writer)

    assert (done.returncode, done.stderr) == (1, "")
    assert from_json(json_file.read_bytes()) == violated()
    assert html_file.read_text() == page_of(violated())


@pytest.mark.parametrize("name", ["sim", "mutants", "real", "powerloss", "measure", "attack"])
@pytest.mark.parametrize("option", ["--json", "--html"])
def test_output_path_is_checked_before_the_run(tmp_path: Path, name: str, option: str) -> None:
    for target in (tmp_path / "missing" / "report", tmp_path):
        outcome = CliRunner().invoke(app, [name, option, str(target)])
        assert outcome.exit_code == 2, outcome.output
        assert "folder" in outcome.output
    assert not list(tmp_path.iterdir())


def test_write_protected_output_path_is_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("os.access", lambda _path, _mode: False)

    with pytest.raises(click.BadParameter, match="write-protected"):
        TARGET_FILE.convert("report.json", None, None)


@pytest.mark.parametrize("seeds", ["5:5", "10:5", "0:0", "-1:3", "1:", "0:1" + 30 * "0", "x"])
def test_empty_or_invalid_seed_range_is_a_usage_error(seeds: str) -> None:
    with pytest.raises(click.BadParameter):
        seeds_of(None, None, seeds)  # type: ignore[arg-type]


def test_saved_reports_are_shown_and_merged(tmp_path: Path) -> None:
    for number, content in enumerate((report(), report(), violated())):
        (tmp_path / f"{number}.json").write_bytes(to_json(content))
    files = [str(tmp_path / f"{number}.json") for number in range(3)]
    html, merged = tmp_path / "all.html", tmp_path / "all.json"

    def run(*arguments: str) -> tuple[int, str]:
        outcome = CliRunner().invoke(app, ["report", *arguments], standalone_mode=False)
        assert outcome.exception is None
        return int(outcome.return_value), outcome.output

    assert run(files[0])[0] == 0
    assert run(files[2])[0] == 1
    code, output = run(*files[:2], "--html", str(html), "--json", str(merged), "--title", "Soak")
    assert code == 0
    assert "2,000 (475 a minute)" in output  # Of the seeds and the minutes that they took.
    assert from_json(merged.read_bytes()).faults == {"kill": 24, "pause": 60}
    assert "Soak" in html.read_text()
    assert run(*files)[0] == 1


def test_file_that_is_not_a_report_is_refused_by_name(tmp_path: Path) -> None:
    wrong = tmp_path / "wrong.json"
    wrong.write_text('{"title": 3}')

    outcome = CliRunner().invoke(app, ["report", str(wrong)])

    assert outcome.exit_code == 2
    assert "is no saved report" in outcome.output


@pytest.mark.integration
def test_source_commit_is_reported_only_for_a_clone_of_the_project(tmp_path: Path) -> None:
    def git(*arguments: str) -> str:
        identity = ("-c", "user.name=t", "-c", "user.email=t@localhost")
        command = ["git", "-C", str(tmp_path), *identity, *arguments]
        return subprocess.run(command, check=True, capture_output=True, text=True).stdout.strip()

    assert source_commit(tmp_path) == UNKNOWN
    git("init", "-q")
    assert source_commit(tmp_path) == UNKNOWN
    (tmp_path / "file").write_text("one")
    (tmp_path / "inner").mkdir()
    git("add", "file")
    git("commit", "-q", "-m", "one", "--no-gpg-sign")
    assert source_commit(tmp_path) == git("rev-parse", "HEAD")[:12]
    (tmp_path / "file").write_text("two")
    assert source_commit(tmp_path) == git("rev-parse", "HEAD")[:12] + "+changes"
    assert source_commit(tmp_path / "inner") == UNKNOWN


@pytest.mark.integration
@pytest.mark.skipif(os.geteuid() != 0, reason="only root can give files away")
def test_source_commit_is_reported_for_a_clone_of_another_user(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Git distrusts other users' folders by default, but their code already runs here."""
    monkeypatch.setenv("GIT_CONFIG_GLOBAL", os.devnull)
    monkeypatch.setenv("GIT_CONFIG_SYSTEM", os.devnull)
    identity = ("-c", "user.name=t", "-c", "user.email=t@localhost")
    for words in (["init", "-q"], ["commit", "-q", "--allow-empty", "-m", "1", "--no-gpg-sign"]):
        subprocess.run(["git", "-C", str(tmp_path), *identity, *words], check=True)
    for path in (tmp_path, *tmp_path.rglob("*")):
        os.chown(path, 12_345, 12_345)
    distrusting = ["git", "-C", str(tmp_path), "rev-parse", "HEAD"]
    assert subprocess.run(distrusting, capture_output=True, check=False).returncode

    assert source_commit(tmp_path) != UNKNOWN
