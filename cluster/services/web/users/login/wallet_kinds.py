"""Finds out without the chain that a wallet has a key. No provider may then vouch for its login."""

import asyncio
import secrets
from contextlib import suppress
from functools import partial
from typing import Final

from quorumbook.client import Client
from quorumbook.client.history.database import DatabaseError
from quorumbook.cluster.runtime.catalogue import key_wallets
from quorumbook.cluster.runtime.catalogue.store import Store, now_ms
from quorumbook.cluster.services.web.exchange.venue.owners import Owners

EMPTY_KEPT_MS: Final = 30 * 86_400_000
"""How long after its last login a wallet without an account is remembered."""
_CHECKED_AT_ONCE: Final = 1_000
_PAUSE_SECONDS: Final = 60.0


async def has_key(store: Store, client: Client, address: bytes, account: int) -> bool:
    """Return whether a web process or the exchange has seen a signature by the wallet's key."""
    if await store.read(partial(key_wallets.is_noted, address=address)):
        return True
    if not account:
        return False
    keys, approvals = await client.queries.keys(account), await client.queries.approvals(account)
    approved = {one.key for one in approvals}
    others = [one for one in keys if one.number not in approved]
    if any(one.rights for one in others):  # Only a wallet's key can register one.
        return True
    # Without such a signature, an approval needs a key of the account, or one bound on the chain.
    if others or not approvals:
        return False
    holder = await client.vault.account(account)
    return not (holder and holder.key)


async def keep_forgetting_empty_wallets(store: Store, owners: Owners) -> None:
    """Go through the noted wallets again and again. Anybody can make new ones for free."""
    after = secrets.token_bytes(1)  # A process that often restarts must not always begin at 0.
    while True:
        await asyncio.sleep(_PAUSE_SECONDS)
        with suppress(DatabaseError):  # The check of the database reports it.
            after = await forget_empty_wallets(store, owners, after)


async def forget_empty_wallets(store: Store, owners: Owners, after: bytes) -> bytes:
    """Forget wallets that never got an account, among the next ones. Return where to go on."""
    notes = await store.read(partial(key_wallets.notes_after, after=after, most=_CHECKED_AT_ONCE))
    if not owners.is_current:
        return after
    before_ms = now_ms() - EMPTY_KEPT_MS
    empty = [one for one, at in notes if at < before_ms and not owners.last_account_of(one)]
    if empty:
        await store.write(partial(key_wallets.forget, addresses=empty, before_ms=before_ms))
    return notes[-1][0] if len(notes) == _CHECKED_AT_ONCE else b""
