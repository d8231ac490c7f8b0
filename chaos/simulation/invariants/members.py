"""Invariants of member changes. They read the lists from the logs: see `MemberLists`."""

from typing import TYPE_CHECKING, Final

from quorumbook.chaos.simulation.host import Host
from quorumbook.chaos.simulation.invariants.invariant import Invariant
from quorumbook.chaos.simulation.member_lists import is_removed
from quorumbook.node.membership.member_list import Membership, Wanted

if TYPE_CHECKING:
    from quorumbook.chaos.simulation.cluster import Cluster

_FINDING_NS: Final = 5_000_000_000
"""Time after the end of all faults in which a reader finds the leader."""


class OneVoterAtATime(Invariant):
    """Neighbouring lists in a log differ by one voter at most, and never by the leader.

    When the later one is appended, the earlier one and an entry of the leader's term are committed.
    """

    name = "one voter at a time"

    def appends_list(self, host: Host, membership: Membership) -> None:
        """Compare with the list before it, and with what is committed."""
        assert host.node is not None
        lists, journal = self.cluster.lists, host.node.replica.journal
        before, committed = lists.newest_of(host), lists.last_commit.log_index
        what = f"node {host.number} appends list {membership.version} in term {journal.term}"
        old, new = before.membership.voters, membership.voters
        self.require(
            len(set(old) ^ set(new)) <= 1 and host.number in new,
            f"{what}, which changes the voters from {old} to {new}",
        )
        self.require(
            before.log_index <= committed,
            f"{what}, and the list in entry {before.log_index} is not committed",
        )
        own_commit = min(host.node.replica.commit_index, committed)
        self.require(
            journal.term_at(own_commit) == journal.term,
            f"{what}, before an entry of that term is committed",
        )


class NodesCountByTheirLogs(Invariant):
    """After every append, cut, snapshot and start, a node uses the newest list that it holds.

    A snapshot holds the list of its own index.
    """

    name = "nodes count by their logs"

    def started(self, host: Host) -> None:
        """Look at the list that a node begins with."""
        if self.cluster.setting.changes_members:
            self.log_changed(host)

    def log_changed(self, host: Host) -> None:
        """Compare the list in use with the log, and the snapshot's list with the committed one."""
        assert host.node is not None
        replica, lists = host.node.replica, self.cluster.lists
        held, used = lists.newest_of(host).membership, replica.newest_membership
        voters = tuple(sorted(replica.guard.voters.numbers))
        # The list of `node.toml` has the node's own address, which may have changed since.
        is_same = used == held or used.version == held.version == 0
        self.require(
            is_same and voters == held.voters,
            f"node {host.number} uses list {used.version} and counts {voters}; its log has list "
            f"{held.version} with the voters {held.voters}",
        )
        snapshot = host.store.latest()
        if snapshot is not None:
            own = lists.committed_at(snapshot.index).membership
            self.require(
                snapshot.membership == (own.encode() if own.version else b""),
                f"node {host.number}'s snapshot at {snapshot.index} lacks list {own.version}",
            )


class RemovedMeansGone(Invariant):
    """No log holds the removal of its own node, and no number belongs to two machines.

    A removed node changes neither term nor role of a node that has applied the removal. Once it is
    told, it never runs again. No other node takes itself for removed.
    """

    name = "removed means gone"

    def __init__(self, cluster: Cluster) -> None:
        """Know of no removal yet."""
        super().__init__(cluster)
        self._stopped: set[int] = set()

    def appends_list(self, host: Host, membership: Membership) -> None:
        """Compare the numbers of new members with all earlier ones."""
        lists = self.cluster.lists
        new = set(membership.numbers) - set(lists.newest_of(host).membership.numbers)
        # A deposed leader may give out a number that later lists have, but cannot commit it.
        earlier = [one.membership for one in lists.committed[: membership.version]]
        used = sorted(new & {number for one in earlier for number in one.numbers})
        self.require(not used, f"list {membership.version} gives out {used} again")

    def log_changed(self, host: Host) -> None:
        """Look for the node in its own newest list."""
        held = self.cluster.lists.newest_of(host)
        self.require(
            not is_removed(held.membership, host.number),
            f"node {host.number} holds entry {held.log_index}, which removes it",
        )

    def yielded(self, host: Host, peer: int) -> None:
        """Check who made a node change its term or give up the leadership."""
        assert host.node is not None
        applied = self.cluster.lists.committed_at(host.node.replica.applied_index).membership
        self.require(
            not is_removed(applied, peer),
            f"node {host.number} has applied the removal of node {peer}, and yields to it",
        )

    def learned_of_removal(self, host: Host) -> None:
        """Check that the removal is committed."""
        self._stopped.add(host.number)
        self.require(
            is_removed(self.cluster.lists.current, host.number),
            f"node {host.number} stops as removed, and no committed list removes it",
        )

    def started(self, host: Host) -> None:
        """Check that the node has not been told of its removal."""
        if self._stopped and not self._doubts_removal(host):
            self.require(
                host.number not in self._stopped, f"removed node {host.number} starts again"
            )

    def _doubts_removal(self, host: Host) -> bool:
        """With signatures, a voter stops for good only if its own log says that it leaves."""
        own = self.cluster.lists.newest_of(host).membership.member(host.number)
        return self.cluster.setting.is_protected and (own is None or own.wanted is Wanted.STAY)


class ChangesEnd(Invariant):
    """After the last fault nothing stays wanted, 3 or 5 voters serve, and no removed node runs.

    Readers find the leader at its new address.
    """

    name = "changes end"

    def ended(self) -> None:
        """Compare the last committed list with the machines that run."""
        cluster = self.cluster
        if cluster.changes is None:
            return
        final, state = cluster.lists.current, cluster.describe()
        waiting = [one.number for one in final.members if one.wanted is not Wanted.STAY]
        self.require(not waiting, f"the change of nodes {waiting} does not end: {state}")
        self.require(len(final.voters) in {3, 5}, f"the voters are {final.voters}: {state}")
        listed = {one.number: one.address.host for one in final.members}
        running = {number: host.address for number, host in cluster.hosts.items() if host.alive}
        self.require(running == listed, f"the members are {listed}, and {running} run: {state}")
        self.require(cluster.changes.is_idle, f"the operator still waits: {state}")
        # While a majority waits for an accepted snapshot, no leader can serve a reader.
        serves_at_ns = cluster.healed_at_ns + round(cluster.announced_wait_seconds * 1e9)
        for reader in cluster.readers:
            self.require(
                reader.gave_up_at_ns < serves_at_ns + _FINDING_NS,
                f"reader {reader.number} does not find the leader among {listed}",
            )
