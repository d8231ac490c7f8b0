"""A busy web process takes books and tickers from a follower, for as long as that keeps up.

The nodes and the process's client are the real ones, in the simulator's time.
"""

import asyncio
from collections.abc import Callable, Iterator
from random import Random
from typing import Any

import pytest
import structlog

from quorumbook.chaos.simulation import quiet_logs
from quorumbook.chaos.simulation.host import Host
from quorumbook.client.streams import reader as readers
from quorumbook.client.streams.two_nodes import OneNodeReader
from quorumbook.client.timing import ClientTiming
from quorumbook.client.transport.connection import LoginFailedError
from quorumbook.client.transport.known_nodes import KnownNodes
from quorumbook.cluster.services.web.exchange.venue.broker_client import BrokerClient
from quorumbook.cluster.services.web.exchange.venue.exchange import Exchange
from quorumbook.cluster.services.web.exchange.venue.market_feed import MarketFeed
from quorumbook.cluster.services.web.exchange.venue.markets import LIVE_SECONDS
from quorumbook.cluster.services.web.exchange.venue.stream_nodes import (
    BUSY_CONNECTIONS,
    REST_SECONDS,
    TRY_SECONDS,
    WAIT_SECONDS,
    StreamNodes,
)
from quorumbook.cluster.testing.virtual.link import CUT, LinkFault
from quorumbook.config import chance
from quorumbook.node.domain.terms import Intent
from quorumbook.node.domain.units import PRICE_SCALE
from tests.client.transport.test_leader_watch import QuietCluster

pytestmark = pytest.mark.integration
WEB = "10.0.1.98"
STREAMS = 2
"""The tickers and a book. The account's stream stays with the leader."""
MOVE_SECONDS = TRY_SECONDS + 0.5


