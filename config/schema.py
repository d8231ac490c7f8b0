"""What a node's TOML may say: frozen structs with a unit in every name and a range on every number.

Only `genesis` is replicated, and only a new cluster reads it; everything else is local to one node.
"""

from typing import Annotated, Literal, NamedTuple
from urllib.parse import urlsplit

from msgspec import Meta, Struct

Port = Annotated[int, Meta(ge=1, le=65_535)]
Milliseconds = Annotated[int, Meta(ge=1, le=600_000)]
Count = Annotated[int, Meta(ge=1, le=1_000_000)]
Bytes = Annotated[int, Meta(ge=4_096, le=1 << 42)]
Name = Annotated[str, Meta(min_length=1, max_length=253)]
MAX_NODE_NUMBER = 9_999
MAX_FOUNDING_NUMBER = 5
NodeNumber = Annotated[int, Meta(ge=1, le=MAX_NODE_NUMBER)]


class Endpoint(NamedTuple):
    """A host and a TCP port."""

    host: str
    port: int

    def __str__(self) -> str:
        """Return `host:port`, with an IPv6 address in brackets."""
        return f"[{self.host}]:{self.port}" if ":" in self.host else f"{self.host}:{self.port}"


def listening_hosts(host: str) -> str | tuple[str, ...]:
    """Return what to listen on for `host`: `::` means all addresses, those of IPv4 too."""
    return ("0.0.0.0", "::") if host == "::" else host  # noqa: S104 - where a user asks for all


class Member(Struct, frozen=True, forbid_unknown_fields=True):
    """Where one node of the cluster listens: for clients, for its peers, and for HTTP."""

    number: NodeNumber
    """The node's number."""
    host: Name
    """A name, an IPv4 or an IPv6 address."""
    client_port: Port
    """For clients."""
    peer_port: Port
    """For the other nodes."""
    http_port: Port
    """For metrics, status and health checks."""

    @property
    def client(self) -> Endpoint:
        """Return where clients connect."""
        return Endpoint(self.host, self.client_port)

    @property
    def peer(self) -> Endpoint:
        """Return where the other nodes connect."""
        return Endpoint(self.host, self.peer_port)

    @property
    def http(self) -> Endpoint:
        """Return where metrics and status are served."""
        return Endpoint(self.host, self.http_port)


class Timing(Struct, frozen=True, forbid_unknown_fields=True):
    """How long the consensus waits."""

    heartbeat_ms: Milliseconds
    """Between two heartbeats of the leader."""
    election_min_ms: Milliseconds
    """The shortest silence of the leader before an election; at least three heartbeats."""
    election_max_ms: Milliseconds
    """The longest such silence. Each node waits a random time between the two."""
    catch_up_ms: Annotated[int, Meta(ge=100, le=600_000)] = 10_000
    """How long a learner must keep up with the leader before it becomes a voter."""
    spare_delay_ms: Annotated[int, Meta(ge=0, le=100)] = 0
    """How long lone orders may wait for followers that a majority does not need; 0: not at all.

    A value of 5 saves processor time if all nodes share a machine. Elsewhere it slows commits.
    """

    def __post_init__(self) -> None:
        """Refuse timers under which a healthy leader would be deposed."""
        if self.election_min_ms < 3 * self.heartbeat_ms:
            raise ValueError(
                f"election_min_ms is {self.election_min_ms}, "
                f"less than three heartbeats of {self.heartbeat_ms} ms"
            )
        if self.election_max_ms <= self.election_min_ms:
            raise ValueError(
                f"election_max_ms is {self.election_max_ms}, not above "
                f"election_min_ms, which is {self.election_min_ms}: every election would tie"
            )


class Groups(Struct, frozen=True, forbid_unknown_fields=True):
    """How many commands share a log entry, and how many entries may wait for their quorum."""

    bytes_max: Annotated[int, Meta(ge=4_096, le=4 << 20)]
    """The most bytes of commands in one log entry."""
    in_flight_max: Annotated[int, Meta(ge=1, le=256)]
    """The most log entries that wait for a majority at one time."""


class Gateway(Struct, frozen=True, forbid_unknown_fields=True):
    """What one node accepts from its clients."""

    connections: Count
    """The most client connections that are open at one time."""
    connections_per_address: Count
    """The most connections from one IP address."""
    connections_per_key: Count
    """The most connections that have logged in with one key, or with keys of one owner."""
    login_ms: Milliseconds
    """From the connection to an accepted login."""
    idle_ms: Milliseconds
    """Without a byte from the client."""
    pending_bytes: Bytes
    """Commands of one connection that wait for a group; above it reading pauses."""
    pending_bytes_total: Bytes
    """The same for all connections together."""
    output_bytes: Bytes
    """Written but not yet taken by the client's socket; above it the client is cut."""
    output_bytes_total: Bytes
    """The same over all connections, but for feeds; above it the slowest clients are cut."""
    window: Annotated[int, Meta(ge=16, le=65_536)]
    """Commands of one session in flight, at most."""
    public_writes: Annotated[int, Meta(ge=100, le=10_000_000)] = 10_000
    """A second, to all who follow markets: what is private never waits for more."""
    ticker_ms: Milliseconds = 50
    """Between two tickers of a market to the same reader."""
    owner_commands: Annotated[int, Meta(ge=100, le=100_000_000)] = 10_000
    """The commands a second that one owner may send while other owners trade too."""
    client_percent: Annotated[int, Meta(ge=1, le=100)] = 10
    """The share of the node's time for the logins and queries of one owner or address."""
    read_age_ms: Annotated[int, Meta(ge=1_000, le=1 << 40)] = 5_000
    """The oldest state from which the node answers a query that is not linearizable."""


