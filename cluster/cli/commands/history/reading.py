"""Opens the history's database for the commands that share their logic with the operator's page."""

from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import click

from quorumbook.client import ClientError
from quorumbook.client.history.database import Transaction, open_database
from quorumbook.client.history.location import history_address
from quorumbook.client.history.source import require_readable
from quorumbook.cluster.cli.commands.options.history_lag import require_current
from quorumbook.cluster.cli.commands.options.subjects import account_record, typed_address
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained

maker_option = click.option(
    "--maker",
    metavar="ACCOUNT",
    help="The market maker's account or address. Default: the maker of this cluster.",
)


def maker_wallet(data: Path, maker: str | None) -> bytes:
    """Return the address that `--maker` names, or that of the cluster's maker, or nothing."""
    from quorumbook.cluster.operations.machines.markets import known_maker

    if maker is None:
        with failures_explained():
            return known_maker(data)
    return typed_address(maker) or account_record(data, maker).address


@contextmanager
def current_history(data: Path) -> Iterator[Transaction]:
    """Read one state of the database, once it has caught up. A failure ends the program."""
    from quorumbook.client.history.queries import QUERY_LIMITS
    from quorumbook.cluster.operations.deploy.history import open_history

    with failures_explained(ClientError):
        with open_history(data) as history:
            require_current(history, data)
        database = open_database(history_address(data), create=False, limits=QUERY_LIMITS)
        with closing(database), database.transaction(read_only=True) as transaction:
            require_readable(transaction)
            yield transaction
