"""Simulated clusters whose members change. `test_mutants` shows which bugs these runs catch."""

from collections.abc import Iterator
from typing import Any

import pytest
import structlog

from quorumbook.chaos.report.run_report import RunReport, merge
from quorumbook.chaos.report.section import sections
from quorumbook.chaos.simulation import quiet_logs, seed_run
from quorumbook.chaos.simulation.campaign import Tally
from quorumbook.chaos.simulation.cluster import REST_SECONDS, Cluster
from quorumbook.chaos.simulation.faults.registry import MEMBER_CHANGES
from quorumbook.chaos.simulation.invariants.members import OneVoterAtATime
from quorumbook.chaos.simulation.invariants.registry import INVARIANTS
from quorumbook.chaos.simulation.seed_run import Case, SeedResult, run_case
from quorumbook.node.consensus.raft.member_changes import MemberChanges
from quorumbook.node.consensus.raft.recovery_mode import RecoveryMode

pytestmark = pytest.mark.integration


@pytest.fixture(autouse=True)
def quiet() -> Iterator[None]:
    """Let no simulated node log."""
    quiet_logs.silence()
    yield
    structlog.reset_defaults()


def one_change(kind: str, nodes: int = 3) -> tuple[SeedResult, Cluster]:
    """Run a seed with one change of this kind, and no other planned fault."""
    seen: list[Cluster] = []
    result = run_case(Case(0, nodes, 0.5, (kind,), kept=(0,)), on_cluster=seen.append)
    assert result.held, f"{result.case.command()}: {result.invariant}: {result.what}"
    return result, seen[0]


@pytest.mark.parametrize("kind", ["replace", "replace-dead"])
def test_replaced_machine_is_retired_and_a_new_number_votes(kind: str) -> None:
    result, cluster = one_change(kind)
    (old,) = cluster.retired

    assert result.member_changes == {kind: 1}
    assert set(cluster.lists.current.voters) == set(cluster.hosts) == {1, 2, 3, 4} - {old.number}
    assert old.is_destroyed == (kind == "replace-dead")
    assert not old.alive


def test_moved_node_serves_at_its_new_address() -> None:
    result, cluster = one_change("move")
    (moved,) = [host for host in cluster.hosts.values() if host.address == "10.0.0.21"]

    assert result.member_changes == {"move": 1}
    assert moved.node is not None
    assert moved.node.replica.applied_index >= cluster.log.last_index


@pytest.mark.parametrize(
    ("kind", "learners"), [("join", (4,)), ("leave", ()), ("cancel", ())], ids=str
)
def test_learners_come_and_go_without_a_change_of_the_voters(
    kind: str, learners: tuple[int, ...]
) -> None:
    result, cluster = one_change(kind)

    assert result.member_changes == {kind: 1}
    assert {one.membership.voters for one in cluster.lists.committed} == {(1, 2, 3)}
    assert cluster.lists.current.learners == learners
    assert len(cluster.all_hosts) == 4


@pytest.mark.parametrize(("nodes", "kind"), [(3, "three-to-five"), (5, "five-to-three")])
def test_cluster_changes_its_size_by_way_of_four_voters(nodes: int, kind: str) -> None:
    result, cluster = one_change("resize", nodes)

    assert result.member_changes[kind] == 1
    assert {len(one.membership.voters) for one in cluster.lists.committed} == {3, 4, 5}


def test_every_fifth_seed_changes_members_unless_faults_are_named() -> None:
    def plans_a_change(case: Case) -> bool:
        return any(one.kind in MEMBER_CHANGES for one in case.plan())

    assert [seed for seed in range(15) if plans_a_change(Case(seed))] == [4, 9, 14]
    assert not plans_a_change(Case(4, kinds=("kill",)))
    assert plans_a_change(Case(0, kinds=("kill", "move")))
    assert Case(4, kept=()).changes_members  # Shrinking keeps the rules and the timing.


def test_report_adds_up_completed_changes() -> None:
    report = RunReport("title", "command", "commit", "started")
    Tally(report).add(SeedResult(Case(4), member_changes={"move": 2}))
    tables = {one.title: one.rows for one in sections(merge([report, report]))}

    assert [row.cells for row in tables["Member changes completed"]] == [("move", "4")]


def test_list_before_a_commit_in_the_leaders_term_loses_a_committed_entry(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """The script reaches the harm itself, if the invariant that sees the cause is left out."""
    others = tuple(one for one in INVARIANTS if one is not OneVoterAtATime)
    monkeypatch.setattr(seed_run, "INVARIANTS", others)
    monkeypatch.setattr(MemberChanges, "_has_committed_in_term", lambda _changes: True)

    assert run_case(Case(0, script="rival-lists")).invariant == "leaders know all"


def test_run_waits_for_a_recovering_node_as_long_as_that_must_wait() -> None:
    """A voter is gone for good, and its successor loses its disk, so it awaits old elections."""
    seen: list[Cluster] = []

    result = run_case(Case(7_900_064, 5), on_cluster=seen.append)

    assert result.held, f"{result.invariant}: {result.what}"
    (cluster,) = seen
    assert cluster.scheduler.now_ns - cluster.healed_at_ns > REST_SECONDS * 1e9


def test_node_that_waits_longer_than_it_must_is_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    start = RecoveryMode.__init__

    def start_slowly(mode: RecoveryMode, *arguments: Any, **keywords: Any) -> None:
        start(mode, *arguments, **keywords)
        mode._elections_end_at += REST_SECONDS + 1

    monkeypatch.setattr(RecoveryMode, "__init__", start_slowly)

    assert run_case(Case(7_900_064, 5)).invariant == "changes end"
