"""`quorumbook fees`: fee schedules, their markets, and the account that receives the fees."""

from pathlib import Path

import click

from quorumbook.client import Client
from quorumbook.client.record_types.records import ScheduleRecord
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.market_names import MARKET
from quorumbook.cluster.cli.commands.options.subjects import account_number
from quorumbook.cluster.cli.commands.options.values import FEE_BPS, NUMBER, USDC
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.cli.commands.venue_access import read, trade
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.node.domain.terms import FeeShape

COLUMNS = ("schedule", "shape", "taker, bps", "maker, bps", "rebate, bps of taker's", "cap, USDC")


@click.group("fees", short_help="create fee schedules, assign them to markets, set the fee account")
def command() -> None:
    """Create fee schedules, assign them to markets, and set the account that receives the fees.

    Example: quorumbook fees create --taker-bps 100 --rebate-bps 2500
    """


@command.command("create", short_help="create a fee schedule")
@click.option(
    "--proportional",
    is_flag=True,
    help="Charge a percentage of the price instead of price x (1 - price).",
)
@click.option(
    "--taker-bps",
    type=FEE_BPS,
    default=0,
    show_default=True,
    help="Fee of the taker, in basis points.",
)
@click.option(
    "--maker-bps",
    type=FEE_BPS,
    default=0,
    show_default=True,
    help="Fee of the maker, in basis points.",
)
@click.option(
    "--rebate-bps",
    type=FEE_BPS,
    default=0,
    help="Share of the taker's fee that the maker receives.",
)
@click.option(
    "--cap", type=USDC, default=0, help="Largest fee of one order, in USDC; 0 means no cap."
)
@data_option
@prints_result
def create(
    taker_bps: int,
    maker_bps: int,
    rebate_bps: int,
    cap: int,
    *,
    proportional: bool,
    data: Path,
) -> Result:
    """Create a fee schedule, or return the existing one with the same values.

    Fees are a percentage of price x (1 - price), or of the price itself with --proportional.

    Example: quorumbook fees create --proportional --taker-bps 20 --cap 5
    """

    async def work(client: Client) -> int:
        reply = await client.admin.create_fee_schedule(
            shape=FeeShape.FLAT if proportional else FeeShape.SHAPED,
            taker_bps=taker_bps,
            maker_bps=maker_bps,
            rebate_bps=rebate_bps,
            cap=cap,
        )
        return reply.result

    number = trade(data, work)
    return Result({"schedule": number}, f"schedule {number}")


@command.command("assign", short_help="assign a fee schedule to a market")
@click.argument("market", type=MARKET)
@click.argument("schedule", type=NUMBER)
@data_option
@prints_result
def assign(market: int, schedule: int, *, data: Path) -> Result:
    """Assign the fee SCHEDULE to MARKET. It applies to orders that arrive from now on.

    Example: quorumbook fees assign 1 2
    """
    index = trade(data, lambda client: client.admin.assign_fee_schedule(market, schedule)).log_index
    return Result(
        {"market": market, "schedule": schedule, "log_index": index},
        f"market {market} has schedule {schedule} as of log index {index}",
    )


@command.command("account", short_help="set the account that receives the fees")
@click.argument("account")
@data_option
@prints_result
def name_account(account: str, *, data: Path) -> Result:
    """Pay all fees to ACCOUNT from now on, including those collected so far.

    ACCOUNT is a name or a number.

    Example: quorumbook fees account 7
    """
    number = account_number(data, account)
    index = trade(data, lambda client: client.admin.name_fee_account(number)).log_index
    return Result(
        {"fee_account": number, "log_index": index},
        f"account {account} receives the fees as of log index {index}",
    )


@command.command("list", short_help="list fee schedules and the fee account")
@data_option
@prints_result
def list_schedules(*, data: Path) -> Result:
    """List fee schedules, and the account that receives the fees.

    Example: quorumbook fees list --json
    """

    async def work(client: Client) -> tuple[list[ScheduleRecord], int]:
        return await client.queries.fee_schedules(), (await client.queries.treasury()).fee_account

    found, account = read(data, work)
    receiver = {"fee_account": account or None}
    return Result(
        [{**one._asdict(), "shape": FeeShape(one.shape).name.lower(), **receiver} for one in found],
        Table(COLUMNS, [row(one) for one in found]),
        f"fee account: {account or 'none; `quorumbook fees account` sets one'}",
    )


def row(schedule: ScheduleRecord) -> tuple[object, ...]:
    """Return a schedule as a row under COLUMNS."""
    return (
        schedule.number,
        FeeShape(schedule.shape).name.lower(),
        schedule.taker_bps,
        schedule.maker_bps,
        schedule.rebate_bps,
        usdc(schedule.cap) if schedule.cap else "-",
    )
