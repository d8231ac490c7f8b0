"""What can go wrong outside the replica's own logic; each error says what to do."""

from collections.abc import Collection
from pathlib import Path


def in_words(members: Collection[int]) -> str:
    """Return a member list as people write it."""
    return ", ".join(map(str, sorted(members)))


class ConsensusError(Exception):
    """An external error stopped the replicated log."""


class NewerVersionError(ConsensusError):
    """A newer version of Quorumbook wrote the journal. Nothing is damaged or changed."""

    def __init__(self, path: Path) -> None:
        """Name the file."""
        super().__init__(
            f"{path} has a newer format than this program knows: install a newer version of "
            "Quorumbook"
        )


class JournalDamageError(ConsensusError):
    """Bytes that were once durable cannot be read back.

    The node must not vote with the remaining data.
    """

    def __init__(self, path: Path, offset: int, what: str) -> None:
        """Name the file, the byte offset and the damage found there."""
        super().__init__(
            f"{path} is damaged at byte {offset}: {what}; do not edit it: set this node's "
            "files aside and rebuild the node with `quorumbook node start N --recover`"
        )
        self.path = path
        self.offset = offset
        self.what = what


class SnapshotGapError(ConsensusError):
    """The journal does not reach back to the snapshot, so the state cannot be rebuilt from them."""

    def __init__(self, snapshot_index: int, first_index: int) -> None:
        """Store the index where the snapshot ends, and the first one in the journal."""
        super().__init__(
            f"the snapshot ends at index {snapshot_index} but the journal starts at {first_index}: "
            "one of them was replaced by hand; run `quorumbook node start N --recover`"
        )
        self.snapshot_index = snapshot_index
        self.first_index = first_index


class MembersChangedError(ConsensusError):
    """This node's log was written with other members than its settings name."""

    def __init__(self, record: Path, before: Collection[int], now: Collection[int]) -> None:
        """Store the record's file name, and both member lists."""
        super().__init__(
            f"node.toml names the members {in_words(now)}, and this node's data was written with "
            f"{in_words(before)} ({record}): write these back. With other members, commands that "
            "were acknowledged could be lost"
        )


class RemovedError(ConsensusError):
    """The cluster has removed this node. Its number is never a member again."""

    def __init__(self, node: int) -> None:
        """Name the node."""
        super().__init__(
            f"node {node} was removed from the cluster: disable its service. To use this machine "
            "again, add it as a new node with `quorumbook members add`"
        )


class NotLeaderError(ConsensusError):
    """This replica is not the leader, or lost the leadership before it could answer."""


class PeerRefusedError(ConsensusError):
    """A connection between two nodes was refused during its handshake."""

    kind = "handshake"
    """The name of its counter."""


class CertificateRefusedError(PeerRefusedError):
    """A node has no valid certificate for its identity, or its peer says that we have none."""

    kind = "certificate"


class GenesisMismatchError(PeerRefusedError):
    """The other node belongs to a cluster with another genesis."""

    kind = "genesis"

    def __init__(self, ours: bytes, theirs: bytes) -> None:
        """Name both genesis hashes."""
        super().__init__(
            f"our genesis is {ours.hex()[:16]}, the peer's is {theirs.hex()[:16]}: "
            "they are nodes of "
            "two clusters; check the peer address or the data directory"
        )


class MemberListError(PeerRefusedError):
    """The other node has another member list: together they could elect two leaders."""

    kind = "members"

    def __init__(
        self,
        peer: int,
        difference: str,
        theirs: Collection[int] = (),
        advice: str = (
            "write the same [[members]] into every node.toml, and restart the nodes whose file was "
            "wrong"
        ),
    ) -> None:
        """Store how the lists differ; `theirs` is empty if the peer has not sent its list."""
        super().__init__(f"{difference}: {advice}")
        self.peer = peer
        self.theirs = frozenset(theirs)


class RemovedPeerError(PeerRefusedError):
    """A node that was removed has connected. It is told so, and stops."""

    def __init__(self, peer: int) -> None:
        """Name the node."""
        super().__init__(f"node {peer} was removed from the cluster")


class WireError(ConsensusError):
    """A peer sent bytes that no correct peer sends; the connection is closed."""


class UnsupportedCoreError(ConsensusError):
    """The installed pysyncobj is not the one whose source this package was written against."""


class LogContradictionError(AssertionError):
    """A peer or a committed entry contradicts what this node knows to be true.

    The replica must stop, not repair. It is no ConsensusError, which would only close a connection.
    """
