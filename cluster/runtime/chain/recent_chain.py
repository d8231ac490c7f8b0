"""A chain that is asked once for what several duties of a settler want to know."""

import asyncio
from collections import defaultdict
from collections.abc import Awaitable, Callable, Sequence
from typing import Any, Final, cast

from quorumbook.cluster.runtime.chain.vault_chain import (
    Batch,
    Chain,
    Depth,
    Entry,
    Header,
    Progress,
    ProposedKeys,
    RootChain,
    SettledPart,
    VaultSettings,
)


class RecentChain:
    """Implements `RootChain` with a cache of another one's answers.

    Providers count requests, and most requests of a settler were the same ones three times.
    """

    def __init__(self, chain: Chain) -> None:
        """Cache the answers of `chain`, which is a `RootChain` if its vault has version 3."""
        self._chain: Final = cast("RootChain", chain)
        self._known: dict[str, Any] = {}
        self._asking: Final = defaultdict[str, asyncio.Lock](asyncio.Lock)

    def clear(self) -> None:
        """Clear the cache."""
        self._known = {}

    async def _recent[T](self, what: str, ask: Callable[[], Awaitable[T]]) -> T:
        async with self._asking[what]:
            known = self._known  # Answers that were cleared meanwhile must not return.
            if what not in known:
                known[what] = await ask()
            found: T = known[what]
            return found

    async def terms(self) -> VaultSettings:
        """Return the vault's signers."""
        return await self._recent("terms", self._chain.terms)

    async def proposed_keys(self) -> ProposedKeys | None:
        """Return the proposal of signers that waits, as `Chain` does."""
        return await self._chain.proposed_keys()

    async def progress(self, depth: Depth) -> Progress:
        """Return the vault's progress."""
        return await self._recent(depth, lambda: self._chain.progress(depth))

    async def entries(self, first: int, last: int) -> list[Entry]:
        """Return entries of the inbox, as `Chain` does."""
        return await self._chain.entries(first, last)

    async def batches(self, first: int, last: int) -> list[Batch]:
        """Return settled batches, as `Chain` does."""
        return await self._chain.batches(first, last)

    async def part_numbers(self, sequence: int) -> range:
        """Return the numbers of a batch's parts, as `Chain` does."""
        return await self._chain.part_numbers(sequence)

    async def parts(self, first: int, last: int) -> list[SettledPart]:
        """Return settled parts, as `Chain` does."""
        return await self._chain.parts(first, last)

    async def balances(
        self, asset: int, first: int, last: int, block: int | None = None
    ) -> list[int]:
        """Return the balances of accounts, as `Chain` does."""
        return await self._chain.balances(asset, first, last, block)

    async def settle(self, header: Header, payload: bytes, signatures: bytes) -> bytes:
        """Send a batch, as `Chain` does."""
        try:
            return await self._chain.settle(header, payload, signatures)
        finally:
            self.clear()

    async def succeeded(self, transaction: bytes) -> bool | None:
        """Return whether a transaction has succeeded, as `Chain` does."""
        outcome = await self._chain.succeeded(transaction)
        if outcome is not None:
            self.clear()  # The cache may be from before its block.
        return outcome

    async def chunks(self, hashes: Sequence[bytes]) -> list[bytes]:
        """Return published chunks, as `RootChain` does."""
        return await self._chain.chunks(hashes)

    async def missing_chunks(self, hashes: Sequence[bytes]) -> list[bytes]:
        """Return the hashes of chunks that are not published, as `RootChain` does."""
        return await self._chain.missing_chunks(hashes)

    async def publish(self, chunk: bytes) -> bytes:
        """Send a chunk, as `RootChain` does."""
        return await self._chain.publish(chunk)

    async def verify(self, root: bytes, leaf: bytes, path: Sequence[bytes]) -> bool | None:
        """Have the vault verify a proof, as `RootChain` does."""
        return await self._chain.verify(root, leaf, path)
