"""Checks that run a released version are skipped by name where it cannot run."""

import sys
from pathlib import Path

import pytest

from tests.released import __main__ as promises
from tests.released import rolling
from tests.released.whole_upgrade import __main__ as whole_upgrade


@pytest.mark.integration
@pytest.mark.parametrize(("options", "code"), [([], 0), (["--strict-skips"], 1)])
def test_missing_server_fails_only_a_strict_run(
    options: list[str],
    code: int,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    monkeypatch.setattr(sys, "argv", ["program", "--release", "14e8473a", *options, "postgresql"])
    monkeypatch.setattr("tests.released.web.checks.find_programs", lambda: None)

    assert promises.main() == code
    assert ("unexpected skip: needs PostgreSQL" in capsys.readouterr().out) == bool(code)


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        (["--release", "5034f98e"], ["real-5034f98e", "play-5034f98e"]),
        (["--kind", "play"], ["play-4e568240", "play-14e8473a", "play-5034f98e", "play-9f14ec79"]),
        (["--release", "9f14ec79", "--kind", "real"], ["real-9f14ec79"]),
    ],
)
def test_options_select_whole_upgrades_and_each_has_its_own_folder(
    words: list[str], expected: list[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    folders = []

    def note_and_skip(commit: str, folder: Path) -> Path:
        folders.append(folder.parent.name)
        raise rolling.UnavailableError(commit)

    monkeypatch.setattr(sys, "argv", ["program", *words])
    monkeypatch.setattr(whole_upgrade, "runnable_sources", note_and_skip)
    whole_upgrade.main()

    assert folders == expected


def test_options_that_select_no_whole_upgrade_are_refused(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(sys, "argv", ["program", "--release", "5034f98e", "--kind", "trial"])
    with pytest.raises(SystemExit):
        whole_upgrade.main()

    assert "no upgrade of a trial exchange from 5034f98e" in capsys.readouterr().err
