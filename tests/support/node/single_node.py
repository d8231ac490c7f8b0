"""A node without consensus, for socket tests.

It is the node of a test exchange, with a log that a test stamps. A test can make it lose leadership
or pause commits.
"""

import asyncio
import ssl
import struct
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import asynccontextmanager, contextmanager
from os import urandom
from typing import Any

from nacl.signing import SigningKey

from quorumbook.cluster.testing.lone_node import LoneNode
from quorumbook.node.domain.entries import ENTRY_HEADER_SIZE, NEWEST_RULES, RULES_VERSION
from quorumbook.node.domain.genesis import Genesis, default_limits
from quorumbook.node.engine.markets.outages import LONGEST_GAP_NS, LONGEST_RECOVERY_NS
from quorumbook.node.engine.venue import Venue
from quorumbook.node.gateway.gateway_limits import GatewayLimits
from quorumbook.node.gateway.interfaces import BarrierLostError, LeaderAddress
from quorumbook.node.telemetry.admin_command_log import AdminCommandLog
from quorumbook.node.telemetry.tracing import Tracer

CLUSTER_ID = bytes(range(16))
OPERATOR = SigningKey(b"operator".ljust(32, b"."))
TRADERS = [SigningKey(f"trader {number}".encode().ljust(32, b".")) for number in range(8)]


class History:
    """Past events, all of them or the newest `most` groups."""

    def __init__(self, most: int = 1_000_000) -> None:
        """Start empty."""
        self.most = most
        self.archive = None
        self.groups: list[tuple[int, bytes]] = []
        self.oldest_index = 1

    def append(self, index: int, events: bytes) -> None:
        """Hold a group's events."""
        self.groups.append((index, events))
        if len(self.groups) > self.most:
            self.groups.pop(0)
            self.oldest_index = self.groups[0][0]

    def since(self, index: int) -> Iterator[tuple[int, bytes]]:
        """Yield the events of the log entries after `index`."""
        assert index + 1 >= self.oldest_index
        return iter([group for group in self.groups if group[0] > index])


