"""Heartbeats to all connections, one a period, and the end of those that fell silent."""

from collections import deque
from typing import TYPE_CHECKING, Final

from quorumbook.node.protocol import refusals
from quorumbook.node.protocol.encoding import encode_heartbeat

if TYPE_CHECKING:
    import asyncio

    from quorumbook.node.gateway.client_connection import ClientConnection
    from quorumbook.node.gateway.connection_register import ConnectionRegister
    from quorumbook.node.gateway.feeds.feeds import Feeds
    from quorumbook.node.gateway.gateway_limits import GatewayLimits
    from quorumbook.node.gateway.interfaces import Leadership, VenueView

BEATS: Final = 16
"""Parts into which the heartbeats of one period are divided.

Ten thousand at once would block the loop.
"""

NEWEST_A_BEAT: Final = 2_048
"""Streams that one part names at most, for the same reason."""

LEADERLESS_PERIODS: Final = 5
"""Periods without a leader after which followers of streams are redirected.

Events may continue elsewhere.
"""


class Heartbeats:
    """Sends each connection one heartbeat per period, in `BEATS` parts."""

    def __init__(
        self,
        loop: asyncio.AbstractEventLoop,
        limits: GatewayLimits,
        register: ConnectionRegister,
        view: VenueView,
        leadership: Leadership,
        feeds: Feeds,
    ) -> None:
        """Create it stopped; `start` begins."""
        self._loop = loop
        self._limits = limits
        self._register = register
        self._view = view
        self._leadership = leadership
        self._feeds = feeds
        self._timer: asyncio.TimerHandle | None = None
        self._round: deque[ClientConnection] = deque()
        self._part = 0
        self._beats = 0
        self._has_leader = True
        self._leaderless = 0
        """Periods that have begun without a leader."""

    def start(self) -> None:
        """Beat from now on."""
        delay = self._limits.heartbeat_ms / 1_000 / BEATS
        self._timer = self._loop.call_later(delay, self._beat_again)

    def stop(self) -> None:
        """Stop sending."""
        if self._timer is not None:
            self._timer.cancel()

    def _beat_again(self) -> None:
        self.beat()
        self.start()

    def beat(self) -> None:
        """Send a part of this period's heartbeats; every `BEATS`th call begins a period."""
        if self._beats == 0:
            self._round = deque(self._register.connections)
            self._part = -(-len(self._round) // BEATS)  # Rounds up: a round ends in its period.
            self._look_for_leader()
        self._beats = (self._beats + 1) % BEATS
        if not self._round:
            return
        index, stamp_ns = self._view.log_index, self._view.stamp_ns
        bare = encode_heartbeat(index, stamp_ns)
        made: dict[int, bytes] = {}
        now = self._loop.time()
        part = [self._round.popleft() for _ in range(min(self._part, len(self._round)))]
        most = most_each([self._feeds.count(one) for one in part])
        for connection in part:
            if self._leaderless == LEADERLESS_PERIODS and self._feeds.count(connection):
                connection.refuse(refusals.NOT_READY)
                continue
            # The latest position here may be old on other nodes, so no client should rely on it.
            newest = self._feeds.newest(connection, most, made) if self._has_leader else b""
            frame = encode_heartbeat(index, stamp_ns, newest) if newest else bare
            connection.heartbeat(frame, now)

    def _look_for_leader(self) -> None:
        """Count the periods without one; from the beginning, when all have been sent elsewhere."""
        leadership = self._leadership
        self._has_leader = leadership.ready or leadership.leader_address() is not None
        is_over = self._has_leader or self._leaderless == LEADERLESS_PERIODS
        self._leaderless = 0 if is_over else self._leaderless + 1


def most_each(counts: list[int]) -> int:
    """Return the largest number of streams to name to each connection, given how many they follow.

    Connections with few streams leave room for others; the total is at most NEWEST_A_BEAT.
    """
    share = NEWEST_A_BEAT // len(counts)
    many = sum(count > share for count in counts)
    few = sum(count for count in counts if count <= share)
    return (NEWEST_A_BEAT - few) // many if many else share
