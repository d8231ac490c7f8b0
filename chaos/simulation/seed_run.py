"""Runs and checks one seed."""

import gc
from bisect import bisect
from collections.abc import Callable, Collection
from contextlib import suppress
from dataclasses import dataclass, field
from random import Random
from typing import Final, NamedTuple

from quorumbook.chaos.invocation import invocation
from quorumbook.chaos.report.run_report import Moment
from quorumbook.chaos.simulation.chain.root_vault import small_chunks
from quorumbook.chaos.simulation.cluster import Cluster
from quorumbook.chaos.simulation.disasters import end_in_disaster
from quorumbook.chaos.simulation.fault_plan import PlannedFault, draw_changes, draw_lies, draw_plan
from quorumbook.chaos.simulation.faults.injection import Injection
from quorumbook.chaos.simulation.faults.registry import (
    BESIDE_LIES,
    KINDS,
    MEMBER_CHANGES,
    WITH_SIGNATURES,
)
from quorumbook.chaos.simulation.invariants.invariant import Invariant
from quorumbook.chaos.simulation.invariants.registry import INVARIANTS
from quorumbook.chaos.simulation.invariants.signed_batches import SIGNED_BATCHES
from quorumbook.chaos.simulation.liar.liar_cluster import LiarCluster
from quorumbook.chaos.simulation.liar.registry import LIES
from quorumbook.chaos.simulation.scripts.registry import SCRIPTS
from quorumbook.chaos.simulation.setting import DRAWN, Versions
from quorumbook.chaos.simulation.signed.crashing_cluster import CrashingCluster
from quorumbook.chaos.simulation.signed.verify_once import verify_once
from quorumbook.chaos.simulation.world import ViolationError
from quorumbook.node.consensus.raft.timing import Timing

LEAST_SECONDS: Final = 0.6
MOST_SECONDS: Final = 1.4
SEEDS_PER_CHANGING: Final = 5
"""One of so many seeds changes members."""
_CHANGING_SECONDS: Final = 0.4
"""Such a seed injects faults for so much longer."""
_KINDS: Final = KINDS | LIES
_ENDS_OF_LEADERS: Final = ("kill-leader", "power-loss-leader")
_ON_SLOW_LINKS: Final = Timing(margin_bytes=4_000, probe_bytes=100)
"""Real windows, but most entries are too large for a probe, and snapshots are needed soon."""
_LYING_SHARE: Final = 0.6
"""Of the usual duration: a run with a liar has much to do before and after it."""


