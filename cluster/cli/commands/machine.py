"""`quorumbook machine`: what looks after a server once it has joined an exchange."""

import asyncio
import os
from pathlib import Path
from typing import TYPE_CHECKING

import click

from quorumbook.client.transport.connection import Address
from quorumbook.cluster.cli.commands.options.addresses import metrics_option
from quorumbook.cluster.cli.commands.options.launch_options import person_here
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result

if TYPE_CHECKING:
    from quorumbook.cluster.operations.launch.machine import Machine


@click.group("machine", short_help="keep this server's settings and certificates current")
def command() -> None:
    """Look after a server that has run `join`. Its units run these commands by themselves.

    Example: quorumbook machine sync
    """


def this_machine() -> Machine:
    """Return this server. Raises ClickException unless it has joined, and the caller is root."""
    from quorumbook.cluster.operations.launch.machine import HOST, Machine

    machine = Machine()
    if os.geteuid() != 0 or not (machine.settings / HOST).exists():
        raise click.ClickException("run it as root, on a server that has run `quorumbook join`")
    return machine


@command.command("sync", short_help="fetch the settings that operators have applied")
@click.option("--renew-certificates", is_flag=True, help="Renew the node's certificates now.")
@prints_result
def sync_now(*, renew_certificates: bool) -> Result:
    """Take new settings, store the operators' quorum, and renew certificates that expire soon.

    It also installs this release's alert rules, database roles and settings of Debian's servers.
    A timer does all that every minute. On the machine with Prometheus, it also stores the ALERT_
    variables that are set. With an existing database, it stores QUORUMBOOK_DATABASE_PASSWORD on
    the recorder's machine.

    Example: quorumbook machine sync
    """
    from quorumbook.cluster.operations.launch.upkeep.syncing import sync

    with failures_explained():
        status = sync(this_machine(), person_here(None), renews=renew_certificates)
    if status.failed:
        raise click.ClickException(f"these steps have failed: {', '.join(status.failed)}")
    return Result({"version": str(status.version)}, "this machine is up to date")


@command.command("dump", short_help="copy the database into the bucket")
@click.option("--if-due", is_flag=True, help="Do nothing unless the last dump is a week old.")
@prints_result
def dump(*, if_due: bool) -> Result:
    """Write an encrypted dump of PostgreSQL into the bucket, and keep the newest three.

    Example: quorumbook machine dump
    """
    from quorumbook.client.history.database import DatabaseError
    from quorumbook.cluster.operations.launch.upkeep.dumps import dump_database, is_due
    from quorumbook.cluster.operations.public_file.exchange_file import FILE, read_exchange

    machine = this_machine()
    with failures_explained(DatabaseError):
        if not machine.has_primary(read_exchange(machine.settings / FILE).hosts):
            return Result({"dump": ""}, "only the machine with the primary database makes dumps")
        address = dump_database(machine) if not if_due or is_due(machine) else ""
    return Result({"dump": address}, address or "no dump is due")


@command.command("load", short_help="load the history from its dump, after a restore")
@click.option("--again", is_flag=True, help="Begin an unfinished load anew, with the newest dump.")
@click.option(
    "--give-up",
    "gives_up",
    is_flag=True,
    help="End a load that cannot finish. The history is empty unless all of its dump was loaded.",
)
@prints_result
def load(*, again: bool, gives_up: bool) -> Result:
    """Load the history behind the running site, or go on after an interruption.

    After `join` has restored the database, the unit quorumbook-load does this.

    Example: quorumbook machine load
    """
    from quorumbook.client.history.database import DatabaseError
    from quorumbook.cluster.operations.launch.upkeep.history_load import give_up, load_history

    if again and gives_up:
        raise click.UsageError("give either --again or --give-up")
    machine = this_machine()
    with failures_explained(DatabaseError):
        if gives_up:
            return Result({"loaded": False}, give_up(machine))
        has_loaded = load_history(machine, person_here(None), again=again)
    text = "the history is restored" if has_loaded else "no history waits to be loaded"
    return Result({"loaded": has_loaded}, text)


@command.command("report", short_help="serve this machine's metrics until stopped")
@metrics_option
@click.option(
    "--folder",
    type=click.Path(exists=True, file_okay=False, path_type=Path),
    default="/var/lib/quorumbook-machine",
    show_default=True,
    help="Where `machine sync` leaves its results.",
)
@json_option
def report(*, metrics: Address | None, folder: Path, as_json: bool) -> None:
    """Serve the free disk space, the result of the last sync, and the signed settings.

    Example: quorumbook machine report --metrics 127.0.0.1:7417
    """
    from quorumbook.cluster.operations.launch.upkeep.reporter import Reporter
    from quorumbook.cluster.runtime.service.logs import log_to_output
    from quorumbook.cluster.runtime.service.running import until_stopped

    if metrics is None:
        raise click.UsageError("give --metrics")
    log_to_output(as_json=as_json)
    reporter = Reporter(folder)
    with failures_explained():
        asyncio.run(until_stopped(asyncio.Future, reporter, metrics, reporter.pages))
