"""`quorumbook history counterparties`: with whom an owner trades."""

from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING

import click

from quorumbook.cluster.cli.commands.history.reading import (
    current_history,
    maker_option,
    maker_wallet,
)
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.history_lag import partial_option
from quorumbook.cluster.cli.commands.options.subjects import account_number
from quorumbook.cluster.cli.commands.reporting.output_options import wide_option
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.cluster.runtime.output.times import at_text

if TYPE_CHECKING:
    from quorumbook.cluster.services.web.users.support.users import Counterparties, User


@click.command("counterparties", short_help="with whom an owner trades")
@click.argument("account")
@click.option("--limit", type=click.IntRange(1, 100_000), default=20, show_default=True)
@maker_option
@wide_option
@partial_option
@data_option
@prints_result
def counterparties(account: str, limit: int, maker: str | None, *, data: Path) -> Result:
    """Show with whom the owner of ACCOUNT has traded the most.

    Subaccounts and agents count as their owners. Two owners are flagged if they have traded at
    least 1,000 shares with each other, and that is most of the volume of each.

    Example: quorumbook history counterparties alice
    """
    from quorumbook.cluster.services.web.users.support.users import counterparties_of

    number, wallet = account_number(data, account), maker_wallet(data, maker)
    with current_history(data) as transaction:
        pairs = counterparties_of(transaction, number, wallet, limit)
    return Result(map(pair_fields, pairs), pairs_table(pairs) if pairs else "no trades")


def user_fields(user: User) -> dict[str, object]:
    """Return a user for --json."""
    return {
        "account": user.account or None,
        "address": f"0x{user.wallet.hex()}",
        "name": user.name or None,
    }


def pair_fields(found: Counterparties) -> dict[str, object]:
    """Return two counterparties for --json."""
    return {
        **found.pair._asdict(),
        "owner": user_fields(found.owner),
        "peer": user_fields(found.peer),
        "volume": found.pair.volume,
        "is_flagged": found.is_flagged,
    }


def pairs_table(pairs: Sequence[Counterparties], title: str = "") -> Table:
    """Return counterparties, with the part of each one's volume that is with the other."""
    columns = ("account", "with", "volume, USDC", "of its", "of theirs", "flagged", "trades")
    rows = [
        (
            *(f"{user.account} {user.name}".strip() for user in (owner, peer)),
            usdc(pair.volume),
            *(f"{percent}%" for percent in pair.percentages),
            *(is_flagged, pair.trades, at_text(pair.stamp_ns)),
        )
        for owner, peer, pair, is_flagged in pairs
    ]
    return Table((*columns, "last trade"), rows, title)
