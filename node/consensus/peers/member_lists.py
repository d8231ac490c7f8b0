"""Two member lists in one cluster: each could have a majority of its own, and so a leader."""

from collections.abc import Callable, Collection
from typing import Final, Protocol

from quorumbook.node.consensus.errors import MemberListError, in_words
from quorumbook.node.consensus.peers.peer_handshake import PeerIdentity
from quorumbook.node.consensus.peers.peer_messages import MemberList, Message
from quorumbook.node.membership.member_list import Membership

_REMEMBERED_SECONDS: Final = 30.0
"""A node that is refused dials ten times a second."""


def list_bits(numbers: Collection[int]) -> int:
    """Return a member list as one byte: bit 0 is node 1."""
    return sum(1 << number - 1 for number in numbers)


def require_same_list(identity: PeerIdentity, peer: int, message: MemberList) -> None:
    """Return if `peer` has the same member list as this node. Raises MemberListError.

    Only the numbers are compared. Addresses may differ: one node may use a host name, another one
    an IP address.
    """
    if message.bits == list_bits(identity.members):
        return
    theirs = [number for number in range(1, 9) if message.bits >> number - 1 & 1]
    if identity.node not in theirs:
        raise MemberListError(peer, f"this node is not among the members of node {peer}")
    difference = (
        f"node {peer} has the members {in_words(theirs)}, this node has "
        f"{in_words(identity.members)}"
    )
    raise MemberListError(peer, difference, theirs)


def require_founder(listed: Membership, node: int, first: Message, peer: int) -> None:
    """Return if `node`, which counts by its settings, names the cluster's first members in `first`.

    With other numbers it could elect a leader for another log. Both ends of the connection to
    `peer` check this. Raises MemberListError.
    """
    if listed.version == 0:
        return
    is_same = not isinstance(first, MemberList) or first.bits == list_bits(listed.founders)
    if node not in listed.founders or not is_same:
        raise MemberListError(
            peer,
            f"the node.toml of node {node} does not name the members {in_words(listed.founders)} "
            "that the cluster was created with",
            advice="the members have changed since, so set `joins = true` in it",
        )


class Admission(Protocol):
    """Decides by the first message of each side whether two nodes work together."""

    def first_message(self) -> Message:
        """Return what this node says first on a connection."""

    def require_admissible(self, peer: int, first: Message) -> None:
        """Return if `peer`, which began with `first`, may connect. Raises PeerRefusedError."""


class FixedMembers:
    """The admission while no log has a member list: all nodes' settings must name the same."""

    def __init__(self, identity: PeerIdentity) -> None:
        """Admit the members of `identity`."""
        self._identity = identity

    def first_message(self) -> Message:
        """Return this node's list."""
        return MemberList(list_bits(self._identity.members))

    def require_admissible(self, peer: int, first: Message) -> None:
        """Raise MemberListError for another list. Older nodes do not send theirs."""
        members = self._identity.members
        if peer not in members:
            raise MemberListError(
                peer, f"node {peer} is not among the members {in_words(members)} of this node"
            )
        if isinstance(first, MemberList):
            require_same_list(self._identity, peer, first)


class MemberLists:
    """Keeps this node from electing a leader while others might elect a second one.

    Nodes with different lists refuse each other, which keeps their logs apart. It does not stop
    both sides from electing a leader: of five nodes, two with a list of three have a majority of
    it, and so have the other three with a list of five. So while such a list is in use, and the
    nodes that may use it are a majority of it, this node votes for nobody. A leader that was
    elected before continues.
    """

    def __init__(self, node: int, now: Callable[[], float]) -> None:
        """Start without other lists; this is node `node`."""
        self._node = node
        self._now = now
        self._seen: dict[int, tuple[frozenset[int], float]] = {}

    def add_conflict(self, error: MemberListError) -> None:
        """Record a peer that was refused because of its list."""
        if error.theirs:
            self._seen[error.peer] = error.theirs, self._now()

    def remove_conflict(self, peer: int) -> None:
        """Record that `peer` now has our list."""
        self._seen.pop(peer, None)

    def may_elect(self, connected: Collection[int]) -> bool:
        """Return whether no other list can have a majority without this node and its peers."""
        since = self._now() - _REMEMBERED_SECONDS
        others = {peer: theirs for peer, (theirs, at) in self._seen.items() if at > since}
        ours = {self._node, *connected} - set(others)
        return all(len(theirs - ours) <= len(theirs) // 2 for theirs in others.values())
