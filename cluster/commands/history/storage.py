"""Commands of `quorumbook history` for months that are over: remove them, or move them."""

from contextlib import closing
from pathlib import Path
from typing import Final

import click

from quorumbook.client import ClientError
from quorumbook.client.history.location import history_address
from quorumbook.cluster.commands.options.data_folder import data_option
from quorumbook.cluster.commands.options.timestamps import TIME
from quorumbook.cluster.commands.reporting.failures import failures_explained
from quorumbook.cluster.commands.reporting.output_options import json_option
from quorumbook.cluster.output.console import print_json, print_lines
from quorumbook.cluster.output.progress import Progress

_before = click.option(
    "--before",
    "before_ns",
    type=TIME,
    required=True,
    help="The first moment of a month in UTC, such as 2026-01-01T00:00:00Z.",
)


@click.command("remove")
@_before
@click.option("--orders", "with_orders", is_flag=True, help="Also orders that have ended.")
@click.option(
    "--detach", is_flag=True, help="PostgreSQL: keep the months as tables beside the history."
)
@data_option
@json_option
def remove(*, before_ns: int, with_orders: bool, detach: bool, data: Path, as_json: bool) -> None:
    """Remove the events before a month, for good. Balances, positions and candles stay.

    Export them first if somebody may need them.

    Example: quorumbook history remove --before 2026-01-01T00:00:00Z
    """
    from quorumbook.client.history.database import open_database
    from quorumbook.cluster.history.retention import remove_before

    with (
        failures_explained(ClientError),
        closing(open_database(history_address(data), create=False)) as database,
    ):
        index = remove_before(database, before_ns, with_orders=with_orders, detach=detach)
    if as_json:
        print_json({"removed_index": index})
    else:
        print_lines(f"the events up to log index {index} are gone")


@click.command("move")
@click.argument("servers", nargs=-1, required=True)
@_before
@data_option
@json_option
def move(*, servers: tuple[str, ...], before_ns: int, data: Path, as_json: bool) -> None:
    """Move the months before a time to other PostgreSQL SERVERS. All questions work as before.

    SERVERS are names that CREATE SERVER has given them in the history's database. Several of them
    share each month. Run it again after an interruption.

    Example: quorumbook history move --before 2026-01-01T00:00:00Z archive_1 archive_2
    """
    from quorumbook.client.history.database import open_database
    from quorumbook.cluster.history.other_servers import move_before

    months = []
    with (
        failures_explained(ClientError),
        closing(open_database(history_address(data), create=False)) as database,
        Progress(quiet=as_json) as progress,
    ):
        for month in move_before(database, before_ns, servers):
            months.append(month.replace("_", "-"))
            progress(f"moved {months[-1]}")
    if as_json:
        print_json({"moved": months})
    else:
        print_lines(
            f"moved to {', '.join(servers)}: {', '.join(months) or 'nothing was left to move'}"
        )


COMMANDS: Final = (remove, move)
