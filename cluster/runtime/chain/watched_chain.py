"""All that a settler asks of a chain. The real chain and the simulated one both provide it."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple, Protocol

from quorumbook.cluster.runtime.chain.vault_chain import Depth, Entry, RootChain


class InboxHash(NamedTuple):
    """The hash of an entry in one block. It is all zeros if the inbox is shorter."""

    hash: bytes
    block: int
    seconds: int
    """The block's time."""


class Inbox(Protocol):
    """The end of the vault's inbox, which the chain may still change. Calls may raise ChainError.

    The methods that begin with `peek` cost one call, and may believe one provider. Their answers
    only decide whether the others are called, which need two providers if the list compares.
    """

    @property
    def place(self) -> tuple[int, bytes]:
        """The chain's ID and the vault's address."""

    @property
    def opinions(self) -> int:
        """How many companies' providers there are."""

    def block_with(self, index: int, entry_hash: bytes) -> int | None:
        """Return the block in which `deep_entries` has just found an entry, if it has."""

    async def peek_progress(self) -> tuple[int, int]:
        """Return the vault's last batch and its number of entries, in the newest block."""

    async def peek_hash(self, index: int) -> bytes:
        """Return the hash of an entry in the newest block."""

    async def hash_at(self, depth: Depth, index: int) -> InboxHash:
        """Return the hash of an entry in the newest block of a depth."""

    async def deep_entries(self, first: int, last: int) -> list[Entry]:
        """Return the entries from the first on that are deep enough for a fast deposit."""

    async def unposted_seconds(self) -> int:
        """Return how much older the newest block on Ethereum is than the sequencer's newest."""


class Transaction(Protocol):
    """Where a batch is on the chain."""

    @property
    def hash(self) -> str:
        """The transaction's hash."""

    @property
    def block(self) -> int:
        """The number of its block."""


class WatchedChain(RootChain, Protocol):
    """A vault, with what tells a settler that credits and payments are safe."""

    @property
    def inbox(self) -> Inbox:
        """The end of the inbox."""

    @property
    def gas_price(self) -> int:
        """The price of a unit of gas in the newest block, in wei."""

    @property
    def contradicted_providers(self) -> list[str]:
        """The names of those whose answers the others have recently contradicted."""

    async def conditions(self) -> tuple[int | None, str]:
        """Return the sender's wei, if it has one, and why USDC does not let the vault pay."""

    async def confirms_freeze(self) -> bool:
        """Return whether two companies' providers show the vault as frozen in the newest block."""

    async def transactions(self, sequences: Sequence[int]) -> Mapping[int, Transaction]:
        """Return the transactions that have settled some batches."""
