"""The members of clusters of real processes change, on one machine and on several."""

import json
import shutil
import signal
import subprocess
import sys
import urllib.request
from contextlib import ExitStack
from pathlib import Path

import pytest

from quorumbook.client import Client, SyncClient
from quorumbook.cluster.operations.deploy.programs import OTHER_FOLDERS
from quorumbook.cluster.operations.members.changing import MemberChanges
from quorumbook.cluster.operations.members.wishes import Place, Wish
from quorumbook.cluster.runtime.local.deployment import Plan, create_deployment, open_to_stop
from quorumbook.cluster.runtime.local.processes import signal_node, stop_all
from quorumbook.cluster.runtime.local.side_processes import found
from quorumbook.cluster.services.settlement.bound_vault import await_settled
from quorumbook.node.membership.requests import Change
from tests.support.node.members import QUICK_CATCH_UP, documented, roomy_base_port
from tests.support.terminal import Terminal, running_cluster
from tests.support.waiting import wait_until

COMMAND = str(Path(sys.executable).with_name("quorumbook"))
_NOT_PUBLIC = shutil.ignore_patterns("cluster.key", "journal", "peers.pem", "clients.pem")


def voters(cluster: Terminal) -> list[int]:
    """Return the voters that the leader reports."""
    return [
        one["node"] for one in cluster("members", "list")["members"] if one["role"] != "learner"
    ]


@pytest.mark.slow
def test_documented_commands_go_from_three_nodes_to_five_and_back(tmp_path: Path) -> None:
    with running_cluster(tmp_path / "data", QUICK_CATCH_UP, base_port=roomy_base_port()) as cluster:
        cluster("account", "create", "alice", "--deposit", "10")

        for line in documented("members"):
            cluster(*line.split()[1:])

        assert voters(cluster) == [2, 4, 5]
        assert [one["node"] for one in cluster("status")["nodes"]] == [2, 4, 5]
        assert cluster("account", "show", "alice")["cash_free"] == 10_000_000
        assert cluster("audit", "verify")["sound"]
        assert sorted(cluster("down")["stopped"]) == [2, 4, 5]
        assert cluster("verify")["ok"]


@pytest.mark.soak
def test_change_is_repeated_after_the_death_of_the_command_and_the_leader(tmp_path: Path) -> None:
    with running_cluster(tmp_path / "data", QUICK_CATCH_UP, base_port=roomy_base_port()) as cluster:
        leader = cluster("status")["leader"]
        wish = Wish(Change.REPLACE, (leader,), Place("127.0.0.1"))
        MemberChanges(cluster.deployment, print).request(wish)  # No folder is made.
        signal_node(cluster.deployment, leader, signal.SIGKILL)

        assert cluster("members", "replace", str(leader))["node"] == 4
        assert voters(cluster) == sorted({1, 2, 3, 4} - {leader})


@pytest.mark.soak
def test_cancelled_change_and_moved_nodes_survive_new_keys_and_a_restart(tmp_path: Path) -> None:
    with running_cluster(tmp_path / "data", QUICK_CATCH_UP, base_port=roomy_base_port()) as cluster:
        MemberChanges(cluster.deployment, print).request(
            Wish(Change.REPLACE, (3,), Place("127.0.0.1"))
        )
        # During an election, no node knows the others' states.
        wait_until(
            lambda: "has not connected yet" in cluster("members", "list")["members"][3]["state"]
        )
        assert not cluster("members", "cancel")["changing"]
        cluster("members", "replace", "3")
        cluster("leader", "transfer", "1")
        base = cluster.deployment.base_port
        for number, port in ((1, base + 80), (5, base + 90)):
            cluster("members", "move", str(number), f"127.0.0.1:{port}")
        for step in ("announce", "switch", "drop"):
            cluster("keys", "rotate", "--authority", step)
        cluster("members", "replace", "2")
        cluster("restart")
        cluster("down")
        cluster("up", "--detach")

        ports = [member.client_port - base for member in cluster.deployment.members]
        assert (voters(cluster), ports) == ([1, 5, 6], [80, 90, 60])
        assert [one["node"] for one in cluster("top", "--every", "0.2")["nodes"]] == [1, 5, 6]
        assert cluster("snapshot", "create")
        assert cluster("config", "rules")["newest"].keys() == {"1", "5", "6"}


