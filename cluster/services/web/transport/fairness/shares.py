"""Who counts as one client, and the quotas that each client has.

A client is an owner, an address or a backend. An owner is a wallet with all its accounts,
subaccounts, agents and API keys. Requests without an account count towards their IP address, or its
/64 prefix in IPv6. Those of a backend that forwards no user count towards the backend.
"""

import ipaddress
import math
from collections import Counter, OrderedDict
from collections.abc import Callable, Hashable, Mapping
from enum import StrEnum
from functools import lru_cache
from typing import Final

from quorumbook.cluster.services.web.settings.web_settings import RateSettings
from quorumbook.cluster.services.web.transport.fairness.processor import Activity, ProcessorShare
from quorumbook.cluster.services.web.transport.fairness.token_bucket import Rate, TokenBucket
from quorumbook.cluster.services.web.transport.http.callers import Caller
from quorumbook.cluster.services.web.transport.http.problems import Problem, refused
from quorumbook.config import clocks

KNOWN_MAX: Final = 100_000
"""Clients. One that comes back after so many others begins with full quotas."""
UNINVITED_AN_HOUR: Final = 120
"""Wallets that may join an exchange with play money from one address without an invitation."""
_HISTORY_DEBT: Final = 600.0
"""In seconds. One query can use the share of many seconds, so little of a debt is forgiven."""
_HISTORY_DEBT_OF_OWNER: Final = 4.0
"""A stalled database looks like an expensive query, and must not keep a bot from its fills."""
_IPV6_PREFIX: Final = 64
_FAILED_CHECKS: Final = Rate(0.1, 30)
_CHAIN_BURST_SECONDS: Final = 30
_READ_BURSTS_OF_ADDRESS: Final = 3
"""The people behind one address may all open the page in the same moment."""
_CHAIN_USERS_OF_ADDRESS: Final = 10


class Quota(StrEnum):
    """What is limited. The names are labels of the metrics, and most are names of settings."""

    READS = "reads"
    WRITES = "writes"
    PROCESSOR = "processor"
    CONNECTIONS = "connections"
    CHANNELS = "channels"
    ROWS = "rows_an_hour"
    DOWNLOADS = "megabytes_an_hour"
    API_KEYS = "api_keys"
    CHAIN_CALLS = "chain_calls"
    FAILED_SIGNATURES = "failed_signatures"
    JOINS = "joins"
    BACKEND_REQUESTS = "backend_requests"


_RAISED: Final = (Quota.READS, Quota.WRITES)
_RAISED_CORES_MAX: Final = 0.75
"""However high an owner's factor is, the others keep a part of the event loop."""
_EXCESS: Final = {
    Quota.READS: "you send too many reads",
    Quota.WRITES: "you send too many writes",
    Quota.ROWS: "you have stored too many logins, API keys and settings",
    Quota.DOWNLOADS: "you have downloaded too much",
    Quota.CHAIN_CALLS: "your requests have caused too many calls to the chain",
    Quota.FAILED_SIGNATURES: "you have sent too many wrong signatures",
    Quota.JOINS: "too many people have joined just now",
    Quota.BACKEND_REQUESTS: "this backend sends too many requests",
}


