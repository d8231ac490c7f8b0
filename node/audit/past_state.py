"""The state at a past index: a snapshot and the entries after it. It can start a new cluster."""

import shutil
import time
from collections.abc import Sequence
from pathlib import Path
from typing import Final

from quorumbook.node.audit.directory import AuditError
from quorumbook.node.audit.replay import COMMANDS_KIND, StateDigests, whole_snapshot
from quorumbook.node.confirmation import restores
from quorumbook.node.confirmation.replica_keys import ReplicaKey, replica_keys_in
from quorumbook.node.confirmation.statement import snapshot_hash
from quorumbook.node.consensus.journal.journal import Journal
from quorumbook.node.consensus.journal.journal_recovery import JournalEntry
from quorumbook.node.domain import terms
from quorumbook.node.domain.entries import ENTRY_COUNT, ENTRY_STAMP
from quorumbook.node.domain.terms import Role
from quorumbook.node.engine.records.timer import FAILOVER_PAUSE_END, FINALITY
from quorumbook.node.engine.records.vault import Vault
from quorumbook.node.engine.risk.trading_pauses import (
    VENUE,
    cancel_on_pause,
    change_level,
    pause_of,
)
from quorumbook.node.engine.risk.waiting_cancels import cancel_restricted
from quorumbook.node.engine.snapshot.format import NewerRulesError
from quorumbook.node.engine.venue import Venue, restore
from quorumbook.node.storage import durable
from quorumbook.node.storage.data_directory import (
    FILE_MODE,
    DataDirectory,
    decode_genesis,
    genesis_hash,
)
from quorumbook.node.storage.first_start import declare_fresh
from quorumbook.node.storage.probe import probe_file
from quorumbook.node.storage.snapshot_file import read_meta, read_pages
from quorumbook.node.storage.snapshot_meta import SnapshotMeta
from quorumbook.node.storage.snapshot_store import SNAPSHOT_NAME, SnapshotStore

__all__ = ["JournalEntry", "PastState", "snapshot_digests", "stamp_of"]

_RESTART_NS: Final = 86_400 * 10**9
"""How long operators have after a restore to start the cluster and repeat lost disputes."""


def stamp_of(entry: JournalEntry) -> int:
    """Return the log's time in an entry; 0 for an entry without commands."""
    has_commands = entry.kind == COMMANDS_KIND
    return int.from_bytes(entry.payload[ENTRY_STAMP:ENTRY_COUNT], "little") if has_commands else 0


def snapshot_digests(backup: Path) -> StateDigests | None:
    """Return the digests that a node wrote into the snapshot of a verified backup, if any."""
    file = DataDirectory(backup).snapshot
    meta = read_meta(file) if file.exists() else None
    return None if meta is None else _digests_in(meta)


def _digests_in(meta: SnapshotMeta) -> StateDigests:
    return StateDigests(
        meta.index, meta.chain_digest, meta.state_digest, meta.ledger_digest, meta.page_count
    )


