"""Snapshots that the liar sends unasked."""

from typing import Final

from blake3 import blake3

from quorumbook.chaos.simulation.faults.injection import Injection
from quorumbook.chaos.simulation.liar.liar import GaveUpError, Liar
from quorumbook.chaos.simulation.setting import THIEF
from quorumbook.chaos.simulation.state_store import encode_copy
from quorumbook.cluster.testing.virtual.scheduler import Action
from quorumbook.node.audit.replay import whole_snapshot
from quorumbook.node.consensus.peers.peer_messages import SnapshotChunk, SnapshotOffer
from quorumbook.node.domain import terms
from quorumbook.node.engine.accounts import keys
from quorumbook.node.storage.snapshot_meta import SnapshotMeta

_TRANSFER: Final = 1 << 30
"""A number that its node never gives to a transfer, so that the node ignores the answers."""


async def false_snapshot(liar: Liar, injection: Injection) -> None:
    """Send a state in which the thief has a key to a trader's account, under the true digest."""
    await liar.pause()
    node, entry = liar.node, liar.entry_of([])
    replay = liar.cluster.histories.replay_to(node.machine.venue.digest)
    replay.digests()
    venue = replay.venue
    if venue.state.account(1) is None or venue.key_by_public(bytes(THIEF.verify_key)):
        raise GaveUpError
    # No node has applied the next entry, so each wants a snapshot that ends with it.
    venue.apply(liar.propose(entry), entry)
    sequence = venue.state.writer.venue_sequence
    keys.grant(venue.state, terms.TRADER, 1, bytes(THIEF.verify_key))
    venue.state.writer.venue_sequence = sequence  # Or later events would change the digest.
    snapshot = whole_snapshot(venue)
    pages = {key: page for key, page in (replay.pages | dict(snapshot.changes)).items() if page}
    victims = injection.random.sample(liar.peers, injection.random.choice((1, 1, 2)))
    for peer in victims:
        _send(liar, peer, pages, node._describe(snapshot), injection.note_effect)
    await liar.until(lambda: liar.cluster.is_quiet)


def send_own_snapshot(liar: Liar, peer: int, reached: Action) -> None:
    """Send the true snapshot of the liar's node. Raises GaveUpError."""
    meta = liar.host.store.latest()
    if meta is None:
        raise GaveUpError
    _send(liar, peer, dict(liar.host.store.pages()), meta, reached)


def _send(
    liar: Liar, peer: int, pages: dict[bytes, bytes], meta: SnapshotMeta, reached: Action
) -> None:
    content, term = encode_copy(pages, meta), liar.node.replica.term
    liar.statements.vouch_for(meta, peer)
    offer = SnapshotOffer(term, _TRANSFER, meta.index, len(content), blake3(content).digest())
    liar.send(peer, offer)
    liar.send(peer, liar.false_message(peer, SnapshotChunk(term, _TRANSFER, 0, content), reached))
