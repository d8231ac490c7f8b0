"""Node status and start failures. A node of another cluster is never taken for ours."""

import json
import shutil
import socket
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest
from click.testing import CliRunner

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.local import processes
from quorumbook.cluster.runtime.local.deployment import (
    Deployment,
    Plan,
    create_deployment,
    open_deployment,
)
from quorumbook.cluster.runtime.local.processes import spawn_node, start_node, stop_all
from quorumbook.cluster.runtime.local.status import (
    fetch_status,
    find_other_processes,
    poll_status,
    why_unserved,
)
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.node.telemetry.http_page import OperatorPage
from quorumbook.node.telemetry.readings import (
    Build,
    ConsensusReading,
    GatewayReading,
    RaftStatus,
    Readings,
    RulesReading,
    SnapshotReading,
    VenueReading,
)
from tests.cluster.runtime.local.test_process_locks import holder_of

pytestmark = pytest.mark.integration


def readings(cluster_id: str, node: int) -> Readings:
    """Return the status of a healthy leader."""
    return Readings(
        Build("0.1.0", "pure"),
        RaftStatus(cluster_id, node, "leader", True, 3, node, 10, 10, 11, "ab" * 32),
        SnapshotReading(),
        VenueReading(1, 2, 3, 4, 5, 600, {}),
        GatewayReading(1, 2, 300, 400, 0, {}),
        ConsensusReading(1, 9, 4096, 1, {}),
        rules=RulesReading(8, 8, {}),
    )


@pytest.fixture
def ours(tmp_path: Path) -> Deployment:
    """Return a cluster of which nothing runs."""
    return create_deployment(tmp_path / "ours", Plan(3, free_base_port(), "dev"))


@pytest.fixture
def answer(ours: Deployment) -> Iterator[list[Readings]]:
    """Serve whatever is put into this list at node 1's HTTP address."""
    reported: list[Readings] = []
    member = ours.member(1)
    page = OperatorPage(member.host, member.http_port, lambda: reported[-1])
    page.start()
    yield reported
    page.stop()


def test_reopened_cluster_has_the_same_id(ours: Deployment) -> None:
    assert open_deployment(ours.root) == ours
    assert len(bytes.fromhex(ours.cluster_id)) == 16


def test_cluster_opens_while_any_genesis_file_is_readable(ours: Deployment) -> None:
    (ours.folder(1) / "genesis.bin").unlink()
    (ours.folder(2) / "genesis.bin").write_bytes(b"torn")
    assert open_deployment(ours.root).cluster_id == ours.cluster_id

    (ours.folder(3) / "genesis.bin").unlink()
    with pytest.raises(DeploymentError, match=r"genesis\.bin"):
        open_deployment(ours.root)


def test_status_from_another_cluster_or_node_number_is_ignored(
    ours: Deployment, answer: list[Readings]
) -> None:
    member = ours.member(1)
    answer.append(readings(ours.cluster_id, 1))
    own, quiet = fetch_status(ours, member), find_other_processes(ours)
    answer.append(readings("ff" * 16, 1))
    foreign, named = poll_status(ours), find_other_processes(ours)
    answer.append(readings(ours.cluster_id, 2))

    assert own is not None
    assert quiet == []
    assert foreign == {1: None, 2: None, 3: None}
    assert named == [f"node 1 of another cluster ({'f' * 12}) answers at {member.http}"]
    assert fetch_status(ours, member) is None
    assert find_other_processes(ours) == [f"node 2 answers at {member.http}, where node 1 should"]


def test_status_fails_when_another_cluster_answers(
    ours: Deployment, answer: list[Readings]
) -> None:
    answer.append(readings("ff" * 16, 1))
    result = CliRunner().invoke(app, ["status", "--data", str(ours.root), "--json"])
    reported = json.loads(result.stdout)

    assert result.exit_code == 1
    assert reported["leader"] == 0
    assert "another cluster" in reported["nodes"][0]["stranger"]
    assert reported["nodes"][1] == {"node": 2, "answers": False}


