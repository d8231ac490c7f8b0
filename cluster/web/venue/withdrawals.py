"""Withdrawals that have not reached the vault yet."""

import asyncio
from collections.abc import Container, Sequence
from typing import Final

from quorumbook.client import Client
from quorumbook.client.record_types.owner_records import WithdrawalRecord
from quorumbook.cluster.chain.payload import read as read_payload

BATCHES_MAX: Final = 100
"""Batches to look at where nobody can say which of them the vault has taken."""


async def unsettled_withdrawals(
    client: Client, accounts: Sequence[int], holders: Container[int], taken: int
) -> tuple[list[WithdrawalRecord], list[tuple[int, int]]]:
    """Return the requests of `accounts` that no batch has, then each batch and amount on its way.

    `holders` are the owner's numbers at the vault, and `taken` is the vault's last batch.
    """
    last = -1
    while True:  # Until no batch was sealed in between.
        waiting = [one for account in accounts for one in await client.queries.withdrawals(account)]
        state = await client.vault.state(linearizable=True)
        if state is None or state.sequence == last:
            break
        last = state.sequence
    first = taken or max(0, last - BATCHES_MAX)
    found = await asyncio.gather(*(client.vault.batch(one) for one in range(first + 1, last + 1)))
    return waiting, [
        (batch.record.sequence, amount)
        for batch in found
        if batch is not None
        for holder, amount in read_payload(batch.payload).withdrawals
        if holder in holders
    ]