class Share:
    """What one owner or one address uses of this process."""

    __slots__ = (
        "_buckets",
        "_history",
        "_rates",
        "_shares",
        "_streams",
        "channels",
        "factor",
        "name",
        "orders",
        "processor",
    )

    def __init__(self, shares: Shares, name: Hashable, rates: dict[Quota, Rate]) -> None:
        """Start with full quotas."""
        self._shares = shares
        self._rates = rates
        self._buckets: dict[Quota, TokenBucket] = {}
        self._streams: ProcessorShare | None = None
        self._history: ProcessorShare | None = None
        self.name = name
        self.processor = ProcessorShare(name, rates[Quota.PROCESSOR], shares.activity)
        """For requests and commands."""
        self.channels = 0
        """How many channels its WebSockets follow together."""
        self.factor = 1
        """By which the operators have raised this owner's rates."""
        self.orders: TokenBucket | None = None
        """An estimate of what the exchange still allows this owner."""

    def rate_of(self, quota: Quota) -> Rate:
        """Return one of this client's rates."""
        rate = self._rates[quota]
        if quota is Quota.PROCESSOR:
            return rate.times(max(1, min(self.factor, _RAISED_CORES_MAX / rate.a_second)))
        return rate.times(self.factor) if quota in _RAISED else rate

    def set_factor(self, factor: int) -> None:
        """Multiply the reads, the writes and the processor time of requests."""
        if factor != self.factor:
            self.factor = factor
            self.processor.set_rate(self.rate_of(Quota.PROCESSOR))
            for quota in _RAISED:
                self._buckets[quota] = TokenBucket(self.rate_of(quota), self._shares.clock())

    @property
    def is_address(self) -> bool:
        """Whether the client is an address, and not an owner."""
        return isinstance(self.name, str)

    @property
    def streams(self) -> ProcessorShare:
        """The time for subscriptions. It is separate, so that they do not delay its own orders."""
        if self._streams is None:
            rate = self._rates[Quota.PROCESSOR]
            self._streams = ProcessorShare(self.name, rate, self._shares.activity)
        return self._streams

    @property
    def history(self) -> ProcessorShare:
        """The time for queries of the history, in their threads and in the database."""
        if self._history is None:
            rate = self._rates[Quota.PROCESSOR]
            debt_max = _HISTORY_DEBT if self.is_address else _HISTORY_DEBT_OF_OWNER
            self._history = ProcessorShare(self.name, rate, self._shares.activity, debt_max)
        return self._history

    def take(self, quota: Quota, count: float = 1) -> None:
        """Use some of a quota. Raises Problem with the time to wait if too little is left."""
        self._shares.take(quota, self._bucket(quota), count)

    def try_take(self, quota: Quota) -> bool:
        """Use one of a quota, or return False if none is left."""
        return not self._bucket(quota).take(1, self._shares.clock())

    def give_back(self, quota: Quota, count: float = 1) -> None:
        """Undo a `take`."""
        self._buckets[quota].give_back(count)

    def refusal(self, quota: Quota, message: str, wait_seconds: float) -> Problem:
        """Count a refusal, and return its answer."""
        return self._shares.refusal(quota, message, wait_seconds)

    def _bucket(self, quota: Quota) -> TokenBucket:
        bucket = self._buckets.get(quota)
        if bucket is None:
            bucket = self._buckets[quota] = TokenBucket(self._rates[quota], self._shares.clock())
        return bucket


