"""The exchange's terms, and which wallets have accepted them."""

import asyncio
import hashlib
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.client.history.database import DatabaseError, Transaction
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.config import ConfigError
from quorumbook.config.text_files import TextFileError, read_text

READ_SECONDS: Final = 10.0
_OVERLAP_MS: Final = 60_000
"""Another machine's clock may be behind, and its transaction may commit late."""


class Acceptance(NamedTuple):
    """That a wallet has accepted one version. The time is in ms."""

    address: bytes
    version: str
    accepted_at: int
    text_sha256: str
    api_key: str
    """The id of the key that sent it; "" for the wallet's login."""
    peer: str
    country: str


_COLUMNS: Final = ", ".join(Acceptance._fields)


def find_acceptances(transaction: Transaction, address: bytes | None) -> list[Acceptance]:
    """Return the acceptances of a wallet, or of all, the oldest first."""
    condition, values = ("1 = 1", ()) if address is None else ("address = ?", (address,))
    statement = f"SELECT {_COLUMNS} FROM web_acceptances WHERE {condition} ORDER BY accepted_at"  # noqa: S608 - names from the program
    return [Acceptance(bytes(row[0]), *row[1:]) for row in transaction.rows(statement, values)]


class Terms:
    """One version. Its acceptances are kept in memory, so orders do not wait for the database."""

    def __init__(self, file: Path, version: str, store: Store) -> None:
        """Read the text. Raises ConfigError."""
        try:
            self.text: Final = read_text(file).strip()
        except TextFileError as error:
            raise ConfigError(str(file), error.reason) from error
        except OSError as error:
            raise ConfigError(str(file), error.strerror or str(error)) from error
        if not self.text:
            raise ConfigError(str(file), "the terms are empty")
        self.version: Final = version
        self.text_sha256: Final = hashlib.sha256(self.text.encode()).hexdigest()
        self._store = store
        self._accepted: dict[bytes, int] = {}

    async def accepted_at(self, address: bytes) -> int:
        """Return when a wallet accepted this version; 0 if it has not. Raises DatabaseError."""
        if address not in self._accepted:  # Another process may have recorded it just now.
            for one in await self._store.read(partial(find_acceptances, address=address)):
                if one.version == self.version:
                    self._accepted[address] = one.accepted_at
        return self._accepted.get(address, 0)

    async def record(self, acceptance: Acceptance) -> None:
        """Save an acceptance. The first of a wallet and a version stays. Raises DatabaseError."""
        statement = (
            f"INSERT INTO web_acceptances ({_COLUMNS}) VALUES (?, ?, ?, ?, ?, ?, ?) "  # noqa: S608
            "ON CONFLICT DO NOTHING"
        )
        await self._store.write(lambda one: one.execute(statement, acceptance))

    async def run(self) -> None:
        """Read new acceptances, so that their owners can trade while the database is down."""
        since = 0
        while True:
            with suppress(DatabaseError):
                found = await self._store.read(partial(self._accepted_since, since))
                self._accepted.update(found)
                since = max(since, max(found.values(), default=0) - _OVERLAP_MS)
            await asyncio.sleep(READ_SECONDS)

    def _accepted_since(self, since: int, transaction: Transaction) -> dict[bytes, int]:
        rows = transaction.rows(
            "SELECT address, accepted_at FROM web_acceptances "
            "WHERE version = ? AND accepted_at >= ?",
            (self.version, since),
        )
        return {bytes(address): at for address, at in rows}
