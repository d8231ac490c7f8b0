"""The terms of rewards as of a moment ago, and referral codes. The payer does the calculating."""

import asyncio
import hmac
import re
from collections.abc import Mapping
from contextlib import suppress
from typing import Final, NamedTuple

from quorumbook.client.history.database import DatabaseError, Transaction
from quorumbook.cluster.runtime.catalogue import reward_terms
from quorumbook.cluster.runtime.catalogue.reward_terms import Pool, ReferralTerms, Settings
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.config import clocks

REFRESH_SECONDS: Final = 5.0
_CODE: Final = re.compile(r"(?:^|[?&]ref=)(([0-9]{1,10})-[0-9a-f]{8})(?:[&#]|$)")


class Terms(NamedTuple):
    """What applies now. There are no settings if rewards were never turned on."""

    settings: Settings | None = None
    pools: Mapping[int, Pool] = {}
    referrals: ReferralTerms | None = None
    excluded: frozenset[bytes] = frozenset()


def read_terms(transaction: Transaction) -> Terms:
    """Return the terms that apply now."""
    settings, now_ns = reward_terms.read_settings(transaction), clocks.time_ns()
    if settings is None:
        return Terms()
    return Terms(
        settings,
        reward_terms.pools_at(transaction, now_ns),
        reward_terms.referral_terms_at(transaction, now_ns),
        frozenset(reward_terms.excluded(transaction)),
    )


class Rewards:
    """Keeps the terms in memory, so that no list of markets waits for the database."""

    def __init__(self, store: Store) -> None:
        """Begin as if rewards were off."""
        self._store = store
        self.terms = Terms()

    async def run(self) -> None:
        """Read the terms again and again. While the database fails, the last ones stay."""
        while True:
            with suppress(DatabaseError):
                self.terms = await self._store.read(read_terms)
            await asyncio.sleep(REFRESH_SECONDS)


def referral_code(settings: Settings, account: int, address: bytes) -> str:
    """Return an owner's code. It does not show the address, and fits no other wallet."""
    return f"{account}-{hmac.digest(settings.secret, b'referrer' + address, 'sha256')[:4].hex()}"


def read_code(written: str) -> tuple[str, int]:
    """Return a code, which may be pasted as its link, and its account; "" and 0 for other text."""
    found = _CODE.search(written.strip().lower())
    return (found[1], int(found[2])) if found else ("", 0)
