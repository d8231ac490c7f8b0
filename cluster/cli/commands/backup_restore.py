"""`quorumbook backup restore` and `restore-database`."""

from contextlib import closing
from pathlib import Path
from typing import TYPE_CHECKING, Final, NamedTuple

import click
import msgspec

from quorumbook.cluster.cli.commands.backup_dump import dumps_in
from quorumbook.cluster.cli.commands.options.backup_options import (
    KeyChoice,
    PastTime,
    backup_failures_explained,
    database_address,
    key_options,
    scratch_folder,
    scratch_option,
    store_argument,
    warn,
    web_config_option,
)
from quorumbook.cluster.cli.commands.options.launch_options import person_here
from quorumbook.cluster.cli.commands.options.replica_options import (
    keep_replica_keys,
    replica_keys,
    replicas_option,
    restore_of,
    verdict,
    why_keys_are_needed,
)
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.runtime.local.deployment import DEFAULT_BASE_PORT, Plan, holds_cluster
from quorumbook.cluster.runtime.local.folder_lock import locked
from quorumbook.cluster.runtime.local.ownership import keep_owner
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.progress import Progress
from quorumbook.cluster.runtime.output.times import at_text

if TYPE_CHECKING:
    from quorumbook.cluster.services.backups.restore_point import RestorePoint
    from quorumbook.node.audit.archive import BackupManifest

_NEVER_IN_BACKUPS: Final = {
    "node.toml": "the node's own file, or another node's with `number` changed to this node's",
    "cluster.key": "the same file for all nodes: copy it from another node",
    "tls": "the node's own folder; if it is lost, `quorumbook keys issue-certificates` creates "
    "a new one",
}


class NewCluster(NamedTuple):
    """The options of a restore to a point."""

    log_index: int | None
    time_ns: int | None
    secrets: Path | None
    plan: Plan
    """For an empty folder."""
    replicas: Path | None = None
    to_confirmed: bool = False


@click.command("restore", short_help="restore one node, or a new cluster at a point in time")
@click.argument("backup")
@click.argument("target", type=click.Path(file_okay=False, path_type=Path))
@click.option(
    "--latest",
    is_flag=True,
    help="Make a new cluster with all that BACKUP has. With signed commands, it is --confirmed.",
)
@click.option("--to-index", type=click.IntRange(1), help="The same, up to this log index.")
@click.option(
    "--to-time",
    type=PastTime(),
    help='The same, up to a time such as "2027-01-31 14:00 UTC" or "10 minutes ago".',
)
@click.option(
    "--confirmed", is_flag=True, help="The same, up to the last entry that the replicas confirm."
)
@replicas_option
@click.option(
    "--secrets",
    type=click.Path(exists=True, file_okay=False, path_type=Path),
    help="A copy of the old cluster's folder, whose keys the new cluster gets. Its backup.key "
    "verifies BACKUP.",
)
@click.option(
    "--halted", is_flag=True, help="A new cluster always starts halted, also without this."
)
@click.option("--base-port", type=int, help="For an empty TARGET: as with `quorumbook up`.")
@scratch_option
@key_options
@prints_result
def restore(  # noqa: PLR0913 - one argument for each option
    backup: str,
    target: Path,
    *,
    latest: bool,
    to_index: int | None,
    to_time: int | None,
    confirmed: bool,
    replicas: Path | None,
    secrets: Path | None,
    halted: bool,
    base_port: int | None,
    scratch: Path | None,
    key: Path | None,
    unverified: bool,
    data: Path,
) -> Result:
    """Verify BACKUP and restore it to the data directory TARGET, which must be empty or missing.

    The backup includes the node's votes. Use it only to replace the node that it was made from, and
    only once that node's own data can never run again. A backup has no settings and no keys: the
    command prints what to add before the node can start.

    With --latest, --to-index, --to-time or --confirmed it makes a new cluster instead, from a
    backup or a whole store. TARGET is then a folder that `quorumbook create` has just written, or
    an empty one for three nodes on this machine. It starts halted, until `quorumbook pause none`.

    Example: quorumbook backup restore s3://backups/exchange new --to-time "2027-01-31 14:00 UTC"
    """
    from quorumbook.cluster.services.backups.files import is_address

    points = [latest, to_index is not None, to_time is not None, confirmed].count(True)
    if points > 1:
        raise click.UsageError("choose one of --latest, --to-index and --to-time, or --confirmed")
    given = {"--secrets": secrets, "--halted": halted or None, "--base-port": base_port}
    for name, value in {**given, "--replicas": replicas}.items():
        if value is not None and not points:
            raise click.UsageError(f"{name} needs --latest, --to-index or --to-time")
    if base_port is not None and holds_cluster(target):
        raise click.UsageError(f"{target} has its ports already: leave --base-port out")
    if not is_address(backup) and not Path(backup).is_dir():
        raise click.BadParameter(f"there is no directory {backup!r}", param_hint="'BACKUP'")
    choice = KeyChoice(key, unverified, data, secrets)
    with backup_failures_explained():
        if points:
            plan = Plan(3, DEFAULT_BASE_PORT if base_port is None else base_port, "default")
            options = NewCluster(to_index, to_time, secrets, plan, replicas, confirmed)
            return restore_cluster(backup, target, options, scratch, choice)
        return _restore_node(backup, target, scratch, choice)


