"""Commands of `quorumbook history` that free the disk: remove, move, or let orders expire."""

from contextlib import closing
from pathlib import Path
from typing import Final

import click

from quorumbook.client import ClientError
from quorumbook.client.history.location import history_address
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.durations import DURATION
from quorumbook.cluster.cli.commands.options.timestamps import TIME
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option
from quorumbook.cluster.runtime.output.console import print_json, print_lines
from quorumbook.cluster.runtime.output.progress import Progress
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.runtime.parsing.written_durations import duration_text

_WAITING = "waiting for a long query or a dump to end; recording goes on"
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
    """Remove the events before a month permanently. Balances, positions and candles stay.

    Export them first if somebody may need them.

    Example: quorumbook history remove --before 2026-01-01T00:00:00Z
    """
    from quorumbook.client.history.database import open_database
    from quorumbook.cluster.services.history.retention import remove_before

    with (
        failures_explained(ClientError),
        closing(open_database(history_address(data), create=False)) as database,
        Progress(quiet=as_json) as progress,
    ):
        index = remove_before(
            database,
            before_ns,
            with_orders=with_orders,
            detach=detach,
            on_wait=lambda: progress(_WAITING),
        )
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
    from quorumbook.cluster.services.history.other_servers import move_before

    months = []
    with (
        failures_explained(ClientError),
        closing(open_database(history_address(data), create=False)) as database,
        Progress(quiet=as_json) as progress,
    ):
        for month in move_before(database, before_ns, servers, lambda: progress(_WAITING)):
            months.append(month.replace("_", "-"))
            progress(f"moved {months[-1]}")
    if as_json:
        print_json({"moved": months})
    else:
        print_lines(
            f"moved to {', '.join(servers)}: {', '.join(months) or 'nothing was left to move'}"
        )


@click.command("expire-orders")
@click.option(
    "--after", "keep_ns", type=DURATION, help="How long they stay after their end, such as 7d."
)
@click.option("--never", is_flag=True, help="Keep them for ever, which is the default.")
@data_option
@json_option
def expire_orders(*, keep_ns: int | None, never: bool, data: Path, as_json: bool) -> None:
    """Have the recorder delete orders that have ended without a fill, also past ones.

    The setting is kept in the database. Without an option, this shows it.

    Example: quorumbook history expire-orders --after 7d
    """
    from quorumbook.client.history.database import open_database
    from quorumbook.cluster.services.history.expiry import read_expiry, set_expiry

    if keep_ns and never:
        raise click.UsageError("give --after or --never, not both")
    with (
        failures_explained(ClientError),
        closing(open_database(history_address(data), create=False)) as database,
    ):
        if keep_ns or never:
            set_expiry(database, keep_ns or 0)
        keep_ns, expired_ns = read_expiry(database)
    if as_json:
        print_json({"keep_seconds": keep_ns // 10**9 or None, "expired_ns": expired_ns or None})
        return
    rule = f"expire {duration_text(keep_ns)} after their end" if keep_ns else "are kept for ever"
    done = "none has expired yet"
    if expired_ns:
        done = f"those that ended before {at_text(expired_ns)} are gone"
    print_lines(f"orders without a fill {rule}; {done}")


COMMANDS: Final = (remove, move, expire_orders)
