"""Cleanup of a run's temporary folder and processes."""

import os
import signal
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager
from pathlib import Path

import pytest

from quorumbook.chaos.disks.workplace import remove_leftovers, workplace
from tests.support.waiting import wait_until

pytestmark = pytest.mark.integration

WAIT = [sys.executable, "-c", "input()"]
SCRIPT = """
from quorumbook.chaos.disks.workplace import workplace
with workplace() as folder:
    print(folder, flush=True)
    input()
"""
OWN = [sys.executable, "-c", SCRIPT]
"""A run that has a folder, prints its path, and does nothing."""
ELSEWHERE = ["unshare", "--pid", "--fork", "--kill-child", "--mount-proc"]
"""In a container of its own, as far as the numbers of processes go."""


@pytest.fixture(autouse=True)
def _place(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Let all folders be made in one of this test."""
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    monkeypatch.setenv("TMPDIR", str(tmp_path))


@contextmanager
def started(
    words: list[str], cwd: Path | None = None, env: Mapping[str, str] | None = None
) -> Iterator[subprocess.Popen[bytes]]:
    """Start a process that waits for its standard input, and end it."""
    pipe = subprocess.PIPE
    process = subprocess.Popen(words, stdin=pipe, stdout=pipe, cwd=cwd, env=env)
    try:
        yield process
    finally:
        process.kill()
        process.communicate()


def folder_of(process: subprocess.Popen[bytes]) -> Path:
    """Return the folder that a run has printed."""
    assert process.stdout is not None
    return Path(process.stdout.readline().decode().strip())


def test_removing_a_run_folder_ends_only_the_processes_of_that_run() -> None:
    others = {name: value for name, value in os.environ.items() if "QUORUMBOOK" not in name}
    with ExitStack() as processes:
        with workplace() as folder:
            own = processes.enter_context(started(WAIT, cwd=folder))
            stranger = processes.enter_context(started(WAIT, cwd=folder, env=others))

        assert own.wait(30) == -signal.SIGKILL
        assert stranger.poll() is None
        assert not folder.exists()


def test_folder_of_a_killed_run_is_removed_by_the_next_run() -> None:
    """The killed process may still be a zombie."""
    with started(OWN) as run:
        folder = folder_of(run)
        assert remove_leftovers() == []
        run.kill()

        wait_until(lambda: remove_leftovers() == [folder])
        assert not folder.exists()


def test_run_in_another_container_keeps_its_folder() -> None:
    """The other container's process ID means nothing in this PID namespace."""
    if subprocess.run([*ELSEWHERE, "true"], check=False, capture_output=True).returncode:
        pytest.skip("no PID namespaces for this user")
    with started([*ELSEWHERE, *OWN]) as run:
        folder = folder_of(run)

        assert remove_leftovers() == []
        assert folder.exists()
