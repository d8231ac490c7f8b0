"""An account's balances, and the other accounts of its owner."""

from typing import NamedTuple

from quorumbook.client import Client
from quorumbook.client.record_types.owner_records import SubaccountRecord, WithdrawalRecord
from quorumbook.client.record_types.records import AccountRecord, PositionRecord


class Holdings(NamedTuple):
    """Everything that `quorumbook account show` prints about an account."""

    account: AccountRecord
    positions: list[PositionRecord]
    withdrawals: list[WithdrawalRecord]
    family: list[SubaccountRecord]


async def accounts_of_owner(client: Client, account: int) -> list[SubaccountRecord]:
    """Return all accounts of an account's owner, the parent account first.

    The list is empty if the owner has no other account. A subaccount's record names only its parent
    account, so that one is queried for the full list.
    """
    found = await client.queries.subaccounts(account)
    if found and found[0].owner:
        found = await client.queries.subaccounts(found[0].owner)
    return found


def last_transfer(family: list[SubaccountRecord]) -> int:
    """Return the number of an owner's last transfer; 0 before the first."""
    return family[0].last_transfer if family else 0
