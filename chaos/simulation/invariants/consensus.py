"""Invariants of Raft: election safety, leader completeness, durability, and log time."""

from typing import TYPE_CHECKING, Final

from quorumbook.chaos.simulation.committed_log import Applied
from quorumbook.chaos.simulation.host import Host
from quorumbook.chaos.simulation.invariants.invariant import Invariant
from quorumbook.node.consensus.journal.journal import Journal
from quorumbook.node.consensus.log_entry import entry_stamp_ns
from quorumbook.node.consensus.peers.peer_messages import Appended, Vote
from quorumbook.node.consensus.raft.raft_core import LEADER

if TYPE_CHECKING:
    from quorumbook.chaos.simulation.cluster import Cluster

MOST_SKEW_NS: Final = 2_200_000_000
"""Faults set any number of clocks wrong by up to two seconds: that far the median may be off."""
READING_NS: Final = 20_000_000
"""How far a node's steady clock may creep ahead of the true time by being read and preempted."""
HEARD_NS: Final = 500_000_000
"""Time after the end of all faults in which every node has received the clocks of the others."""


class ElectionSafety(Invariant):
    """At most one node leads in a term."""

    name = "one leader a term"

    def state_changed(self, host: Host, state: int) -> None:
        """Store who leads."""
        if state != LEADER or host.node is None:
            return
        term = host.node.replica.term
        known = self.cluster.leaders.setdefault(term, host.number)
        self.require(known == host.number, f"nodes {known} and {host.number} lead term {term}")


class LeadersAreElected(Invariant):
    """A leader is a voter of its newest list, and has the votes of a majority of these voters."""

    name = "leaders are elected"

    def __init__(self, cluster: Cluster) -> None:
        """Start without votes."""
        super().__init__(cluster)
        self._voters: dict[tuple[int, int], set[int]] = {}
        """For each term and candidate, who voted."""

    def promised(self, host: Host, peer: int, promise: Appended | Vote) -> None:
        """Note a vote."""
        if isinstance(promise, Vote):
            self._voters.setdefault((promise.term, peer), {peer}).add(host.number)

    def state_changed(self, host: Host, state: int) -> None:
        """Count the votes of a new leader."""
        if state != LEADER or host.node is None:
            return
        term = host.node.replica.term
        votes = self._voters.get((term, host.number), {host.number})
        voters = self.cluster.lists.newest_of(host).membership.voters
        self.require(
            host.number in voters and len(votes.intersection(voters)) > len(voters) // 2,
            f"node {host.number} leads term {term} with the votes of {sorted(votes)} only; the "
            f"voters are {voters}",
        )


class PromisesAreDurable(Invariant):
    """What a node confirms to its peers, and its vote, is on its disk at that moment.

    Promises of an older term may have been overruled before they were sent.
    """

    name = "promises are durable"

    def promised(self, host: Host, peer: int, promise: Appended | Vote) -> None:
        """Look at the disk."""
        assert host.node is not None
        journal = host.node.replica.journal
        if promise.term != journal.term:
            return
        if isinstance(promise, Vote):
            kept = host.durable_log.voted(promise.term, peer)
            self.require(kept, f"node {host.number} votes for {peer}, and may forget it")
        elif promise.accepted and not promise.recovering:
            index = promise.next_index - 1
            self.require(
                index < journal.base_index
                or (journal.holds(index) and host.holds(index, journal.term_at(index))),
                f"node {host.number} acknowledges entry {index}, which is not durable there",
            )


class LeaderCompleteness(Invariant):
    """The winner of an election has everything in its log that was applied before its term.

    A node that receives its votes late leads a term that has ended, and may lack entries of later
    ones.
    """

    name = "leaders know all"

    def state_changed(self, host: Host, state: int) -> None:
        """Look at the newest entry applied: the log before it is the same by its rules."""
        if state != LEADER or host.node is None:
            return
        journal = host.node.replica.journal
        self._check_lists(host.number, journal)
        entries = self.cluster.log.by_index
        newest = entries.get(self.cluster.log.last_index)
        while newest is not None and newest.term > journal.term:
            newest = entries.get(newest.index - 1)
        if newest is None:
            return
        self.require(
            newest.index < journal.base_index
            or (journal.holds(newest.index) and journal.term_at(newest.index) == newest.term),
            f"node {host.number} leads term {journal.term} without entry {newest.index} of term "
            f"{newest.term}, which node {newest.by} has applied",
        )

    def _check_lists(self, leader: int, journal: Journal) -> None:
        lists = self.cluster.lists
        for index, term, membership in lists.committed[1:]:
            if index >= journal.base_index and lists.commit_of(index).term < journal.term:
                self.require(
                    journal.holds(index) and journal.term_at(index) == term,
                    f"node {leader} leads term {journal.term} without list {membership.version} "
                    f"in entry {index}, which is committed",
                )


