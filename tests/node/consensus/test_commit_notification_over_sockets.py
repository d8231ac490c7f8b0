"""The leader replies first; followers hear of the commit soon after, over real sockets."""

from pathlib import Path

import pytest

from tests.support.consensus.three_replicas import ThreeReplicas, run

pytestmark = pytest.mark.integration


def test_the_leader_applies_before_it_tells_followers_of_the_commit(tmp_path: Path) -> None:
    """Unless a heartbeat was due just then; and they hear of it although no entry follows."""

    async def scenario(cluster: ThreeReplicas) -> None:
        leader = await cluster.leader()
        peers = leader.replica.guard.peers.values()
        told_before: list[bool] = []
        apply = leader.apply

        def look(index: int, term: int, group: bytes) -> None:
            told_before.append(any(peer.commit_sent >= index for peer in peers))
            apply(index, term, group)

        leader.apply = look  # type: ignore[method-assign]
        for number in range(20):
            await leader.propose(b"group %d" % number)
            await cluster.wait_until_equal()
        assert not all(told_before)

    run(scenario, tmp_path)
