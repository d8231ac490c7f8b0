"""Each command works on the machine where it is typed, or names the machine to use."""

import json
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.local.deployment import Plan, create_deployment
from quorumbook.cluster.runtime.local.processes import stop_nodes
from quorumbook.cluster.runtime.local.same_state import await_same_state
from quorumbook.cluster.services.web.settings.processes import find_web, health_of
from tests.support.machines import HOSTS, Machines, files_in
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until
from tests.support.web.web_process import program

pytestmark = pytest.mark.slow

LONG_TITLE = "Will the title of this event be far too long to be its name in the replicated log?"


@pytest.fixture(scope="module")
def running(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Machines]:
    """Return a running cluster with account 1."""
    machines = Machines(tmp_path_factory.mktemp("machines"))
    with machines.running():
        machines.operator("account", "create", "alice", "--deposit", "10")
        yield machines


@pytest.fixture(scope="module", params=[HOSTS, ("127.0.0.1",) * 3], ids=["hosts", "one host"])
def stopped(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Machines:
    """Return the folders of a cluster that has never run."""
    return Machines(tmp_path_factory.mktemp("folders"), request.param)


def refusal(machine: Terminal, command: str) -> str:
    """Return why a command fails, and check that it has left no file behind."""
    before = files_in(machine.data)
    text: str = machine(*command.split("|" if "|" in command else None), code=1)
    assert files_in(machine.data) == before
    return text


def invoke(*words: str | Path, given: str = "") -> tuple[int, str, str]:
    """Run a command with some input; return its code, its output and its errors."""
    result = CliRunner().invoke(app, list(map(str, words)), input=given)
    return result.exit_code, result.stdout, result.stderr


def findings(machine: Terminal, *checks: str) -> list[tuple[str, str]]:
    """Return status and text of some checks of `doctor`."""
    found = json.loads(invoke("doctor", "--data", machine.data, "--json")[1])["checks"]
    return [(one["status"], one["found"]) for one in found if one["check"] in checks]


def transfer(machines: Machines, number: int) -> None:
    """Pipe a node's keys from the operator's machine to its own."""
    keys = invoke("keys", "export", str(number), "--data", machines.operator.data)[1]
    done = invoke("keys", "install", "--data", machines.nodes[number].data, given=keys)
    assert done == (0, f"node {number} has its new keys\n", "")


def contents(folder: Path) -> dict[Path, bytes]:
    """Return all files below a folder."""
    return {file: file.read_bytes() for file in folder.rglob("*") if file.is_file()}


@pytest.mark.parametrize(
    "command",
    [
        *("node stop 1", "node kill 1", "node start 1", "node start 1 --recover", "node logs 1"),
        *("audit show 1", "log info 1", "log verify 1", "log dump 1", "backup create 1 b"),
    ],
)
def test_command_for_a_node_elsewhere_names_its_machine(stopped: Machines, command: str) -> None:
    for machine in (stopped.operator, stopped.nodes[2]):
        assert "run this command on its machine, 127.0.0.1" in refusal(machine, command)


@pytest.mark.parametrize(
    "command", ["verify", "audit verify", "snapshot list", "down", "restart", "upgrade --all"]
)
def test_command_for_all_local_nodes_fails_where_none_is(stopped: Machines, command: str) -> None:
    assert "on a node's machine (node 1 on 127.0.0.1," in refusal(stopped.operator, command)


@pytest.mark.parametrize(
    "command",
    [
        *("keys rotate", "keys rotate --authority announce", "keys issue-certificates"),
        *("keys export 2", "account create bob", "snapshot create"),
    ],
)
def test_command_of_the_operator_says_so_beside_a_node(stopped: Machines, command: str) -> None:
    assert "on the operator's machine" in refusal(stopped.nodes[2], command)


@pytest.mark.parametrize(
    ("command", "advice"),
    [
        ("up --detach", "start each node on its machine"),
        ("web key 1", "--config"),
        ("web login", "--config"),
        ("web revoke --all", "--config"),
        ("web terms", "--config"),
        ("web describe event 1 --category Weather", "QUORUMBOOK_HISTORY"),
        (f"event|create|{LONG_TITLE}|--independent", "QUORUMBOOK_HISTORY"),
        ("history trades 1", "QUORUMBOOK_HISTORY"),
    ],
)
def test_command_creates_no_database_key_or_node_by_accident(
    stopped: Machines, command: str, advice: str
) -> None:
    for machine in (stopped.operator, stopped.nodes[2]):
        assert advice in refusal(machine, command)


def test_web_key_creates_nothing_in_a_local_cluster_without_a_web_process(tmp_path: Path) -> None:
    cluster = Terminal(
        create_deployment(tmp_path / "cluster", Plan(3, free_base_port(), "dev")).root
    )

    assert "`quorumbook up --web`" in refusal(cluster, "web key 1")


def test_missing_folder_in_a_cluster_on_one_machine_is_lost_not_elsewhere(tmp_path: Path) -> None:
    deployment = create_deployment(tmp_path / "cluster", Plan(3, free_base_port(), "dev"))
    for number in (2, 3):
        shutil.rmtree(deployment.folder(number))

    assert not deployment.members_elsewhere()
    assert list(deployment.unreadable()) == [2, 3]


def test_next_step_of_a_rotation_waits_for_every_export(tmp_path: Path) -> None:
    machines = Machines(tmp_path)
    assert machines.operator("keys", "rotate", "--authority", "announce")["waiting"] == [1, 2, 3]
    transfer(machines, 1)
    transfer(machines, 3)

    assert "keys export 2 " in refusal(machines.operator, "keys rotate --authority switch")
    transfer(machines, 2)
    assert "`switch` comes first" in refusal(machines.operator, "keys rotate --authority drop")


def test_node_that_missed_all_steps_of_a_rotation_gets_the_new_keys(tmp_path: Path) -> None:
    machines = Machines(tmp_path)
    folders = [machines.nodes[number].data / f"node-{number}" for number in (1, 3)]
    old = (folders[0] / "cluster.key").read_bytes()
    for step in ("announce", "switch", "drop"):
        machines.operator("keys", "rotate", "--authority", step)
        transfer(machines, 1)
        transfer(machines, 2)
        machines.operator("keys", "export", "3")
    transfer(machines, 3)

    for name in ("cluster.key", "tls/authorities.pem"):
        assert (folders[0] / name).read_bytes() == (folders[1] / name).read_bytes() != old


def test_wrong_keys_are_not_installed(stopped: Machines, tmp_path: Path) -> None:
    right, other = (
        invoke("keys", "export", number, "--data", stopped.operator.data)[1] for number in "21"
    )
    stranger = Machines(tmp_path).operator.data
    before = contents(stopped.nodes[2].data)
    cases = {
        "": "not the output",
        right[:-40]: "not the output",
        right.replace("BEGIN PRIVATE", "BEGIN"): "not the output",
        other: "node 1 has no data",
        invoke("keys", "export", "2", "--data", stranger)[1]: "another cluster",
    }
    for given, reason in cases.items():
        code, _, errors = invoke("keys", "install", "--data", stopped.nodes[2].data, given=given)
        assert code == 1
        assert reason in errors

    assert contents(stopped.nodes[2].data) == before


def test_doctor_checks_what_belongs_on_each_machine(running: Machines) -> None:
    checks = ("settings", "keys", "keys here", "owners", "nodes", "protection")
    for machine in (running.operator, running.nodes[2]):
        assert [status for status, _ in findings(machine, *checks)] == ["ok"] * 5


def test_doctor_finds_keys_on_the_wrong_machine(running: Machines, tmp_path: Path) -> None:
    operator = Terminal(shutil.copytree(running.operator.data, tmp_path / "operator"))
    shutil.copy(running.nodes[1].data / "node-1/tls/peers.pem", operator.data / "node-1/tls")
    ((status, found),) = findings(operator, "keys here")
    assert (status, "private TLS keys" in found) == ("warning", True)

    shutil.copy(running.nodes[1].data / "node-1/cluster.key", operator.data / "node-1")
    ((status, found),) = findings(operator, "keys here")
    assert (status, "runs beside operator.key" in found) == ("warning", True)


@pytest.mark.parametrize("command", ["verify", "audit verify", "snapshot list"])
def test_check_beside_a_node_passes_and_names_what_it_left_out(
    running: Machines, command: str
) -> None:
    code, text, errors = invoke(*command.split(), "--data", running.nodes[2].data)

    assert code == 0, text
    assert "agree" not in text
    assert "on other machines: node 1 on 127.0.0.1, node 3 on 127.0.0.3" in errors


@pytest.mark.parametrize("subject", ["venue", "account 1"])
def test_stopper_stops_trading_and_only_the_operator_lifts(running: Machines, subject: str) -> None:
    running.nodes[2]("risk", "stop", *subject.split())
    for command in (f"risk lift {subject}", "account list"):
        assert "on the operator's machine" in running.nodes[2](*command.split(), code=1)
    assert "account's number" in running.nodes[2]("risk", "stop", "account", "alice", code=1)
    key = running.operator.data / "operator.key"
    lifted = invoke("--as", key, "risk", "lift", *subject.split(), "--data", running.nodes[2].data)

    assert lifted[0] == 0


def test_web_commands_use_the_settings_of_a_deployed_process(
    running: Machines, tmp_path: Path
) -> None:
    folder, nowhere = tmp_path / "web-1", tmp_path / "nowhere"
    folder.mkdir()
    running.operator("keys", "init", "web")
    running.operator("keys", "grant", "web", "broker")
    (running.operator.data / "keys" / "web.key").rename(folder / "broker.key")
    shutil.copy(running.operator.data / "authority" / "authorities.pem", folder)
    nodes = [str(member.client) for member in running.operator.deployment.members]
    url = f"http://127.0.0.1:{running.base_port + 100}"
    (file := folder / "web.toml").write_text(
        f'nodes = {json.dumps(nodes)}\nauthorities = "authorities.pem"\nkey = "broker.key"\n'
        f'server_key = "server.key"\ndatabase = "web.db"\nlisten = "{url[7:]}"\n'
    )

    def web(*words: str, code: int = 0) -> Any:
        return Terminal(nowhere)("web", *words, "--config", str(file), code=code)

    assert "start the web process once" in refusal(Terminal(tmp_path), "web key 1")
    words = [sys.executable, "-m", "quorumbook.cluster", "web", "run", "--config", str(file)]
    with subprocess.Popen(words, stdout=subprocess.DEVNULL) as process:
        try:
            wait_until(lambda: health_of(tmp_path, find_web(tmp_path)[0]) != "no answer", 120)
            made = web("key", "1")
            bot = program(url, made["id"], made["secret"])
            wait_until(lambda: bot("GET", "/v1/balances").status == 200)
            assert web("login")["url"].startswith(f"{url}/operator#")
            assert [one["id"] for one in web("keys", "1")["keys"]] == [made["id"]]
            assert "no account 7" in web("key", "7", code=1)
            assert Terminal(tmp_path)("web", "revoke", "--account", "1")["keys"] == 1
            wait_until(lambda: bot("GET", "/v1/balances").status == 401)
        finally:
            process.kill()

    assert not nowhere.exists()


def test_rotation_leaves_no_key_of_a_node_with_the_operator(running: Machines) -> None:
    """A node that restarts with its new keys must connect to those that are one step behind."""
    for step, number in (("announce", 1), ("switch", 2), ("drop", 3)):
        running.operator("keys", "rotate", "--authority", step)
        transfer(running, number)
        if step != "announce":
            stop_nodes(running.nodes[number].deployment, [number])
            started = invoke("node", "start", str(number), "--data", running.nodes[number].data)
            assert f"systemctl start quorumbook-node@{number}" in started[2]
            await_same_state(running.operator.deployment, running.nodes)
        for other in running.nodes.keys() - {number}:
            transfer(running, other)
    running.operator("keys", "rotate")
    running.operator("keys", "issue-certificates")
    files = contents(running.operator.data)

    assert [file.name for file in files if b"PRIVATE KEY" in files[file]] == ["authority.pem"]
    assert running.operator("account", "show", "alice")["account"] == 1
