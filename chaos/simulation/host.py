"""One machine of a simulated cluster: its disk, its clock, and the node process that runs on it."""

import contextlib
from collections.abc import Callable
from pathlib import Path
from random import Random
from typing import Any, NoReturn, Protocol

from msgspec.structs import replace

from quorumbook.chaos.simulation.disk import SimulatedDisk
from quorumbook.chaos.simulation.durable_log import DurableLog
from quorumbook.chaos.simulation.setting import Setting, replica_key
from quorumbook.chaos.simulation.state_store import SimulatedStore
from quorumbook.cluster.testing.virtual.network import Network
from quorumbook.cluster.testing.virtual.scheduler import Action, Scheduler
from quorumbook.cluster.testing.virtual.virtual_loop import ProcessEndedError, VirtualLoop, new_loop
from quorumbook.config import NodeConfig
from quorumbook.node.assembly import Assembly, Resources
from quorumbook.node.consensus.errors import ConsensusError
from quorumbook.node.consensus.journal.journal import Flush
from quorumbook.node.consensus.journal.journal_recovery import Entry, recover
from quorumbook.node.consensus.recovery_marker import RECOVERING_MARKER
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.engine.snapshot.format import SnapshotError
from quorumbook.node.environment import Environment
from quorumbook.node.machine import UNTOUCHED_COLLECTOR
from quorumbook.node.storage.errors import StorageError
from quorumbook.node.telemetry.audit_log import note_nothing

ROOT = Path("/node")
JOURNAL = ROOT / "journal"
DAMAGED = -1
"""In place of an errno: the disk was damaged at rest, and the node must refuse it."""
_PREEMPTED_NS = 400_000


class Watcher(Protocol):
    """Receives the events of hosts."""

    def note(self, lane: str, kind: str, text: str) -> None:
        """Add an event to the timeline."""

    def started(self, host: Host) -> None:
        """Handle a new node, before anything happens in it."""

    def stopped_itself(self, host: Host, event: str, error: BaseException | None) -> None:
        """Handle a node that has ended its own process."""

    def broke_promise(self, host: Host, what: str) -> None:
        """Handle a node that relies on data that is not durable.

        Or one that continues after a disk failure.
        """

    def refused_to_start(self, host: Host, error: Exception) -> None:
        """Handle a node that found its disk unusable."""

    def uncaught(self, who: str, report: dict[str, Any]) -> None:
        """Handle an exception that was not caught."""


class VirtualDiskThread:
    """Runs flushes one after the other, each as long as the host's disk takes."""

    def __init__(
        self,
        host: Host,
        done: Callable[[Flush, int], None],
        failed: Callable[[BaseException], None],
    ) -> None:
        """Report to the loop of the process that `host` runs now."""
        self._host = host
        self._loop = host.loop
        self._done = done
        self._failed = failed
        self.running: Flush | None = None

    def submit(self, flush: Flush) -> None:
        """Start the flush; the journal never has two."""
        assert self.running is None
        self.running = flush
        took_ns = self._host.sync_ns()
        self._host.scheduler.after(took_ns, lambda: self._run(flush, took_ns))

    def _run(self, flush: Flush, took_ns: int) -> None:
        if not self._loop.alive or self.running is not flush:
            return  # It ended with its process, or `stop` has run it.
        self.running = None
        self._loop.run_inside(lambda: self._finish(flush, took_ns))

    def _finish(self, flush: Flush, took_ns: int) -> None:
        try:
            flush.run()
        except OSError as error:
            self._failed(error)  # Which ends the process.
        self._host.check_flush()
        self._host.durable_log.take(flush._records)  # noqa: SLF001 - what is on the disk now
        self._loop.call_soon(self._done, flush, took_ns)

    def stop(self) -> None:
        """Run the submitted flushes at once."""
        flush, self.running = self.running, None
        if flush is not None:
            self._finish(flush, 0)


