"""What the vault's inbox has credited to accounts: deposits and returned withdrawals."""

from collections import Counter
from collections.abc import AsyncIterator, Iterable

from quorumbook.cluster.runtime.chain.typed_data import entry_hash
from quorumbook.cluster.runtime.chain.vault_chain import (
    DEPOSITED,
    RETURNED,
    Chain,
    ChainError,
    Entry,
)
from quorumbook.cluster.services.settlement.ledger.history import ENTRIES_AT_ONCE
from quorumbook.cluster.services.settlement.published.batches import (
    ChangedError,
    Show,
    progress_bar,
    show_nothing,
)


class Credits:
    """The sums of the inbox up to an entry."""

    def __init__(self) -> None:
        self.cursor = 0
        self.hash = bytes(32)
        self.by_account: Counter[int] = Counter()
        """In micro-USDC."""

    async def advance(self, chain: Chain, last: int, show: Show = show_nothing) -> None:
        """Add the entries up to `last`. Raises ChainError, and keeps what was read until then."""
        async for entry in self.later(chain, last, show):
            if amount := credit_of(entry):
                self.by_account[entry.account] += amount
            self.cursor, self.hash = entry.index, entry.hash

    async def later(
        self, chain: Chain, last: int, show: Show = show_nothing
    ) -> AsyncIterator[Entry]:
        """Yield the next entries up to `last`, without adding them. Raises ChainError."""
        index, known = self.cursor, self.hash
        while index < last:
            show(progress_bar("reading the inbox", index, last))
            entries = await chain.entries(index + 1, min(last, index + ENTRIES_AT_ONCE))
            if not entries:
                raise ChainError(f"the chain does not show entry {index + 1} of the inbox")
            for entry in entries:
                index += 1
                known = entry_hash(
                    known, index, entry.kind, entry.account, entry.owner, entry.value
                )
                if known != entry.hash:
                    raise ChangedError(f"the inbox has changed before entry {index}. Try again")
                yield entry


def credit_of(entry: Entry) -> int:
    """Return what an entry adds to its account's cash, in micro-USDC."""
    return int.from_bytes(entry.value, "big") if entry.kind in {DEPOSITED, RETURNED} else 0


def credits_of(entries: Iterable[Entry]) -> Counter[int]:
    """Return what entries add to each account's cash, in micro-USDC."""
    sums: Counter[int] = Counter()
    for entry in entries:
        sums[entry.account] += credit_of(entry)
    return +sums
