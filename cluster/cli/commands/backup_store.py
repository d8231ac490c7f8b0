"""`quorumbook backup run`, `list`, `try` and `skip-wait`: scheduled backups in a store."""

import asyncio
import time
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Final

import click

from quorumbook.client.transport.connection import Address
from quorumbook.cluster.cli.commands.backup_dump import dump_if_due
from quorumbook.cluster.cli.commands.options.addresses import metrics_option
from quorumbook.cluster.cli.commands.options.backup_options import (
    KeyChoice,
    Period,
    backup_failures_explained,
    database_options,
    database_to_back_up,
    key_options,
    key_to_sign,
    open_store,
    scratch_folder,
    scratch_option,
    store_argument,
    warn,
)
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.joined_server import is_joined_server
from quorumbook.cluster.cli.commands.options.replica_options import replica_keys, restore_of
from quorumbook.cluster.cli.commands.reporting.output_options import json_option
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.runtime.local.deployment import Deployment, open_deployment
from quorumbook.cluster.runtime.local.ownership import keep_owner, keep_owner_of_store
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.progress import Progress
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.runtime.service import backup_progress
from quorumbook.node.telemetry.gradual_deletion import await_deletions

if TYPE_CHECKING:
    from quorumbook.cluster.services.backups.schedule import Schedule

_period: Final = partial(click.option, type=Period(), show_default=True)


@click.command("run", short_help="keep backups and the log in a folder or in S3")
@click.argument("number", type=int)
@store_argument
@_period("--every", default="1d", help="The time between two backups.")
@_period("--keep", default="14d", help="How far back a restore can go.")
@_period("--log-every", default="10s", help="How often new log entries are copied.")
@_period("--database-every", default="1m", help="How often API keys and catalogue are copied.")
@click.option("--once", is_flag=True, help="Copy the log, make one backup, and end.")
@database_options
@metrics_option
@data_option
@json_option
def run(  # noqa: PLR0913 - one argument for each option
    number: int,
    store: str,
    *,
    every: float,
    keep: float,
    log_every: float,
    database_every: float,
    once: bool,
    web_config: Path | None,
    no_database: bool,
    metrics: Address | None,
    data: Path,
    as_json: bool,
) -> None:
    """Back up node NUMBER, its log and the database to STORE until stopped; delete old backups.

    STORE is a folder or s3://BUCKET/PREFIX, by default QUORUMBOOK_BACKUPS. S3 takes
    AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_REGION and AWS_ENDPOINT_URL. Run it on the node's
    machine. It may be killed at any time, and run for several nodes with one STORE. The
    backup.key of the cluster's folder signs all files, and may encrypt them.

    Example: quorumbook backup run 3 s3://backups/exchange --metrics 127.0.0.1:9105
    """
    from quorumbook.cluster.runtime.service.logs import log_to_output
    from quorumbook.cluster.services.backups.node_watch import await_commit_record, require_current
    from quorumbook.cluster.services.backups.priority import with_low_priority
    from quorumbook.cluster.services.backups.schedule import Periods, Schedule, work_folder

    log_to_output(as_json=as_json)
    with backup_failures_explained():
        deployment = open_deployment(data)
        node = node_folder(deployment, number)
        database = database_to_back_up(data, web_config, no_database=no_database)
        if database is None and not no_database:
            raise DeploymentError(
                f"{data} has no database, so API keys would not be backed up: name it with "
                "QUORUMBOOK_HISTORY or --web-config, or add --no-database"
            )
        periods = Periods(every, keep, log_every, database_every)
        opened = open_store(store, key_to_sign(data))
        keep_owner_of_store(Path(store), node)
        with work_folder(node / backup_progress.FOLDER) as work:
            check = partial(require_current, deployment, number)
            schedule = Schedule(node, work, opened, database, periods, check)
            # On servers, a node's role may not read the history.
            is_on_server = deployment.is_spread or is_joined_server(data)
            if database and "://" in database and opened.key and not is_on_server:
                schedule.add_dumps(partial(dump_if_due, store, opened.key, database))
            if once:
                await_commit_record(deployment, number)
                with_low_priority(schedule.run_once)
                await_deletions()
            else:
                asyncio.run(_serve(schedule, metrics))


def node_folder(deployment: Deployment, number: int) -> Path:
    """Return the folder of a node of this machine, also if it joined after the others."""
    if not (deployment.folder(number) / "journal").is_dir():
        deployment.member(number)
        deployment.require_here(number)
        raise DeploymentError(
            f"{deployment.folder(number)} has no journal: there is nothing to back up"
        )
    return deployment.folder(number)


async def _serve(schedule: Schedule, metrics: Address | None) -> None:
    from quorumbook.cluster.runtime.service.running import until_stopped
    from quorumbook.cluster.services.backups.metrics import BackupMetrics

    async def work() -> None:
        with schedule.running():
            await asyncio.Event().wait()

    await until_stopped(work, BackupMetrics(schedule), metrics)


