"""`quorumbook rewards`: liquidity rewards, referrals, and the program that pays them."""

import click

from quorumbook.cluster.cli.commands.rewards import payer, statements, terms


@click.group("rewards", short_help="pay for resting orders and for referrals")
def command() -> None:
    """Pay makers for resting orders, and users for their friends' fees. Both are off at first.

    Example: quorumbook rewards pool 1 --daily 100
    """


for one in (
    terms.pool,
    terms.referrals,
    terms.exclude,
    terms.show,
    statements.statement,
    statements.verify,
    payer.forget,
    payer.run,
):
    command.add_command(one)