def _restore_node(address: str, target: Path, scratch: Path | None, choice: KeyChoice) -> Result:
    from quorumbook.cluster.services.backups.files import is_address
    from quorumbook.node.audit.archive import restore_backup

    store, is_verified = choice.open(address, restores=True)
    if store.backups():
        raise DeploymentError(
            f"{store.address} has many backups: add --latest, --to-index or --to-time for a new "
            "cluster, or name one that `quorumbook backup list` shows to restore its node"
        )
    keep_owner(target.parent if target.match("node-[1-9]*") and not target.exists() else target)
    with locked(target), Progress(quiet=True) as progress:
        progress(f"reading and copying {store.address}")
        if is_address(address) or store.key:
            with scratch_folder(scratch) as folder:
                store.fetch_backup(store.required_backups()[0], folder / "backup")
                manifest = restore_backup(folder / "backup", target)
        else:
            manifest = restore_backup(Path(address), target)
    missing = {name: why for name, why in _NEVER_IN_BACKUPS.items() if not (target / name).exists()}
    hints = [
        "Before you start the node, add to this folder, with the folder's owner (`cp -a`):",
        *(f"  {name:<11}  {why}" for name, why in missing.items()),
        "Then start it without --recover, which would discard the restored data.",
    ]
    done = f"{target}: backup restored"
    hints = hints if missing else []
    return backup_result(done, target, manifest, *hints, missing=[*missing], verified=is_verified)


def backup_result(
    done: str, folder: Path | str, manifest: BackupManifest, *hints: str, **more: object
) -> Result:
    """Return what a command says about one backup."""
    facts = {"size_bytes": manifest.size_bytes, "snapshot_index": manifest.snapshot_index}
    return Result(
        {"directory": str(folder), "files": len(manifest.files), **facts, **more},
        f"{done}: {len(manifest.files)} files, {manifest.size_bytes:,} bytes, "
        f"snapshot at index {manifest.snapshot_index}",
        *hints,
    )


def restore_cluster(
    address: str, target: Path, options: NewCluster, scratch: Path | None, choice: KeyChoice
) -> Result:
    """Give the new nodes in `target` the state at a point."""
    from quorumbook.cluster.services.backups import restoring
    from quorumbook.cluster.services.backups.confirmed_log import ConfirmedLog

    index, time_ns, secrets, plan, file, to_confirmed = options
    is_latest = index is None and time_ns is None
    # For a chosen point after --unverified, only keys that were asked for are used.
    replicas = replica_keys(file, None if choice.unverified and not is_latest else secrets)
    if to_confirmed and not replicas:
        raise click.UsageError("--confirmed needs --replicas, or replicas.txt in --secrets")
    last_restore = restore_of(file, secrets)
    store, is_verified = choice.open(address, restores=True)
    keys = restoring.read_secrets(secrets) if secrets is not None else {}
    restoring.require_same_server_key(target, keys)
    confirmed = ConfirmedLog(store, replicas, warn, last_restore) if replicas else None
    left_out = None
    with (
        locked(target),
        scratch_folder(scratch) as folder,
        restoring.new_cluster(target, plan) as nodes,
        Progress() as progress,
    ):
        if confirmed is not None and is_latest:
            reached = restoring.replay_confirmed(store, folder, progress, warn, confirmed)
            confirmed_index: int | None = reached.state.index
            if confirmed.newest[0] > reached.state.index:
                left_out = {"first": reached.state.index + 1, "last": confirmed.newest[0]}
        else:
            reached = restoring.replay_to(
                store, folder, progress, warn, index=index, time_ns=time_ns, confirmed=confirmed
            )
            if is_latest and (why := why_keys_are_needed(reached.state, secrets or choice.data)):
                raise DeploymentError(
                    f"this exchange {why}, so only its replica keys can show which "
                    "entries are genuine: give --replicas your replicas.txt, or --secrets. To "
                    f"trust the whole store instead, use --to-index {reached.state.index}"
                )
            confirmed_index = confirmed.last.log_index if confirmed else None
            if confirmed is not None:
                restoring.refuse_contradicted(
                    store, folder, progress, warn, confirmed, reached.state
                )
                if index is None and confirmed.is_unsupported:
                    raise DeploymentError(
                        f"the statements in {store.address} confirm none of its log, so it may be "
                        f"FORGED. If you trust it, use --to-index {reached.state.index}"
                    )
        progress("writing the nodes' folders")
        point = restoring.give_state(
            target, nodes, store, reached, folder, keys, is_verified=is_verified
        )
        if reached.state.requires_signatures:
            keep_replica_keys(target, reached.state)
    steps = _next_steps(store.address, target, point, choice, has_keys=bool(keys))
    return Result(
        {
            "directory": str(target),
            "nodes": len(nodes),
            "verified": is_verified,
            "confirmed_index": confirmed_index,
            "left_out": left_out,
            **msgspec.to_builtins(point),
        },
        f"{target}: a new cluster of {len(nodes)} nodes at log index {point.log_index} of "
        f"{at_text(point.stamp_ns)}",
        "Check that time: no signature shows whether the end of a log was deleted."
        if is_verified
        else "NOT VERIFIED: whoever could write to the backups may have forged this state.",
        *verdict(reached.state, replicas, confirmed_index),
        *(
            [f"If no key was stolen, --to-index {left_out['last']} restores all."]
            if left_out
            else ()
        ),
        "Next, as docs/operate/bare-nodes.md explains:",
        *(f"  {number}. {step}" for number, step in enumerate(steps, 1)),
    )


