"""Reads the backups for a restore. Each node does so itself, and believes only the old replicas."""

import time
from collections.abc import Mapping
from contextlib import closing
from pathlib import Path
from typing import Final

from quorumbook.client.history.database import MAINTENANCE_LIMITS, Database, open_database
from quorumbook.client.history.log_marks import read_mark
from quorumbook.cluster.operations.database_copy import load_database
from quorumbook.cluster.operations.launch.messages import Proposal
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.settings import scratch_in
from quorumbook.cluster.operations.launch.waiting import FixedTextError, RefusedError
from quorumbook.cluster.operations.releases.quorum import LEAST, Quorum
from quorumbook.cluster.operations.restored_history import align_history
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.runtime.output.progress import Progress
from quorumbook.cluster.services.backups import database_restore, restoring
from quorumbook.cluster.services.backups.backup_key import parse_key
from quorumbook.cluster.services.backups.confirmed_log import ConfirmedLog
from quorumbook.cluster.services.backups.restore_point import RestorePoint, write_point
from quorumbook.cluster.services.backups.store import Store, open_files
from quorumbook.node.audit.past_state import PastState
from quorumbook.node.confirmation import restores
from quorumbook.node.confirmation.replica_keys import decode_replica_keys

WHOLE_DATABASE: Final = "database.db"
"""In the backup that a move makes: all tables, also the logins, which other backups leave out."""


def open_backups(address: str, key: str, variables: Mapping[str, str]) -> Store:
    """Return a store of which only files with that key's signature count."""
    return Store(open_files(address, variables), parse_key(key, "the safe"))


def _replay(
    store: Store, replicas: bytes | None, scratch: Path, person: Person, index: int | None
) -> restoring.Reached:
    """Without `replicas`, as with play money, only the backup key vouches for the log."""
    if replicas is None:
        with Progress() as progress:
            return restoring.replay_to(
                store, scratch, progress, person.warn, index=index, time_ns=None
            )
    keys, last = decode_replica_keys(replicas), restores.restore_in(replicas)
    confirmed = ConfirmedLog(store, keys, person.warn, last)
    with Progress() as progress:
        if index is not None:
            return restoring.replay_confirmed_to(
                store, scratch, progress, person.warn, confirmed, index
            )
        return restoring.replay_confirmed(store, scratch, progress, person.warn, confirmed)


def confirmed_point(
    store: Store, replicas: bytes | None, folder: Path, person: Person, index: int | None = None
) -> RestorePoint:
    """Return the last confirmed point, or the earlier one at `index`. Raises StoreError."""
    return confirmed_state(store, replicas, folder, person, index)[0]


def confirmed_state(
    store: Store, replicas: bytes | None, folder: Path, person: Person, index: int | None
) -> tuple[RestorePoint, Quorum]:
    """Return that point, and the quorum that operators had voted for by then."""
    with scratch_in(folder) as scratch:
        reached = _replay(store, replicas, scratch, person, index)
        point = restoring.point_of(store, reached, is_verified=True)
        return point, _quorum_in(reached.state)


def _quorum_in(state: PastState) -> Quorum:
    revoked = frozenset(key.hex() for key in state.revoked_operators)
    return Quorum(max(LEAST, state.operator_quorum), revoked)


def _require_quorum(quorum: Quorum, state: PastState) -> None:
    if not quorum.covers(voted := _quorum_in(state)):
        raise FixedTextError(
            f"the backups show that {voted.size} operators with valid keys must agree, and this "
            "restore demands less. Tell all operators"
        )


def restore_nodes(
    store: Store, proposal: Proposal, nodes: list[Path], folder: Path, person: Person
) -> None:
    """Give the folders of new nodes the state that was approved. Raises DeploymentError."""
    assert proposal.restore is not None
    restore, point = proposal.restore, proposal.restore.point
    replicas = restore.replicas if proposal.file.has_vault else None
    with scratch_in(folder, "backups") as scratch:
        state = _replay(store, replicas, scratch, person, None).state
        # From the end of the log, so that going back to an earlier index cannot undo a vote.
        _require_quorum(proposal.quorum, state)
        if restore.to_index is not None:
            del state  # Two states may not fit into memory.
            state = _replay(store, replicas, scratch, person, restore.to_index).state
        found = (state.digests().index, state.stamp_ns, state.chain_digest.hex())
        if found != (point.log_index, point.stamp_ns, point.chain_digest):
            raise RefusedError(
                f"the replicas confirm another state, at index {found[0]}, than the approved one "
                f"at {point.log_index}. Either the old exchange still writes to {store.address}, "
                "or that point is FORGED"
            )
        if point.is_halted:
            # All nodes must get the same state and number, so none uses its own clock.
            state.halt(point.restored_ns)
        state.write_nodes(nodes, scratch)
    for node in nodes:
        replace(node / restores.FILE, restores.restore_line(point.restored_ns))
        write_point(node, point)


def require_history_after(restored_ns: int, address: str) -> None:
    """Refuse a database whose recorder would need events from before the last restore."""
    with closing(open_database(address)) as database:
        newest = read_mark(database).newest
    if newest is None or newest.stamp_ns < restored_ns:
        raise FixedTextError(
            "the nodes lack the history before the last restore. Load a `pg_dumpall` from after "
            "it, and repeat this command. Without one, add --no-history: the exchange trades, but "
            "its recorder cannot go on"
        )


def restore_database(
    store: Store,
    point: RestorePoint | None,
    address: str,
    folder: Path,
    person: Person,
    *,
    has_history: bool,
) -> None:
    """Add what a database lacks. Without a point, the exchange still runs."""
    with (
        scratch_in(folder, "backups") as scratch,
        closing(open_database(address, limits=MAINTENANCE_LIMITS)) as database,
        Progress() as progress,
    ):
        database_restore.require_own(database, database_restore.cluster_of(store, point))
        if point is not None and not point.is_halted:
            _load_moved_database(store, database, scratch)
        else:
            tables = database_restore.restore_tables(store, database, point, scratch, person.warn)
            minutes = (time.time_ns() - tables.copied_ns) // (60 * 10**9)
            person.tell(f"{tables.keys.valid:,} API keys are valid, as of {minutes:,} minutes ago.")
        if point is not None and has_history:
            done = align_history(store, database, point, scratch, progress, person.warn)
            person.tell(f"History: {done}.")


def _load_moved_database(store: Store, database: Database, scratch: Path) -> None:
    (backup,) = store.required_backups()
    (saved,) = (file for file in store.manifest(backup).files if file.path == WHOLE_DATABASE)
    store.fetch(backup.file(saved.path), saved.blake3, scratch / WHOLE_DATABASE)
    load_database(scratch / WHOLE_DATABASE, database)