@click.command("list", short_help="show the backups and the log in a store")
@store_argument
@key_options
@prints_result
def list_backups(store: str, *, key: Path | None, unverified: bool, data: Path) -> Result:
    """Show the backups in STORE, and which entries of the log it has.

    Example: quorumbook backup list s3://backups/exchange
    """
    from quorumbook.cluster.services.backups.store import ranges_of

    with backup_failures_explained():
        opened, _ = KeyChoice(key, unverified, data).open(store)
        backups, trials, segments = opened.required_backups(), opened.trials(), opened.segments()
        stamp_ns, dates = opened.last_stamp_ns(), {one: opened.made_ns(one) for one in backups}
    ranges = ranges_of(segments)
    records = [
        {
            "address": opened.place_of(one),
            "created_ns": dates[one],
            "snapshot_index": one.snapshot_index,
            "tried_ns": trials.get(one.folder),
        }
        for one in backups
    ]
    rows = [
        (
            at_text(dates[one] // 10**9 * 10**9),
            one.snapshot_index,
            "yes" if one.folder in trials else "no",
            one.folder or ".",
        )
        for one in backups
    ]
    log = ", ".join(f"{first} to {last}" for first, last in ranges) or "none"
    return Result(
        {"backups": records, "log": ranges, "newest_stamp_ns": stamp_ns or None},
        Table(("made", "snapshot", "tried", "folder"), rows),
        f"log entries: {log}" + (f"; the newest is of {at_text(stamp_ns)}" if stamp_ns else ""),
    )


@click.command("try", short_help="restore the newest backup in a scratch folder, compare digests")
@store_argument
@scratch_option
@click.option(
    "--replicas",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    help="The public replica keys, whose statements verify STORE. Default: replicas.txt of --data.",
)
@key_options
@prints_result
def try_backup(
    store: str,
    *,
    scratch: Path | None,
    key: Path | None,
    unverified: bool,
    data: Path,
    replicas: Path | None = None,
) -> Result:
    """Restore the newest backup of STORE, the log after it and the database in a scratch folder.

    It also replays the log from the backup before, and compares the digests with those that the
    node computed. Exits with code 1 and names the fault if anything differs, is missing or is
    forged. Credentials that may only read are enough.

    If commands are signed, the replicas' statements must confirm the log.

    Example: quorumbook backup try s3://backups/exchange
    """
    from quorumbook.cluster.services.backups.trial import try_newest

    with backup_failures_explained(), scratch_folder(scratch) as folder, Progress() as progress:
        opened, is_verified = KeyChoice(key, unverified, data).open(store)
        keep_owner_of_store(Path(store))
        keys = replica_keys(replicas, None if unverified else data)
        trial = try_newest(
            opened, folder, progress, warn, keys, restore_of(replicas, data) if keys else 0
        )
    confirmed = f"the replicas confirm the log up to index {trial.confirmed_index}"
    if not keys:
        confirmed += ", by the backup's own keys: --replicas also finds forgeries"
    compared = (
        "no earlier snapshot leads to it, so only its own digests were checked"
        if trial.compared_from is None
        else f"the log from index {trial.compared_from} leads to the same digests"
    )
    return Result(
        {
            "backup": opened.place_of(trial.backup),
            "compared_from_index": trial.compared_from,
            "log_index": trial.digests.index,
            "stamp_ns": trial.stamp_ns,
            "state_digest": trial.digests.state.hex(),
            "ledger_digest": trial.digests.ledger.hex(),
            "api_keys": trial.keys,
            "recorded": trial.is_recorded,
            "verified": is_verified,
            "confirmed_index": trial.confirmed_index,
        },
        f"{opened.place_of(trial.backup)}: passed; {compared}",
        f"restored to log index {trial.digests.index} of {at_text(trial.stamp_ns)}, "
        + ("without a database" if trial.keys is None else f"with {trial.keys:,} API keys"),
        *([] if trial.confirmed_index is None else [confirmed]),
    )


@click.command("skip-wait", short_help="let settlement go on while backups fail")
@click.option("--for", "seconds", type=Period(), help="For how long. By default an hour.")
@click.option("--end", is_flag=True, help="Wait for the backups again.")
@data_option
@prints_result
def skip_wait(*, seconds: float | None, end: bool, data: Path) -> Result:
    """Let the settlers of this machine sign batches that the backups lack, for some time.

    Run it on each machine with `backup run`. If all nodes are lost before the backups work again,
    the exchange cannot go on with its vault.

    Example: quorumbook backup skip-wait --for 2h
    """
    if end and seconds is not None:
        raise click.UsageError("--end contradicts --for")
    until_ns = 0 if end else int(time.time() + (seconds or 3_600)) * 10**9
    with backup_failures_explained():
        folders = backup_progress.backup_folders(data)
        if not folders:
            raise DeploymentError(
                f"`backup run` has never run in {data}, so no settler waits here: run this on the "
                "machines that make backups"
            )
        for folder in folders:
            keep_owner(folder.parent)
            backup_progress.skip_wait(folder, until_ns)
    effect = "wait for backups again" if end else f"skip the wait until {at_text(until_ns)}"
    return Result({"until_ns": until_ns}, f"the settlers of this machine {effect}")


COMMANDS: Final = (run, list_backups, try_backup, skip_wait)
