"""Whether the leader first replies or first sends the commit index, over real sockets."""

from pathlib import Path

import pytest

from tests.support.consensus.three_replicas import ThreeReplicas, run

pytestmark = pytest.mark.integration


@pytest.mark.parametrize("is_long", [False, True])
def test_leader_sends_the_commit_index_before_applying_only_a_long_entry(
    tmp_path: Path, *, is_long: bool
) -> None:
    # A heartbeat may carry the index earlier, so the test needs only one short entry of 20.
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
            await leader.propose(b"group %d" % number + bytes(3_000 * is_long))
            await cluster.wait_until_equal()
        assert all(sent_before) == is_long

    run(scenario, tmp_path)
