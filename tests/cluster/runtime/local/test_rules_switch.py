"""`upgrade` ends with the switch of the trading rules, and `doctor` asks for it until then."""

import json
import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from types import SimpleNamespace

import pytest
from click.testing import CliRunner, Result

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.cli.commands import upgrade_rules, votes
from quorumbook.cluster.runtime.local.programs import running_program
from quorumbook.cluster.runtime.local.side_processes import running
from quorumbook.cluster.runtime.local.status import poll_status
from quorumbook.cluster.runtime.output.failure import VOTE_COUNTED
from quorumbook.node.domain.entries import NEWEST_RULES
from tests.support.terminal import Terminal, running_cluster
from tests.support.waiting import wait_until

pytestmark = pytest.mark.integration

OLD_RULES = 9
QUESTION = "been restarted with this release?"


@pytest.fixture
def cluster(tmp_path: Path) -> Iterator[Terminal]:
    """Yield a cluster with the rules of 0.9.0."""
    with running_cluster(tmp_path / "cluster", rules=OLD_RULES) as terminal:
        yield terminal


def advice_on_rules(cluster: Terminal) -> list[str]:
    """Return what `doctor` says about the rules, which is always an error."""
    result = cluster.invoke(["doctor", "--data", str(cluster.data), "--json"])
    checks = json.loads(result.stdout)["checks"]
    advice = [check["advice"] for check in checks if check["check"] == "trading rules"]
    assert result.exit_code or not advice
    return advice


def test_rules_are_switched_only_when_every_node_and_program_is_healthy(
    cluster: Terminal, monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster("up", "--history", "--detach")
    cluster("upgrade", "--keep-rules")
    assert "`quorumbook upgrade`" in advice_on_rules(cluster)[0]
    recorder = running(cluster.data / "history")
    assert recorder is not None
    os.kill(recorder, signal.SIGKILL)
    wait_until(lambda: running(cluster.data / "history") is None)
    cluster("node", "stop", "3")

    with monkeypatch.context() as patch:
        patch.setattr(upgrade_rules, "PATIENCE_SECONDS", 0)
        refusal = cluster("upgrade", code=1)

    assert "node 3 does not answer" in refusal
    assert "history is not ready (stopped)" in refusal
    assert cluster("config", "rules")["rules"] == OLD_RULES
    cluster("up", "--detach")
    cluster("upgrade")
    wait_until(lambda: cluster("config", "rules")["rules"] == NEWEST_RULES)
    assert advice_on_rules(cluster) == []


def test_restart_of_all_nodes_keeps_the_rules(cluster: Terminal) -> None:
    cluster("upgrade", "--all")

    assert cluster("config", "rules")["rules"] == OLD_RULES


@contextmanager
def node_as_service(cluster: Terminal) -> Iterator[None]:
    """Run node 3 with the variable by which systemd marks its services."""
    lock_file = cluster.deployment.lock_file(3)
    node = running_program(lock_file)
    assert node is not None
    cluster("node", "stop", "3")
    as_service = ["sh", "-c", 'SYSTEMD_EXEC_PID=$$ exec "$@"', "sh", sys.executable, *node.words]

    with subprocess.Popen(as_service, cwd=node.folder, stdout=subprocess.DEVNULL) as service:
        try:
            wait_until(lambda: poll_status(cluster.deployment)[3] is not None)
            yield
        finally:
            service.terminate()


def answered(cluster: Terminal, answers: str, *words: str) -> Result:
    """Run a command, and type these answers to its questions."""
    return CliRunner().invoke(app, [*words, "--data", str(cluster.data), "--json"], input=answers)


def test_operator_beside_a_service_of_systemd_takes_only_the_last_step(cluster: Terminal) -> None:
    with node_as_service(cluster):
        assert "service of systemd" in cluster("upgrade", "--keep-rules", code=1)

        refused = answered(cluster, "n\n", "upgrade")

        assert (refused.exit_code, QUESTION in refused.stderr) == (1, True)
        assert cluster("config", "rules")["rules"] == OLD_RULES
        assert '"restarted":[]' in "".join(answered(cluster, "y\n", "upgrade").stdout.split())
        wait_until(lambda: cluster("config", "rules")["rules"] == NEWEST_RULES)


def test_joining_operator_is_asked_about_the_other_programs_too(
    cluster: Terminal, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster("up", "--protect", "--detach")
    for name in ("operator-2.key", "operator-3.key"):
        (cluster.data / "keys" / name).rename(tmp_path / name)
    cluster("upgrade", code=VOTE_COUNTED)
    (vote,) = cluster("votes", "list")["votes"]
    join = ("--as", str(tmp_path / "operator-2.key"), "votes", "join", vote["id"])
    # The join asks only in a terminal, and the runner's input is none.
    monkeypatch.setattr(votes, "sys", SimpleNamespace(stdin=SimpleNamespace(isatty=lambda: True)))

    with node_as_service(cluster):
        refused = answered(cluster, "y\nn\n", *join)

        assert (refused.exit_code, QUESTION in refused.stderr) == (1, True)
        assert cluster("config", "rules")["rules"] == OLD_RULES
        cluster(*join, "--yes")
        wait_until(lambda: cluster("config", "rules")["rules"] == NEWEST_RULES)


def test_each_operator_confirms_the_switch_with_their_own_key(
    cluster: Terminal, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster("up", "--protect", "--detach")
    for name in ("operator-2.key", "operator-3.key"):
        (cluster.data / "keys" / name).rename(tmp_path / name)

    for _ in range(2):  # One operator cannot vote twice.
        assert "next operator" in cluster("upgrade", code=VOTE_COUNTED)

    assert advice_on_rules(cluster)
    second = ("--as", str(tmp_path / "operator-2.key"))
    (vote,) = cluster("votes", "list")["votes"]
    with monkeypatch.context() as patch:  # Joining the vote skips none of the checks.
        patch.setattr(upgrade_rules, "PATIENCE_SECONDS", 0)
        cluster("node", "stop", "3")
        refusal = cluster(*second, "votes", "join", vote["id"], "--yes", code=1)
    assert "node 3 does not answer" in refusal
    cluster("up", "--detach")
    cluster(*second, "upgrade")
    wait_until(lambda: cluster("config", "rules")["rules"] == NEWEST_RULES)
