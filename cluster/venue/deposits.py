"""Deposits that an operator credits, on an exchange without a vault."""

from typing import Final

from quorumbook.client import Client, RejectedError
from quorumbook.cluster.output.failure import DeploymentError
from quorumbook.node.domain.codes import Code

_RACES_MAX: Final = 20


async def credit(client: Client, account: int, amount: int) -> None:
    """Credit under the next deposit number that no other operator takes first."""
    for _ in range(_RACES_MAX):
        cursor = (await client.queries.treasury()).deposit_cursor + 1
        try:
            await client.admin.deposit(account, amount, cursor)
        except RejectedError as error:
            if error.code is not Code.DEPOSIT_ALREADY_CREDITED:
                raise
        else:
            return
    raise DeploymentError(f"other operators took {_RACES_MAX} deposit numbers in a row; try again")
