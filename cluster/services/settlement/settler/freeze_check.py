"""Finds out whether the vault is frozen, surely enough to halt the exchange."""

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import suppress
from typing import Final

from quorumbook.cluster.runtime.chain.vault_chain import Chain, ChainError
from quorumbook.cluster.services.settlement.settler.venue_client import VenueClient

AGAIN_S: Final = 60.0
"""A confirmed freeze is checked again after this time, because the chain may remove its block."""


class FreezeCheck:
    """A task of its own, so that no other alarm hides a freeze."""

    def __init__(
        self,
        chain: Chain,
        exchange: VenueClient,
        place: tuple[int, bytes],
        confirm: Callable[[], Awaitable[bool]],
    ) -> None:
        """Call `confirm` only when `chain`, whose answers the other tasks share, shows a freeze.

        `place` is the ID of that chain and the address of its vault.
        """
        self._chain: Final = chain
        self._exchange: Final = exchange
        self._place: Final = place
        self._confirm: Final = confirm
        self._confirmed_at = float("-inf")
        self.is_confirmed = False
        """What two providers have last agreed on. It stays while they do not answer."""

    async def step(self) -> None:
        """Look once. Raises ChainError, ClientError."""
        if not await self._is_due():
            return
        state = await self._exchange.state()
        # A settler with the wrong vault has an alarm for that, and must not halt the exchange.
        is_bound = state is not None and (state.chain_id, state.address) == self._place
        self.is_confirmed = is_bound and await self._confirm()
        self._confirmed_at = asyncio.get_running_loop().time()

    async def _is_due(self) -> bool:
        if self.is_confirmed:
            return asyncio.get_running_loop().time() >= self._confirmed_at + AGAIN_S
        with suppress(ChainError):  # The watcher reports that.
            return (await self._chain.progress("latest")).frozen
        return False
