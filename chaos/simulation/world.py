"""The state that all parts of a simulated run share: time, network, log, trace and checks."""

from asyncio import Task
from collections.abc import Callable, Coroutine
from dataclasses import dataclass, replace
from functools import lru_cache, partial
from random import Random
from struct import Struct
from typing import Any

from blake3 import blake3

from quorumbook.chaos.checkers.log_event import events_of
from quorumbook.chaos.report.run_report import Moment
from quorumbook.chaos.simulation.committed_log import Applied, CommittedLog
from quorumbook.chaos.simulation.following import Following
from quorumbook.chaos.simulation.host import DAMAGED, Host, restart_host
from quorumbook.chaos.simulation.member_lists import MemberLists
from quorumbook.chaos.simulation.setting import DRAWN, Setting, Versions, draw_setting
from quorumbook.client.streams.order_queues import OrderQueues
from quorumbook.client.streams.tickers import Ticker
from quorumbook.client.timing import ClientTiming
from quorumbook.cluster.testing.virtual.network import Network
from quorumbook.cluster.testing.virtual.scheduler import Scheduler
from quorumbook.cluster.testing.virtual.virtual_loop import VirtualLoop, new_loop
from quorumbook.node.audit.replay import Replay
from quorumbook.node.consensus.errors import JournalDamageError, LogContradictionError, RemovedError
from quorumbook.node.consensus.journal.journal import JournalEntry
from quorumbook.node.consensus.raft.timing import Timing
from quorumbook.node.storage.errors import SnapshotContradictionError

START_NS = 1_000_000_000
REPLAY_EQUALS_LIVE = "replay equals live"
CONTRADICTIONS = (AssertionError, LogContradictionError, SnapshotContradictionError)
"""Errors with which a node ends itself because its data contradicts itself."""
TIMING = ClientTiming(connect=0.4, login=0.8, open=20.0, heartbeat=0.3, silence=1.0)
_RESTART_NS = 50_000_000
_TRACE = Struct("<qqqq")


class ViolationError(AssertionError):
    """An invariant is violated."""

    def __init__(self, invariant: str, what: str) -> None:
        """Store the invariant and what was observed instead."""
        super().__init__(f"{invariant}: {what}")
        self.invariant = invariant
        self.what = what


@dataclass(slots=True)
class Answered:
    """One question and its answer."""

    subject: int
    number: int
    linearizable: bool
    floor: int
    """The highest index that any client knew when the query was sent."""
    log_index: int
    records: bytes
    asked_ns: int = 0


