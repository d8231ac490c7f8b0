"""The leaderboard in memory, sorted by profit and by volume. It can follow changes one by one."""

from collections.abc import Awaitable, Callable, Iterable
from typing import Any, Final, Literal, NamedTuple

from sortedcontainers import SortedList

from quorumbook.client.history import History
from quorumbook.client.history.records import Standing
from quorumbook.client.history.totals import TotalsMark
from quorumbook.cluster.runtime.catalogue.agent_accounts import agents_among, agents_of
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.services.web.exchange.leader_names import (
    NO_CHANGE,
    all_names,
    changed_names,
)

Sort = Literal["profit", "volume"]
Ask = Callable[[Callable[[History], Any]], Awaitable[Any]]
_SORTS: Final[tuple[Sort, ...]] = ("profit", "volume")
_Place = tuple[int, str, int]
"""What sorts a trader: the amount with the other sign, the name, and the account."""


class Trader(NamedTuple):
    """Somebody on the leaderboard. Amounts are in micro-USDC."""

    name: str
    profit: int
    volume: int


Adjust = Callable[[dict[int, Trader]], Awaitable[dict[int, Trader]]]
"""Turns results of all time into those of a season, by account."""


async def _unchanged(traders: dict[int, Trader]) -> dict[int, Trader]:
    return traders


class Ranking:
    """One reading may run at a time. A reading that raises changes nothing."""

    def __init__(
        self,
        store: Store,
        ask: Ask,
        account_of: Callable[[bytes], int],
        adjust: Adjust = _unchanged,
    ) -> None:
        """Read names from the store, and `ask` the history for results."""
        self._store = store
        self._ask = ask
        self._account_of = account_of
        self._adjust = adjust
        self._traders: dict[int, Trader] = {}
        self._places: dict[Sort, SortedList] = {sort: SortedList() for sort in _SORTS}
        self._waiting: dict[bytes, str] = {}
        """The names of wallets that have no account yet, as after a restore."""
        self._seen = NO_CHANGE
        self._mark: TotalsMark | None = None

    def __len__(self) -> int:
        """Return how many traders appear."""
        return len(self._traders)

    def between(self, sort: Sort, begin: int, end: int) -> list[Trader]:
        """Return a part of the ranking. The best trader has place 0."""
        return [self._traders[account] for *_, account in self._places[sort][begin:end]]

    async def read_all(self) -> None:
        """Read all names and their results."""
        found = await self._store.read(all_names)
        names, waiting = self._by_account(found.names)
        # The mark comes first: what changes between the two questions is read again.
        changed = await self._ask(lambda history: history.changed_standings(None))
        traders = await self._results(names)
        self._traders = {account: one for account, one in traders.items() if one.name}
        for sort in _SORTS:
            self._places[sort] = SortedList(_place(sort, *one) for one in self._traders.items())
        self._waiting, self._seen, self._mark = waiting, found.last, changed.mark

    async def read_changes(self) -> bool:
        """Read what has changed since the last reading; return False if that is not known."""
        found = await self._store.read(lambda one: changed_names(one, self._seen))
        if found is None:
            return False
        named, waiting = self._by_account(self._waiting | found.names)
        changed = await self._ask(lambda history: history.changed_standings(self._mark))
        if changed.standings is None:
            return False
        moved = [one.account for one in changed.standings]
        moved += [one.owner for one in await self._store.read(lambda one: agents_among(one, moved))]
        names = {one: self._traders[one].name for one in moved if one in self._traders} | named
        self._change(await self._results(names))
        self._waiting, self._seen, self._mark = waiting, found.last, changed.mark
        return True

    async def _results(self, names: dict[int, str]) -> dict[int, Trader]:
        """Return the results of some owners, with those of their agents added."""
        if not names:
            return {}
        agents = await self._store.read(lambda one: agents_of(one, [*names]))
        accounts = names | {one.account: names[one.owner] for one in agents}
        standings = await self._ask(lambda history: history.standings([*accounts]))
        traders = await self._adjust(_traders(accounts, standings))
        for one in agents:
            owner, agent = traders[one.owner], traders.pop(one.account)
            name = owner.name or agent.name  # Perhaps only the agent took part in a season.
            traders[one.owner] = Trader(
                name, owner.profit + agent.profit, owner.volume + agent.volume
            )
        return traders

    def _by_account(self, names: dict[bytes, str]) -> tuple[dict[int, str], dict[bytes, str]]:
        """Return the names by account, and those of wallets without one by address."""
        known, waiting = {}, {}
        for address, name in names.items():
            if account := self._account_of(address):
                known[account] = name
            elif name:
                waiting[address] = name
        return known, waiting

    def _change(self, changes: dict[int, Trader]) -> None:
        """Add or replace traders, and take off those without a name."""
        for account, new in changes.items():
            old = self._traders.pop(account, None)
            if new.name:
                self._traders[account] = new
            for sort in _SORTS:
                before = _place(sort, account, old) if old else None
                _move(self._places[sort], before, _place(sort, account, new) if new.name else None)


def _place(sort: Sort, account: int, trader: Trader) -> _Place:
    return -(trader.profit if sort == "profit" else trader.volume), trader.name, account


def _move(places: SortedList, old: _Place | None, new: _Place | None) -> None:
    if old == new:
        return  # A purchase changes no realized profit.
    if old is not None:
        places.remove(old)
    if new is not None:
        places.add(new)


def _traders(names: dict[int, str], standings: Iterable[Standing]) -> dict[int, Trader]:
    """Return a trader for each name."""
    results = {one.account: (one.profit, one.volume) for one in standings}
    return {one: Trader(name, *results.get(one, (0, 0))) for one, name in names.items()}
