"""A vault of version 3 on a development chain, and batches for it without an engine."""

import asyncio
from collections.abc import Awaitable

import msgspec

from quorumbook.cluster.runtime.chain.payload import Payload
from quorumbook.cluster.runtime.chain.web3_chain import Web3Chain
from quorumbook.cluster.services.settlement.ledger.history import take_entries
from quorumbook.cluster.services.settlement.state_tree.root_ledger import RootLedger, SealedBatch
from tests.support.settlement.development_chain import Development


class RootVault(Development):
    """Nets, publishes, signs and settles changes of the ledger, as settlers do."""

    def __init__(self, url: str) -> None:
        """Deploy the vault."""
        super().__init__(url, version=3)
        self.ledger = RootLedger(self.run(lambda chain: chain.terms()))

    def seal(self, *pieces: Payload) -> SealedBatch:
        """Return the next batch, which takes the whole inbox. The chain does not get it."""
        ledger = self.ledger.ledger
        header = msgspec.structs.replace(
            self.next_header(),
            sequence=ledger.sequence + 1,
            log_index=ledger.log_index + 1,
            previous=ledger.last_batch,
        )
        cursor = (header.inbox_cursor, header.inbox_hash)
        self.run(lambda chain: take_entries(chain, ledger, *cursor, self.ledger.apply_entry))
        return self.ledger.seal(header, pieces)

    def send(self, batch: SealedBatch) -> None:
        """Publish a batch's chunks, and settle it. Raises RefusedError."""
        signatures = self.sign(batch.header, batch.payload)

        async def work(chain: Web3Chain) -> None:
            for chunk in batch.chunks:
                await _mined(chain, chain.publish(chunk))
            await _mined(chain, chain.settle(batch.header, batch.payload, signatures))

        self.run(work, sender=0)

    def settle(self, *pieces: Payload) -> SealedBatch:
        """Seal the next batch and send it."""
        batch = self.seal(*pieces)
        self.send(batch)
        return batch


async def _mined(chain: Web3Chain, sending: Awaitable[bytes]) -> None:
    transaction = await sending
    while (has_succeeded := await chain.succeeded(transaction)) is None:
        await asyncio.sleep(0.01)
    assert has_succeeded
