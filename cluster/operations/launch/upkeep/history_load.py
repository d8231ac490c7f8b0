"""`quorumbook machine load`: brings the history back while the restored site trades.

`join` only plans the load, so the site's downtime does not grow with the history.

The history becomes readable only as a whole. Otherwise every query would have to prove that it
needs no missing month, and a mistake would show a wrong list.
"""

import shutil
from contextlib import closing
from functools import partial
from typing import Final

from msgspec import Struct

from quorumbook.client.history.database import MAINTENANCE_LIMITS, open_database
from quorumbook.client.history.log_marks import read_mark
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.cluster.operations.launch.databases import existing
from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.launch.messages import decode, encode
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.restored_data import open_backups
from quorumbook.cluster.operations.launch.safes import PUBLIC_FILE
from quorumbook.cluster.operations.launch.settings import scratch_in
from quorumbook.cluster.operations.launch.upkeep.dumps import (
    WHOLE,
    Dumps,
    Show,
    load_folder,
    own_dumps,
)
from quorumbook.cluster.operations.launch.upkeep.loading_mark import (
    begin_loading,
    drop_history,
    end_loading,
    note,
    read_loading,
)
from quorumbook.cluster.operations.public_file.exchange_file import read_exchange
from quorumbook.cluster.operations.restored_history import align_history
from quorumbook.cluster.runtime.local.folder_lock import locked
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.backups import database_restore
from quorumbook.cluster.services.backups.files import StoreError
from quorumbook.cluster.services.backups.restore_point import RestorePoint
from quorumbook.cluster.services.history.binding import create_tables
from quorumbook.cluster.services.history.expiry import set_expiry
from quorumbook.config.durable_files import make_folder, write_whole

_FILE: Final = "plan.json"


class Load(Struct, frozen=True):
    """Where the history comes from. After a restore, these are not the new exchange's backups."""

    store: str
    backup_key: str
    variables: dict[str, str]
    dump_key: bytes
    point: RestorePoint | None = None
    """Where the nodes were restored to; None if they have kept running."""

    def dumps(self) -> Dumps:
        """Return the dumps. Raises DeploymentError, OSError."""
        return Dumps(self.store, self.backup_key, self.variables, self.dump_key)


def plan_load(machine: Machine, load: Load, person: Person) -> bool:
    """Mark the history as incomplete, if the database has none and the bucket has a dump.

    Return whether `load_history` must follow. Raises DeploymentError, DatabaseError, OSError.
    """
    size = load.dumps().newest_bytes()
    if size is None:
        person.tell("The bucket has no dump of the history.")
        return False
    with closing(open_database(machine.database())) as database:
        if not begin_loading(database):
            return False
    make_folder(load_folder(machine))
    write_whole(load_folder(machine) / _FILE, encode(load))
    person.tell(
        f"The history will load behind the running site, from a dump of {size / 1e9:.1f} GB. "
        "`journalctl -fu quorumbook-load` shows how far it is."
    )
    return True


def load_history(machine: Machine, person: Person, *, again: bool = False) -> bool:
    """Load the history, or finish an earlier load. Return False if none waits. Raises the same.

    With `again`, an unfinished load begins anew, with the dump that is now the newest.
    """
    folder = load_folder(machine)
    with locked(folder):
        with closing(open_database(machine.database())) as database:
            is_loading = read_loading(database) is not None
            if is_loading and again:
                (folder / WHOLE).unlink(missing_ok=True)
                with database.transaction() as transaction:
                    note(transaction, has_dump=False)
        if is_loading and (file := folder / _FILE).exists():
            load = decode(file.read_bytes(), Load, file)
            load.dumps().load_newest(machine, person, partial(_complete, load, machine, person))
        elif is_loading:  # Another machine has begun it, such as the primary of this standby.
            dumps = own_dumps(machine)
            if dumps.newest_bytes() is None:
                raise DeploymentError(
                    "another machine has begun to load a dump from before the last restore. "
                    f"Copy its {folder / _FILE} here. "
                    "Without it, see `quorumbook machine load --help`"
                )
            dumps.load_newest(machine, person, partial(_complete, None, machine, person))
        shutil.rmtree(folder)
    return is_loading


def give_up(machine: Machine) -> str:
    """End a load that cannot finish, and return what the history has. Raises the same."""
    folder = load_folder(machine)
    with locked(folder), closing(open_database(machine.database())) as database:
        if (loading := read_loading(database)) is None:
            return "no history waits to be loaded"
        if not loading.has_dump:
            with database.transaction() as transaction:
                drop_history(transaction)
                note(transaction, has_dump=True)
        create_tables(database)
        _apply_public_file(machine)
        end_loading(database)
        shutil.rmtree(folder)
        index = read_mark(database).complete_index
    return (
        f"the history ends at log index {index:,}. The recorder goes on only if the nodes have "
        "all later events, or after `quorumbook history rebuild`"
    )


def _complete(load: Load | None, machine: Machine, person: Person, show: Show) -> None:
    if load is not None:
        _align(load, machine, person, show)
    _apply_public_file(machine)


def _apply_public_file(machine: Machine) -> None:
    if not (path := machine.settings / PUBLIC_FILE).exists():
        return
    file = read_exchange(path)
    if file.hosts.database_url:
        existing.bring_up_to_date(machine.database())  # No event trigger has made the grants.
    with closing(open_database(machine.database())) as database:
        # The dump's older setting could delete orders that must be kept.
        set_expiry(database, file.keep_unfilled_orders_days * DAY_NS)


def _align(load: Load, machine: Machine, person: Person, show: Show) -> None:
    """Add the events between the dump and the restored point, which the new nodes lack."""
    if load.point is None:
        return
    store = open_backups(load.store, load.backup_key, load.variables)
    with (
        scratch_in(load_folder(machine), "backups") as scratch,
        closing(open_database(machine.database(), limits=MAINTENANCE_LIMITS)) as database,
    ):
        database_restore.require_own(database, database_restore.cluster_of(store, load.point))
        try:
            done = align_history(store, database, load.point, scratch, show, person.warn)
        except StoreError as error:
            advice = "`quorumbook machine load --give-up` keeps the history as far as it is"
            raise StoreError(f"{str(error).partition('. Restore')[0]}. {advice}") from error
    person.tell(f"History: {done}.")