class Host:
    """A machine that outlives its processes."""

    def __init__(
        self,
        number: int,
        setting: Setting,
        scheduler: Scheduler,
        network: Network,
        random: Random,
        watcher: Watcher,
        config: NodeConfig | None = None,
    ) -> None:
        """Own an empty disk; nothing runs. Only a node that joins later needs a `config`."""
        self.number = number
        self.setting = setting
        self.scheduler = scheduler
        self.network = network
        self.random = random
        self.watcher = watcher
        self.config = config or setting.config(number)
        self.address = self.config.own.host
        self.settler_number = number
        """The settler beside this node, whose key signs the node's statements; 0 for none."""
        self._installed: dict[Path, bytes] = {}
        self.is_destroyed = False
        """Whether nothing runs here ever again."""
        self.disk = SimulatedDisk(random)
        self.store = SimulatedStore(ROOT, self.disk)
        self.durable_log = DurableLog(self.disk, JOURNAL)
        self.loop = self._new_loop()
        self.loop.alive = False
        self.node: Assembly | None = None
        self.lives = 0
        self.skew_ns = 0
        self.was_far_off = False
        """Whether its wall clock was ever wrong by hours."""
        self.deceived = 0
        """Forgeries on its connections that it has not complained of."""
        self._skew_seen: Action | None = None
        self._slowness: dict[int, tuple[int, Action]] = {}
        self._slowed = 0
        self.held_once: dict[int, int] = {}
        """Terms by index of entries that a disk had durably and lost since."""
        self.snapshot_held = 0
        """The last index of a snapshot that was lost since."""
        self.excused = 0
        """The errno with which a node of this machine may end, or refuse to start; 0 for none."""
        self.has_lost_disk = False
        self.recover_next = False
        self.newest_rules = NEWEST_RULES
        """The newest trading rules that the installed program supports; a node keeps its own."""
        self._last_read_ns = 0
        self._thread: VirtualDiskThread | None = None

    @property
    def lane(self) -> str:
        """The host's line in a timeline."""
        return f"node {self.number}"

    @property
    def alive(self) -> bool:
        """Whether a node runs here."""
        return self.loop.alive

    def _new_loop(self) -> VirtualLoop:
        return new_loop(
            self.scheduler,
            self.network,
            self.address,
            self._work_ns,
            lambda report: self.watcher.uncaught(self.lane, report),
        )

    # The node's environment.

    def _work_ns(self) -> int:
        return 200_000 + self.random.randrange(5_000_000)

    def sync_ns(self) -> int:
        """Return a random duration of one sync. Faults that slow the disk down make it longer."""
        took_ns = self.random.choice((150_000, 200_000, 500_000, 4_000_000))
        for slow_ns, note_effect in self._slowness.values():
            took_ns += slow_ns
            note_effect()
        return took_ns

    def _monotonic_ns(self) -> int:
        """Return a clock that creeps with each look, and now and then as if preempted."""
        step = _PREEMPTED_NS if self.random.random() < 0.02 else 500
        read_ns = self._last_read_ns + step
        now_ns = self.scheduler.now_ns
        self._last_read_ns = read_ns = max(now_ns, read_ns)
        return read_ns

    def _wall_ns(self) -> int:
        if self._skew_seen is not None:
            self._skew_seen()
            self._skew_seen = None
        return self.setting.epoch_ns + self.scheduler.now_ns + self.skew_ns

    def _surroundings(self) -> Environment:
        return Environment(
            self._monotonic_ns, self._wall_ns, self.random.randbytes, Random(self.random.random())
        )

    def _make_disk(
        self, done: Callable[[Flush, int], None], failed: Callable[[BaseException], None]
    ) -> VirtualDiskThread:
        self._thread = VirtualDiskThread(self, done, failed)
        return self._thread

    def _stop(self, event: str, error: BaseException | None = None, **_facts: object) -> NoReturn:
        loop = self.loop
        if loop.alive:
            self._end_process(silent=False)
            self.disk.kill()
            self.watcher.stopped_itself(self, event, error)
        raise ProcessEndedError(event)

    # Life.

    def start(self) -> None:
        """Start a node process on the data of the disk."""
        if self.alive or self.is_destroyed:
            return
        self.lives += 1
        self.network.power_up(self.address)
        self.loop = self._new_loop()
        self._last_read_ns = 0
        self.store.reopen()
        recovering, self.recover_next = self.recover_next, False
        self.loop.run_inside(lambda: self._assemble(recovering=recovering))

    def _assemble(self, *, recovering: bool) -> None:
        ground = Resources(
            ROOT,
            self.store,
            self.disk,
            self._make_disk,
            self._surroundings(),
            self._stop,
            collector=UNTOUCHED_COLLECTOR,
            has_threads=False,
            note_login=note_nothing,
            replica_key=lambda: replica_key(self.settler_number) if self.settler_number else None,
        )
        setting = self.setting
        try:
            self.node = Assembly(
                self.config,
                setting.genesis,
                lambda: (setting.cluster_key,),
                ground,
                setting.timing,
                recovering=recovering,
            )
        except (ConsensusError, SnapshotError, StorageError, OSError) as error:
            self._end_process(silent=False)
            self.disk.kill()
            self.watcher.refused_to_start(self, error)
            return
        if self.lives % 2 == self.number % 2:  # Simulated states are far too small to be paced.
            self.node.snapshotter.large_pages = 1
        self.durable_log.forget()
        self.watcher.started(self)
        self.loop.create_task(self.node.start())

    def _end_process(self, *, silent: bool) -> None:
        self.loop.kill()
        self.network.end_process(self.loop, silent=silent)
        self.node = None
        self.durable_log.forget()

    def check_flush(self) -> None:
        """Compare a flush that is about to count as durable with the disk."""
        for path in self.disk.paths(JOURNAL):
            if not self.disk.is_durable(path):
                self.watcher.broke_promise(self, f"{path.name} counts as durable and is not")

    def set_clock(self, skew_ns: int, seen: Action | None = None) -> None:
        """Set the wall clock wrong by `skew_ns`; `seen` is called when a node first reads it."""
        self.skew_ns = skew_ns
        self._skew_seen = seen

    def slow_disk_down(self, slow_ns: int, note_effect: Action) -> Action:
        """Make syncs slower until the returned action is called; other delays stay.

        `note_effect` is called for every sync that took longer.
        """
        self._slowed = number = self._slowed + 1
        self._slowness[number] = slow_ns, note_effect

        def end() -> None:
            self._slowness.pop(number, None)

        return end

    def heal(self) -> None:
        """End all faults of the machine but a wrong clock, and start the node if it is stopped."""
        self.repair()
        self._slowness.clear()
        if self.loop.paused:
            self.loop.resume()
        self.start()

    def move(self, address: str) -> None:
        """Give a machine on which no node runs another address, and put it into `node.toml`."""
        assert not self.alive
        self.address = address
        members = [
            replace(member, host=address) if member.number == self.number else member
            for member in self.config.members
        ]
        self.config = replace(self.config, members=members)

    def install(self, path: Path, content: bytes) -> None:
        """Put a file into the node's folder durably, now and after each loss of the disk."""
        self._installed[path] = content
        self.disk.make_directory(path.parent)
        self.disk.write_whole(path, content)

    def repair(self) -> None:
        """End the failures of the disk; from now on nothing excuses a node that ends itself."""
        self.disk.repair()
        self.excused = 0

    def kill(self) -> None:
        """End the process, possibly during a flush: the kernel keeps what was written."""
        running = self._take_running_flush()
        self._end_process(silent=False)
        self._stop_inside(running)
        self.disk.kill()

    def lose_power(self) -> None:
        """End the process, possibly during a flush; data that was not synced is lost."""
        running = self._take_running_flush()
        self._end_process(silent=True)
        self._stop_inside(running)
        self.disk.lose_power()

    def _take_running_flush(self) -> Flush | None:
        """Return it only once: the next process may end before it has a thread of its own."""
        thread, self._thread = self._thread, None
        return None if thread is None else thread.running

    def _stop_inside(self, flush: Flush | None) -> None:
        """Let a running flush get as far as it may have got."""
        if flush is not None and self.random.random() < 0.7:
            self.disk.operations_left = self.random.randint(0, 4)
            with contextlib.suppress(OSError):
                flush.run()

    def note_holdings(self) -> None:
        """Store how far the disk's data reaches, before it is damaged."""
        entries: list[Entry] = []
        if self.node is not None:
            journal = self.node.replica.journal
            entries = [one for one in journal.entries if one[1] <= journal.synced_index]
        else:
            with contextlib.suppress(ConsensusError):
                entries = recover(self.disk, JOURNAL).entries
        self.held_once.update((index, term) for _payload, index, term in entries)
        latest = self.store.latest()
        if latest is not None:
            self.snapshot_held = max(self.snapshot_held, latest.index)

    def lose_disk(self) -> None:
        """Replace the disk by an empty one; the next start recovers, as an operator would."""
        self.note_holdings()
        self.disk.wipe()
        for path, content in list(self._installed.items()):
            self.install(path, content)
        self.durable_log.forget()
        self.store.lose()
        self.recover_next = self.has_lost_disk = True

    # The data on the disk.

    @property
    def misses_promises(self) -> bool:
        """Whether a node here does not vote, or will not when it starts: it must catch up first."""
        if self.recover_next or self.disk.exists(ROOT / RECOVERING_MARKER):
            return True
        latest = self.store.latest()
        if latest is None:
            return False
        if self.node is not None:
            journal = self.node.replica.journal
            return journal.term < latest.term or not journal.term_is_durable
        try:
            return recover(self.disk, JOURNAL).term < latest.term
        except ConsensusError:
            return True  # The next start says so.

    def holds(self, index: int, term: int) -> bool:
        """Return whether the entry of `term` at `index` would survive a power loss now."""
        if index <= self.snapshot_held or self.held_once.get(index) == term:
            return True
        latest = self.store.latest()
        if latest is not None and latest.index >= index:
            return True
        return self.durable_log.holds(index, term)


def restart_host(host: Host) -> None:
    """Start a node on the data of its disk, which must be possible after any fault."""
    if not host.alive:
        host.repair()
        host.start()


def ask_to_stop(host: Host, stopped: Callable[[], object]) -> bool:
    """Stop a node, and call `stopped` when its process has ended.

    Return False if it does not run, or is paused.
    """
    node, loop = host.node, host.loop
    if not host.alive or node is None or loop.paused:
        return False

    async def stop() -> None:
        with contextlib.suppress(
            OSError
        ):  # The disk failed at last: the process ends all the same.
            await node.stop()
        if loop.alive:
            host.kill()
            stopped()

    loop.call_soon(lambda: loop.create_task(stop()))
    return True
