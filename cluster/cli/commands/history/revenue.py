"""`quorumbook history revenue`: the daily report."""

from collections.abc import Iterator
from pathlib import Path
from typing import TYPE_CHECKING, Final

import click

from quorumbook.client.history.revenue import Figures
from quorumbook.cluster.cli.commands.history.counterparties import pair_fields, pairs_table
from quorumbook.cluster.cli.commands.history.queries import FOREVER_NS
from quorumbook.cluster.cli.commands.history.reading import (
    current_history,
    maker_option,
    maker_wallet,
)
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.history_lag import partial_option
from quorumbook.cluster.cli.commands.options.timestamps import TIME
from quorumbook.cluster.cli.commands.reporting.currency import money
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import wide_option
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.runtime.output.console import print_lines, usdc
from quorumbook.cluster.runtime.output.csv_text import decimal

if TYPE_CHECKING:
    from quorumbook.cluster.services.web.users.support.report import CsvTable, Period, Report

_COLUMNS: Final = ("fees", "rebates", "net", "maker", "volume", "users")
_FLOW_COLUMNS: Final = ("day", "deposits", "withdrawals", "new users", "returning", "gas, ETH")
_REWARD_COLUMNS: Final = ("day", "net", "liquidity rewards", "referrals", "net after rewards")


@click.command("revenue", short_help="the daily report: volume, fees, gas, deposits and users")
@click.option("--since", "since_ns", type=TIME, default=0, help="From the day of this time on.")
@click.option(
    "--until", "until_ns", type=TIME, default=FOREVER_NS, help="Days that begin before it."
)
@click.option(
    "--markets",
    type=click.IntRange(0, 1_000_000),
    default=20,
    show_default=True,
    help="How many markets to list, the highest revenue first. The totals and --csv have all.",
)
@maker_option
@click.option(
    "--csv",
    "files",
    type=(click.Choice(["days", "markets"]), click.Path(dir_okay=False, path_type=Path)),
    multiple=True,
    metavar="days|markets FILE",
    help="Also write that table to a new CSV file.",
)
@click.option(
    "--decimal-comma",
    is_flag=True,
    help="CSV for spreadsheets that write 0,40: with semicolons between columns.",
)
@wide_option
@partial_option
@data_option
@prints_result
def revenue(
    since_ns: int,
    until_ns: int,
    markets: int,
    maker: str | None,
    files: tuple[tuple[CsvTable, Path], ...],
    *,
    decimal_comma: bool,
    data: Path,
) -> Result:
    """Show volume, fees, gas, the market maker's result, deposits, withdrawals and users.

    They are listed by day in UTC and by market. Money is in USDC, and volume is face value: 1.00
    for each traded share. `net` is what the exchange keeps of the fees, and `maker` is the market
    maker's realized profit. Further tables have the cost of rewards, if they were ever on, and
    wallets that mostly trade with each other.

    Example: quorumbook history revenue --since 2027-01-01T00:00:00Z --csv days january.csv
    """
    from quorumbook.cluster.services.web.users.support.report import (
        ALL_MARKETS,
        read_report,
        report_csv,
    )

    if until_ns <= since_ns:
        raise click.UsageError("--until must be after --since")
    if decimal_comma and not files:
        raise click.UsageError("--decimal-comma needs --csv")
    wallet = maker_wallet(data, maker)
    with current_history(data) as transaction:
        most = ALL_MARKETS if any(table == "markets" for table, _ in files) else markets
        report = read_report(transaction, since_ns, until_ns, wallet, most)
    if maker is not None and not report.maker_account:
        raise click.ClickException(f"the history has no owner's account for --maker {maker}")
    for table, file in files:
        with failures_explained(), file.open("x", encoding="utf-8", newline="") as written:
            written.write(report_csv(report, table, decimal_comma=decimal_comma))
    for note in report.notes:
        print_lines(f"warning: {note}", err=True)
    shown = report._replace(markets=report.markets[:markets])
    return Result(_record(shown), *_text(shown))


def _record(report: Report) -> dict[str, object]:
    def traded(figures: Figures) -> dict[str, object]:
        return {**figures._asdict(), "volume": figures.volume}

    def of_period(period: Period) -> dict[str, object]:
        return traded(period.figures) | {
            "deposits": period.deposits,
            "withdrawals": period.withdrawals,
            "new_users": period.new_users,
            "returning_users": period.returning_users,
            "gas_gwei": period.gas_gwei if report.has_gas else None,
        }

    record: dict[str, object] = {
        "total": of_period(report.total),
        "credited": report.credited,
        "maker_account": report.maker_account or None,
        "days": [{"day": name, **of_period(day)} for name, day in report.days],
        "markets": [
            {"market": market, "name": title.market, "event_name": title.event, **traded(figures)}
            for market, title, figures in report.markets
        ],
        "flagged": [*map(pair_fields, report.flagged)],
    }
    if report.has_rewards:
        record["rewards"] = {
            "total": report.total.rewards._asdict(),
            "days": [
                {"day": name, **day.rewards._asdict()}
                for name, day in report.days
                if day.figures.trades or any(day.rewards)
            ],
        }
    return record


def _text(report: Report) -> Iterator[str | Table]:
    periods = [*report.days, ("total", report.total)]
    yield Table(("day", *_COLUMNS), [(name, *_cells(day.figures)) for name, day in periods])
    flows = [
        (
            *(name, usdc(day.deposits), usdc(day.withdrawals), day.new_users, day.returning_users),
            decimal(day.gas_gwei, 9) if report.has_gas else "-",
        )
        for name, day in periods
    ]
    yield from ("", Table(_FLOW_COLUMNS, flows))
    if report.has_rewards:
        rewards = [
            (name, *map(usdc, (day.figures.net, *day.rewards, day.figures.net - sum(day.rewards))))
            for name, day in periods
        ]
        yield from ("", Table(_REWARD_COLUMNS, rewards))
    if report.markets:
        rows = [
            (market, title.whole, *_cells(figures)) for market, title, figures in report.markets
        ]
        yield from ("", Table(("market", "name", *_COLUMNS), rows))
    if report.flagged:
        yield from ("", pairs_table(report.flagged, "wallets that mostly trade with each other"))
    yield f"the fee account has received {money(report.credited)} in these days"


def _cells(figures: Figures) -> tuple[object, ...]:
    sums = figures.fees, figures.rebates, figures.net, figures.maker, figures.volume
    return *map(usdc, sums), figures.users
