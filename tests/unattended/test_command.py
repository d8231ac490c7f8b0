"""The command of the unattended run: its defaults, and its exit code when it cannot run."""

import signal
import sys

import pytest

from tests.unattended import __main__ as command
from tests.unattended import site
from tests.unattended.events import EVENTS
from tests.unattended.running import Plan


@pytest.fixture(autouse=True)
def _no_options(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sys, "argv", ["unattended"])


def test_default_hour_has_every_event_once() -> None:
    options = command._options()
    plan = Plan(options.minutes, options.interval, options.events, options.patience)

    assert plan.length == 3_600
    assert plan.must_judge_growth
    assert [name for at, name in plan.schedule() if at < plan.length] == list(EVENTS)


def test_skipped_run_says_why_and_does_not_exit_with_0(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(site, "find_programs", lambda: None)
    with monkeypatch.context() as patch:
        patch.setattr(signal, "signal", lambda *_: None)
        assert command.main() == 77
    assert "SKIPPED the unattended run: PostgreSQL is not installed" in capsys.readouterr().out
