"""The commands of `quorumbook account` for withdrawals."""

from pathlib import Path
from typing import Final

import click

from quorumbook.client import Client
from quorumbook.cluster.commands.options.data_folder import data_option
from quorumbook.cluster.commands.options.values import USDC, Owner, owner_of
from quorumbook.cluster.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.commands.venue_access import read, trade
from quorumbook.cluster.output.console import usdc
from quorumbook.cluster.venue.clients import OPERATOR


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

    Example: quorumbook account withdraw alice 100
    """
    owner = owner_of(account)
    reply = trade(
        data,
        lambda client: client.accounts.request_withdrawal(amount, account=owner.account),
        owner.key,
    )
    return Result(
        {"withdrawal": reply.result, "amount": amount},
        f"withdrawal {reply.result}: {usdc(amount)} USDC locked",
    )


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


COMMANDS: Final = (withdraw, answer_withdrawal, list_withdrawals)
