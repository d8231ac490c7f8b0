"""`quorumbook demo` as a process, as `make run` starts it."""

import os
import re
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.support.paths import ROOT

# A shell starts background jobs with Ctrl-C ignored.
_PROGRAM = (
    "import signal; signal.signal(signal.SIGINT, signal.default_int_handler); "
    "from quorumbook.cluster.__main__ import main; main()"
)


class Demo:
    """A demonstration that has been started."""

    def __init__(self, data: Path, *options: str, prelude: str = "pass") -> None:
        """Start it, after the Python statement `prelude`."""
        self.data = data
        self.lines: list[str] = []
        self.process = subprocess.Popen(
            [sys.executable, "-c", f"{prelude}; {_PROGRAM}", "demo", "--data", data, *options],
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            env={**os.environ, "PYTHONPATH": str(ROOT)},
            text=True,
        )

    def await_line(self, pattern: str) -> re.Match[str]:
        """Return the first match in its output, once there is one."""
        assert self.process.stdout is not None
        while not (found := re.search(pattern, "".join(self.lines))):
            self.lines.append(self.process.stdout.readline())
            assert self.lines[-1], "".join(self.lines)
        return found

    @property
    def url(self) -> str:
        """The page's address, once the exchange is open."""
        return self.await_line(r"is open: (\S+)/#")[1]

    @property
    def link(self) -> str:
        """The printed address, with the token that allows killing the leader."""
        return self.await_line(r"is open: (\S+)")[1]

    def await_report(self) -> None:
        """Wait until the checks are over."""
        self.await_line("runs until Ctrl-C")

    def interrupt(self) -> int:
        """Press Ctrl-C, and return the exit code."""
        if self.process.returncode is None:
            self.process.send_signal(signal.SIGINT)
            self.lines += self.process.communicate()[0].splitlines(keepends=True)
        return self.process.returncode


@contextmanager
def running_demo(data: Path, *options: str, prelude: str = "pass") -> Iterator[Demo]:
    """Run a demonstration during the block."""
    demo = Demo(data, *options, prelude=prelude)
    with demo.process:  # Closes its output, also if it has ended by itself.
        try:
            yield demo
        finally:
            demo.interrupt()
