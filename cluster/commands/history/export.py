"""`quorumbook history export`."""

from pathlib import Path
from typing import TYPE_CHECKING, Final

import click

from quorumbook.client import ClientError
from quorumbook.cluster.commands.history.recorded_markets import MARKET_OR_ALL
from quorumbook.cluster.commands.options.data_folder import data_option
from quorumbook.cluster.commands.options.subjects import account_number
from quorumbook.cluster.commands.options.timestamps import TIME
from quorumbook.cluster.commands.reporting.failures import failures_explained
from quorumbook.cluster.commands.reporting.output_options import json_option
from quorumbook.cluster.output.console import print_json, print_lines
from quorumbook.cluster.output.progress import Progress

if TYPE_CHECKING:
    from quorumbook.cluster.history.export import Output, State

_BAR: Final = 30


@click.command("export")
@click.argument("what", type=click.Choice(["fills", "trades", "orders", "statement"]))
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
@data_option
@json_option
def export(
    what: str,
    target: Path,
    *,
    form: str,
    account: str | None,
    market: int,
    since_ns: int,
    until_ns: int,
    decimal_comma: bool,
    data: Path,
    as_json: bool,
) -> None:
    """Write all fills, trades, orders or statements to TARGET: a CSV file or a Parquet folder.

    An export that was interrupted continues when the same command runs again.

    Example: quorumbook history export fills fills.csv --account alice
    """
    from quorumbook.cluster.deploy.history import open_history
    from quorumbook.cluster.history.export import KINDS, CsvOutput, ParquetOutput, Selection
    from quorumbook.cluster.history.export import export as run

    if account is not None and what == "trades":
        raise click.UsageError("trades name no accounts: export fills, or leave --account out")
    if decimal_comma and form == "parquet":
        raise click.UsageError("--decimal-comma is for CSV: Parquet has numbers and not text")
    number = account_number(data, account) if account else 0
    layout = f"{form}, decimal comma" if decimal_comma else form
    selection = Selection(what, number, market, since_ns, until_ns, layout)
    record = KINDS[what]

    def make_output(state: "State") -> "Output":
        if form == "parquet":
            return ParquetOutput(target, record, state)
        return CsvOutput(target, record, state, decimal_comma=decimal_comma)

    rows = 0
    with failures_explained(ClientError), open_history(data) as history, Progress() as progress:
        for rows, share in run(history, selection, target, make_output):
            done = int(share * _BAR)
            progress(f"[{'#' * done}{'.' * (_BAR - done)}] {share:.0%}, {rows:,} rows")
    if as_json:
        print_json({"rows": rows, "target": str(target)})
    else:
        print_lines(f"{rows:,} rows in {target}")
