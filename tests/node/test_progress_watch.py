"""A node that does no work says so, and makers get time after a long pause. Time is simulated."""

from collections.abc import Iterator
from unittest.mock import Mock

import pytest

from quorumbook.chaos.simulation.host import Host, restart_host
from quorumbook.node.assembly import Assembly
from quorumbook.node.domain.entries import ENTRY_HEADER_SIZE, NEWEST_RULES
from quorumbook.node.domain.genesis import Genesis
from quorumbook.node.domain.limits import Limit
from quorumbook.node.engine.venue import Venue
from quorumbook.node.protocol.encoding import encode_resume
from tests.support.chaos.retail_outages import RetailCluster

pytestmark = pytest.mark.integration
SECOND_NS = 10**9


class Exchange(RetailCluster):
    """It has signed commands, and gives makers a second after a long pause."""

    def _start_nodes(self) -> None:
        old = self.setting.genesis
        limits = tuple(
            1 if at == Limit.RESUME_SECONDS else one for at, one in enumerate(old.limits)
        )
        self.setting.genesis = Genesis(
            old.cluster_id, 0, old.operator_public_key, limits, NEWEST_RULES
        )
        self.replay.venue = Venue(self.setting.genesis)
        super()._start_nodes()

    def by_role(self) -> list[Host]:
        """Return the running nodes, the leader first."""
        running = (one for one in self.hosts.values() if one.alive)
        return sorted(running, key=lambda one: not node_of(one).replica.is_leader)

    def becomes_post_only(self, seconds: float) -> bool:
        """Run until the venue is paused, or for so long."""
        self.run_until(lambda: bool(self.replay.venue.state.venue_pause.level), seconds)
        return bool(self.replay.venue.state.venue_pause.level)


def node_of(host: Host) -> Assembly:
    assert host.node is not None
    return host.node


def trouble(host: Host) -> str:
    return node_of(host).progress.reading().trouble


@pytest.fixture
def exchange() -> Iterator[Exchange]:
    found = Exchange(2, 3, 0)
    try:
        found.prepare()
        found.run(3)
        assert not any(map(trouble, found.hosts.values()))
        assert not found.becomes_post_only(0.1)
        yield found
        assert found.violation is None
    finally:
        for loop in found.network.loops:
            loop.kill()
        for loop in found.network.loops:
            loop.release_pending()


def test_ordinary_failover_does_not_pause_the_venue(exchange: Exchange) -> None:
    old = exchange.by_role()[0]
    old.lose_power()
    assert not exchange.becomes_post_only(3)
    assert node_of(exchange.by_role()[0]).replica.ready

    committed = node_of(exchange.by_role()[0]).replica.commit_index
    restart_host(old)
    exchange.run_until(lambda: old.node is not None and not trouble(old), 5)
    assert not trouble(old)
    assert node_of(old).replica.applied_index >= committed, "it was ready while it replayed"


def test_leader_whose_disk_hangs_says_so_and_hands_over(exchange: Exchange) -> None:
    old = exchange.by_role()[0]
    old.slow_disk_down(60 * SECOND_NS, lambda: None)
    assert not exchange.becomes_post_only(4)
    new = exchange.by_role()[0]
    assert "disk" in trouble(old)
    assert new is not old
    assert node_of(new).replica.ready
    assert not trouble(new)


def test_leader_does_not_hand_over_to_a_node_that_replays(
    exchange: Exchange, monkeypatch: pytest.MonkeyPatch
) -> None:
    old, replaying, current = exchange.by_role()
    monkeypatch.setattr(node_of(replaying).replica, "_apply_committed", lambda: None)
    exchange.run(1)
    old.slow_disk_down(60 * SECOND_NS, lambda: None)
    exchange.run(4)
    assert node_of(current).replica.ready
    assert "catching up" in trouble(replaying)


def test_leader_stays_if_all_disks_hang_and_makers_get_time_afterwards(
    exchange: Exchange, monkeypatch: pytest.MonkeyPatch
) -> None:
    leader = node_of(exchange.by_role()[0])
    # The term alone would not show an attempt, because no hung follower can win an election.
    hand_over = Mock(wraps=leader.progress.hand_over)
    monkeypatch.setattr(leader.progress, "hand_over", hand_over)
    term = leader.replica.term
    repairs = [one.slow_disk_down(4 * SECOND_NS, lambda: None) for one in exchange.by_role()]
    exchange.run(3.9)
    assert leader.progress.reading().standstill_seconds
    for repair in repairs:
        repair()
    assert exchange.becomes_post_only(2)
    assert (leader.replica.term, hand_over.call_count) == (term, 0)


def test_resume_comes_first_after_a_pause_by_backpressure(
    exchange: Exchange, monkeypatch: pytest.MonkeyPatch
) -> None:
    leader = exchange.by_role()[0]
    with monkeypatch.context() as patch:
        patch.setattr(node_of(leader).replica.backpressure, "is_behind", lambda *_: True)
        exchange.run(3.5)
        assert trouble(leader) == "trading stands still"
    # The watch may add a second RESUME right after the first, so only the next entry is judged.
    fed = Mock(wraps=exchange.replay.feed)
    monkeypatch.setattr(exchange.replay, "feed", fed)
    assert exchange.becomes_post_only(1)
    (first,) = fed.call_args_list[0].args[0]
    assert first.payload[ENTRY_HEADER_SIZE:].startswith(encode_resume())
    exchange.run(2)
    assert not trouble(leader)
    assert not exchange.becomes_post_only(0.1)


@pytest.mark.parametrize("lost", [2, 3])
def test_makers_get_time_after_a_long_time_without_a_leader(exchange: Exchange, lost: int) -> None:
    hosts = exchange.by_role()[:lost]
    for host in hosts:
        host.kill()
    exchange.run(4)
    for host in hosts:
        restart_host(host)
    assert exchange.becomes_post_only(5)
