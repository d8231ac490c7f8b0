"""Commands of `quorumbook history` that run a recorder, or say how far it is."""

import asyncio
import time
from collections.abc import Callable
from contextlib import ExitStack, closing, suppress
from pathlib import Path
from typing import Final

import click

from quorumbook.client import ClientError
from quorumbook.client.history.location import history_address
from quorumbook.client.transport.connection import Address
from quorumbook.cluster.cli.commands.options.addresses import Place, metrics_option
from quorumbook.cluster.cli.commands.options.backup_options import (
    KeyChoice,
    backup_failures_explained,
    key_options,
    scratch_folder,
    scratch_option,
    warn,
)
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.key_options import role_key_option
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option
from quorumbook.cluster.runtime.local.signals import end_on_sigterm
from quorumbook.cluster.runtime.output.console import print_json, print_lines
from quorumbook.cluster.runtime.output.progress import Progress
from quorumbook.cluster.runtime.output.times import at_text

_LOOK_SECONDS: Final = 1.0
_FILE: Final = click.Path(dir_okay=False, path_type=Path)


def node_options(command: Callable[..., None]) -> Callable[..., None]:
    """Add the options that say where the nodes are."""
    nodes = click.option(
        "--node",
        "nodes",
        type=Place(),
        multiple=True,
        help="A node's address for clients; may be repeated. By default those in --data.",
    )
    authorities = click.option(
        "--authorities",
        type=_FILE,
        help="With --node, if clients must speak TLS: the cluster's authorities.pem.",
    )
    return nodes(authorities(command))


def source_options(command: Callable[..., None]) -> Callable[..., None]:
    """Add the options that name the exchange."""
    key = role_key_option(help="A reader's key. By default keys/history.key in --data.")
    return node_options(key(command))


@click.command("record")
@source_options
@metrics_option
@data_option
@json_option
def record(
    *,
    nodes: tuple[Address, ...],
    key: Path | None,
    authorities: Path | None,
    metrics: Address | None,
    data: Path,
    as_json: bool,
) -> None:
    """Record all events of an exchange until stopped.

    It may be killed at any time, started twice, or started elsewhere with the same database:
    nothing is lost or recorded twice. QUORUMBOOK_HISTORY names the database if it is not the one of
    the cluster in --data.

    Example: quorumbook history record --node 10.0.0.1:7410 --role-key recorder.key
    """
    from quorumbook.cluster.runtime.service.logs import log_to_output
    from quorumbook.cluster.runtime.service.source import find_source
    from quorumbook.cluster.services.history.running import run

    log_to_output(as_json=as_json)
    with failures_explained(ClientError):
        source = find_source(data, nodes, key, authorities)
        asyncio.run(run(source, history_address(data), metrics))


@click.command("status")
@data_option
@json_option
def status(*, data: Path, as_json: bool) -> None:
    """Show up to which log index everything is recorded, and where.

    Example: quorumbook history status --json
    """
    from quorumbook.cluster.operations.deploy.history import history_process, open_history

    with failures_explained(ClientError), open_history(data) as history:
        index, name, source = history.recorded_index(), history.name, history.source()
    process = history_process(data)
    if as_json:
        print_json(
            {
                "recorded_index": index,
                "database": name,
                "process": process,
                "cluster_id": source.cluster_id.hex() or None,
                "confirmed_ns": source.confirmed_ns or None,
            }
        )
        return
    recorder = f"process {process}" if process else "no recorder runs here"
    print_lines(f"recorded up to log index {index} in {name}; {recorder}")
    if source.confirmed_ns and not source.is_current:
        print_lines(f"warning: not recorded since {at_text(source.confirmed_ns)}", err=True)


@click.command("archive")
@click.argument("node", type=click.Path(exists=True, file_okay=False, path_type=Path))
@click.argument("archive", type=click.Path(file_okay=False, path_type=Path))
@click.option("--once", is_flag=True, help="Copy what is there, and end.")
@json_option
def archive(*, node: Path, archive: Path, once: bool, as_json: bool) -> None:
    """Keep the log of the node in the folder NODE: copy each part to ARCHIVE once it is full.

    The node deletes them later. Run it on the node's machine until stopped, or often with --once.

    Example: quorumbook history archive .quorumbook/node-1 /backup/log
    """
    from quorumbook.node.audit.saved_log import archive_segments

    end_on_sigterm()
    count = 0
    with failures_explained(), suppress(KeyboardInterrupt, SystemExit):
        while True:
            count += archive_segments(node, archive)
            if once:
                break
            time.sleep(_LOOK_SECONDS)
    if as_json:
        print_json({"copied": count, "archive": str(archive)})
    else:
        print_lines(f"{count} parts of the log copied to {archive}")


