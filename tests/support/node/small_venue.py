"""A venue with a few orders, and a state machine over it, for tests of the runtime's parts."""

from collections.abc import Callable
from time import monotonic_ns

from quorumbook.node.consensus.log_entry import build_entry
from quorumbook.node.domain import commands, terms
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.genesis import Genesis, default_limits
from quorumbook.node.engine.snapshot.encoder import Snapshot
from quorumbook.node.engine.venue import Venue
from quorumbook.node.machine import UNTOUCHED_COLLECTOR, Machine, MachineOwner, fail_stop
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.protocol.encoding import encode_session_open
from quorumbook.node.storage.event_journal import EventJournal
from quorumbook.node.storage.snapshot_meta import SnapshotMeta
from quorumbook.node.storage.snapshot_store import SnapshotStore
from quorumbook.node.storage.snapshotter import Snapshotter
from quorumbook.node.telemetry.stages import StageClock
from tests.support.commands.frames import records_of
from tests.support.consensus.owners import ignore
from tests.support.node.parts import eager_snapshotter

OPERATOR = bytes(range(32))
GENESIS = Genesis(b"the-test-cluster", 0, OPERATOR, default_limits(), NEWEST_RULES)
GENESIS_HASH = bytes(32)
SESSION = 1


def group_of(write: Callable[[CommandFrames], None], first_sequence: int, stamp_ns: int) -> bytes:
    """Return a group of the operator's session with the commands that `write` writes."""
    out = CommandFrames(first_sequence)
    write(out)
    records = records_of(SESSION, out.take())
    return build_entry(records, len(records), stamp_ns)


def opening() -> bytes:
    """Return the group that opens the operator's session."""
    return build_entry([encode_session_open(OPERATOR, 64, bytes(32), bytes(64))], 1, 1)


def populate(out: CommandFrames) -> None:
    """Create an event with two open markets, two funded accounts and three resting orders."""
    out.event_create(True, "race")
    for name in ("one", "two"):
        out.market_create(1, 1, 0, 0, name)
    for market in (1, 2):
        out.lifecycle(commands.MARKET_OPEN, market, 0)
    for number in (1, 2):
        identity = bytes([number]) * 32
        out.account_open(terms.NET, identity[:20], identity)
        out.deposit(number, 1_000_000_000, number)
    for number, market in ((1, 1), (2, 2), (3, 1)):
        out.place(1, market, number, 4_000, terms.BUY_YES, terms.GTC, 100)


def populated_venue() -> Venue:
    """Return a venue after the commands of `populate`."""
    made = Venue(GENESIS)
    made.apply(1, opening())
    made.apply(2, group_of(populate, 1, 2))
    assert sum(made.rejections) == 0
    return made


def machine_of(venue: Venue, store: SnapshotStore) -> tuple[Machine, list[SnapshotMeta], list[int]]:
    """Return a machine over `venue`, the snapshots made durable, and the sizes of replies."""
    durable: list[SnapshotMeta] = []
    published: list[int] = []
    snapshotter = eager_snapshotter(store, lambda meta, _ns: durable.append(meta), _fail)
    events = EventJournal(0, 1 << 20, applied_index=2)
    machine = lone_machine(venue, events, snapshotter, StageClock(monotonic_ns))
    machine.publish = lambda replies, _events: published.append(len(replies))
    return machine, durable, published


def lone_machine(
    venue: Venue, events: EventJournal, snapshotter: Snapshotter, stages: StageClock
) -> Machine:
    """Return a machine that no gateway and no peer listens to."""
    owner = MachineOwner(
        before_entry=ignore,
        publish=ignore,
        confirm=ignore,
        describe=meta_of,
        reload=lambda: Venue(venue.genesis),
        on_replaced=ignore,
        audit=None,
        trace=None,
    )
    return Machine(
        venue,
        events,
        snapshotter,
        stages,
        owner,
        stop=fail_stop,
        collector=UNTOUCHED_COLLECTOR,
        verifier_threads=None,
    )


def _fail(error: BaseException) -> None:
    raise error


def meta_of(snapshot: Snapshot) -> SnapshotMeta:
    """Return the description of the snapshot that a checkpoint becomes."""
    return SnapshotMeta(
        snapshot.log_index,
        1,
        1,
        snapshot.chain_digest,
        snapshot.state_digest,
        snapshot.ledger_digest,
        snapshot.page_count,
        snapshot.stamp_ns,
        GENESIS_HASH,
    )
