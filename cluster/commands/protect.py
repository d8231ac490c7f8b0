"""`quorumbook protect`: from now on, what touches money needs a wallet or several operators."""

from pathlib import Path

import click

from quorumbook.client import Client
from quorumbook.cluster.commands.options.data_folder import data_option
from quorumbook.cluster.commands.reporting.result import Result, prints_result
from quorumbook.cluster.commands.venue_access import trade
from quorumbook.cluster.venue.roles import await_complete, require_rules


@click.command("protect", short_help="require wallets and votes for money")
@click.option(
    "--operators",
    type=click.IntRange(2, 1_000),
    default=2,
    show_default=True,
    help="How many operators must agree. There must be at least one more.",
)
@data_option
@prints_result
def command(operators: int, *, data: Path) -> Result:
    """Protect the exchange. This cannot be undone, and as many operators must run it.

    Then only an owner's wallet gives the right to trade: keys that operators have granted for
    accounts are revoked, and orders of brokers without an approval are cancelled. One operator can
    stop things. Everything else that touches money needs votes: see `quorumbook votes`.

    A thief on any node's machine can still take everything, and a stolen broker's key takes the
    budgets that owners have approved. See docs/auditors/security.md.

    It needs a vault with two settlers or more. Check first that `quorumbook keys roles` lists only
    keys that you know. Run it again to change the number of operators.

    Example: quorumbook protect --operators 2
    """

    async def work(client: Client) -> None:
        await require_rules(client, "protection")
        if (await client.queries.protection()).operators != operators:
            await client.admin.protect(operators)
        await await_complete(client)

    trade(data, work)
    return Result(
        {"protected": True, "operators": operators},
        f"the exchange is protected; {operators} operators must agree on what touches money",
    )
