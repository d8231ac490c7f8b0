"""Concurrent commands on one cluster folder, and starts that fail."""

import json
import os
import signal
import socket
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.local.deployment import (
    Plan,
    create_deployment,
    holds_cluster,
    open_deployment,
    open_to_stop,
)
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.config import Endpoint
from tests.support.terminal import Terminal, running_cluster
from tests.support.waiting import PATIENCE_SECONDS, wait_until

pytestmark = pytest.mark.slow

_PROGRAM = (
    "import signal; signal.signal(signal.SIGINT, signal.default_int_handler);"
    "from quorumbook.cluster.cli.app import main; main()"
)


def begin(*words: str) -> subprocess.Popen[str]:
    """Start a command as a shell does, and do not wait for it."""
    return subprocess.Popen(
        [sys.executable, "-c", _PROGRAM, *words],
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
    )


@pytest.fixture
def data(tmp_path: Path) -> Iterator[Path]:
    """Return a folder for a new cluster, and stop that cluster afterwards."""
    yield tmp_path / "new" / "cluster"
    if holds_cluster(tmp_path / "new" / "cluster"):
        stop_all(open_to_stop(tmp_path / "new" / "cluster"))


def test_two_concurrent_first_starts_create_one_cluster(data: Path) -> None:
    words = ("up", "--detach", "--json", "--data", str(data), "--base-port", str(free_base_port()))
    both = [begin(*words), begin(*words)]
    outputs = [one.communicate() for one in both]
    answers = [json.loads(out) for out, _ in outputs]

    assert [one.returncode for one in both] == [0, 0], outputs
    assert sorted(answer["started"] for answer in answers) == [[], [1, 2, 3]]
    assert answers[0]["nodes"] == answers[1]["nodes"]
    assert sum("is changing" in errors for _, errors in outputs) == 1
    deployment = open_deployment(data)
    authorities = {
        (deployment.folder(number) / "tls" / "authorities.pem").read_bytes() for number in (1, 2, 3)
    }
    assert len(authorities) == 1


@pytest.mark.parametrize("chain", ["none", "dev"])
def test_concurrent_new_accounts_all_get_their_deposit(data: Path, chain: str) -> None:
    qb = Terminal(data)
    qb("up", "--detach", "--chain", chain, "--base-port", str(free_base_port()))
    names = ("alice", "bob", "carol")
    started = [
        begin("account", "create", name, "--deposit", "10", "--data", str(data)) for name in names
    ]
    outputs = [one.communicate() for one in started]

    assert [one.returncode for one in started] == [0, 0, 0], outputs
    assert [qb("account", "show", name)["cash_free"] for name in names] == [10_000_000] * 3


def test_up_starts_without_one_damaged_node_but_needs_a_majority(tmp_path: Path) -> None:
    with running_cluster(tmp_path / "cluster") as qb:
        qb("account", "create", "alice", "--deposit", "10")
        qb("down")
        (qb.deployment.folder(3) / "genesis.bin").write_bytes(b"damaged")
        last_line = qb("up", "--detach")
        found = qb("account", "show", "alice")
        again = qb("up", "--detach")
        qb("node", "stop", "2")
        (qb.deployment.folder(2) / "genesis.bin").write_bytes(b"damaged")
        refused = qb("up", "--detach", code=1)
        runs = [qb.deployment.running(number) is not None for number in (1, 2, 3)]

    assert last_line["started"] == [1, 2]
    assert found["cash_free"] == 10_000_000
    assert again["started"] == []
    assert "node 2 ended with code" in refused or "node 3 ended with code" in refused
    assert runs == [True, False, False]


def test_failed_first_start_leaves_no_files(tmp_path: Path, data: Path) -> None:
    """The start fails because a port is in use, and the error names the process that uses it."""
    base = free_base_port()
    with socket.create_server(("127.0.0.1", base + 21)):
        refused = begin("up", "--detach", "--data", str(data), "--base-port", str(base))
        _, errors = refused.communicate()

    assert refused.returncode == 1
    end = Endpoint("127.0.0.1", base + 21)
    assert f"its address for peers, {end}, is in use by process {os.getpid()}" in errors
    assert list(tmp_path.iterdir()) == []


@pytest.mark.parametrize("kind", [signal.SIGINT, signal.SIGTERM])
def test_interrupted_first_start_leaves_no_files(
    tmp_path: Path, data: Path, kind: signal.Signals
) -> None:
    starting = begin("up", "--data", str(data), "--base-port", str(free_base_port()))
    wait_until((data / "node-1" / "log" / "stderr.log").exists)
    starting.send_signal(kind)
    _, errors = starting.communicate(timeout=PATIENCE_SECONDS)

    assert starting.returncode == 1
    assert "Traceback" not in errors
    assert list(tmp_path.iterdir()) == []


def test_two_concurrent_ups_share_the_nodes_and_exit_cleanly_on_sigterm(data: Path) -> None:
    create_deployment(data, Plan(3, free_base_port(), "dev"))
    both = [begin("up", "--data", str(data)) for _ in range(2)]
    for one in both:
        assert one.stdout is not None
        while "leads in term" not in one.stdout.readline():
            assert one.poll() is None
    running = [open_deployment(data).running(number) for number in (1, 2, 3)]
    for one in both:
        one.terminate()
    outputs = [one.communicate(timeout=PATIENCE_SECONDS) for one in both]

    assert None not in running
    assert [one.returncode for one in both] == [0, 0], outputs
    assert [open_deployment(data).running(number) for number in (1, 2, 3)] == [None] * 3


def test_second_concurrent_start_of_a_node_is_refused(data: Path) -> None:
    create_deployment(data, Plan(3, free_base_port(), "dev"))
    both = [begin("node", "start", "2", "--data", str(data)) for _ in range(2)]
    outputs = [one.communicate() for one in both]

    assert sorted(one.returncode for one in both) == [0, 1], outputs
    assert sum("node 2 runs already, as process" in errors for _, errors in outputs) == 1
    assert open_deployment(data).running(2) is not None


def test_cluster_starts_and_stops_despite_an_unreadable_node_config(data: Path) -> None:
    deployment = create_deployment(data, Plan(3, free_base_port(), "dev"))
    deployment.config_file(1).write_text("number = = 1")
    up = begin("up", "--detach", "--json", "--data", str(data))
    out, errors = up.communicate()
    paused = begin("pause", "cancel-only", "--data", str(data))
    _, refused = paused.communicate()
    for number in (2, 3):
        deployment.config_file(number).write_text("number = = 1")
    stop = begin("node", "stop", "2", "--data", str(data))
    _, why = stop.communicate()
    down = begin("down", "--json", "--data", str(data))
    stopped, _ = down.communicate()

    assert up.returncode == 0, errors
    assert json.loads(out)["started"] == [2, 3]
    assert "node-1/node.toml: is not TOML" in errors
    assert paused.returncode == 0, refused
    assert stop.returncode == 0, why
    assert "node-2/node.toml: is not TOML" in why
    assert json.loads(stopped) == {"stopped": [3]}
