"""What a settler asks of the chain: one vault, read at a depth that the caller names."""

from collections.abc import Sequence
from typing import Final, Literal, Protocol

import msgspec

from quorumbook.cluster.runtime.chain.vault_versions import (
    FALLBACK_REVISION,
    Contract,
    VaultV3,
    contract_of,
)

Depth = Literal["latest", "safe", "finalized"]

DEPOSITED: Final = 1
KEY_BOUND: Final = 2
EXIT_REQUESTED: Final = 3
RETURNED: Final = 4

ROOT_VERSION: Final = VaultV3.number
"""The first version of the vault that stores a root instead of positions."""


class Entry(msgspec.Struct, frozen=True):
    """One entry of the vault's inbox; `hash` covers it and all before it."""

    index: int
    kind: int
    account: int
    owner: bytes  # 20 bytes
    value: bytes  # 32 bytes: an amount in micro-USDC, big-endian, a key, or zeros
    hash: bytes  # 32 bytes


class Header(msgspec.Struct, frozen=True):
    """The signed fields of a batch besides its payload, as `Vault.settle` takes them."""

    sequence: int
    log_index: int
    inbox_cursor: int
    inbox_hash: bytes
    previous: bytes
    state_digest: bytes
    liabilities_root: bytes


class Batch(msgspec.Struct, frozen=True):
    """A batch that the vault has settled."""

    header: Header
    payload: bytes
    digest: bytes


class SettledPart(msgspec.Struct, frozen=True):
    """A part of a batch that the vault has settled. Its signers say of which batch."""

    batch: bytes
    """The batch's digest."""
    previous: bytes
    """The digest of the part before, or of the batch before."""
    is_last: bool
    payload: bytes


class Progress(msgspec.Struct, frozen=True):
    """The vault's progress at a depth.

    `last_batch` is the digest of batch `sequence`, unless parts of the next one have settled.
    """

    sequence: int
    log_index: int
    inbox_cursor: int
    inbox_count: int
    last_batch: bytes
    frozen: bool
    block: int


class VaultSettings(msgspec.Struct, frozen=True):
    """The vault's identity and signers. Signatures are made for one vault, and counted by it."""

    chain_id: int
    vault: bytes  # 20 bytes
    fee_owner: bytes
    threshold: int
    signers: tuple[bytes, ...]  # ascending
    key_set: int
    version: int = 1
    """Of the contract."""
    revision: int = 0
    """Of that version; 0 for revisions that do not say."""

    @property
    def has_fallback_prices(self) -> bool:
        """Return whether the vault settles open markets at the fallback prices in their leaves."""
        return self.revision >= FALLBACK_REVISION

    @property
    def contract(self) -> Contract:
        """Return what this version can do."""
        return contract_of(self.version)


class ProposedKeys(msgspec.Struct, frozen=True):
    """Signers that a quorum has proposed, and that are neither installed nor vetoed."""

    signers: tuple[bytes, ...]
    ready_at: int
    """From when anybody can install them, in seconds since 1970."""
    digest: bytes
    """What the quorum has signed. No other proposal has the same."""


class ChainError(Exception):
    """The chain did not answer, or not in time. The request may or may not have been executed."""


class UnconfirmedError(ChainError):
    """Two providers must agree on the answer, and they have not."""


class GasTooExpensiveError(ChainError):
    """The chain has answered, and nothing was sent: gas costs more than the sender may offer."""


class RefusedError(Exception):
    """The vault would revert; `name` is its error's, such as BadSequence or NotConserved."""

    def __init__(self, name: str) -> None:
        super().__init__(f"the vault refuses: {name}")
        self.name = name


class Chain(Protocol):
    """One vault on one chain. Every call may raise ChainError."""

    async def terms(self) -> VaultSettings:
        """Return the vault's current signers."""

    async def proposed_keys(self) -> ProposedKeys | None:
        """Return the proposal of signers that waits in the newest block, if there is one."""

    async def progress(self, depth: Depth) -> Progress:
        """Return the vault's progress."""

    async def entries(self, first: int, last: int) -> list[Entry]:
        """Return inbox entries by index, from the first on. There may be more than are returned.

        Nothing is returned if the first one does not exist.
        """

    async def batches(self, first: int, last: int) -> list[Batch]:
        """Return settled batches from the chain's history, in the same way as entries."""

    async def part_numbers(self, sequence: int) -> range:
        """Return the numbers of the parts that have settled for a batch; usually there are none."""

    async def parts(self, first: int, last: int) -> list[SettledPart]:
        """Return settled parts by number, in the same way as entries."""

    async def balances(
        self, asset: int, first: int, last: int, block: int | None = None
    ) -> list[int]:
        """Return the balances of accounts `first` to `last`: micro-USDC for asset 0, else net lots.

        They are current, or those at a block.
        """

    async def settle(self, header: Header, payload: bytes, signatures: bytes) -> bytes:
        """Try a batch on the latest state, then send it; return the transaction's hash.

        If it is sent again while it is pending, it replaces the earlier transaction at a higher
        fee. Raises RefusedError if the vault would revert.
        """

    async def succeeded(self, transaction: bytes) -> bool | None:
        """Return whether a transaction of `settle` has succeeded.

        While it is in no block, return None, and send it again from time to time.
        """


class RootChain(Chain, Protocol):
    """A vault of version 3, whose batches publish their changes in chunks."""

    async def chunks(self, hashes: Sequence[bytes]) -> list[bytes]:
        """Return the published chunks with these hashes."""

    async def missing_chunks(self, hashes: Sequence[bytes]) -> list[bytes]:
        """Return those of the hashes whose chunks are not published in the newest block."""

    async def publish(self, chunk: bytes) -> bytes:
        """Send a chunk, as `settle` sends a batch; `succeeded` takes the returned hash too."""

    async def verify(self, root: bytes, leaf: bytes, path: Sequence[bytes]) -> bool | None:
        """Return whether the vault accepts the proof of a leaf; None if it has another root."""
