"""What the leader proposes, and who the gateway is told leads."""

from collections.abc import Callable
from typing import Final

from quorumbook.config import NodeConfig
from quorumbook.node.consensus.errors import NotLeaderError
from quorumbook.node.consensus.log_group import build_group
from quorumbook.node.consensus.replica import Replica
from quorumbook.node.domain.groups import GROUP_HEADER_SIZE, NEWEST_RULES
from quorumbook.node.gateway.interfaces import BarrierLostError, LeaderAddress
from quorumbook.node.machine import Machine

LONG_NS: Final = 50_000_000
"""Longest time to apply a group.

If peers hear nothing for a few times this long, they elect another leader.
"""
SHORT_NS: Final = 20_000_000
"""Target time of groups after a slow one, for HOLD_NS."""
HOLD_NS: Final = 10_000_000_000
LEAST_BYTES: Final = 4_096


class Proposer:
    """Creates the leader's groups, from waiting commands and from due timers."""

    def __init__(self, machine: Machine, now_ns: Callable[[], int]) -> None:
        """Propose for `machine`; the callables are set before this node can lead.

        `take` returns waiting commands, and `waiting` their number.

        `now_ns` is the clock of the machine's stages.
        """
        self._now_ns = now_ns
        self.take: Callable[[int], tuple[list[bytes], int] | None] = lambda _most: None
        self.stamp: Callable[[], int] = lambda: 0
        self.in_flight: Callable[[], int] = lambda: 0
        self.waiting: Callable[[], int] = lambda: 0
        self.is_closed = False
        """Whether the node is about to stop, and proposes nothing more."""
        self._machine = machine
        self._waiting_since_ns = 0
        self._most_bytes = 0
        self._held_until_ns = 0

    def note_waiting(self) -> None:
        """Record that commands have arrived. The first one since the last group counts."""
        if not self._waiting_since_ns:
            self._waiting_since_ns = self._now_ns()

    def take_group(self, max_bytes: int) -> bytes | None:
        """Return a group of the waiting commands, an empty one if timers are due, or None.

        Timers count as due while background jobs are queued, and when an order expires.
        """
        taken = self.take(self._room(max_bytes) - GROUP_HEADER_SIZE)
        since, self._waiting_since_ns = self._waiting_since_ns, 0
        if taken is None:
            if self.in_flight() or not self._time_has_work():
                return None
            taken = [], 0
        stamp_ns = self.stamp()
        self._machine.stages.proposed(stamp_ns, since or self._now_ns())
        venue = self._machine.venue
        return build_group(
            *taken, stamp_ns, shard=venue.genesis.shard, rules_version=venue.rules_version
        )

    def has_group(self) -> bool:
        """Return whether `take_group` would return one."""
        if self.is_closed:
            return False
        if self.waiting() > 0:
            return True
        self._waiting_since_ns = 0  # Commands are dropped when the leadership is lost.
        return self._time_has_work() and not self.in_flight()

    def _room(self, max_bytes: int) -> int:
        """Return the largest size of the next group: smaller for a while after a slow one.

        Some commands cause a hundred times as much work as others, for example a conversion among
        many outcomes. A client that sends only those must not keep this node from answering its
        peers.
        """
        took_ns, size = self._machine.stages.take_slowest()
        if took_ns > LONG_NS and size > LEAST_BYTES:
            # Rounds down.
            self._most_bytes = max(LEAST_BYTES, size * SHORT_NS // took_ns)
            self._held_until_ns = self._now_ns() + HOLD_NS
        if self._held_until_ns == 0 or self._now_ns() >= self._held_until_ns:
            self._held_until_ns = 0
            return max_bytes
        return min(max_bytes, self._most_bytes)

    def _time_has_work(self) -> bool:
        venue = self._machine.venue
        if venue.work_pending:
            return True
        due_ns = venue.next_due_ns
        return due_ns != 0 and due_ns <= self.stamp()


class LeadershipView:
    """The leadership, in the form that the gateway uses."""

    def __init__(self, config: NodeConfig, proposer: Proposer) -> None:
        """Use the addresses of `config` until members change; `replica` is set before any call."""
        self.replica: Replica | None = None
        self._addresses = {
            member.number: LeaderAddress(member.number, member.host, member.client_port)
            for member in config.members
        }
        self._proposer = proposer
        self._own = config.number

    @property
    def is_leader(self) -> bool:
        """Return whether this node leads."""
        return self.replica is not None and self.replica.is_leader

    @property
    def ready(self) -> bool:
        """Return whether this node leads and has applied everything acknowledged before."""
        return self.replica is not None and self.replica.ready

    def leader_address(self) -> LeaderAddress | None:
        """Return the leader's address for clients.

        None while it is unknown, or while this node leads but is not ready.
        """
        if self.replica is None or (leader := self.replica.leader) is None:
            return None
        member = self.replica.membership.member(leader)
        if member is None:
            return self._addresses.get(leader)
        return LeaderAddress(leader, member.address.host, member.address.client_port)

    def without_rules(self, version: int) -> int:
        """Return a node that does not support these rules, or is not connected; 0 for none."""
        if version > NEWEST_RULES or self.replica is None:
            return self._own
        return next(iter(self.replica.guard.rules.members_without(version)), 0)

    async def read_barrier(self) -> int:
        """Return an index that covers every reply before the call, once it is applied here."""
        assert self.replica is not None
        try:
            return await self.replica.read_barrier()
        except NotLeaderError as error:
            raise BarrierLostError(str(error)) from error

    def request_proposal(self) -> None:
        """Note that commands wait."""
        self._proposer.note_waiting()
        if self.replica is not None:
            self.replica.schedule_pass()
