"""Writes the house's offer into the database, from which web processes show it."""

import asyncio
import time
from collections.abc import Callable
from typing import Final

import structlog

from quorumbook.client.history.database import Database, DatabaseError, open_database
from quorumbook.cluster.runtime.catalogue.parlay_legs import LEGS, Offer, write_offer
from quorumbook.cluster.runtime.catalogue.store import LIMITS

_ROUND_SECONDS: Final = 0.5
_RETRY_SECONDS: Final = 1.0
_REWRITE_SECONDS: Final = 30.0
"""All rows are written again this often, because the database may have been restored."""
_log = structlog.get_logger()


class OfferPublisher:
    """While it fails, the published offer expires, and web processes take no parlays."""

    def __init__(self, address: str) -> None:
        """Write to the database at `address`."""
        self._address = address
        self._database: Database | None = None
        self._written: Offer | None = None
        self._rewrite_at = 0.0
        self.trouble = ""

    async def run(self, current: Callable[[], Offer]) -> None:
        """Publish until cancelled."""
        try:
            while True:
                await self._publish(current())
                await asyncio.sleep(_RETRY_SECONDS if self.trouble else _ROUND_SECONDS)
        finally:
            if self._database is not None:
                self._database.close()

    async def _publish(self, offer: Offer) -> None:
        if time.monotonic() >= self._rewrite_at:
            self._written, self._rewrite_at = None, time.monotonic() + _REWRITE_SECONDS
        if offer == self._written:
            return
        try:
            await asyncio.to_thread(self._write, offer, self._written)
            self._written, self.trouble = offer, ""
        except DatabaseError as error:
            if not self.trouble:
                _log.warning("parlays_not_published", reason=str(error))
            self._written, self.trouble = None, f"its legs are not published: {error}"

    def _write(self, offer: Offer, before: Offer | None) -> None:
        if self._database is None:
            self._database = open_database(self._address, create=False, limits=LIMITS)
        with self._database.transaction() as transaction:
            if before is None and not transaction.has_table(LEGS):
                raise DatabaseError("no web process of this release has created their table")
            write_offer(transaction, offer, before)