def _next_steps(
    address: str, target: Path, point: RestorePoint, choice: KeyChoice, *, has_keys: bool
) -> list[str]:
    options_of_key = f" --backup-key {choice.file}" * bool(choice.file)
    options_of_key += " --unverified" * (not point.backup_key)
    return [
        "make sure that no node, settler or web process of the old cluster runs",
        *([] if has_keys else [f"copy operator.key and the other keys into {target}"]),
        f"quorumbook backup restore-database {address} --data {target}{options_of_key}",
        "start all programs, and give `backup run` a new folder or prefix",
        "tell the traders that orders which they cancelled after that time are back in the book",
        f"quorumbook pause none --data {target}   (it starts halted)",
    ]


@click.command("restore-database", short_help="restore API keys, catalogue and history")
@store_argument
@web_config_option
@click.option("--no-history", is_flag=True, help="Restore only the web tables.")
@scratch_option
@key_options
@prints_result
def restore_database(
    store: str,
    *,
    web_config: Path | None,
    no_history: bool,
    scratch: Path | None,
    key: Path | None,
    unverified: bool,
    data: Path,
) -> Result:
    """Add what the database lacks from STORE. It may be empty, or have survived.

    A PostgreSQL without a history first gets the newest dump of `backup dump`.

    If --data has the restored.json of a new cluster, API keys that were made after its point are
    revoked, and the history is made to end there. A revoked key stays revoked. Run it before web
    processes and recorder start; it may be repeated.

    Example: quorumbook backup restore-database s3://backups/exchange --data new
    """
    choice = KeyChoice(key, unverified, data)
    return restore_tables(store, choice, web_config, scratch, no_history=no_history)


def restore_tables(
    store: str,
    choice: KeyChoice,
    web_config: Path | None,
    scratch: Path | None,
    *,
    no_history: bool,
) -> Result:
    """Add what the database of the cluster in `choice.data` lacks."""
    from quorumbook.client.history.database import MAINTENANCE_LIMITS, open_database
    from quorumbook.cluster.operations.restored_history import align_history
    from quorumbook.cluster.services.backups import database_restore
    from quorumbook.cluster.services.backups.restore_point import FILE, read_point

    with backup_failures_explained(), scratch_folder(scratch) as folder, Progress() as progress:
        point = read_point(data := choice.data)
        if point is None and not any(data.glob("node-[1-9]*")):
            raise DeploymentError(f"{data} has no {FILE} and no cluster: name one with --data")
        choice = choice._replace(public=point.backup_key if point else "")
        opened, is_verified = choice.open(store, restores=True)
        address = database_address(data, web_config)
        cluster_id = database_restore.cluster_of(opened, point)
        if "://" not in address and not Path(address).exists() and not no_history:
            progress("reading the history")
            database_restore.restore_history_file(opened, Path(address), point, warn)
        with closing(open_database(address, limits=MAINTENANCE_LIMITS)) as database:
            database_restore.require_own(database, cluster_id)
            tables = database_restore.restore_tables(opened, database, point, folder, warn)
            history = "was not compared with the log" + ("" if point else f": {data} has no {FILE}")
            if "://" in address and not no_history:
                _load_dump(store, choice, address, folder)
            if point is not None and not no_history:
                history = align_history(opened, database, point, folder, progress, warn)
    return Result(
        {
            "database": database.name,
            "copied_ns": tables.copied_ns,
            "valid_keys": tables.keys.valid,
            "revoked_keys": tables.keys.revoked,
            "later_keys": tables.later_keys,
            "history": history,
            "verified": is_verified,
        },
        f"{database.name}: {tables.keys.valid:,} valid API keys; {tables.later_keys:,} were "
        "revoked because they are younger than the restored point",
        f"The copy is of {at_text(tables.copied_ns)}. Only a surviving database or "
        "permissions.db knows of later revocations.",
        f"History: {history}",
    )


def _load_dump(store: str, choice: KeyChoice, address: str, scratch: Path) -> None:
    """Give a database that has no history the store's newest dump, if there is one."""
    from quorumbook.cluster.operations.launch.upkeep.dumps import Folders

    if dumps := dumps_in(store, choice.key()):
        folders = Folders(scratch / "dump", Path("/var/lib/postgresql"))
        dumps.load_into(address, folders, person_here(None))


COMMANDS: Final = (restore, restore_database)
