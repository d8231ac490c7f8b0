"""`quorumbook history export`."""

import asyncio
import time
from contextlib import closing
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Final

import click
from click.core import ParameterSource

from quorumbook.client import ClientError
from quorumbook.client.history.location import history_address
from quorumbook.client.transport.connection import Address
from quorumbook.cluster.cli.commands.history.recorded_markets import MARKET_OR_ALL
from quorumbook.cluster.cli.commands.options.addresses import metrics_option
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.durations import Seconds
from quorumbook.cluster.cli.commands.options.subjects import account_number
from quorumbook.cluster.cli.commands.options.timestamps import TIME
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option
from quorumbook.cluster.runtime.local.deployment import holds_cluster, open_deployment
from quorumbook.cluster.runtime.local.folder_lock import locked
from quorumbook.cluster.runtime.output.console import print_json, print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.progress import Progress
from quorumbook.cluster.runtime.output.times import at_text

if TYPE_CHECKING:
    from quorumbook.cluster.services.history.export import Output, Selection, State
    from quorumbook.cluster.services.history.parquet_follower import Position

_BAR: Final = 30
_ONLY_WHOLE_PARQUET: Final = (
    "--follow writes all fills, trades or statements as Parquet. It does not go with orders or "
    "legs, whose rows change, or with CSV, --since, --until and --partial"
)


@click.command("export")
@click.argument(
    "what", type=click.Choice(["fills", "trades", "orders", "statement", "parlay-legs"])
)
@click.argument("target", type=click.Path(path_type=Path))
@click.option(
    "--format", "form", type=click.Choice(["csv", "parquet"]), default="csv", show_default=True
)
@click.option("--account", help="Only this one; not for trades, which name none.")
@click.option("--market", type=MARKET_OR_ALL, default=0, help="Only this one; 0: all.")
@click.option("--since", "since_ns", type=TIME, default=0, help="From this time on.")
@click.option("--until", "until_ns", type=TIME, default=0, help="Before it; by default now.")
@click.option(
    "--decimal-comma",
    is_flag=True,
    help="CSV for spreadsheets that write 0,40: with semicolons between columns.",
)
@click.option(
    "--wait",
    type=Seconds(0, 86_400),
    default=60,
    show_default=True,
    help="How long to wait for a recorder that is behind.",
)
@click.option(
    "--partial", "is_partial", is_flag=True, help="Export what is recorded, without that wait."
)
@click.option("--follow", is_flag=True, help="Keep adding Parquet files to TARGET, until stopped.")
@click.option(
    "--every",
    type=Seconds(1, 86_400),
    help="With --follow: the time between two files.  [default: 60]",
)
@metrics_option
@data_option
@json_option
def export(  # noqa: PLR0913 - each option is an argument
    what: str,
    target: Path,
    *,
    form: str,
    account: str | None,
    market: int,
    since_ns: int,
    until_ns: int,
    decimal_comma: bool,
    wait: int = 60,
    is_partial: bool = False,
    follow: bool = False,
    every: int | None = None,
    metrics: Address | None = None,
    data: Path,
    as_json: bool,
) -> None:
    """Write all fills, trades, orders or statements to TARGET: a CSV file or a Parquet folder.

    An export that was interrupted continues when the same command runs again. It fails if the
    recorder does not have the whole period in time. With --follow, files are cut by log index, and
    each row is written exactly once. `parlay-legs` has the legs of the parlays in those files.

    Example: quorumbook history export fills fills.csv --account alice
    """
    from quorumbook.cluster.operations.deploy.history import open_history
    from quorumbook.cluster.services.history.export import (
        KINDS,
        CsvOutput,
        ParquetOutput,
        Selection,
    )
    from quorumbook.cluster.services.history.export import export as run
    from quorumbook.cluster.services.history.parquet_follower import Position

    if account is not None and what == "trades":
        raise click.UsageError("trades name no accounts: export fills, or leave --account out")
    if decimal_comma and form == "parquet":
        raise click.UsageError("--decimal-comma is for CSV: Parquet has numbers and not text")
    number = account_number(data, account) if account else 0
    if follow:
        source = click.get_current_context().get_parameter_source("form")
        wants_csv = form == "csv" and source is not ParameterSource.DEFAULT
        rows_change = what in {"orders", "parlay-legs"}
        if rows_change or wants_csv or any((since_ns, until_ns, decimal_comma, is_partial)):
            raise click.UsageError(_ONLY_WHOLE_PARQUET)
        _follow(Position(what, number, market), target, every or 60, metrics, data, as_json=as_json)
        return
    if every or metrics:
        raise click.UsageError("--every and --metrics need --follow")
    layout = form + ", decimal comma" * decimal_comma + ", partial" * is_partial
    selection = Selection(what, number, market, since_ns, until_ns, layout)
    record = KINDS[what]

    def make_output(state: State) -> Output:
        if form == "parquet":
            return ParquetOutput(target, record, state)
        return CsvOutput(target, record, state, decimal_comma=decimal_comma)

    def await_window(end_ns: int) -> None:
        if not is_partial:
            _await_window(data, end_ns, wait, selection)

    rows = 0
    with failures_explained(ClientError), open_history(data) as history, Progress() as progress:
        for rows, share in run(history, selection, target, make_output, await_window=await_window):
            done = int(share * _BAR)
            progress(f"[{'#' * done}{'.' * (_BAR - done)}] {share:.0%}, {rows:,} rows")
    if as_json:
        print_json({"rows": rows, "target": str(target)})
    else:
        print_lines(f"{rows:,} rows in {target}")


