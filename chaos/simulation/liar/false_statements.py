"""The liar's statements. It confirms to every node whatever that node has."""

from collections.abc import Iterator
from typing import Final, Protocol

from nacl.signing import SigningKey

from quorumbook.chaos.simulation.host import Host
from quorumbook.chaos.simulation.setting import THIEF, replica_key
from quorumbook.chaos.simulation.signed.signed_cluster import SignedCluster
from quorumbook.cluster.testing.virtual.scheduler import Action
from quorumbook.node.assembly import Assembly
from quorumbook.node.confirmation.statement import Point, sign_statement, snapshot_hash
from quorumbook.node.consensus.peers.peer_messages import Message, Stated
from quorumbook.node.storage.data_directory import genesis_hash
from quorumbook.node.storage.snapshot_meta import SnapshotMeta

_SNAPSHOTS: Final = 4
_KEY_SIZE: Final = 32


class Sender(Protocol):
    """The part of the liar that statements need."""

    cluster: SignedCluster
    host: Host
    key: SigningKey

    @property
    def peers(self) -> list[int]:
        """The numbers of the honest nodes."""

    def send(self, peer: int, message: Message) -> None:
        """Send a message that its node knows nothing about."""

    def false_message(self, peer: int, message: Message, reached: Action) -> Message:
        """Return `message`; call `reached` when the node `peer` receives it."""


class FalseStatements:
    """Replaces the statements of the liar's node, for each peer."""

    def __init__(self, liar: Sender) -> None:
        """Begin with statements under its own key only."""
        self._liar = liar
        self._genesis_hash = genesis_hash(liar.cluster.setting.genesis)
        self._snapshots: list[bytes] = []
        self._on_forgery: Action | None = None

    def begin_to_forge(self, reached: Action) -> None:
        """Add statements that only look like those of other replicas, from now on."""
        self._on_forgery = reached

    def vouch_for(self, meta: SnapshotMeta, peer: int) -> None:
        """State a snapshot at once, and in all later statements."""
        self._snapshots = [*self._snapshots, snapshot_hash(meta)][-_SNAPSHOTS:]
        self.send(peer)

    def send(self, peer: int) -> None:
        """Send what `peer` would like to hear."""
        liar, node = self._liar, self._liar.cluster.hosts[peer].node
        if node is None:
            return
        own = self._consent(liar.key, node)
        liar.send(peer, Stated(0, own))
        if self._on_forgery is not None:
            for forged in self._forgeries(own, node):
                liar.send(peer, liar.false_message(peer, Stated(0, forged), self._on_forgery))

    def _consent(self, key: SigningKey, node: Assembly) -> bytes:
        """Return a statement of the node's own history, which includes all that it has stated."""
        venue, latest = node.machine.venue, self._liar.host.store.latest()
        snapshots = [*self._snapshots, *([snapshot_hash(latest)] if latest is not None else [])]
        point, stated = Point(venue.log_index, venue.digest), node.confirmations._saved.point
        return sign_statement(key, self._genesis_hash, point, snapshots, [stated.digest])

    def _forgeries(self, own: bytes, node: Assembly) -> Iterator[bytes]:
        yield node.confirmations._statement  # The node must not take it for another's.
        yield self._consent(THIEF, node)
        for number in self._liar.peers:
            if number != node.replica.node:
                yield bytes(replica_key(number).verify_key) + own[_KEY_SIZE:]
