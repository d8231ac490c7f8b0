"""Starts programs from one process that has their imports, as `up` does. That saves most time."""

import os
import signal
import subprocess
import time
from collections.abc import Mapping, Sequence
from pathlib import Path
from tempfile import TemporaryFile

from quorumbook.cluster.demo.rehearsal.processes import QUORUMBOOK, Process, harmless_variables
from quorumbook.cluster.runtime.local.fork_server import ForkServer


def fork_server(python: str) -> ForkServer:
    """Return a server that imports only the installation of that Python."""
    server = ForkServer(python, harmless_variables() | {"PYTHONPATH": "", "PYTHONSAFEPATH": "1"})
    server.prepare(["machine", " " * 1_000])  # The first command line limits the length of others.
    for command in ("settlement run", "web run"):
        server.import_ahead(command.split())
    return server


class _Fork:
    """Has the methods of a child process. Its server never collects it, so its ID stays its own."""

    def __init__(self, pid: int) -> None:
        self.pid = pid
        # This kills it when the pipe closes, even if the test itself is killed.
        words = ["sh", "-c", f"read line; kill -KILL {pid}"]
        self._guard = subprocess.Popen(words, stdin=subprocess.PIPE, start_new_session=True)

    def poll(self) -> int | None:
        status = Path(f"/proc/{self.pid}/status").read_text()
        if "State:\tZ" not in status or "Threads:\t1\n" not in status:
            return None
        if self._guard.returncode is None:
            self._guard.communicate()
        return 1

    def kill(self) -> None:
        os.kill(self.pid, signal.SIGKILL)

    def wait(self) -> None:
        while self.poll() is None:
            time.sleep(0.01)


class ForkedProcess(Process):
    """Only its first start is a fork."""

    def __init__(
        self, server: ForkServer, words: Sequence[str], variables: Mapping[str, str], log: Path
    ) -> None:
        self._server, self._command = server, words[len(QUORUMBOOK) :]
        super().__init__(words, variables, log)

    def _start(self) -> subprocess.Popen[bytes] | _Fork:  # type: ignore[override]
        if self._starts or not self._server.prepare(self._command):
            return super()._start()
        self._starts.append(time.monotonic())
        with TemporaryFile() as lock, self.log.open("ab") as log:
            files = lock.fileno(), log.fileno()
            return _Fork(self._server.fork(self._command, self._variables, *files))
