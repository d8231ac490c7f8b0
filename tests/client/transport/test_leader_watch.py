"""Clients leave a silent leader when the nodes have, and keep one that is only idle or slow.

The nodes and the SDK are the real ones, in the simulator's time, with a launch's timeouts.
"""

import asyncio
from collections.abc import Awaitable, Callable, Iterator
from random import Random

import pytest
import structlog

from quorumbook.chaos.simulation import quiet_logs
from quorumbook.chaos.simulation.cluster import Cluster
from quorumbook.chaos.simulation.host import Host
from quorumbook.chaos.simulation.signed.signed_cluster import wait_until
from quorumbook.client import Client
from quorumbook.client.streams.reader import Reader
from quorumbook.client.timing import ClientTiming
from quorumbook.client.transport.connection import Address
from quorumbook.cluster.runtime.service.source import SILENCE_SECONDS
from quorumbook.cluster.testing.virtual.link import CUT
from quorumbook.node.consensus.raft.timing import Timing
from quorumbook.node.protocol import messages

pytestmark = pytest.mark.integration

LAUNCH = Timing(heartbeat=0.05, election_least=0.3, election_most=0.6)
ADDRESS = "10.0.1.99"
NOTICE_SECONDS = 0.2
"""How long after the election a client may still wait."""


class QuietCluster(Cluster):
    """Some nodes and one client, which is connected to the leader."""

    def __init__(self, nodes: int) -> None:
        """Run until the client has logged in for trading and for reading."""
        super().__init__(0, nodes, (), record=False, timing=LAUNCH)
        self.loop = self.begin_process(ADDRESS, "the client")
        self.events_created = 0
        self.finish_work(self._open)
        self.leader: Host = self.leading[0]

    def _add_clients(self) -> None:
        """Add none of the usual ones."""

    async def _open(self) -> None:
        setting, timing = self.setting, ClientTiming(wall_ns=self.wall_ns)
        self.client = Client(
            setting.client_addresses, setting.operator, window=16, timing=timing, random=Random(0)
        )
        await self.client.open()
        await self.command()
        await self.query()

    async def command(self) -> None:
        """Create an event. Its number shows that no command was lost or doubled."""
        self.events_created += 1
        reply = await self.client.admin.create_event(f"e{self.events_created}", exclusive=False)
        assert reply.result == self.events_created

    async def query(self) -> None:
        """Ask something that only the leader may answer."""
        await self.client._reader.ask(messages.STATUS)

    def finish_work(self, work: Callable[[], Awaitable[object]]) -> float:
        """Run `work` in the client's process, and return the seconds that it took."""
        began_ms, ended_ms = self.now_ms, []

        async def timed() -> None:
            await work()
            ended_ms.append(self.now_ms)

        self.keep_running(self.loop, timed(), "the client")
        while not ended_ms and self.violation is None and self.now_ms < began_ms + 30_000:
            self.run(0.01)
        assert self.violation is None
        return (ended_ms[0] - began_ms) / 1_000

    def seconds_until_a_new_leader(self) -> list[float]:
        """Return a list that gets the time from now until the next election is won."""
        found: list[float] = []
        began_ms = self.now_ms

        def look() -> None:
            if any(host is not self.leader for host in self.leading):
                found.append((self.now_ms - began_ms) / 1_000)
            else:
                self.scheduler.after(1_000_000, look)

        look()
        return found

    def count_connections(self) -> list[str]:
        """Return a list that gets the target of each connection that the client opens."""
        dialled: list[str] = []
        dial = self.network.dial

        def counted(loop, factory, host, port):  # type: ignore[no-untyped-def]
            if loop is self.loop:
                dialled.append(host)
            return dial(loop, factory, host, port)

        self.network.dial = counted  # type: ignore[method-assign]
        return dialled


@pytest.fixture
def cluster(request: pytest.FixtureRequest) -> Iterator[QuietCluster]:
    quiet_logs.silence()
    made = QuietCluster(getattr(request, "param", 3))
    yield made
    for loop in made.network.loops:
        loop.kill()
    for loop in made.network.loops:
        loop.release_pending()
    structlog.reset_defaults()


@pytest.mark.parametrize("work", ["command", "query"])
def test_client_leaves_a_silent_leader_when_the_nodes_have(
    cluster: QuietCluster, work: str
) -> None:
    for _ in range(10):
        cluster.leader.loop.pause()
        elected = cluster.seconds_until_a_new_leader()

        seconds = cluster.finish_work(getattr(cluster, work))

        assert seconds < elected[0] + NOTICE_SECONDS
        cluster.leader.loop.resume()
        cluster.run(1.0)
        (cluster.leader,) = cluster.leading
        cluster.finish_work(getattr(cluster, work))


def test_subscriber_of_a_busy_stream_leaves_a_silent_leader(cluster: QuietCluster) -> None:
    async def follow() -> None:
        await cluster.client._reader.subscribe(messages.VENUE, 0)
        for _ in range(20):
            await cluster.command()
            await asyncio.sleep(0.05)

    cluster.finish_work(follow)
    cluster.leader.loop.pause()
    elected = cluster.seconds_until_a_new_leader()

    async def moved() -> None:
        await wait_until(lambda: cluster.client._reader.reconnections > 0)

    assert cluster.finish_work(moved) < elected[0] + NOTICE_SECONDS


