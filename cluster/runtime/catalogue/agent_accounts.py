"""Finds subaccounts and their owners in the history, so that an agent counts as its owner."""

from collections.abc import Sequence
from typing import NamedTuple

from quorumbook.client.history.database import Transaction
from quorumbook.client.history.paging import in_lists


class AgentAccount(NamedTuple):
    """A subaccount."""

    account: int
    owner: int
    address: bytes


def agents_of(transaction: Transaction, owners: Sequence[int]) -> list[AgentAccount]:
    """Return the subaccounts of some owners."""
    return _subaccounts(transaction, "owner", owners)


def agents_among(transaction: Transaction, accounts: Sequence[int]) -> list[AgentAccount]:
    """Return those of some accounts that are subaccounts."""
    return _subaccounts(transaction, "account", accounts)


def _subaccounts(
    transaction: Transaction, column: str, numbers: Sequence[int]
) -> list[AgentAccount]:
    query = "SELECT account, owner, address FROM history_accounts WHERE owner > 0"
    return [
        AgentAccount(account, owner, bytes(address))
        for places, some in in_lists(numbers)
        for account, owner, address in transaction.rows(
            f"{query} AND {column} IN ({places})", tuple(some)
        )
    ]
