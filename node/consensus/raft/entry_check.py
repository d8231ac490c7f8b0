"""Which of a leader's entries a follower stores, once commands are signed and one node may lie."""

from collections.abc import Callable

from quorumbook.node.consensus.journal.journal_recovery import Entry
from quorumbook.node.consensus.raft.member_history import MemberHistory
from quorumbook.node.consensus.raft.raft_core import COMMANDS, MEMBERS, NO_OP
from quorumbook.node.membership.member_list import Membership, decode_list_entry


class EntryCheck:
    """Keeps entries out of the journal that would stop this node after every start."""

    def __init__(
        self, history: MemberHistory, allows: Callable[[Membership, Membership, bytes], bool]
    ) -> None:
        """Ask `allows` with the list before, a new list, and the signed request in its entry."""
        self._history = history
        self._allows = allows

    def count_valid(self, entries: list[Entry], previous_term: int, leader_term: int) -> int:
        """Return how many of these new entries come before the first that must not be stored."""
        before = None
        for count, (payload, index, term) in enumerate(entries):
            kind = payload[:1]
            if not previous_term <= term <= leader_term or kind not in {COMMANDS, NO_OP, MEMBERS}:
                return count
            previous_term = term
            if kind == MEMBERS:
                try:
                    listed, signed = decode_list_entry(payload[1:])
                except ValueError:
                    return count
                # Stored lists from the first new entry on are about to be cut.
                before = before or self._history.at(index - count - 1)
                if not self._allows(before, listed, signed):
                    return count
                before = listed
        return len(entries)
