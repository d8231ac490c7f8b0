"""The end of the simulated inbox, as two providers that agree tell of it."""

from collections.abc import Awaitable, Callable
from typing import Final

from quorumbook.chaos.simulation.chain.blocks import SimulatedChain
from quorumbook.cluster.runtime.chain.vault_chain import Depth, Entry
from quorumbook.cluster.runtime.chain.watched_chain import InboxHash

_BLOCKS_A_SECOND: Final = 1_000
"""Empty blocks included. A simulated second stands for minutes."""


class SimulatedInbox:
    """Implements `Inbox`. Its answers can be late, stale or missing, but never false."""

    opinions: Final = 2

    def __init__(self, chain: SimulatedChain, answer: Callable[[], Awaitable[float]]) -> None:
        """`answer` waits or fails as a provider does, and returns how many seconds it lags."""
        self._chain = chain
        self._answer = answer
        self._seen_in: dict[tuple[int, bytes], int] = {}

    @property
    def place(self) -> tuple[int, bytes]:
        """The chain's ID and the vault's address."""
        return self._chain.terms.chain_id, self._chain.terms.vault

    def forget(self) -> None:
        """Lose what a settler's process has remembered."""
        self._seen_in.clear()

    def block_with(self, index: int, entry_hash: bytes) -> int | None:
        """Return the block in which `deep_entries` has found an entry, if it has."""
        return self._seen_in.get((index, entry_hash))

    async def peek_progress(self) -> tuple[int, int]:
        """Return the vault's last batch and its number of entries."""
        progress = self._chain.progress("latest", await self._answer())
        return progress.sequence, progress.inbox_count

    async def peek_hash(self, index: int) -> bytes:
        """Return the hash of an entry in the newest block."""
        return (await self.hash_at("latest", index)).hash

    async def hash_at(self, depth: Depth, index: int) -> InboxHash:
        """Return the hash of an entry in the newest block of a depth."""
        chain, behind_s = self._chain, await self._answer()
        is_there = index <= chain.progress(depth, behind_s).inbox_count
        found = chain.vault.entries[index - 1].hash if is_there else bytes(32)
        seconds = chain.time_of(depth, behind_s)
        return InboxHash(found, _block_at(seconds), int(seconds))

    async def deep_entries(self, first: int, last: int) -> list[Entry]:
        """Return the entries from the first on whose blocks are `safe`."""
        chain, behind_s = self._chain, await self._answer()
        count = chain.progress("safe", behind_s).inbox_count
        entries = chain.vault.entries[first - 1 : min(last, count)]
        block = _block_at(chain.time_of("safe", behind_s))
        self._seen_in |= {(entry.index, entry.hash): block for entry in entries}
        return entries

    async def unposted_seconds(self) -> int:
        """Return no delay: the simulated sequencer always posts."""
        await self._answer()
        return 0


def _block_at(seconds: float) -> int:
    return int(seconds * _BLOCKS_A_SECOND)
