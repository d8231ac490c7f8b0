"""The member lists of one node's snapshot and log."""

from collections.abc import Iterable

from quorumbook.node.consensus.journal.journal_record import MEMBERS_ENTRY
from quorumbook.node.consensus.journal.journal_recovery import Entry
from quorumbook.node.membership.member_list import Membership, decode_list_entry, decode_membership


class MemberHistory:
    """A list counts from the moment that its entry is appended, until that entry is cut.

    That is the rule of section 4.1 of the Raft thesis.
    """

    def __init__(self, first: Membership) -> None:
        """Use `first` while neither snapshot nor log has a list."""
        self._first = first
        self._lists = [(0, first)]
        """Each with the index from which on it counts. The indexes ascend, and the first is 0.

        A list counts as soon as it is in the log, committed or not, and goes when its entry is cut.
        """

    @property
    def newest(self) -> Membership:
        """The list that this node counts by."""
        return self._lists[-1][1]

    @property
    def newest_index(self) -> int:
        """The index of its entry; 0 if it comes from the snapshot or the settings."""
        return self._lists[-1][0]

    def at(self, index: int) -> Membership:
        """Return the list as of `index`, which must not be before the snapshot that was loaded."""
        return next(listed for since, listed in reversed(self._lists) if since <= index)

    def load(self, snapshot_index: int, snapshot_list: bytes, entries: Iterable[Entry]) -> None:
        """Start over with a snapshot's list, b"" for none, and the entries after that snapshot."""
        self._lists = [(0, decode_membership(snapshot_list) if snapshot_list else self._first)]
        self._lists += [
            (index, decode_list_entry(payload[1:])[0])
            for payload, index, _term in entries
            if payload.startswith(MEMBERS_ENTRY) and index > snapshot_index
        ]

    def append(self, index: int, payload: bytes) -> None:
        """Count by the list in the entry that the journal has just appended."""
        assert index > self.newest_index, "member lists follow each other as in the log"
        self._lists.append((index, decode_list_entry(payload[1:])[0]))

    def cut(self, index: int) -> bool:
        """Forget the lists from `index` on, whose entries are removed. Return whether any were."""
        assert index > 0, "the list from the snapshot or the settings is never cut"
        if self.newest_index < index:
            return False
        self._lists = [listed for listed in self._lists if listed[0] < index]
        return True
