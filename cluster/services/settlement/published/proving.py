"""Proves that the root of a vault of version 3 includes an account."""

from typing import Any

from quorumbook.cluster.runtime.chain.vault_chain import RootChain
from quorumbook.cluster.services.settlement.ledger.vault_balances import CASH
from quorumbook.cluster.services.settlement.published.batches import Show
from quorumbook.cluster.services.settlement.published.credits import Credits
from quorumbook.cluster.services.settlement.published.rebuilding import rebuilt
from quorumbook.cluster.services.settlement.state_tree.difference import DataError
from quorumbook.cluster.services.settlement.state_tree.leaves import account_leaves


async def account_proof(chain: RootChain, account: int, show: Show) -> dict[str, Any] | None:
    """Return an account's balances and proofs as JSON types; None if the last batch lacks it.

    Raises ChainError, DataError.
    """
    tree, batch = await rebuilt(chain, show=show)
    if batch is None or account not in tree.state.accounts:
        return None
    credited, proofs = Credits(), tree.prove_account(account)
    await credited.advance(chain, batch.header.inbox_cursor, show)
    for leaf, path in proofs:
        if await chain.verify(tree.root(), leaf.digest(), path) is False:
            raise DataError(f"the vault rejects a proof of account {account}")
    holdings = tree.state.accounts[account]
    stored = sum(one[CASH] for one in tree.state.accounts.values())
    return {
        "batch": batch.sequence,
        "root": tree.root().hex(),
        "account": account,
        "cash": holdings[CASH] + credited.by_account[account],
        "owed": stored + credited.by_account.total(),
        "positions": [
            [market, lots] for market, lots in sorted(holdings.items()) if market != CASH
        ],
        "leaves": [
            {"content": leaf.content.hex(), "path": [one.hex() for one in proof.path]}
            for leaf, proof in zip(account_leaves(tree.state, account), proofs, strict=True)
        ],
    }
