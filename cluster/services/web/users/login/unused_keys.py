"""Makes room for a new API key by revoking one that the same program has left behind.

A bot without a disk creates a key at each start, and never revokes one.
"""

import asyncio
from bisect import bisect_left
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from functools import partial
from typing import Final, NamedTuple

import structlog

from quorumbook.client.history.database import DatabaseError, Transaction
from quorumbook.cluster.runtime.catalogue.key_uses import write_uses
from quorumbook.cluster.runtime.catalogue.store import Store, now_ms
from quorumbook.cluster.services.web.users.login.permissions import Permissions
from quorumbook.cluster.services.web.users.login.tables import KEYS, ApiKey, slot_of

UNUSED_MS: Final = 86_400_000
"""A key counts as in use for this long after its last request or stream."""
_PRECISION_MS: Final = 60_000
"""The time of a busy key is written this often."""
_MARGIN_MS: Final = 2 * _PRECISION_MS
"""Covers that precision, and the difference between our clock and the leader's."""
_WRITE_SECONDS: Final = 1.0
OrderTimes = Callable[[int], Awaitable[list[int] | None]]
"""Returns when an account's open orders were placed, in ms and sorted; None if that is unknown."""
_log = structlog.get_logger()


class _Unused(NamedTuple):
    id: str
    created_at: int
    used_at: int

    def may_have_placed(self, times: Sequence[int]) -> bool:
        """Orders do not name their key, so any order from the time of its use may be its own."""
        first = bisect_left(times, self.created_at - _MARGIN_MS)
        return first < len(times) and times[first] <= self.used_at + _MARGIN_MS


class UnusedKeys:
    """Records which keys are used, and finds one that is not."""

    def __init__(self, store: Store, permissions: Permissions, order_times: OrderTimes) -> None:
        """Begin without any use."""
        self._store, self._permissions, self._order_times = store, permissions, order_times
        self._unwritten: dict[str, int] = {}
        self._written: dict[str, int] = {}

    def note_use(self, key: str) -> None:
        """Note that a key has signed a request, or has an open stream."""
        if key not in self._written:
            self._unwritten[key] = now_ms()

    async def run(self) -> None:
        """Write the uses for as long as the process runs."""
        while True:
            await asyncio.sleep(_WRITE_SECONDS)
            oldest = now_ms() - _PRECISION_MS
            self._written = {key: at for key, at in self._written.items() if at > oldest}
            with suppress(DatabaseError):  # They are kept for the next try.
                await self._write()

    async def make_room_for(self, new: ApiKey) -> None:
        """Revoke one unused key with the terms of `new`, if any. Raises ClientError, Problem."""
        if not await self._store.read(partial(_unused_like, new)):
            return
        times = await self._order_times(new.account)
        await self._write()
        for one in await self._store.read(partial(_unused_like, new)):
            if times is not None and not one.may_have_placed(times):
                await self._permissions.end(KEYS, [one.id])
                _log.info("unused_key_revoked", account=new.account, key=one.id)
                return

    async def _write(self) -> None:
        if uses := dict(self._unwritten):
            await self._store.write(partial(write_uses, uses))
            self._written |= uses
            self._unwritten = {key: at for key, at in self._unwritten.items() if key not in uses}


def _unused_like(new: ApiKey, transaction: Transaction) -> list[_Unused]:
    """Return those with the shortest use first, so that the key of a weekly job comes last."""
    rows = transaction.rows(
        "SELECT id, since, used_at FROM web_keys JOIN web_key_uses USING (id) "
        "WHERE account = ? AND owner = ? AND label = ? AND access = ? AND networks = ? "
        "AND revoked_at = 0 AND (expires_at = 0 OR expires_at >= ?) AND used_at < ? "
        "ORDER BY used_at - since, since",
        (
            *(new.account, new.owner, new.label, int(new.access), new.networks),
            *(new.created_at, new.created_at - UNUSED_MS),
        ),
    )
    return [_Unused(*row) for row in rows if slot_of(row[0]) == new.slot]
