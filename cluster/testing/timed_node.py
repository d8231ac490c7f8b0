"""The node of a test exchange. Like a leader, it commits an entry whenever a timer is due."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import Context
from typing import Final

from quorumbook.cluster.testing.lone_node import LoneNode
from quorumbook.cluster.testing.virtual.virtual_loop import VirtualHandle
from quorumbook.cluster.testing.world import World
from quorumbook.node.domain.genesis import Genesis
from quorumbook.node.engine.venue import Venue
from quorumbook.node.gateway.gateway_limits import GatewayLimits
from quorumbook.node.storage.event_journal import EventJournal

_EVENT_BYTES: Final = 8 << 20
"""Of past events. Its readers never lose their connections, so they are never far behind."""
_IDLE_MS: Final = 1 << 50
"""In a backtest, the programs send no heartbeats."""


class TimedNode(LoneNode):
    """A lone node in virtual time. Make it in the servers' loop."""

    def __init__(self, world: World, genesis: Genesis) -> None:
        events = EventJournal(0, _EVENT_BYTES)
        limits = GatewayLimits(output_bytes=64 << 20, idle_ms=_IDLE_MS)
        super().__init__(
            Venue(genesis), events, world.time_ns, world.random.randbytes, limits=limits
        )
        self.on_entry: Callable[[Venue], None] = lambda _: None
        """Is called after each log entry."""
        self.on_events: Callable[[int, bytes], None] = lambda *_: None
        """Gets the index and the events of each log entry."""
        self._held: list[bytes] | None = None
        self._world = world
        self._timer: VirtualHandle | None = None
        self._timer_ns = 0

    def apply(self, index: int, entry: bytes) -> None:
        """Apply an entry, and wake up for the next timer."""
        super().apply(index, entry)
        self.on_events(index, self.venue.events)
        self.on_entry(self.venue)
        due_ns = self.venue.next_due_ns
        if due_ns and (self._timer is None or due_ns < self._timer_ns):
            self._wake_at(due_ns)

    @contextmanager
    def publishing_once(self) -> Iterator[None]:
        """Publish the block's events together at its end. No client may wait for its replies."""
        held = self._held = list[bytes]()
        try:
            yield
        finally:
            self._held = None
            self.gateway.publish(b"", b"".join(held))

    def _publish(self, replies: bytes, events: bytes) -> None:
        if self._held is None:
            super()._publish(replies, events)
        else:
            self._held.append(events)

    def jump(self, nanoseconds: int) -> None:
        """Move the wall clock ahead at once. Each timer on the way runs at its own time."""
        world = self._world
        end_ns = world.time_ns() + nanoseconds
        while 0 < (due_ns := self.venue.next_due_ns) <= end_ns:
            world.jump(max(1, due_ns - world.time_ns()))
            self._run_timers()
        world.jump(max(0, end_ns - world.time_ns()))
        self._wake()

    def _wake_at(self, due_ns: int) -> None:
        if self._timer is not None:
            self._timer.cancel()
        # A timer that is still due after its entry must not stop the time.
        seconds = max(1_000, due_ns - self._world.time_ns()) / 1e9
        self._timer = self._world.servers.call_later(seconds, self._wake, context=Context())
        self._timer_ns = due_ns

    def _wake(self) -> None:
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None
        due_ns = self.venue.next_due_ns
        if due_ns > self._world.time_ns():
            self._wake_at(due_ns)
        elif due_ns:
            self._run_timers()

    def _run_timers(self) -> None:
        self.commit([], 0)
        self.drive()
