"""Readers of a simulated cluster: every answer and every event is judged."""

import struct
from collections.abc import Iterator

import pytest
import structlog

from quorumbook.chaos.history import Operation, Outcome
from quorumbook.chaos.simulation import quiet_logs
from quorumbook.chaos.simulation.cluster import Cluster
from quorumbook.chaos.simulation.committed_log import Applied, CommittedLog
from quorumbook.chaos.simulation.following import Following
from quorumbook.chaos.simulation.invariants.markets import MarketsAreAsShown
from quorumbook.chaos.simulation.invariants.reads import FeedsAreExact, ReadsAreLinearizable
from quorumbook.chaos.simulation.seed_run import Case, run_case
from quorumbook.chaos.simulation.world import Answered, ViolationError
from quorumbook.client.streams.order_queues import OrderQueues
from quorumbook.client.streams.tickers import Ticker
from quorumbook.node.domain import events as layout
from quorumbook.node.domain.records import TREASURY_DEPOSIT_CURSOR
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.protocol.refusals import STATE_REPLACED

HEADER = struct.Struct("<ihhqiiqq")


def event(index: int, stream: int, sequence: int, kind: int = layout.ORDER_CLOSED) -> bytes:
    """Return an event frame."""
    return HEADER.pack(HEADER.size, kind, 0, index, 0, stream, sequence, 7)


def log_of(*groups: list[bytes]) -> CommittedLog:
    """Return a log of these groups' events, from index 2 on."""
    log = CommittedLog()
    for index, events in enumerate(groups, start=2):
        log.add(Applied(index, 1, b"", bytes(32), b"", b"".join(events), 1, 0))
    return log


LOG = log_of(
    [event(2, 1, 1), event(2, 2, 1)],
    [event(3, 1, 2), event(3, 1, 1, layout.DEPTH)],
    [],
    [event(5, 2, 2), event(5, 1, 3)],
)


@pytest.fixture(name="cluster", scope="module")
def _cluster() -> Iterator[Cluster]:
    """Give a cluster that nothing happens in."""
    quiet_logs.silence()
    cluster = Cluster(2, 3, (), record=False)  # An odd seed binds a vault.
    cluster.log = LOG
    yield cluster
    for loop in cluster.network.loops:
        loop.bury()
    structlog.reset_defaults()


def hear(cluster: Cluster, following: Following, *frames: bytes) -> None:
    """Hand frames to the invariant, as they would come."""
    FeedsAreExact(cluster).heard(following, b"".join(frames))


def test_a_stream_is_owed_from_where_it_began(cluster: Cluster) -> None:
    """Of one account or all, of one feed: nothing else, nothing twice, nothing left out."""
    own = Following(LOG, messages.EXECUTIONS, 1)
    own.begin(0)
    hear(cluster, own, event(2, 1, 1), event(3, 1, 2))
    assert own.owes
    hear(cluster, own, event(5, 1, 3))
    assert not own.owes

    everybody = Following(LOG, messages.EXECUTIONS, 0)
    everybody.begin(2)
    hear(cluster, everybody, event(3, 1, 2), event(5, 2, 2), event(5, 1, 3))
    assert not everybody.owes


@pytest.mark.parametrize(
    "frames",
    [
        [event(3, 1, 2)],
        [event(2, 1, 1), event(2, 1, 1)],
        [event(2, 1, 1), event(5, 1, 3)],
        [event(2, 1, 1), event(3, 1, 9)],
        [event(2, 1, 1), event(3, 1, 2), event(5, 1, 3), event(6, 1, 4)],
        [event(2, 2, 1)],
    ],
    ids=["begins late", "twice", "a gap", "altered", "of nowhere", "of another stream"],
)
def test_a_feed_that_is_not_the_log_is_seen(cluster: Cluster, frames: list[bytes]) -> None:
    """Also what looks gapless to the subscriber."""
    following = Following(LOG, messages.EXECUTIONS, 1)
    following.begin(0)
    with pytest.raises(ViolationError, match="feeds are exact"):
        hear(cluster, following, *frames)


