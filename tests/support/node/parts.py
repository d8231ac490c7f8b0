"""Parts of a node with collaborators that do nothing, for tests of one part by itself."""

from collections.abc import Callable
from time import monotonic_ns

from quorumbook.node.engine.venue import Venue
from quorumbook.node.entry_spacing import EntrySpacing
from quorumbook.node.gateway.queries.venue_reads import VenueReads
from quorumbook.node.machine import Machine
from quorumbook.node.proposer import ProposalSources, Proposer
from quorumbook.node.protocol.messages import CONFIRMATION_SIZE
from quorumbook.node.storage.snapshot_meta import SnapshotMeta
from quorumbook.node.storage.snapshot_store import SnapshotStore
from quorumbook.node.storage.snapshotter import Snapshotter
from tests.support.consensus.owners import ignore


def reads_of(venue: Venue) -> VenueReads:
    """Return the view of a venue on a node whose clock is at 0, and that confirms nothing."""
    return VenueReads(venue, lambda: 0, lambda: bytes(CONFIRMATION_SIZE))


def idle_spacing() -> EntrySpacing:
    """Return the spacing of an event loop that uses no processor."""
    return EntrySpacing(lambda: 0, lambda: 0, ignore)


def idle_proposer(machine: Machine, now_ns: Callable[[], int]) -> Proposer:
    """Return a proposer for which nothing waits, and that has nothing in flight."""
    sources = ProposalSources(
        take=lambda _most: None, waiting=lambda: 0, stamp=lambda: 0, in_flight=lambda: 0
    )
    return Proposer(machine, sources, idle_spacing(), now_ns)


def eager_snapshotter(
    store: SnapshotStore,
    on_durable: Callable[[SnapshotMeta, int], None],
    on_failed: Callable[[BaseException], None],
    now_ns: Callable[[], int] = monotonic_ns,
) -> Snapshotter:
    """Return a snapshotter that commits each snapshot as soon as it is encoded."""
    return Snapshotter(
        store, on_durable, on_failed, now_ns, log_share=lambda: 0.0, may_commit=lambda _meta: True
    )
