"""The follower's side of replication, as the Raft paper has it.

Nothing that matches is ever cut.
"""

from collections.abc import Callable

from quorumbook.node.consensus.errors import LogContradictionError
from quorumbook.node.consensus.journal.journal import Journal
from quorumbook.node.consensus.journal.journal_recovery import Entry
from quorumbook.node.consensus.peers.peer_messages import Append
from quorumbook.node.consensus.raft.raft_core import RaftCore


class LogMatching:
    """Makes the log equal to the leader's, and returns from where the leader should continue."""

    def __init__(self, core: RaftCore, journal: Journal) -> None:
        """Work on `core` and its `journal`."""
        self._core = core
        self._journal = journal
        self.duplicates = 0
        self.count_valid: Callable[[list[Entry], int, int], int] | None = None
        """See `EntryCheck`. None while this node believes its leader."""
        self.refused_term = 0
        """The term of a leader whose last new entry was not valid; else 0."""
        self.refused_index = 0

    def receive(self, peer: int, message: Append) -> tuple[bool, int]:
        """Store entries of the current leader; return whether they fit, and the next index wanted.

        Raises LogContradictionError if the leader contradicts committed entries: one of the two
        nodes is broken, and a repair would lose acknowledged commands.
        """
        core = self._core
        assert message.term >= core.term, "the guard has refused an earlier term"
        committed = core.commit_index
        accepted, wanted = self._match(peer, message)
        assert core.term == message.term, "a follower has its leader's term"
        assert not core.is_leader, "a leader takes no entries"
        assert wanted <= self._journal.last_index + 1, "a follower asks for no entry after a gap"
        if accepted:
            assert wanted > message.previous_index, "the accepted entry is in the log"
        if core.commit_index != committed:
            assert accepted, "a log that differs from the leader's commits nothing"
            assert committed < core.commit_index < wanted, "only verified entries are committed"
            assert core.commit_index <= message.commit, "a follower commits after its leader"
        return accepted, wanted

    def _match(self, peer: int, message: Append) -> tuple[bool, int]:
        journal = self._journal
        previous, previous_term, entries = (
            message.previous_index,
            message.previous_term,
            message.entries,
        )
        base = journal.base_index
        if previous < base:
            # Everything up to our base is committed, and therefore equal on both sides.
            end = entries[-1][1] if entries else previous
            if end <= base:
                self._core.receive_heartbeat(peer, message.term, min(message.commit, end))
                return True, end + 1
            entries = entries[base - previous :]
            previous, previous_term = base, journal.term_at(base)
        wanted = self._find_mismatch(previous, previous_term)
        if wanted is not None:
            self._core.receive_heartbeat(peer, message.term, 0)
            return False, wanted
        return True, self._extend(peer, message, (previous, previous_term), entries)

    def refuses(self, term: int) -> bool:
        """Return whether this log cannot go on with the next entry of the leader of `term`."""
        # A snapshot may have taken this node past that entry.
        return term == self.refused_term != 0 and self._core.commit_index < self.refused_index

    def _find_mismatch(self, previous: int, previous_term: int) -> int | None:
        """Return None if our log has (previous, term), else the index to send from."""
        journal = self._journal
        if previous > journal.last_index:
            return journal.last_index + 1
        ours = journal.term_at(previous)
        if ours == previous_term:
            return None
        commit = self._core.commit_index
        if previous <= commit:
            raise LogContradictionError(
                f"the leader has term {previous_term} at committed entry {previous}, we have {ours}"
            )
        while previous - 1 > commit and journal.term_at(previous - 1) == ours:
            previous -= 1
        return previous

    def _extend(
        self, peer: int, message: Append, previous: tuple[int, int], entries: list[Entry]
    ) -> int:
        """Append the new entries after `previous`, and truncate only conflicts.

        Return the next index.
        """
        journal = self._journal
        known = 0
        for _payload, index, term in entries:
            if index > journal.last_index or journal.term_at(index) != term:
                break
            previous = (index, term)
            known += 1
        self.duplicates += known
        entries = entries[known:]
        if entries and self.count_valid is not None:
            count = self.count_valid(entries, previous[1], message.term)
            self.refused_term = message.term if count < len(entries) else 0
            self.refused_index = previous[0] + 1 + count
            entries = entries[:count]
        if not entries:
            self._core.receive_heartbeat(peer, message.term, min(message.commit, previous[0]))
            return previous[0] + 1
        if previous[0] < journal.last_index and previous[0] < self._core.commit_index:
            raise LogContradictionError(
                f"the leader replaces entry {previous[0] + 1}, "
                f"committed up to {self._core.commit_index}"
            )
        end = entries[-1][1]
        self._core.receive_append(peer, message.term, previous, entries, min(message.commit, end))
        assert journal.last_index == end, "the core has stored every new entry"
        return end + 1
