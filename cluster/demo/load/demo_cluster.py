"""Watches the demo's nodes, times real orders, and kills the leader when a visitor asks for it."""

import asyncio
import signal
import threading
import time
from collections import deque
from collections.abc import Awaitable, Callable, Mapping
from contextlib import suppress
from statistics import median
from typing import Final, Literal, NamedTuple

from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.processes import signal_node, start_node
from quorumbook.cluster.runtime.local.status import NodeStatus, poll_status
from quorumbook.cluster.runtime.output.failure import DeploymentError

NodeState = Literal["leader", "follower", "joining", "down"]
_NODES: Final = 3
_LAG_MAX: Final = 200
"""Log entries. The nodes are asked at slightly different times while trading goes on."""
_STATUS_SECONDS: Final = 0.6
_PROBE_SECONDS: Final = 0.5
_WATCHED_SECONDS: Final = 5.0
_DOWN_SECONDS: Final = 3.0
"""A killed node stays down this long, so that visitors can see trading go on without it."""
_PAUSE_SECONDS_MAX: Final = 30.0


class Failover(NamedTuple):
    """A change of the leader. Only those that the demo has caused have a measured pause."""

    old_leader: int
    new_leader: int
    pause_ms: float | None
    time: int


def node_states(statuses: Mapping[int, NodeStatus | None]) -> dict[int, NodeState]:
    """Return what each node is. A follower knows the leader, and has nearly all of its log."""
    leaders = [one for one in statuses.values() if one and one.role == "leader" and one.ready]
    leader = max(leaders, key=lambda one: one.term, default=None)

    def state(one: NodeStatus | None) -> NodeState:
        if one is None:
            return "down"
        if leader is None or one.recovering or (one.leader, one.term) != (leader.node, leader.term):
            return "joining"
        if one is leader:
            return "leader"
        return "follower" if leader.commit_index - one.applied_index <= _LAG_MAX else "joining"

    return {number: state(one) for number, one in statuses.items()}


class DemoCluster:
    """Its methods may be called from any thread. It does nothing while no page is open."""

    def __init__(self, deployment: Deployment) -> None:
        """Allow no kill yet: the demo's own checks come first."""
        self._deployment = deployment
        self._lock = threading.RLock()
        self._states: dict[int, NodeState] = {}
        self._polled_at = float("-inf")
        self._leader = 0
        self._failover: Failover | None = None
        self._latencies: deque[tuple[float, float]] = deque(maxlen=15)
        """When each of the last orders was answered, and how many seconds it took."""
        self._is_open = False
        self._killed = 0
        self._killed_at = 0.0
        self._is_timed = threading.Event()
        self._wake: Callable[[], object] = lambda: None

    def open(self, old_leader: int, new_leader: int, pause_ns: int) -> None:
        """Show the failover of the load test, and let visitors cause the next ones."""
        with self._lock:
            at = self._failover.time if self._failover else time.time_ns() // 10**6
            self._failover = Failover(old_leader, new_leader, pause_ns / 1e6, at)
            self._leader, self._is_open = new_leader, True

    def report(self) -> dict[str, object]:
        """Return what the page's strip shows, as JSON types."""
        with self._lock:
            now = time.monotonic()
            if now - self._polled_at >= _STATUS_SECONDS:
                self._poll()
            recent = [took for at, took in [*self._latencies] if now - at < _WATCHED_SECONDS]
            return {
                "nodes": [{"number": one, "state": state} for one, state in self._states.items()],
                "latency_ms": 1_000 * median(recent) if recent else None,
                "failover": self._failover and self._failover._asdict(),
                "obstacle": self._obstacle(),
            }

    def kill_leader(self) -> None:
        """Send SIGKILL to the leader. Raises DeploymentError unless all nodes are healthy now."""
        with self._lock:
            self._poll()
            if obstacle := self._obstacle():
                raise DeploymentError(obstacle)
            self._is_timed.clear()
            signal_node(self._deployment, self._leader, signal.SIGKILL)
            self._killed_at, self._killed = time.monotonic(), self._leader
            self._states[self._killed] = "down"
            self._wake()

    def restart_killed_node(self) -> None:
        """Start the node that a visitor has killed, when that is due. Raises DeploymentError.

        The demo's main thread calls this, so that no node starts while the demo stops.
        """
        due = _DOWN_SECONDS if self._is_timed.is_set() else _PAUSE_SECONDS_MAX
        if self._killed and time.monotonic() - self._killed_at > due:
            try:
                if self._deployment.running(self._killed) is None:
                    start_node(self._deployment, self._killed)
            finally:
                self._killed = 0

    async def keep_timing(self, send_order: Callable[[], Awaitable[object]]) -> None:
        """Time an order twice a second, and at once after a kill. Raises what the order raises."""
        loop, woken = asyncio.get_running_loop(), asyncio.Event()
        self._wake = lambda: loop.is_closed() or loop.call_soon_threadsafe(woken.set)
        while True:
            with suppress(TimeoutError):
                await asyncio.wait_for(woken.wait(), _PROBE_SECONDS)
            woken.clear()
            began, follows_kill = time.monotonic(), self._killed and not self._is_timed.is_set()
            if follows_kill:
                await send_order()
                await asyncio.to_thread(self._note_pause, time.monotonic() - self._killed_at)
            elif self._is_open and began - self._polled_at < _WATCHED_SECONDS:
                await send_order()
                self._latencies.append((time.monotonic(), time.monotonic() - began))

    def _note_pause(self, seconds: float) -> None:
        with self._lock:
            self._poll()
            if self._killed and self._leader != self._killed:
                self._failover = Failover(
                    self._killed, self._leader, 1_000 * seconds, time.time_ns() // 10**6
                )
                self._is_timed.set()

    def _poll(self) -> None:
        self._states, self._polled_at = node_states(poll_status(self._deployment)), time.monotonic()
        leader = next(
            (one for one, state in self._states.items() if state == "leader"), self._leader
        )
        if self._leader not in {0, leader}:
            self._failover = Failover(self._leader, leader, None, time.time_ns() // 10**6)
        self._leader = leader

    def _obstacle(self) -> str:
        if not self._is_open:
            return "the demo's own crash test is running"
        if self._killed:
            return f"node {self._killed} was killed, and starts again"
        healthy = sum(one in {"leader", "follower"} for one in self._states.values())
        return "" if healthy == _NODES else "waiting for three healthy nodes"
