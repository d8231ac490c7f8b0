"""Deposits that an operator credits, on an exchange without a vault."""

from quorumbook.client import Client, RejectedError
from quorumbook.node.domain.codes import Code


async def credit(client: Client, account: int, amount: int) -> None:
    """Credit under the next deposit number that no other operator takes first."""
    while True:  # Each repetition means that another deposit has succeeded.
        cursor = (await client.queries.treasury()).deposit_cursor + 1
        try:
            await client.admin.deposit(account, amount, cursor)
        except RejectedError as error:
            if error.code is not Code.DEPOSIT_ALREADY_CREDITED:
                raise
        else:
            return
