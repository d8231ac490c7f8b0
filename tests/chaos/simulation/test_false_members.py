"""Once commands are signed, one peer cannot change the members or keep the others from starting."""

import asyncio
from collections.abc import Callable, Iterator
from dataclasses import replace

import pytest
import structlog

from quorumbook.chaos.simulation import quiet_logs
from quorumbook.chaos.simulation.host import restart_host
from quorumbook.chaos.simulation.liar.liar_cluster import LiarCluster
from quorumbook.chaos.simulation.members.member_operator import request_at
from quorumbook.chaos.simulation.seed_run import _bury
from quorumbook.chaos.simulation.setting import CLIENT_PORT, HTTP_PORT, PEER_PORT
from quorumbook.node.consensus.errors import RemovedError
from quorumbook.node.consensus.log_entry import build_entry
from quorumbook.node.consensus.peers.peer_messages import Append, KnownMembers, NewerTerm
from quorumbook.node.consensus.raft.raft_core import COMMANDS, MEMBERS, NO_OP
from quorumbook.node.members_view import MembersView
from quorumbook.node.membership.member_list import Address, Membership, Wanted
from quorumbook.node.membership.requests import Change, MemberRequest, requested_list
from quorumbook.node.membership.signed_requests import sign_request

pytestmark = pytest.mark.integration

NEW = Address("10.0.0.21", CLIENT_PORT, PEER_PORT, HTTP_PORT)
ADD = MemberRequest(Change.ADD, 0, (), NEW)
MINUTE_NS = 60 * 10**9


@pytest.fixture
def cluster() -> Iterator[LiarCluster]:
    """Return an exchange whose liar leads, and proposes nothing."""
    quiet_logs.silence()
    made = LiarCluster(0, 3, (), record=False, has_switch=True)
    try:
        made.prepare()
        made.leading[0].node.replica.transfer_leadership(made.liar_number)  # type: ignore[union-attr]
        reach(made, lambda: made.liar.node.replica.ready)
        made.liar.is_paused = True
        reach(made, lambda: made.is_quiet)
        yield made
    finally:
        _bury(made)
        structlog.reset_defaults()


def reach(cluster: LiarCluster, holds: Callable[[], bool]) -> None:
    cluster.run_until(holds, 5)
    assert cluster.violation is None
    assert holds()


def signed(
    cluster: LiarCluster, request: MemberRequest, lasts_ns: int = MINUTE_NS
) -> MemberRequest:
    """Return a request of the first operator."""
    key, venue = cluster.setting.operator, cluster.liar.node.machine.venue
    known = venue.key_by_public(bytes(key.verify_key))
    assert known is not None
    proof = sign_request(request, key, venue.genesis.cluster_id, venue.stamp_ns + lasts_ns)
    return request._replace(key=known.number, signed=proof)


def alone(cluster: LiarCluster) -> Membership:
    true = cluster.liar.node.replica.membership
    return true.successor(one for one in true.members if one.number == cluster.liar_number)


def is_stored(cluster: LiarCluster, payload: bytes, terms_ahead: int = 0) -> bool:
    """Send an entry as committed; return whether an honest node has taken it."""
    liar = cluster.liar
    last, term = liar.honest_nodes[0].replica.last_index, liar.node.replica.term
    entry = (payload, last + 1, term + terms_ahead)
    for peer in liar.peers:
        liar.send(peer, Append(term, 1, last, term, last + 1, liar.stamp_ns(), [entry]))
    cluster.run(0.01)
    assert [one.replica.term for one in liar.honest_nodes] == [term, term]
    return any(entry in one.replica.journal.entries for one in liar.honest_nodes)


def assert_honest_nodes_start_and_lead(cluster: LiarCluster) -> None:
    for host in cluster.hosts.values():
        host.kill()
    for peer in cluster.liar.peers:
        restart_host(cluster.hosts[peer])
    reach(cluster, lambda: any(one.replica.ready for one in cluster.liar.honest_nodes))


def test_nodes_start_again_after_false_messages_and_malformed_entries(cluster: LiarCluster) -> None:
    liar = cluster.liar
    liar.node.replica.guard.receive = lambda *_answer: None  # type: ignore[method-assign]
    for peer in liar.peers * 2:
        liar.send(peer, KnownMembers(alone(cluster)))
        liar.send(peer, NewerTerm(2**64 - 1))
    assert not is_stored(cluster, b"\x07")
    assert not is_stored(cluster, MEMBERS + b"no list")
    assert not is_stored(cluster, NO_OP, terms_ahead=1)
    assert not is_stored(cluster, NO_OP, terms_ahead=-1)
    for group in (b"", b"\xff" * 15, b"\xff" * 200):  # The engine takes any bytes.
        assert is_stored(cluster, COMMANDS + group)

    assert [one.replica.membership.version for one in liar.honest_nodes] == [0, 0]
    assert_honest_nodes_start_and_lead(cluster)


