"""After a restore, statements about the discarded history count no more."""

import pytest
from msgspec import structs

from quorumbook.chaos.simulation.host import ROOT, restart_host
from quorumbook.chaos.simulation.signed.signed_cluster import SignedCluster
from quorumbook.node.confirmation import restores
from quorumbook.node.confirmation.replica_keys import decode_replica_keys, encode_replica_keys
from quorumbook.node.confirmation.saved import FILE, decode_saved, encode_saved

pytestmark = pytest.mark.integration


def restart(cluster: SignedCluster, restore_of: dict[int, int]) -> None:
    """Start nodes as a restore leaves them: with its number, and without others' statements."""
    for number in restore_of:
        cluster.hosts[number].kill()
    for number, restore in restore_of.items():
        host = cluster.hosts[number]
        saved = decode_saved(host.disk.read(ROOT / FILE))
        host.disk.replace(ROOT / FILE, encode_saved(structs.replace(saved, statements=())))
        file = host.disk.create(ROOT / restores.FILE)
        host.disk.write(file, [restores.restore_line(restore)])
        host.disk.close(file)
        restart_host(host)
    cluster.run(0.8)


def counted_by(cluster: SignedCluster, number: int) -> int:
    node = cluster.hosts[number].node
    assert node is not None
    return sum(index > 0 for index in node.confirmations.reading().others.values())


def test_restored_node_counts_no_statement_of_the_old_cluster(cluster: SignedCluster) -> None:
    restart(cluster, {1: 7})
    assert counted_by(cluster, 1) == 0


def test_new_node_learns_the_restore_from_two_others(cluster: SignedCluster) -> None:
    restart(cluster, {1: 7, 2: 7, 3: 0})
    assert [counted_by(cluster, number) for number in (1, 2, 3)] == [2, 2, 2]


def test_one_replica_or_an_older_number_changes_nothing() -> None:
    assert restores.newest_restore(7, [9, 8, 3, 3]) == 7


def test_list_of_replicas_names_the_restore() -> None:
    content = encode_replica_keys([bytes(32)], 7).replace(b"\n", b"\r\n")
    assert (decode_replica_keys(content), restores.restore_in(content)) == ([bytes(32)], 7)


def test_restored_node_does_not_follow_a_later_drill(cluster: SignedCluster) -> None:
    restart(cluster, {1: 7, 2: 8, 3: 8})
    assert counted_by(cluster, 1) == 0
