"""The simulated chain: transactions become blocks, which become final or are reorganised away."""

import math
from collections.abc import Callable
from dataclasses import dataclass, field
from random import Random

from quorumbook.chaos.simulation.chain.root_vault import new_vault
from quorumbook.chaos.simulation.chain.vault import SimulatedVault
from quorumbook.cluster.runtime.chain.vault_chain import (
    Depth,
    Progress,
    RefusedError,
    VaultSettings,
)

Change = Callable[[SimulatedVault], None]


@dataclass(slots=True)
class Transaction:
    """A transaction to the vault, with its time in seconds. It has no effect if it is rejected."""

    change: Change
    due: float
    refusal: str = ""


@dataclass(slots=True)
class _Block:
    time: float
    transaction: Transaction
    progress: Progress


@dataclass(slots=True)
class SimulatedChain:
    """One chain with one vault. Each block has one transaction, and depths are ages in seconds."""

    terms: VaultSettings
    random: Random
    now: Callable[[], float]
    safe_s: float = 1.0
    final_s: float = 3.0
    vault: SimulatedVault = field(init=False)
    senders: dict[int, object] = field(default_factory=dict)
    """The first sender of each batch."""
    _final_until: float = math.inf
    _blocks: list[_Block] = field(default_factory=list)
    _pool: list[Transaction] = field(default_factory=list)

    def __post_init__(self) -> None:
        """Deploy the vault."""
        self.vault = new_vault(self.terms)

    def send(self, change: Change, after_s: float = 0.0) -> Transaction:
        """Have something happen to the vault in the first block after a while."""
        transaction = Transaction(change, self.now() + after_s)
        self._pool.append(transaction)
        return transaction

    def drop(self, transaction: Transaction) -> None:
        """Delete a transaction that is in no block."""
        if transaction in self._pool:
            self._pool.remove(transaction)

    def is_pending(self, transaction: Transaction) -> bool:
        """Return whether a transaction is waiting for a block."""
        self.advance()
        return transaction in self._pool

    @property
    def has_pending(self) -> bool:
        """Whether any transaction waits for a block."""
        self.advance()
        return bool(self._pool)

    def advance(self) -> None:
        """Create the blocks that are due."""
        due = sorted((one for one in self._pool if one.due <= self.now()), key=lambda one: one.due)
        for transaction in due:
            self._pool.remove(transaction)
            self._mine(transaction)

    def _mine(self, transaction: Transaction) -> None:
        transaction.refusal = ""
        try:
            transaction.change(self.vault)
        except RefusedError as error:
            transaction.refusal = error.name
        self._blocks.append(_Block(transaction.due, transaction, self._progress()))

    def _progress(self) -> Progress:
        ledger = self.vault.ledger
        return Progress(
            sequence=ledger.sequence,
            log_index=ledger.log_index,
            inbox_cursor=ledger.inbox_cursor,
            inbox_count=ledger.inbox_count,
            last_batch=ledger.last_batch,
            frozen=self.vault.is_frozen,
            block=len(self._blocks) + 1,
        )

    def progress(self, depth: Depth, behind_s: float = 0.0) -> Progress:
        """Return the vault's progress at a depth, as a node knows it that is behind."""
        self.advance()
        latest = self.time_of(depth, behind_s)
        for block in reversed(self._blocks):
            if block.time <= latest:
                return block.progress
        return Progress(0, 0, 0, 0, bytes(32), frozen=False, block=0)

    def time_of(self, depth: Depth, behind_s: float = 0.0) -> float:
        """Return the time of the newest block of a depth, for a node that is behind."""
        ages = {"latest": 0.0, "safe": self.safe_s, "finalized": self.final_s}
        time = self.now() - ages[depth] - behind_s
        return min(time, self._final_until) if depth == "finalized" else time

    def stall_finality(self) -> None:
        """Let no further block become final."""
        self._final_until = self.time_of("finalized")

    def reorganise(self, lost: float = 0.3, depth: Depth = "finalized") -> int:
        """Remove all blocks that lack a depth, and return their number.

        Their transactions return in another order; each may be lost with a given probability.
        """
        self.advance()
        final = self.time_of(depth)
        kept = [block for block in self._blocks if block.time <= final]
        orphans = [block.transaction for block in self._blocks[len(kept) :]]
        if not orphans:
            return 0
        self.vault = new_vault(self.terms)
        self._blocks = []
        for block in kept:
            self._mine(block.transaction)
        self.random.shuffle(orphans)
        for number, transaction in enumerate(orphans):
            if self.random.random() >= lost:
                transaction.due = self.now() + 0.01 * number
                self._pool.append(transaction)
        return len(orphans)