class PastState:
    """One venue that is fed committed entries. Unlike `Replay`, it keeps nothing of each entry."""

    restore = 0
    """The number that `write_nodes` has given the new cluster: see `confirmation.restores`."""

    def __init__(self, genesis: bytes, backup: Path | None = None) -> None:
        """Start at the snapshot of a verified backup, or else before the first entry."""
        self.genesis: Final = decode_genesis(genesis)
        file = DataDirectory(backup).snapshot if backup is not None else None
        self._pages: dict[bytes, bytes] = {}
        self._terms = (0, 0)
        """Of the entry that the venue applied last, and of the one before it."""
        meta = None
        if file is not None and file.exists():
            probe_file(file)
            meta = read_meta(file)
        if file is None or meta is None:
            self._venue = Venue(self.genesis)
        else:
            self._pages = dict(read_pages(file))
            self._venue = restore(self.genesis, self._pages.items())
            self._terms = (meta.term, meta.previous_term)
        self.snapshot_hash: Final = b"" if meta is None else snapshot_hash(meta)
        """Of the snapshot that it has begun with, as replicas state it."""
        self._last_term = self._terms[0]
        self.index: int = self._venue.log_index
        """Of the last entry, which may be one that does not reach the venue."""

    @property
    def stamp_ns(self) -> int:
        """Return the log's time in the last entry with commands."""
        return self._venue.stamp_ns

    @property
    def operator_quorum(self) -> int:
        """Return how many operators must agree; 0 if the exchange is not protected."""
        return self._venue.state.protection.quorum

    @property
    def revoked_operators(self) -> list[bytes]:
        """Return the public keys of former operators."""
        keys = self._venue.state.keys_of(0)
        return [one.public_key for one in keys if one.revoked and one.role == Role.OPERATOR]

    @property
    def chain_digest(self) -> bytes:
        """Return the digest of all entries so far."""
        return self._venue.digest

    @property
    def replica_keys(self) -> tuple[ReplicaKey, ...]:
        """Return the replica keys that are not revoked."""
        return replica_keys_in(self._venue.state)

    @property
    def requires_signatures(self) -> bool:
        """Return whether every write must be signed."""
        return self._venue.requires_signatures

    @property
    def has_vault(self) -> bool:
        """Return whether the venue is bound to a vault."""
        return self._venue.state.vault is not None

    @property
    def vault(self) -> Vault | None:
        """Return the venue's record of its vault, which later entries change."""
        return self._venue.state.vault

    def halt(self, now_ns: int) -> None:
        """Halt the venue for a new cluster; no entry of the old log may follow.

        Unlike an operator's pause, this publishes no event. No log entry would have it, so every
        reader of the streams would find a gap.
        """
        state = self._venue.state
        state.touch(state.venue_page)
        state.timers.set(FAILOVER_PAUSE_END, VENUE, 0)  # It would end the halt.
        pause = pause_of(state, terms.PAUSE_VENUE, VENUE)
        if pause.level != terms.PAUSE_HALTED:
            state.touch(pause.page)
            change_level(state, pause, terms.PAUSE_HALTED)
            cancel_on_pause(state, terms.PAUSE_VENUE, VENUE)
        cancel_restricted(state)
        if state.has_windows_to_guard():  # The first entry adds the outage, and tells clients.
            clock = state.life_pages.window_clock
            clock.set(clock.behind_ns + _RESTART_NS, clock.recovery_end_ns)
        else:
            self._extend_windows(max(now_ns - self.stamp_ns, 0) + _RESTART_NS)

    def _extend_windows(self, by_ns: int) -> None:
        """Move the end of each running challenge window, before rules 9. No pause stops these.

        Otherwise the new cluster's first entry makes results final whose disputes were lost, or
        could not be sent. All move alike, so the outcomes of an event keep their order.
        """
        state = self._venue.state
        for market in filter(None, state.markets):
            resolution = market.resolution
            if resolution is not None and resolution.final_at > self.stamp_ns:
                state.touch(resolution.page)
                resolution.final_at += by_ns
                if resolution.stage == terms.PROPOSED:
                    state.timers.set(FINALITY, market.number, resolution.final_at)

    def apply(self, entry: JournalEntry) -> bytes | None:
        """Apply the next entry. Return its events, or None for an entry without commands."""
        assert entry.index == self.index + 1, f"entry {entry.index} after {self.index}"
        previous_term, self._last_term, self.index = self._last_term, entry.term, entry.index
        if entry.kind != COMMANDS_KIND:
            return None
        self._venue.apply(entry.index, entry.payload)
        if self._venue.state.unknown_rules:
            raise NewerRulesError(self._venue.state.unknown_rules)
        self._terms = (entry.term, previous_term)
        return self._venue.events

    def digests(self) -> StateDigests:
        """Return the digests of the state as it is now."""
        return _digests_in(self._snapshot())

    def _snapshot(self) -> SnapshotMeta:
        """Bring the pages up to date. The result names no members: a new cluster has its own."""
        snapshot = whole_snapshot(self._venue)
        for key, value in snapshot.changes:
            if value:
                self._pages[key] = value
            else:
                self._pages.pop(key, None)
        return SnapshotMeta(
            snapshot.log_index,
            *self._terms,
            snapshot.chain_digest,
            snapshot.state_digest,
            snapshot.ledger_digest,
            snapshot.page_count,
            snapshot.stamp_ns,
            genesis_hash(self.genesis),
        )

    def write_nodes(self, folders: Sequence[Path], scratch: Path) -> StateDigests:
        """Give this state and its genesis to nodes that have never run.

        The snapshot is checked as a node checks it at its start. After an interruption no node can
        start with another state: each is either complete, or lacks both `fresh` and a journal.
        """
        meta = self._snapshot()
        snapshot = self._write_snapshot(meta, scratch) if meta.index else None
        self.restore = max(time.time_ns(), self.stamp_ns + 1)
        directories = [DataDirectory(folder) for folder in folders]
        for directory in directories:
            durable.remove(directory.fresh)
        for directory in directories:
            directory.create()
            durable.write_whole(directory.genesis, self.genesis.encode(), FILE_MODE)
            line = restores.restore_line(self.restore)
            durable.write_whole(directory.root / restores.FILE, line, FILE_MODE)
            if snapshot is None:
                declare_fresh(directory)
                continue
            shutil.copyfile(snapshot, directory.snapshot)
            directory.snapshot.chmod(FILE_MODE)
            durable.sync_file(directory.snapshot)
            durable.sync_directory(directory.root)
            if durable.hash_file(directory.snapshot) != durable.hash_file(snapshot):
                raise AuditError(f"{directory.snapshot} differs after copying; check the disk")
            journal = Journal(directory.journal)
            journal.save_vote(meta.term, 0)
            journal.reset(meta.index, meta.term)
            journal.close()
        return _digests_in(meta)

    def _write_snapshot(self, meta: SnapshotMeta, scratch: Path) -> Path:
        store = SnapshotStore(scratch)
        try:
            store.commit(sorted(self._pages.items()), meta)
            copy = store.copy().path
        finally:
            store.close()
        (scratch / SNAPSHOT_NAME).unlink()
        probe_file(copy)
        return copy
