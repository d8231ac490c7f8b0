"""`quorumbook backup`: copies of a stopped node's data, each in a directory with a manifest."""

from pathlib import Path
from typing import TYPE_CHECKING, Final

import click

from quorumbook.cluster.commands.log import damage_explained
from quorumbook.cluster.commands.options.data_folder import data_option
from quorumbook.cluster.commands.reporting.failures import failures_explained
from quorumbook.cluster.commands.reporting.result import Result, prints_result
from quorumbook.cluster.local.deployment import open_deployment
from quorumbook.cluster.local.folder_lock import locked
from quorumbook.cluster.local.ownership import keep_owner
from quorumbook.cluster.output.progress import Progress

if TYPE_CHECKING:
    from quorumbook.node.audit.archive import BackupManifest

_NEVER_IN_BACKUPS: Final = {
    "node.toml": "the node's own file, or another node's with `number` changed to this node's",
    "cluster.key": "the same file for all nodes: copy it from another node",
    "tls": "the node's own folder; if it is lost, `quorumbook keys issue-certificates` creates "
    "a new one",
}
_DIRECTORY = click.Path(file_okay=False, path_type=Path)
_BACKUP = click.Path(exists=True, file_okay=False, path_type=Path)


@click.group("backup", short_help="back up a stopped node, verify and restore backups")
def command() -> None:
    """Back up a stopped node; verify and restore backups.

    `quorumbook verify` can also replay a backup.

    Example: quorumbook node stop 3 && quorumbook backup create 3 /backups/today
    """


@command.command("create", short_help="write a backup of a stopped node")
@click.argument("number", type=int)
@click.argument("destination", type=_DIRECTORY)
@data_option
@prints_result
def create(number: int, destination: Path, *, data: Path) -> Result:
    """Write a backup of the stopped node NUMBER to the new directory DESTINATION.

    It contains the genesis file, the snapshot and the journal, but no keys and no settings.

    Example: quorumbook backup create 3 /backups/today
    """
    from quorumbook.node.audit.archive import back_up

    with failures_explained():
        deployment = open_deployment(data)
        deployment.member(number)
    with (
        damage_explained(),
        locked(destination.absolute().parent),
        Progress(quiet=True) as progress,
    ):
        progress(f"copying node {number}")
        manifest = back_up(deployment.folder(number), destination)
    return _result(f"{destination}: backup written", destination, manifest)


@command.command("verify", short_help="check a backup for damage")
@click.argument("backup", type=_BACKUP)
@prints_result
def verify(backup: Path) -> Result:
    """Check that every byte of BACKUP is unchanged. Exits with code 1 and names the damage if not.

    Example: quorumbook backup verify /backups/today
    """
    from quorumbook.node.audit.archive import verify_backup

    with damage_explained(), Progress(quiet=True) as progress:
        progress(f"reading {backup}")
        manifest = verify_backup(backup)
    return _result(f"{backup}: no damage found", backup, manifest)


@command.command("restore", short_help="restore a backup to a data directory")
@click.argument("backup", type=_BACKUP)
@click.argument("target", type=_DIRECTORY)
@prints_result
def restore(backup: Path, target: Path) -> Result:
    """Verify BACKUP and restore it to the data directory TARGET, which must be empty or missing.

    The backup includes the node's votes. Use it only to replace the node that it was made from, and
    only once that node's own data can never run again. A backup has no settings and no keys: the
    command prints what to add before the node can start.

    Example: quorumbook backup restore /backups/today .quorumbook/node-3
    """
    from quorumbook.node.audit.archive import restore_backup

    keep_owner(target.parent if target.match("node-[1-9]*") and not target.exists() else target)
    with damage_explained(), locked(target), Progress(quiet=True) as progress:
        progress(f"reading and copying {backup}")
        manifest = restore_backup(backup, target)
    missing = {name: why for name, why in _NEVER_IN_BACKUPS.items() if not (target / name).exists()}
    facts = {"missing": list(missing)}
    done = f"{target}: backup restored"
    if not missing:
        return _result(done, target, manifest, **facts)
    return _result(
        done,
        target,
        manifest,
        "Before you start the node, add to this folder:",
        *(f"  {name:<11}  {why}" for name, why in missing.items()),
        "Then start it without --recover, which would discard the restored data.",
        **facts,
    )


def _result(
    done: str, folder: Path, manifest: "BackupManifest", *hints: str, **more: object
) -> Result:
    facts = {"size_bytes": manifest.size_bytes, "snapshot_index": manifest.snapshot_index}
    return Result(
        {"directory": str(folder), "files": len(manifest.files), **facts, **more},
        f"{done}: {len(manifest.files)} files, {manifest.size_bytes:,} bytes, "
        f"snapshot at index {manifest.snapshot_index}",
        *hints,
    )
