"""The commands of `quorumbook account` for withdrawals."""

from pathlib import Path
from typing import Final

import click

from quorumbook.client import Client
from quorumbook.client.record_types.owner_records import WithdrawalTermsRecord
from quorumbook.cluster.cli.commands.options.amounts import Amount
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.values import USDC, Owner, WholeNumber, owner_of
from quorumbook.cluster.cli.commands.reporting.currency import money
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.cli.commands.venue_access import read, trade
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.cluster.runtime.venue.clients import OPERATOR
from quorumbook.node.domain.units import MICRO_USDC_PER_USDC
from quorumbook.node.domain.withdrawal_terms import (
    MOST_FEE,
    MOST_MINIMUM,
    MOST_PER_DAY,
)


@click.command("withdraw", short_help="request a withdrawal")
@click.argument("account")
@click.argument("amount", type=USDC)
@data_option
@prints_result
def withdraw(account: str, amount: int, *, data: Path) -> Result:
    """Request a withdrawal of AMOUNT USDC from ACCOUNT.

    The amount is locked until the operator has paid it outside the venue or rejects the withdrawal.
    If the venue has a vault, the next batch sends it there, and `quorumbook settlement claim` pays
    it ten minutes later.

    AMOUNT includes the fee. `quorumbook account withdrawal-terms` shows it, and the minimum.

    Example: quorumbook account withdraw alice 100
    """
    owner = owner_of(account)

    async def work(client: Client) -> tuple[int, int]:
        terms = await client.queries.withdrawal_terms()
        reply = await client.accounts.request_withdrawal(amount, account=owner.account)
        return reply.result, terms.fee

    number, fee = trade(data, work, owner.key)
    text = f"withdrawal {number}: {money(amount)} locked"
    if fee:
        text += f"; {money(amount - fee)} will be paid, after a fee of {money(fee)}"
    return Result({"withdrawal": number, "amount": amount, "fee": fee}, text)


@click.command("withdrawal-terms", short_help="show or set the minimum and fee of withdrawals")
@click.option(
    "--minimum",
    type=Amount("usdc", MICRO_USDC_PER_USDC, MOST_MINIMUM),
    help="Smallest request in USDC, unless it is for all cash of the owner. At most 100.",
)
@click.option(
    "--fee",
    type=Amount("usdc", MICRO_USDC_PER_USDC, MOST_FEE),
    help="USDC that the fee account gets of each paid request. At most 10.",
)
@click.option(
    "--per-day",
    type=WholeNumber(0, MOST_PER_DAY),
    help="Requests of one owner in a day (UTC); 0 for no limit.",
)
@data_option
@prints_result
def withdrawal_terms(*, data: Path, **options: int | None) -> Result:
    """Show the minimum, the fee and the daily limit of withdrawals, or change those that you give.

    They limit the gas that owners can make you pay. Exits are exempt.

    Example: quorumbook account withdrawal-terms --minimum 5 --fee 0.05
    """
    changes = {name: value for name, value in options.items() if value is not None}

    async def change(client: Client) -> WithdrawalTermsRecord:
        terms = (await client.queries.withdrawal_terms())._replace(**changes)
        await client.admin.set_withdrawal_terms(**terms._asdict())
        return terms

    if changes:
        terms = trade(data, change)
    else:
        terms = read(data, lambda client: client.queries.withdrawal_terms())
    rows = [
        ("minimum", f"{money(terms.minimum)}, or all cash" if terms.minimum else "none"),
        ("fee", f"{money(terms.fee)}" if terms.fee else "none"),
        ("requests of an owner a day", str(terms.per_day or "no limit")),
    ]
    return Result(terms._asdict(), Table(("withdrawals", "value"), rows))


@click.command("answer-withdrawal", short_help="confirm or reject a withdrawal")
@click.argument("withdrawal", type=click.IntRange(1))
@click.option("--paid/--rejected", required=True, help="Whether the money was paid.")
@data_option
@prints_result
def answer_withdrawal(withdrawal: int, *, paid: bool, data: Path) -> Result:
    """Confirm that WITHDRAWAL was paid outside the venue, or reject it.

    `quorumbook account withdrawals` lists the pending ones.

    Example: quorumbook account answer-withdrawal 3 --paid
    """

    async def work(client: Client) -> None:
        answer = client.admin.confirm_withdrawal if paid else client.admin.reject_withdrawal
        await answer(withdrawal)

    trade(data, work)
    return Result(
        {"withdrawal": withdrawal, "paid": paid},
        f"withdrawal {withdrawal}: {'paid' if paid else 'rejected'}",
    )


@click.command("withdrawals", short_help="list pending withdrawals")
@click.argument("account", required=False)
@data_option
@prints_result
def list_withdrawals(account: str | None, *, data: Path) -> Result:
    """List the pending withdrawals of all accounts, or of ACCOUNT.

    `quorumbook account answer-withdrawal` takes their numbers.

    Example: quorumbook account withdrawals
    """
    owner = Owner(OPERATOR, 0) if account is None else owner_of(account)
    found = read(data, lambda client: client.queries.withdrawals(owner.account), owner.key)
    rows = [(one.number, one.account, usdc(one.amount)) for one in found]
    return Result([one._asdict() for one in found], Table(("withdrawal", "account", "USDC"), rows))


COMMANDS: Final = (withdraw, withdrawal_terms, answer_withdrawal, list_withdrawals)
