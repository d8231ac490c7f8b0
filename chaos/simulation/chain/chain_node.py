"""One settler's chain node, whose answers can be late, stale, missing or false."""

import asyncio
from collections.abc import Callable, Sequence
from random import Random

import msgspec

from quorumbook.chaos.simulation.chain.blocks import Change, SimulatedChain, Transaction
from quorumbook.chaos.simulation.chain.inbox import SimulatedInbox
from quorumbook.chaos.simulation.chain.root_vault import SimulatedRootVault
from quorumbook.chaos.simulation.chain.vault import SimulatedVault
from quorumbook.cluster.runtime.chain.lookups.batch_transactions import BatchTransaction
from quorumbook.cluster.runtime.chain.typed_data import entry_hash
from quorumbook.cluster.runtime.chain.vault_chain import (
    DEPOSITED,
    Batch,
    ChainError,
    Depth,
    Entry,
    Header,
    Progress,
    RefusedError,
    SettledPart,
    VaultSettings,
)
from quorumbook.cluster.services.settlement.state_tree.merkle import root_from
from quorumbook.node.wallet.keccak import keccak

_GAS_PRICE = 10**7
_SENDERS_WEI = 10**18


class ChainNodeFaults(msgspec.Struct):
    """The active faults of a chain node; none by default."""

    delay_s: float = 0.05
    silent: float = 0.0
    """How often it does not answer in time."""
    behind_s: float = 0.0
    lies: bool = False
    """Whether amounts are larger than they are."""
    drops_and_lies: bool = False
    """Whether it drops a batch, and reports that the vault has settled it."""
    dropped: float = 0.0
    """How often a transaction was lost."""
    stuck_s: float = 0.0
    """How much longer than others a transaction waits, until it is replaced."""
    noticed: set[str] = msgspec.field(default_factory=set)
    """The kinds of faults that have affected its settler so far."""


def _ignore_effect(_kind: str) -> None:
    """Ignore that a fault took effect."""


