"""Saves a stopped exchange of `up` into a new store: all of its log, and its whole database."""

from contextlib import closing
from itertools import batched
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final, NamedTuple

from quorumbook.client.history.database import MAINTENANCE_LIMITS, open_database
from quorumbook.client.history.log_marks import read_mark
from quorumbook.client.history.source import require_readable
from quorumbook.cluster.operations.database_copy import save_database
from quorumbook.cluster.operations.launch.moving.checks import PROTECTED
from quorumbook.cluster.operations.launch.moving.old_folder import database_of
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.restored_data import WHOLE_DATABASE
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.output.failure import reason_of
from quorumbook.cluster.runtime.output.progress import Progress
from quorumbook.cluster.services.backups import restoring
from quorumbook.cluster.services.backups.store import Store
from quorumbook.node.audit.archive import back_up
from quorumbook.node.audit.directory import AuditError, open_node
from quorumbook.node.audit.past_state import JournalEntry
from quorumbook.node.audit.verify import UNREADABLE

_ENTRIES_A_SEGMENT: Final = 1_000


class _Log(NamedTuple):
    """The end of one node's log."""

    last_term: int
    last_index: int
    folder: Path
    undecided: list[JournalEntry]
    """The entries after the last commit that its journal records."""


def save_exchange(old: Deployment, store: Store, scratch: Path, person: Person) -> None:
    """Fill a new store, and check that it can be replayed. Raises DeploymentError, OSError."""
    log, file = _newest_log(old, scratch, person), scratch / WHOLE_DATABASE
    address = database_of(old.root)
    with closing(open_database(address, create=False, limits=MAINTENANCE_LIMITS)) as database:
        with database.transaction(read_only=True) as transaction:
            require_readable(transaction)
        recorded = read_mark(database).complete_index
        if unknown := save_database(database, file):
            person.warn(f"these tables are unknown, and stay behind: {', '.join(unknown)}")

    def add_database(folder: Path) -> None:
        file.rename(folder / WHOLE_DATABASE)

    manifest = back_up(log.folder, scratch / "backup", add_database)
    if recorded < manifest.snapshot_index:  # The new nodes will have no past events.
        raise RefusedError(
            f"the history ends at log index {recorded}, and the nodes have a snapshot of index "
            f"{manifest.snapshot_index}. Let the old exchange run until `quorumbook history "
            "status` says that it is up to date"
        )
    store.create((log.folder / "genesis.bin").read_bytes())
    store.add_backup(scratch / "backup", manifest)
    for entries in batched(log.undecided, _ENTRIES_A_SEGMENT, strict=False):
        store.add_segment(entries)
    with Progress() as progress:
        reached = restoring.replay_to(
            store, scratch, progress, person.warn, index=None, time_ns=None
        )
    if reached.state.index < log.last_index:
        raise RefusedError(
            f"the copy of {log.folder} ends at log index {reached.state.index}, before "
            f"{log.last_index}: see `quorumbook verify`"
        )
    if reached.state.operator_quorum:
        raise RefusedError(f"{old.root} cannot move: {PROTECTED}")


def _newest_log(old: Deployment, scratch: Path, person: Person) -> _Log:
    """Return the log that would win an election, and so has every acknowledged command.

    After a crash, no journal may record that its last entries were committed. So they all count,
    as they would for that leader.
    """
    logs = []
    for number in old.voters:
        try:
            logs.append(_log_of(old.folder(number), scratch))
        except UNREADABLE as error:
            person.warn(f"node {number} is left out: {reason_of(error)}")
    if len(logs) <= len(old.voters) // 2:
        raise RefusedError(
            f"only {len(logs)} of {len(old.voters)} nodes have usable data, so commands could be "
            "lost. Repair the old exchange first: see docs/on-call/nodes.md"
        )
    return max(logs, key=lambda log: (log.last_term, log.last_index))


def _log_of(folder: Path, scratch: Path) -> _Log:
    if (folder / "recovering").exists():
        raise AuditError("it is still recovering from the other nodes")
    with TemporaryDirectory(dir=scratch) as copies:
        node = open_node(folder, Path(copies))
    ends = [(entry.term, entry.index) for entry in node.entries[-1:]]
    ends += [(node.meta.term, node.meta.index)] if node.meta else []
    decided = max(node.journal.commit_index, node.snapshot_index)
    undecided = [entry for entry in node.entries if entry.index > decided]
    return _Log(*max(ends, default=(0, 0)), folder, undecided)
