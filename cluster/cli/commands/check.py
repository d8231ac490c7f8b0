"""`quorumbook check`: finds the mistakes in a public file, and changes nothing."""

from pathlib import Path
from tempfile import TemporaryDirectory

import click

from quorumbook.cluster.cli.commands.options.launch_options import mistakes_listed
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result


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
    from quorumbook.cluster.operations.launch.operator_folder import completed_text
    from quorumbook.cluster.operations.public_file.exchange_file import parse_exchange
    from quorumbook.cluster.operations.public_file.file_checks import permanent_terms

    with mistakes_listed(), TemporaryDirectory() as scratch:
        text = completed_text(file, Path(scratch))  # With a key that is thrown away.
        warnings = check_new_file(file, text)
        terms = permanent_terms(parse_exchange(text, str(file)))
    return Result(
        {"warnings": warnings, "permanent": terms},
        *(f"warning: {one}" for one in warnings),
        *terms,
        f"{file} has no errors",
    )
