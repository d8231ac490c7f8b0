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
        ([], ["real-9c3372f8", "play-9c3372f8"]),
        (["--kind", "play"], ["play-9c3372f8"]),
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
