"""Once commands are signed, one peer cannot tell the others who the members are."""

from dataclasses import replace

import pytest
import structlog

from quorumbook.chaos.simulation import quiet_logs
from quorumbook.chaos.simulation.host import restart_host
from quorumbook.chaos.simulation.liar.liar_cluster import LiarCluster
from quorumbook.chaos.simulation.seed_run import _bury
from quorumbook.node.consensus.peers.peer_messages import KnownMembers

pytestmark = pytest.mark.integration


def test_nodes_start_again_after_one_peer_has_called_them_removed() -> None:
    quiet_logs.silence()
    cluster = LiarCluster(0, 3, (), record=False, has_switch=True)
    try:
        cluster.prepare()
        liar = cluster.liar
        true = liar.node.replica.membership
        alone = tuple(one for one in true.members if one.number == liar.host.number)
        for peer in [*liar.peers] * 2:
            liar.send(peer, KnownMembers(replace(true, version=1, members=alone)))
        cluster.run(0.5)
        assert [one.replica.membership.version for one in liar.honest_nodes] == [0, 0]

        liar.host.kill()
        for peer in liar.peers:
            restart_host(cluster.hosts[peer])
        cluster.run(3)
        assert any(one.replica.is_leader for one in liar.honest_nodes)
    finally:
        _bury(cluster)
        structlog.reset_defaults()