def test_followers_store_only_the_list_that_an_operator_has_signed(cluster: LiarCluster) -> None:
    liar, asked = cluster.liar, signed(cluster, ADD)
    true, venue = liar.node.replica.membership, liar.node.machine.venue
    added, expiry_ns = requested_list(true, asked), venue.stamp_ns + MINUTE_NS
    thief = venue.key_by_public(bytes(liar.key.verify_key))
    assert thief is not None
    for listed, proof in (
        (alone(cluster), b""),
        (alone(cluster), asked.signed),
        (added, b""),
        (added, signed(cluster, ADD, lasts_ns=-1).signed),
        (added, sign_request(ADD, cluster.setting.operator, bytes(16), expiry_ns)),
        (
            replace(added, key=thief.number),
            sign_request(ADD, liar.key, venue.genesis.cluster_id, expiry_ns),
        ),
    ):
        assert not is_stored(cluster, MEMBERS + listed.encode() + proof)

    assert is_stored(cluster, MEMBERS + added.encode() + asked.signed)
    assert_honest_nodes_start_and_lead(cluster)


def test_leader_that_insists_on_a_false_list_is_replaced(cluster: LiarCluster) -> None:
    liar = cluster.liar
    request_at(liar.host, MemberRequest(Change.REPLACE, 0, (liar.peers[0],), NEW))

    reach(cluster, lambda: any(one.replica.ready for one in liar.honest_nodes))
    assert [one.replica.guard.history.newest.version for one in liar.honest_nodes] == [0, 0]


def test_fooled_learner_is_no_second_teller(cluster: LiarCluster) -> None:
    liar = cluster.liar
    (listed,) = request_at(liar.host, signed(cluster, ADD))
    reach(cluster, lambda: cluster.is_quiet)
    lie = listed.successor(one for one in listed.members if one.number in {cluster.liar_number, 4})
    for one in liar.honest_nodes:
        for teller in (cluster.liar_number, 4):
            one.replica.guard.on_members_told(teller, lie)
        assert one.replica.membership == listed


def test_voters_start_again_after_a_removal_that_nobody_asked_for(cluster: LiarCluster) -> None:
    for one in cluster.liar.honest_nodes:
        with pytest.raises(RemovedError):
            one.replica._members.learn(alone(cluster))  # As from the liar and a recovering voter.
    assert_honest_nodes_start_and_lead(cluster)


def test_follower_that_lacks_a_committed_change_needs_its_signature(cluster: LiarCluster) -> None:
    liar, asked = cluster.liar, signed(cluster, ADD)
    true = liar.node.replica.membership
    added = requested_list(true, asked)
    for node in liar.honest_nodes:
        node.replica._members.committed = added.successor(true.members)
    for wanted in (Wanted.LEAVE, Wanted.VOTE):
        marked = true.successor(one._replace(wanted=wanted) for one in true.members)
        assert not is_stored(cluster, MEMBERS + marked.encode())
    assert is_stored(cluster, MEMBERS + added.encode() + asked.signed)


def test_leader_checks_a_request_against_its_whole_log(cluster: LiarCluster) -> None:
    liar, node = cluster.liar, cluster.liar.node
    view = MembersView(lambda: node.replica, list, lambda: node.machine.venue)
    tasks: list[asyncio.Task[None]] = []

    def ask_after_a_later_stamp(lasts_ns: int) -> None:
        group = build_entry([], 0, liar.stamp_ns(), rules_version=node.machine.venue.rules_version)
        node.replica.guard.core.propose(COMMANDS + group)
        tasks.append(liar.host.loop.create_task(view.change(signed(cluster, ADD, lasts_ns))))

    liar.host.loop.run_inside(lambda: ask_after_a_later_stamp(0))
    reach(cluster, tasks[0].done)
    assert "signature" in str(tasks[0].exception())
    liar.host.loop.run_inside(lambda: ask_after_a_later_stamp(MINUTE_NS))
    reach(cluster, tasks[1].done)
    assert (node.replica.membership.version, node.replica.proposal_holds) == (1, 0)


def test_new_node_replaces_the_peer_that_has_put_it_into_recovery(cluster: LiarCluster) -> None:
    liar = cluster.liar
    asked = signed(cluster, MemberRequest(Change.REPLACE, 0, (cluster.liar_number,), NEW))
    (listed,) = request_at(liar.host, asked)
    reach(cluster, lambda: cluster.is_quiet)
    lie = KnownMembers(listed.successor(one._replace(votes=True) for one in listed.members))
    liar.rewrites.append(lambda peer, message: lie if peer == 4 else message)
    new = cluster.add_host(listed)
    new.start()
    reach(cluster, lambda: new.node is not None and new.node.replica.guard.recovery.active)

    liar.host.kill()
    for one in liar.honest_nodes:
        one.replica.guard.changes._timing = replace(cluster.setting.timing, catch_up=0.5)
    voters = (*liar.peers[:2], 4)
    reach(cluster, lambda: new.node is not None and new.node.replica.membership.voters == voters)
