"""Simulated faults end independently, and count only if they take effect."""

import errno
from collections.abc import Iterator
from random import Random

import pytest
import structlog

from quorumbook.chaos.simulation import quiet_logs
from quorumbook.chaos.simulation.cluster import Cluster
from quorumbook.chaos.simulation.faults import disks, links, processes
from quorumbook.chaos.simulation.faults.injection import Injection
from quorumbook.chaos.simulation.faults.members import LEADER_FAULTS
from quorumbook.chaos.simulation.faults.registry import PLANNED
from quorumbook.chaos.simulation.host import restart_host
from quorumbook.chaos.simulation.invariants.registry import INVARIANTS
from quorumbook.chaos.simulation.rolling_upgrade import FAULTS as UPGRADES
from quorumbook.chaos.simulation.seed_run import Case, run_case
from quorumbook.chaos.simulation.settlement import FAULTS as FAULTS_OF_CHAINS
from quorumbook.cluster.testing.virtual.link import CUT, Link, LinkFault
from quorumbook.cluster.testing.virtual.scheduler import Scheduler

pytestmark = pytest.mark.slow

SLOW_NS = 50_000_000
KINDS = {*PLANNED, *LEADER_FAULTS, *UPGRADES, *FAULTS_OF_CHAINS}


@pytest.fixture
def cluster() -> Iterator[Cluster]:
    """Three nodes that have elected a leader and serve clients."""
    quiet_logs.silence()
    made = Cluster(3, 3, INVARIANTS, record=False)
    made.run(1.0)
    assert made.log.by_index
    yield made
    for loop in made.network.loops:
        loop.release_pending()
    structlog.reset_defaults()


class Counted:
    """An injection and the fault kinds that were counted for it."""

    def __init__(self, cluster: Cluster, kind: str, fault_seed: int = 1) -> None:
        self.kinds: list[str] = []
        self.injection = Injection(cluster, kind, fault_seed, self.kinds.append)


def link_at_rest() -> tuple[Scheduler, Link, list[int]]:
    """Return a link, its time, and what it has carried."""
    scheduler = Scheduler(0)
    return scheduler, Link(scheduler, Random(1)), []


def test_link_stays_cut_until_the_last_overlapping_cut_ends() -> None:
    scheduler, link, carried = link_at_rest()
    end_first = link.add_fault(CUT)
    end_second = link.add_fault(CUT)
    for number in range(3):
        link.carry(lambda number=number: carried.append(number))  # type: ignore[misc]
        scheduler.run_until(scheduler.now_ns + SLOW_NS)

    end_first()
    end_first()
    scheduler.run_until(10 * SLOW_NS)
    assert link.cut
    assert carried == []

    end_second()
    scheduler.run_until(20 * SLOW_NS)
    assert not link.cut
    assert carried == [0, 1, 2]


def test_link_carries_bytes_in_turn_at_the_lowest_rate_of_its_faults() -> None:
    _scheduler, link, _carried = link_at_rest()
    link.add_fault(LinkFault(bytes_per_second=100_000))
    end_slower = link.add_fault(LinkFault(bytes_per_second=10_000))
    assert link.occupy(1_000) == 100_000_000
    end_slower()
    assert link.occupy(1_000) == 110_000_000
    link.heal()
    assert link.bytes_per_second == 0


@pytest.mark.parametrize("seed", [2, 3, 5])
def test_invariants_hold_on_slow_links_among_other_faults(seed: int) -> None:
    quiet_logs.silence()
    result = run_case(Case(seed, seconds=1.5, kinds=("kill-leader", "bounce", "slow-link")))
    structlog.reset_defaults()

    assert result.held, f"{result.case.command()}: {result.what}"
    assert result.faults["slow-link"]


def test_ending_a_cut_does_not_end_a_delay() -> None:
    scheduler, link, _carried = link_at_rest()
    end_cut = link.add_fault(CUT)
    end_slow = link.add_fault(LinkFault(slow_ns=SLOW_NS))
    end_slower = link.add_fault(LinkFault(slow_ns=2 * SLOW_NS))
    end_cut()
    assert 3 * SLOW_NS <= link.arrival_ns() < 4 * SLOW_NS
    end_slow()
    assert 2 * SLOW_NS <= link.arrival_ns() < 3 * SLOW_NS
    end_slower()
    assert link.arrival_ns() < SLOW_NS
    assert scheduler.now_ns == 0


def test_late_end_of_a_healed_fault_does_not_end_a_newer_fault() -> None:
    _scheduler, link, _carried = link_at_rest()
    end_old = link.add_fault(CUT)
    link.heal()
    assert not link.cut
    link.add_fault(CUT)
    end_old()
    assert link.cut


