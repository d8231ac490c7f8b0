"""`quorumbook desk`: a page on this computer from which a person runs markets."""

from contextlib import suppress
from pathlib import Path

import click

from quorumbook.client import ClientError
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.office_work import at_office
from quorumbook.cluster.cli.commands.reporting.output_options import json_option
from quorumbook.cluster.runtime.output.console import print_json, print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError


@click.command("desk", short_help="open a page on this computer that runs markets")
@click.option("--no-browser", is_flag=True, help="Only print the link.")
@data_option
@json_option
def command(*, no_browser: bool, data: Path, as_json: bool) -> None:
    """Open the desk, which shows what needs a person now, and lists, changes and decides markets.

    It is for market staff and operators. This process keeps your key, and signs only what the page
    has shown you. Only this computer can reach it, by a link that works once. Ctrl-C closes it.

    Example: quorumbook desk
    """
    from quorumbook.cluster.cli.desk.serving import serve
    from quorumbook.cluster.operations.deploy.maker import ensure_maker

    def announce(link: str) -> None:
        if as_json:
            print_json({"link": link})
        else:
            print_lines(
                "Your desk is at this link, which works once, within ten minutes:",
                f"  {link}",
                "Whoever opens it signs with your key. Ctrl-C closes the desk.",
            )

    folder = data.absolute()
    try:
        for line in ensure_maker(folder):
            print_lines(line, err=True)
    except (DeploymentError, ClientError) as error:  # A dispute must not wait for the maker.
        print_lines(f"warning: the market maker does not run: {error}", err=True)
    with suppress(KeyboardInterrupt):
        at_office(
            data, lambda office: serve(office, folder, announce, opens_browser=not no_browser)
        )
