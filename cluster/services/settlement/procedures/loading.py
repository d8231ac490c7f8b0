"""Proves accounts and pools to a frozen vault of version 3, which stores only their root."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import cached_property
from pathlib import Path
from typing import Final

from quorumbook.cluster.runtime.chain.vault_chain import RefusedError
from quorumbook.cluster.runtime.chain.vault_reader import VaultReader
from quorumbook.cluster.runtime.chain.vault_wallet import VaultWallet
from quorumbook.cluster.services.settlement.procedures.saved_proofs import (
    AccountProofs,
    proofs_in,
    read_proofs,
    save_proofs,
)
from quorumbook.cluster.services.settlement.published.batches import (
    Show,
    progress_bar,
    show_nothing,
)
from quorumbook.cluster.services.settlement.published.rebuilding import Rebuilt, rebuilt
from quorumbook.cluster.services.settlement.state_tree.leaves import AccountLeaf, PoolLeaf
from quorumbook.cluster.services.settlement.state_tree.state import State
from quorumbook.cluster.services.settlement.state_tree.tree import StateTree

_Proof = tuple[AccountLeaf | PoolLeaf, tuple[bytes, ...]]


def last_tree(vault: VaultReader, show: Show = show_nothing, first_block: int = 0) -> Rebuilt:
    """Return the tree after the vault's last batch. Raises ChainError, DataError."""
    return vault.read_history(lambda chain: rebuilt(chain, show=show), first_block)


class Loader:
    """Loads what the vault lacks, so an interrupted command can be repeated.

    The tree is rebuilt once, when it is first needed. Everything here may raise ChainError,
    DataError, RefusedError and InsufficientGasFundsError.
    """

    def __init__(
        self,
        own: VaultWallet,
        show: Show = show_nothing,
        first_block: int = 0,
        *,
        folder: Path | None = None,
        note: Callable[[str], None] = show_nothing,
        tree: StateTree | None = None,
    ) -> None:
        """Send proofs with `own`, which pays the gas.

        Owners' proofs are kept in `folder`, and `note` gets what the user should know about that.
        `tree` is that of the vault's root, if the caller has it.
        """
        self._folder, self.note = folder, note
        self._proofs: Final[dict[int, AccountProofs]] = {}
        self._own: Final = own
        self._show: Final = show
        self._first_block: Final = first_block
        self._given: Final = tree

    @cached_property
    def _tree(self) -> StateTree:
        if self._own.call("frozenAt") == 0:  # Until then, the root can change.
            raise RefusedError("NotFrozen")
        return self._given or last_tree(self._own, self._show, self._first_block).tree

    @property
    def state(self) -> State:
        """Return the state of the last batch. It does not show what was paid since the freeze."""
        return self._tree.state

    def proofs(self, account: int) -> AccountProofs:
        """Return an account's proofs. Once they are saved, that needs no events of the chain."""
        if account not in self._proofs:
            self._proofs[account] = self._find_proofs(account)
        return self._proofs[account]

    def _find_proofs(self, account: int) -> AccountProofs:
        if self._folder is None:
            return proofs_in(self._tree, account)
        file = self._folder / f"proofs-{self._own.vault[:10].lower()}-{account}.json"
        root = self._own.call("root")
        if (saved := read_proofs(file, root)) and saved.account == account:
            return saved
        if file.exists():
            self.note(f"{file} is damaged, or for another vault: the chain's events are read")
        found = proofs_in(self._tree, account)
        try:
            save_proofs(file, found, root)
        except OSError as error:
            self.note(f"the proofs are not saved ({error}): name a folder with --proofs")
        else:
            if found.markets:
                self.note(f"keep {file}: with it, `redeem` and `escape` need no old events")
        return found

    def load_cash(self, account: int) -> None:
        """Load an account's first leaf, which has its cash."""
        if not self._own.call("isCashLoaded", account):
            self.load_account(account, leaves=1)

    def load_account(self, account: int, leaves: int | None = None) -> None:
        """Load an account's leaves, by default all. One that is newer than the root has none."""
        if account in self.state.accounts:
            self.load_leaves(account, self._tree.prove_account(account)[:leaves])

    def load_leaves(self, account: int, proofs: Sequence[_Proof]) -> None:
        """Load those leaves of an account that the vault lacks."""
        for done, (leaf, path) in enumerate(proofs):
            self._show(progress_bar(f"proving account {account}, leaf", done + 1, len(proofs)))
            if not self._own.call("isLoaded", leaf.digest()):
                self._own.transact("loadAccount", *leaf, path)

    def is_loaded(self, market: int) -> bool:
        """Return whether the vault has a market's pool."""
        return bool(self._own.call("markets", market)[0])

    def load_pools(self, markets: Iterable[int], known: Mapping[int, _Proof] | None = None) -> None:
        """Load the pools of markets. Those that the last batch does not have are left out.

        The tree is rebuilt only if `known` lacks the proof of a pool that is not loaded.
        """
        for market in markets:
            if known and market in known:
                self.load_pool(market, known[market])
            elif not self.is_loaded(market) and market in self.state.pool_of:
                self._load_pool(market, self._tree.prove_pool(self.state.pool_of[market]))

    def load_pool(self, market: int, proof: _Proof) -> None:
        """Load a market's pool with its proof, unless the vault has it."""
        if not self.is_loaded(market):
            self._load_pool(market, proof)

    def _load_pool(self, market: int, proof: _Proof) -> None:
        self._show(f"proving market {market}")
        self._own.transact("loadPool", *proof[0], proof[1])
