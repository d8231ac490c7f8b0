"""What a backup has beside a node's data: the database, and the list of secrets that it lacks."""

from contextlib import closing
from pathlib import Path
from typing import Final

from quorumbook.client.history.database import MAINTENANCE_LIMITS, DatabaseError, open_database
from quorumbook.client.history.log_marks import read_mark
from quorumbook.client.history.sqlite import SqliteDatabase
from quorumbook.cluster.runtime.local.secret_files import create
from quorumbook.cluster.services.backups.web_tables import copy_tables, remove_tables_rows
from quorumbook.node.audit.archive import room_for_others

TABLES_FILE: Final = "web.db"
HISTORY_FILE: Final = "history.db"
SECRETS_FILE: Final = "secrets.txt"
SECRETS: Final = {
    "operator.key": "and every other operator's key: nobody can run the exchange without them",
    "backup.key": "tells these backups from forged ones, and decrypts them if they are encrypted",
    "server.key": "of the web processes: all API keys stop working without it",
    "broker.key": "of the web processes: every user must approve a new one",
    "keys/*.key": "of recorder, stoppers and other programs: an operator must grant new ones",
    "settler-N/": "and each signer.key with its record: without a quorum, the vault takes no batch",
    "wallets": "of guardian, claimer, payer and market maker",
    "credentials": "for the database, and for this store",
    "authority/, cluster.key, tls/, node.toml": "only to restore a node in its place",
}
"""What no backup contains, and why it is needed."""


class Contents:
    """Adds the rest of the exchange to the folder of a backup."""

    def __init__(self, database: str | None) -> None:
        """Copy the database at this address, if there is one."""
        self._database = database
        self.failure = ""
        """Why the last backup lacks the database. The node's data is worth having without it."""

    def __call__(self, folder: Path) -> None:
        """Write the files."""
        lines = ["This backup contains no secrets. Keep these in another place:", ""]
        lines += [f"{name}\n    {why}" for name, why in SECRETS.items()]
        create(folder / SECRETS_FILE, "\n".join([*lines, ""]).encode())
        self.failure = ""
        if self._database is None:
            return
        try:
            _copy_database(self._database, folder)
        except DatabaseError as error:
            self.failure = str(error)
            for name in (TABLES_FILE, HISTORY_FILE):
                for file in folder.glob(f"{name}*"):
                    file.unlink()


def _copy_database(address: str, folder: Path) -> None:
    """Copy the web tables. A history in PostgreSQL is too large, and has that server's backups."""
    with closing(open_database(address, create=False, limits=MAINTENANCE_LIMITS)) as database:
        copy_tables(database, folder / TABLES_FILE)
        if isinstance(database, SqliteDatabase) and read_mark(database).newest is not None:
            if Path(database.name).stat().st_size > room_for_others(folder):
                raise DatabaseError(f"{folder.parent} has no room for a copy of {database.name}")
            database.copy_to(folder / HISTORY_FILE)
            remove_tables_rows(folder / HISTORY_FILE)
