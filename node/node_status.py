"""What one node knows about itself.

Gathered from its parts when an operator asks, never on the way of a command.
"""

from collections.abc import Callable
from typing import Final, NamedTuple

from quorumbook.node.consensus.replica import Replica
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import PauseLevel
from quorumbook.node.gateway.command_queue import CommandQueue
from quorumbook.node.gateway.counters import GatewayCounters
from quorumbook.node.machine import Machine
from quorumbook.node.protocol.refusals import Refusal
from quorumbook.node.storage.event_journal import EventJournal
from quorumbook.node.storage.snapshot_store import SnapshotStore
from quorumbook.node.storage.snapshotter import Snapshotter
from quorumbook.node.telemetry.histogram import Histogram
from quorumbook.node.telemetry.limit_use import limits_in_use
from quorumbook.node.telemetry.readings import (
    KILL_SWITCH,
    SETTLERS_SILENT,
    Build,
    ConfirmationReading,
    ConsensusReading,
    GatewayReading,
    MembersReading,
    ProgressReading,
    RaftStatus,
    Readings,
    RulesReading,
    SetupReading,
    SnapshotReading,
    VenueReading,
)

_COUNT_EVERY_SECONDS: Final = 1.0
"""Shortest time between two counts, however often `/healthz` and `/status` are requested."""


class OtherReadings(NamedTuple):
    """What the rest of a node's process reports. Each may be called in any thread."""

    certificates: Callable[[], dict[str, int]]
    """When the certificates expire."""
    diverged_peers: Callable[[], int]
    """How many nodes have reached another state."""
    disk_free_bytes: Callable[[], int]
    traces_dropped: Callable[[], int]
    confirmation: Callable[[], ConfirmationReading]
    progress: Callable[[], ProgressReading]


class NodeStatus:
    """Reads the parts of a node without a lock: `readings` may be called in any thread."""

    def __init__(  # noqa: PLR0913, PLR0917
        self,
        build: Build,
        node: int,
        replica: Replica,
        machine: Machine,
        counters: GatewayCounters,
        command_queue: CommandQueue,
        events: EventJournal,
        snapshotter: Snapshotter,
        store: SnapshotStore,
        others: OtherReadings,
        now: Callable[[], float],
    ) -> None:
        """Read from these parts; `now` is a monotonic clock in seconds."""
        self._now = now
        self._build = build
        self._node = node
        self._replica = replica
        self._machine = machine
        self._counters = counters
        self._command_queue = command_queue
        self._events = events
        self._snapshotter = snapshotter
        self._store = store
        self._others = others
        self._orders_counted = 0
        self._limits_in_use: dict[str, tuple[int, int]] = {}
        self._count_again_at = 0.0

    def readings(self) -> Readings:
        """Return everything as it is now."""
        stages, stats = self._machine.stages, self._replica.stats
        return Readings(
            self._build,
            self._standing(),
            self._snapshot(),
            self._venue(),
            self._gateway(),
            self._consensus(),
            {
                **stages.histograms,
                "group_commands": stages.entry_commands,
                "group_bytes": stages.entry_bytes,
                "fsync": Histogram.of(stats.flush_ns_buckets, stats.flush_ns),
                "checkpoint": self._snapshotter.duration,
                "checkpoint_pause": self._snapshotter.pauses,
            },
            self._events.size_bytes,
            self._events.oldest_index,
            self._snapshotter.pause_ns_max,
            self._others.certificates(),
            self._others.disk_free_bytes(),
            self._others.diverged_peers(),
            rules=self._rules(),
            traces_dropped=self._others.traces_dropped(),
            members=self._members(),
            confirmation=self._others.confirmation(),
            progress=self._others.progress(),
        )

    def _members(self) -> MembersReading:
        listed = self._replica.membership
        return MembersReading(listed.version, listed.voters, listed.learners, not listed.is_settled)

    def _rules(self) -> RulesReading:
        rules = self._replica.guard.rules
        peers = {number: rules.newest(number) for number in self._replica.guard.peers.copy()}
        return RulesReading(self._machine.venue.rules_version, rules.own, peers)

    def _standing(self) -> RaftStatus:
        replica = self._replica
        return RaftStatus(
            self._machine.venue.genesis.cluster_id.hex(),
            self._node,
            replica.role.name.lower(),
            replica.ready,
            replica.term,
            replica.leader or 0,
            replica.commit_index,
            replica.applied_index,
            replica.last_index,
            self._machine.venue.digest.hex(),
            replica.recovering,
        )

    def _snapshot(self) -> SnapshotReading:
        latest, interval = self._store.latest(), self._machine.snapshot_interval
        if latest is None:
            return SnapshotReading(interval_bytes=interval)
        return SnapshotReading(
            latest.index, latest.state_digest.hex(), latest.ledger_digest.hex(), interval
        )

    def _venue(self) -> VenueReading:
        venue = self._machine.venue
        state = venue.state
        self._count()
        return VenueReading(
            len(state.sessions),
            state.treasury.accounts,
            len(state.archive.current_events),
            len(state.archive.current_markets),
            self._orders_counted,
            state.commands,
            {Code(number).name: count for number, count in enumerate(venue.rejections) if count},
            self._limits_in_use,
            self._setup(),
            self._restrictions(),
            int(state.life_pages.window_clock.behind_ns) / 1e9,
            int(state.registers.late_limit.amount),
        )

    def _restrictions(self) -> tuple[str, ...]:
        state = self._machine.venue.state
        level = PauseLevel(state.venue_pause.level)
        silent_at_ns = 0 if state.vault is None else state.vault.settlers.silent_at_ns
        holds = {
            KILL_SWITCH: state.venue_stop is not None,
            # The last entry of an idle exchange may be days old.
            SETTLERS_SILENT: 0 < silent_at_ns <= self._replica.clock.log_time_ns,
            level.name.lower(): level is not PauseLevel.NONE,
        }
        return tuple(name for name, is_active in holds.items() if is_active)

    def _setup(self) -> SetupReading:
        venue = self._machine.venue
        vault, first = venue.state.vault, venue.account(1)
        return SetupReading(
            vault.chain_id if vault else 0,
            vault.version if vault else 0,
            venue.state.is_protected,
            venue.requires_signatures,
            first.address.hex() if first else "",
        )

    def _count(self) -> None:
        """Count resting orders and the use of limits, unless that was done a moment ago.

        Every market and session is visited, under the lock that the loop needs too.
        """
        now = self._now()
        if now >= self._count_again_at:
            state = self._machine.venue.state
            markets = [state.markets[number] for number in state.archive.current_markets]
            self._orders_counted = sum(one.order_count for one in markets if one is not None)
            self._limits_in_use = limits_in_use(state)
            self._count_again_at = now + _COUNT_EVERY_SECONDS

    def _gateway(self) -> GatewayReading:
        counters = self._counters
        return GatewayReading(
            counters.connections_open,
            counters.connections_accepted,
            counters.bytes_in,
            counters.bytes_out,
            self._command_queue.size,
            {
                Refusal(number).name: count
                for number, count in enumerate(counters.refusals)
                if count
            },
            counters.handshakes_failed,
            counters.connections_max,
        )

    def _consensus(self) -> ConsensusReading:
        replica = self._replica
        return ConsensusReading(
            replica.stats.campaigns,
            replica.stats.entries_proposed,
            replica.journal.bytes,
            replica.first_index,
            replica.peer_lag,
            dict(replica.stats.refusals),
            replica.clock.offset_ns,
            replica.clock.log_offset_ns,
            replica.guard.early_messages,
            replica.backpressure.limited_seconds,
        )