@click.command("rebuild")
@click.argument("folders", nargs=-1, metavar="[STORE | FOLDERS...]")
@click.option(
    "--replicas",
    type=_FILE,
    help="replicas.txt, two of whose keys must confirm the backups. A launched server knows them.",
)
@scratch_option
@key_options
@json_option
def rebuild(
    *,
    folders: tuple[Path | str, ...],
    replicas: Path | None = None,
    scratch: Path | None = None,
    key: Path | None = None,
    unverified: bool = False,
    data: Path,
    as_json: bool,
) -> None:
    """Record all that the database lacks, from the backups or from saved logs.

    Without arguments, it reads this exchange's backups. On a server, run it as root. The recorder
    then goes on by itself.

    STORE names other backups. FOLDERS are archives of one node, and its data folder for the newest
    part.

    Example: quorumbook history rebuild
    """
    from quorumbook.client.history.database import open_database
    from quorumbook.cluster.cli.commands.history.backups import (
        confirmed_log,
        open_backups,
        recorders_database,
    )
    from quorumbook.cluster.operations.restored_history import fill_gap
    from quorumbook.cluster.services.history.rebuild import rebuild as run
    from quorumbook.node.audit.saved_log import LOG_ERRORS

    index, logs = 0, _saved_logs(folders)
    if logs and (key or unverified or scratch or replicas):
        raise click.UsageError("these options are only for backups, and not for saved logs")
    with (
        backup_failures_explained(),
        failures_explained(*LOG_ERRORS),
        ExitStack() as ending,
        Progress(quiet=as_json) as progress,
    ):
        choice = KeyChoice(key, unverified, data)
        store = None if logs else open_backups(str(folders[0]) if folders else "", choice)
        database = ending.enter_context(closing(open_database(recorders_database(data))))
        if store is None:
            steps = run(database, logs)
        else:
            downloads = ending.enter_context(scratch_folder(scratch))
            confirmed = confirmed_log(store, replicas, choice)
            steps = fill_gap(store, database, downloads, progress, warn, confirmed)
        for index in steps:
            progress(f"recorded up to log index {index:,}")
    if as_json:
        print_json({"recorded_index": index, "database": database.name})
    else:
        print_lines(f"recorded up to log index {index} in {database.name}")


def _saved_logs(named: tuple[Path | str, ...]) -> list[Path]:
    """Return the folders of a node's log; none if the arguments mean backups."""
    if len(named) == 1 and ("://" in str(named[0]) or Path(named[0], "store.json").exists()):
        return []
    for one in named:
        if not Path(one).is_dir():
            raise click.UsageError(f"there is no folder {one}")
    return [*map(Path, named)]


@click.command("rewind")
@click.option(
    "--to",
    "log_index",
    type=click.IntRange(0),
    help="The last log index to keep. By default the nodes are asked.",
)
@source_options
@data_option
@json_option
def rewind(
    *,
    log_index: int | None,
    nodes: tuple[Address, ...],
    key: Path | None,
    authorities: Path | None,
    data: Path,
    as_json: bool,
) -> None:
    """After the cluster was restored from backups: take the lost events out of the history.

    The history as it was is kept as a copy. Run it again after an interruption.

    Example: quorumbook history rewind
    """
    from quorumbook.client.history.database import open_database
    from quorumbook.cluster.runtime.service.source import find_source
    from quorumbook.cluster.services.history.rewind import last_shared_index
    from quorumbook.cluster.services.history.rewind import rewind as run

    def find_index() -> int:
        if log_index is not None:
            return log_index
        source = find_source(data, nodes, key, authorities)
        return source.ask(lambda reader: last_shared_index(database, reader))

    with (
        failures_explained(ClientError),
        closing(open_database(history_address(data), create=False)) as database,
        Progress(quiet=as_json) as progress,
    ):
        done = run(database, find_index, lambda events: progress(f"{events:,} events kept"))
    if as_json:
        print_json({"recorded_index": done.log_index, "copy": done.copy})
    else:
        print_lines(f"rewound to log index {done.log_index}; the lost events are in {done.copy}")


COMMANDS: Final = (record, status, archive, rebuild, rewind)
