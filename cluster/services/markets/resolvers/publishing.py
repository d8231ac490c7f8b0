"""Writes prices to beat and evidence into the catalogue, without ever delaying an attestation."""

import asyncio
from collections.abc import Callable
from functools import partial
from typing import Final

import structlog

from quorumbook.client.history.database import DatabaseError
from quorumbook.cluster.services.markets.directory import Listed
from quorumbook.cluster.services.markets.observations import Observations
from quorumbook.cluster.services.markets.resolvers.findings import Finding

RETRY_SECONDS: Final = 5.0
_WAITING_MAX: Final = 10_000
_log = structlog.get_logger()


class CataloguePublisher:
    """A queue in front of the database. After a long outage, the oldest entries are dropped."""

    def __init__(self, observations: Observations) -> None:
        """Write through `observations` while `run` runs."""
        self._observations = observations
        self._waiting: asyncio.Queue[Callable[[], None]] = asyncio.Queue(_WAITING_MAX)
        self.trouble = ""

    def price_to_beat(self, cluster_id: bytes, listed: Listed, value: str) -> None:
        """Show the value at the start of a period."""
        self._add(partial(self._observations.price_to_beat, cluster_id, listed, value))

    def evidence(self, cluster_id: bytes, listed: Listed, finding: Finding) -> None:
        """Show the text whose hash is attested."""
        write = self._observations.evidence
        self._add(partial(write, cluster_id, listed, finding.text, finding.price, finding.score))

    def repair(self, cluster_id: bytes, listed: Listed) -> None:
        """Show that another address is read than the one that was sold."""
        self._add(partial(self._observations.repair, cluster_id, listed))

    async def run(self) -> None:
        """Write until cancelled."""
        while True:
            write = await self._waiting.get()
            while not await self._written(write):  # noqa: ASYNC110 - nothing says when it is back
                await asyncio.sleep(RETRY_SECONDS)

    async def _written(self, write: Callable[[], None]) -> bool:
        try:
            await asyncio.to_thread(write)
        except DatabaseError as error:
            if not self.trouble:
                _log.warning("resolver_cannot_publish", reason=str(error))
            self.trouble = f"the evidence cannot be saved: {error}"
        else:
            self.trouble = ""
        return not self.trouble

    def _add(self, write: Callable[[], None]) -> None:
        if self._waiting.full():
            self._waiting.get_nowait()
        self._waiting.put_nowait(write)