def test_node_is_unreachable_until_both_overlapping_network_faults_end(cluster: Cluster) -> None:
    host = cluster.hosts[1]
    isolated, deaf = Counted(cluster, "isolate"), Counted(cluster, "deaf")
    with pytest.MonkeyPatch.context() as patch:
        for one in (isolated, deaf):
            patch.setattr(one.injection.random, "choice", lambda _hosts: host)
        patch.setattr(
            links, "_duration", lambda injection: 0.1 if injection is deaf.injection else 0.5
        )
        links.isolate(isolated.injection)
        links.deaf(deaf.injection)
    into = cluster.network.link(cluster.hosts[2].address, host.address)
    cluster.run(0.3)
    assert into.cut
    assert (isolated.kinds, deaf.kinds) == (["isolate"], ["deaf"])
    cluster.run(0.3)
    assert not into.cut


def test_disk_stays_slow_until_the_last_overlapping_fault_ends(cluster: Cluster) -> None:
    host = cluster.hosts[1]
    effects: list[int] = []
    end_first = host.slow_disk_down(SLOW_NS, lambda: effects.append(1))
    end_second = host.slow_disk_down(2 * SLOW_NS, lambda: effects.append(2))
    assert host.sync_ns() >= 3 * SLOW_NS
    end_first()
    end_first()
    assert 2 * SLOW_NS <= host.sync_ns() < 3 * SLOW_NS
    assert effects == [1, 2, 2]
    end_second()
    assert host.sync_ns() < SLOW_NS
    end_third = host.slow_disk_down(SLOW_NS, lambda: None)
    cluster.heal()
    end_third()
    assert host.sync_ns() < SLOW_NS


def test_failing_disk_is_repaired_only_by_its_own_fault(cluster: Cluster) -> None:
    first = Counted(cluster, "sync-error")
    disks.sync_error(first.injection)
    (host,) = [host for host in cluster.hosts.values() if host.excused]
    cluster.run(0.1)
    assert first.kinds == ["sync-error"]
    restart_host(host)
    assert not host.excused
    second = Counted(cluster, "disk-full")
    second.injection.any_alive = lambda: host  # type: ignore[method-assign]
    cluster.run(0.15)
    disks.disk_full(second.injection)
    assert host.excused == errno.ENOSPC
    cluster.run(0.1)
    assert host.disk.full
    cluster.run(0.3)
    assert not host.disk.full


def test_faults_on_a_stopped_host_are_not_counted(cluster: Cluster) -> None:
    for host in cluster.hosts.values():
        host.kill()
    for inject in (disks.slow_disk, processes.skew, links.delay, links.loss):
        counted = Counted(cluster, "it")
        inject(counted.injection)
        cluster.run(0.0)
        if inject is not links.loss:  # Clients go on dialling.
            assert counted.kinds == []
    for host in cluster.hosts.values():
        host.start()
    counted = Counted(cluster, "slow-disk")
    disks.slow_disk(counted.injection)
    cluster.run(0.4)
    assert counted.kinds == ["slow-disk"]


def test_clock_skew_changes_the_time_that_a_node_reads(cluster: Cluster) -> None:
    far = set()
    for fault_seed in range(60):
        before = {number: host.skew_ns for number, host in cluster.hosts.items()}
        counted = Counted(cluster, "clock-skew", fault_seed)
        processes.skew(counted.injection)
        (changed,) = [
            host for host in cluster.hosts.values() if host.skew_ns != before[host.number]
        ]
        assert changed.skew_ns
        if changed.skew_ns in processes.FAR_NS:
            far.add(changed.number)
        changed._wall_ns()
        changed._wall_ns()
        assert counted.kinds == ["clock-skew"]
    assert len(far) == 1


def test_corrupted_peer_frame_only_causes_a_reconnect(cluster: Cluster) -> None:
    nodes = [host.node for host in cluster.hosts.values() if host.node is not None]
    for fault_seed in range(30):
        counted = Counted(cluster, "forgery", fault_seed)
        links.forge(counted.injection)
        cluster.run(0.3)
        assert counted.kinds == ["forgery"]
        assert [len(node.replica.connected_peers) for node in nodes] == [2, 2, 2]
    assert sum(node.replica.stats.refusals.get("wire", 0) for node in nodes) >= 30


def test_chain_faults_are_counted_when_they_take_effect() -> None:
    quiet_logs.silence()
    wanted = {"chain-reorg", "chain-drop", "chain-stuck", "chunk-lost"}
    wanted |= {"settler-kill", "settler-wipe"}
    found: set[str] = set()
    # Any new message changes what a seed does, so more seeds with a chain run if these miss a kind.
    for seed in (65, 105, 341, *range(5, 400, 8)):
        found |= run_case(Case(seed)).faults.keys()
        if wanted <= found:
            break
    calm = set(run_case(Case(2)).faults)
    structlog.reset_defaults()

    assert wanted <= found <= KINDS
    assert not calm & set(FAULTS_OF_CHAINS)
