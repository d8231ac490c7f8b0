"""`doctor` asks for signed commands, five nodes, and a safe that knows of both."""

from pathlib import Path
from typing import Final

import pytest

from quorumbook.cluster.operations.monitoring.signing_checks import Signing, check_signing
from quorumbook.cluster.runtime.local.status import (
    Build,
    Checkpoint,
    NodeStatus,
    Rules,
    Setup,
    Venue,
)
from quorumbook.node.confirmation.replica_keys import FILE, encode_replica_keys

KEYS: Final = [bytes([number]) * 32 for number in range(1, 7)]
SIGNED: Final = Signing(is_required=True, replicas=KEYS[:5], voters=5, statuses=())
UNSIGNED: Final = SIGNED._replace(is_required=False)


@pytest.fixture
def root(tmp_path: Path) -> Path:
    (tmp_path / "operator.key").touch()
    (tmp_path / FILE).write_bytes(encode_replica_keys(KEYS[:5]))
    return tmp_path


def problems(root: Path, found: Signing, *, has_real_money: bool = True) -> list[str]:
    findings = check_signing(root, found, has_real_money=has_real_money)
    return [f"{one.status}: {one.found}; {one.advice}" for one in findings if one.status != "ok"]


def test_five_signing_nodes_with_their_record_have_no_problem(root: Path) -> None:
    assert problems(root, SIGNED) == []


def test_only_real_money_needs_the_switch_and_five_nodes(root: Path) -> None:
    (root / FILE).unlink()
    found = UNSIGNED._replace(voters=3)

    switch, nodes = problems(root, found)

    assert "protect --signed-commands" in switch
    assert "use five" in nodes
    assert problems(root, found, has_real_money=False) == []


def test_restore_to_a_time_before_the_switch_is_an_error(root: Path) -> None:
    (problem,) = problems(root, UNSIGNED, has_real_money=False)

    assert problem.startswith("error")
    assert "accepts others" in problem


@pytest.mark.parametrize(
    ("content", "reason"),
    [(None, "does not know"), (encode_replica_keys(KEYS[1:]), "other replica"), (b"x", "line 1")],
)
def test_folder_for_the_safe_must_have_todays_replica_keys(
    root: Path, content: bytes | None, reason: str
) -> None:
    (root / FILE).unlink()
    if content:
        (root / FILE).write_bytes(content)

    (problem,) = problems(root, SIGNED)

    assert problem.startswith("error")
    assert reason in problem


def test_replica_key_without_a_node_is_reported(tmp_path: Path) -> None:
    (problem,) = problems(tmp_path, SIGNED._replace(replicas=KEYS))

    assert "6 replica keys count, and 5 nodes vote" in problem


def test_node_that_has_missed_the_switch_is_an_error(root: Path) -> None:
    venue = Venue(0, 0, 0, 0, 0, 0, {}, Setup(0, 0, False, False, ""))
    parts = (Build("", ""), Checkpoint(0, "", ""), venue, Rules(8, 8, {}))
    status = NodeStatus("", 4, "follower", True, 1, 1, 9, 9, 9, "", *parts)

    (problem,) = problems(root, SIGNED._replace(statuses=[status]))

    assert problem.startswith("error: node 4 does not know that commands are signed")


def test_server_key_beside_the_operators_key_is_reported(root: Path) -> None:
    (root / "web").mkdir()
    (root / "web" / "server.key").touch()

    (problem,) = problems(root, SIGNED)

    assert "web/server.key" in problem
