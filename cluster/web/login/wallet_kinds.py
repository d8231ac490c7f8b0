"""Finds out without the chain that a wallet has a key. No provider may then vouch for its login."""

from functools import partial
from typing import Final

from quorumbook.client import Client
from quorumbook.cluster.catalogue import key_wallets
from quorumbook.cluster.catalogue.store import Store

_REGISTERING_RULES: Final = 2
_APPROVAL_RULES: Final = 3


async def has_key(store: Store, client: Client, address: bytes, account: int) -> bool:
    """Return whether a web process or the exchange has seen a signature by the wallet's key."""
    if await store.read(partial(key_wallets.is_noted, address=address)):
        return True
    if not account:
        return False
    rules = (await client.queries.status()).rules_version
    keys = await client.queries.keys(account) if rules >= _REGISTERING_RULES else []
    approvals = await client.queries.approvals(account) if rules >= _APPROVAL_RULES else []
    approved = {one.key for one in approvals}
    others = [one for one in keys if one.number not in approved]
    if any(one.rights for one in others):  # Only a wallet's key can register one.
        return True
    # Without such a signature, an approval needs a key of the account, or one bound on the chain.
    if others or not approvals:
        return False
    holder = await client.vault.account(account)
    return not (holder and holder.key)
