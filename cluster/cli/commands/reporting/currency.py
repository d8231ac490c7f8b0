"""The name that commands print beside amounts.

DATA/currency   the name of play money, so that a command need not ask the nodes for it
"""

from pathlib import Path

import click

from quorumbook.cluster.runtime.output.console import currency_in, usdc


def currency() -> str:
    """Return the name of the money of the exchange that the running command works on."""
    context = click.get_current_context(silent=True)
    if context and (data := context.params.get("data")):
        return currency_in(Path(data))
    return "USDC"


def money(micro: int) -> str:
    """Return an amount with that name."""
    return f"{usdc(micro)} {currency()}"
