"""`quorumbook protect`: from now on, what touches money needs a wallet or several operators."""

from pathlib import Path
from typing import Final

import click
from click.core import ParameterSource

from quorumbook.client import Client
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.runtime.output.failure import VotesMissingError
from quorumbook.cluster.runtime.venue.clients import trade
from quorumbook.cluster.runtime.venue.replica_keys import save_replica_keys
from quorumbook.cluster.runtime.venue.roles import (
    await_complete,
    require_signatures,
)

_AGAIN: Final = (
    "Signed commands take two votes, one after the other: run `quorumbook protect "
    "--signed-commands` in turns, until it ends with code 0 for each of you"
)


@click.command("protect", short_help="require wallets and votes for money")
@click.option(
    "--operators",
    type=click.IntRange(2, 1_000),
    default=2,
    show_default=True,
    help="How many operators must agree. There must be at least one more.",
)
@click.option(
    "--signed-commands",
    is_flag=True,
    help="Also require signed commands permanently.",
)
@data_option
@prints_result
def command(operators: int, *, signed_commands: bool, data: Path) -> Result:
    """Protect the exchange. This cannot be undone, and as many operators must run it.

    Then only an owner's wallet gives the right to trade: keys that operators have granted for
    accounts are revoked, and orders of brokers without an approval are cancelled. One operator can
    stop things. Everything else that touches money needs votes: see `quorumbook votes`.

    Without --signed-commands, a thief on any node's machine can still take everything. With it,
    older programs can only read: see CHANGELOG.md first. A stolen broker's key
    always takes the budgets that owners have approved.

    It needs a vault with two settlers or more. Check first that `quorumbook keys roles` lists only
    keys that you know. Run it again to change the number of operators.

    Example: quorumbook protect --operators 2 --signed-commands
    """
    source = click.get_current_context().get_parameter_source("operators")

    async def work(client: Client) -> int:
        current = (await client.queries.protection()).operators
        # Whoever only adds the switch must not vote for a smaller quorum.
        keeps = signed_commands and current and source is ParameterSource.DEFAULT
        if not keeps and current != operators:
            await client.admin.protect(operators)
        await await_complete(client)
        if signed_commands:
            await require_signatures(client)
        await save_replica_keys(client, data)
        return current if keeps else operators

    with failures_explained():
        try:
            quorum = trade(data, work)
        except VotesMissingError as error:
            raise VotesMissingError(
                f"{_AGAIN}. {error}" if signed_commands else str(error), error.ids
            ) from error
    return Result(
        {
            "protected": True,
            "operators": quorum,
            **({"signed_commands": True} if signed_commands else {}),
        },
        f"the exchange is protected; {quorum} operators must agree on what touches money",
        *[f"every command must be signed. Copy {data} into the safe now"] * signed_commands,
    )
