"""`quorumbook confirm`: the second person reads an action, and signs it."""

from pathlib import Path

import click

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.final_steps import is_asking
from quorumbook.cluster.cli.commands.options.office_work import act
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.services.markets.life.actions import Action
from quorumbook.cluster.services.markets.life.office import Office
from quorumbook.cluster.services.markets.life.waiting import find_waiting


@click.command("confirm", short_help="read and sign what waits for a second person")
@click.argument("name", metavar="ID")
@click.option("--yes", is_flag=True, help="Do not ask before signing.")
@data_option
@prints_result
def command(name: str, *, yes: bool, data: Path) -> Result:
    """Show the action ID that somebody has signed, ask, and sign it too.

    It shows the question, the answer, the evidence and who will be paid how much, all checked
    against the log, and every difference from the catalogue. A thief can sign too, so confirm only
    what you have checked yourself. `quorumbook todo` shows what waits.

    Example: quorumbook confirm 3f2a9c0d5e7b1846
    """
    if not yes and not is_asking():
        raise click.ClickException(
            "nobody can be asked here: read it with `quorumbook todo`, and add --yes"
        )

    async def find(office: Office) -> Action:
        found = await find_waiting(office, name)
        if is_asking():
            print_lines(f"signed by {' and '.join(found.people)}", err=True)
        return found.action

    return act(data, find, "Confirm it?")
