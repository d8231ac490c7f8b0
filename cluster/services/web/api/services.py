"""The parts of a web process, for the operations of its API."""

import asyncio
from collections import Counter, defaultdict
from collections.abc import Callable, Coroutine, Iterable, Mapping
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Final

from quorumbook.client import ClientError, load_key
from quorumbook.client.history.database import open_database
from quorumbook.client.history.own_trading import placing_times
from quorumbook.client.record_types.vault_records import VaultRecord
from quorumbook.client.streams.reader import Reader
from quorumbook.client.streams.two_nodes import OneNodeReader
from quorumbook.client.timing import ClientTiming
from quorumbook.client.transport.connection import Address
from quorumbook.client.transport.known_nodes import KnownNodes
from quorumbook.cluster.runtime.catalogue.store import LIMITS as STORE_LIMITS
from quorumbook.cluster.services.web.exchange.catalogue import Catalogue, Kind, Subjects
from quorumbook.cluster.services.web.exchange.event_index import EventIndex
from quorumbook.cluster.services.web.exchange.flagged_volume import keep_discounting_flagged_volume
from quorumbook.cluster.services.web.exchange.gas_recording import keep_recording_gas
from quorumbook.cluster.services.web.exchange.kept_lists import KeptLists
from quorumbook.cluster.services.web.exchange.node_metrics import RecentLatency
from quorumbook.cluster.services.web.exchange.venue.account_feed import AccountFeed
from quorumbook.cluster.services.web.exchange.venue.broker_client import BrokerClient
from quorumbook.cluster.services.web.exchange.venue.chain import Chain
from quorumbook.cluster.services.web.exchange.venue.exchange import Exchange
from quorumbook.cluster.services.web.exchange.venue.followers import Followers
from quorumbook.cluster.services.web.exchange.venue.forwarded_login import WaitingLogins
from quorumbook.cluster.services.web.exchange.venue.history_lag import HistoryLag
from quorumbook.cluster.services.web.exchange.venue.history_threads import HistoryThreads, asker
from quorumbook.cluster.services.web.exchange.venue.kept_feeds import KeptFeeds
from quorumbook.cluster.services.web.exchange.venue.market_feed import MarketFeed, follow_market
from quorumbook.cluster.services.web.exchange.venue.markets import Markets
from quorumbook.cluster.services.web.exchange.venue.own_clock import OwnClock
from quorumbook.cluster.services.web.exchange.venue.owners import Owners
from quorumbook.cluster.services.web.exchange.venue.past import LIMITS as HISTORY_LIMITS
from quorumbook.cluster.services.web.exchange.venue.past import Past
from quorumbook.cluster.services.web.exchange.venue.pauses import Pauses
from quorumbook.cluster.services.web.exchange.venue.program_addresses import gas_payers
from quorumbook.cluster.services.web.exchange.venue.queue_feed import follow_queues
from quorumbook.cluster.services.web.exchange.venue.stream_nodes import StreamNodes
from quorumbook.cluster.services.web.settings.web_settings import WebSettings, endpoint_of
from quorumbook.cluster.services.web.transport.fairness.command_queue import CommandQueue
from quorumbook.cluster.services.web.transport.fairness.connections import Connections
from quorumbook.cluster.services.web.transport.fairness.fair_store import FairStore
from quorumbook.cluster.services.web.transport.fairness.metering import Meter, current_step
from quorumbook.cluster.services.web.transport.fairness.overload import Overload
from quorumbook.cluster.services.web.transport.fairness.owner_rates import OwnerRates
from quorumbook.cluster.services.web.transport.fairness.shares import Quota, Share, Shares
from quorumbook.cluster.services.web.transport.fairness.unsent_orders import UnsentOrders
from quorumbook.cluster.services.web.transport.http.backends import TOKEN, USER_IP, Backends
from quorumbook.cluster.services.web.transport.http.callers import Caller, Weight
from quorumbook.cluster.services.web.transport.http.headers import Proxies
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.cluster.services.web.transport.http.shared_answers import SharedAnswers
from quorumbook.cluster.services.web.transport.tracing import RequestTracer
from quorumbook.cluster.services.web.users.admission.policy import Admission
from quorumbook.cluster.services.web.users.admission.vault_condition import VaultCondition
from quorumbook.cluster.services.web.users.adoption import Adoption
from quorumbook.cluster.services.web.users.heartbeats import Heartbeats
from quorumbook.cluster.services.web.users.leaderboard import Leaderboard
from quorumbook.cluster.services.web.users.login.logins import Logins
from quorumbook.cluster.services.web.users.login.permissions import open_permissions
from quorumbook.cluster.services.web.users.login.readers import Readers
from quorumbook.cluster.services.web.users.login.refusals import Refusals
from quorumbook.cluster.services.web.users.login.server_key import ServerKey, read_server_key
from quorumbook.cluster.services.web.users.login.unused_keys import UnusedKeys
from quorumbook.cluster.services.web.users.login.wallet_kinds import keep_forgetting_empty_wallets
from quorumbook.cluster.services.web.users.members.privacy import Privacy
from quorumbook.cluster.services.web.users.members.season_saving import keep_saving_season_totals
from quorumbook.cluster.services.web.users.parlay_house import House
from quorumbook.cluster.services.web.users.play import Play
from quorumbook.cluster.services.web.users.retries import Retries, follow_orders
from quorumbook.cluster.services.web.users.rewards import Rewards
from quorumbook.config import chance, clocks
from quorumbook.node.telemetry.histogram import Histogram

