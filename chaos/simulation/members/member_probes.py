"""Probes for the invariants of member changes."""

from quorumbook.chaos.simulation.host import Host
from quorumbook.chaos.simulation.member_lists import list_in
from quorumbook.chaos.simulation.world import World
from quorumbook.node.assembly import Assembly
from quorumbook.node.consensus.peers.peer_messages import Message
from quorumbook.node.consensus.raft.raft_core import MEMBERS


def attach_member_probes(world: World, host: Host, node: Assembly) -> None:
    """Report a starting node's commits, the lists that it appends, and changes of its log."""
    _watch_commits(world, host, node)
    _watch_lists(world, host, node)
    _watch_log(world, host, node)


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
