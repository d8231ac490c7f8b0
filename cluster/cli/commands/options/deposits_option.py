"""The option with which a founder chooses how soon deposits count."""

from typing import Final

import click

from quorumbook.config import fast_deposits

deposits_option: Final = click.option(
    "--deposits",
    type=click.Choice(fast_deposits.CHOICES, case_sensitive=False),
    help="With --vault: credit deposits when they are final, after about 20 minutes, or fast, "
    f"within seconds. Fast needs --backups: {fast_deposits.RISK}.  [default: final]",
)