@pytest.mark.soak
def test_side_programs_follow_when_every_node_is_replaced(tmp_path: Path) -> None:
    cluster = Terminal(tmp_path / "data")
    deployment = create_deployment(cluster.data, Plan(3, roomy_base_port(), "dev", client_tls=True))
    with deployment.config_file(1).open("a") as one, deployment.config_file(2).open("a") as two:
        one.write(QUICK_CATCH_UP)
        two.write(QUICK_CATCH_UP)

    def markets() -> int:
        with urllib.request.urlopen(f"{url}/v1/markets") as answer:  # noqa: S310 - our own process
            return json.dumps(json.load(answer)).count("Rain")

    try:
        url = cluster("up", "--detach", "--chain", "dev", "--web")["web"][0]["url"]
        before = found(cluster.data, OTHER_FOLDERS)
        for number in "123":
            cluster("members", "replace", number)
        cluster("account", "create", "alice", "--deposit", "10")
        await_settled(cluster.data)
        cluster("event", "create", "Weather", "--independent")
        cluster("market", "create", "1", "Rain")
        cluster("market", "open", "1")

        wait_until(lambda: markets() > 0)
        wait_until(lambda: "10" in str(cluster("history", "statement", "alice")))
        assert found(cluster.data, OTHER_FOLDERS) == before
        cluster("down")
        assert cluster("up", "--detach")["started"] == [4, 5, 6]
        assert sorted(found(cluster.data)) == ["chain", "settler-1", "settler-2", "settler-3"]
        cluster("account", "create", "bob", "--deposit", "10")
        wait_until(lambda: markets() > 0)
    finally:
        stop_all(open_to_stop(cluster.data))


@pytest.mark.soak
def test_documented_commands_replace_a_lost_machine(tmp_path: Path) -> None:
    """Each machine is a folder and a loopback address. `node start` stands for systemd."""
    operator = Terminal(tmp_path / "operator")
    machines = {number: Terminal(tmp_path / f"machine-{number}") for number in (1, 2, 3, 4)}
    hosts = tuple(f"127.0.0.{number}" for number in (1, 2, 3))
    plan = Plan(3, roomy_base_port(), "dev", client_tls=True, hosts=hosts)
    deployment = create_deployment(operator.data, plan)
    with ExitStack() as ending:
        for number in (1, 2, 3):
            with deployment.config_file(number).open("a") as file:
                file.write(QUICK_CATCH_UP)
            machines[number].data.mkdir()
            subprocess.run(
                ["cp", "-a", deployment.folder(number), machines[number].data], check=True
            )
            machines[number]("node", "start", str(number))
            ending.callback(stop_all, machines[number].deployment)
        operator("account", "create", "alice", "--deposit", "10")
        machines[3]("node", "kill", "3")
        ending.callback(lambda: machines[4].data.exists() and machines[4]("down"))

        for line in documented("machines"):
            local = (
                line.replace("node-4.json", str(tmp_path / "node-4.json"))
                .replace("10.0.0.4", "127.0.0.4")
                .replace(
                    "systemctl enable --now quorumbook-node@4", "quorumbook node start 4 --data D"
                )
                .replace("--data /var/lib/quorumbook", "--data D")
                .replace("--data D", f"--data {machines[4].data}")
                .replace("quorumbook ", f"{COMMAND} ")
            )
            variables = {"QUORUMBOOK_DATA": str(operator.data)}
            subprocess.run(["/bin/sh", "-c", local], env=variables, check=True, timeout=120)

        assert voters(operator) == [1, 2, 4]
        assert not (operator.data / "node-4" / "tls" / "peers.pem").exists()
        assert "has run already" in operator("members", "export", "4", code=1)
        assert [one["node"] for one in machines[1]("status")["nodes"]] == [1, 2, 4]
        operator("leader", "transfer", "4")
        assert str(operator.deployment.member(4).client) in _updated_settings(operator, tmp_path)
        with SyncClient(lambda: Client.local(operator.data, "alice")) as alice:
            assert alice.queries.account() is not None
        assert "removed" in _start_until_refused(machines[3])


def _updated_settings(operator: Terminal, folder: Path) -> str:
    """Return the settings of a web machine that knows only the lost node, after `members list`."""
    web = Terminal(folder / "web")
    shutil.copytree(operator.data / "node-3", web.data / "node-3", ignore=_NOT_PUBLIC)
    (web.data / "web-1").mkdir()
    operator("keys", "init", "broker")
    operator("keys", "grant", "broker", "broker")
    shutil.copy(operator.deployment.key_file("broker"), web.data / "web-1")
    settings = web.data / "web-1" / "web.toml"
    settings.write_text(f'nodes = ["{web.deployment.member(3).client}"]\n')
    web("members", "list", "--node", str(operator.deployment.member(4).client))
    assert web.deployment.voters == [1, 2, 4]
    return settings.read_text()


def _start_until_refused(machine: Terminal) -> str:
    """Start node 3, which is then told of its removal; return why it does not start again."""
    subprocess.run([COMMAND, "node", "start", "3", "--data", machine.data], check=False)
    wait_until(lambda: machine.deployment.running(3) is None)
    refusal: str = machine("node", "start", "3", code=1)
    return refusal
