"""Probes that report a simulated node's internal events to the invariants."""

from typing import TYPE_CHECKING, Final

from quorumbook.chaos.simulation.committed_log import Applied
from quorumbook.chaos.simulation.members.member_probes import attach_member_probes
from quorumbook.chaos.simulation.world import ViolationError, World
from quorumbook.node.consensus.errors import ConsensusError, WireError
from quorumbook.node.consensus.peers.peer_messages import (
    Append,
    Appended,
    DoubtfulVote,
    Message,
    Vote,
)
from quorumbook.node.consensus.raft.raft_core import LEADER

if TYPE_CHECKING:
    from quorumbook.chaos.simulation.host import Host
    from quorumbook.node.assembly import Assembly

_PROMISES: Final = (Appended, Vote)


def attach_probes(world: World, host: Host, node: Assembly) -> None:
    """Report a starting node's roles, messages, applied entries, refusals and timestamps.

    The node supports the rules of its host's program only.
    """
    _limit_rules(host, node)
    _watch_roles(world, host, node)
    _watch_messages(world, host, node)
    _watch_applies(world, host, node)
    _watch_refusals(world, host, node)
    _watch_stamps(world, host, node)
    if world.setting.changes_members:
        attach_member_probes(world, host, node)


def _limit_rules(host: Host, node: Assembly) -> None:
    rules, leadership = node.replica.guard.rules, node._leadership
    rules.own = newest = host.newest_rules
    find_missing = leadership.without_rules

    def without_rules(version: int) -> int:
        return host.number if version > newest else find_missing(version)

    leadership.without_rules = without_rules  # type: ignore[method-assign]


def _watch_roles(world: World, host: Host, node: Assembly) -> None:
    tell = node.replica._core.on_state

    def state_changed(state: int) -> None:
        tell(state)
        world.trace(5, host.number, state, node.replica.term)
        if state == LEADER:
            world.note(host.lane, "leader", f"leads term {node.replica.term}")
        world.watch("state_changed", host, state)

    node.replica._core.on_state = state_changed


def _watch_messages(world: World, host: Host, node: Assembly) -> None:
    outbound = node.replica.guard.outbound
    send = outbound.send_now

    def sent(peer: int, message: Message) -> None:
        if type(message) in _PROMISES:
            world.watch("promised", host, peer, message)
        elif type(message) is DoubtfulVote and not message.is_pre_vote:
            world.watch("promised", host, peer, Vote(message.term))
        elif type(message) is Append and message.entries:
            world.watch("sent_entries", host, peer, message)
        send(peer, message)

    outbound.send_now = sent


def _watch_applies(world: World, host: Host, node: Assembly) -> None:
    machine, apply = node.machine, node.machine.apply

    def applied(index: int, term: int, entry: bytes) -> None:
        apply(index, term, entry)
        if host.alive:
            venue, now_ns = machine.venue, world.scheduler.now_ns
            came_to = (venue.digest, venue.replies, venue.events)
            world.applied(host, Applied(index, term, entry, *came_to, host.number, now_ns))

    machine.apply = applied  # type: ignore[method-assign]


def _watch_refusals(world: World, host: Host, node: Assembly) -> None:
    tell = node.replica._on_refusal

    def refused(error: ConsensusError) -> None:
        tell(error)
        if not isinstance(error, WireError):
            return
        if host.deceived:
            host.deceived -= 1
        else:
            what = f"node {host.number} cannot read what a peer sent: {error}"
            world.violate(ViolationError("peers are understood", what))

    node.replica._on_refusal = refused


def _watch_stamps(world: World, host: Host, node: Assembly) -> None:
    proposer = node._proposer
    stamp = proposer.stamp

    def stamped() -> int:
        stamp_ns = stamp()
        world.watch("stamped", host, stamp_ns)
        return stamp_ns

    proposer.stamp = stamped
