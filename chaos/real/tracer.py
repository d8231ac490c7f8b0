"""Attaches strace to a node, so that chosen system calls fail, are delayed, or kill it.

Needs root; attaches and detaches without the node's help.
"""

import asyncio
import signal
import subprocess
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Final

from quorumbook.chaos.real.cluster_nodes import UnsuitableError
from quorumbook.chaos.real.resources import Resources

_INJECTED: Final = b"(INJECTED)"
_DELAYED: Final = b"(DELAYED)"
_POLL_SECONDS: Final = 0.02
_ATTACH_SECONDS: Final = 5.0
_DETACH_SECONDS: Final = 10.0


class Tracer:
    """One strace process and its output."""

    def __init__(self, process: subprocess.Popen[bytes], output: Path) -> None:
        """Watch `process`, which writes to `output`."""
        self._process = process
        self._output = output

    @property
    def injected(self) -> int:
        """Return how many calls were changed so far."""
        content = self._output.read_bytes() if self._output.exists() else b""
        return content.count(_INJECTED) + content.count(_DELAYED)

    async def await_injection(self, seconds: float) -> bool:
        """Wait until a call was changed; return whether that happened within `seconds`."""
        loop = asyncio.get_running_loop()
        deadline = loop.time() + seconds
        while not self.injected and loop.time() < deadline:  # noqa: ASYNC110 - a file
            await asyncio.sleep(_POLL_SECONDS)
        return bool(self.injected)

    async def attached(self, pid: int) -> None:
        """Return once the node is traced. Raises UnsuitableError if that takes too long."""
        loop = asyncio.get_running_loop()
        deadline = loop.time() + _ATTACH_SECONDS
        while not _is_traced(pid):
            if self._process.poll() is not None or loop.time() > deadline:
                raise UnsuitableError("the node cannot be traced just now")
            await asyncio.sleep(_POLL_SECONDS)

    async def detach(self) -> None:
        """Stop tracing the node."""
        if self._process.poll() is None:
            self._process.send_signal(signal.SIGINT)
        await asyncio.to_thread(self._process.wait, _DETACH_SECONDS)


def late_syncs(seconds: float) -> str:
    """Return the injection for a disk that is slow while the process's event loop still runs.

    A node syncs in a thread once `io_submit` has been slow, and only that thread is held up.
    """
    return f"io_submit:delay_exit=30000 fsync,fdatasync:delay_enter={int(seconds * 1e6)}"


@asynccontextmanager
async def tampering(
    pid: int, injection: str, folder: Path, resources: Resources
) -> AsyncIterator[Tracer]:
    """Change a process' system calls during the block.

    `injection` is as in strace's `-e inject=`. Spaces separate several.
    """
    output = folder / f"strace-{pid}.txt"
    output.unlink(missing_ok=True)
    calls = ",".join(one.partition(":")[0] for one in injection.split())
    words = ["strace", "-f", "-qq", "-p", str(pid), "-o", str(output)]
    words += ["-e", f"trace={calls}", "-e", "signal=none"]
    words += [f"--inject={one}" for one in injection.split()]
    process, ticket = resources.start(f"strace of process {pid}", words)
    tracer = Tracer(process, output)
    try:
        await tracer.attached(pid)
        yield tracer
    finally:
        await tracer.detach()
        resources.remove(ticket)
        output.unlink(missing_ok=True)


def _is_traced(pid: int) -> bool:
    try:
        lines = Path(f"/proc/{pid}/status").read_text().splitlines()
    except OSError:
        return False
    return any(line.startswith("TracerPid:") and line.split()[1] != "0" for line in lines)
