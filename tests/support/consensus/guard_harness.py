"""One Raft guard with its journal and core; the test sets the clock and plays all peers."""

from collections.abc import Callable
from pathlib import Path
from random import Random

from quorumbook.chaos.simulation.disk import SimulatedDisk
from quorumbook.node.consensus.journal.journal import Journal
from quorumbook.node.consensus.peers.peer_messages import (
    Append,
    Appended,
    Message,
    PreVote,
    PreVoteRequest,
    Vote,
)
from quorumbook.node.consensus.raft.leader_clock import LeaderClock
from quorumbook.node.consensus.raft.member_history import MemberHistory
from quorumbook.node.consensus.raft.raft_core import RaftCore
from quorumbook.node.consensus.raft.raft_guard import RaftGuard, core_listener
from quorumbook.node.consensus.raft.timing import Timing
from quorumbook.node.membership.member_list import Address, Membership
from tests.support.consensus.owners import FIRST_RULES_ONLY, QUIET_GUARD_OWNER, ignore

GROUP = b"\x00group"


class NoSnapshots:
    """A snapshot port that never provides or installs a snapshot."""

    def copy(self, done: Callable[[None], None]) -> None:
        """Report that there is no snapshot."""
        done(None)

    def receive(self, size: int, blake3: bytes) -> NoSnapshots:
        """Return a receiver that discards the data."""
        del size, blake3
        return self

    def write(self, data: bytes) -> None:
        """Drop it."""

    def install(self, done: Callable[[tuple[int, int] | None], None]) -> None:
        """Refuse it."""
        done(None)

    def discard(self) -> None:
        """Nothing to drop."""


class GuardHarness:
    """Node 1 of a cluster; its messages collect in `sent`."""

    def __init__(
        self,
        nodes: int = 3,
        disk: SimulatedDisk | None = None,
        *,
        recovering: bool = False,
        is_only_truncated: bool = False,
        timing: Timing | None = None,
    ) -> None:
        """Start with all peers connected."""
        self.now = 10.0
        self.disk = disk or SimulatedDisk(Random(1))
        self.sent: list[tuple[int, Message]] = []
        self.applied: list[tuple[int, int, bytes]] = []
        self.peers = list(range(2, nodes + 1))
        self.journal = Journal(Path("/journal"), files=self.disk)
        listener = core_listener(
            lambda: self.guard, lambda *entry: self.applied.append(entry), ignore
        )
        self.core = RaftCore(1, self.peers, self.journal, listener)
        founders = Membership.founding(dict.fromkeys([1, *self.peers], Address("", 0, 0, 0)))
        clock = LeaderClock(lambda: int(self.now * 1e9), lambda: int(self.now * 1e9), nodes)
        clock.update_from_leader(
            int(self.now * 1e9)
        )  # A new process waits for the clocks of a quorum.
        self.guard: RaftGuard = RaftGuard(
            self.core,
            MemberHistory(founders),
            QUIET_GUARD_OWNER,
            send=lambda peer, message: self.sent.append((peer, message)),
            port=NoSnapshots(),
            timing=timing or Timing(),
            now=lambda: self.now,
            random=Random(2),
            clock=clock,
            rules=FIRST_RULES_ONLY,
            recovering=recovering,
            is_only_truncated=is_only_truncated,
        )
        for peer in self.peers:
            self.guard.connect(peer)
        self.sync()
        self.sent.clear()

    def sync(self) -> None:
        """Sync the journal, notify the guard, and apply the committed entries."""
        self.journal.sync()
        self.guard.flushed()
        self.guard.advance()
        self.core.apply_committed(lambda: False)

    def advance_time(self, seconds: float) -> None:
        """Advance the clock and run a heartbeat."""
        self.now += seconds
        self.guard.heartbeat()

    def take_sent[Some](self, kind: type[Some]) -> list[tuple[int, Some]]:
        """Return the messages of one kind sent since the last call."""
        found: list[tuple[int, Some]] = [
            (peer, message) for peer, message in self.sent if isinstance(message, kind)
        ]
        self.sent = [item for item in self.sent if not isinstance(item[1], kind)]
        return found

    def win_election(self) -> None:
        """Win an election with the vote of node 2 (and 3 of five)."""
        voters = self.peers[: (len(self.peers) + 1) // 2]
        self.advance_time(1.0)
        self.sync()
        term = self.take_sent(PreVoteRequest)[0][1].term
        for voter in voters:
            self.guard.receive(voter, PreVote(term, granted=True))
        self.sync()
        for voter in voters:
            self.guard.receive(voter, Vote(term))
        assert self.core.is_leader
        assert self.core.term == term


def accepted(harness: GuardHarness, peer: int, matched: int) -> Appended:
    """Return the answer of a follower that holds everything up to `matched`."""
    probe = harness.guard.peers[peer].probe
    return Appended(harness.core.term, probe, matched + 1, accepted=True, recovering=False)


def entries(first: int, *terms: int) -> list[tuple[bytes, int, int]]:
    """Return consecutive groups from index `first`, one for each term."""
    return [(GROUP, first + at, term) for at, term in enumerate(terms)]


def append(
    term: int, previous: int, previous_term: int, new: list[tuple[bytes, int, int]], commit: int = 0
) -> Append:
    """Return what a leader sends."""
    return Append(term, 0, previous, previous_term, commit, 0, new)
