"""`quorumbook history revenue`: what the exchange has earned."""

from contextlib import closing
from pathlib import Path

import click

from quorumbook.client import ClientError
from quorumbook.client.history.database import DatabaseError, open_database
from quorumbook.client.history.location import history_address
from quorumbook.client.history.revenue import Figures
from quorumbook.cluster.cli.commands.history.queries import FOREVER_NS
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.history_lag import partial_option, require_current
from quorumbook.cluster.cli.commands.options.subjects import account_record, typed_address
from quorumbook.cluster.cli.commands.options.timestamps import TIME
from quorumbook.cluster.cli.commands.reporting.currency import money
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import wide_option
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.runtime.catalogue.reward_earnings import Cost, costs_by_day
from quorumbook.cluster.runtime.catalogue.reward_terms import day_of, day_text
from quorumbook.cluster.runtime.output.console import print_lines, shares, usdc

_COLUMNS = ("fees", "rebates", "net", "maker", "shares", "users")
_REWARD_COLUMNS = ("day", "net", "liquidity rewards", "referrals", "net after rewards")


@click.command("revenue", short_help="fees, rebates, the maker's result, volume and users")
@click.option("--since", "since_ns", type=TIME, default=0, help="From the day of this time on.")
@click.option(
    "--until", "until_ns", type=TIME, default=FOREVER_NS, help="Days that begin before it."
)
@click.option(
    "--markets",
    type=click.IntRange(0, 1_000_000),
    default=20,
    show_default=True,
    help="How many markets to list, the highest revenue first. The totals count all.",
)
@click.option(
    "--maker",
    metavar="ACCOUNT",
    help="The market maker's account or address. Default: the maker of this cluster.",
)
@wide_option
@partial_option
@data_option
@prints_result
def revenue(since_ns: int, until_ns: int, markets: int, maker: str | None, *, data: Path) -> Result:
    """Show fees, rebates, the market maker's result, volume and active users.

    They are listed by day in UTC and by market. Money is in USDC. `net` is what the exchange keeps
    of the fees, and `maker` is the market maker's realized profit. If rewards were ever on, another
    table has what users have earned, paid or not.

    Example: quorumbook history revenue --since 2027-01-01T00:00:00Z
    """
    from quorumbook.cluster.operations.deploy.history import open_history
    from quorumbook.cluster.operations.machines.markets import known_maker

    if until_ns <= since_ns:
        raise click.UsageError("--until must be after --since")
    with failures_explained(ClientError):
        if maker is None:
            address = known_maker(data)
        else:
            address = typed_address(maker) or account_record(data, maker).address
        with open_history(data) as history:
            require_current(history, data)
            found = history.revenue(since_ns, until_ns, maker=address, limit=markets)
    if maker is not None and not found.maker_account:
        raise click.ClickException(f"the history has no owner's account for --maker {maker}")
    costs = _costs(data, since_ns, until_ns)
    traded, spent = dict(found.days), costs or {}
    days = [
        (day_text(at), traded.get(at, Figures()), spent.get(at, Cost()))
        for at in sorted({*traded, *spent}, reverse=True)
    ]
    cost = Cost(*map(sum, zip(*spent.values(), strict=True)))
    record: dict[str, object] = {
        "total": found.total._asdict(),
        "credited": found.credited,
        "maker_account": found.maker_account or None,
        "days": [{"day": day, **one._asdict()} for day, one, _ in days],
        "markets": [
            {"market": market, "name": name, "event_name": event, **one._asdict()}
            for market, name, event, one in found.markets
        ],
    }
    rows = [*days, ("total", found.total, cost)]
    by_day = [(day, *_cells(one)) for day, one, _ in rows]
    rewards = [(day, *map(usdc, (one.net, *paid, one.net - sum(paid)))) for day, one, paid in rows]
    if costs is not None:
        record["rewards"] = {
            "total": cost._asdict(),
            "days": [{"day": day, **paid._asdict()} for day, _, paid in days],
        }
    by_market = [
        (market, name if event in name else f"{event}: {name}", *_cells(one))
        for market, name, event, one in found.markets
    ]
    of_rewards: list[str | Table] = ["", Table(_REWARD_COLUMNS, rewards), ""]
    return Result(
        record,
        Table(("day", *_COLUMNS), by_day),
        *(of_rewards if costs is not None else []),
        *([Table(("market", "name", *_COLUMNS), by_market)] if by_market else []),
        f"the fee account has received {money(found.credited)} in these days",
    )


def _costs(data: Path, since_ns: int, until_ns: int) -> dict[int, Cost] | None:
    try:
        with (
            closing(open_database(history_address(data), create=False)) as database,
            database.transaction(read_only=True) as transaction,
        ):
            return costs_by_day(transaction, day_of(since_ns), until_ns)
    except DatabaseError as error:  # A login for the history may not read the web's tables.
        print_lines(f"warning: the cost of rewards is left out: {error}", err=True)
        return None


def _cells(one: Figures) -> tuple[object, ...]:
    return *map(usdc, (one.fees, one.rebates, one.net, one.maker)), shares(one.lots), one.users
