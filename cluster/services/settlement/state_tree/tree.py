"""The state with its Merkle tree, built from published chunks and nothing else."""

from collections.abc import Sequence
from typing import Final, NamedTuple, Self

from quorumbook.cluster.services.settlement.state_tree.chunks import is_whole_state
from quorumbook.cluster.services.settlement.state_tree.difference import (
    NUMBER_MAX,
    DataError,
    Difference,
)
from quorumbook.cluster.services.settlement.state_tree.encoding import decode
from quorumbook.cluster.services.settlement.state_tree.leaves import (
    AccountLeaf,
    PoolLeaf,
    account_hash,
    account_leaves,
    pool_leaf,
)
from quorumbook.cluster.services.settlement.state_tree.merkle import MerkleTree, root_from
from quorumbook.cluster.services.settlement.state_tree.state import State

_POOLS_AT: Final = NUMBER_MAX + 1
"""An account's place is its number. A pool's is this plus its number."""
_HEIGHT: Final = _POOLS_AT.bit_length()


class Proof(NamedTuple):
    """A leaf, and the siblings on its way to the root."""

    leaf: AccountLeaf | PoolLeaf
    path: tuple[bytes, ...]

    def is_valid(self, root: bytes) -> bool:
        """Return whether the tree with this root has the leaf."""
        # With siblings of other lengths, a leaf's bytes could pass for an inner node's.
        is_well_formed = all(len(sibling) == 32 for sibling in self.path)
        return is_well_formed and root_from(self.leaf.digest(), self.path) == root


class StateTree:
    """A state and its tree. It takes only chunks, so whoever signs a root has decoded its data."""

    def __init__(self) -> None:
        self._start(State())

    @classmethod
    def of(cls, state: State) -> Self:
        """Return the tree of a saved state. Compare `root` with its batch's before you use it."""
        tree = cls()
        tree._start(state)
        tree._stale_accounts.update(state.accounts)
        tree._stale_pools.update(state.pools)
        return tree

    def _start(self, state: State) -> None:
        self.state = state
        self._tree = MerkleTree(_HEIGHT)
        self._stale_accounts: set[int] = set()
        self._stale_pools: set[int] = set()

    def apply(self, chunks: Sequence[bytes]) -> Difference:
        """Apply the next batch and return its changes, or raise DataError and change nothing.

        A whole state replaces `state`, and may skip batches. Damaged data can be well-formed, so
        compare `root` with the vault's afterwards.
        """
        difference = decode(chunks)
        if difference.is_whole:
            if difference.sequence <= self.state.sequence:
                last = self.state.sequence
                raise DataError(f"batch {difference.sequence}: it does not follow batch {last}")
            state = State()
            state.apply(difference)
            self._start(state)
        else:
            self.state.apply(difference)
        self._stale_accounts.update(
            range(difference.accounts_before + 1, len(self.state.accounts) + 1),
            *difference.amounts.values(),
        )
        self._stale_pools.update(self.state.changed_pools(difference))
        return difference

    def root(self) -> bytes:
        """Return the root. Only what has changed since the last call is hashed again."""
        self._refresh()
        return self._tree.root

    def prove_account(self, account: int) -> list[Proof]:
        """Return a proof for each leaf of an account. Raises KeyError if the state lacks it."""
        self._refresh()
        leaves = account_leaves(self.state, account)
        own, above = MerkleTree.of([leaf.digest() for leaf in leaves]), self._tree.path(account)
        return [Proof(leaf, own.path(place) + above) for place, leaf in enumerate(leaves)]

    def prove_pool(self, number: int) -> Proof:
        """Return the proof of a pool. Raises KeyError if the state lacks it."""
        self._refresh()
        return Proof(pool_leaf(self.state, number), self._tree.path(_POOLS_AT + number))

    def _refresh(self) -> None:
        changed: dict[int, bytes | None] = {
            account: account_hash(self.state, account) for account in self._stale_accounts
        }
        for number in self._stale_pools:
            exists = number in self.state.pools
            changed[_POOLS_AT + number] = pool_leaf(self.state, number).digest() if exists else None
        self._tree.update(changed)
        self._stale_accounts.clear()
        self._stale_pools.clear()


def rebuild(batches: Sequence[Sequence[bytes]], root: bytes) -> StateTree:
    """Return the tree with this root from the chunks of each batch, or raise DataError.

    The batches must reach back to a whole state or to batch 1. Those before the last whole state
    are not decoded, so a whole state repairs any bad data before it.
    """
    first = max((at for at, chunks in enumerate(batches) if is_whole_state(chunks)), default=0)
    tree = StateTree()
    for chunks in batches[first:]:
        tree.apply(chunks)
    if tree.root() != root:
        found = f"the data up to batch {tree.state.sequence} gives root {tree.root().hex()}"
        raise DataError(f"{found} instead of {root.hex()}")
    return tree
