"""Keeps strangers from reading an exchange with play money that only invited people may join."""

import asyncio
from collections.abc import Callable
from contextlib import suppress
from typing import Final

from quorumbook.client.history.database import DatabaseError, Transaction
from quorumbook.cluster.runtime.catalogue import play_tables
from quorumbook.cluster.runtime.catalogue.member_tables import all_inactive_members
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.services.web.exchange.venue.owners import Owners
from quorumbook.cluster.services.web.transport.http.callers import Caller
from quorumbook.cluster.services.web.transport.http.problems import Problem, refused

FRESH_SECONDS: Final = 1.0
_PATIENCE_SECONDS: Final = 0.25
"""After this, a request goes on with the setting that was read before."""


class Privacy:
    """Knows whether the exchange is closed to strangers."""

    def __init__(self, store: Store, owners: Owners, clock: Callable[[], float]) -> None:
        """Read the setting when it is needed."""
        self._store = store
        self._owners = owners
        self._clock = clock
        self._is_closed = True
        """A process that has never read the setting shows nothing."""
        self._is_known = False
        self._banned: set[bytes] = set()
        self._asked_at = float("-inf")
        self._reading: asyncio.Task[None] | None = None

    @property
    def may_be_closed(self) -> bool:
        """False for an exchange with real money, whose requests then need no wait."""
        return bool(self._owners.play_currency or not self._owners.cluster)

    def is_member(self, caller: Caller) -> bool:
        """Return whether somebody may read a closed exchange. Logging in is not enough."""
        if caller.sees_everything:
            return True
        owner = self._owners.last_address_of(caller.account)
        return bool(caller.account) and owner not in self._banned

    def refusal(self) -> Problem:
        """Return the answer to somebody who is no member."""
        if not self._is_known:
            return refused("database_unavailable", "it is not known yet who may read this exchange")
        message = "only members can read this exchange: log in, or sign with a member's API key"
        return Problem(403, "members_only", message)

    async def is_known_to_be_closed(self) -> bool:
        """Return the same as `is_closed`, but False while the database has never answered."""
        return await self.is_closed() and self._is_known

    async def is_closed(self) -> bool:
        """Return whether only members may read. Raises ClientError."""
        if not self._owners.cluster:
            await self._owners.current()
        if not self._owners.play_currency:
            return False
        is_reading = self._reading is not None and not self._reading.done()
        if not is_reading and self._clock() - self._asked_at > FRESH_SECONDS:
            self._asked_at, self._reading = self._clock(), asyncio.create_task(self._read())
        assert self._reading is not None
        if not self._reading.done():
            left = self._asked_at + _PATIENCE_SECONDS - self._clock()
            if left > 0 or not self._is_known:
                await asyncio.wait([self._reading], timeout=left if self._is_known else None)
        return self._is_closed

    async def _read(self) -> None:
        with suppress(DatabaseError):
            self._is_closed, self._banned = await self._store.read(_closed_and_banned)
            self._is_known = True


def _closed_and_banned(transaction: Transaction) -> tuple[bool, set[bytes]]:
    # It makes no tables, because a dump that is being restored would fail on them.
    has_settings = transaction.has_table("web_play_settings")
    is_closed = not has_settings or play_tables.read_settings(transaction).invitation_only
    has_bans = is_closed and transaction.has_table("web_member_states")
    return is_closed, all_inactive_members(transaction) if has_bans else set()
