"""Cancelling a run while its threads are working."""

import asyncio
import time
from collections.abc import Callable
from pathlib import Path
from threading import Event

import pytest
from click.testing import CliRunner

from quorumbook.chaos.commands import real
from quorumbook.chaos.real import campaign
from quorumbook.chaos.real.campaign import RunState
from quorumbook.chaos.real.threads import run_in_threads
from quorumbook.chaos.report.run_report import from_json


def test_cancelled_task_waits_for_its_threads() -> None:
    """Otherwise cleanup could run while a disk is still being mounted."""
    began, done = Event(), []

    def mount() -> None:
        began.set()
        time.sleep(0.1)
        done.append("mounted")

    def fail() -> None:
        raise OSError("busy")

    async def cancelled() -> list[str]:
        working = asyncio.create_task(run_in_threads(mount, fail, mount))
        await asyncio.to_thread(began.wait)
        working.cancel()
        with pytest.raises(asyncio.CancelledError):
            await working
        return list(done)

    assert asyncio.run(cancelled()) == ["mounted", "mounted"]


def test_exception_in_a_thread_is_propagated() -> None:
    def fail() -> int:
        raise OSError("busy")

    assert asyncio.run(run_in_threads(lambda: 1, lambda: 2)) == [1, 2]
    with pytest.raises(OSError, match="busy"):
        asyncio.run(run_in_threads(lambda: 1, fail))


class QuietRound:
    """A round that does nothing."""

    def __init__(self, folder: Path, *_: object) -> None:
        """Make nothing."""
        self.folder = folder

    async def play(self, *_: object) -> None:
        """End at once."""


@pytest.mark.integration
def test_round_is_checked_completely_before_its_files_are_removed(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """After a signal, missing files must not look like lost commands."""
    signals: list[Callable[[int], None]] = []
    judged_when_tidied = []

    def judge(run_state: RunState, _: object) -> None:
        signals[0](143)
        time.sleep(0.1)
        run_state.judged += 1

    def tidy(run_state: RunState, *_: object, violated: bool) -> None:
        judged_when_tidied.append((run_state.judged, violated))

    monkeypatch.setattr(campaign, "Round", QuietRound)
    monkeypatch.setattr(campaign, "_judge", judge)
    monkeypatch.setattr(campaign, "_tidy", tidy)
    monkeypatch.setattr(campaign, "at_first_signal", signals.append)

    file = tmp_path / "report.json"
    words = ["--rootless", "--minutes", "10", "--json", str(file)]
    done = CliRunner().invoke(real.command, words, standalone_mode=False)

    assert (done.exception, done.return_value) == (None, 143)
    assert judged_when_tidied == [(1, False)]
    assert from_json(file.read_bytes()).interrupted
