"""A node's machine among real nodes: its turn, revoked operators, and an old node that ends."""

import shutil
import threading
import time
from collections.abc import Iterator
from contextlib import ExitStack
from http.server import BaseHTTPRequestHandler, HTTPServer
from itertools import pairwise
from pathlib import Path

import pytest

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.operations.public_file.exchange_file import parse_exchange
from quorumbook.cluster.operations.releases.services import settler_address
from quorumbook.cluster.operations.releases.turns import OPEN_SECONDS, TURN_SECONDS, Turns
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.processes import start_node, stop_nodes
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.config import Member
from tests.cluster.operations.machines.example_file import EXAMPLE, PUBLIC
from tests.cluster.operations.releases.server import Server
from tests.support.terminal import Terminal, running_cluster

NODE = "quorumbook-node@1"


class ReadySettler(BaseHTTPRequestHandler):
    """Answers a settler's health check."""

    def do_GET(self) -> None:
        self.send_response_only(200)
        self.end_headers()


@pytest.fixture(scope="module")
def machine(
    tmp_path_factory: pytest.TempPathFactory, archives: dict[str, bytes]
) -> Iterator[Server]:
    root = tmp_path_factory.mktemp("machine")
    with running_cluster(root / "var/lib/quorumbook") as terminal, ExitStack() as ending:
        terminal("keys", "init", "stopper")
        terminal("keys", "grant", "stopper", "stopper")
        terminal("keys", "grant", PUBLIC[1], "operator")
        terminal("keys", "revoke", PUBLIC[1])
        for number in (2, 3):
            address = settler_address(terminal.deployment, number)
            settler = ending.enter_context(HTTPServer((address.host, address.port), ReadySettler))
            threading.Thread(target=settler.serve_forever).start()
            ending.callback(settler.shutdown)
        server = Server(root, terminal.deployment, archives)
        server.running[NODE] = "1"
        yield server


@pytest.mark.slow
def test_revoked_operator_does_not_count(machine: Server) -> None:
    with pytest.raises(DeploymentError, match=r"signed by first$"):
        machine.command().forward(machine.signed("2", 0, 1))


@pytest.mark.slow
def test_node_waits_for_the_others_and_keeps_a_release_that_runs(machine: Server) -> None:
    cluster, comes_back = machine.deployment, machine.time + 60
    stop_nodes(cluster, [2])

    def act(verb: str) -> None:
        if verb == "stop":
            assert machine.time > comes_back
            stop_nodes(cluster, [1])
        elif verb == "start" and machine.version not in machine.broken:
            start_node(cluster, 1)
        elif verb == "sleep" and machine.time > comes_back:
            time.sleep(0.1)
            if cluster.running(2) is None:
                start_node(cluster, 2)

    machine.on_call = act
    machine.command().forward(release := machine.signed("2"))
    assert any(line.startswith("waiting: node 2 does not answer") for line in machine.output)
    machine.broken = {"1"}
    with pytest.raises(DeploymentError, match="the new one stays"):
        machine.command().back(release)
    assert machine.running[NODE] == "2"
    assert not machine.unready([NODE])


def test_turns_of_machines_are_far_apart(tmp_path: Path) -> None:
    file = parse_exchange(EXAMPLE.replace('"192.0.2.4"', '"192.0.2.4", "192.0.2.12"'), "x")
    members = tuple(Member(n, host, 1, 2, 3) for n, host in enumerate(file.hosts.nodes, 1))
    machines = [
        Turns(Deployment(tmp_path, members, ""), file, [f"quorumbook-{one}" for one in units])
        for units in (["node@1"], ["node@2", "web@2"], ["node@3"], ["web@1"])
    ]
    opened = [(now, one) for now in range(99) for one in machines if one.open_turn(now) is not None]
    assert {one for _, one in opened} == set(machines)
    for (early, first), (late, second) in pairwise(opened):
        assert first is second or late - early > TURN_SECONDS - OPEN_SECONDS


@pytest.mark.integration
def test_ok_to_stop_refuses_another_machines_node(tmp_path: Path) -> None:
    terminal = Terminal(tmp_path / "exchange")
    hosts = (f"--host=127.0.0.{number}" for number in (11, 12, 13))
    terminal("create", *hosts, f"--base-port={free_base_port()}")
    shutil.copytree(terminal.data / "node-2", tmp_path / "second/node-2")
    for name in ("cluster.key", "journal"):  # The operator keeps only what describes the nodes.
        for number in (1, 2, 3):
            (terminal.data / f"node-{number}" / name).rename(tmp_path / f"{name}-{number}")

    def refusal(data: Path, *number: str) -> str:
        result = terminal.invoke(["node", "ok-to-stop", *number, "--timeout=1", f"--data={data}"])
        assert result.exit_code == 1
        return " ".join(result.output.split())

    second = tmp_path / "second"
    assert "node 1 is on 127.0.0.11, and this machine has node 2" in refusal(second, "1")
    assert "do not stop node 2: no node leads" in refusal(second)
    assert "do not stop node 1: no node leads" in refusal(terminal.data, "1")
    assert "this machine has no node" in refusal(terminal.data)
