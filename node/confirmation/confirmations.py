"""Connects the rules of `History` to a node's log, clocks, folder and peers."""

import asyncio
import errno
import struct
from collections.abc import Callable
from pathlib import Path
from typing import Final

import structlog
from nacl.signing import SigningKey

from quorumbook.node.confirmation import replica_keys, restores, saved
from quorumbook.node.confirmation.common_snapshot import NOTICE_NS, CommonSnapshot
from quorumbook.node.confirmation.history import History
from quorumbook.node.confirmation.late_judge import LateJudge
from quorumbook.node.confirmation.lateness import TIME_LIMIT_NS
from quorumbook.node.confirmation.replica_keys import ReplicaKey, replica_keys_in
from quorumbook.node.confirmation.saved import Saved
from quorumbook.node.confirmation.snapshot_check import CheckedSnapshots
from quorumbook.node.confirmation.statement import (
    NOWHERE,
    WITNESSES,
    Point,
    Statement,
    read_statement,
    sign_statement,
    snapshot_hash,
)
from quorumbook.node.consensus.journal.file_system import FileSystem
from quorumbook.node.consensus.peers.peer_messages import Stated
from quorumbook.node.consensus.raft.raft_guard import RaftGuard
from quorumbook.node.engine.venue import Venue
from quorumbook.node.environment import Environment
from quorumbook.node.machine import Machine
from quorumbook.node.storage.data_directory import genesis_hash
from quorumbook.node.storage.errors import StorageError
from quorumbook.node.storage.snapshot_meta import SnapshotMeta
from quorumbook.node.storage.state_store import StateStore
from quorumbook.node.telemetry.readings import ConfirmationReading

_UNKNOWN: Final = Point(0, b"\xff" * 32)
"""In place of a point that was stated and is lost. No history includes it."""
_RECORD: Final = struct.Struct("<iiiiqq")
_HEARD_NS: Final = 3_000_000_000
"""For how long a replica counts as running after a statement."""

log = structlog.get_logger("confirmation")


