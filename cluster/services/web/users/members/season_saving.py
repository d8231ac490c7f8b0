"""Saves members' totals in the background, after a season has begun or ended.

One transaction for all totals would block other writers for minutes, and sums over a season's
trades would fail once old events are deleted.
"""

import asyncio
from typing import Final

import structlog

from quorumbook.client.history.database import DatabaseError
from quorumbook.cluster.runtime.catalogue.season_totals import PAUSE_SECONDS, save_next_page
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.services.web.exchange.venue.owners import Owners

_IDLE_SECONDS: Final = 5.0
_log = structlog.get_logger()


async def keep_saving_season_totals(store: Store, owners: Owners) -> None:
    """Run until cancelled. Every web process does this, and each page is saved by one of them."""
    while True:
        await asyncio.sleep(_IDLE_SECONDS)
        if not owners.play_currency or store.failure:
            continue
        try:
            while await asyncio.to_thread(save_next_page, store.database):  # noqa: ASYNC110 - the pause is for other writers
                await asyncio.sleep(PAUSE_SECONDS)
        except DatabaseError as error:
            _log.warning("season_totals_not_saved", reason=str(error))
