"""The invariants of simulated readers' answers and events."""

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

pytestmark = pytest.mark.integration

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
        loop.release_pending()
    structlog.reset_defaults()


def hear(cluster: Cluster, following: Following, *frames: bytes) -> None:
    """Pass frames to the invariant, as a subscriber would."""
    FeedsAreExact(cluster).received_events(following, b"".join(frames))


def test_subscription_expects_exactly_its_events_from_its_start(cluster: Cluster) -> None:
    own = Following(LOG, messages.EXECUTIONS, 1)
    own.begin(0)
    hear(cluster, own, event(2, 1, 1), event(3, 1, 2))
    assert own.has_missing_events
    hear(cluster, own, event(5, 1, 3))
    assert not own.has_missing_events

    everybody = Following(LOG, messages.EXECUTIONS, 0)
    everybody.begin(2)
    hear(cluster, everybody, event(3, 1, 2), event(5, 2, 2), event(5, 1, 3))
    assert not everybody.has_missing_events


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
def test_feed_that_differs_from_the_log_is_detected(cluster: Cluster, frames: list[bytes]) -> None:
    following = Following(LOG, messages.EXECUTIONS, 1)
    following.begin(0)
    with pytest.raises(ViolationError, match="feeds are exact"):
        hear(cluster, following, *frames)


def test_stale_or_wrong_answer_is_detected(cluster: Cluster) -> None:
    reads = ReadsAreLinearizable(cluster)
    reads.answered(Answered(messages.STATUS, 0, True, 3, 3, bytes(32)))
    with pytest.raises(ViolationError, match="as of 3 was asked when 4"):
        reads.answered(Answered(messages.STATUS, 0, True, 4, 3, bytes(32)))
    with pytest.raises(ViolationError, match="nobody has applied more than 5"):
        reads.answered(Answered(messages.STATUS, 0, True, 3, 6, bytes(32)))
    with pytest.raises(ViolationError, match="the log says"):
        reads.answered(Answered(messages.STATUS, 0, True, 3, 3, b"x" * 32))


def test_answer_that_is_not_linearizable_is_detected(cluster: Cluster) -> None:
    frames = CommandFrames(1)
    frames.deposit(1, 5, 1)
    cluster.clients[0].history.append(Operation(0, 1, 1, frames.take(), 1, 2, Outcome.OK))

    def read_with(cursor: int) -> ReadsAreLinearizable:
        reads = ReadsAreLinearizable(cluster)
        treasury = bytes(TREASURY_DEPOSIT_CURSOR) + cursor.to_bytes(8, "little")
        reads.answered(Answered(messages.TREASURY, 0, True, 0, 4, treasury, asked_ns=3))
        return reads

    read_with(1).ended()
    with pytest.raises(ViolationError, match="no order explains 2 calls"):
        read_with(0).ended()


def test_ticker_or_book_that_differs_from_the_log_is_detected(cluster: Cluster) -> None:
    markets = MarketsAreAsShown(cluster)
    ticker = Ticker(3, 7, 1, 2, 9, 4_000, 0, 5, 0, 0, 0, 0, 0, 0, 0, 0, 0)
    markets.tickers[3] = struct.pack("<iiqiiqqiiqqqiiq", *ticker[2:])
    markets.received_market_data(ticker)
    markets.received_market_data(ticker._replace(log_index=4))  # Nobody knows what was then.
    with pytest.raises(ViolationError, match="the ticker as of 3"):
        markets.received_market_data(ticker._replace(bid=4_001))

    orders = [struct.pack("<qihhq", order, 4_000, 1, 1, 5) for order in (1, 2)]
    queues = OrderQueues(1)
    queues.log_index = 3
    queues.apply(b"".join(orders))
    markets.queues[3] = b"".join(orders)
    markets.received_market_data(queues)
    markets.queues[3] = b"".join(reversed(orders))
    with pytest.raises(ViolationError, match="the orders as of 3"):
        markets.received_market_data(queues)


def test_simulated_read_clients_are_served_during_failovers(cluster: Cluster) -> None:
    del cluster  # It keeps the logs quiet.
    result = run_case(Case(12))

    assert result.held, result.what
    assert result.reads > 2
    assert result.checks[FeedsAreExact.name] > 5


def test_some_seeds_keep_a_reader_on_a_node_that_installs_a_snapshot(cluster: Cluster) -> None:
    """Otherwise no run would test what happens to that reader's feeds."""
    del cluster  # It keeps the logs quiet.

    def was_notified(seed: int) -> bool:
        seen: list[Cluster] = []
        result = run_case(Case(seed, seconds=1.4, kinds=("isolate",)), on_cluster=seen.append)
        assert result.held, result.what
        nodes = [host.node for host in seen[0].hosts.values()]
        return any(node and node.gateway.counters.refusals[STATE_REPLACED] for node in nodes)

    assert any(was_notified(seed) for seed in range(7, 30))