class ReplicasAgree(Invariant):
    """Every replica applies the same entry at an index and gets the same digest."""

    name = "one log"

    def applied(self, host: Host, applied: Applied, *, first: bool) -> None:
        """Compare with the first node that applied it."""
        if first:
            return
        known = self.cluster.log.by_index[applied.index]
        self.require(
            known.entry == applied.entry,
            f"nodes {known.by} and {host.number} applied different groups at {applied.index}",
        )
        self.require(
            known.digest == applied.digest and known.replies == applied.replies,
            f"nodes {known.by} and {host.number} came to different digests at {applied.index}",
        )


class LogTimeAdvances(Invariant):
    """Log time never goes back or stands still, and follows the clocks of a majority.

    Within a term, a leader's stamps move by half of what passes at least, less `READING_NS`. No
    stamp is ever ahead of the true time by more than `MOST_SKEW_NS`: faults set one clock at most
    wrong by more. It is looked at when the stamp is made: what is committed late has had time to
    come true. At the end, the leader's time is not behind by more than that either, even if all
    machines have slept for hours.
    """

    name = "time goes on"

    def __init__(self, cluster: Cluster) -> None:
        """Start at the beginning of time."""
        super().__init__(cluster)
        self._last_ns = 0
        self._made: dict[tuple[int, int, int], tuple[int, int]] = {}

    def stamped(self, host: Host, stamp_ns: int) -> None:
        """Compare with the true time, and with the leader's previous timestamp."""
        assert host.node is not None
        led = (host.number, host.lives, host.node.replica.term)
        now_ns = self.cluster.scheduler.now_ns
        self._look_ahead(stamp_ns, now_ns, f"node {host.number} stamps a group")
        before = self._made.get(led)
        self._made[led] = (now_ns, stamp_ns)
        if before is None:
            return
        passed_ns, step_ns = now_ns - before[0], stamp_ns - before[1]
        self.require(
            step_ns >= max(0, passed_ns // 2 - READING_NS),
            f"node {host.number} stamps {step_ns} ns more while {passed_ns} ns pass",
        )

    def _look_ahead(self, stamp_ns: int, now_ns: int, what: str) -> None:
        ahead_ns = stamp_ns - (self.cluster.setting.epoch_ns + now_ns)
        self.require(ahead_ns <= MOST_SKEW_NS, f"{what} {ahead_ns} ns ahead of the true time")

    def applied(self, host: Host, applied: Applied, *, first: bool) -> None:
        """Compare with the previous timestamp, and with the true time."""
        del host
        if not first:
            return
        stamp_ns = entry_stamp_ns(applied.entry)
        step_ns = stamp_ns - self._last_ns
        self._last_ns = stamp_ns
        self.require(step_ns >= 0, f"entry {applied.index} goes back in time")
        self._look_ahead(stamp_ns, applied.at_ns, f"entry {applied.index} is applied")

    def ended(self) -> None:
        """Check that the leader's time has caught up, if it had time to hear from the others."""
        if self.cluster.scheduler.now_ns < self.cluster.healed_at_ns + HEARD_NS:
            return
        for host in self.cluster.hosts.values():
            if host.node is not None and host.node.replica.ready:
                behind_ns = self.cluster.wall_ns() - host.node.replica.clock.next_stamp_ns()
                self.require(
                    behind_ns <= MOST_SKEW_NS,
                    f"the time of leader {host.number} is {behind_ns} ns behind the true time",
                )


class CommitNeverGoesBack(Invariant):
    """Within one life of a node, its commit and applied indexes only grow."""

    name = "commit never goes back"

    def __init__(self, cluster: Cluster) -> None:
        """Know of no life yet."""
        super().__init__(cluster)
        self._seen: dict[tuple[int, int], tuple[int, int]] = {}

    def applied(self, host: Host, applied: Applied, *, first: bool) -> None:
        """Compare with the progress of the same process."""
        del first
        if host.node is None:
            return
        commit = host.node.replica.commit_index
        life = (host.number, host.lives)
        before = self._seen.get(life, (0, 0))
        self._seen[life] = (commit, applied.index)
        self.require(
            commit >= before[0] and applied.index > before[1] and commit >= applied.index,
            f"node {host.number} went from {before} to {(commit, applied.index)}",
        )


class DurableOnAQuorum(Invariant):
    """Everything that is applied, and so everything acknowledged, is on the disks of a quorum.

    That is a majority of the voters in the newest list of the leader that committed it.
    """

    name = "durable on a quorum"

    def applied(self, host: Host, applied: Applied, *, first: bool) -> None:
        """Look at every disk."""
        if first:
            self._check(f"node {host.number} applied", applied.index, applied.term)

    def committed(self, host: Host, index: int) -> None:
        """Look at every disk: the entry may be a member list, which the venue does not apply."""
        assert host.node is not None
        term = host.node.replica.journal.term_at(index)
        self._check(f"node {host.number} committed", index, term)

    def _check(self, what: str, index: int, term: int) -> None:
        voters = self.cluster.lists.commit_of(index).voters
        holders = [
            host.number
            for host in self.cluster.all_hosts
            if host.number in voters and host.holds(index, term)
        ]
        self.require(
            len(holders) > len(voters) // 2,
            f"{what} {index}, durable only on {holders} of the voters {voters}",
        )
