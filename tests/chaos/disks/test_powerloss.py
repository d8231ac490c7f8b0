"""The power-loss check passes on correct data and detects lost data."""

import shutil
import subprocess
import sys
from pathlib import Path

import msgspec
import pytest

from quorumbook.chaos.checkers.finding import DURABLE
from quorumbook.chaos.disks.survivors import inspect_survivors
from quorumbook.chaos.history import Operation
from quorumbook.chaos.history import Outcome as ClientOutcome
from quorumbook.chaos.real.capabilities import VOLUMES, Capabilities
from quorumbook.chaos.report.run_report import from_json
from quorumbook.client.replies import parse_replies
from quorumbook.node.consensus.journal.journal import Journal
from tests.support.node.data_directories import GENESIS, build_log, write_node


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a folder with the data of three nodes that hold the same log."""
    folder = tmp_path_factory.mktemp("cluster")
    log = build_log(60)
    for number in (1, 2, 3):
        write_node(folder / f"node-{number}", log)
    return folder


@pytest.fixture
def nodes(cluster: Path, tmp_path: Path) -> list[Path]:
    """Return copies of the nodes' folders that may be changed."""
    return [shutil.copytree(path, tmp_path / path.name) for path in sorted(cluster.iterdir())]


@pytest.fixture(scope="module")
def history() -> list[Operation]:
    """Return the correct history of the commands in that log."""
    replies = {one[2]: one for one in parse_replies(b"".join(build_log(60).replies)) if one[2]}
    return [
        Operation(1, one.session, sequence, b"", 0, 1, ClientOutcome.OK, one.code, *one[3:6])
        for sequence, one in sorted(replies.items())
    ]


def cut_to(folder: Path, last: int) -> None:
    """Truncate a node's journal after index `last`, as if the rest had not been synced."""
    log = build_log(60)
    shutil.rmtree(folder / "journal")
    journal = Journal(folder / "journal")
    journal.save_vote(1, 1)
    for entry in log.entries[:last]:
        journal.append(*entry)
    journal.sync()
    journal.close()


def test_power_loss_check_passes_when_a_majority_holds_everything(
    nodes: list[Path], history: list[Operation]
) -> None:
    assert inspect_survivors(nodes, GENESIS, history).findings == []
    cut_to(nodes[0], 20)

    found = inspect_survivors(nodes, GENESIS, history)

    assert (found.lost, found.altered, found.refused, found.findings) == (0, 0, 0, [])
    assert found.acknowledged == len(history) > 100


def test_power_loss_check_detects_entries_on_only_a_minority(
    nodes: list[Path], history: list[Operation]
) -> None:
    cut_to(nodes[0], 20)
    cut_to(nodes[1], 20)

    found = inspect_survivors(nodes, GENESIS, history)

    assert found.lost == 0
    assert "1 of 3 nodes hold it" in found.findings[0]


def test_power_loss_check_counts_entries_on_no_disk_as_lost(
    nodes: list[Path], history: list[Operation]
) -> None:
    for node in nodes:
        cut_to(node, 20)

    found = inspect_survivors(nodes, GENESIS, history)

    assert found.lost == sum(one.log_index > 20 for one in history) > 0


def test_power_loss_check_detects_a_reply_that_differs_from_the_log(
    nodes: list[Path], history: list[Operation]
) -> None:
    wrong = history[40]
    changed = msgspec.structs.replace(wrong, filled=wrong.filled + 1)

    found = inspect_survivors(nodes, GENESIS, [*history[:40], changed, *history[41:]])

    assert (found.lost, found.altered) == (0, 1)


def test_power_loss_check_reports_a_damaged_journal(
    nodes: list[Path], history: list[Operation]
) -> None:
    segment = next((nodes[1] / "journal").glob("segment-*"))
    content = bytearray(segment.read_bytes())
    content[100] ^= 1
    segment.write_bytes(content)

    found = inspect_survivors(nodes, GENESIS, history)

    assert found.refused == 1
    assert "node-2 would refuse to start" in found.findings[0]


def test_power_loss_check_takes_a_compacted_prefix_from_another_node(
    nodes: list[Path], history: list[Operation]
) -> None:
    log = build_log(60)
    shutil.rmtree(nodes[2] / "journal")
    journal = Journal(nodes[2] / "journal")
    journal.save_vote(9, 1)
    journal.reset(log.entries[29][1], log.entries[29][2])
    for entry in log.entries[30:]:
        journal.append(*entry)
    journal.sync()
    journal.close()

    assert inspect_survivors(nodes, GENESIS, history).findings == []


@pytest.mark.soak
def test_power_loss_run_detects_a_missing_fdatasync(tmp_path: Path) -> None:
    lacking = Capabilities().missing_reason((VOLUMES,))
    if lacking:
        pytest.skip(f"no disk that can lose its power: {lacking}")
    file = tmp_path / "r.json"
    # One round: nodes that lost entries do not vote, so each round goes on until its time is over.
    words = ["real", "--minutes", "0.5", "--seed", "4", "--rate", "1000", "--json", str(file)]
    words += ["--faults", "power-cut-all", "--times", "3", "--kind", "trial"]
    command = [sys.executable, "-m", "quorumbook.chaos", *words, "--without-fdatasync"]
    done = subprocess.run(command, capture_output=True, text=True, check=False)

    assert done.returncode == 1, done.stdout
    found = {violation.invariant for violation in from_json(file.read_bytes()).violations}
    assert DURABLE in found
