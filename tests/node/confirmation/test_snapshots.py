"""A leader's snapshot needs two other replicas' statements, and nodes take a common one."""

from dataclasses import replace
from functools import partial
from pathlib import Path
from random import Random

import pytest

from quorumbook.chaos.simulation.disk import SimulatedDisk
from quorumbook.chaos.simulation.host import ROOT, Host
from quorumbook.chaos.simulation.setting import replica_key
from quorumbook.chaos.simulation.signed.signed_cluster import SignedCluster
from quorumbook.chaos.simulation.state_store import SimulatedStore
from quorumbook.cluster.testing.virtual.link import CUT
from quorumbook.node.confirmation import replica_keys
from quorumbook.node.confirmation.common_snapshot import NOTICE_NS, CommonSnapshot
from quorumbook.node.confirmation.snapshot_check import CheckedSnapshots
from quorumbook.node.confirmation.statement import NOWHERE, Point, Statement, snapshot_hash
from quorumbook.node.consensus.peers.peer_messages import Stated
from quorumbook.node.engine.snapshot.encoder import digests
from quorumbook.node.storage.snapshot_meta import SnapshotMeta

META = SnapshotMeta(9, 1, 1, b"c" * 32, *digests([]), 0, 5, b"g" * 32)


def receiver(
    others: list[bytes] | None, stating: list[bytes], state_index: int = 0
) -> tuple[CheckedSnapshots, SimulatedStore]:
    """Return a node's side, after `stating` have stated META, and a leader's store with it."""
    disk = SimulatedDisk(Random(0))
    own = CheckedSnapshots(SimulatedStore(Path("/own"), disk), lambda: others, lambda: state_index)
    for key in stating:
        own.receive(Statement(key, NOWHERE, (snapshot_hash(META),), (), b""))
        own.receive(Statement(key, NOWHERE, (b"newer",), (), b""))
    leader = SimulatedStore(Path("/leader"), disk)
    leader.commit([], META)
    return own, leader


@pytest.mark.parametrize(("others", "stating"), [(None, []), ([b"a", b"b"], [b"a", b"b"])])
def test_snapshot_is_installed_if_stated_or_before_the_switch(
    others: list[bytes] | None, stating: list[bytes]
) -> None:
    own, leader = receiver(others, stating)
    assert own.install(*leader.copy()) == own.latest() == META


@pytest.mark.parametrize("state_index", [META.index, META.index + 1])
def test_snapshot_that_the_node_has_passed_is_refused(state_index: int) -> None:
    own, leader = receiver(None, [], state_index)
    with pytest.raises(ValueError, match=f"ends at 9, and this node is at {state_index}"):
        own.install(*leader.copy())
    assert own.latest() is None


def test_snapshot_of_one_replica_needs_the_administrator() -> None:
    own, leader = receiver([b"a", b"b"], [b"a", b"a", b"stopped"])
    with pytest.raises(ValueError, match="1 other replicas have stated"):
        own.install(*leader.copy())
    assert (own.latest(), own.refused) == (None, Point(9, snapshot_hash(META)))

    own.accepted = own.refused
    assert own.install(*leader.copy()) == META


def test_hash_covers_all_that_honest_nodes_agree_on() -> None:
    changed = [
        replace(META, index=10),
        replace(META, term=2),
        replace(META, chain_digest=bytes(32)),
        replace(META, state_digest=bytes(32)),
        replace(META, stamp_ns=6),
        replace(META, membership=b"other"),
    ]
    assert snapshot_hash(META) not in map(snapshot_hash, changed)
    assert snapshot_hash(replace(META, previous_term=0, members=((1, "a"),))) == snapshot_hash(META)


@pytest.mark.parametrize("is_busy", [True, False])
def test_common_snapshot_is_taken_once_at_the_wanted_time(*, is_busy: bool) -> None:
    taken: list[int] = []
    now_ns = 0
    common = CommonSnapshot(lambda: taken.append(now_ns))
    common.ask(100 * NOTICE_NS, 0, 0)
    common.ask(NOTICE_NS, 0, 0)
    for now_ns in range(0, 200 * NOTICE_NS, NOTICE_NS // 4):
        if is_busy:
            common.applied(now_ns)
        common.look(now_ns)
    assert taken == [NOTICE_NS if is_busy else 2 * NOTICE_NS]


@pytest.mark.parametrize(("own", "others"), [(-2, 0), (3_600, 0), (0, 2)])
def test_refusal_leads_to_a_common_snapshot_whatever_the_clocks_show(
    cluster: SignedCluster, monkeypatch: pytest.MonkeyPatch, own: int, others: int
) -> None:
    leader, other, asker = sorted(
        cluster.hosts.values(), key=lambda host: not (host.node and host.node.replica.is_leader)
    )
    asker.set_clock(own * NOTICE_NS)
    other.set_clock(others * NOTICE_NS)
    cluster.run(0.2)
    taken: list[int] = []  # Not from the stores: the traders cause regular snapshots, too.
    for host in (leader, other):
        assert host.node is not None
        note = partial(lambda venue: taken.append(venue.log_index), host.node.machine.venue)
        monkeypatch.setattr(host.node.confirmations, "_common", CommonSnapshot(note))
    assert asker.node is not None

    asker.node.confirmations.snapshots.refusals += 1
    cluster.run_until(lambda: len(taken) == 2, 3)

    assert len(taken) == 2
    assert taken[0] == taken[1]


def node_without_any_entry(cluster: SignedCluster) -> Host:
    """Return a new node that knows the replicas' keys, and that the leader does not reach."""
    leader = cluster.leading[0]
    new = next(host for host in cluster.hosts.values() if host is not leader)
    keys = [bytes(replica_key(number).verify_key) for number in cluster.hosts]
    cluster.network.link(leader.address, new.address).add_fault(CUT)
    new.kill()
    new.lose_disk()
    new.install(ROOT / replica_keys.FILE, replica_keys.encode_replica_keys(keys))
    new.start()
    cluster.run(0.1)
    return new


def test_node_without_any_entry_keeps_the_replica_keys_after_node_accept(
    cluster: SignedCluster,
) -> None:
    """Its empty state has no keys, and without them it would refuse every snapshot."""
    new = node_without_any_entry(cluster)
    assert new.node is not None
    confirmations = new.node.confirmations
    point = Point(0, bytes.fromhex(confirmations.reading().waiting_digest))

    new.loop.run_inside(partial(confirmations.accept, point))
    cluster.run(0.2)

    assert (confirmations.reading().waits_for, confirmations.reading().replicas) == ("", 3)


def test_node_without_any_entry_takes_no_common_snapshot(cluster: SignedCluster) -> None:
    new = node_without_any_entry(cluster)
    assert new.node is not None
    request = Stated(cluster.wall_ns() + NOTICE_NS // 10, b"")

    new.loop.run_inside(partial(new.node.replica.guard.on_stated, request))
    cluster.run(1.3)

    assert cluster.violation is None
    assert new.alive
    assert new.store.latest() is None