def recorder_at(cluster: QuietCluster, host: Host) -> Reader:
    """Return a reader with the recorder's timing, which follows a stream at `host`."""
    readers: list[Reader] = []

    async def follow() -> None:
        addresses = [Address(*one) for one in cluster.setting.client_addresses]
        addresses.sort(key=lambda one: one.host != host.address)
        timing = ClientTiming(silence=SILENCE_SECONDS)
        readers.append(Reader(addresses, cluster.setting.operator, timing=timing, random=Random(0)))
        await readers[0].subscribe(messages.VENUE, 0)

    cluster.finish_work(follow)
    return readers[0]


def test_idle_recorder_leaves_a_silent_leader_although_it_allows_a_long_silence(
    cluster: QuietCluster,
) -> None:
    reader = recorder_at(cluster, cluster.leader)
    cluster.leader.loop.pause()

    assert cluster.finish_work(lambda: wait_until(lambda: reader.reconnections > 0)) < 2.5


def test_subscriber_learns_that_its_node_has_become_the_leader(cluster: QuietCluster) -> None:
    follower = next(host for host in cluster.hosts.values() if host is not cluster.leader)
    reader = recorder_at(cluster, follower)
    assert cluster.leader.node is not None
    assert not reader._watch.node_leads

    cluster.leader.loop.call_soon(cluster.leader.node.replica.transfer_leadership, follower.number)
    cluster.run(1.0)

    assert cluster.leading == [follower]
    assert reader._watch.node_leads


@pytest.mark.parametrize("cluster", [5], indirect=True)
def test_recorder_asks_a_third_node_if_the_second_is_cut_off_with_the_leader(
    cluster: QuietCluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    reader, leader = recorder_at(cluster, cluster.leader), cluster.leader
    others = sorted(reader._finder.others())
    monkeypatch.setattr(reader._finder, "others", lambda: others)

    for cut_off in (leader.address, others[0].host):
        for rest in others[1:]:
            cluster.network.link(cut_off, rest.host).add_fault(CUT)
            cluster.network.link(rest.host, cut_off).add_fault(CUT)
    cluster.network.link(leader.address, ADDRESS).add_fault(CUT)

    assert cluster.finish_work(lambda: wait_until(lambda: reader.reconnections > 0)) < 4


def test_long_time_without_a_leader_costs_a_recorder_few_logins(cluster: QuietCluster) -> None:
    recorder_at(cluster, cluster.leader)
    cluster.finish_work(cluster.client.close)
    dialled = cluster.count_connections()
    first, second = (host for host in cluster.hosts.values() if host is not cluster.leader)
    cluster.network.link(first.address, second.address).add_fault(CUT)
    cluster.leader.loop.pause()

    cluster.run(20.0)

    assert 2 <= len(dialled) <= 5


def test_client_whose_own_network_was_down_still_leaves_the_next_silent_leader_soon(
    cluster: QuietCluster,
) -> None:
    for host in cluster.hosts.values():
        link = cluster.network.link(host.address, ADDRESS)
        cluster.scheduler.after(6_000_000_000, link.add_fault(CUT))
    cluster.finish_work(cluster.command)

    cluster.leader.loop.pause()
    elected = cluster.seconds_until_a_new_leader()

    assert cluster.finish_work(cluster.command) < elected[0] + NOTICE_SECONDS


def test_recorder_that_stops_reading_does_not_blame_its_node(cluster: QuietCluster) -> None:
    follower = next(host for host in cluster.hosts.values() if host is not cluster.leader)
    connection = recorder_at(cluster, follower)._connection
    assert connection is not None
    assert connection.transport is not None
    dialled = cluster.count_connections()

    connection.transport.pause_reading()
    cluster.run(5.0)

    assert (connection.is_open, dialled) == (True, [])


def test_idle_client_asks_nothing_and_opens_no_connection(cluster: QuietCluster) -> None:
    assert cluster.leader.node is not None
    counters, dialled = cluster.leader.node.gateway.counters, cluster.count_connections()
    before = counters.queries

    for _ in range(5):
        cluster.finish_work(cluster.command)
        cluster.run(2.0)

    assert (counters.queries, dialled) == (before, [])


def test_slow_commits_cost_no_connection(cluster: QuietCluster) -> None:
    dialled = cluster.count_connections()
    for host in cluster.hosts.values():
        host.slow_disk_down(1_500_000_000, lambda: None)

    assert cluster.finish_work(cluster.command) > 1.5
    assert dialled == []


def test_query_does_not_wait_for_slow_disks(cluster: QuietCluster) -> None:
    """After two seconds the leader would refuse it, and the client would log in at each node."""
    dialled = cluster.count_connections()
    for host in cluster.hosts.values():
        host.slow_disk_down(3_000_000_000, lambda: None)
    cluster.keep_running(cluster.loop, cluster.command(), "the client")
    cluster.run(0.1)

    assert cluster.finish_work(cluster.query) < 0.1
    assert dialled == []


def test_leader_that_the_nodes_keep_is_kept_and_costs_one_connection(cluster: QuietCluster) -> None:
    dialled = cluster.count_connections()
    link = cluster.network.link(cluster.leader.address, ADDRESS)

    for _ in range(10):
        cluster.scheduler.after(600_000_000, link.add_fault(CUT))
        assert cluster.finish_work(cluster.command) >= 0.6

    assert len(dialled) == 1
    assert cluster.client.session.reconnections == 0


def test_closed_client_leaves_no_connection_to_the_node_that_it_asked(
    cluster: QuietCluster,
) -> None:
    link = cluster.network.link(cluster.leader.address, ADDRESS)
    cluster.scheduler.after(600_000_000, link.add_fault(CUT))
    cluster.finish_work(cluster.command)

    cluster.finish_work(cluster.client.close)
    cluster.run(0.1)

    assert [cluster.network.reset(ADDRESS, host.address) for host in cluster.hosts.values()] == [
        0
    ] * 3
