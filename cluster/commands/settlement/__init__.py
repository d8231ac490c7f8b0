"""`quorumbook settlement`: the vault contract that holds the venue's USDC, and its chain."""

import click

from quorumbook.cluster.commands.settlement import (
    audit,
    claimer,
    deploy,
    exits,
    guardian,
    move,
    prices,
    rotate,
    settler,
    split,
    undo,
)


@click.group(
    "settlement",
    short_help="deploy the vault, run a development chain, sign batches",
    commands=[
        *deploy.COMMANDS,
        *settler.COMMANDS,
        *exits.COMMANDS,
        audit.audit,
        claimer.claimer,
        guardian.guardian,
        move.move,
        prices.prices,
        rotate.rotate,
        split.payouts,
        split.split,
        undo.undo,
    ],
)
def command() -> None:
    """Deploy the vault, run a development chain, sign batches, withdraw from the vault.

    Example: quorumbook settlement devchain
    """
