"""`quorumbook launch`: the first operator launches or restores an exchange with real money."""

from pathlib import Path

import click

from quorumbook.cluster.commands.options.data_folder import data_option
from quorumbook.cluster.commands.options.launch_options import (
    fingerprint_option,
    follow,
    older_settings_option,
    operator_here,
    operators_result,
    safe_option,
)
from quorumbook.cluster.commands.reporting.failures import failures_explained
from quorumbook.cluster.commands.reporting.result import Result, prints_result
from quorumbook.cluster.local.signals import end_on_sigterm


@click.command("launch", short_help="launch or restore an exchange with real money")
@click.argument("file", type=click.Path(exists=True, dir_okay=False, path_type=Path))
@safe_option
@click.option("--replace", metavar="HOST", help="Replace this lost machine, at the same address.")
@click.option(
    "--add", is_flag=True, help="Add the new programs of FILE, such as the claimer, while it runs."
)
@click.option("--anew", is_flag=True, help="Begin again. The earlier invitations stop counting.")
@click.option(
    "--to-index",
    type=click.IntRange(1),
    help="With --safe: undo all after this log index, which `settlement repair` names.",
)
@fingerprint_option
@older_settings_option
@data_option
@prints_result
def command(
    file: Path,
    *,
    safe: Path | None,
    replace: str | None,
    add: bool = False,
    anew: bool,
    to_index: int | None = None,
    fingerprint: str | None,
    allow_older_settings: bool = False,
    data: Path,
) -> Result:
    """Launch the exchange that FILE describes, or with --safe restore it from its backups.

    It writes an invitation for each server and each other operator, and waits for their `join` and
    `approve`. It needs QUORUMBOOK_RPC, and the bucket's key in the AWS_ variables. You may stop it
    at any time, and repeat it. docs/exchange/real-money-launch.md has the steps.

    Example: quorumbook launch exchange.toml
    """
    from quorumbook.cluster.launch.leading import launch
    from quorumbook.cluster.machines.placement import checked_host

    if safe and replace is not None:
        raise click.UsageError("--safe restores all machines, and --replace one: choose one")
    if add and (safe or replace is not None):
        raise click.UsageError("--add goes with neither --safe nor --replace")
    if to_index is not None and not safe:
        raise click.UsageError("--to-index needs --safe")
    with failures_explained():
        host = "" if replace is None else checked_host(replace)
    end_on_sigterm()  # A closed terminal must not leave the invitations unencrypted.
    operator = operator_here(data, safe, fingerprint, allows_older=allow_older_settings)
    return operators_result(
        follow(launch(file, operator, replace=host, anew=anew, to_index=to_index, adds=add))
    )
