"""When a silent client counts as disconnected, tested with a fake clock."""

from types import SimpleNamespace
from typing import Any

from quorumbook.node.gateway.backpressure import Backpressure
from quorumbook.node.gateway.command_queue import CommandQueue
from quorumbook.node.gateway.connection import Connection
from quorumbook.node.gateway.counters import GatewayCounters
from quorumbook.node.gateway.disconnect_monitor import DisconnectMonitor
from quorumbook.node.gateway.gateway_limits import GatewayLimits
from quorumbook.node.gateway.idle_timer import SILENCES_PER_IDLENESS
from quorumbook.node.gateway.reply_router import ReplyRouter
from tests.node.gateway.test_public_feeds import BEGIN, Clock

LIMITS = GatewayLimits(idle_ms=15_000)
GRACE_MS = 500
GONE_SECONDS = LIMITS.idle_ms / 1_000 / SILENCES_PER_IDLENESS
SESSION = 7


class MonitoredSession:
    """A leader that monitors one session, whose client has just sent a message."""

    def __init__(self) -> None:
        """Connect the client."""
        self.clock = Clock()
        self.command_queue = CommandQueue(LIMITS.turn_bytes, lambda: None)
        self.backpressure = Backpressure(LIMITS, self.command_queue, GatewayCounters())
        services: Any = SimpleNamespace(
            loop=self.clock, limits=LIMITS, backpressure=self.backpressure
        )
        self.connection = Connection(services)
        replies = ReplyRouter(GatewayCounters())
        replies.attach(SESSION, self.connection)
        view: Any = SimpleNamespace(disconnect_ms=GRACE_MS, watched_sessions=lambda: {SESSION: 1})
        leads: Any = SimpleNamespace(ready=True)
        loop: Any = self.clock
        self.presence = DisconnectMonitor(loop, view, leads, self.command_queue, replies)

    def is_gone_after(self, seconds: float) -> bool:
        """Check twice, one grace period apart. The second check is after `seconds` of silence."""
        for at in (seconds - GRACE_MS / 1_000, seconds):
            self.clock.now = BEGIN + at
            self.presence.check()
        return self.command_queue.count > 0


def test_silent_client_counts_as_disconnected_after_a_third_of_the_idle_timeout() -> None:
    """A dead link does not close the connection, which stays open until `idle_ms`."""
    monitored = MonitoredSession()
    assert not monitored.is_gone_after(GONE_SECONDS)
    assert monitored.is_gone_after(GONE_SECONDS + GRACE_MS / 1_000)


def test_client_under_backpressure_does_not_count_as_disconnected() -> None:
    monitored = MonitoredSession()
    transport: Any = SimpleNamespace(
        pause_reading=lambda: None, resume_reading=lambda: None, is_closing=lambda: False
    )
    monitored.backpressure.pause(monitored.connection.backlog, transport)
    assert not monitored.is_gone_after(10 * GONE_SECONDS)
    monitored.backpressure.resume(monitored.connection.backlog)
    assert monitored.is_gone_after(11 * GONE_SECONDS)