class Storage(Struct, frozen=True, forbid_unknown_fields=True):
    """How much disk a node may use for what it could rebuild."""

    event_journal_bytes_max: Bytes
    """The newest events in memory, for clients that resume a stream."""
    event_archive_bytes_max: Annotated[int, Meta(ge=0, le=1 << 50)]
    """Of past events on disk, for those who resume from before what memory holds; 0 for none.

    Memory begins behind the last snapshot when a node starts.
    """
    state_map_bytes: Bytes
    """The size up to which the snapshot can grow."""
    journal_segment_bytes: Bytes
    """The size of one file of the journal."""
    journal_margin_bytes: Bytes
    """Of entries kept behind a snapshot, for peers that are a little behind."""
    audit_bytes_max: Annotated[int, Meta(ge=65_536, le=1 << 42)]
    """Of audited logins, and as many of audited acts; the oldest go first."""


class Tls(Struct, frozen=True, forbid_unknown_fields=True):
    """Who must speak TLS 1.3 to this node; its certificates lie in the folder `tls` of its data."""

    peers: bool = False
    """Other nodes, each with a certificate of its own. All nodes must say the same."""
    clients: bool = False
    """Whether clients must use TLS."""


class Logging(Struct, frozen=True, forbid_unknown_fields=True):
    """How much a node says."""

    level: Literal["debug", "info", "warning", "error", "critical"]
    """The lowest level that is written to the log."""


class Tracing(Struct, frozen=True, forbid_unknown_fields=True):
    """Where a node sends traces, and of how many commands."""

    endpoint: str = ""
    """A receiver of OTLP over HTTP, without `/v1/traces`; empty for no traces."""
    sample_ratio: Annotated[float, Meta(ge=0, le=1)] = 0.01
    """The part of the commands that is traced, besides those whose clients ask for it."""

    def __post_init__(self) -> None:
        """Refuse an endpoint that no connection can be made to."""
        try:
            parts = urlsplit(self.endpoint)
            is_address = parts.scheme in {"http", "https"} and bool(parts.hostname)
            is_address &= parts.port != 0 and not parts.query and not parts.fragment
        except ValueError:
            is_address = False
        if self.endpoint and not is_address:
            raise ValueError(
                f"endpoint is {self.endpoint!r}, not an address such as http://127.0.0.1:4318"
            )


class Profile(Struct, frozen=True, forbid_unknown_fields=True):
    """Every setting that does not name a machine.

    `genesis` gives limits by name to a new cluster.
    """

    timing: Timing
    groups: Groups
    gateway: Gateway
    storage: Storage
    logging: Logging
    genesis: dict[str, Annotated[int, Meta(ge=0)]]
    tls: Tls = Tls()
    tracing: Tracing = Tracing()


class NodeConfig(Struct, frozen=True, forbid_unknown_fields=True):
    """All that one node needs to start. `data` is absolute once loaded."""

    number: NodeNumber
    """Which of the members this node is."""
    data: Name
    """The node's data folder."""
    members: Annotated[list[Member], Meta(min_length=1, max_length=16)]
    timing: Timing
    groups: Groups
    gateway: Gateway
    storage: Storage
    logging: Logging
    tls: Tls = Tls()
    tracing: Tracing = Tracing()
    joins: bool = False
    """The node was added to a running cluster: `members` only says where to look for it."""

    def __post_init__(self) -> None:
        """Refuse a membership that repeats a number or an address, or leaves this node out."""
        numbers = [member.number for member in self.members]
        if len(set(numbers)) != len(numbers):
            raise ValueError(f"members {numbers} repeat a number")
        if self.number not in numbers:
            raise ValueError(f"node {self.number} is not among the members {numbers}")
        if not self.joins and len(self.members) not in {1, 3, 5}:
            raise ValueError(f"a cluster has 3 or 5 members (1 for tests), not {len(self.members)}")
        if not self.joins and max(numbers) > MAX_FOUNDING_NUMBER:
            raise ValueError(
                f"a new cluster has numbers up to {MAX_FOUNDING_NUMBER}, not {max(numbers)}; "
                "a node that `quorumbook members` has added needs `joins = true`"
            )
        endpoints = [
            end for member in self.members for end in (member.client, member.peer, member.http)
        ]
        if len(set(endpoints)) != len(endpoints):
            raise ValueError("two listeners of the members share an address")

    @property
    def own(self) -> Member:
        """Return this node's own entry among the members."""
        return next(member for member in self.members if member.number == self.number)