def test_status_marks_a_recovering_or_leaderless_follower(
    ours: Deployment, answer: list[Readings]
) -> None:
    own = readings(ours.cluster_id, 1)
    lonely = replace(own.standing, role="follower", ready=False, leader=0, recovering=True)
    answer.append(replace(own, standing=lonely))
    status = fetch_status(ours, ours.member(1))
    reasons = why_unserved(ours)
    answer.append(own)
    leading = fetch_status(ours, ours.member(1))

    assert status is not None
    assert leading is not None
    assert (status.words, leading.words) == ("follower, recovering, knows no leader", "leader")
    assert "1 of 3 nodes answer and none leads" in reasons[0]
    assert why_unserved(ours) == []


def test_account_create_makes_no_key_when_another_cluster_answers(
    ours: Deployment, answer: list[Readings]
) -> None:
    answer.append(readings("ff" * 16, 1))
    result = CliRunner().invoke(app, ["account", "create", "alice", "--data", str(ours.root)])

    assert result.exit_code == 1
    assert "another cluster" in result.output
    assert not ours.key_file("alice").exists()


def test_start_error_names_each_address_in_use_and_its_purpose(
    ours: Deployment, answer: list[Readings]
) -> None:
    answer.append(readings("ff" * 16, 1))
    member = ours.member(1)
    with socket.create_server(member.peer), pytest.raises(DeploymentError) as refused:
        start_node(ours, 1)

    text = str(refused.value)
    assert f"its address for peers, {member.peer}, is in use" in text
    assert f"its address for HTTP, {member.http}, is in use" in text
    assert "another cluster" in text
    assert "for clients" not in text


def test_node_start_reports_the_error_of_the_current_run(ours: Deployment) -> None:
    (ours.folder(2) / "log" / "stderr.log").write_text("an older reason\n")
    (ours.folder(2) / "cluster.key").unlink()
    result = CliRunner().invoke(app, ["node", "start", "2", "--data", str(ours.root)])

    assert result.exit_code == 1
    assert "node 2 ended with code 70" in result.output
    assert "cluster.key" in result.output
    assert "an older reason" not in result.output


def test_failed_up_stops_the_nodes_it_started(ours: Deployment) -> None:
    with socket.create_server(ours.member(2).peer), socket.create_server(ours.member(3).peer):
        result = CliRunner().invoke(app, ["up", "--detach", "--data", str(ours.root)])

    assert result.exit_code == 1
    assert "its address for peers" in result.output
    assert [ours.running(number) for number in (1, 2, 3)] == [None] * 3


def test_stop_ends_a_node_that_is_still_starting(ours: Deployment) -> None:
    child = spawn_node(ours, 1)
    stop_all(ours)

    assert child.poll() is not None


def test_missing_node_folder_suggests_recover_and_missing_log_folder_is_harmless(
    ours: Deployment,
) -> None:
    shutil.rmtree(ours.folder(3))
    result = CliRunner().invoke(app, ["node", "start", "3", "--data", str(ours.root)])
    (ours.folder(2) / "log").rmdir()
    try:
        running = start_node(ours, 2)
    finally:
        stop_all(ours)

    assert result.exit_code == 1
    assert "--recover" in result.output
    assert running


def test_starting_node_reports_its_progress(
    ours: Deployment, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    """The progress file of a killed node is ignored."""
    words = ["status", "--data", str(ours.root)]
    (ours.folder(2) / "starting").write_text("reading the snapshot: 45%\n")
    killed = CliRunner().invoke(app, words).output
    ours.lock_file(2).write_text("4711")
    with holder_of(ours.lock_file(2)):
        loading = CliRunner().invoke(app, words).output
    monkeypatch.setattr(processes, "PROGRESS_SECONDS", 0)
    start_node(ours, 1)
    stop_all(ours)

    assert "45%" not in killed
    assert "reading the snapshot: 45%" in loading
    assert "starting for 0 s: node 1" in capsys.readouterr().err
