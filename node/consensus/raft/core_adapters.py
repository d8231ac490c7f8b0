"""What pysyncobj is given in place of its own journal, transport and poller."""

from collections.abc import Callable
from typing import Any, NamedTuple, Protocol

from pysyncobj.node import Node
from pysyncobj.transport import Transport

from quorumbook.node.consensus.journal.journal import Journal
from quorumbook.node.consensus.journal.journal_record import MEMBERS_ENTRY


class CoreListener(NamedTuple):
    """Who is told what the core does."""

    apply: Callable[[int, int, bytes], None]
    """Gets the index, the term and the bytes of each committed entry."""
    on_members_applied: Callable[[int], None]
    """Gets the index of each committed entry that has a member list."""
    on_member_list: Callable[[int, bytes], None]
    """Gets each appended entry that has a member list."""
    on_cut: Callable[[int], None]
    """Gets the index from which on entries were removed."""
    on_vote: Callable[[int, int], None]
    on_state: Callable[[int], None]


class VoteListener(Protocol):
    """Receives the one message that the core still sends itself."""

    on_vote: Callable[[int, int], None]


class PeerNode(Node):  # type: ignore[misc]
    """A node of the cluster, named by its number.

    The hash is the number so that sets keep one order.
    """

    def __hash__(self) -> int:
        """Return the number."""
        return self._id  # type: ignore[no-any-return]

    def __ne__(self, other: object) -> bool:
        """Compare by number. pysyncobj does for each message."""
        return self is not other and not self == other

    def __eq__(self, other: object) -> bool:
        """Compare by number."""
        return isinstance(other, PeerNode) and self.id == other.id


class PeerNodes(dict[int, PeerNode]):
    """The nodes by number, each made when it is first needed."""

    def __missing__(self, number: int) -> PeerNode:
        node = self[number] = PeerNode(number)
        return node


class CoreLog:
    """A Journal with the method names that pysyncobj calls."""

    def __init__(self, journal: Journal, listener: CoreListener) -> None:
        """Wrap `journal`, and tell `listener` of each change that can concern the members."""
        self._journal = journal
        self._listener = listener

    def __len__(self) -> int:
        return len(self._journal.entries)

    def __getitem__(self, place: int | slice) -> Any:  # noqa: ANN401 - an entry or a list of them.
        return self._journal.entries[place]

    def add(self, payload: bytes, index: int, term: int) -> None:
        """Record an entry."""
        self._journal.append(payload, index, term)
        if payload.startswith(MEMBERS_ENTRY):
            self._listener.on_member_list(index, payload)

    def deleteEntriesFrom(self, place: int) -> None:  # noqa: N802
        """Remove the entries from a list index on."""
        index = self._journal.base_index + place
        # `LogMatching` has reported a leader that asks for this.
        assert index > self._journal.commit, f"committed entry {index} is never cut"
        self._journal.truncate_from(index)
        self._listener.on_cut(index)

    def setRaftCommitIndex(self, index: int) -> None:  # noqa: N802
        """Store the commit index, which never decreases."""
        assert index >= self._journal.commit, f"commit index {index} after {self._journal.commit}"
        self._journal.commit = index

    def getRaftCommitIndex(self) -> int:  # noqa: N802
        """Return the last known commit index."""
        return min(self._journal.commit, self._journal.last_index)

    def setCurrentTerm(self, term: int, vote: int | None) -> None:  # noqa: N802
        """Record term and vote."""
        self._journal.save_vote(term, vote or 0)

    def getCurrentTerm(self) -> int:  # noqa: N802
        """Return the term."""
        return self._journal.term

    def getVotedForNodeId(self) -> int | None:  # noqa: N802
        """Return the vote, or None."""
        return self._journal.vote or None

    def onOneSecondTimer(self) -> None:  # noqa: N802
        """Do nothing: no work depends on this timer."""


class CoreOutbox(Transport):  # type: ignore[misc]
    """Hands the core's votes to `on_vote`."""

    def __init__(self, core: VoteListener, me: PeerNode, others: set[PeerNode]) -> None:
        super().__init__(core, me, others)
        self._core = core

    def send(self, node: PeerNode, message: dict[str, Any]) -> bool:
        """Forward votes, and drop the messages that the guard sends itself."""
        if message["type"] == "response_vote":
            self._core.on_vote(node.id, message["term"])
        return True

    def node_connected(self, node: PeerNode) -> None:
        """Report the connection to the core."""
        self._onNodeConnected(node)

    def node_disconnected(self, node: PeerNode) -> None:
        """Report the loss of the connection to the core."""
        self._onNodeDisconnected(node)

    def deliver(self, node: PeerNode, message: dict[str, Any]) -> None:
        """Pass a peer's message to the core."""
        self._onMessageReceived(node, message)


class NoPoller:
    """Polls nothing."""

    def poll(self, _timeout: float) -> None:
        """No descriptor is pysyncobj's."""
