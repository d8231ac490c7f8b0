"""Starts, signals and observes the process of one node. It never restarts by itself."""

import asyncio
import os
import signal
import subprocess
import sys
from contextlib import suppress
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.chaos.real.network.site import Site
from quorumbook.chaos.real.resources import Resources
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.status import NodeStatus, fetch_status

_POLL_SECONDS: Final = 0.02
_KILL_SECONDS: Final = 10.0
START_SECONDS_MAX: Final = 45.0

NODE_MODULE: Final = "quorumbook.node"
STOPPED: Final = 0
FAIL_STOPPED: Final = 70
"""The exit code of a node that cannot continue, or refuses to start, and logs the reason."""
KILLED: Final = -signal.SIGKILL
ANY_END: Final = range(-signal.NSIG, 256)
"""Accepts any exit code, for a node whose machine has failed."""
_RESET_PEAK: Final = "5"
"""For /proc/PID/clear_refs."""
_LINES_MOST: Final = 3
_LINE_CHARACTERS_MOST: Final = 400


class NodeFailedError(Exception):
    """A node behaved wrongly; the message has the details."""


class End(NamedTuple):
    """How a node's process ended, and its last output."""

    code: int
    words: str


class NodeProcess:
    """A node whose process this run owns."""

    def __init__(
        self,
        deployment: Deployment,
        number: int,
        site: Site,
        resources: Resources,
        module: str = NODE_MODULE,
    ) -> None:
        """Prepare; nothing is started yet."""
        self._module = module
        self.number: Final = number
        self.deployment: Final = deployment
        self.folder: Final = deployment.folder(number)
        self.environment: dict[str, str] = {}
        """Additional environment variables for the next start."""
        self._site = site
        self._resources = resources
        self._process: subprocess.Popen[bytes] | None = None
        self._ticket = 0
        self._errors_before = 0
        """Size of its output file when the process started."""
        self._ends: list[End] = []
        self._taken: subprocess.Popen[bytes] | None = None

    @property
    def pid(self) -> int:
        """The process id; 0 when it does not run."""
        process = self._process
        return process.pid if process is not None and process.poll() is None else 0

    @property
    def exit_code(self) -> int | None:
        """How the last process ended; None while it runs."""
        return self._process.poll() if self._process is not None else 0

    # Starting.

    def spawn(self, *, recover: bool = False) -> None:
        """Start the process and return at once."""
        assert not self.pid, f"node {self.number} runs already"
        words = [sys.executable, "-m", self._module, "--config", str(self.folder / "node.toml")]
        if recover:
            words.append("--recover")
        self._note_end()
        self._errors_before = self._errors_size()
        self._resources.remove(self._ticket)
        with self._errors_file().open("ab") as errors:
            self._process, self._ticket = self._resources.start(
                f"process of node {self.number}",
                self._site.command(self.number, words),
                stdout=errors,
                stderr=errors,
                environment={**os.environ, **self.environment},
            )

    async def start(self, *, recover: bool = False) -> None:
        """Start the node and return once it answers. Raises NodeFailedError if it does not."""
        self.spawn(recover=recover)
        loop = asyncio.get_running_loop()
        deadline = loop.time() + START_SECONDS_MAX
        while await self.status() is None:
            if self.exit_code is not None:
                raise NodeFailedError(
                    f"node {self.number} ended with code {self.exit_code}: {self.last_output()}"
                )
            if loop.time() > deadline:
                raise NodeFailedError(
                    f"node {self.number} did not answer within {START_SECONDS_MAX:.0f} s"
                )
            await asyncio.sleep(_POLL_SECONDS)

    async def start_or_refuse(self) -> End | None:
        """Start the node; return None once it answers, or its end if it refuses to start.

        The output is that of this start only. Raises NodeFailedError if it does neither.
        """
        try:
            await self.start()
        except NodeFailedError:
            code = self.exit_code
            if code is None:
                raise
            return End(code, self.last_output())
        return None

    # Ending.

    def signal(self, number: signal.Signals) -> None:
        """Send a signal, if the node runs."""
        if self.pid:
            with suppress(ProcessLookupError):
                os.kill(self.pid, number)

    async def ended(self, seconds: float) -> int | None:
        """Wait until the process has ended and return its code; None when it still runs then."""
        loop = asyncio.get_running_loop()
        deadline = loop.time() + seconds
        while self.exit_code is None and loop.time() < deadline:  # noqa: ASYNC110 - a process
            await asyncio.sleep(_POLL_SECONDS)
        return self.exit_code

    async def kill(self) -> None:
        """End the process at once, without any further output."""
        self.signal(signal.SIGKILL)
        await self.ended(_KILL_SECONDS)

    async def stop(self, seconds: float = 20.0) -> int | None:
        """Stop the node and return its exit code; None if it had to be killed after `seconds`.

        A suspended one is resumed first.
        """
        self.signal(signal.SIGCONT)
        self.signal(signal.SIGTERM)
        code = await self.ended(seconds)
        if code is None:
            await self.kill()
        return code

    def take_exits(self) -> list[End]:
        """Return how its processes have ended since the last call, each once."""
        self._note_end()
        ends, self._ends = self._ends, []
        return ends

    def _note_end(self) -> None:
        process = self._process
        if process is None or process is self._taken or process.poll() is None:
            return
        self._taken = process
        self._ends.append(End(process.returncode, self._last_lines()))

    # Looking.

    async def status(self) -> NodeStatus | None:
        """Return the node's status; None if it does not answer."""
        member = self.deployment.member(self.number)
        return await self._site.ask(self.number, lambda: fetch_status(self.deployment, member))

    def reset_peak(self) -> None:
        """Let `peak_bytes` begin anew with the memory that the process has now."""
        with suppress(OSError):  # It has ended.
            Path(f"/proc/{self.pid}/clear_refs").write_text(_RESET_PEAK)

    def peak_bytes(self) -> int:
        """Return the most memory that the process has had; 0 when it does not run."""
        try:
            status = Path(f"/proc/{self.pid}/status").read_text()
        except OSError:
            return 0
        return int(status.partition("VmHWM:")[2].split()[0]) << 10

    def last_output(self) -> str:
        """Return the last line on standard error of the current or last process."""
        lines = _lines(self._errors_file(), self._errors_before)
        return lines[-1] if lines else "no output"

    def _last_lines(self) -> str:
        """Return the last lines of the process' output and of the node's log."""
        output = _lines(self._errors_file(), self._errors_before)[-_LINES_MOST:]
        logged = _lines(self.folder / "log" / "node.jsonl", 0)[-_LINES_MOST:]
        lines = [*(output or ["no output"]), *logged]
        return " / ".join(line[:_LINE_CHARACTERS_MOST] for line in lines)

    def _errors_file(self) -> Path:
        return self.folder / "log" / "stderr.log"

    def _errors_size(self) -> int:
        file = self._errors_file()
        return file.stat().st_size if file.exists() else 0


def _lines(file: Path, since: int) -> list[str]:
    """Return the lines of `file` after its first `since` bytes, as far as they can be read."""
    try:
        content = file.read_bytes()[since:]
    except OSError:  # Its disk may be without power.
        return []
    # A power cut may leave the end of a file that was not synced as zeroes.
    return content.replace(b"\0", b"").decode(errors="replace").strip().splitlines()