class Shares:
    """The shares of all clients of one process."""

    def __init__(
        self,
        settings: RateSettings,
        wallet_of: Callable[[int], bytes],
        clock: Callable[[], float] = clocks.monotonic,
    ) -> None:
        """`wallet_of` returns the wallet that owns an account, or nothing if that is not known."""
        self.settings: Final = settings
        self.clock: Final = clock
        self.activity: Final = Activity()
        self.refusals: Final = Counter(dict.fromkeys(Quota, 0))
        self.is_connected: Callable[[Share], bool] = lambda _: False
        """A client with open connections is never forgotten."""
        self._wallet_of = wallet_of
        self._of_owner = _rates_of_owner(settings)
        self._of_address = _rates_of_address(self._of_owner)
        self._known: OrderedDict[Hashable, Share] = OrderedDict()
        self._raised: set[Share] = set()
        self._backends: dict[str, Share] = {}
        """They are never forgotten, or a backend with many users would get full quotas again."""

    def set_factors(self, factors: Mapping[int, int]) -> None:
        """Raise the rates of the owners of these accounts, and reset those of all others."""
        wanted = {self.of_account(account): factor for account, factor in factors.items()}
        for share in self._raised | wanted.keys():
            share.set_factor(wanted.get(share, 1))
        self._raised = set(wanted)

    def of(self, caller: Caller, peer: str) -> Share:
        """Return the share that a request counts towards.

        Wallets cost nothing, so one without an account counts towards its address.
        """
        if caller.account:
            return self.of_account(caller.account)
        return self.of_address(peer)

    def of_account(self, account: int) -> Share:
        """Return the share of an account's owner."""
        return self.of_wallet(self._wallet_of(account) or account)

    def of_wallet(self, wallet: bytes | int) -> Share:
        """Return the share of an owner."""
        return self._find(wallet, self._of_owner)

    def of_address(self, peer: str) -> Share:
        """Return the share of an IP address."""
        return self._find(_network_of(peer) if ":" in peer else peer, self._of_address)

    def of_backend(self, name: str) -> Share:
        """Return the share of one of the operators' backends."""
        if name not in self._backends:
            rates = _rates_of_backend(self._of_address, self.settings.backend_factor)
            self._backends[name] = Share(self, f"backend {name}", rates)
        return self._backends[name]

    def bucket_of_socket(self) -> TokenBucket:
        """Return a new bucket for the reads of one WebSocket."""
        return TokenBucket(self._of_owner[Quota.READS], self.clock())

    def take(self, quota: Quota, bucket: TokenBucket, count: float) -> None:
        """Take tokens. Raises Problem with the time to wait if there are too few."""
        wait_seconds = bucket.take(count, self.clock())
        if wait_seconds:
            a_second = bucket.rate.a_second
            is_hourly = a_second < 1 or quota is Quota.DOWNLOADS
            rate = f"{a_second * 3_600:g} an hour" if is_hourly else f"{a_second:g} a second"
            raise self.refusal(quota, f"{_EXCESS[quota]}: the limit is {rate}", wait_seconds)

    def refusal(self, quota: Quota, message: str, wait_seconds: float) -> Problem:
        """Count a refusal, and return its answer. Released clients know these codes."""
        self.refusals[quota] += 1
        code = _CODES.get(quota, "too_many_requests")
        wait_ms = math.ceil(wait_seconds * 1_000)
        return refused(code, f"{message} ({quota})", http_status=429, wait_ms=wait_ms)

    def _find(self, name: Hashable, rates: dict[Quota, Rate]) -> Share:
        known = self._known
        share = known.get(name)
        if share is not None:
            known.move_to_end(name)
            return share
        share = known[name] = Share(self, name, rates)
        for _ in range(2 if len(known) > KNOWN_MAX else 0):
            oldest, forgotten = known.popitem(last=False)
            if self.is_connected(forgotten):
                known[oldest] = forgotten
        return share


_CODES: Final = {
    Quota.CONNECTIONS: "too_many_connections",
    Quota.CHANNELS: "too_many_channels",
    Quota.JOINS: "too_many_joined",
}


def _rates_of_owner(settings: RateSettings) -> dict[Quota, Rate]:
    seconds = settings.burst_seconds
    return {
        Quota.READS: Rate(settings.reads, settings.reads * seconds),
        Quota.WRITES: Rate(settings.writes, settings.writes * seconds),
        Quota.PROCESSOR: Rate(settings.cores, settings.cores * seconds),
        Quota.ROWS: Rate.hourly(settings.rows_an_hour),
        Quota.DOWNLOADS: Rate.hourly(settings.megabytes_an_hour),
        Quota.CHAIN_CALLS: Rate(settings.chain_calls, settings.chain_calls * _CHAIN_BURST_SECONDS),
        Quota.FAILED_SIGNATURES: _FAILED_CHECKS,
    }


def _rates_of_address(of_owner: dict[Quota, Rate]) -> dict[Quota, Rate]:
    reads = of_owner[Quota.READS]
    return of_owner | {
        Quota.READS: reads._replace(burst=reads.burst * _READ_BURSTS_OF_ADDRESS),
        Quota.CHAIN_CALLS: of_owner[Quota.CHAIN_CALLS].times(_CHAIN_USERS_OF_ADDRESS),
        Quota.JOINS: Rate.hourly(UNINVITED_AN_HOUR),
    }


def _rates_of_backend(of_address: dict[Quota, Rate], factor: int) -> dict[Quota, Rate]:
    rates = {quota: rate.times(factor) for quota, rate in of_address.items()}
    cores = of_address[Quota.PROCESSOR]
    return rates | {
        Quota.PROCESSOR: cores.times(max(1, min(factor, _RAISED_CORES_MAX / cores.a_second))),
        Quota.BACKEND_REQUESTS: rates[Quota.READS],
    }


@lru_cache(4_096)
def _network_of(peer: str) -> str:
    """Return the prefix of an IPv6 address: one customer can use all addresses in it."""
    address = ipaddress.IPv6Address(peer.partition("%")[0])
    return str(address.ipv4_mapped or ipaddress.ip_network((address, _IPV6_PREFIX), strict=False))