VAULT_SECONDS: Final = 10.0
RECENT_EVENTS: Final = 500
"""Archived events that lists include if they cannot page through the archive."""


class Counters:
    """What this process has done, for its metrics."""

    def __init__(self) -> None:
        """Start from 0."""
        self.requests: Counter[tuple[str, int]] = Counter()
        """By path and HTTP status."""
        self.fast_requests = 0
        """Of those, how many took the fast path."""
        self.connections: Callable[[], int] = int
        """Returns how many are open, WebSockets included."""
        self.durations: defaultdict[tuple[str, str], Histogram] = defaultdict(Histogram)
        """In ns, by method and path."""

    def count(self, method: str, path: str, status: int) -> None:
        """Count the answer to the running request, with its duration."""
        self.requests[path, status] += 1
        if current_step.meter is not None:
            self.durations[method, path].observe(
                clocks.monotonic_ns() - current_step.meter.began_ns
            )


class Services:
    """Everything that operations use. Make it in the event loop in which it runs."""

    is_draining = False
    """Whether the process is about to stop, and asks its proxy to use the others."""

    def __init__(self, settings: WebSettings) -> None:  # noqa: PLR0915 - one for each part
        """Read keys and open the database. Raises OSError, ClientError."""
        self.settings: Final = settings
        self.nodes: Final = KnownNodes.of([endpoint_of(one) for one in settings.nodes])
        self.nodes.remember_switch_in(Path(settings.state or Path(settings.server_key).parent))
        self.authorities: Final = Path(settings.authorities) if settings.authorities else None
        self.waiting_logins: Final = WaitingLogins()
        self._broker = load_key(Path(settings.key))
        self.broker: Final = bytes(self._broker.verify_key)
        """The public key that owners approve."""
        self.key: Final[ServerKey] = read_server_key(Path(settings.server_key))
        clock = clocks.monotonic
        self.store: Final = FairStore(open_database(settings.database, limits=STORE_LIMITS))
        self.permissions: Final = open_permissions(self.store, settings)
        self.overload: Final = Overload(clock)
        self.unsent_orders: Final = UnsentOrders(self.overload.order_refusal)
        client = self._own_client = self._client()
        self.exchange: Final = Exchange(self._client, client)
        self.own_clock: Final = OwnClock(client.queries)
        self.followers: Final = Followers(self.nodes, client, self._reader_at)
        self.stream_nodes: Final = StreamNodes(
            self.nodes,
            client,
            self._reader_at,
            lambda: self.counters.connections(),  # noqa: PLW0108 - it is set later
        )
        self.owners: Final = Owners(self._reader(), clock, client)
        self.shares: Final = Shares(settings.rates, self.owners.last_address_of, clock)
        self.rates: Final = OwnerRates(client.queries, self.shares)
        self.connections: Final = Connections(self.shares)
        self.commands: Final = CommandQueue(self.shares.activity, self.overload.order_refusal)
        history = open_database(settings.database, limits=HISTORY_LIMITS)
        self.read_queue: Final = self.overload.public_reads
        threads = HistoryThreads(clock, self.read_queue.refusal)
        self.past: Final = Past(
            history, self.store, self.owners, self._reader, clock, threads=threads
        )
        self.markets: Final = Markets(client, clock, self.past)
        self.house: Final = House(self.store, client.queries, self.markets, clock)
        self.pauses: Final = Pauses(client.queries, client.vault, clock)
        self._adoption = Adoption(self.store, self._reader, self.permissions.refresh)
        self.catalogue: Final = Catalogue(self.store, clock, self.subjects, self._adoption.now)
        self.index: Final = EventIndex(self.markets, self.catalogue, clock)
        self.kept_lists: Final = KeptLists(self.markets.markets, clock)
        self.leaderboard: Final = Leaderboard(self.store, self.owners, self.past, clock)
        self.play: Final = Play(self.store, self.shares)
        self.privacy: Final = Privacy(self.store, self.owners, clock)
        self.rewards: Final = Rewards(self.store)
        self._unused_keys = UnusedKeys(self.store, self.permissions, self._order_times)
        self.logins: Final = Logins(
            self.permissions,
            self.key,
            self.owners,
            self._adoption.now,
            self.shares,
            self._unused_keys,
            readers=Readers(client.queries, clock),
        )
        self.account_feeds: Final = KeptFeeds(
            partial(follow_orders, self.exchange), settings.accounts, "accounts"
        )
        self.market_feeds: Final = KeptFeeds(
            partial(follow_market, self.exchange, self.markets, self.past), settings.books, "books"
        )
        self.queue_feeds: Final = KeptFeeds(
            partial(follow_queues, self.exchange), settings.books, "books"
        )
        self.history_lag: Final = HistoryLag(self.past, self.exchange, self.markets, self.feed_of)
        self.retries: Final = Retries(self.store, self.exchange, self.account_feeds)
        self.heartbeats: Final = Heartbeats(self.exchange, self.shares, self.commands)
        self.refusals: Final = Refusals(self.store, self.owners.last_owner_of)
        self.backends: Final = Backends(settings)
        self.admission: Final = Admission(settings, self.store, client.queries, self.backends)
        self.chain: Final = Chain(settings.chain) if settings.chain else None
        self.vault_condition: Final = VaultCondition(self.chain, self.vault, client.vault.batches)
        self.latency: Final = RecentLatency()
        self.tracer = RequestTracer()
        self.counters: Final = Counters()
        self.shared_answers: Final = SharedAnswers(clock)
        self._vault: VaultRecord | None = None
        self._vault_read_at = float("-inf")
        self._tasks: list[asyncio.Task[None]] = []
        self.proxies: Final = Proxies(settings.proxies)

    def start(self) -> None:
        """Connect to the cluster, and go on for as long as the process runs."""
        parts = (self.exchange, self.markets, self.owners, self.past, self._adoption)
        for part in (
            *parts,
            self.permissions,
            self.logins.streams,
            self._unused_keys,
            self.rates,
            self.retries,
            self.heartbeats,
            self.refusals,
            self.admission,
            self.rewards,
            self.history_lag,
            self.own_clock,
            self.stream_nodes,
        ):
            self.keep_running(part.run())
        if self.chain is not None:
            self.vault_condition.look_if_due()
            payers = partial(gas_payers, self.settings, self._own_client.queries)
            self.keep_running(keep_recording_gas(self.store, payers))
        self.keep_running(
            keep_discounting_flagged_volume(self.settings, self.past, self.markets, self.index)
        )
        self.keep_running(self.permissions.keep_removing_old_rows())
        self.keep_running(keep_forgetting_empty_wallets(self.store, self.owners))
        self.keep_running(keep_saving_season_totals(self.store, self.owners))

    def keep_running(self, work: Coroutine[None, None, None]) -> None:
        """Run work that never ends. If it does, the process must end, too: see `interrupted`."""
        self._tasks.append(asyncio.create_task(work))

    async def interrupted(self) -> bool:
        """Return True once the cluster was restored. Raises the error of a part that ends."""
        restored = asyncio.create_task(self.owners.restored.wait())
        try:
            done, _ = await asyncio.wait([restored, *self._tasks], return_when="FIRST_COMPLETED")
            for task in done:
                task.result()
            return restored in done
        finally:
            restored.cancel()

    async def close(self) -> None:
        """Log out everywhere."""
        for task in self._tasks:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)
        await self.followers.close()
        await self.exchange.close()
        for part in (self.past, self.permissions, self.store):
            part.close()

    @property
    def acknowledged_index(self) -> int:
        """The log index of the newest command of this process that has its reply."""
        return self._own_client.acknowledged_index

    def charge_to(self, caller: Caller, meter: Meter) -> None:
        """Charge the rest of a request to its caller's owner, if that has an account."""
        if caller.account:
            meter.share = self.shares.of_account(caller.account)
            meter.processor = meter.share.processor
        elif caller.address:
            meter.wallet = self.shares.of_wallet(caller.address)

    def admit(self, caller: Caller, share: Share, weight: Weight) -> None:
        """Count a request towards a share. Raises Problem if it may not run now."""
        self.logins.admit(caller, weight)
        if weight is Weight.READ:
            share.take(Quota.READS)
            asker.set(0 if caller.sees_everything else share.name)  # For the history.
        elif weight is Weight.WRITE:
            share.take(Quota.WRITES)

    async def fresh(self) -> None:
        """Return when what is known of events and markets is fresh enough."""
        await self.markets.fresh()
        if not self.owners.cluster:
            await self.owners.current()  # The catalogue needs the cluster's ID.
        await self.catalogue.fresh()

    async def load(self, kind: Kind, numbers: Iterable[int]) -> None:
        """Hold events or markets with their texts, also archived ones. Raises ClientError."""
        load = self.markets.load_events if kind is Kind.EVENT else self.markets.load_markets
        await load(numbers)
        await self.fresh()

    async def load_recent(self) -> None:
        """Hold the newest archived events with their texts. Raises ClientError."""
        await self.markets.fresh()
        await self.markets.archived_events(0, RECENT_EVENTS)
        await self.fresh()

    async def find(self, kind: Kind, name: str) -> int:
        """Return the number of the event or market with this number or slug; 0 if there is none."""
        await self.fresh()
        number = self.catalogue.number(kind, name)
        await self.load(kind, [number])
        held = self.markets.events if kind is Kind.EVENT else self.markets.markets
        return number if number in held else 0

    async def feed_of(self, account: int) -> AccountFeed | None:
        """Return the feed of an account; None if no node tells of it now."""
        with suppress(ClientError, Problem):
            return await self.account_feeds.of(account)
        return None

    async def current_book(self, market: int) -> MarketFeed:
        """Return a market's feed with the caller's own orders. Raises ClientError, Problem."""
        feed = await self.market_feeds.of(market)
        await self.stream_nodes.catch_up()
        return feed

    async def vault(self) -> VaultRecord | None:
        """Return the vault that the exchange is bound to, as of a moment ago; None without one."""
        now = clocks.monotonic()
        if now - self._vault_read_at > VAULT_SECONDS:
            self._vault = await self.exchange.client.vault.state()
            self._vault_read_at = now
        return self._vault

    async def play_currency(self) -> str:
        """Return the name of the play money; "" if the money may be real. Raises ClientError."""
        if not self.owners.cluster:
            await self.owners.current()
        name = self.owners.play_currency
        return name if name and await self.vault() is None else ""

    def peer_of(self, headers: Mapping[bytes, bytes], address: str) -> str:
        """Return from where a request came: what trusted proxies and backends say of it counts."""
        if USER_IP in headers and (user := self.backends.user_address(headers)):
            return user
        return self.proxies.client_address(headers, address)

    def share_of(self, headers: Mapping[bytes, bytes], address: str) -> Share:
        """Return the share of the address from which a request came, or of its backend."""
        if TOKEN in headers and USER_IP not in headers and (name := self.backends.name_of(headers)):
            return self.shares.of_backend(name)
        return self.shares.of_address(self.peer_of(headers, address))

    def admit_backend(self, headers: Mapping[bytes, bytes], is_cancel: bool) -> None:  # noqa: FBT001 - a callback
        """Count a request that has headers of a backend. Raises Problem."""
        share = self.shares.of_backend(self.backends.checked(headers))
        if not is_cancel:
            share.take(Quota.BACKEND_REQUESTS)

    def take(
        self, quota: Quota, count: float, account: int, headers: Mapping[bytes, bytes], hop: str
    ) -> None:
        """Use a quota of an owner or an address, and also of its backend. Raises Problem.

        A backend can name any address, so the quotas of its users alone would not limit it.
        """
        own = self.shares.of_account(account) if account else self.share_of(headers, hop)
        own.take(quota, count)
        name = self.backends.name_of(headers)
        if name and (of_backend := self.shares.of_backend(name)) is not own:
            try:
                of_backend.take(quota, count)
            except Problem:
                own.give_back(quota, count)
                raise

    async def _order_times(self, account: int) -> list[int] | None:
        orders = [one.order_id for one in await self.exchange.client.queries.open_orders(account)]
        if not orders:
            return []
        await self.history_lag.require_account(account)
        found = await self.past.read(partial(placing_times, account, orders))
        return sorted(one // 10**6 for one in found) if len(found) == len(orders) else None

    def subjects(self) -> Subjects:
        """Return what identifies the events and markets that the process holds."""
        return Subjects(self.owners.cluster, self.markets.events, self.markets.markets)

    def _reader(self) -> Reader:
        timing = ClientTiming()
        return Reader(
            self.nodes, self._broker, timing=timing, random=chance.source(), tls=self.authorities
        )

    def _reader_at(self, address: Address) -> Reader:
        return OneNodeReader(
            [address],
            self._broker,
            timing=ClientTiming(),
            random=chance.source(),
            tls=self.authorities,
        )

    def _client(self) -> BrokerClient:
        on_refusal = self.overload.private_reads.refusal
        return BrokerClient(self.nodes, self._broker, self.authorities, on_refusal)
