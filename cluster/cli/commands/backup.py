"""`quorumbook backup`: copies of the exchange, each in a directory with a manifest."""

from pathlib import Path

import click

from quorumbook.cluster.cli.commands import backup_dump, backup_key, backup_restore, backup_store
from quorumbook.cluster.cli.commands.backup_restore import backup_result, restore
from quorumbook.cluster.cli.commands.options.backup_options import (
    KeyChoice,
    backup_failures_explained,
    database_options,
    database_to_back_up,
    key_options,
    key_to_sign,
    warn,
)
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.local.folder_lock import locked
from quorumbook.cluster.runtime.output.progress import Progress

__all__ = ["command", "create", "restore", "verify"]


@click.group("backup", short_help="back up the exchange, try and restore backups")
def command() -> None:
    """Back up the exchange while it trades; verify, try and restore backups.

    `quorumbook verify` can also replay a backup.

    Example: quorumbook backup create 3 /backups/today
    """


@command.command("create", short_help="write one backup of a node and the database")
@click.argument("number", type=int)
@click.argument("destination", type=click.Path(file_okay=False))
@database_options
@data_option
@prints_result
def create(
    number: int, destination: str, *, web_config: Path | None, no_database: bool, data: Path
) -> Result:
    """Write a backup of node NUMBER, which may run, to the new directory DESTINATION.

    It contains the genesis file, the snapshot, the journal and the database with API keys and
    catalogue. It contains no secrets and no settings: its secrets.txt lists what to keep apart.
    It is signed if the cluster's folder has a backup.key, and never encrypted.

    Example: quorumbook backup create 3 /backups/today
    """
    from quorumbook.cluster.services.backups.contents import TABLES_FILE, Contents
    from quorumbook.cluster.services.backups.files import is_address
    from quorumbook.cluster.services.backups.mounts import require_mounted
    from quorumbook.cluster.services.backups.node_watch import await_commit_record
    from quorumbook.cluster.services.backups.priority import with_low_priority
    from quorumbook.cluster.services.backups.store import sign_backup
    from quorumbook.node.audit.archive import back_up, back_up_live, is_running

    if is_address(destination):
        raise click.UsageError("DESTINATION is a directory; `backup run --once` writes to S3")
    folder = Path(destination)
    with backup_failures_explained():
        deployment = open_deployment(data)
        node = backup_store.node_folder(deployment, number)
        contents = Contents(database_to_back_up(data, web_config, no_database=no_database))
        require_mounted(folder)
        key = key_to_sign(data)
        with locked(folder.absolute().parent), Progress(quiet=True) as progress:
            progress(f"copying node {number}")
            if not is_running(node):
                manifest = back_up(node, folder, contents)
            else:
                await_commit_record(deployment, number)
                manifest = with_low_priority(lambda: back_up_live(node, folder, contents))
            if key is not None:
                sign_backup(folder, key)
    if contents.failure:
        warn(f"the backup lacks the database: {contents.failure}")
    has_database = any(file.path == TABLES_FILE for file in manifest.files)
    done = f"{folder}: backup written, {'with' if has_database else 'without'} a database"
    return backup_result(done, folder, manifest, database=has_database)


@command.command("verify", short_help="check a backup, or all of a store, for damage")
@click.argument("backup")
@key_options
@prints_result
def verify(backup: str, *, key: Path | None, unverified: bool, data: Path) -> Result:
    """Check that every byte of BACKUP is unchanged. Exits with code 1 and names the damage if not.

    BACKUP may also be a store of `backup run`, in a folder or in S3. Then a gap in its log is
    damage too.

    Example: quorumbook backup verify /backups/today
    """
    from quorumbook.cluster.services.backups.files import is_address
    from quorumbook.cluster.services.backups.trial import verify_store
    from quorumbook.node.audit.archive import verify_backup

    if not is_address(backup) and not Path(backup).is_dir():
        raise click.BadParameter(f"there is no directory {backup!r}", param_hint="'BACKUP'")
    with backup_failures_explained(), Progress(quiet=True) as progress:
        store, is_verified = KeyChoice(key, unverified, data).open(backup)
        progress(f"reading {store.address}")
        if is_address(backup) or store.key or store.backups():
            manifest = verify_store(store, progress)
        else:
            manifest = verify_backup(Path(backup))
    done = f"{store.address}: no damage found"
    return backup_result(done, store.address, manifest, verified=is_verified)


for one in (
    *backup_restore.COMMANDS,
    *backup_store.COMMANDS,
    backup_dump.command,
    backup_key.command,
):
    command.add_command(one)
