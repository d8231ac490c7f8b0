"""Checks that the chain still has what the exchange has credited, until that is final."""

import time
from contextlib import suppress
from dataclasses import dataclass
from typing import TYPE_CHECKING, Final

from quorumbook.cluster.chain.vault_chain import ChainError
from quorumbook.cluster.settlement.alarms import RemovedEntryAlarm
from quorumbook.cluster.settlement.settler.venue_client import VenueClient

if TYPE_CHECKING:
    from quorumbook.cluster.chain.lookups.inbox_reader import InboxHash, InboxReader

CLOCK_MARGIN_S: Final = 10.0
"""By so much, the chain's clock may be ahead of this machine's."""
_FINALITY_LOOKS: Final = 30
"""Only one of so many looks asks whether the entry has become final."""


@dataclass
class _Credit:
    """The last credited entry. Its hash covers all earlier entries."""

    index: int
    hash: bytes
    known_since: float
    block: int | None = None
    """A block that had it."""
    looks: int = 0
    is_removed: bool = False
    is_final: bool = False

    def is_refuted_by(self, found: "InboxHash") -> bool:
        """Return whether lag cannot explain a block without this entry.

        One lagging provider can make the agreed block an old one. So a shorter inbox counts only
        in a block that is no older than one that had the entry, or was made after the credit.
        """
        return (
            any(found.hash)
            or (self.block is not None and found.block >= self.block)
            or found.seconds > self.known_since + CLOCK_MARGIN_S
        )


class CreditCheck:
    """A task of its own, so that no other alarm or slow request delays it."""

    def __init__(self, inbox: "InboxReader", exchange: VenueClient) -> None:
        """Compare the settler's own node with `inbox`."""
        self._inbox: Final = inbox
        self._exchange: Final = exchange
        self._credit: _Credit | None = None

    async def step(self) -> None:
        """Compare the last credit. Raises RemovedEntryAlarm, ChainError, ClientError."""
        state = await self._exchange.state()
        # A settler with the wrong vault has an alarm for that, and must not halt the exchange.
        if (
            not state
            or not state.inbox_cursor
            or (state.chain_id, state.address) != self._inbox.place
        ):
            return
        if self._credit is None or self._credit.hash != state.inbox_hash:
            self._credit = _Credit(state.inbox_cursor, state.inbox_hash, time.time())
        credit = self._credit
        if credit.is_final:
            return
        if credit.block is None or await self._inbox.peek_hash(credit.index) != credit.hash:
            await self._compare(credit)
        if credit.looks % _FINALITY_LOOKS == 0:
            with suppress(ChainError):  # The watcher reports providers without final blocks.
                final = await self._inbox.hash_at("finalized", credit.index)
                credit.is_final = final.hash == credit.hash
        credit.looks += 1

    async def _compare(self, credit: _Credit) -> None:
        found = await self._inbox.hash_at("latest", credit.index)
        if found.hash == credit.hash:
            credit.block, credit.is_removed = found.block, False
        elif credit.is_removed or credit.is_refuted_by(found):
            credit.block, credit.is_removed = None, True
            raise RemovedEntryAlarm(credit.index, is_confirmed=self._inbox.compares)
