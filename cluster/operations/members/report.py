"""The member list as a node reports it, and in words."""

from typing import Final, NamedTuple, Self

from quorumbook.client.record_types.member_records import MemberRecord
from quorumbook.node.membership.member_list import Address, ListedMember, Membership, Wanted
from quorumbook.node.protocol.messages import MemberState

_STATES: Final = {
    MemberState.CATCHING_UP: "catching up",
    MemberState.LOADING_SNAPSHOT: "loading a snapshot",
    MemberState.RECOVERING: "recovering, without a vote",
    MemberState.PROGRAM_TOO_OLD: "its version is too old for the cluster's rules",
}
_SILENT_MS: Final = 2_000


class Report(NamedTuple):
    """The list, and how far each member is."""

    listed: Membership
    records: dict[int, MemberRecord]

    @classmethod
    def of(cls, records: list[MemberRecord]) -> Self:
        """Return the report in an answer to MEMBERS."""
        members = tuple(
            ListedMember(
                one.number,
                Address(one.host, one.client_port, one.peer_port, one.http_port),
                one.votes,
                Wanted(one.wanted),
            )
            for one in records
        )
        head = (records[0].version, members, records[0].next_number, records[0].first_joined)
        return cls(Membership(*head), {one.number: one for one in records})

    @property
    def leader(self) -> int:
        """Return the leader's number, 0 if it is unknown."""
        return next((one.number for one in self.records.values() if one.leads), 0)

    def is_new(self, number: int) -> bool:
        """Return whether a node is a learner from which the leader has heard nothing."""
        one = self.records[number]
        return not one.votes and one.state == MemberState.NOT_CONNECTED and one.behind < 0

    def role(self, number: int) -> str:
        """Return leader, voter or learner."""
        one = self.records[number]
        return "leader" if one.leads else "voter" if one.votes else "learner"

    def state(self, number: int) -> str:
        """Return what a node is doing and what happens to it next; "" for a voter in step."""
        one = self.records[number]
        notes = [_STATES.get(MemberState(one.state), "")]
        if self.is_new(number):
            notes = ["has not connected yet"]
        elif one.state == MemberState.NOT_CONNECTED or one.silent_ms >= _SILENT_MS:
            notes.append(f"silent for {one.silent_ms // 1_000} s")
        successors = [other.number for other in self.listed.members if other.wanted is Wanted.VOTE]
        if one.wanted == Wanted.VOTE:
            notes.append("becomes a voter when it has caught up")
        elif one.wanted == Wanted.LEAVE and successors:
            notes.append(f"leaves when node {successors[0]} has caught up")
        elif one.wanted == Wanted.LEAVE:
            notes.append("is leaving")
        return "; ".join(filter(None, notes))