class Case(NamedTuple):
    """The parameters of a run. They determine its trace byte for byte."""

    seed: int
    nodes: int = 3
    seconds: float = 0.0
    """How long faults are injected; 0 lets the seed decide."""
    kinds: tuple[str, ...] | None = None
    """The kinds of faults; None means all."""
    kept: tuple[int, ...] | None = None
    """The numbers of the planned faults that are injected; None means all."""
    script: str = ""
    """The name of a script that is played instead of any faults."""
    is_signed: bool = False
    """Whether the exchange is protected and requires signatures."""
    has_liar: bool = False
    """Whether a thief has one node of a protected exchange."""
    versions: Versions = DRAWN

    @property
    def is_protected(self) -> bool:
        """Whether the operators protect the exchange before the first fault."""
        return self.is_signed or self.has_liar

    @property
    def is_whole(self) -> bool:
        """Return whether all kinds of faults and all planned ones are injected."""
        return self.kinds is None and self.kept is None and not self.script

    @property
    def changes_members(self) -> bool:
        """Whether members change: in some seeds, or in all if `kinds` or the script say so."""
        if self.script:
            return SCRIPTS[self.script].changes_members
        if self.has_liar:
            return False
        if self.kinds is not None:
            return any(kind in MEMBER_CHANGES for kind in self.kinds)
        return (self.seed + 1) % SEEDS_PER_CHANGING == 0 and not self.versions.rules

    @property
    def timing(self) -> Timing | None:
        """The times and sizes of the nodes; None lets the seed decide."""
        if self.script:
            return SCRIPTS[self.script].timing
        return _ON_SLOW_LINKS if "slow-link" in (self.kinds or ()) else None

    @property
    def duration(self) -> float:
        """How long faults injection, in seconds."""
        if self.seconds:
            return self.seconds
        longer = _CHANGING_SECONDS if self.changes_members else 0.0
        share = _LYING_SHARE if self.has_liar else 1.0
        return round(Random(self.seed).uniform(LEAST_SECONDS, MOST_SECONDS) * share + longer, 3)

    @property
    def invariants(self) -> tuple[type[Invariant], ...]:
        """What must hold. A liar can break all that Raft promises, so only signatures count."""
        if self.has_liar:
            return SIGNED_BATCHES
        if self.is_signed:
            return (*INVARIANTS, *SIGNED_BATCHES)
        return INVARIANTS + (SCRIPTS[self.script].invariants if self.script else ())

    def plan(self) -> list[PlannedFault]:
        """Return the faults that injection."""
        if self.script:
            return []
        usual = BESIDE_LIES if self.has_liar else WITH_SIGNATURES if self.is_signed else None
        drawn = draw_plan(self.seed, self.duration, usual if self.kinds is None else self.kinds)
        if self.has_liar:
            drawn += draw_lies(self.seed, self.duration, self.kinds, len(drawn))
        if self.changes_members:
            drawn += draw_changes(self.seed, self.duration, self.kinds, len(drawn))
        return [one for one in drawn if self.kept is None or one.number in self.kept]

    def command(self) -> str:
        """Return the command that runs exactly this."""
        words = ["sim", "--seeds", str(self.seed), "--nodes", str(self.nodes)]
        words += ["--signed"] * self.is_signed + ["--liar"] * self.has_liar
        for name, version in self.versions._asdict().items():
            words += [f"--{name}", str(version)] if version else []
        if self.seconds:
            words += ["--seconds", f"{self.seconds:g}"]
        if self.kinds is not None:
            words += ["--faults", ",".join(self.kinds) or "none"]
        if self.kept is not None:
            words += ["--keep", ",".join(map(str, self.kept)) or "none"]
        if self.script:
            words += ["--script", self.script]
        return invocation(*words, "--timeline")


@dataclass(slots=True)
class SeedResult:
    """The result of one case."""

    case: Case
    invariant: str = ""
    """The violated invariant; "" if there is none."""
    what: str = ""
    trace_hash: str = ""
    simulated_seconds: float = 0.0
    acknowledged: int = 0
    """Commands that were acknowledged as successful, without rejected ones."""
    rejected: int = 0
    unknown: int = 0
    reads: int = 0
    work: dict[str, int] = field(default_factory=dict)
    """The simulated amounts, by name."""
    faults: dict[str, int] = field(default_factory=dict)
    commands: dict[str, int] = field(default_factory=dict)
    """The number of executed commands by type."""
    checks: dict[str, int] = field(default_factory=dict)
    failovers_ms: list[float] = field(default_factory=list)
    timeline: list[Moment] = field(default_factory=list)
    member_changes: dict[str, int] = field(default_factory=dict)
    """The number of completed changes by kind."""
    lies: dict[str, int] = field(default_factory=dict)
    """The number of lies that reached an honest node, by kind."""

    @property
    def held(self) -> bool:
        """Return whether every invariant held."""
        return not self.invariant


@small_chunks()
@verify_once()
def run_case(
    case: Case,
    *,
    record: bool = False,
    on_cluster: Callable[[Cluster], None] = lambda _cluster: None,
) -> SeedResult:
    """Run one case. With `record`, keep its timeline; `on_cluster` sees the cluster first."""
    collecting = gc.isenabled()
    gc.disable()  # Dead processes must not wake up to be collected in the middle of a run.
    cluster: Cluster | None = None
    try:
        cluster = _new_cluster(case, record=record)
        on_cluster(cluster)
        cluster.prepare()
        faults = _schedule(cluster, case.plan())
        if case.script:
            _play(case.script, cluster)
        else:
            cluster.run(case.duration)
        cluster.finish()
        if cluster.settlement is not None:
            # A liar can keep the settlers from halting, as it can stop everything else.
            if cluster.violation is None and not (case.has_liar or case.script):
                end_in_disaster(cluster, cluster.settlement, Random(case.seed))
            faults |= cluster.settlement.faults
        if cluster.upgrade is not None:
            faults |= cluster.upgrade.faults
        return _result(case, cluster, faults)
    except Exception as error:  # noqa: BLE001 - one seed must not end a campaign
        return SeedResult(case, "the run itself goes to its end", repr(error))
    finally:
        if cluster is not None:
            _bury(cluster)
        if collecting:
            gc.enable()


