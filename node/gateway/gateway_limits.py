"""What one node's gateway allows its clients: local settings, never read by `apply`."""

from dataclasses import dataclass
from typing import Final

from quorumbook.node.protocol.messages import (
    ANSWER_RECORDS,
    HEARTBEAT_SIZE,
    MAX_CLIENT_FRAME,
    MAX_QUERIES,
    MAX_SERVER_FRAME,
    NEWEST_SIZE,
)

MAX_SUBSCRIPTIONS: Final = (MAX_SERVER_FRAME - HEARTBEAT_SIZE) // NEWEST_SIZE
"""Number of streams that one heartbeat can name."""


@dataclass(frozen=True, slots=True)
class GatewayLimits:
    """All limits of the gateway. Times are in milliseconds, sizes in bytes."""

    connections: int = 10_000
    """Clients that have logged in."""
    connections_reserved: int = 16
    """Additional connections for logins. After login, only operators and settlers may keep them."""
    connections_per_address: int = 2_000
    connections_per_key: int = 1_000
    """That have logged in with one role's key, or with any key of one owner."""
    login_ms: int = 5_000
    """From the connection to an accepted login; a half-open login ends here."""
    heartbeat_ms: int = 1_000
    """Between two heartbeats from the node."""
    idle_ms: int = 15_000
    """Without a byte from the client; clients send a heartbeat well before."""
    linger_ms: int = 2_000
    """Time to flush the final message to a client before the socket closes."""
    frame_bytes: int = MAX_CLIENT_FRAME
    pending_bytes: int = 1 << 20
    """Commands of one connection that wait for an entry.

    Above it reading pauses, at half it resumes.
    """
    pending_bytes_total: int = 64 << 20
    """The same over all connections."""
    turn_bytes: int = 64 << 10
    """Bytes that one client may put into an entry before the others have their turn."""
    owner_commands: int = 10_000
    """Commands a second of one owner, while other owners trade too."""
    owner_sessions: int = 20
    """New sessions a second of one owner. It can save them up for ten seconds."""
    client_percent: int = 10
    """The share of the node's time for one owner's messages, or an address's before the login."""
    output_bytes: int = 8 << 20
    """Output that the client's socket has not accepted yet.

    A client above this limit reads too slowly and is disconnected.
    """
    output_bytes_total: int = 512 << 20
    """The same for all connections together, except for data that followers share without TLS.

    Above it, the clients with the most unread output are disconnected.
    """
    window: int = 8_192
    """Commands of one session in flight: the largest window that a login may ask for."""
    openings: int = 1_000
    """Sessions being opened at one time."""
    subscriptions: int = 1_024
    """Streams of one connection; a heartbeat names them all."""
    owner_subscriptions: int = 16_384
    """Streams of all connections of one owner."""
    owner_followers: int = 128
    """Connections of an owner that follow the executions of one of its accounts."""
    queries: int = MAX_QUERIES
    """Queries of one connection that wait for their turn or for their barrier."""
    query_ms: int = 8_000
    """For a read barrier. A leader without a majority steps down sooner, so only a slow one needs
    this long. It is a little less than a client waits."""
    answer_bytes: int = MAX_SERVER_FRAME - ANSWER_RECORDS
    """Records in one answer. The cursor returns the remaining ones."""
    replay_bytes: int = 256 << 10
    """Past events scanned for one resumed stream before the loop continues."""

    public_writes: int = 10_000
    """Writes per second to followers of markets. Private data does not wait for them."""
    public_bytes: int = 64 << 20
    """Market data that may wait for its turn. Above this limit, it is written at once."""
    book_orders: int = 100_000
    """Orders of a book that a client starts to follow.

    The book is read at once, while everything else waits.
    """
    ticker_ms: int = 50
    """Between two TICKERs of a market to the same reader."""
    read_age_ms: int = 5_000
    """The oldest state from which a query that is not linearizable is answered."""
    heartbeat_factor: int = 1
    """Clients are told a period so many times as long, so that they wait for a slow leader."""

    @property
    def pending_bytes_of_owner(self) -> int:
        """Waiting commands of all connections of one owner. Above it, reading pauses."""
        return max(self.pending_bytes, self.pending_bytes_total // 8)

    @property
    def processor_us(self) -> int:
        """The microseconds of processor time that one client gets a second."""
        return self.client_percent * 10_000

    @property
    def processor_burst_us(self) -> int:
        """The processor time that one client can save up, which is that of ten seconds."""
        return 10 * self.processor_us

    def __post_init__(self) -> None:
        """Raise ValueError for a limit that is not valid."""
        for name in self.__slots__:
            if getattr(self, name) < 1:
                raise ValueError(f"gateway limit {name} is {getattr(self, name)}, not at least 1")
        if self.subscriptions > MAX_SUBSCRIPTIONS:
            raise ValueError(
                f"gateway limit subscriptions is {self.subscriptions}, over {MAX_SUBSCRIPTIONS}"
            )
        if not 1_024 <= self.answer_bytes <= MAX_SERVER_FRAME - ANSWER_RECORDS:
            raise ValueError(
                f"gateway limit answer_bytes is {self.answer_bytes}, not in 1024..65488"
            )
        if not 152 <= self.frame_bytes <= MAX_CLIENT_FRAME:
            raise ValueError(f"gateway limit frame_bytes is {self.frame_bytes}, not in 152..4096")
