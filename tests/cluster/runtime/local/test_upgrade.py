"""A running cluster is upgraded to another installation, and rolled back, without loss."""

import json
import re
import signal
import subprocess
import venv
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.operations.deploy.upgrading import Upgrade
from quorumbook.cluster.runtime.local.deployment import Plan, create_deployment
from quorumbook.cluster.runtime.local.processes import signal_node, stop_nodes
from quorumbook.cluster.runtime.local.programs import Program, running_program
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.node.domain.entries import NEWEST_RULES
from tests.support.installations import install
from tests.support.paths import ROOT
from tests.support.terminal import Terminal

pytestmark = pytest.mark.slow

_BLOCK = re.compile(r"<!-- upgrade: a test executes this block -->\n```\n(.*?)```", re.DOTALL)
_INSTALLED = "/opt/quorumbook-2"


class Old(Terminal):
    """A cluster that an installation of its own has started."""

    def __init__(self, data: Path, commands: Path) -> None:
        super().__init__(data)
        self.place = str(commands.parent)
        self._command = commands / "quorumbook"

    def run(self, *words: str) -> None:
        """Run a command of the old installation."""
        subprocess.run([self._command, *words, "--data", self.data], check=True)

    def places(self) -> set[str]:
        """Return which installations run now."""
        files = [self.deployment.lock_file(number) for number in (1, 2, 3)]
        running = [running_program(file) for file in (*files, self.data / "history/process.lock")]
        return {one.program.place if one else "stopped" for one in running}


@pytest.fixture(scope="module")
def old(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Old]:
    """Return a running cluster with a recorder, which has some money."""
    folder = tmp_path_factory.mktemp("upgrade")
    cluster = Old(folder / "data", install(folder / "old"))
    try:
        create_deployment(cluster.data, Plan(3, free_base_port(), "default", rules=9))
        cluster.run("up", "--detach", "--history")
        cluster("account", "create", "alice", "--deposit", "100")
        yield cluster
    finally:
        cluster("down")


@pytest.mark.integration
def test_node_is_rolled_back_when_the_new_version_does_not_start(old: Old, tmp_path: Path) -> None:
    venv.create(tmp_path / "broken", with_pip=False)
    broken = Program(str(tmp_path / "broken" / "bin" / "python"))

    with pytest.raises(DeploymentError, match=r"No module named.*runs .*old again"):
        Upgrade(old.deployment, print).forward(broken, NEWEST_RULES)

    assert old.places() == {old.place}
    checked = old("upgrade", "--check")
    assert checked["leader"]
    assert {node["environment"] for node in checked["nodes"]} == {old.place}


def test_restart_keeps_the_version_of_each_process(old: Old) -> None:
    before = old("status")
    processes = {number: old.deployment.running(number) for number in (1, 2, 3)}

    restarted = old("restart")["restarted"]

    assert sorted(restarted) == ["history", "node-1", "node-2", "node-3"]
    assert all(old.deployment.running(number) != one for number, one in processes.items())
    assert old.places() == {old.place}
    assert old("status")["nodes"][0]["term"] > before["nodes"][0]["term"]


def test_upgrade_stops_when_another_node_dies(old: Old, tmp_path: Path) -> None:
    """With one node dead, restarting another would lose the majority."""
    new = install(tmp_path / "new")
    with _upgrading(new, old.data) as (upgrade, number):
        lost = number % 3 + 1
        signal_node(old.deployment, lost, signal.SIGKILL)
        _, output = upgrade.communicate()

    assert upgrade.returncode == 1
    assert "Start it" in output
    old.run("node", "start", str(lost))
    assert f"node-{number}" in old("upgrade", "--back")["restarted"]
    assert old.places() == {old.place}


def test_killed_upgrade_is_rolled_back_with_the_back_option(old: Old, tmp_path: Path) -> None:
    with _upgrading(install(tmp_path / "new"), old.data) as (upgrade, number):
        upgrade.kill()
    stop_nodes(old.deployment, [number])  # In case the command has not stopped it yet.

    assert "stopped" in old.places()
    assert old("upgrade", "--back")["restarted"] == [f"node-{number}"]
    assert old.places() == {old.place}
    assert "no upgrade" in old("upgrade", "--back", code=1)


@contextmanager
def _upgrading(commands: Path, data: Path) -> Iterator[tuple[subprocess.Popen[str], int]]:
    """Start an upgrade; yield its process and the first node's number once it stops that node."""
    with subprocess.Popen(
        [commands / "quorumbook", "upgrade", "--data", data], stderr=subprocess.PIPE, text=True
    ) as upgrade:
        assert upgrade.stderr is not None
        line = upgrade.stderr.readline()
        found = re.match(r"node (\d): stopping", line)
        assert found, line
        yield upgrade, int(found[1])


def test_documented_commands_upgrade_a_cluster(old: Old, tmp_path: Path) -> None:
    new = install(tmp_path / "new")
    block = _BLOCK.search((ROOT / "docs" / "operate" / "up.md").read_text())
    assert block is not None
    lines = block[1].replace(_INSTALLED, str(new.parent)).splitlines()

    output = []
    for line in lines[2:]:  # `tests.packaging` installs the project.
        words = [*line.partition("#")[0].split(), "--data", old.data, "--json"]
        done = subprocess.run(words, capture_output=True, text=True, check=True)
        output.append(json.loads(done.stdout))

    assert sorted(output[0]["restarted"]) == ["history", "node-1", "node-2", "node-3"]
    assert old.places() == {str(new.parent)}
    assert output[-1]["rules"] == NEWEST_RULES
    with pytest.raises(DeploymentError, match=f"rules {NEWEST_RULES} apply"):
        Upgrade(old.deployment, print).forward(Program.own(), NEWEST_RULES - 1)
    assert old("account", "show", "alice")["cash_free"] == 100_000_000
    assert old("verify")["ok"]