def test_an_answer_that_knows_too_little_is_seen(cluster: Cluster) -> None:
    """As of an index before one that was told to anybody, or of none; and one that is not so."""
    reads = ReadsAreLinearizable(cluster)
    reads.answered(Answered(messages.STATUS, 0, True, 3, 3, bytes(32)))
    with pytest.raises(ViolationError, match="as of 3 was asked when 4"):
        reads.answered(Answered(messages.STATUS, 0, True, 4, 3, bytes(32)))
    with pytest.raises(ViolationError, match="nobody has applied more than 5"):
        reads.answered(Answered(messages.STATUS, 0, True, 3, 6, bytes(32)))
    with pytest.raises(ViolationError, match="the log says"):
        reads.answered(Answered(messages.STATUS, 0, True, 3, 3, b"x" * 32))


def test_an_answer_that_no_order_explains_is_seen(cluster: Cluster) -> None:
    """Whatever indexes say: a deposit that ended before the question is in the answer."""
    frames = CommandFrames(1)
    frames.deposit(1, 5, 1)
    cluster.clients[0].history.append(Operation(0, 1, 1, frames.take(), 1, 2, Outcome.OK))

    def told(cursor: int) -> ReadsAreLinearizable:
        reads = ReadsAreLinearizable(cluster)
        treasury = bytes(TREASURY_DEPOSIT_CURSOR) + cursor.to_bytes(8, "little")
        reads.answered(Answered(messages.TREASURY, 0, True, 0, 4, treasury, asked_ns=3))
        return reads

    told(1).ended()
    with pytest.raises(ViolationError, match="no order explains 2 calls"):
        told(0).ended()


def test_a_market_that_is_not_as_shown_is_seen(cluster: Cluster) -> None:
    """A ticker with another price, and a queue in another order, as of an index of the log."""
    markets = MarketsAreAsShown(cluster)
    ticker = Ticker(3, 7, 1, 2, 9, 4_000, 0, 5, 0, 0, 0, 0, 0, 0, 0, 0, 0)
    markets.tickers[3] = struct.pack("<iiqiiqqiiqqqiiq", *ticker[2:])
    markets.shown(ticker)
    markets.shown(ticker._replace(log_index=4))  # Nobody knows what was then.
    with pytest.raises(ViolationError, match="the ticker as of 3"):
        markets.shown(ticker._replace(bid=4_001))

    orders = [struct.pack("<qihhq", order, 4_000, 1, 1, 5) for order in (1, 2)]
    queues = OrderQueues(1)
    queues.log_index = 3
    queues.apply(b"".join(orders))
    markets.queues[3] = b"".join(orders)
    markets.shown(queues)
    markets.queues[3] = b"".join(reversed(orders))
    with pytest.raises(ViolationError, match="the orders as of 3"):
        markets.shown(queues)


def test_readers_are_served_through_failovers(cluster: Cluster) -> None:
    """In a run with faults questions are answered and events are compared."""
    del cluster  # It keeps the logs quiet.
    result = run_case(Case(12))

    assert result.held, result.what
    assert result.reads > 2
    assert result.checks[FeedsAreExact.name] > 5


def test_some_readers_hang_on_nodes_that_are_sent_a_snapshot(cluster: Cluster) -> None:
    """Or else no run shows what becomes of their feeds: questions lead away from such nodes."""
    del cluster  # It keeps the logs quiet.

    def was_told(seed: int) -> bool:
        seen: list[Cluster] = []
        result = run_case(Case(seed, seconds=1.4, kinds=("isolate",)), on_cluster=seen.append)
        assert result.held, result.what
        nodes = [host.node for host in seen[0].hosts.values()]
        return any(node and node.gateway.counters.refusals[STATE_REPLACED] for node in nodes)

    assert any(was_told(seed) for seed in range(7, 30))
