"""The traders who have chosen to appear on the leaderboard, with their names and results."""

import asyncio
from collections.abc import Callable
from functools import partial
from typing import Final

from quorumbook.client.history.database import Transaction
from quorumbook.cluster.runtime.catalogue.member_tables import inactive_members
from quorumbook.cluster.runtime.catalogue.refunds import refunded_totals
from quorumbook.cluster.runtime.catalogue.seasons import Season, saved_totals
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.services.web.exchange.leader_names import remove_name, write_name
from quorumbook.cluster.services.web.exchange.ranking import Ranking, Trader
from quorumbook.cluster.services.web.exchange.venue.owners import Owners
from quorumbook.cluster.services.web.exchange.venue.past import Past

KEPT_SECONDS: Final = 5.0
SMALL_MOST: Final = 1_000
"""So many traders are read whole each time: more accounts than these may have changed."""
WHOLE_SECONDS: Final = 600.0
"""A larger leaderboard is read whole so often, because older versions note no changes of names."""


class _Board:
    """One ranking, and when it was read."""

    def __init__(self, ranking: Ranking, owners: Owners, clock: Callable[[], float]) -> None:
        self._ranking = ranking
        self._owners = owners
        self._clock = clock
        self._read_at = self._whole_at = float("-inf")
        self._turn = asyncio.Lock()

    async def ranking(self) -> Ranking:
        async with self._turn:
            if self._clock() - self._read_at >= KEPT_SECONDS:
                await self._read()
                self._read_at = self._clock()
        return self._ranking

    async def forget(self) -> None:
        async with self._turn:  # A reading that has begun may still have the old name.
            self._read_at = float("-inf")

    async def _read(self) -> None:
        await self._owners.current()
        is_due = len(self._ranking) <= SMALL_MOST or self._clock() - self._whole_at >= WHOLE_SECONDS
        if is_due or not await self._ranking.read_changes():
            await self._ranking.read_all()
            self._whole_at = self._clock()


class Leaderboard:
    """Its methods raise Problem and ClientError."""

    def __init__(
        self, store: Store, owners: Owners, past: Past, clock: Callable[[], float]
    ) -> None:
        """Read names from the store, and results from the history."""
        self._store = store
        self._owners = owners
        self._clock = clock
        self._new_ranking = partial(Ranking, store, past.ask, owners.last_account_of)
        self._all_time = _Board(self._new_ranking(self._counted), owners, clock)
        self._seasons: dict[Season, _Board] = {}

    async def ranking(self, season: Season | None = None) -> Ranking:
        """Return all who appear, as of a few seconds ago: in a season, or else of all time."""
        if season is None:
            return await self._all_time.ranking()
        if season not in self._seasons:
            # A season gets a new board when it ends.
            kept = {key: one for key, one in self._seasons.items() if key.number != season.number}
            ranking = self._new_ranking(partial(self._in_season, season))
            self._seasons = {**kept, season: _Board(ranking, self._owners, self._clock)}
        return await self._seasons[season].ranking()

    async def name_of(self, address: bytes) -> str | None:
        """Return the name under which a wallet appears."""
        query = "SELECT name FROM web_leaderboard WHERE address = ?"
        row = await self._store.read(lambda one: one.row(query, (address,)))
        return str(row[0]) if row else None

    async def join(self, address: bytes, name: str) -> str:
        """Show a wallet under a name, and return the name as it is kept."""
        kept = await self._store.write(lambda one: write_name(one, address, name))
        await self.forget()
        return kept

    async def remove(self, *, address: bytes = b"", name: str = "") -> None:
        """Take off whoever has this address or this name."""
        await self._store.write(lambda one: remove_name(one, address, name))
        await self.forget()

    async def forget(self) -> None:
        """Read the rankings again when they are next asked for."""
        for board in (self._all_time, *self._seasons.values()):
            await board.forget()

    async def _counted(self, traders: dict[int, Trader]) -> dict[int, Trader]:
        if not self._owners.play_currency:
            return traders
        addresses = {account: self._owners.last_address_of(account) for account in traders}
        return await self._store.read(lambda one: counted(one, traders, addresses))

    async def _in_season(self, season: Season, traders: dict[int, Trader]) -> dict[int, Trader]:
        traders = await self._counted(traders)
        addresses = {account: self._owners.last_address_of(account) for account in traders}
        return await self._store.read(lambda one: in_season(one, season, traders, addresses))


def counted(
    transaction: Transaction, traders: dict[int, Trader], addresses: dict[int, bytes]
) -> dict[int, Trader]:
    """Return the results without refunded markets, and no names of banned members."""
    refunded = refunded_totals(transaction, [*addresses.values()])
    inactive, results = inactive_members(transaction, [*addresses.values()]), {}
    # Agents have the name of their owner.
    hidden = {one.name for account, one in traders.items() if addresses[account] in inactive}
    for account, one in traders.items():
        profit, volume = refunded.get(addresses[account], (0, 0))
        name = "" if one.name in hidden else one.name
        results[account] = Trader(name, one.profit - profit, one.volume - volume)
    return results


def in_season(
    transaction: Transaction,
    season: Season,
    traders: dict[int, Trader],
    addresses: dict[int, bytes],
) -> dict[int, Trader]:
    """Return the results in a season. One that has ended names only those who took part."""
    wallets = [*addresses.values()]
    first = saved_totals(transaction, season.began_at, wallets)
    last = saved_totals(transaction, season.ended_at, wallets) if season.ended_at else None
    results = {}
    for account, one in traders.items():
        address = addresses[account]
        before = first.get(address, (0, 0))
        after = (one.profit, one.volume) if last is None else last.get(address, (0, 0))
        name = "" if last is not None and after == before else one.name
        results[account] = Trader(name, after[0] - before[0], after[1] - before[1])
    return results
