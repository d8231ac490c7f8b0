"""`quorumbook launch`: an operator sets up the exchange of a file on servers."""

import dataclasses
import os
from pathlib import Path

import click

from quorumbook.cluster.cli.commands.options.backup_options import backup_failures_explained
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.launch_options import (
    fingerprint_option,
    mistakes_listed,
    operator_here,
    operators_result,
)
from quorumbook.cluster.cli.commands.options.leading import (
    anew_option,
    certificate_option,
    lead_here,
    read_certificate,
    unfinished_error,
)
from quorumbook.cluster.cli.commands.options.questions import require_yes
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.operations.launch.people import Operator
from quorumbook.cluster.runtime.local.folder_lock import locked
from quorumbook.cluster.runtime.output.console import print_lines


@click.command("launch", short_help="set up the exchange of a file on servers")
@click.argument("file", type=click.Path(exists=True, dir_okay=False, path_type=Path))
@click.option(
    "--from",
    "old",
    type=click.Path(exists=True, file_okay=False, path_type=Path),
    help="The folder of an exchange with play money that `up` has run. It moves to this server.",
)
@anew_option
@certificate_option
@fingerprint_option
@data_option
@prints_result
def command(
    file: Path,
    *,
    old: Path | None,
    anew: bool,
    certificate: Path | None,
    fingerprint: str | None,
    data: Path,
) -> Result:
    """Launch the exchange that FILE describes, with real money or play money.

    It writes an invitation for each server and each other operator, and waits for their `join` and
    `approve`. With play money on one server, run it there as root, and it does everything. At
    the end, it creates the markets of the markets file.

    Real money needs QUORUMBOOK_RPC, and a bucket needs its key in the AWS_ variables. You may stop
    the command at any time, and repeat it.

    With --from, it stops that exchange, and launches it with its members, bets and history:
    docs/operate/move.md has the steps.

    Example: quorumbook launch exchange.toml
    """
    from quorumbook.cluster.operations.launch.finishing import finish
    from quorumbook.cluster.operations.launch.leading import Request

    operator = operator_here(data, None, fingerprint)
    if old is not None:
        if anew:
            raise click.UsageError("a move begins again by itself: leave --anew out")
        return _move(file, old, dataclasses.replace(operator, confirm=require_yes), certificate)
    result = operators_result(lead_here(file, operator, Request(anew=anew), certificate))
    with failures_explained():
        if left := finish(operator, file):
            print_lines(*map(str, result.text), err=True)
            raise unfinished_error(left, "the launch")
    return result


def _move(file: Path, old: Path, operator: Operator, certificate: Path | None) -> Result:
    from quorumbook.cluster.operations.launch.leading import Request
    from quorumbook.cluster.operations.launch.machine import Machine
    from quorumbook.cluster.operations.launch.moving.steps import Move
    from quorumbook.cluster.operations.launch.operator_folder import own_files

    if os.geteuid():
        raise click.ClickException("run it as root, on the exchange's server")
    move = Move(old, operator, Machine())
    # While the old folder is locked, `up` cannot start what has been saved already.
    with backup_failures_explained(), mistakes_listed(), locked(old), locked(operator.data):
        read_certificate(certificate)
        try:
            move.prepare(file)
            if not move.is_done:
                person = dataclasses.replace(operator.person, safe=move.operators_safe)
                restoring = dataclasses.replace(operator, person=person)
                lead_here(file, restoring, Request(), certificate, move.servers_safe)
        except BaseException:
            if move.can_go_back:
                print_lines(
                    "The move is unfinished. Repeat this command. Until then, the old exchange's "
                    "user can start it, with the old installation: "
                    f"quorumbook up --detach --data {old}",
                    err=True,
                )
            raise
        move.end()
        return operators_result(own_files(operator.data).agreement)