class Confirmations:
    """Sends this node's statements and counts those of the others.

    It does nothing until the node has seen the switch, and never stops after that.
    """

    def __init__(
        self,
        machine: Machine,
        store: StateStore,
        files: FileSystem,
        folder: Path,
        surroundings: Environment,
        key: Callable[[], SigningKey | None],
        interval: float,
        *,
        on_required: Callable[[], None],
        on_disk_failed: Callable[[OSError], None],
    ) -> None:
        """Read the files in `folder`. `key` returns the replica key. Raises StorageError."""
        self._machine, self._store, self._files, self._folder = machine, store, files, folder
        self._surroundings, self._key, self._interval = surroundings, key, interval
        self._genesis_hash = genesis_hash(machine.venue.genesis)
        self.snapshots: Final = CheckedSnapshots(
            store, self._other_keys, lambda: machine.venue.log_index
        )
        self._common = CommonSnapshot(self._take_snapshot)
        self._guard: RaftGuard | None = None
        self.on_required = on_required
        """Called once, when the node runs and knows that the exchange requires signatures."""
        self.on_disk_failed = on_disk_failed
        """Must stop the node: after a failed sync, the next one can succeed and save nothing."""
        self._timer: asyncio.TimerHandle | None = None
        self._writing: asyncio.Future[None] | None = None
        self._has_failed = self._has_new_keys = False
        self._heard_ns: dict[bytes, int] = {}
        self._refusals = self._snapshot_at_ns = 0
        self._statement = b""
        self._late = (0, 0)
        """The index and the time of the last late entry."""
        self._reading = ConfirmationReading()
        self._history: History | None = None
        found = self._read()
        self._saved = found or Saved()
        self._judge = LateJudge(self._saved.spent, machine.venue.log_index, surroundings.wall_ns)
        noted = [folder / name for name in (restores.FILE, replica_keys.FILE)]
        self._own_restore, listed = (
            restores.restore_in(files.read(one)) if files.exists(one) else 0 for one in noted
        )
        self._restore = self._own_restore or self._saved.restore or listed
        self._restores_heard: dict[bytes, int] = {}
        if found is not None:
            self._history = self._history_of(found)
        elif machine.venue.requires_signatures:  # A restored exchange.
            self._history = self._history_of(Saved(self._tip()))

    def _read(self) -> Saved | None:
        files, path = self._files, self._folder / saved.FILE
        if files.exists(path):
            try:
                return saved.decode_saved(files.read(path))
            except ValueError as error:
                log.error("confirmations_damaged", reason=str(error))  # noqa: TRY400 - the file's
                return Saved(_UNKNOWN)
        path = self._folder / replica_keys.FILE
        if not files.exists(path):
            return None
        try:
            keys = replica_keys.decode_replica_keys(files.read(path))
        except ValueError as error:
            raise StorageError(f"{path} is no list of replica keys: {error}") from error
        return Saved(replicas=tuple(ReplicaKey(key, 0, counts=True) for key in keys))

    def _history_of(self, known: Saved) -> History:
        keys = {one.public_key for one in known.replicas}
        found = (read_statement(one, self._genesis_hash, keys) for one in known.statements)
        return History(known, filter(None, found), self._tip(), self._stored_snapshot())

    def _tip(self) -> Point:
        return Point(self._machine.venue.log_index, self._machine.venue.digest)

    def _stored_snapshot(self) -> Point | None:
        meta = self._store.latest()
        return None if meta is None else Point(meta.index, snapshot_hash(meta))

    @property
    def is_required(self) -> bool:
        """Whether this node knows that the exchange requires signatures."""
        return self._history is not None

    def reading(self) -> ConfirmationReading:
        """Return the figures as of the last change. May be called in any thread."""
        return self._reading

    def record(self) -> bytes:
        """Return the answer to a settler's query."""
        return confirmation_record(self._reading)

    # Life.

    def start(self, guard: RaftGuard) -> None:
        """Talk to the peers of `guard`, before it has any."""
        self._guard = guard
        if self._history is not None:
            self._begin()

    def _begin(self) -> None:
        assert self._guard is not None
        self._guard.ahead_limit_ns = TIME_LIMIT_NS
        self.on_required()
        self._reading = ConfirmationReading(is_required=True)
        self._timer = asyncio.get_running_loop().call_later(0, self._on_timer)

    async def stop(self) -> None:
        """Save how far this node has come, or its last entries are late at the next start."""
        if self._timer is None:
            return
        self._timer.cancel()
        for is_last in (False, True):
            if is_last:
                self._step()
            if self._writing is not None:
                await asyncio.wait([self._writing])

    # Events of the node.

    def before_entry(self, venue: Venue, entry: bytes) -> None:
        """Look at the entry that is about to be applied."""
        if self._history is not None:
            self._judge.before_entry(self._history, venue, entry)

    def applied(self, venue: Venue, entry: bytes) -> None:
        """Judge the entry that was just applied."""
        history = self._history
        if history is None:
            if not venue.requires_signatures:
                return
            history = self._history = self._history_of(Saved())
            history.continues, history.doubt = True, None
            self._begin()
        in_time = self._judge.passes(history, venue, entry)
        if not in_time:
            self._late = (venue.log_index, venue.stamp_ns)
        history.applied(Point(venue.log_index, venue.digest), in_time=in_time)
        self._common.applied(venue.stamp_ns)

    def took_snapshot(self, meta: SnapshotMeta) -> None:
        """Note a snapshot of this node's own."""
        if self._history is not None:
            self._history.took_snapshot(Point(meta.index, snapshot_hash(meta)))

    def has_saved(self, meta: SnapshotMeta) -> bool:
        """Save the point that a new snapshot is of; return whether that is done, or of no use.

        Otherwise a power loss could leave all nodes with a snapshot that none can vouch for.
        """
        if self._history is None:
            return True
        snapshot = Point(meta.index, snapshot_hash(meta))
        is_due = snapshot in self._history.snapshots and snapshot not in self._saved.snapshots
        if not is_due or self._has_failed:
            return True
        self._step()
        return False

    def state_replaced(self) -> None:
        """Go on from the leader's snapshot, which the machine has just loaded."""
        history, snapshot = self._history, self._stored_snapshot()
        assert snapshot is not None
        self.snapshots.refused = None
        self._judge.state_replaced(snapshot.log_index)
        if history is None:
            if self._machine.venue.requires_signatures:  # It had no keys to check it with.
                history = self._history = self._history_of(Saved())
                history.continues = self._has_new_keys = True
                self._begin()
            return
        history.replaced(self._tip(), snapshot)
        self._has_new_keys = 0 < history.vouched.log_index <= snapshot.log_index
        if snapshot == self.snapshots.accepted:
            history.accept(self._tip())
        self._reading = self._figures(history)

    def accept(self, point: Point) -> None:
        """Take the administrator's word for an entry and its digest, or a snapshot and its hash."""
        if self._history is None:
            return
        is_entry = self._history.accept(point)
        if not is_entry:
            self.snapshots.accepted = point
        log.warning(
            "point_accepted", index=point.log_index, digest=point.digest.hex(), is_entry=is_entry
        )

    def _take_snapshot(self) -> None:
        latest = self._store.latest()
        # A new node that has applied nothing yet has no state that a snapshot could hold.
        if (latest.index if latest else 0) < self._machine.venue.log_index:
            self._machine.begin_extra_snapshot()

    def _other_keys(self) -> list[bytes] | None:
        history = self._history
        if history is None:
            return None
        return [one.public_key for one in history.counting if one.public_key != history.own_key]

    # Statements.

    def receive(self, message: Stated) -> None:
        """Count a peer's statement."""
        history = self._history
        if history is None:
            return
        if message.snapshot_at_ns:
            stamp_ns = self._machine.venue.stamp_ns
            self._common.ask(message.snapshot_at_ns, stamp_ns, self._log_time_ns())
        keys = {one.public_key for one in history.replicas}
        statement = read_statement(message.statement, self._genesis_hash, keys)
        if statement is not None and self._is_of_this_restore(history, statement):
            self._heard_ns[statement.replica] = self._surroundings.monotonic_ns()
            self.snapshots.receive(statement)
            history.receive(statement)
            self._reading = self._figures(history)

    def _is_of_this_restore(self, history: History, statement: Statement) -> bool:
        """Return whether a statement counts. A new node's list may be from before the restore.

        A liar can relay a drill's statements, whose number is newer. So a node keeps its number
        if the restore has written its folder, or once it shares a history with others.
        """
        heard, key = self._restores_heard, statement.replica
        heard[key] = max(heard.get(key, 0), statement.restore)
        newest = restores.newest_restore(self._restore, heard.values())
        is_settled = self._own_restore or history.matched.keys() - {history.own_key}
        if newest != self._restore and not is_settled:
            self._restore = newest
            history.forget_statements()
            self.snapshots.forget_statements()
        return statement.restore == self._restore

    def _on_timer(self) -> None:
        self._timer = asyncio.get_running_loop().call_later(self._interval, self._on_timer)
        try:
            if accepted := saved.take_accepted(self._files, self._folder):
                self.accept(accepted)
        except (OSError, ValueError) as error:
            log.warning("point_not_accepted", reason=str(error))
        self._common.look(self._log_time_ns())
        self._ask_for_snapshot()
        if not self._step():
            self._send()

    def _step(self) -> bool:
        """Vouch for what is new; return whether that is being saved, and will be sent then."""
        history, key = self._history, self._key()
        assert history is not None
        history.own_key = b"" if key is None else bytes(key.verify_key)
        self._learn_keys(history)
        if self._writing is not None:
            return False
        history.advance()
        late = self._judge.step(history, self._machine.venue, self._others_running())
        self._learn_keys(history)
        own = b""
        if key is not None and history.vouched.log_index > 0:
            parts = (history.vouched, history.snapshots_to_state(), history.included())
            own = sign_statement(key, self._genesis_hash, *parts, self._restore)
        others = [one.signed for key, one in history.matched.items() if key != history.own_key]
        statements = tuple(filter(None, (own, *others)))
        wanted = Saved(
            history.vouched,
            history.replicas,
            history.snapshots,
            statements,
            self._judge.entries.spent,
            late,
            self._restore,
            history.recent,
        )
        if wanted == self._saved:
            self._statement = own
            self._reading = self._figures(history)
            return False
        loop = asyncio.get_running_loop()
        write = loop.run_in_executor(None, saved.write_saved, self._files, self._folder, wanted)
        write.add_done_callback(lambda _write: self._written(write, wanted, own))
        self._writing = write
        return True

    def _learn_keys(self, history: History) -> None:
        """Take the replica keys from the state, unless a leader could have made it up.

        A new node keeps the list that it was given until its state requires signatures. Without
        keys, it would refuse every snapshot.
        """
        if self._machine.venue.requires_signatures and (history.continues or self._has_new_keys):
            history.replicas = replica_keys_in(self._machine.venue.state)

    def _written(self, write: asyncio.Future[None], written: Saved, statement: bytes) -> None:
        assert self._history is not None
        self._writing = None
        error = write.exception()
        if error is None:
            self._saved, self._statement = written, statement
        elif isinstance(error, OSError) and error.errno == errno.EIO:
            self.on_disk_failed(error)
            return
        elif not self._has_failed:  # The node trades on, and states nothing new.
            log.error("confirmations_not_saved", reason=str(error))
        self._has_failed = error is not None
        self._reading = self._figures(self._history)
        self._send()

    def _send(self) -> None:
        assert self._guard is not None
        self._guard.send_to_all(Stated(self._snapshot_at_ns, self._statement))

    def _ask_for_snapshot(self) -> None:
        """After a refusal, ask for a snapshot that all have, if enough others run to state it."""
        now_ns = self._log_time_ns()
        if self._snapshot_at_ns < now_ns:
            self._snapshot_at_ns = 0
        if self._refusals != self.snapshots.refusals:
            self._refusals = self.snapshots.refusals
            if self._others_running() >= WITNESSES:
                self._snapshot_at_ns = now_ns + NOTICE_NS

    def _log_time_ns(self) -> int:
        assert self._guard is not None
        return self._guard.clock.log_time_ns

    def _others_running(self) -> int:
        since_ns = self._surroundings.monotonic_ns() - _HEARD_NS
        return sum(self._heard_ns.get(key, since_ns) > since_ns for key in self._other_keys() or ())

    def _figures(self, history: History) -> ConfirmationReading:
        stated = self._saved.point
        if stated.log_index > history.vouched.log_index or stated == _UNKNOWN:
            stated = NOWHERE  # The administrator has accepted another history.
        if not history.continues:
            stated = NOWHERE  # Clients would take this node's answers for those of that history.
        refused, waiting, reason = self.snapshots.refused, history.doubt or NOWHERE, ""
        if refused is not None and refused.log_index > history.tip.log_index:
            waiting, reason = refused, "snapshot"
        elif history.doubt is not None:
            reason = "late_entry" if history.continues else "other_history"
        others = [one for one in history.counting if one.public_key != history.own_key]
        snapshot = history.snapshots[-1] if history.snapshots else NOWHERE
        return ConfirmationReading(
            is_required=True,
            has_key=any(one.public_key == history.own_key for one in history.replicas),
            replicas=len(history.counting),
            needed=history.needed,
            stated_index=stated.log_index,
            confirmed_index=history.confirmed_index(stated),
            waits_for=reason,
            waiting_index=waiting.log_index,
            waiting_digest=waiting.digest.hex() if reason else "",
            waiting_stamp_ns=self._late[1] if self._late[0] == waiting.log_index else 0,
            snapshot_index=snapshot.log_index,
            snapshot_hash=snapshot.digest.hex() if history.snapshots else "",
            others={one.number: history.stated_index_of(one.public_key) for one in others},
        )


def confirmation_record(now: ConfirmationReading) -> bytes:
    """Return the CONFIRMATION record for a node's figures."""
    slowest = min(now.others, key=now.others.__getitem__, default=0)
    counts = (now.is_required, now.replicas, now.needed, slowest)
    return _RECORD.pack(*counts, now.stated_index, now.confirmed_index)
