"""The proofs of all accounts of a frozen vault, as static files for the page `way-out.html`.

    way-out.html, index.html       the page, and a link to it that names the vault
    proofs/VAULT-200.json          accounts 200 to 299, with the pools of their positions
    proofs/VAULT-account-217.json  an account that is too large to share a file
    proofs/VAULT-state.bin         the last state, so that another run needs no old events

VAULT is the start of the vault's address. The vault checks each proof, so nobody has to trust the
files. cluster/web/page/way-out/proofs.ts reads them.

They are data and not scripts, so that a stranger's files run no code beside the wallet.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any, Final, NamedTuple

import msgspec

from quorumbook.cluster.runtime.chain.vault_chain import ChainError, RefusedError
from quorumbook.cluster.runtime.chain.vault_reader import VaultReader
from quorumbook.cluster.runtime.chain.withdrawal_queue import Queued
from quorumbook.cluster.services.settlement.ledger.vault_balances import CASH
from quorumbook.cluster.services.settlement.procedures.loading import last_tree
from quorumbook.cluster.services.settlement.published.batches import Show, progress_bar
from quorumbook.cluster.services.settlement.state_tree.difference import DataError
from quorumbook.cluster.services.settlement.state_tree.leaves import pool_leaf
from quorumbook.cluster.services.settlement.state_tree.state import State
from quorumbook.cluster.services.settlement.state_tree.tree import StateTree

FOLDER: Final = "proofs"
PAGE: Final = "way-out.html"
FORMAT: Final = 1
ACCOUNTS_A_FILE: Final = 100
"""Free hosts take about 20,000 files."""
POOLS_A_FILE: Final = 600
"""In a shared file. That keeps it at about a megabyte, for phones."""


class _Leaf(msgspec.Struct):
    content: str
    path: list[str]


class _Account(msgspec.Struct):
    leaves: list[_Leaf]
    withdrawals: list[int]
    """The numbers of those that were unpaid. A frozen vault queues no more."""


class _Pool(msgspec.Struct):
    locked: str
    """Micro-USDC, as text: JavaScript's numbers have only 53 bits."""
    resolve_by: int
    markets: Sequence[int]
    prices: Sequence[int]
    path: list[str]


class _File(msgspec.Struct):
    format: int
    chain_id: int
    vault: str
    root: str
    accounts: dict[int, _Account]
    pools: list[_Pool]
    larger: list[int]
    """The accounts of this range that have a file of their own."""


class Written(NamedTuple):
    """What a folder has now."""

    accounts: int
    files: int
    unchanged: int
    """The files that an earlier run had written."""
    size: int
    """Bytes."""


def frozen_tree(vault: VaultReader, folder: Path, show: Show, first_block: int = 0) -> StateTree:
    """Return the tree with a frozen vault's root, and keep its state in the folder.

    Raises RefusedError before a freeze, ChainError, DataError, OSError.
    """
    if vault.call("frozenAt") == 0:  # Until then, the root can change.
        raise RefusedError("NotFrozen")
    root, file = vault.call("root"), _place(vault, folder, "state.bin")
    file.parent.mkdir(parents=True, exist_ok=True)  # A wrong folder fails before the long read.
    with suppress(OSError, DataError):
        saved = StateTree.of(State.load(file.read_bytes()))
        show("checking the saved state")
        if saved.root() == root:
            return saved
    tree = last_tree(vault, show, first_block).tree
    if tree.root() != root:
        raise ChainError("the provider shows batches that do not end with the vault's root")
    _write(file, tree.state.dump())
    return tree


def write_proofs(
    vault: VaultReader, tree: StateTree, withdrawals: Iterable[Queued], folder: Path, show: Show
) -> Written:
    """Write the files that are missing or differ. Raises OSError."""
    unpaid: dict[int, list[int]] = defaultdict(list)
    for one in withdrawals:
        unpaid[one.account].append(one.number)
    count, files, unchanged, size = len(tree.state.accounts), 0, 0, 0
    for name, accounts, larger in _shares(tree.state):
        show(progress_bar("writing the proofs of account", max(accounts, default=count), count))
        content = msgspec.json.encode(_file(vault, tree, accounts, larger, unpaid))
        unchanged += not _write(_place(vault, folder, f"{name}.json"), content)
        files, size = files + 1, size + len(content)
    return Written(count, files, unchanged, size)


def write_page(vault: VaultReader, page: bytes, folder: Path) -> None:
    """Put the page beside the proofs. An `index.html` that is there stays. Raises OSError."""
    _write(folder / PAGE, page)
    link = f"{PAGE}#chain={vault.chain_id}&amp;vault={vault.vault}"
    front = f'<!doctype html><meta http-equiv="refresh" content="0; url={link}">'
    if not (folder / "index.html").exists():
        _write(folder / "index.html", f'{front}<a href="{link}">Take your money out</a>\n'.encode())


def _shares(state: State) -> Iterator[tuple[str, list[int], list[int]]]:
    """Yield the end of each file's name, its accounts, and those that it refers to."""
    for first in range(0, len(state.accounts) + 1, ACCOUNTS_A_FILE):
        numbers = [one for one in range(first, first + ACCOUNTS_A_FILE) if one in state.accounts]
        larger: list[int] = []
        pools: set[int] = set()
        for one in sorted(numbers, key=lambda account: len(state.accounts[account])):
            if len(together := pools | _pools_of(state, one)) > POOLS_A_FILE:
                larger.append(one)
            else:
                pools = together
        for one in larger:
            yield f"account-{one}", [one], []
        if numbers:
            yield str(first), [one for one in numbers if one not in larger], larger


def _pools_of(state: State, account: int) -> set[int]:
    return {state.pool_of[market] for market in state.accounts[account] if market != CASH}


def _file(
    vault: VaultReader,
    tree: StateTree,
    accounts: Sequence[int],
    larger: list[int],
    unpaid: Mapping[int, list[int]],
) -> _File:
    file = _File(FORMAT, vault.chain_id, vault.vault, _hex(tree.root()), {}, [], larger)
    pools: set[int] = set()
    for account in accounts:
        proofs: list[Any] = tree.prove_account(account)
        leaves = [_Leaf(_hex(leaf.content), [*map(_hex, path)]) for leaf, path in proofs]
        file.accounts[account] = _Account(leaves, unpaid.get(account, []))
        pools |= _pools_of(tree.state, account)
    for number in sorted(pools):
        pool, path = pool_leaf(tree.state, number), [*map(_hex, tree.prove_pool(number).path)]
        file.pools.append(_Pool(str(pool.locked), pool.resolve_by, pool.markets, pool.prices, path))
    return file


def _place(vault: VaultReader, folder: Path, name: str) -> Path:
    return folder / FOLDER / f"{vault.vault[:10].lower()}-{name}"


def _write(file: Path, content: bytes) -> bool:
    """Replace a public file in one step, unless it has that content. Return whether it was."""
    with suppress(FileNotFoundError):
        if file.read_bytes() == content:
            return False
    draft = file.with_suffix(".new")
    draft.write_bytes(content)
    draft.replace(file)
    return True


def _hex(content: bytes) -> str:
    return "0x" + content.hex()
