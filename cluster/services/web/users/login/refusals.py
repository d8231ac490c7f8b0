"""What API keys with a budget were refused, for their owners to read.

No request waits for a write here. Refusals are dropped while the database is down.
"""

import asyncio
from collections import deque
from collections.abc import Callable
from functools import partial
from typing import Final

import msgspec
import structlog

from quorumbook.client.history.database import DatabaseError, Transaction
from quorumbook.cluster.runtime.catalogue.store import Store, now_ms
from quorumbook.cluster.services.web.transport.http.callers import Caller

KEPT: Final = 100
"""For each approval, the newest."""
KEPT_MS: Final = 30 * 86_400_000
_APPROVALS_MAX: Final = 10_000
"""With refusals that wait to be written."""
_PAUSE_SECONDS: Final = 0.5
_LIST: Final = (
    "SELECT at, api_key, action, code, message FROM web_refusals WHERE approval = ? "
    "ORDER BY place DESC"
)
_log = structlog.get_logger()


class RefusedAttempt(msgspec.Struct, frozen=True):
    """What a key has tried, and why it did not happen."""

    at: int
    key: str
    action: str
    code: str
    message: str


class Refusals:
    """The table of refused attempts."""

    def __init__(self, store: Store, owner_of: Callable[[int], str]) -> None:
        """`owner_of` names an account in a way that a restored cluster gives to nobody else."""
        self._store = store
        self._owner_of = owner_of
        self._waiting: dict[str, deque[RefusedAttempt]] = {}
        self._has_rows = asyncio.Event()
        self._writing = asyncio.Lock()

    def add(self, caller: Caller, action: str, code: str, message: str) -> None:
        """Store a refusal soon."""
        name = self._name(caller.account, caller.slot)
        if name in self._waiting or len(self._waiting) < _APPROVALS_MAX:
            attempt = RefusedAttempt(now_ms(), caller.key, action, code, message)
            self._waiting.setdefault(name, deque(maxlen=KEPT)).append(attempt)
            self._has_rows.set()

    async def of(self, account: int, slot: int) -> list[RefusedAttempt]:
        """Return the refusals of an approval, the newest first. Raises DatabaseError."""
        await self._write()
        rows = await self._store.read(lambda one: one.rows(_LIST, (self._name(account, slot),)))
        return [RefusedAttempt(*row) for row in rows]

    async def run(self) -> None:
        """Write what is added, until cancelled."""
        while True:
            await self._has_rows.wait()
            self._has_rows.clear()
            try:
                await self._write()
            except DatabaseError as error:
                _log.warning("refusals_not_stored", reason=str(error))
            await asyncio.sleep(_PAUSE_SECONDS)

    async def _write(self) -> None:
        async with self._writing:
            waiting, self._waiting = self._waiting, {}
            if waiting:
                await self._store.write(partial(_write, waiting))

    def _name(self, account: int, slot: int) -> str:
        return f"{self._owner_of(account)} {slot}"


def _write(waiting: dict[str, deque[RefusedAttempt]], transaction: Transaction) -> None:
    transaction.lock("web_refusals")
    transaction.execute("DELETE FROM web_refusals WHERE at < ?", (now_ms() - KEPT_MS,))
    for name, attempts in waiting.items():
        ((last,),) = transaction.rows(
            "SELECT coalesce(max(place), 0) FROM web_refusals WHERE approval = ?", (name,)
        )
        rows = [
            (name, place, *msgspec.structs.astuple(one))
            for place, one in enumerate(attempts, last + 1)
        ]
        transaction.execute_many("INSERT INTO web_refusals VALUES (?, ?, ?, ?, ?, ?, ?)", rows)
        transaction.execute(
            "DELETE FROM web_refusals WHERE approval = ? AND place <= ?",
            (name, last + len(rows) - KEPT),
        )
