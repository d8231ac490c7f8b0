"""The traders who have chosen to appear on the leaderboard, with their names and results."""

import asyncio
from collections.abc import Callable
from typing import Final

from quorumbook.cluster.catalogue.store import Store
from quorumbook.cluster.web.leader_names import remove_name, write_name
from quorumbook.cluster.web.ranking import Ranking
from quorumbook.cluster.web.venue.owners import Owners
from quorumbook.cluster.web.venue.past import Past

KEPT_SECONDS: Final = 5.0
SMALL_MOST: Final = 1_000
"""So many traders are read whole each time: more accounts than these may have changed."""
WHOLE_SECONDS: Final = 600.0
"""A larger leaderboard is read whole so often, because older versions note no changes of names."""


class Leaderboard:
    """Its methods raise Problem and ClientError."""

    def __init__(
        self, store: Store, owners: Owners, past: Past, clock: Callable[[], float]
    ) -> None:
        """Read names from the store, and results from the history."""
        self._store = store
        self._owners = owners
        self._clock = clock
        self._ranking = Ranking(store, past.ask, owners.last_account_of)
        self._read_at = self._whole_at = float("-inf")
        self._turn = asyncio.Lock()

    async def ranking(self) -> Ranking:
        """Return all who appear, as of a few seconds ago."""
        async with self._turn:
            if self._clock() - self._read_at >= KEPT_SECONDS:
                await self._read()
                self._read_at = self._clock()
        return self._ranking

    async def name_of(self, address: bytes) -> str | None:
        """Return the name under which a wallet appears."""
        query = "SELECT name FROM web_leaderboard WHERE address = ?"
        row = await self._store.read(lambda one: one.row(query, (address,)))
        return str(row[0]) if row else None

    async def join(self, address: bytes, name: str) -> str:
        """Show a wallet under a name, and return the name as it is kept."""
        kept = await self._store.write(lambda one: write_name(one, address, name))
        await self._forget()
        return kept

    async def remove(self, *, address: bytes = b"", name: str = "") -> None:
        """Take off whoever has this address or this name."""
        await self._store.write(lambda one: remove_name(one, address, name))
        await self._forget()

    async def _forget(self) -> None:
        async with self._turn:  # A reading that has begun may still have the old name.
            self._read_at = float("-inf")

    async def _read(self) -> None:
        await self._owners.current()
        is_due = len(self._ranking) <= SMALL_MOST or self._clock() - self._whole_at >= WHOLE_SECONDS
        if is_due or not await self._ranking.read_changes():
            await self._ranking.read_all()
            self._whole_at = self._clock()