class SingleNode(LoneNode):
    """One node that is its own leader."""

    def __init__(
        self,
        *,
        node: int = 1,
        limits: GatewayLimits | None = None,
        venue: Venue | None = None,
        history: History | None = None,
        tls: Callable[[], ssl.SSLContext] | None = None,
        tracer: Tracer | None = None,
    ) -> None:
        """Compose it around `venue`, a fresh one by default. Call inside a running loop."""
        self.node = node
        self.history = history or History()
        self.leader: LeaderAddress | None = None
        self.held = False
        self.barriers_fail = False
        self.port = 0
        self.begins_ns = 0
        """The time from which groups are stamped."""
        self.peers: list[SingleNode] = []
        """Nodes that apply the same log, as followers or as the next leader."""
        self.notes: list[tuple[str, dict[str, Any]]] = []
        """What is to be audited: events and their facts."""
        self.acts = AdminCommandLog(self._note, {})
        genesis = Genesis(CLUSTER_ID, 0, bytes(OPERATOR.verify_key), default_limits(), NEWEST_RULES)
        super().__init__(
            venue or Venue(genesis),
            self.history,
            lambda: 0,
            urandom,
            node=node,
            limits=limits or GatewayLimits(),
            note=self._note,
            tls=tls,
            tracer=tracer,
        )

    def _note(self, event: str, **facts: object) -> None:
        self.notes.append((event, facts))

    def audited(self, event: str, fact: str) -> list[Any]:
        """Return the field `fact` of each audit line with this event name."""
        return [facts[fact] for name, facts in self.notes if name == event]

    state_age_seconds = 0.0

    def is_state_newer_than(self, seconds: float) -> bool:
        """Compare with the age that the test has set."""
        return self.state_age_seconds <= seconds

    def leader_address(self) -> LeaderAddress | None:
        """Return what the test has set."""
        return self.leader

    async def read_barrier(self) -> int:
        """Return at once: everything acknowledged has been applied here."""
        if self.barriers_fail or not self.is_leader:
            raise BarrierLostError
        return self.venue.log_index

    def pause_commits(self) -> None:
        """Commit nothing until `resume_commits`."""
        self.held = True

    def resume_commits(self) -> None:
        """Commit again."""
        self.held = False
        self.request_proposal()

    def drive(self) -> None:
        """Commit the queued commands, unless the test holds them back."""
        if self.is_leader and not self.held:
            super().drive()

    def commit(self, records: list[bytes], count: int) -> None:
        """Apply one log entry here and on the peers, and publish its replies and events."""
        # A test that moves the clock means no outage, so the entries of an idle leader come first.
        while self.venue.stamp_ns + LONGEST_GAP_NS < self.begins_ns and self._has_recent_window():
            self._commit_at(self.venue.stamp_ns + LONGEST_GAP_NS, b"", 0)
        self._commit_at(max(self.venue.stamp_ns + 1_000, self.begins_ns), b"".join(records), count)

    def _has_recent_window(self) -> bool:
        """Return whether a gap in the log would change when a result can be final."""
        state = self.venue.state
        return state.has_windows_to_guard() and any(
            state.window_end_ns(market.resolution) + LONGEST_RECOVERY_NS > state.stamp_ns
            for market in state.markets
            if market is not None and market.resolution is not None
        )

    def _commit_at(self, stamp: int, body: bytes, count: int) -> None:
        index = self.venue.log_index + 1
        length = ENTRY_HEADER_SIZE + len(body)
        header = struct.pack("<ihhqii", length, RULES_VERSION, 0, stamp, count, 0)
        for node in (self, *self.peers):
            node.apply(index, header + body)

    def apply(self, index: int, group: bytes) -> None:
        """Apply a committed entry and publish its results, without yielding to the loop."""
        super().apply(index, group)
        self.acts.applied(self.venue, group)

    def lose_leadership(self, to: LeaderAddress | None = None) -> None:
        """Follow `to` from now on."""
        self.is_leader = False
        self.leader = to
        self.gateway.leadership_lost()

    def address(self) -> LeaderAddress:
        """Return where clients reach this node."""
        return LeaderAddress(self.node, "127.0.0.1", self.port)


@contextmanager
def nothing_uncaught() -> Iterator[None]:
    """Fail if the loop reports an exception that nobody caught: it would end a node."""
    reports: list[dict[str, object]] = []
    loop = asyncio.get_running_loop()
    loop.set_exception_handler(lambda _, report: reports.append(report))
    yield
    loop.set_exception_handler(None)
    assert reports == []


@asynccontextmanager
async def single_node(**options: object) -> AsyncIterator[SingleNode]:
    """Run a node on a free port of the loopback interface."""
    node = SingleNode(**options)  # type: ignore[arg-type]
    node.port = await node.gateway.start("127.0.0.1", 0)
    try:
        with nothing_uncaught():
            yield node
    finally:
        await node.gateway.stop()


@asynccontextmanager
async def three_nodes(**options: object) -> AsyncIterator[list[SingleNode]]:
    """Run three nodes over one log; the first one leads."""
    nodes = [SingleNode(node=number, **options) for number in (1, 2, 3)]  # type: ignore[arg-type]
    for node in nodes:
        node.peers = [peer for peer in nodes if peer is not node]
        node.port = await node.gateway.start("127.0.0.1", 0)
    set_leader(nodes, nodes[0])
    try:
        with nothing_uncaught():
            yield nodes
    finally:
        for node in nodes:
            await node.gateway.stop()


def set_leader(nodes: list[SingleNode], leader: SingleNode) -> None:
    """Make `leader` the leader, and the other nodes its followers."""
    for node in nodes:
        if node is not leader:
            node.lose_leadership(leader.address())
    leader.is_leader = True
    leader.leader = leader.address()
    leader.request_proposal()
