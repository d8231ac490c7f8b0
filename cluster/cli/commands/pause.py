"""`quorumbook pause`: restricts trading in the venue, an event, a market or an account."""

from pathlib import Path

import click

from quorumbook.client import Client, Reply
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.market_names import MARKET
from quorumbook.cluster.cli.commands.options.subjects import account_number
from quorumbook.cluster.cli.commands.options.values import NUMBER
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.cli.commands.resuming import (
    note_resumed,
    providers_option,
    require_agreement,
)
from quorumbook.cluster.cli.commands.venue_access import trade
from quorumbook.node.domain.terms import PauseLevel, PauseScope

LEVELS = {level.name.lower().replace("_", "-"): level for level in PauseLevel}


@click.command("pause")
@click.argument("level", type=click.Choice(list(LEVELS)))
@click.option("--event", type=NUMBER, help="Pause the markets of this event.")
@click.option("--market", type=MARKET, help="Pause this market.")
@click.option("--account", help="Pause commands from this account, by name or number.")
@providers_option
@data_option
@prints_result
def command(
    level: str,
    *,
    event: int | None,
    market: int | None,
    account: str | None,
    rpc: str | None,
    data: Path,
) -> Result:
    """Pause trading in the venue, or in one event, market or account. LEVEL `none` ends the pause.

    post-only accepts only orders that rest in the book, cancel-only accepts only cancels, halted
    accepts nothing. If several pauses cover an order, the strictest one applies.

    A restored exchange is compared with its vault first, and stays halted if they differ.

    Example: quorumbook pause cancel-only --market 1
    """
    if [event, market, account].count(None) < 2:
        raise click.UsageError(
            "give one of --event, --market and --account, or none of them for the whole venue"
        )
    scope, subject = PauseScope.VENUE, 0
    if event is not None:
        scope, subject = PauseScope.EVENT, event
    elif market is not None:
        scope, subject = PauseScope.MARKET, market
    elif account is not None:
        scope, subject = PauseScope.ACCOUNT, account_number(data, account)

    async def work(client: Client) -> Reply:
        return await client.admin.pause(scope, LEVELS[level], subject)

    resumes = scope is PauseScope.VENUE and LEVELS[level] is not PauseLevel.HALTED
    agrees = resumes and require_agreement(data, rpc)
    index = trade(data, work).log_index
    if resumes:
        note_resumed(data)
    what = scope.name.lower() + (f" {subject}" if subject else "")
    effect = "the pause has ended" if level == "none" else f"paused, {level}"
    words = {"scope": scope.name.lower(), "subject": subject, "level": level}
    return Result(
        {**words, "log_index": index},
        *(["the restored exchange has every batch of the vault"] * agrees),
        f"{what}: {effect} as of log index {index}",
    )
