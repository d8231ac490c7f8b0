"""A node leaks with Python before 3.14.5, so nothing starts one with it, or stops one for it."""

import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.launch.waiting import FixedTextError
from quorumbook.cluster.releases.readable import require_readable
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.node import python_version
from quorumbook.node.__main__ import main
from tests.support.terminal import Terminal, running_cluster

pytestmark = pytest.mark.integration
REFUSAL = "needs Python 3.14.5 or later"


class Early:
    """The module `sys` of Python 3.14.4."""

    version_info = (3, 14, 4, *sys.version_info[3:])


@pytest.fixture(scope="module")
def terminal(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Terminal]:
    with running_cluster(tmp_path_factory.mktemp("early") / "cluster") as found:
        yield found


@pytest.fixture(autouse=True)
def _early_python(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(python_version, "sys", Early)


@pytest.mark.parametrize("command", ["upgrade", "restart"])
def test_no_node_is_stopped_for_it(terminal: Terminal, command: str) -> None:
    deployment = terminal.deployment
    before = [deployment.running(number) for number in (1, 2, 3)]

    assert REFUSAL in terminal(command, code=1)
    assert [deployment.running(number) for number in (1, 2, 3)] == before


def test_up_refuses_it_and_leaves_no_cluster(tmp_path: Path) -> None:
    assert REFUSAL in Terminal(tmp_path / "new")("up", "--detach", code=1)
    assert not list(tmp_path.glob("new/node-*"))


def test_signed_upgrade_and_a_bare_node_refuse_it(
    terminal: Terminal, capsys: pytest.CaptureFixture[str]
) -> None:
    with pytest.raises(DeploymentError, match=REFUSAL):
        require_readable(terminal.deployment.root)
    assert main(["--config", str(terminal.deployment.config_file(1))]) == 2
    assert REFUSAL in capsys.readouterr().err


def test_launch_refuses_it_only_on_a_server_with_a_node(tmp_path: Path) -> None:
    Machine(tmp_path).check("127.0.0.1", ["web@1"])
    with pytest.raises(FixedTextError, match=REFUSAL):
        Machine(tmp_path).check("127.0.0.1", ["node@1", "settler@1"])
