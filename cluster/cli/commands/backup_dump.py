"""`quorumbook backup dump`: the weekly dump of a history in PostgreSQL, without a launch.

The backups have the log of only 14 days, so a restore needs a dump for all before that. The dumps
are those of a launch, but lie in STORE/history-dumps, and the backup key authenticates them.
"""

import os
from contextlib import closing
from pathlib import Path
from typing import TYPE_CHECKING

import click

from quorumbook.cluster.cli.commands.options.backup_options import (
    KeyChoice,
    backup_failures_explained,
    database_address,
    store_argument,
)
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.runtime.output.failure import DeploymentError

if TYPE_CHECKING:
    from quorumbook.cluster.operations.launch.upkeep.dumps import Dumps
    from quorumbook.cluster.services.backups.backup_key import BackupKey


@click.command("dump", short_help="dump a history in PostgreSQL, if the last dump is a week old")
@store_argument
@data_option
@prints_result
def command(store: str, *, data: Path) -> Result:
    """Add an encrypted dump of the history's PostgreSQL to STORE, unless it has one of this week.

    `backup run` does this by itself on one machine, and the nightly trial starts it in an exchange
    from `create`. It needs pg_dump and the backup key. `backup restore-database` loads the dump.

    Example: quorumbook backup dump s3://backups/exchange
    """
    with backup_failures_explained():
        address = database_address(data, None)
        if "://" not in address:
            if not Path(address).exists():
                raise DeploymentError(f"{data} has no history: name it with QUORUMBOOK_HISTORY")
            return Result({"dump": None}, "a history in a file is part of every backup")
        written = dump_if_due(store, KeyChoice(None, unverified=False, data=data).key(), address)
    return Result({"dump": written or None}, written or "the last dump is less than a week old")


def dump_if_due(store: str, key: BackupKey | None, address: str) -> str:
    """Return the address of a new dump, or "". Raises DeploymentError, DatabaseError, OSError."""
    from quorumbook.cluster.operations.launch.upkeep.dumps import PERIOD_SECONDS, dump_of

    if (dumps := dumps_in(store, key)) is None:
        raise DeploymentError("a dump needs the backup key: see `quorumbook backup key --help`")
    if dumps.newest_age_seconds() < PERIOD_SECONDS:
        return ""
    with closing(dump_of(address)) as parts:
        return dumps.write(parts)


def dumps_in(store: str, key: BackupKey | None) -> Dumps | None:
    """Return the dumps of a store; None without a key that can decrypt."""
    from blake3 import blake3

    from quorumbook.cluster.operations.launch.upkeep.dumps import Dumps

    if key is None or not key.cipher:
        return None
    own = blake3(key.cipher, derive_key_context="quorumbook backups 1 dumps").digest()
    return Dumps(f"{store.rstrip('/')}/history", key.for_reading().line, os.environ, own)
