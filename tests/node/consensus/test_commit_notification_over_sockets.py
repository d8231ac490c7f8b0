"""The leader replies first and sends the commit index afterwards, over real sockets."""

from pathlib import Path

import pytest

from tests.support.consensus.three_replicas import ThreeReplicas, run

pytestmark = pytest.mark.integration


def test_leader_applies_an_entry_before_sending_the_commit_index(tmp_path: Path) -> None:
    # A heartbeat may carry the index earlier, so the test needs only one such entry of 20.
    async def scenario(cluster: ThreeReplicas) -> None:
        leader = await cluster.leader()
        peers = leader.replica.guard.peers.values()
        sent_before: list[bool] = []
        apply = leader.apply

        def look(index: int, term: int, group: bytes) -> None:
            sent_before.append(any(peer.commit_sent >= index for peer in peers))
            apply(index, term, group)

        leader.apply = look  # type: ignore[method-assign]
        for number in range(20):
            await leader.propose(b"group %d" % number)
            await cluster.wait_until_equal()
        assert not all(sent_before)

    run(scenario, tmp_path)
