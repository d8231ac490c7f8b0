"""Opens the tables of rewards for a command."""

import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Final

from quorumbook.client import Client, ClientError
from quorumbook.client.history.database import MAINTENANCE_LIMITS, Transaction, open_database
from quorumbook.cluster.cli.commands.options.subjects import typed_address
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.operations.deploy.payer import maker_file
from quorumbook.cluster.operations.machines import roles
from quorumbook.cluster.runtime.catalogue import reward_terms
from quorumbook.cluster.runtime.catalogue.migrations import migrate
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.clients import read
from quorumbook.cluster.runtime.venue.play_money import play_currency
from quorumbook.cluster.services.rewards.calculator import maker_in
from quorumbook.cluster.services.web.users.installation import catalogue_address

OFF: Final = "rewards are off: `rewards pool` and `rewards referrals --on` turn them on"


@contextmanager
def open_tables(data: Path, *, read_only: bool = False) -> Iterator[Transaction]:
    """Yield a transaction. One that may write first creates the tables."""
    with (
        failures_explained(ClientError),
        closing(
            open_database(catalogue_address(data), create=False, limits=MAINTENANCE_LIMITS)
        ) as database,
    ):
        if not read_only:
            migrate(database, until="web_rewards")
        with database.transaction(read_only=read_only) as transaction:
            yield transaction


@contextmanager
def turned_on(data: Path) -> Iterator[Transaction]:
    """Yield a transaction in which the settings exist, and the exchange's maker is excluded."""

    async def inbox(client: Client) -> tuple[bytes, int]:
        vault = await client.vault.state(linearizable=True)
        if vault is None and not await play_currency(client):
            raise DeploymentError("rewards need a vault or play money, and this exchange has none")
        return (vault.address, vault.inbox_cursor) if vault else (b"", 0)

    with failures_explained(ClientError):
        place = read(data, inbox)
    with open_tables(data) as transaction:
        reward_terms.begin(transaction, time.time_ns(), *place)
        if maker := own_maker(data):
            reward_terms.exclude(transaction, maker, time.time_ns())
        yield transaction


def own_maker(data: Path) -> bytes | None:
    """Return the address of the exchange's market maker, if this folder knows one."""
    reported = (data / roles.FILE).exists() and roles.read_roles(data).public("maker-wallet")
    return typed_address(reported) if reported else maker_in(maker_file(data))