def _await_window(data: Path, until_ns: int, seconds: int, asked: Selection) -> None:
    """Raise DeploymentError unless everything before a time is recorded.

    Without a period, a history to which nothing can be added now is exported as it is.
    """
    from quorumbook.client.history import History
    from quorumbook.client.history.database import open_database
    from quorumbook.cluster.services.history.completeness import MARGIN_NS, await_recorded

    with closing(open_database(history_address(data), create=False)) as database:
        if not asked.since_ns and not asked.until_ns:
            is_lone_file = database.kind == "sqlite" and not holds_cluster(data)
            if is_lone_file and not History(database).source().confirmed_ns:
                return  # It was rebuilt from logs.
            if _is_stopped(data):
                print_lines(
                    "warning: the exchange is stopped, and its last events may be missing", err=True
                )
                return
        is_future = until_ns > time.time_ns() + seconds * 10**9
        if not await_recorded(
            database, until_ns, 0 if is_future else seconds, MARGIN_NS if asked.until_ns else 0
        ):
            reason = "that time has not come" if is_future else "the recorder is behind or stopped"
            raise DeploymentError(
                f"the history is not complete up to {at_text(until_ns)}, because {reason}. Try "
                "again later, or add --partial to export what is recorded"
            )


def _is_stopped(data: Path) -> bool:
    if not holds_cluster(data):
        return False
    cluster = open_deployment(data)
    return not cluster.members_elsewhere() and not any(map(cluster.running, cluster.numbers_here()))


def _follow(
    start: Position,
    target: Path,
    every: int,
    metrics: Address | None,
    data: Path,
    *,
    as_json: bool,
) -> None:
    from quorumbook.client.history import History
    from quorumbook.client.history.database import open_database
    from quorumbook.cluster.runtime.service.logs import log_to_output
    from quorumbook.cluster.runtime.service.running import until_stopped
    from quorumbook.cluster.services.history.exporter import Exporter
    from quorumbook.cluster.services.history.parquet_files import require_parquet
    from quorumbook.cluster.services.history.parquet_follower import ParquetFollower

    log_to_output(as_json=as_json)
    with (
        failures_explained(ClientError),
        closing(open_database(history_address(data), create=False)) as database,
        locked(target),
    ):
        require_parquet()
        exporter, follower = Exporter(), ParquetFollower(database, target, start)
        asyncio.run(
            until_stopped(
                partial(exporter.run, follower, History(database), every), exporter, metrics
            )
        )
