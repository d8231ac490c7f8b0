"""Tries the newest backup of a store as a restore would use it, in a scratch folder."""

import shutil
from collections.abc import Collection, Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import NamedTuple

from quorumbook.client.history.database import open_database
from quorumbook.cluster.runtime.output.failure import reason_of
from quorumbook.cluster.services.backups.confirmed_log import ConfirmedLog
from quorumbook.cluster.services.backups.contents import TABLES_FILE
from quorumbook.cluster.services.backups.database_restore import restore_tables
from quorumbook.cluster.services.backups.files import StoreError
from quorumbook.cluster.services.backups.identity import IDENTITY
from quorumbook.cluster.services.backups.replaying import (
    LogGapError,
    Tell,
    entries_after,
    newest_start,
    start_at,
)
from quorumbook.cluster.services.backups.restoring import last_confirmed
from quorumbook.cluster.services.backups.store import (
    DAMAGE,
    TRIALS,
    Backup,
    Store,
    gaps_in,
    ranges_of,
)
from quorumbook.node.audit.archive import BackupManifest
from quorumbook.node.audit.past_state import snapshot_digests
from quorumbook.node.audit.replay import StateDigests


class Trial(NamedTuple):
    """A trial that has passed."""

    backup: Backup
    compared_from: int | None
    """The index from which the log was replayed to the backup's digests; None if it was not."""
    digests: StateDigests
    """Of the newest state that can be restored."""
    stamp_ns: int
    keys: int | None
    """Valid API keys; None without a database."""
    is_recorded: bool
    """Whether the store knows of it."""
    confirmed_index: int | None = None
    """The last entry that enough replicas have stated; None if commands are not signed."""


def try_newest(
    store: Store,
    scratch: Path,
    tell: Tell,
    warn: Tell,
    replicas: Collection[bytes] = (),
    restore: int = 0,
) -> Trial:
    """Restore the newest point, and record that in the store. Raises at the first fault.

    Without `replicas`, the backup's own replica keys count. That finds lost statements, but no
    forgery. Statements from before `restore` do not count.
    """
    backup = store.required_backups()[-1]
    tell(f"reading {store.place_of(backup)}")
    manifest = store.fetch_backup(backup, scratch / "newest")
    expected = snapshot_digests(scratch / "newest")
    shutil.rmtree(scratch / "newest")
    compared_from = _compare(store, expected, scratch, tell, warn) if expected else None
    start = start_at(store, backup, scratch)
    for entry in entries_after(store, start, tell, _fail):
        start.state.apply(entry)
    if not replicas and start.state.requires_signatures:
        replicas = [one.public_key for one in start.state.replica_keys]
    confirmed_index, counts = None, bool(backup.folder)
    if replicas:
        confirmed = ConfirmedLog(store, replicas, warn, restore)
        confirmed_index = last_confirmed(store, scratch, tell, warn, confirmed).log_index
        if confirmed.is_contradicted:
            counts = False
            warn(f"{confirmed.contradiction}, so it is FORGED, and this trial does not count")
        elif confirmed_index < backup.snapshot_index:
            # No failure: the statements about a new snapshot may be on their way.
            counts = False
            warn(
                f"the replicas confirm the log only up to index {confirmed_index}, so this trial "
                "does not count for alerts and expiry. If that stays, a node confirms nothing, "
                "statements are lost, or the newest backup is FORGED"
            )
    tell("writing a node's folder")
    digests = start.state.write_nodes([scratch / "node"], scratch)
    keys = None
    if any(file.path == TABLES_FILE for file in manifest.files) or store.tables_copies():
        with closing(open_database(scratch / "restored.db")) as database:
            keys = restore_tables(store, database, None, scratch, _fail).keys.valid
    is_recorded = counts and _record(store, backup, warn)
    stamp_ns = start.state.stamp_ns
    return Trial(backup, compared_from, digests, stamp_ns, keys, is_recorded, confirmed_index)


def _record(store: Store, backup: Backup, warn: Tell) -> bool:
    """Return False where the store cannot be written: the backup is good all the same."""
    try:
        store.note_trial(backup)
    except (StoreError, OSError) as error:
        warn(
            f"the trial is not recorded, so it does not count for alerts and expiry; for that, "
            f"allow writing below {store.address}/{TRIALS}. {reason_of(error)}"
        )
        return False
    return True


def _compare(
    store: Store, expected: StateDigests, scratch: Path, tell: Tell, warn: Tell
) -> int | None:
    """Replay from an earlier snapshot to the digests that the node computed; return its index."""
    start = newest_start(store, scratch, tell, warn, index=expected.index - 1, time_ns=None)
    if start is None:
        return None
    state, begin = start.state, start.state.index
    try:
        for entry in entries_after(store, start, tell, _fail):
            state.apply(entry)
            if state.index == expected.index:
                break
    except LogGapError as error:  # The newest backup does not need those entries.
        warn(str(error))
    if state.index < expected.index:
        return None
    found = state.digests()
    if found != expected:
        raise StoreError(
            f"the log from index {begin} leads to the state digest {found.state.hex()} and the "
            f"chain digest {found.chain.hex()} at {found.index}; the newest backup has "
            f"{expected.state.hex()} and {expected.chain.hex()}"
        )
    return begin


def verify_store(store: Store, tell: Tell) -> BackupManifest:
    """Read every file of a store, and return the newest manifest. Raises with all faults."""
    backups = store.required_backups()
    findings: list[str] = []
    with _noted(findings):
        if backups[0].folder and store.identity() is None:
            findings.append(f"{store.address}/{IDENTITY} is missing")
    for backup in backups:
        tell(f"reading {store.place_of(backup)}")
        with _noted(findings):
            for file in store.manifest(backup).files:
                with _noted(findings):
                    store.check(backup.file(file.path), file.blake3)
    segments = store.segments()
    findings += _gaps(store, backups, ranges_of(segments))
    for segment in segments:
        tell(f"reading the log: index {segment.first:,}")
        with _noted(findings):
            store.entries_in(segment)
    for copy in store.tables_copies():
        with _noted(findings):
            store.check(copy.name, copy.blake3)
    if findings:
        raise StoreError("; ".join(findings))
    return store.manifest(backups[-1])


def _gaps(store: Store, backups: list[Backup], ranges: list[tuple[int, int]]) -> list[str]:
    """Name the entries that are missing between the oldest backup or entry and the newest."""
    first = min([backups[0].snapshot_index + 1, *(begin for begin, _ in ranges)])
    last = max([backups[-1].snapshot_index, *(end for _, end in ranges)])
    return [
        f"the log in {store.address} has a gap: entries {begin} to {end} are missing"
        + (", and a later backup does not need them" if end <= backups[-1].snapshot_index else "")
        for begin, end in gaps_in(ranges, first, last)
    ]


@contextmanager
def _noted(findings: list[str]) -> Iterator[None]:
    try:
        yield
    except DAMAGE as error:
        findings.append(str(error))


def _fail(reason: str) -> None:
    raise StoreError(reason)
