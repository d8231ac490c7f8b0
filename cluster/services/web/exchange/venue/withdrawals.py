"""Withdrawals that have not reached the vault yet."""

import asyncio
from collections.abc import Collection, Sequence
from typing import Final

from quorumbook.client import Client
from quorumbook.client.pipelining import each
from quorumbook.client.record_types.owner_records import WithdrawalRecord
from quorumbook.cluster.runtime.chain.payload import read as read_payload

BATCHES_MAX: Final = 100
"""Batches to look at where nobody can say which of them the vault has taken."""

Unsettled = tuple[list[WithdrawalRecord], list[tuple[int, int]]]
"""The requests that no batch has, then each batch and amount on its way."""


class UnsettledWithdrawals:
    """Reads once what never changes in a log: sealed batches, and owners' numbers at the vault."""

    def __init__(self, client: Client, sequence: int = -1) -> None:
        """Ask with a client that may read everything. `sequence` is the last batch that it saw."""
        self._client: Final = client
        self._holders: dict[int, int] = {}
        self._batches: dict[int, dict[int, list[int]]] = {}
        """By batch and by owner's number, the amounts."""
        self._sequence = sequence

    async def holder_of(self, account: int) -> int:
        """Return an account's number at the vault, 0 if it has none. Raises ClientError."""
        if account not in self._holders and (found := await self._client.vault.account(account)):
            self._holders[account] = found.number
        return self._holders.get(account, 0)

    async def of_owner(
        self, accounts: Sequence[int], holders: Collection[int], taken: int
    ) -> Unsettled:
        """Return the withdrawals of an owner's accounts. Raises ClientError.

        `holders` are the owner's numbers at the vault, and `taken` is the vault's last batch.
        """
        queries, last = self._client.queries, self._sequence
        while True:  # Until no batch was sealed in between.
            waiting = [one for own in await each(queries.withdrawals, accounts) for one in own]
            state = await self._client.vault.state(linearizable=True)
            if state is None:
                return waiting, []
            if state.sequence == last:
                break
            last = self._sequence = state.sequence
        first = max((taken or last - BATCHES_MAX) + 1, state.oldest)
        return waiting, [
            (sequence, amount)
            for sequence, amounts in (await self._read(range(first, last + 1))).items()
            for holder in holders
            for amount in amounts.get(holder, ())
        ]

    async def _read(self, sequences: range) -> dict[int, dict[int, list[int]]]:
        """Return those of some batches that the exchange still has, and forget all others."""
        known = {one: self._batches[one] for one in sequences if one in self._batches}
        if missing := [one for one in sequences if one not in known]:
            found = await asyncio.gather(*map(self._client.vault.batch, missing))
            for batch in filter(None, found):
                amounts = known[batch.record.sequence] = {}
                for holder, amount in read_payload(batch.payload).withdrawals:
                    amounts.setdefault(holder, []).append(amount)
        self._batches = known = dict(sorted(known.items()))
        return known
