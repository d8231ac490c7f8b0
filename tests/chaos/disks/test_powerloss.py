"""The power-loss test itself: it passes on the product, and fails where it must."""

import shutil
import subprocess
import sys
from pathlib import Path

import msgspec
import pytest

from quorumbook.chaos.checkers.finding import DURABLE
from quorumbook.chaos.disks.survivors import inspect_survivors
from quorumbook.chaos.history import Operation
from quorumbook.chaos.history import Outcome as Told
from quorumbook.chaos.real.abilities import VOLUMES, Abilities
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
def told() -> list[Operation]:
    """Return what a client was truly told of the commands in that log."""
    replies = {one[2]: one for one in parse_replies(b"".join(build_log(60).replies)) if one[2]}
    return [
        Operation(1, one.session, sequence, b"", 0, 1, Told.OK, one.code, *one[3:6])
        for sequence, one in sorted(replies.items())
    ]


def cut_to(folder: Path, last: int) -> None:
    """Let a node's journal end at index `last`, as if nothing behind it had been synced."""
    log = build_log(60)
    shutil.rmtree(folder / "journal")
    journal = Journal(folder / "journal")
    journal.save_vote(1, 1)
    for entry in log.entries[:last]:
        journal.append(*entry)
    journal.sync()
    journal.close()


def test_survivors_that_hold_everything_are_found_sound(
    nodes: list[Path], told: list[Operation]
) -> None:
    """All nodes whole, or one of three short of the end: the promise is kept."""
    assert inspect_survivors(nodes, GENESIS, told).findings == []
    cut_to(nodes[0], 20)

    found = inspect_survivors(nodes, GENESIS, told)

    assert (found.lost, found.altered, found.refused, found.findings) == (0, 0, 0, [])
    assert found.acknowledged == len(told) > 100


def test_what_only_a_minority_holds_is_found(nodes: list[Path], told: list[Operation]) -> None:
    """Nothing is lost as long as that node lives, and yet the promise is broken."""
    cut_to(nodes[0], 20)
    cut_to(nodes[1], 20)

    found = inspect_survivors(nodes, GENESIS, told)

    assert found.lost == 0
    assert "1 of 3 nodes hold it" in found.findings[0]


def test_what_no_disk_holds_is_counted_as_lost(nodes: list[Path], told: list[Operation]) -> None:
    """Every acknowledgement behind the longest log is lost, none before it."""
    for node in nodes:
        cut_to(node, 20)

    found = inspect_survivors(nodes, GENESIS, told)

    assert found.lost == sum(one.log_index > 20 for one in told) > 0


def test_another_reply_than_was_told_is_found(nodes: list[Path], told: list[Operation]) -> None:
    """The log holds the command, and the client was told something else about it."""
    wrong = told[40]
    changed = msgspec.structs.replace(wrong, filled=wrong.filled + 1)

    found = inspect_survivors(nodes, GENESIS, [*told[:40], changed, *told[41:]])

    assert (found.lost, found.altered) == (0, 1)


def test_a_journal_that_would_be_refused_is_found(nodes: list[Path], told: list[Operation]) -> None:
    """A damaged journal is no crash of the test but a finding that names the node."""
    segment = next((nodes[1] / "journal").glob("segment-*"))
    content = bytearray(segment.read_bytes())
    content[100] ^= 1
    segment.write_bytes(content)

    found = inspect_survivors(nodes, GENESIS, told)

    assert found.refused == 1
    assert "node-2 would refuse to start" in found.findings[0]


def test_a_log_that_was_cut_has_its_beginning_from_another_node(
    nodes: list[Path], told: list[Operation]
) -> None:
    """The newest log may lack what its snapshot covers: a replay starts at the genesis."""
    log = build_log(60)
    shutil.rmtree(nodes[2] / "journal")
    journal = Journal(nodes[2] / "journal")
    journal.save_vote(9, 1)
    journal.reset(log.entries[29][1], log.entries[29][2])
    for entry in log.entries[30:]:
        journal.append(*entry)
    journal.sync()
    journal.close()

    assert inspect_survivors(nodes, GENESIS, told).findings == []


@pytest.mark.slow
@pytest.mark.integration
def test_without_the_fdatasync_acknowledgements_are_lost(tmp_path: Path) -> None:
    """The same run that holds with it finds the loss, and ends with 1."""
    lacking = Abilities().lack((VOLUMES,))
    if lacking:
        pytest.skip(f"no disk that can lose its power: {lacking}")
    file = tmp_path / "r.json"
    # One round: nodes that lost entries do not vote, so each round goes on until its time is over.
    words = ["real", "--minutes", "0.5", "--seed", "4", "--rate", "1000", "--json", str(file)]
    words += ["--faults", "power-cut-all", "--times", "3"]
    command = [sys.executable, "-m", "quorumbook.chaos", *words, "--without-fdatasync"]
    done = subprocess.run(command, capture_output=True, text=True, check=False)

    assert done.returncode == 1, done.stdout
    found = {violation.invariant for violation in from_json(file.read_bytes()).violations}
    assert DURABLE in found