def _new_cluster(case: Case, *, record: bool) -> Cluster:
    seed, nodes, invariants = case.seed, case.nodes, case.invariants
    if case.has_liar:
        return LiarCluster(
            seed,
            nodes,
            invariants,
            record=record,
            has_switch=case.is_signed,
            versions=case.versions,
        )
    if case.is_signed:
        return CrashingCluster(
            seed,
            nodes,
            invariants,
            record=record,
            has_parlays=seed % 4 >= 2,
            changes_members=case.changes_members,
            versions=case.versions,
        )
    return Cluster(
        seed,
        nodes,
        invariants,
        record=record,
        timing=case.timing,
        changes_members=case.changes_members,
        versions=case.versions,
    )


def _play(script: str, cluster: Cluster) -> None:
    """Play a script up to a violation, which the cluster keeps."""
    played = SCRIPTS[script](cluster)
    with suppress(ViolationError):
        played.play()
    played.end()


def _bury(cluster: Cluster) -> None:
    """End all processes, then release what they were waiting for."""
    for loop in cluster.network.loops:
        loop.kill()
    for loop in cluster.network.loops:
        loop.release_pending()


def _schedule(cluster: Cluster, plan: list[PlannedFault]) -> dict[str, int]:
    counts: dict[str, int] = {}

    def count(kind: str) -> None:
        counts[kind] = counts.get(kind, 0) + 1
        if kind in _ENDS_OF_LEADERS:
            cluster.leaders_ended_at_ns.append(cluster.scheduler.now_ns)

    def injection(planned: PlannedFault) -> None:
        _KINDS[planned.kind].inject(Injection(cluster, planned.kind, planned.fault_seed, count))

    for planned in plan:
        at_ns = cluster.scheduler.now_ns + round(planned.at_ms * 1e6)
        cluster.scheduler.at(at_ns, lambda planned=planned: injection(planned))
    return counts


def _result(case: Case, cluster: Cluster, faults: dict[str, int]) -> SeedResult:
    violation = cluster.violation
    result = SeedResult(
        case,
        violation.invariant if violation is not None else "",
        violation.what if violation is not None else "",
        cluster.trace_hash,
        cluster.now_ms / 1e3,
        work=cluster.work,
        faults={kind: count for kind, count in faults.items() if kind not in LIES},
        lies={kind: count for kind, count in faults.items() if kind in LIES},
        commands=cluster.log.count_accepted(),
        checks={one.name: one.checked for one in cluster.invariants},
        timeline=cluster.timeline,
    )
    for client in cluster.clients:
        rejected = sum(1 for one in client.history if one.code)
        result.acknowledged += len(client.history) - rejected
        result.rejected += rejected
        result.unknown += client.outstanding
    if cluster.changes is not None:
        result.member_changes = dict(cluster.changes.completed)
    result.reads = sum(reader.answers for reader in cluster.readers)
    result.failovers_ms = _failovers_ms(cluster)
    return result


def _failovers_ms(cluster: Cluster) -> list[float]:
    """Return how long clients got no replies around each end of a leader, in virtual ms."""
    replied_at_ns = cluster.acknowledged_at_ns
    gaps = []
    for ended_ns in cluster.leaders_ended_at_ns:
        at = bisect(replied_at_ns, ended_ns)
        if 0 < at < len(replied_at_ns):
            gaps.append((replied_at_ns[at] - replied_at_ns[at - 1]) / 1e6)
    return gaps


def kinds_named(names: Collection[str]) -> tuple[str, ...]:
    """Return the kinds of faults with these names, in the order of the registry.

    Raises KeyError.
    """
    for name in names:
        _KINDS[name]
    return tuple(name for name in _KINDS if name in names)
