"""What the log drives.

The venue, its events and replies, and the snapshots that the log calls for.
"""

import os
import sys
from collections.abc import Callable, Collection
from contextlib import AbstractContextManager, nullcontext, suppress
from pathlib import Path
from typing import Final, NamedTuple, NoReturn

import structlog

from quorumbook.node.domain.entries import ENTRY_COUNT, ENTRY_STAMP
from quorumbook.node.domain.genesis import newer_rules
from quorumbook.node.engine.snapshot.encoder import Snapshot
from quorumbook.node.engine.snapshot.interval import snapshot_interval
from quorumbook.node.engine.venue import Venue
from quorumbook.node.garbage_collection import COMMANDS_A_COLLECTION, COMMANDS_NEVER_SCANNED
from quorumbook.node.storage.errors import NewerVersionError
from quorumbook.node.storage.event_journal import EventJournal
from quorumbook.node.storage.snapshot_meta import SnapshotMeta
from quorumbook.node.storage.snapshotter import Snapshotter
from quorumbook.node.telemetry.stages import StageClock
from quorumbook.node.verifier_threads import VerifierThreads

EXIT_FAILED: Final = 70
DIGESTS_KEPT: Final = 8_192
"""Number of entries whose chain digests are kept for comparison with the peers."""

_CLAIM_SECONDS: Final = 5.0
"""Time without a differing digest after which a peer agrees again.

Peers send their digests ten times a second.
"""

log = structlog.get_logger("machine")
Stop = Callable[..., NoReturn]
"""Ends the process, like `fail_stop`, with the same arguments."""


def fail_stop(event: str, error: BaseException | None = None, **facts: object) -> NoReturn:
    """Log and end the process at once, because its next action could be wrong."""
    try:
        with suppress(OSError):
            sys.stderr.write(f"{type(error).__name__}: {error}\n" if error else f"{event}\n")
        log.critical(event, exc_info=error, **facts)
    finally:
        os._exit(EXIT_FAILED)  # Also when the log's disk is as full as the journal's.


class Collector(NamedTuple):
    """How the garbage collector is kept away from the state."""

    keeping_new_objects: Callable[[], AbstractContextManager[None]]
    replacing_state: Callable[[], AbstractContextManager[None]]


UNTOUCHED_COLLECTOR: Final = Collector(nullcontext, nullcontext)
"""For programs that only embed a machine, and keep their collector as it is."""


class MachineOwner(NamedTuple):
    """What a machine asks of its node, and what it tells it."""

    before_entry: Callable[[Venue, bytes], None]
    publish: Callable[[bytes, bytes], None]
    """Gets the replies and the events of each entry."""
    confirm: Callable[[Venue, bytes], None]
    """Gets each entry that was applied, last of all."""
    describe: Callable[[Snapshot], SnapshotMeta]
    reload: Callable[[], Venue]
    """Returns the state of the stored snapshot."""
    on_replaced: Callable[[], None]
    audit: Callable[[Venue, bytes], None] | None
    """None if the node keeps no log of administrative commands."""
    trace: Callable[[Venue], None] | None
    """None if the node traces nothing."""


