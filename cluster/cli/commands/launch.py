"""`quorumbook launch`: an operator sets up the exchange of a file on servers."""

from pathlib import Path

import click

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.launch_options import (
    fingerprint_option,
    operator_here,
    operators_result,
)
from quorumbook.cluster.cli.commands.options.leading import (
    anew_option,
    certificate_option,
    lead_here,
    unfinished_error,
)
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.runtime.output.console import print_lines


@click.command("launch", short_help="set up the exchange of a file on servers")
@click.argument("file", type=click.Path(exists=True, dir_okay=False, path_type=Path))
@anew_option
@certificate_option
@fingerprint_option
@data_option
@prints_result
def command(
    file: Path, *, anew: bool, certificate: Path | None, fingerprint: str | None, data: Path
) -> Result:
    """Launch the exchange that FILE describes, with real money or play money.

    It writes an invitation for each server and each other operator, and waits for their `join` and
    `approve`. With play money on one server, run it there as root, and it does everything. At
    the end, it creates the markets of the markets file.

    Real money needs QUORUMBOOK_RPC, and a bucket needs its key in the AWS_ variables. You may stop
    the command at any time, and repeat it.

    Example: quorumbook launch exchange.toml
    """
    from quorumbook.cluster.operations.launch.finishing import finish
    from quorumbook.cluster.operations.launch.leading import Request

    operator = operator_here(data, None, fingerprint)
    result = operators_result(lead_here(file, operator, Request(anew=anew), certificate))
    with failures_explained():
        if left := finish(operator, file):
            print_lines(*map(str, result.text), err=True)
            raise unfinished_error(left, "the launch")
    return result
