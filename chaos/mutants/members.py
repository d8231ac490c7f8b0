"""Planted bugs of member changes: who counts, when a list is appended, and which list is used."""

from typing import Final

from quorumbook.chaos.mutants.mutant import Mutant

MEMBERS: Final = (
    Mutant(
        "learner-acknowledges",
        "a learner's acknowledgement counts toward the quorum",
        "node/consensus/raft/log_replication.py",
        "        return self._voters.others\n",
        "        return list(self._peers.values())\n",
        breaks=("durable on a quorum", "no node contradicts itself"),
        options=("--faults", "join"),
    ),
    Mutant(
        "learner-elects",
        "learners are asked for votes, and these count",
        "node/consensus/raft/election.py",
        "        return self._voters.others\n",
        "        return list(self._voters._peers.values())\n",
        breaks=("leaders are elected", "no node contradicts itself"),
        options=("--faults", "join,hand-over,transfer"),
    ),
    Mutant(
        "list-before-own-commit",
        "a new leader appends a member list before an entry of its term is committed",
        "node/consensus/raft/member_changes.py",
        "        return core.journal.term_at(core.commit_index) == core.term\n",
        "        return core.is_leader\n",
        breaks=("one voter at a time",),
        options=("--script", "rival-lists"),
    ),
    Mutant(
        "two-lists-at-once",
        "a member list is appended before the last one is committed",
        "node/consensus/raft/member_changes.py",
        "        return self._history.newest_index <= self._core.commit_index\n",
        "        return True\n",
        breaks=("one voter at a time", "no node contradicts itself"),
        options=("--faults", "resize,replace"),
    ),
    Mutant(
        "cut-list-stays",
        "a member list stays in use after its entry was cut",
        "node/consensus/raft/member_history.py",
        "        if self.newest_index < index:\n",
        "        if index >= 0:\n",
        breaks=("nodes count by their logs", "no node contradicts itself"),
        options=("--script", "lost-request"),
    ),
    Mutant(
        "restart-forgets-lists",
        "a restart uses the member list of node.toml",
        "node/consensus/raft/member_history.py",
        "        self._lists += [\n",
        "        self._lists = [(0, self._first)]\n        _forgotten = [\n",
        breaks=("nodes count by their logs",),
        options=("--faults", "join,bounce"),
    ),
    Mutant(
        "snapshot-holds-newest-list",
        "a snapshot holds the newest member list instead of the one at its index",
        "node/assembly.py",
        "        return self.replica.membership_at(index)\n",
        "        return self.replica.newest_membership\n",
        breaks=("nodes count by their logs",),
        options=("--faults", "join,leave"),
    ),
    Mutant(
        "removed-node-gets-its-removal",
        "the leader sends a removed node the entry that removes it",
        "node/consensus/raft/peer_table.py",
        "for number in newest.numbers if number != self._node]",
        "for number in sorted({*newest.numbers, *self.listed}) if number != self._node]",
        breaks=("removed means gone",),
        options=("--faults", "replace"),
    ),
    Mutant(
        "number-given-out-twice",
        "a new machine gets the number of a removed one",
        "node/membership/requests.py",
        "    return current.next_number\n",
        "    return max(current.numbers) + 1\n",
        breaks=("removed means gone",),
        options=("--faults", "leave"),
    ),
    Mutant(
        "learner-refuses-to-vote",
        "a learner does not vote, although it may be a voter without knowing it",
        "node/consensus/raft/raft_guard.py",
        "        return not self.recovery.has_lost_votes and self.member_lists.may_elect(connected)\n",
        "        may_elect = self.member_lists.may_elect(connected) and self.voters.include_this_node\n"
        "        return not self.recovery.has_lost_votes and may_elect\n",
        breaks=("changes end",),
        options=("--script", "unaware-voter"),
    ),
)
