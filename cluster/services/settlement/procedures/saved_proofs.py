"""An owner's proofs in a file. A frozen vault's root never changes, so they stay valid."""

from contextlib import suppress
from pathlib import Path
from typing import Any

import msgspec

from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.services.settlement.ledger.vault_balances import CASH
from quorumbook.cluster.services.settlement.state_tree.leaves import AccountLeaf, PoolLeaf
from quorumbook.cluster.services.settlement.state_tree.tree import StateTree
from quorumbook.node.wallet.keccak import keccak


class AccountProofs(msgspec.Struct, frozen=True):
    """All that the vault needs to pay one account: its leaves, and the pools of its positions."""

    account: int
    markets: list[int]
    """In which it has positions, ascending."""
    leaves: list[tuple[AccountLeaf, tuple[bytes, ...]]]
    pools: list[tuple[PoolLeaf, tuple[bytes, ...]]]


class _Saved(msgspec.Struct):
    proofs: AccountProofs
    digest: bytes
    """Of the root and the proofs. It shows a damaged file, and that of another vault."""


def proofs_in(tree: StateTree, account: int) -> AccountProofs:
    """Return an account's proofs. One that is newer than the tree has none."""
    state = tree.state
    if account not in state.accounts:
        return AccountProofs(account, [], [], [])
    markets = sorted(state.accounts[account].keys() - {CASH})
    leaves: list[Any] = tree.prove_account(account)
    pools: list[Any] = [tree.prove_pool(one) for one in sorted({state.pool_of[m] for m in markets})]
    return AccountProofs(account, markets, leaves, pools)


def read_proofs(file: Path, root: bytes) -> AccountProofs | None:
    """Return the proofs in a file; None if it is missing, damaged, or for another root."""
    with suppress(OSError, msgspec.DecodeError):
        saved = msgspec.json.decode(file.read_bytes(), type=_Saved)
        if saved.digest == _digest(saved.proofs, root):
            return saved.proofs
    return None


def save_proofs(file: Path, proofs: AccountProofs, root: bytes) -> None:
    """Write the file. Raises OSError."""
    file.parent.mkdir(parents=True, exist_ok=True)
    replace(file, msgspec.json.encode(_Saved(proofs, _digest(proofs, root))))


def _digest(proofs: AccountProofs, root: bytes) -> bytes:
    return keccak(root + msgspec.json.encode(proofs))