class SimulatedChainNode:
    """Implements `WatchedChain` for one settler."""

    def __init__(
        self, chain: SimulatedChain, random: Random, count: Callable[[str], None] = _ignore_effect
    ) -> None:
        """Answer about `chain`.

        Pass each kind of fault that takes effect to `count`, once per phase.
        """
        self.weather = ChainNodeFaults()
        self.inbox = SimulatedInbox(chain, self._lag)
        self.gas_price = _GAS_PRICE
        self.sent = 0
        self.batches_read = 0
        self._chain = chain
        self._random = random
        self._count = count
        self._pending: Transaction | None = None
        self._untrue: tuple[int, bytes] | None = None
        """Sequence and digest of a batch that was dropped."""

    def _note_effect(self, kind: str) -> None:
        if kind not in self.weather.noticed:
            self.weather.noticed.add(kind)
            self._count(kind)

    async def _answer(self) -> None:
        await asyncio.sleep(self.weather.delay_s * self._random.random())
        if self._random.random() < self.weather.silent:
            self._note_effect("chain-silent")
            await asyncio.sleep(1.0)
            raise ChainError("the simulated chain node did not answer")
        self._chain.advance()

    async def _lag(self) -> float:
        await self._answer()
        return self.weather.behind_s

    @property
    def contradicted_providers(self) -> list[str]:
        """Return this provider's name while it lies."""
        return ["the simulated provider"] if self.weather.lies else []

    async def conditions(self) -> tuple[int | None, str]:
        """Return that the sender has gas, and that USDC lets the vault pay."""
        await self._answer()
        return _SENDERS_WEI, ""

    async def confirms_freeze(self) -> bool:
        """Return whether the vault is frozen."""
        return self._chain.progress("latest", await self._lag()).frozen

    async def transactions(self, sequences: Sequence[int]) -> dict[int, BatchTransaction]:
        """Return the transactions of some batches. A batch's digest stands for their hash."""
        await self._answer()
        return {
            header.sequence: BatchTransaction(batch.digest.hex(), 0, header.log_index)
            for batch in self._chain.vault.batches
            if (header := batch.header).sequence in sequences
        }

    async def terms(self) -> VaultSettings:
        """Return the vault's current signers."""
        await self._answer()
        return self._chain.vault.terms

    async def proposed_keys(self) -> None:
        """Return no proposal: the simulated vault keeps its signers."""

    async def progress(self, depth: Depth) -> Progress:
        """Return the vault's progress."""
        await self._answer()
        known = self._chain.progress(depth, self.weather.behind_s)
        if self.weather.behind_s and known != self._chain.progress(depth):
            self._note_effect("chain-behind")
        if self.weather.drops_and_lies and self._untrue and known.sequence < self._untrue[0]:
            self._note_effect("chain-receipt")
            sequence, digest = self._untrue
            return msgspec.structs.replace(known, sequence=sequence, last_batch=digest)
        return known

    async def entries(self, first: int, last: int) -> list[Entry]:
        """Return entries of the inbox by index."""
        await self._answer()
        count = self._chain.progress("latest", self.weather.behind_s).inbox_count
        reported = entries = self._chain.vault.entries[: min(last, count)]
        if self.weather.lies:
            reported = _inflated(entries)
        if reported[first - 1 :] != entries[first - 1 :]:
            self._note_effect("chain-lie")
        return reported[first - 1 :]

    async def batches(self, first: int, last: int) -> list[Batch]:
        """Return settled batches by sequence."""
        await self._answer()
        batches = self._chain.vault.batches[first - 1 : last]
        self.batches_read += len(batches)
        return batches

    async def part_numbers(self, sequence: int) -> range:
        """Return no numbers: the simulated vault settles batches whole."""
        del sequence
        return range(0)

    async def parts(self, first: int, last: int) -> list[SettledPart]:
        """Return no parts."""
        del first, last
        return []

    async def balances(
        self, book: int, first: int, last: int, block: int | None = None
    ) -> list[int]:
        """Return the current balances of accounts, whatever the block: it stores no others."""
        del block
        await self._answer()
        books = self._chain.vault.ledger.balances
        return [books.get(book, account) for account in range(first, last + 1)]

    async def settle(self, header: Header, payload: bytes, signatures: bytes) -> bytes:
        """Try a batch, then send it; one that waits is replaced."""
        await self._answer()
        if self._chain.vault.is_frozen:
            raise RefusedError("Frozen")
        digest = self._chain.vault.check(header, payload, signatures)
        if self._chain.senders.setdefault(header.sequence, self) is not self:
            self._note_effect("settler-rivals")
        if self.weather.drops_and_lies:
            self._untrue = header.sequence, digest
            return digest
        self.sent += 1
        self._send(lambda vault: vault.settle(header, payload, signatures), lost="chain-drop")
        return digest

    async def publish(self, chunk: bytes) -> bytes:
        """Send a chunk; a transaction that waits is replaced."""
        await self._answer()
        self._send(lambda vault: _with_root(vault).publish(chunk), lost="chunk-lost")
        return keccak(chunk)

    async def chunks(self, hashes: Sequence[bytes]) -> list[bytes]:
        """Return published chunks."""
        if await self.missing_chunks(hashes):
            raise ChainError("the simulated chain does not show a chunk")
        return [_with_root(self._chain.vault).published[one] for one in hashes]

    async def missing_chunks(self, hashes: Sequence[bytes]) -> list[bytes]:
        """Return the hashes of chunks that are not published."""
        await self._answer()
        return [one for one in hashes if one not in _with_root(self._chain.vault).published]

    async def verify(self, root: bytes, leaf: bytes, path: Sequence[bytes]) -> bool | None:
        """Return whether the vault accepts the proof of a leaf; None if it has another root."""
        await self._answer()
        return root_from(leaf, path) == root if _with_root(self._chain.vault).root == root else None

    def _send(self, change: Change, lost: str) -> None:
        """Send a transaction; count the fault `lost` if it is dropped."""
        after_s = 0.25 * self._random.random() + self.weather.stuck_s
        if self.weather.stuck_s:
            self._note_effect("chain-stuck")
        if self._pending is not None and self._chain.is_pending(self._pending):
            self._chain.drop(self._pending)
            after_s = 0.0
        self._pending = self._chain.send(change, after_s)
        if self._random.random() < self.weather.dropped:
            self._note_effect(lost)
            self._chain.drop(self._pending)
            self._pending = None

    async def succeeded(self, transaction: bytes) -> bool | None:
        """Return whether the last transaction has succeeded: settlers ask about no other."""
        del transaction
        await self._answer()
        if self._pending is None or self._chain.is_pending(self._pending):
            return None
        return not self._pending.refusal


def _with_root(vault: SimulatedVault) -> SimulatedRootVault:
    assert isinstance(vault, SimulatedRootVault), "only version 3 has chunks"
    return vault


def _inflated(entries: list[Entry]) -> list[Entry]:
    """Return another history, which is sound in itself."""
    inflated, last = [], bytes(32)
    for entry in entries:
        value = entry.value
        if entry.kind == DEPOSITED:
            value = (int.from_bytes(value, "big") * 2).to_bytes(32, "big")
        last = entry_hash(last, entry.index, entry.kind, entry.account, entry.owner, value)
        inflated.append(msgspec.structs.replace(entry, value=value, hash=last))
    return inflated
