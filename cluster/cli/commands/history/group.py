"""`quorumbook history`: what has happened, from the database of the history."""

import click

from quorumbook.cluster.cli.commands.history import (
    counterparties,
    export,
    publish,
    queries,
    recorder,
    revenue,
    roles,
    storage,
    trace,
)


@click.group("history", short_help="fills, orders, candles, positions and profit of the past")
def command() -> None:
    """Show what has happened: fills, orders, candles, positions, profit and books.

    `quorumbook up --history` records it. ACCOUNT is a name (its key lies in the cluster's folder,
    and a node must answer) or a number.

    Example: quorumbook history fills alice --since 2027-01-01T00:00:00Z
    """


for one in (
    *queries.COMMANDS,
    revenue.revenue,
    counterparties.counterparties,
    trace.trace,
    export.export,
    *recorder.COMMANDS,
    *storage.COMMANDS,
    publish.publish,
    roles.roles,
):
    command.add_command(one)
