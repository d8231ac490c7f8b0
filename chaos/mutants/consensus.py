"""Planted bugs of the log: elections, matching, promises, snapshot transfers."""

from typing import Final

from quorumbook.chaos.mutants.mutant import Mutant

_TAILS: Final = ("--faults", "isolate-leader,bounce,kill-leader,restart,reset")
"""Leaders that are isolated with entries that only they have, and return."""
_CLOCKS: Final = (
    "--faults",
    "clock-skew,kill-leader,bounce,power-loss-everywhere,restart,isolate-leader",
)
"""Leaders that have just started, and clocks that are hours off."""

CONSENSUS: Final = (
    Mutant(
        "a-clock-that-is-off-never-leads",
        "a node whose clock is wrong leads nobody, not even when its log alone has everything",
        "node/consensus/raft/election.py",
        "now < self._defer_until and self.is_second_choice()",
        "self.is_second_choice()",
        breaks=("everything ends",),
        options=("--faults", "clock-skew,disk-loss,kill,restart,isolate,isolate-leader"),
    ),
    Mutant(
        "promises-before-sync",
        "votes and acknowledgements leave before the journal is durable",
        "node/consensus/peers/outbound.py",
        "        self._waiting.append((self._journal.position, peer, message))",
        "        self.send_now(peer, message)",
        breaks=("promises are durable",),
    ),
    Mutant(
        "leader-counts-itself-unsynced",
        "the leader's own log counts toward the quorum before its sync",
        "node/consensus/raft/log_replication.py",
        "        matches = [self._journal.synced_index]",
        "        matches = [self._journal.last_index]",
        breaks=("durable on a quorum",),
    ),
    Mutant(
        "quorum-off-by-one",
        "one node fewer than a majority commits",
        "node/consensus/raft/log_replication.py",
        "matches[-self._voters.majority]",
        "matches[1 - self._voters.majority]",
        breaks=("durable on a quorum",),
    ),
    Mutant(
        "vote-not-durable",
        "term and vote live in memory only",
        "node/consensus/journal/journal.py",
        "        self._record(Record(VOTE, vote, term))\n        self._vote_position = self.position",
        "        self._vote_position = 0",
        breaks=("promises are durable",),
    ),
    Mutant(
        "vote-without-log-check",
        "a voter does not ask whether the candidate's log is as long as its own",
        "node/consensus/raft/election.py",
        "(peer, message.term, message.last_index, message.last_term)\n",
        "(peer, message.term, 1 << 40, 1 << 40)\n",
        breaks=("leaders know all", "no node contradicts itself"),
        options=("--script", "short-log"),
    ),
    Mutant(
        "follower-always-truncates",
        "everything after the previous entry is cut, although it matches",
        "node/consensus/raft/log_matching.py",
        "            if index > journal.last_index or journal.term_at(index) != term:\n"
        "                break\n",
        "            if True:\n                break\n",
        breaks=("durable on a quorum", "leaders know all", "no node contradicts itself"),
        guards_off=True,
    ),
    Mutant(
        "previous-term-not-checked",
        "entries are added behind whatever stands there",
        "node/consensus/raft/log_matching.py",
        "        if ours == previous_term:\n            return None\n",
        "        return None\n",
        breaks=(
            "promises are durable",
            "one log",
            "durable on a quorum",
            "leaders know all",
            "no node contradicts itself",
        ),
        options=_TAILS,
    ),
    Mutant(
        "commit-beyond-verified-prefix",
        "a heartbeat commits entries that the leader has not confirmed",
        "node/consensus/raft/log_matching.py",
        "            self._core.receive_heartbeat(peer, message.term, 0)\n            return False, wanted\n",
        "            self._core.receive_heartbeat(\n"
        "                peer, message.term, min(message.commit, journal.last_index)\n"
        "            )\n            return False, wanted\n",
        breaks=(
            "one log",
            "replay equals live",
            "durable on a quorum",
            "no node contradicts itself",
        ),
        options=_TAILS,
    ),
    Mutant(
        "snapshot-chunks-commit",
        "an offered snapshot moves the commit index over a log that it did not verify",
        "node/consensus/raft/snapshot_transfer.py",
        "    def receive_offer(self, peer: int, message: SnapshotOffer) -> None:\n",
        "    def receive_offer(self, peer: int, message: SnapshotOffer) -> None:\n"
        "        end = min(message.last_index, self._core.journal.last_index)\n"
        "        if end > self._core.commit_index:\n"
        "            self._core._SyncObj__raftCommitIndex = end\n"
        "            self._core.journal.commit = end\n"
        "        self._really_receive_offer(peer, message)\n\n"
        "    def _really_receive_offer(self, peer: int, message: SnapshotOffer) -> None:\n",
        breaks=(
            "one log",
            "replay equals live",
            "durable on a quorum",
            "no node contradicts itself",
        ),
        options=_TAILS,
        guards_off=True,
    ),
    Mutant(
        "snapshot-keeps-conflicting-log",
        "the log after an installed snapshot is kept whatever its term is there",
        "node/consensus/raft/raft_core.py",
        "        agrees = journal.holds(index) and journal.term_at(index) == term\n",
        "        agrees = journal.holds(index)\n",
        breaks=("one log", "durable on a quorum", "leaders know all", "no node contradicts itself"),
        options=_TAILS,
    ),
    Mutant(
        "election-timeout-never-grows",
        "every election has the usual timeout, however long the votes need",
        "node/consensus/raft/election_backoff.py",
        "min(2 * self.factor, self._most)",
        "1.0",
        breaks=("a slow majority elects a leader",),
        options=("--script", "slow-majority"),
    ),
    Mutant(
        "lost-disk-votes",
        "a node that lost its disk votes as if it had promised nothing",
        "node/consensus/raft/raft_guard.py",
        "        return ElectionChecks(\n            may_vote=self._may_vote,\n",
        "        self.recovery.active = False\n"
        "        return ElectionChecks(\n            may_vote=lambda: True,\n",
        breaks=("leaders know all", "one leader a term"),
    ),
    Mutant(
        "clock-jump-of-a-leader",
        "the leader stamps entries with its own wall clock",
        "node/consensus/raft/leader_clock.py",
        "            value = self._corrected(now, clocks)\n",
        "            value = self._wall_ns()\n",
        breaks=("time goes on",),
        options=("--faults", "clock-skew,kill-leader,restart"),
    ),
    Mutant(
        "stamp-without-floor",
        "a new leader does not know the stamps in the log",
        "node/consensus/raft/leader_clock.py",
        "        self._floor = max(self._floor, value)\n        self._stamp = self._floor, now\n"
        "        return self._floor\n",
        "        self._stamp = value, now\n        return value\n",
        breaks=("time goes on",),
        options=_CLOCKS,
    ),
    Mutant(
        "mean-of-two-clocks",
        "a leader that hears one other clock starts half way between the two",
        "node/consensus/raft/leader_clock.py",
        "            value = clocks[max(0, len(clocks) - self._quorum)]\n",
        "            value = (clocks[0] + clocks[-1]) // 2\n",
        breaks=("time goes on",),
        options=_CLOCKS,
    ),
    Mutant(
        "leads-by-its-own-clock",
        "a new process leads by its own clock before it has heard another",
        "node/consensus/raft/leader_clock.py",
        "        return self._anchored or len(",
        "        return True or len(",
        breaks=("time goes on",),
        options=_CLOCKS,
    ),
    Mutant(
        "time-stands-still",
        "behind a log that is ahead, time waits for the clocks",
        "node/consensus/raft/leader_clock.py",
        "            return max(not_passed, stamp + (now - at) // 2)",
        "            return max(not_passed, stamp)",
        breaks=("time goes on",),
        options=_CLOCKS,
    ),
    Mutant(
        "time-does-not-catch-up",
        "after all machines have slept, time goes on where it was",
        "node/consensus/raft/leader_clock.py",
        "            return reached\n",
        "            return steady\n",
        breaks=("time goes on",),
        options=("--faults", "sleep"),
    ),
    Mutant(
        "recovering-node-counts",
        "a node that lost its disk counts toward the quorum",
        "node/consensus/raft/log_replication.py",
        "        if message.recovering:\n            progress.match_index = 0\n",
        "        if message.recovering:\n            progress.match_index = self._journal.last_index\n",
        breaks=("durable on a quorum",),
    ),
    Mutant(
        "applied-before-it-is-committed",
        "a node executes what its own log holds",
        "node/consensus/raft/raft_core.py",
        "        while self._SyncObj__raftLastApplied < self._SyncObj__raftCommitIndex:\n",
        "        while self._SyncObj__raftLastApplied < journal.last_index:\n",
        breaks=("commit never goes back", "durable on a quorum", "no node contradicts itself"),
    ),
    Mutant(
        "old-terms-commit-by-counting",
        "a leader commits entries of older terms because a quorum holds them (figure 8)",
        "node/consensus/raft/log_replication.py",
        "        durable = matches[-self._voters.majority]\n",
        "        durable = matches[-self._voters.majority]\n"
        "        if durable > self._core.commit_index:\n"
        "            self._core._SyncObj__raftCommitIndex = durable\n"
        "            self._journal.commit = durable\n",
        breaks=("leaders know all", "one log"),
        options=("--script", "figure-8", "--nodes", "5"),
    ),
)
