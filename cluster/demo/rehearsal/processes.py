"""A rehearsal's processes. They get none of the person's variables, and end with the rehearsal."""

import os
import subprocess
import sys
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Final

from quorumbook.cluster.runtime.output.failure import DeploymentError

QUORUMBOOK: Final = (sys.executable, "-P", "-m", "quorumbook.cluster")
_HARMLESS: Final = ("PATH", "LANG", "LC_ALL", "TERM", "TMPDIR", "PYTHONPATH", "QUORUMBOOK_PURE")
_STARTS_MAX: Final = 10
_RESTART_SECONDS: Final = 5


def harmless_variables() -> dict[str, str]:
    """Return the variables that lead to no real bucket, chain, database or proxy."""
    return {name: os.environ[name] for name in _HARMLESS if name in os.environ}


@contextmanager
def without_real_variables() -> Iterator[None]:
    """Hide the others from this process too."""
    before, kept = dict(os.environ), harmless_variables()
    os.environ.clear()
    os.environ.update(kept)
    try:
        yield
    finally:
        os.environ.clear()
        os.environ.update(before)


class Process:
    """A program that is started again when it ends, as by systemd."""

    def __init__(self, words: Sequence[str], variables: Mapping[str, str], log: Path) -> None:
        self._words = ["setpriv", "--pdeathsig", "KILL", *words]
        self._variables, self._log = {**harmless_variables(), **variables}, log
        self._starts: list[float] = []
        self._child = self._start()

    @property
    def pid(self) -> int:
        """The ID of its latest process."""
        return self._child.pid

    @property
    def log(self) -> Path:
        """The file with its output."""
        return self._log

    def _start(self) -> subprocess.Popen[bytes]:
        self._starts.append(time.monotonic())
        with self._log.open("ab") as log:
            return subprocess.Popen(
                self._words,
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                env=self._variables,
                cwd=self._log.parent,
            )

    def keep_running(self) -> None:
        """Start it if it has ended. Raises DeploymentError if it ends again and again."""
        if self._child.poll() is None or time.monotonic() < self._starts[-1] + _RESTART_SECONDS:
            return
        if len(self._starts) >= _STARTS_MAX:
            last = self._log.read_text(errors="replace").strip().rpartition("\n")[2]
            raise DeploymentError(f"a program keeps ending. {self._log} says: {last}")
        self._child = self._start()

    def restart(self) -> None:
        """End it, and start it again."""
        self.kill()
        self._child = self._start()

    def kill(self) -> None:
        """End it as a power loss would."""
        self._child.kill()
        self._child.wait()
