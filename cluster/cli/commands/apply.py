"""`quorumbook apply`: operators change the public file of a running exchange."""

import time
from pathlib import Path
from typing import Final

import click

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.launch_options import (
    mistakes_listed,
    older_settings_option,
    operator_here,
)
from quorumbook.cluster.cli.commands.options.questions import require_yes
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.runtime.output.console import print_lines

_WAIT_SECONDS: Final = 360
"""Enough for two runs of a machine's timer, and a web process's turn."""
_WRITE_SAFES: Final = (
    "Now run `quorumbook safe write`, so that no restore can undo these settings. Each other "
    "operator first fetches them with `quorumbook apply`, and then does the same. So does "
    "root on each web server."
)


@click.command("apply", short_help="change the public file of an exchange that runs")
@click.argument(
    "file", required=False, type=click.Path(exists=True, dir_okay=False, path_type=Path)
)
@click.option("--yes", "-y", is_flag=True, help="Sign FILE without being asked.")
@click.option("--no-wait", is_flag=True, help="Do not wait until all machines have the change.")
@click.option("--cancel", is_flag=True, help="Propose to end all earlier, half-signed proposals.")
@older_settings_option
@data_option
@prints_result
def command(
    file: Path | None,
    *,
    yes: bool,
    no_wait: bool,
    cancel: bool,
    allow_older_settings: bool,
    data: Path,
) -> Result:
    """Show how FILE differs from the settings in use, and sign the change.

    The other operators run it without FILE. It ends with code 3 until a quorum has signed. Then
    each machine fetches the change. It needs the bucket's key in the AWS_ variables.

    It changes who may trade, the site's look, limits and alerts, and never code, keys, machines
    or the vault.

    Example: quorumbook apply exchange.toml
    """
    from quorumbook.cluster.operations.launch.applying import apply, machines_behind
    from quorumbook.cluster.operations.public_file.exchange_file import FILE, read_exchange

    if cancel and file:
        raise click.UsageError("--cancel keeps the settings in use, so it takes no FILE")
    if yes and not (file or cancel):
        raise click.UsageError("--yes needs FILE, or it would sign whatever another has proposed")

    def confirm() -> None:
        if not yes:
            require_yes("Sign this change?")

    with mistakes_listed():
        operator = operator_here(data, None, None, allows_older=allow_older_settings)
        version = apply(file, operator, confirm, cancels=cancel)
        exchange = read_exchange(data / FILE)
    shown, end = "", time.monotonic() + _WAIT_SECONDS
    while not no_wait and (behind := "; ".join(machines_behind(exchange, version))):
        if time.monotonic() > end:
            raise click.ClickException(
                f"the settings are published, but {behind}. Run `quorumbook machine sync` there"
            )
        if behind != shown:
            print_lines(f"waiting: {behind}", err=True)
        shown = behind
        time.sleep(2)
    state = "will fetch" if no_wait else "use"
    lines = [f"all machines {state} the settings in {data / FILE}", *[_WRITE_SAFES] * bool(version)]
    return Result({"version": str(version)}, *lines)
