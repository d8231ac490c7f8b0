"""Work that only one of several granters does at a time."""

import asyncio
from collections.abc import Awaitable, Callable
from typing import Final

import structlog

from quorumbook.client import ClientError
from quorumbook.client.history.database import Transaction
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.runtime.output.failure import DeploymentError, reason_of

_LOOK_SECONDS: Final = 0.5
_AGAIN_SECONDS: Final = 2.0
_log = structlog.get_logger()


class SoleWork:
    """Starts work when it is needed and no other granter does it, and again after a failure."""

    def __init__(self, name: str, store: Store, is_needed: Callable[[Transaction], object]) -> None:
        """Claim `name` in the database of `store`."""
        self._name = name
        self._store = store
        self._is_needed = is_needed
        self.failure = ""
        """The work clears it when it succeeds again."""

    async def run(self, work: Callable[[], Awaitable[None]]) -> None:
        """Go on until cancelled."""
        while True:
            try:
                if await self._store.read(self._is_needed):
                    await self._while_claimed(work)
                self.failure = ""
            except (ClientError, DeploymentError) as error:
                if reason_of(error) != self.failure:
                    _log.warning("granter_failed", part=self._name, reason=reason_of(error))
                self.failure = reason_of(error)
            await asyncio.sleep(_AGAIN_SECONDS if self.failure else _LOOK_SECONDS)

    async def _while_claimed(self, work: Callable[[], Awaitable[None]]) -> None:
        claim = await asyncio.to_thread(self._store.database.claim, self._name)
        if claim is None:
            await asyncio.sleep(_AGAIN_SECONDS)
            return
        task = asyncio.ensure_future(work())
        try:
            while not task.done() and not claim.lost:
                await asyncio.wait([task], timeout=_LOOK_SECONDS)
            if task.done():
                task.result()
        finally:
            task.cancel()
            await asyncio.gather(task, return_exceptions=True)
            claim()