class Machine:
    """The state machine that the log drives.

    It applies entries, publishes the results, and starts snapshots.
    """

    def __init__(
        self,
        venue: Venue,
        events: EventJournal,
        snapshotter: Snapshotter,
        stages: StageClock,
        owner: MachineOwner,
        *,
        stop: Stop,
        collector: Collector,
        verifier_threads: VerifierThreads | None,
    ) -> None:
        """Drive `venue`. `stop` ends the process.

        Without `verifier_threads`, the venue verifies each signature when it meets it.
        """
        self.venue = venue
        self.stages = stages
        self.before_entry = owner.before_entry
        self.publish = owner.publish
        self.confirm = owner.confirm
        self.describe = owner.describe
        self.reload = owner.reload
        self.on_replaced = owner.on_replaced
        self.audit = owner.audit
        self.trace = owner.trace
        self.verifier_threads = verifier_threads
        self.keeping_new_objects = collector.keeping_new_objects
        self.replacing_state = collector.replacing_state
        self._uncollected_commands = 0
        self._events = events
        self._snapshotter = snapshotter
        self._commands_at_freeze = 0
        self._stop = stop
        self._digests: list[tuple[int, bytes]] = [(-1, b"")] * DIGESTS_KEPT

    def apply(self, index: int, term: int, entry: bytes) -> None:
        """Apply the committed entry at `index`; the process ends if that fails."""
        del term
        try:
            self._apply(index, entry)
        except BaseException as error:  # noqa: BLE001 - fail-stop: an exception here means that we are wrong
            self._stop("apply_failed", error, index=index, group_bytes=len(entry))

    def _apply(self, index: int, entry: bytes) -> None:
        venue, stages = self.venue, self.stages
        stamp_ns = int.from_bytes(entry[ENTRY_STAMP : ENTRY_STAMP + 8], "little")
        count = int.from_bytes(entry[ENTRY_COUNT : ENTRY_COUNT + 4], "little")
        stages.committed(stamp_ns, count, len(entry))
        if self.verifier_threads is not None and venue.requires_signatures:
            self.verifier_threads.prepare(venue, entry)
        self.before_entry(venue, entry)
        self._uncollected_commands += count
        if self._uncollected_commands < COMMANDS_A_COLLECTION and count < COMMANDS_NEVER_SCANNED:
            venue.apply(index, entry)
        else:
            self._uncollected_commands = 0
            with self.keeping_new_objects():
                venue.apply(index, entry)
        stages.applied()
        if venue.state.unknown_rules:
            raise NewerVersionError(newer_rules(venue.state.unknown_rules))
        self._digests[index % DIGESTS_KEPT] = (index, venue.digest)
        events = venue.events
        self._events.append(index, events)
        self.publish(venue.replies, events)
        stages.replied()
        if self.audit is not None:
            self.audit(venue, entry)
        if self.trace is not None:
            self.trace(venue)
        if venue.snapshot_due:
            self._begin_snapshot()
        self.confirm(venue, entry)

    @property
    def frozen_pages(self) -> int:
        """The number of pages in a snapshot that commands may still have to copy, or 0.

        After half as many commands, the pages that many records share have been copied.
        """
        pages = self._snapshotter.frozen_pages
        return pages if self.venue.state.commands - self._commands_at_freeze < pages // 2 else 0

    @property
    def snapshot_interval(self) -> int:
        """The bytes of log between two snapshots, for the state as it is now."""
        return snapshot_interval(self.venue.state)

    def log_share(self) -> float:
        """Return how far the log is on its way to the next snapshot, from 0 to 1."""
        return self.venue.state.bytes_since_snapshot / self.snapshot_interval

    def begin_extra_snapshot(self) -> None:
        """Begin a snapshot that the log has not called for, unless one is running."""
        if not self._snapshotter.busy:
            self._begin_snapshot()
        self._snapshotter.hurry()  # Another node waits for it, or will ask again.

    def _begin_snapshot(self) -> None:
        self._commands_at_freeze = self.venue.state.commands
        if self._snapshotter.busy:
            log.warning(
                "checkpoint_delayed",
                index=self.venue.log_index,
                reason="the last one is still being written",
            )
            self._snapshotter.owe(self._begin_snapshot)
            return
        self._events.snapshot_begun()
        self._snapshotter.begin(self.venue.freeze(), self.describe)

    def digest_at(self, index: int) -> bytes | None:
        """Return the chain digest of the entry at `index`; None when unknown or no longer kept."""
        if index >= self.venue.log_index:
            return self.venue.digest  # After the last commands comes a leader's first entry.
        kept, digest = self._digests[index % DIGESTS_KEPT]
        return digest if kept == index else None

    def restore_from(self, snapshot_file: Path) -> None:
        """Load the state of the snapshot that consensus has just installed."""
        del snapshot_file  # It has replaced ours, and is read from there.
        self._snapshotter.abandon()
        with self.replacing_state():
            self.venue = self.reload()
        self._events.restart(self.venue.log_index)
        self.on_replaced()


class DivergenceAlarm:
    """Raises an alarm if a peer has another digest, and stops this node if it is in the minority.

    Digests are chained: peers that differ at one index differ at every later one, so claims about
    different indexes can be counted together while they are current.
    """

    def __init__(
        self,
        members: int,
        stop: Stop,
        now: Callable[[], float],
    ) -> None:
        """Watch over a cluster of `members` nodes; `now` is a monotonic clock in seconds."""
        self._voters: Collection[int] | None = None
        self._members = members
        self._stop = stop
        self._now = now
        self._heard_at: dict[int, float] = {}

    def set_voters(self, voters: Collection[int]) -> None:
        """Stop only for a majority of these nodes from now on. Others still raise the alarm."""
        self._voters = voters
        self._members = len(voters)

    def peers(self) -> int:
        """Return how many peers have differed since the start. May be called in any thread.

        The number stays, because a node in the minority stops before anybody looks.
        """
        return len(self._heard_at)

    def report(self, peer: int, index: int, ours: bytes, theirs: bytes) -> None:
        """Process a peer's digest that differs from ours."""
        log.critical(
            "digest_diverged", peer=peer, index=index, ours=ours.hex(), theirs=theirs.hex()
        )
        now = self._now()
        self._heard_at[peer] = now
        differing = [member for member, at in self._heard_at.items() if now - at < _CLAIM_SECONDS]
        if self._voters is not None:
            differing = [member for member in differing if member in self._voters]
        if len(differing) > self._members // 2:
            self._stop("digest_in_minority", index=index, peers=differing)
