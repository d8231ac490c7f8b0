"""A signal shuts a command down once, and cleanup completes."""

import subprocess
import sys

import pytest

pytestmark = pytest.mark.slow

SERVED = """
import asyncio, os, signal, uvloop
from {module} import {function}

class Signalled(asyncio.Protocol):
    def data_received(self, data):
        os.kill(os.getpid(), signal.{kind})  # The handler runs before this callback ends.

async def serve():
    loop = asyncio.get_running_loop()
    server = await loop.create_server(Signalled, "127.0.0.1", 0)
    try:
        _, writer = await asyncio.open_connection(*server.sockets[0].getsockname())
        writer.write(b"injection")
        await asyncio.sleep(20)
        print("went on")
    finally:
        await asyncio.sleep(0)
        print("cleaned up")

{function}()
{run}.run(serve())
"""
IMPATIENT = """
import os, signal, time
from quorumbook.chaos.shutdown import exit_on_first_signal

signal.signal(signal.SIGINT, signal.SIG_IGN)  # As in the background of a script.
exit_on_first_signal()
try:
    try:
        os.kill(os.getpid(), signal.{first})
        print("went on")
    finally:
        for _ in range(6):
            os.kill(os.getpid(), signal.SIGINT)
            os.kill(os.getpid(), signal.SIGTERM)
        time.sleep(0.01)
        print("cleaned up")
except KeyboardInterrupt:
    print("ended")
"""
REPORTED = """
import os, signal, time
from quorumbook.chaos.report.run_report import RunReport
from quorumbook.chaos.shutdown import until_shutdown

report = RunReport("a run", "", "", "")
with until_shutdown(report) as ending:
    try:
        os.kill(os.getpid(), signal.{kind})
        time.sleep(20)
    finally:
        print("removed")
print(report.interrupted, ending.code)
"""


def run(program: str) -> subprocess.CompletedProcess[str]:
    """Run a program to its end."""
    return subprocess.run(
        [sys.executable, "-c", program], capture_output=True, text=True, check=False, timeout=60
    )


@pytest.mark.parametrize("loop", ["uvloop", "asyncio"])
@pytest.mark.parametrize(
    ("module", "function", "kind"),
    [
        ("quorumbook.cluster.runtime.local.processes", "end_on_sigterm", "SIGTERM"),
        ("quorumbook.chaos.shutdown", "exit_on_first_signal", "SIGTERM"),
        ("quorumbook.chaos.shutdown", "exit_on_first_signal", "SIGINT"),
    ],
)
def test_signal_during_a_protocol_callback_ends_the_process(
    module: str, function: str, kind: str, loop: str
) -> None:
    """An ordinary exception there would only close one connection."""
    done = run(SERVED.format(module=module, function=function, kind=kind, run=loop))

    assert done.stdout.split("\n")[0] == "cleaned up", done
    assert done.returncode != 0


@pytest.mark.parametrize("first", ["SIGINT", "SIGTERM", "SIGHUP"])
def test_repeated_signals_do_not_interrupt_cleanup(first: str) -> None:
    done = run(IMPATIENT.format(first=first))

    assert done.stdout.split("\n")[:2] == ["cleaned up", "ended"], done


@pytest.mark.parametrize(("kind", "code"), [("SIGINT", 130), ("SIGTERM", 143), ("SIGHUP", 129)])
def test_interrupted_command_reports_its_progress(kind: str, code: int) -> None:
    done = run(REPORTED.format(kind=kind))

    assert done.stdout.split() == ["removed", "True", str(code)], done
