"""A node must not let clients take another history for the one that it has stated."""

from msgspec import structs

from quorumbook.chaos.simulation.host import ROOT, restart_host
from quorumbook.chaos.simulation.signed.signed_cluster import SignedCluster
from quorumbook.client.record_types.confirmation_records import parse_confirmation
from quorumbook.node.confirmation.saved import FILE, decode_saved, encode_saved


def test_node_with_another_history_tells_clients_that_it_has_stated_nothing(
    cluster: SignedCluster,
) -> None:
    host = cluster.hosts[1]
    host.kill()
    saved = decode_saved(host.disk.read(ROOT / FILE))
    stated = saved.point._replace(digest=b"x" * 32)  # As if a leader had replaced that entry.
    assert stated.log_index > 0
    host.disk.replace(ROOT / FILE, encode_saved(structs.replace(saved, point=stated, snapshots=())))
    for other in (2, 3):
        cluster.hosts[other].kill()

    restart_host(host)
    cluster.run(0.1)

    assert host.node is not None
    assert host.node.confirmations.reading().waits_for == "other_history"
    assert parse_confirmation(host.node.confirmations.record()).stated_index == 0


def test_point_is_saved_before_its_snapshot_so_that_a_power_loss_needs_no_person(
    cluster: SignedCluster,
) -> None:
    hosts, index = cluster.hosts.values(), cluster.replay.venue.log_index
    operator = cluster.clients[0]
    operator.start(operator.execute(lambda frames: frames.checkpoint()))
    for _ in range(300):
        cluster.run(0.001)
        for host in hosts:
            meta = host.store.latest()
            if meta is not None and meta.index > index:
                assert decode_saved(host.disk.read(ROOT / FILE)).point.log_index >= meta.index
    latest = [host.store.latest() for host in hosts]
    assert all(one and one.index > index for one in latest)
