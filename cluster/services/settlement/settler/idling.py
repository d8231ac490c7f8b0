"""Lets the tasks of a settler that polls very often sleep while nothing happens."""

import asyncio
from collections.abc import Callable
from contextlib import suppress
from typing import Final

from quorumbook.client.errors import ClientError
from quorumbook.cluster.runtime.chain.vault_chain import ChainError
from quorumbook.cluster.runtime.chain.watched_chain import Inbox
from quorumbook.cluster.services.settlement.settler.venue_client import VenueClient

LOOK_S: Final = 1.0
"""On a development chain, a deposit needs this long to become safe anyway."""
_SLEEP_S_MAX: Final = 10.0
"""For news that the cheap look misses, such as a freeze."""


class Idling:
    """One cheap look at the node and the chain replaces the polling of all tasks."""

    def __init__(self, inbox: Inbox, exchange: VenueClient, is_done: Callable[[int], bool]) -> None:
        """`is_done` tells whether the settler has no trouble, and no work left up to a batch."""
        self._inbox: Final = inbox
        self._exchange: Final = exchange
        self._is_done: Final = is_done
        self._awake: Final = asyncio.Event()
        self._awake.set()

    async def run(self) -> None:
        """Look until cancelled."""
        while True:
            if await self._is_idle():
                self._awake.clear()
            else:
                self._awake.set()
            await asyncio.sleep(LOOK_S)

    async def sleep(self) -> None:
        """Return when there may be work."""
        with suppress(TimeoutError):
            async with asyncio.timeout(_SLEEP_S_MAX):
                await self._awake.wait()

    async def _is_idle(self) -> bool:
        with suppress(ChainError, ClientError):  # The tasks wake up, and report it.
            state = await self._exchange.state()
            if state and not state.gas and not state.lanes and self._is_done(state.sequence):
                return await self._inbox.peek_progress() == (state.final, state.inbox_cursor)
        return False
