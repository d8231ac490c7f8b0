"""A start that fails for a passing reason is tried again. Only damage keeps a node down."""

import errno
import os
import signal
import socket
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.local.deployment import Deployment, Plan, create_deployment
from quorumbook.cluster.runtime.local.status import fetch_status
from quorumbook.node import passing_errors
from quorumbook.node.passing_errors import (
    EXIT_TRY_AGAIN,
    WAIT_VARIABLE,
    WaitLimitError,
    is_passing,
    wait_out,
)
from quorumbook.node.storage.data_directory import DataDirectory
from quorumbook.node.storage.errors import DiskFullError, JournalLostError

NOT_HERE = OSError(errno.EADDRNOTAVAIL, "no such address")
UNKNOWN = socket.gaierror(socket.EAI_NONAME, "no such name")


def fail(error: Exception) -> None:
    raise error


@pytest.mark.parametrize(
    "error",
    [NOT_HERE, UNKNOWN, ConnectionRefusedError(), MemoryError(), DiskFullError(Path(), 1, 2)],
)
def test_errors_of_the_network_and_of_resources_pass_also_as_a_cause(error: Exception) -> None:
    outer = RuntimeError("cannot start")
    outer.__cause__ = error

    assert is_passing(error)
    assert is_passing(outer)


@pytest.mark.parametrize(
    "error", [OSError(errno.EIO, "bad disk"), PermissionError(), JournalLostError(Path())]
)
def test_damage_is_raised_at_once(error: Exception) -> None:
    with pytest.raises(type(error)):
        wait_out(lambda: fail(error), pytest.fail)


def test_each_new_reason_is_reported_once_until_the_attempt_succeeds(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(passing_errors, "_PAUSE_SECONDS", 0)
    errors, reasons = [UNKNOWN, UNKNOWN, NOT_HERE, NOT_HERE], list[str]()

    def attempt() -> str:
        if errors:
            raise errors.pop(0)
        return "listening"

    assert wait_out(attempt, reasons.append) == "listening"
    assert reasons == [str(UNKNOWN), str(NOT_HERE)]


@pytest.mark.parametrize("text", ["soon", "-1", "nan"])
def test_invalid_limit_is_refused(monkeypatch: pytest.MonkeyPatch, text: str) -> None:
    monkeypatch.setenv(WAIT_VARIABLE, text)
    with pytest.raises(WaitLimitError, match=WAIT_VARIABLE):
        wait_out(lambda: None, pytest.fail)


@pytest.fixture
def ours(tmp_path: Path) -> Deployment:
    """Return a cluster of which nothing runs."""
    return create_deployment(tmp_path / "ours", Plan(3, free_base_port(), "dev"))


@contextmanager
def first_node(ours: Deployment, **variables: str) -> Iterator[tuple[subprocess.Popen[str], str]]:
    """Start node 1 as a supervisor does; yield its process and its first line of errors."""
    command = [sys.executable, "-m", "quorumbook.node", "--config", str(ours.config_file(1))]
    environment = {**os.environ, **variables}
    with subprocess.Popen(command, stderr=subprocess.PIPE, text=True, env=environment) as node:
        assert node.stderr is not None
        try:
            yield node, node.stderr.readline().strip()
        finally:
            node.kill()


@pytest.mark.integration
def test_node_serves_once_its_port_is_free(ours: Deployment) -> None:
    end = ours.member(1).client
    with socket.create_server(end) as taken, first_node(ours) as (node, line):
        assert line == f"waiting: cannot listen for clients at {end}: Address already in use"
        assert ours.starting(1) == line
        assert fetch_status(ours, ours.member(1)) is None
        taken.close()
        while fetch_status(ours, ours.member(1)) is None:
            assert node.poll() is None
            time.sleep(0.05)


@pytest.mark.integration
def test_waiting_node_stops_on_ctrl_c(ours: Deployment) -> None:
    with socket.create_server(ours.member(1).peer), first_node(ours) as (node, _line):
        node.send_signal(signal.SIGINT)
        assert node.wait() == 0


@pytest.mark.integration
def test_limited_wait_ends_with_the_code_for_another_start(ours: Deployment) -> None:
    end = ours.member(1).http
    with socket.create_server(end), first_node(ours, **{WAIT_VARIABLE: "0"}) as (node, line):
        assert line == f"OSError: cannot listen for HTTP at {end}: Address already in use"
        assert node.wait() == EXIT_TRY_AGAIN


@pytest.mark.integration
def test_folder_that_the_last_process_still_holds_gives_the_code_for_another_start(
    ours: Deployment,
) -> None:
    with DataDirectory(ours.folder(1)).locked(), first_node(ours) as (node, line):
        assert line.startswith("DirectoryLockedError")
        assert node.wait() == EXIT_TRY_AGAIN
