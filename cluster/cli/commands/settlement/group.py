"""`quorumbook settlement`: the vault contract that holds the venue's USDC, and its chain."""

import click

from quorumbook.cluster.cli.commands.command_groups import SectionedGroup
from quorumbook.cluster.cli.commands.settlement import (
    audit,
    claimer,
    deploy,
    exits,
    guardian,
    move,
    prices,
    repair,
    rescue,
    rotate,
    settler,
    split,
    undo,
)


@click.group(
    "settlement",
    short_help="deploy the vault, run a development chain, sign batches",
    cls=SectionedGroup,
    sections={
        "Daily work": ("status", "batches", "reconcile", "claim", "resubmit"),
        "Programs": ("run", "signer", "claimer", "audit"),
        "Setting up": ("key", "deploy", "bind", "devchain", "anvil"),
        "Changes and emergencies": ("guardian", "rotate", "undo", "move", "prices"),
        "After the chain has removed a deposit": ("repair", "forget"),
        "For owners, without the exchange": ("proof", "exit", "freeze", "escape", "redeem"),
        "For a volunteer, after a freeze": ("rescue",),
        "Only for vaults of versions 1 and 2": ("payouts", "split"),
    },
    commands=[
        *deploy.COMMANDS,
        *settler.COMMANDS,
        *exits.COMMANDS,
        audit.audit,
        claimer.claimer,
        guardian.guardian,
        move.move,
        prices.prices,
        repair.repair,
        repair.forget,
        rescue.rescue,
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