class World:
    """What hosts, clients and probes use of a run, and where they report. `Cluster` adds them."""

    def __init__(
        self,
        seed: int,
        nodes: int,
        *,
        record: bool,
        timing: Timing | None,
        changes_members: bool = False,
        is_protected: bool = False,
        versions: Versions = DRAWN,
    ) -> None:
        """Draw the settings from `seed`. With `record`, keep a timeline."""
        self.random = Random(seed)
        self.scheduler = Scheduler(START_NS)
        has_vault = is_protected or seed % 2 == 1
        self.setting: Setting = draw_setting(
            self.random, nodes, has_vault=has_vault, versions=versions
        )
        self.setting.timing = timing or self.setting.timing
        if changes_members:
            # A run with a given timing is a script, and has no rolling upgrade.
            self.setting.is_upgraded &= timing is None
            self.setting.allow_member_changes()
        if is_protected:
            self.setting.allow_protection()
        self.client_timing = replace(TIMING, wall_ns=self.wall_ns)
        self.lists = MemberLists(self.setting)
        self.network = Network(self.scheduler, Random(self.random.random()), self._arrived)
        self.log = CommittedLog()
        self.replay = Replay(self.setting.genesis)
        self.leaders: dict[int, int] = {}
        self.violation: ViolationError | None = None
        self.timeline: list[Moment] = []
        self.acknowledged_at_ns: list[int] = []
        self.leaders_ended_at_ns: list[int] = []
        self.closing = False
        """Whether clients have stopped writing."""
        self._record = record
        self._trace = blake3()
        self._checks: dict[str | int, list[Callable[..., None]]] = {}
        """The invariants' methods by occasion, or by kind of event."""
        self.newest_seen = 0
        """The highest log index that any client has seen."""
        self.hosts: dict[int, Host] = {}
        """The machines in service. A removed node's is among them until the node is told."""
        self.retired: list[Host] = []

    @property
    def all_hosts(self) -> list[Host]:
        """Every machine that the cluster ever had."""
        return [*self.hosts.values(), *self.retired]

    @property
    def leading(self) -> list[Host]:
        """The machines whose node believes that it leads."""
        hosts = self.hosts.values()
        return [host for host in hosts if host.node is not None and host.node.replica.is_leader]

    def retire(self, host: Host) -> None:
        """Take a machine out of service."""
        del self.hosts[host.number]
        self.retired.append(host)

    def begin_process(self, address: str, who: str) -> VirtualLoop:
        """Return the loop of a new process beside the nodes, whose threads take no time."""
        report = partial(self.uncaught, who)
        return new_loop(self.scheduler, self.network, address, lambda: 0, report)

    def keep_running(self, loop: VirtualLoop, work: Coroutine[Any, Any, None], who: str) -> None:
        """Run `work` in a process. An exception that ends it is a violation."""

        def ended(task: Task[None]) -> None:
            if task.exception() is not None:
                self.uncaught(who, {"message": "it ended", "exception": task.exception()})

        loop.call_soon(lambda: loop.create_task(work).add_done_callback(ended))

    def wall_ns(self) -> int:
        """Return the clients' wall clock."""
        return self.setting.epoch_ns + self.scheduler.now_ns

    # Events of the clients.

    def acknowledged(self, client: int, count: int, newest: int) -> None:
        """Process replies to a client; the newest one is to a command at index `newest`."""
        self.newest_seen = max(self.newest_seen, newest)
        self.acknowledged_at_ns.append(self.scheduler.now_ns)
        self.trace(3, client, count)

    def answered(self, answer: Answered) -> None:
        """Process an answer to a reader."""
        self.trace(8, answer.subject, answer.log_index)
        self.watch("answered", answer)
        if answer.linearizable:
            self.newest_seen = max(self.newest_seen, answer.log_index)

    def received_events(self, following: Following, frames: bytes) -> None:
        """Process events that a subscriber received."""
        self.trace(9, following.feed, following.stream, len(frames))
        self.watch("received_events", following, frames)

    def received_market_data(self, seen: Ticker | OrderQueues) -> None:
        """Process the market data that a reader received."""
        self.trace(10, seen.log_index, seen.sequence)
        self.watch("received_market_data", seen)

    # Events of the hosts.

    def applied(self, host: Host, applied: Applied) -> None:
        """Process an entry that a node has applied, and compare it with a replay of the log."""
        first = self.log.add(applied)
        if first:
            entry = JournalEntry(applied.index, applied.term, 0, applied.entry)
            try:
                self.replay.feed([entry])
            except AssertionError as error:
                self.violate(ViolationError(REPLAY_EQUALS_LIVE, repr(error)))
            if self.replay.venue.digest != applied.digest:
                what = f"node {host.number} at {applied.index} differs from a replay of the log"
                self.violate(ViolationError(REPLAY_EQUALS_LIVE, what))
        self.trace(6, host.number, applied.index, int.from_bytes(applied.digest[:7], "little"))
        self.watch("applied", host, applied, first=first)
        if first:
            for event in events_of(applied.events):
                self.watch(event.kind, event)

    def watch(self, occasion: str | int, *seen: object, **known: object) -> None:
        """Run the invariants' checks; the first violation ends the run."""
        if self.violation is not None:
            return
        try:
            for look in self._checks.get(occasion, ()):
                look(*seen, **known)
        except ViolationError as violation:
            self.violate(violation)
        except Exception as error:  # noqa: BLE001 - a look that fails has found something, whatever it is
            self.violate(ViolationError("invariants can be looked at", repr(error)))

    def violate(self, violation: ViolationError) -> None:
        """Store the first violation. The run ends after the current step."""
        if self.violation is None:
            self.violation = violation
            self.scheduler.stop()
            self.note("cluster", "violation", str(violation))

    def stopped_itself(self, host: Host, event: str, error: BaseException | None) -> None:
        """Handle a node that ended its own process. Its removal or a disk fault excuses it."""
        self.note(host.lane, "stop", f"stops itself: {event}: {error!r}")
        if isinstance(error, RemovedError):
            self._learned_of_removal(host)
        elif not (host.excused and isinstance(error, OSError) and error.errno == host.excused):
            ours = isinstance(error, CONTRADICTIONS)
            broken = "no node contradicts itself" if ours else "nodes do not stop"
            self.violate(ViolationError(broken, f"node {host.number}: {error!r}"))

    def refused_to_start(self, host: Host, error: Exception) -> None:
        """Handle a node that refuses to start. Its removal or a damaged disk excuses it."""
        self.note(host.lane, "refuse", f"refuses to start: {error}")
        damaged = host.excused == DAMAGED and isinstance(error, JournalDamageError)
        failed = isinstance(error, OSError) and error.errno == host.excused
        if isinstance(error, RemovedError):
            self._learned_of_removal(host)
        elif not (damaged or failed):
            self.violate(ViolationError("nodes start", f"node {host.number}: {error!r}"))

    def _learned_of_removal(self, host: Host) -> None:
        """Retire a machine, and try to start its node after a loss of power: it must refuse."""
        if host.number not in self.hosts:
            return
        self.watch("learned_of_removal", host)
        self.retire(host)
        host.disk.lose_power()
        self.scheduler.after(_RESTART_NS, partial(restart_host, host))

    def broke_promise(self, host: Host, what: str) -> None:
        """Handle a node that relies on a disk which it may not trust."""
        self.violate(ViolationError("failures of disks are noticed", f"node {host.number}: {what}"))

    def uncaught(self, who: str, report: dict[str, Any]) -> None:
        """Handle an exception that was not caught."""
        what = f"{who}: {report.get('message')} {report.get('exception')!r}"
        self.violate(ViolationError("no uncaught exception", what))

    # The trace and the timeline.

    def _arrived(self, sender: str, receiver: str, size: int) -> None:
        self.trace(1, _ordinal(sender), _ordinal(receiver), size)

    def trace(self, kind: int, one: int = 0, other: int = 0, third: int = 0) -> None:
        """Add an event to the hash of the run."""
        self._trace.update(_TRACE.pack(self.scheduler.now_ns << 4 | kind, one, other, third))

    @property
    def trace_hash(self) -> str:
        """A hash over all that happened, and when."""
        return self._trace.hexdigest(length=16)

    def note(self, lane: str, kind: str, text: str, until_ms: float = -1.0) -> None:
        """Put something on the timeline."""
        if self._record:
            self.timeline.append(Moment(self.now_ms, lane, kind, text, until_ms))

    @property
    def now_ms(self) -> float:
        """Return the milliseconds since the start."""
        return (self.scheduler.now_ns - START_NS) / 1e6


@lru_cache(maxsize=1_024)
def _ordinal(address: str) -> int:
    """Return a number of its own for each host."""
    *_, network, host = address.split(".")
    return 256 * int(network) + int(host)