class Site(QuietCluster):
    """A web process follows a market, in which another client places ten orders a second."""

    def __init__(self) -> None:
        super().__init__(3)
        self.web_loop = self.begin_process(WEB, "the web process")
        self.connections = self.orders = self.accounts = 0
        self.placed_at: list[float] = []
        self.events: list[Any] = []
        self.longest_wait = 0.0
        """From an order to its change of the book in the web process."""
        self.is_trading = True
        self.finish_work(self._open_market)
        self.in_web(self._follow)
        self.keep_running(self.loop, self._trade(), "the trader")
        self.run(1.0)

    def in_web(self, work: Callable[[], Any]) -> float:
        own, self.loop = self.loop, self.web_loop
        try:
            return self.finish_work(work)
        finally:
            self.loop = own

    async def open_account(self) -> None:
        self.accounts += 1
        await self.client.admin.open_account(
            bytes([self.accounts]) * 20, bytes([self.accounts]) * 32
        )
        await self.client.admin.deposit(self.accounts, 10**12, self.accounts)

    async def _open_market(self) -> None:
        await self.open_account()
        await self.client.admin.create_market(1, "rain")
        await self.client.admin.open_market(1)

    async def _trade(self) -> None:
        while self.is_trading:
            self.orders += 1
            order = 1, Intent.BUY_YES, PRICE_SCALE // 2, 1_000
            self.placed_at.append(self.now_ms)
            reply = await self.client.orders.place(*order, account=1)
            await self.client.orders.cancel(1, order_id=reply.result, account=1)
            await asyncio.sleep(0.1)
        await self.client.orders.place(1, Intent.BUY_YES, 4_000, 1_000, account=1)

    async def _follow(self) -> None:
        nodes, key = KnownNodes.of(self.setting.client_addresses), self.setting.operator
        web = self.web = BrokerClient(nodes, key, None, lambda: None)
        self.stream_nodes = StreamNodes(
            nodes,
            web,
            lambda one: OneNodeReader([one], key, timing=ClientTiming(), random=Random(0)),
            lambda: self.connections,
        )
        web.session._window = 16  # The simulated exchange allows no more.
        await web.open()
        await web.queries.status(linearizable=True)
        self.tickers, self.book = await web.market_data.tickers(), await web.market_data.book(1)
        self.executions = await web.market_data.executions(1)
        self.first_sequence = self.book.book.sequence + 1
        for work in (self.stream_nodes.run(), self._take_depth()):
            self.keep_running(self.web_loop, work, "the web process")

    async def _take_depth(self) -> None:
        async for event in self.book.updates():
            self.events.append(event)
            if event.lots and self.is_trading:
                waited_ms = self.now_ms - self.placed_at[len(self.events) // 2]
                self.longest_wait = max(self.longest_wait, waited_ms / 1_000)

    def become_busy(self) -> Host:
        """Return the follower to which the streams have gone."""
        self.connections = BUSY_CONNECTIONS
        self.run(MOVE_SECONDS)
        assert self.stream_nodes.on_followers == STREAMS
        return self.stream_host

    @property
    def stream_host(self) -> Host:
        return self.hosts[self.tickers.reader.node]

    def streams_at(self, host: Host) -> int:
        feeds = host.node.gateway._services.feeds
        return sum(map(feeds.count, feeds.connections()))

    def disturb(self, sender: Host, receiver: str, fault: LinkFault) -> None:
        self.network.link(sender.address, receiver).add_fault(fault)

    def check_nothing_is_missing(self) -> None:
        self.is_trading = False
        self.run(1.0)
        assert self.violation is None
        sequences = [one.header.stream_sequence - self.first_sequence for one in self.events]
        assert sequences == list(range(2 * self.orders + 1))
        assert (self.book.book.bids, self.tickers.latest[1].bid) == ({4_000: 1_000}, 4_000)


@pytest.fixture
def site() -> Iterator[Site]:
    quiet_logs.silence()
    with chance.replaced(Random(1)):
        made = Site()
        yield made
    for loop in made.network.loops:
        loop.kill()
    for loop in made.network.loops:
        loop.release_pending()
    structlog.reset_defaults()


def test_streams_leave_the_leader_without_a_gap_once_the_process_is_busy(site: Site) -> None:
    site.run(MOVE_SECONDS)
    assert site.streams_at(site.leader) == STREAMS + 1
    follower = site.become_busy()
    assert (site.streams_at(site.leader), site.streams_at(follower)) == (1, STREAMS)
    site.run(5.0)
    assert site.stream_host is follower
    assert site.longest_wait < 0.1
    site.check_nothing_is_missing()


FAULTS: dict[str, Callable[[Site, Host], object]] = {
    "killed": lambda _, host: host.kill(),
    "frozen": lambda _, host: host.loop.pause(),
    "cut off from the leader": lambda site, host: site.disturb(site.leader, host.address, CUT),
    "behind": lambda site, host: site.disturb(
        site.leader, host.address, LinkFault(slow_ns=3 * 10**9)
    ),
    "cut off from the process": lambda site, host: site.disturb(host, WEB, CUT),
    "slow to deliver": lambda site, host: site.disturb(host, WEB, LinkFault(bytes_per_second=500)),
}


@pytest.mark.parametrize("fault", FAULTS)
def test_streams_leave_a_failing_follower_while_they_still_count_as_live(
    site: Site, fault: str
) -> None:
    follower = site.become_busy()
    FAULTS[fault](site, follower)
    site.run(4 * MOVE_SECONDS)
    assert site.stream_host not in {follower, site.leader}
    assert site.longest_wait < LIVE_SECONDS - 1
    site.check_nothing_is_missing()


@pytest.mark.slow
def test_streams_stay_with_the_leader_until_a_follower_is_reachable(site: Site) -> None:
    for host in site.hosts.values():
        if host is not site.leader:
            site.disturb(host, WEB, CUT)
    site.connections = BUSY_CONNECTIONS
    site.run(15.0)
    assert site.streams_at(site.leader) == STREAMS + 1
    assert site.longest_wait < 0.1
    site.network.heal()
    site.run(REST_SECONDS)
    assert site.stream_nodes.on_followers == STREAMS
    site.check_nothing_is_missing()


def test_streams_leave_a_follower_that_becomes_the_leader(site: Site) -> None:
    follower = site.become_busy()
    site.leader.loop.call_soon(site.leader.node.replica.transfer_leadership, follower.number)
    site.run(2 * MOVE_SECONDS)
    assert (site.leading, site.stream_nodes.on_followers) == ([follower], STREAMS)
    site.check_nothing_is_missing()


def test_book_has_the_writes_of_another_process_although_its_follower_lags(site: Site) -> None:
    follower, feeds = site.become_busy(), []
    site.disturb(site.leader, follower.address, LinkFault(slow_ns=200_000_000))

    async def open_market() -> None:
        await site.client.admin.create_market(1, "snow")
        await site.client.admin.open_market(2)

    async def follow() -> None:
        exchange = Exchange(lambda: site.web)
        feeds.append(MarketFeed(exchange, None, None, await site.web.market_data.book(2)))

    site.finish_work(open_market)
    site.in_web(follow)
    site.finish_work(lambda: site.client.orders.place(2, Intent.BUY_YES, 4_000, 1_000, account=1))
    assert not feeds[0].bids
    site.in_web(site.stream_nodes.catch_up)
    assert (feeds[0].bids, site.stream_host) == ({4_000: 1_000}, follower)


def test_books_can_be_read_without_a_leader(site: Site) -> None:
    site.become_busy()
    site.check_nothing_is_missing()
    for host in site.hosts.values():
        if host is not site.stream_host:
            host.loop.pause()
    assert site.in_web(site.stream_nodes.catch_up) < WAIT_SECONDS + 0.1
    assert site.in_web(site.stream_nodes.catch_up) < 0.1
    for host in site.hosts.values():
        host.loop.resume()
    site.run(MOVE_SECONDS)
    assert not site.stream_nodes._catching_up.is_running


def test_streams_never_come_from_a_node_of_another_cluster(site: Site) -> None:
    async def log_in() -> None:
        reader = site.web.stream_reader()
        reader._cluster = bytes(16)
        with pytest.raises(LoginFailedError, match="another cluster"):
            await reader._log_in(reader.address)

    site.in_web(log_in)


def test_streams_leave_a_follower_without_a_leader_although_nobody_trades(site: Site) -> None:
    follower = site.become_busy()
    site.check_nothing_is_missing()
    for other in site.hosts.values():
        site.disturb(other, follower.address, CUT)
    site.run(4 * MOVE_SECONDS)
    assert site.stream_host not in {follower, site.leader}


def test_queries_see_the_writes_of_another_process_while_the_streams_lag(site: Site) -> None:
    follower = site.become_busy()
    site.disturb(site.leader, follower.address, CUT)
    site.finish_work(site.open_account)

    async def preview() -> None:
        order = 1, Intent.BUY_YES, 4_000, 1_000
        found = await site.web.queries.preview(*order, account=2, linearizable=False)
        assert found.cash_free == 10**12 - 4_000_000

    site.in_web(preview)


def test_streams_that_need_several_connections_all_leave_the_leader(
    site: Site, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(readers, "STREAMS_PER_CONNECTION", 1)
    follower = site.become_busy()
    follower.loop.pause()
    site.run(3 * MOVE_SECONDS)
    assert (site.stream_nodes.on_followers, site.streams_at(site.leader)) == (STREAMS, 1)
    site.check_nothing_is_missing()
