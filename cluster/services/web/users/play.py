"""Who may join an exchange with play money. The granter, another program, gives the money."""

import asyncio
from collections.abc import Callable
from functools import partial
from typing import Final

from quorumbook.client.history.database import Transaction
from quorumbook.cluster.runtime.catalogue import play_tables
from quorumbook.cluster.runtime.catalogue.store import Store, now_ms
from quorumbook.cluster.services.web.transport.fairness.shares import Quota, Shares
from quorumbook.cluster.services.web.transport.fairness.token_bucket import Rate, TokenBucket
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.cluster.services.web.users.members.partners import Partner, find_partners

ALL_UNINVITED_AN_HOUR: Final = 5_000
"""From all addresses together: one person can have many, and each account is kept permanently."""
_PARTNERS_AT_ONCE: Final = 10


class Play:
    """Its methods raise Problem and DatabaseError."""

    def __init__(self, store: Store, shares: Shares) -> None:
        """Use the database of the web processes."""
        self._store = store
        self._finding = asyncio.Lock()
        self._shares = shares
        self._of_all = TokenBucket(Rate.hourly(ALL_UNINVITED_AN_HOUR), shares.clock())

    async def read[Found](self, work: Callable[[Transaction], Found]) -> Found:
        """Return what `work` reads from the tables of play money."""
        return await self._store.read(work)

    async def write[Found](self, work: Callable[[Transaction], Found]) -> Found:
        """Return what `work` returns once its changes are durable."""
        return await self._store.write(work)

    async def partners(self, members: list[int]) -> dict[int, Partner]:
        """Return with whom some members trade. All callers together use one thread for that."""
        found: dict[int, Partner] = {}
        for start in range(0, len(members), _PARTNERS_AT_ONCE):
            some = members[start : start + _PARTNERS_AT_ONCE]
            async with self._finding:
                found |= await self.read(partial(find_partners, members=some, now_ms=now_ms()))
        return found

    async def join(self, address: bytes, code: str, peer: str) -> None:
        """Let a wallet wait for its grant. Only its first call uses a place of an invitation."""
        if await self._store.write(lambda one: play_tables.ask_again(one, address)):
            return
        if not code and not (await self.read(play_tables.read_settings)).invitation_only:
            self._count_uninvited(peer)
        await self._store.write(lambda one: admit(one, address, code))

    def _count_uninvited(self, peer: str) -> None:
        self._shares.of_address(peer).take(Quota.JOINS)
        self._shares.take(Quota.JOINS, self._of_all, 1)


def admit(transaction: Transaction, address: bytes, code: str) -> None:
    """Add a wallet to the users. Raises Problem."""
    transaction.lock(play_tables.LOCK)  # Two processes must not give away one last place.
    if play_tables.ask_again(transaction, address):
        return
    if code:
        code = _free_invitation(transaction, code)
    elif play_tables.read_settings(transaction).invitation_only:
        raise _no_invitation("required", "you need an invitation to join")
    play_tables.add_user(transaction, address, code)


def _free_invitation(transaction: Transaction, written: str) -> str:
    found = play_tables.find_invitation(transaction, written)
    if found is None:
        raise _no_invitation("unknown", "there is no invitation with this code")
    if found.has_ended:
        raise _no_invitation("ended", "this invitation has ended: ask for a new one")
    if found.used >= found.places:
        raise _no_invitation("used", "this invitation is used up: ask for a new one")
    return found.code


def _no_invitation(reason: str, message: str) -> Problem:
    return Problem(403, f"invitation_{reason}", message, field="invitation")
