"""Checks that the chain still has what the exchange has credited, until that is final."""

import asyncio
import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from typing import Final

from quorumbook.cluster.runtime.chain.vault_chain import ChainError
from quorumbook.cluster.runtime.chain.watched_chain import Inbox, InboxHash
from quorumbook.cluster.services.settlement.alarms import RemovedEntryAlarm, UncheckedCreditAlarm
from quorumbook.cluster.services.settlement.settler.venue_client import VenueClient

CLOCK_MARGIN_S: Final = 10.0
"""By so much, the chain's clock may be ahead of this machine's."""
LAG_BLOCKS_MAX: Final = 480
"""A list drops a provider that lags by over a minute, at up to 8 blocks a second."""
UNCHECKED_S_MAX: Final = 30.0
_CONFIRMING_LOOKS: Final = 10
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
    missed_in: int | None = None
    """The first block that lacked it since then."""
    is_removed: bool = False
    is_proven: bool = False
    """Whether lag cannot explain the removal, even if this machine's clock is wrong."""
    is_final: bool = False

    def compare(self, found: InboxHash) -> None:
        """Judge one block. A single lagging provider can make the agreed block an old one."""
        if found.hash == self.hash:
            self.block, self.missed_in = found.block, None
            self.is_removed = self.is_proven = False
            return
        self.missed_in = found.block if self.missed_in is None else self.missed_in
        is_newer = found.seconds > self.known_since + CLOCK_MARGIN_S
        self.is_proven |= (
            any(found.hash)
            or (self.block is not None and found.block >= self.block)
            or (is_newer and found.block > self.missed_in + LAG_BLOCKS_MAX)
        )
        self.is_removed |= self.is_proven or is_newer


class CreditCheck:
    """A task of its own, so that no other alarm or slow request delays it."""

    def __init__(
        self,
        inbox: Inbox,
        exchange: VenueClient,
        *,
        is_fast: bool = False,
        time_ns: Callable[[], int] = time.time_ns,
    ) -> None:
        """Compare the settler's own node with `inbox`."""
        self._inbox: Final = inbox
        self._exchange: Final = exchange
        self._is_fast: Final = is_fast
        self._time_ns: Final = time_ns
        self._doubted_since: float | None = None
        self._credit: _Credit | None = None

    async def step(self) -> None:
        """Compare the last credit. Raises Alarm, ChainError, ClientError."""
        state = await self._exchange.state()
        # A settler with the wrong vault has an alarm for that, and must not halt the exchange.
        if (
            not state
            or not state.inbox_cursor
            or (state.chain_id, state.address) != self._inbox.place
        ):
            return
        credit = self._credit
        is_hidden = credit is not None and credit.is_proven and state.inbox_cursor > credit.index
        if credit is None or (credit.hash != state.inbox_hash and not is_hidden):
            credit = self._credit = _Credit(
                state.inbox_cursor, state.inbox_hash, self._time_ns() / 1e9
            )
        if credit.is_final:
            return
        if credit.block is None:  # The chain may have removed it before the first look.
            credit.block = self._inbox.block_with(credit.index, credit.hash)
        await self._compare(credit)
        if credit.is_removed:
            is_confirmed = credit.is_proven and self._inbox.opinions > 1
            raise RemovedEntryAlarm(credit.index, is_confirmed=is_confirmed)
        if credit.looks % _FINALITY_LOOKS == 0:
            with suppress(ChainError):  # The watcher reports providers without final blocks.
                final = await self._inbox.hash_at("finalized", credit.index)
                credit.is_final = final.hash == credit.hash
        credit.looks += 1

    async def _compare(self, credit: _Credit) -> None:
        """Ask two providers if there is doubt, and now and then: a peek may believe only one."""
        is_due = credit.block is None or self._doubted_since is not None
        is_due = is_due or credit.looks % _CONFIRMING_LOOKS == 0
        try:
            if is_due or await self._inbox.peek_hash(credit.index) != credit.hash:
                credit.compare(await self._inbox.hash_at("latest", credit.index))
        except ChainError:
            self._doubt(credit)
            raise
        if credit.missed_in is None:
            self._doubted_since = None
        else:  # The providers lag, or the chain has gone back and stands still.
            self._doubt(credit)

    def _doubt(self, credit: _Credit) -> None:
        now = asyncio.get_running_loop().time()
        self._doubted_since = self._doubted_since or now
        is_long = now >= self._doubted_since + UNCHECKED_S_MAX
        if self._is_fast and is_long and not credit.is_removed:
            raise UncheckedCreditAlarm(credit.index)
