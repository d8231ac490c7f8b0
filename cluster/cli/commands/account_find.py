"""`quorumbook account find`: who is behind a name, a wallet, a number or a transaction."""

from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING

import click

from quorumbook.client.history.database import Transaction
from quorumbook.cluster.cli.commands.account_show import chain_of
from quorumbook.cluster.cli.commands.history.counterparties import user_fields
from quorumbook.cluster.cli.commands.history.reading import current_history
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.history_lag import partial_option
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.cli.commands.settlement.vault_options import rpc_option
from quorumbook.cluster.cli.commands.venue_access import read

if TYPE_CHECKING:
    from quorumbook.cluster.services.web.users.support.search import Match, Search


@click.command("find", short_help="find a user by name, wallet, order or transaction")
@click.argument("text")
@rpc_option
@partial_option
@data_option
@prints_result
def find(text: str, *, rpc: str | None, data: Path) -> Result:
    """List the users whom TEXT may mean. Exit with 1 if there is none.

    TEXT is a name on the leaderboard or its beginning, a wallet's address, the number of an account
    or of an order, or a transaction's hash. For a transaction, it says what became of the money.
    `account show` then has all money of a user, and `history trace` the story of an order.

    Example: quorumbook account find alice
    """
    from quorumbook.cluster.services.web.exchange.venue.chain import ChainError
    from quorumbook.cluster.services.web.users.support.search import find_users

    chain = chain_of(data, rpc)
    with current_history(data) as transaction, failures_explained(ChainError):

        async def in_history(work: Callable[[Transaction], Search]) -> Search:
            return work(transaction)

        matches, notes = read(data, lambda client: find_users(text, in_history, client, chain))
    fields = [
        {"by": by, **user_fields(user), "order_id": order_id or None, "detail": detail or None}
        for by, user, order_id, detail in matches
    ]
    lines = [*map(_line, matches), *notes] or ["nobody was found"]
    return Result({"matches": fields, "notes": notes}, *lines, failed=not matches)


def _line(match: Match) -> str:
    """Return text and not a row, as a table would shorten the address."""
    user = match.user
    account = f"account {user.account}" if user.account else "no account yet"
    name = f", named {user.name!r}" if user.name else ""
    why = match.detail or (f"placed order {match.order_id}" if match.order_id else f"by {match.by}")
    return f"0x{user.wallet.hex()}, {account}{name}: {why}"
