"""How long a client waits."""

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from typing import Final, Self

from quorumbook.config import clocks

SLOWNESS_MAX: Final = 4.0


@dataclass(frozen=True, slots=True)
class ClientTiming:
    """Every wait of the client, in seconds.

    Nodes with election timeouts of seconds ask for more patience. Those of `connect`, `login` and
    `silence` that have their defaults then become up to four times as long.
    """

    connect: float = 2.0
    """For a TCP connection, and again for its challenge. The first try at a node gets half."""
    login: float = 5.0
    """For the answer to a login, which may have to wait for an election."""
    reply: float = 10.0
    """For the reply to one command, reconnections included; then its outcome is unknown."""
    open: float = 30.0
    """For the first login anywhere."""
    backoff_least: float = 0.01
    backoff_most: float = 0.5
    """Between two rounds over all nodes, longer each time, with jitter."""
    backoff_growth: float = 1.25
    """From one pause to the next. An election then ends at most a quarter of its time unseen."""
    heartbeat: float = 1.0
    """Between two heartbeats to the node."""
    silence: float = 4.0
    """The longest time without a byte from the node, after which the connection is given up.

    A node that misses a heartbeat and then a ping is given up sooner: after 1.7 seconds by default,
    and proportionally later if this is longer. Whatever this is, a node that does not answer a ping
    is left as soon as another node names a different leader.
    """
    wall_ns: Callable[[], int] = field(default=clocks.time_ns, repr=False)
    """The clock for signed writes, in nanoseconds since 1970. Simulations pass their own."""

    def for_slow_nodes(self, slowness: float) -> Self:
        """Return the timing for nodes that announce a heartbeat of `slowness` seconds."""
        if slowness <= 1:
            return self
        usual, factor = ClientTiming(), min(slowness, SLOWNESS_MAX)
        names = ("connect", "login", "silence")
        unchanged = (one for one in names if getattr(self, one) == getattr(usual, one))
        return replace(self, **{one: factor * getattr(usual, one) for one in unchanged})
