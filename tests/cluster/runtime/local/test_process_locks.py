"""A process is identified by the lock that it holds, never by a PID in a file."""

import fcntl
import os
import shutil
import signal
import socket
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from quorumbook.cluster.runtime.local.process_table import (
    describe,
    listener,
    lock_holder,
    signal_lock_holder,
)
from quorumbook.cluster.runtime.local.side_processes import found, stop_side_processes
from quorumbook.config import Endpoint
from tests.support.waiting import wait_until

pytestmark = pytest.mark.integration

_HOLDER = """
import fcntl, sys
file = open(sys.argv[1], "a")
fcntl.flock(file, fcntl.LOCK_EX)
print("locked", flush=True)
sys.stdin.read()
"""
_HOLDER_WITHOUT_MAIN_THREAD = _HOLDER.replace(
    "sys.stdin.read()",
    "import ctypes, threading\n"
    "threading.Thread(target=sys.stdin.read).start()\n"
    "ctypes.CDLL(None).pthread_exit(0)",
)


@contextmanager
def holder_of(file: Path, program: str = _HOLDER) -> Iterator[subprocess.Popen[str]]:
    """Run a process that has `file` locked."""
    words = [sys.executable, "-c", program, str(file)]
    with subprocess.Popen(
        words, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
    ) as process:
        assert process.stdout is not None
        assert process.stdout.readline() == "locked\n"
        try:
            yield process
        finally:
            process.kill()


@pytest.fixture
def stranger() -> Iterator[subprocess.Popen[bytes]]:
    """Run a process that has nothing to do with any cluster."""
    with subprocess.Popen(["sleep", "600"]) as process:
        yield process
        process.kill()


def test_node_counts_as_running_only_while_its_lock_is_held(tmp_path: Path) -> None:
    file = tmp_path / "node.lock"
    file.write_text("4711\n")
    before = lock_holder(file)
    with file.open() as opened:
        fcntl.flock(opened, fcntl.LOCK_EX)
        during = lock_holder(file)

    assert (before, during, lock_holder(file)) == (None, os.getpid(), None)
    assert lock_holder(tmp_path / "none") is None


def test_process_whose_main_thread_has_ended_is_still_seen(tmp_path: Path) -> None:
    file = tmp_path / "process.lock"
    with holder_of(file, _HOLDER_WITHOUT_MAIN_THREAD) as process:
        file.write_text(f"{process.pid}\n")
        wait_until(lambda: "zombie" in Path(f"/proc/{process.pid}/status").read_text())

        assert signal_lock_holder(file, signal.SIGKILL) == process.pid


@pytest.mark.parametrize("portable", [False, True])
def test_unrelated_process_with_the_pid_in_a_node_lock_file_gets_no_signal(
    tmp_path: Path,
    stranger: subprocess.Popen[bytes],
    monkeypatch: pytest.MonkeyPatch,
    portable: bool,
) -> None:
    """A node in a container writes a PID that means another process on the host.

    The test also runs without `pidfd_open`, which some Python builds lack.
    """
    if portable:
        monkeypatch.delattr(os, "pidfd_open", raising=False)
    file = tmp_path / "node.lock"
    file.write_text(str(stranger.pid))
    with holder_of(file) as node:
        assert lock_holder(file) == node.pid
        assert signal_lock_holder(file, signal.SIGTERM) == node.pid
        assert node.wait() == -signal.SIGTERM

    assert stranger.poll() is None
    assert signal_lock_holder(file, signal.SIGTERM) is None
    assert stranger.poll() is None


def test_unrelated_process_with_the_pid_in_a_settler_lock_file_gets_no_signal(
    tmp_path: Path, stranger: subprocess.Popen[bytes]
) -> None:
    file = tmp_path / "settler-1" / "process.lock"
    file.parent.mkdir()
    file.write_text(str(stranger.pid))
    with holder_of(file) as settler:
        assert found(tmp_path) == {"settler-1": settler.pid}
        assert stop_side_processes(tmp_path) == ["settler-1"]
        assert settler.wait() == -signal.SIGTERM

    assert stranger.poll() is None


_ASKED_WITHIN = """
import signal, sys
from pathlib import Path
from quorumbook.cluster.runtime.local.process_table import UnseenProcessError, signal_lock_holder
try:
    signal_lock_holder(Path(sys.argv[1]), signal.SIGKILL)
except UnseenProcessError as error:
    print(error)
"""


def test_lock_holder_in_another_pid_namespace_gets_no_signal(tmp_path: Path) -> None:
    unshare = shutil.which("unshare")
    inner = [str(unshare), "-rpf", "--kill-child", "--mount-proc"]
    if unshare is None or subprocess.run([*inner, "true"], check=False).returncode:
        pytest.skip("there are no process namespaces here")
    file = tmp_path / "node.lock"
    file.write_text("1")  # Inside the namespace, this is the command itself.
    with holder_of(file) as node:
        words = [*inner, sys.executable, "-c", _ASKED_WITHIN, str(file)]
        result = subprocess.run(words, capture_output=True, text=True, check=True)

        assert "cannot be seen from here" in result.stdout
        assert node.poll() is None


def test_process_listening_on_an_address_is_found_for_ipv4_and_ipv6() -> None:
    places = [(socket.AF_INET, "127.0.0.1")]
    if socket.has_ipv6:
        places.append((socket.AF_INET6, "::1"))
    for family, host in places:
        with socket.create_server((host, 0), family=family) as server:
            end = Endpoint(host, server.getsockname()[1])
            assert listener(end) == os.getpid()
        assert listener(end) is None


def test_process_description_omits_its_arguments(tmp_path: Path) -> None:
    """Command-line arguments may contain secrets."""
    script = tmp_path / "book"
    script.write_text("print(flush=True); input()")
    words = [sys.executable, str(script), "--password", "secret"]
    with subprocess.Popen(words, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        assert process.stdout is not None
        process.stdout.readline()
        assert describe(process.pid) == f"process {process.pid} (book)"
        process.communicate(b"\n")
    assert describe(process.pid) == f"process {process.pid}"
