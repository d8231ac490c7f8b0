"""`quorumbook check`: finds the mistakes in a public file, and changes nothing."""

from pathlib import Path

import click

from quorumbook.cluster.cli.commands.options.launch_options import mistakes_listed
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.config.text_files import read_text


@click.command("check", short_help="find the mistakes in an exchange's public file")
@click.argument("file", type=click.Path(exists=True, dir_okay=False, path_type=Path))
@prints_result
def command(file: Path) -> Result:
    """Check FILE and the files that it names, and show the amounts that are permanent.

    It names each mistake and each unsafe choice with its line. It needs no key and no network.
    `launch` repeats these checks, and also asks the chain and the bucket before it invites anybody.

    Example: quorumbook check exchange.toml
    """
    from quorumbook.cluster.operations.launch.checking import check_new_file
    from quorumbook.cluster.operations.public_file.exchange_file import read_exchange
    from quorumbook.cluster.operations.public_file.file_checks import permanent_terms

    with mistakes_listed():
        warnings = check_new_file(file, read_text(file))
        terms = permanent_terms(read_exchange(file))
    return Result(
        {"warnings": warnings, "permanent": terms},
        *(f"warning: {one}" for one in warnings),
        *terms,
        f"{file} has no errors",
    )
