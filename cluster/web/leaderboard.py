"""The traders who have chosen to appear on the leaderboard, with their names and results.

A name belongs to a wallet's address: after a restore, account numbers may be given to others.
"""

import asyncio
import unicodedata
from collections.abc import Callable
from typing import Final, NamedTuple

from quorumbook.client.history.database import Transaction
from quorumbook.cluster.catalogue.store import Store
from quorumbook.cluster.web.http.problems import Problem, invalid
from quorumbook.cluster.web.venue.owners import Owners
from quorumbook.cluster.web.venue.past import Past

KEPT_SECONDS: Final = 5.0
NAME_CHARACTERS_MAX: Final = 24
_INVISIBLE: Final = frozenset("\u034f\u115f\u1160\u2800\u3164\uffa0")
"""Unicode counts these as printable."""


class Trader(NamedTuple):
    """Somebody on the leaderboard. Amounts are in micro-USDC."""

    name: str
    profit: int
    volume: int


def _key(name: str) -> str:
    """Return the same text for names that differ only in case, width or spaces."""
    return "".join(unicodedata.normalize("NFKC", name).casefold().split())


def write_name(transaction: Transaction, address: bytes, written: str) -> str:
    """Put a wallet on the leaderboard, or rename it; return the name. Raises Problem."""
    name = " ".join(unicodedata.normalize("NFC", written).split())
    if not name.isprintable() or not _INVISIBLE.isdisjoint(name):
        raise invalid("name", "the name has a character that cannot be seen")
    if len(name) > NAME_CHARACTERS_MAX or not any(one.isalnum() for one in name):
        message = f"a name has up to {NAME_CHARACTERS_MAX} characters, with a letter or a digit"
        raise invalid("name", message)
    transaction.lock("web_leaderboard")
    query = "SELECT 1 FROM web_leaderboard WHERE name_key = ? AND address <> ?"
    if transaction.row(query, (_key(name), address)):
        raise Problem(409, "name_taken", "somebody else has this name", field="name")
    transaction.execute("DELETE FROM web_leaderboard WHERE address = ?", (address,))
    transaction.execute("INSERT INTO web_leaderboard VALUES (?, ?, ?)", (address, name, _key(name)))
    return name


class Leaderboard:
    """Its methods raise Problem and ClientError."""

    def __init__(
        self, store: Store, owners: Owners, past: Past, clock: Callable[[], float]
    ) -> None:
        """Read names from the store, and results from the history."""
        self._store = store
        self._owners = owners
        self._past = past
        self._clock = clock
        self._traders: list[Trader] = []
        self._read_at = float("-inf")
        self._turn = asyncio.Lock()

    async def traders(self) -> list[Trader]:
        """Return all who appear, as of a few seconds ago."""
        async with self._turn:
            if self._clock() - self._read_at >= KEPT_SECONDS:
                self._traders, self._read_at = await self._read(), self._clock()
        return self._traders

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
        query = "DELETE FROM web_leaderboard WHERE address = ? OR name_key = ?"
        await self._store.write(lambda one: one.execute(query, (address, _key(name))))
        await self._forget()

    async def _forget(self) -> None:
        async with self._turn:  # A reading that has begun may still have the old name.
            self._read_at = float("-inf")

    async def _read(self) -> list[Trader]:
        await self._owners.current()
        query = "SELECT address, name FROM web_leaderboard"
        rows = await self._store.read(lambda one: one.rows(query))
        names = {self._owners.last_account_of(bytes(address)): name for address, name in rows}
        names.pop(0, None)
        standings = await self._past.ask(lambda history: history.standings(list(names)))
        results = {one.account: (one.profit, one.volume) for one in standings}
        return [Trader(name, *results.get(account, (0, 0))) for account, name in names.items()]
