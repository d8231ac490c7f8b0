"""Accounts that an operator opens and credits, on an exchange without a vault."""

from nacl.signing import SigningKey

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


async def open_account(client: Client, address: bytes) -> int:
    """Open an account, and return its number. Nobody keeps the key that the command requires."""
    unused = bytes(SigningKey.generate().verify_key)
    return (await client.admin.open_account(address, unused)).result
