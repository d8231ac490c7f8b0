"""`quorumbook rehearse`: practise a launch, the guardian's pause and a restore."""

from contextlib import suppress
from pathlib import Path

import click

from quorumbook.cluster.cli.commands.options.backup_options import backup_failures_explained
from quorumbook.cluster.cli.commands.options.launch_options import mistakes_listed
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.operations.releases.installed import own_release
from quorumbook.cluster.runtime.local.signals import end_on_sigterm
from quorumbook.cluster.runtime.output.console import print_lines


@click.command("rehearse", short_help="practise a launch and a restore on this machine")
@click.argument("file", type=click.Path(exists=True, dir_okay=False, path_type=Path))
@click.option(
    "--folder",
    type=click.Path(file_okay=False, path_type=Path),
    default="rehearsal",
    show_default=True,
    help="A new folder for all its files.",
)
@click.option(
    "--by-hand", is_flag=True, help="Let operators and the guardian type their own commands."
)
@click.option("--keep", is_flag=True, help="Keep the restored exchange running until Ctrl-C.")
@prints_result
def command(file: Path, *, folder: Path, by_hand: bool, keep: bool) -> Result:
    """Launch the exchange of FILE on this machine, and practise what operators must do.

    The exercises are the launch, an order, an `apply`, a replaced machine, the guardian's pause
    and a restore.

    It has a development chain and keys of its own, and never uses the file's hosts, bucket or
    chain. It needs no root.

    Example: quorumbook rehearse exchange.toml
    """
    from quorumbook.cluster.demo.rehearsal.rehearsing import rehearsal_of
    from quorumbook.contracts.deploy import FAILURES

    if by_hand and not own_release():
        raise click.ClickException(
            "--by-hand needs an installed release, as `launch` does: see "
            "docs/start/real-money-launch.md"
        )
    end_on_sigterm()
    with (
        failures_explained(*FAILURES),
        backup_failures_explained(),
        mistakes_listed(),
        rehearsal_of(
            file, folder, lambda line: print_lines(line, err=True), by_hand=by_hand
        ) as one,
    ):
        one.launch()
        one.order()
        one.apply()
        one.replace()
        one.pause()
        one.restore()
        if keep:
            with suppress(KeyboardInterrupt):
                one.keep_running()
    return Result(
        {"folder": str(folder), "vault": one.vault, "deposited": one.deposited},
        f"all six exercises have worked; you may delete {folder}",
    )
