"""Probes that report a simulated node's internal events to the invariants."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from quorumbook.chaos.simulation.committed_log import Applied
from quorumbook.chaos.simulation.members.member_lists import list_in
from quorumbook.chaos.simulation.world import ViolationError, World
from quorumbook.node.consensus.errors import ConsensusError, WireError
from quorumbook.node.consensus.peers.peer_messages import Appended, Message, Vote
from quorumbook.node.consensus.raft.raft_core import LEADER, MEMBERS

if TYPE_CHECKING:
    from quorumbook.chaos.simulation.host import Host
    from quorumbook.node.assembly import Assembly

_PROMISES: Final = (Appended, Vote)


def attach_probes(world: World, host: Host, node: Assembly) -> None:
    """Report a starting node's roles, promises, applied groups, refusals and timestamps.

    The node supports the rules of its host's program only.
    """
    _limit_rules(host, node)
    _watch_roles(world, host, node)
    _watch_promises(world, host, node)
    _watch_applies(world, host, node)
    _watch_refusals(world, host, node)
    _watch_stamps(world, host, node)
    if world.setting.changes_members:
        _watch_commits(world, host, node)
        _watch_lists(world, host, node)
        _watch_log(world, host, node)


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


def _watch_promises(world: World, host: Host, node: Assembly) -> None:
    outbound = node.replica.guard.outbound
    send = outbound.send_now

    def sent(peer: int, message: Message) -> None:
        if type(message) in _PROMISES:
            world.watch("promised", host, peer, message)
        send(peer, message)

    outbound.send_now = sent


def _watch_applies(world: World, host: Host, node: Assembly) -> None:
    machine, apply = node.machine, node.machine.apply

    def applied(index: int, term: int, group: bytes) -> None:
        apply(index, term, group)
        if host.alive:
            venue, now_ns = machine.venue, world.scheduler.now_ns
            came_to = (venue.digest, venue.replies, venue.events)
            world.applied(host, Applied(index, term, group, *came_to, host.number, now_ns))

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


def _watch_commits(world: World, host: Host, node: Assembly) -> None:
    core = node.replica._core
    count = core.count_commits

    def counted() -> None:
        before = core.commit_index
        count()
        if core.commit_index > before:
            world.lists.record_commit(host, core.commit_index)
            world.watch("committed", host, core.commit_index)

    core.count_commits = counted  # type: ignore[method-assign]


def _watch_lists(world: World, host: Host, node: Assembly) -> None:
    core = node.replica._core
    propose = core.propose

    def proposed(payload: bytes) -> int:
        if payload.startswith(MEMBERS):
            listed = list_in(payload)
            text = f"appends list {listed.version}: {listed.voters} vote, {listed.learners} learn"
            world.note(host.lane, "members", f"{text}, {listed.final_voters} shall vote")
            world.watch("appends_list", host, listed)
        return propose(payload)

    core.propose = proposed  # type: ignore[method-assign]


def _watch_log(world: World, host: Host, node: Assembly) -> None:
    """Report changes of log and snapshot after each message, and before the node counts."""
    guard, core, journal = node.replica.guard, node.replica._core, node.replica.journal
    receive, advance = guard.receive, guard.advance
    seen: object = None

    def report_change() -> None:
        nonlocal seen
        now = (journal.base_index, journal.last_index, journal.last_term, host.store.commits)
        if now != seen:
            seen = now
            world.watch("log_changed", host)

    def received(peer: int, message: Message) -> None:
        term, led = core.term, core.is_leader
        receive(peer, message)
        if core.term > term or (led and not core.is_leader):
            world.watch("yielded", host, peer)
        report_change()

    def advanced() -> None:
        report_change()
        advance()

    guard.receive = received  # type: ignore[method-assign]
    guard.advance = advanced  # type: ignore[method-assign]
