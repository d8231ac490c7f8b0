"""`quorumbook backup key`: the key that signs backups and may encrypt them."""

from dataclasses import replace
from pathlib import Path

import click

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.local.folder_lock import locked
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.backups.backup_key import (
    CHANGED_MARK,
    FILE,
    VARIABLE,
    BackupKey,
    key_in,
    write_key,
)
from quorumbook.config.sealed_files import is_sealed


@click.command("key", short_help="create, show or replace the key of the backups")
@click.option("--encrypt", is_flag=True, help="Also encrypt. Without the key, all is then lost.")
@click.option("--rotate", is_flag=True, help="Make a new key; keep the old one for its store.")
@click.option("--for-trial", is_flag=True, help="Print the part that only reads, for backup.env.")
@click.option("--export", is_flag=True, help="Print the whole key, as servers need it.")
@data_option
@prints_result
def command(
    *, encrypt: bool, rotate: bool, for_trial: bool, export: bool = False, data: Path
) -> Result:
    """Show the name of the key in backup.key, and create it if there is none.

    A store has one key for life, so a new key needs a new folder or prefix. Put the file into your
    safe first, and then into the cluster's folder on each machine with `backup run`. If
    `safe write` has encrypted the file, --export prints its content.

    Example: quorumbook backup key --encrypt
    """
    if for_trial and (encrypt or rotate):
        raise click.UsageError("--for-trial changes no key: run it afterwards")
    if export and (encrypt or rotate or for_trial):
        raise click.UsageError("--export takes no other option: run it afterwards")
    with failures_explained():
        open_deployment(data)
        with locked(data):
            old = key_in(data)
            if old is None and (rotate or for_trial or export):
                raise DeploymentError(f"there is no {data / FILE}: `backup key` creates it")
            if old is not None and for_trial:
                line = old.for_reading().line
                return Result({"name": old.name, "for_trial": line}, f"{VARIABLE}={line}")
            if old is not None and old.secret and export:
                return Result({"name": old.name, "key": old.line}, old.line)
            return _change(data, old, encrypt=encrypt, rotate=rotate)


def _change(data: Path, old: BackupKey | None, *, encrypt: bool, rotate: bool) -> Result:
    if old is not None and not old.secret:
        raise DeploymentError(f"{data / FILE} only reads: run this where the whole key is")
    key = BackupKey.new() if old is None or rotate else old
    key = replace(key, encrypts=encrypt or (old is not None and old.encrypts))
    hints = []
    if old is not None and rotate:
        kept = data / f"backup-{old.name}.key"
        write_key(kept, old)
        hints.append(f"The old key is in {kept}. Keep it as long as its store.")
    if key != old:
        if (data / "agreement.json").exists():
            (data / CHANGED_MARK).touch()
        write_key(data / FILE, key)
        is_new = old is None or rotate
        hints.append(
            "Copy the file into your safe, and then to each machine with `backup run`. Restart that"
            + " with a new folder or prefix" * is_new
            + "."
        )
    elif is_sealed(data / FILE):
        hints.append(
            "The file is encrypted. For a server, use the output of `backup key --export`."
        )
    does = "signs and encrypts" if key.encrypts else "signs"
    record = {"file": str(data / FILE), "name": key.name, "encrypts": key.encrypts}
    return Result(record, f"{data / FILE}: the backup key {key.name} {does}", *hints)
