"""Reports inbox entries a few seconds after their block, long before it is final."""

import asyncio
from typing import Final

import structlog

from quorumbook.cluster.runtime.chain.watched_chain import Inbox
from quorumbook.cluster.services.settlement.settler.chain_watcher import ChainWatcher
from quorumbook.cluster.services.settlement.settler.stopper import Stopper
from quorumbook.cluster.services.settlement.settler.venue_client import VenueClient

LOOK_S: Final = 2.0
"""Time between two requests for the length of the inbox."""
UNPOSTED_MAX_S: Final = 1_800
"""If the `safe` block is older, the sequencer is not posting to Ethereum, and may lose blocks."""
_POSTING_LOOK_S: Final = 60.0
_log = structlog.get_logger()


class FastDeposits:
    """While it stands still, the watcher still reports each entry once that is final."""

    def __init__(
        self, inbox: Inbox, exchange: VenueClient, watcher: ChainWatcher, stopper: Stopper
    ) -> None:
        """Report through `watcher`, as long as `stopper` could halt the exchange."""
        self._inbox: Final = inbox
        self._exchange: Final = exchange
        self._watcher: Final = watcher
        self._stopper: Final = stopper
        self._is_posting = True
        self._posting_checked_at = float("-inf")
        self.is_waiting = False
        """Whether an entry is on its way, so that the next look should come sooner."""

    @property
    def is_active(self) -> bool:
        """Whether entries are reported before they are final."""
        return self._is_posting and self._stopper.is_ready

    async def step(self) -> None:
        """Report the entries that are deep enough. Raises Alarm, ChainError, ClientError."""
        self.is_waiting = False
        await self._check_posting()
        state = await self._exchange.state()
        if state is None or not self.is_active or not self._watcher.has_checked_vault:
            return
        _, count = await self._inbox.peek_progress()
        if self._watcher.has_unreported(state, count):
            # The engine does not check that hashes form a chain. If reports ran ahead during a
            # reorganisation, a new entry could be credited after a removed one, and hide it.
            await self._watcher.report_entries(state, count, self._inbox.deep_entries, at_once=1)
            self.is_waiting = True

    async def _check_posting(self) -> None:
        now = asyncio.get_running_loop().time()
        if now < self._posting_checked_at + _POSTING_LOOK_S:
            return
        seconds = await self._inbox.unposted_seconds()
        is_posting = seconds <= UNPOSTED_MAX_S
        if is_posting and not self._is_posting:
            _log.info("fast_deposits_resumed")
        elif self._is_posting and not is_posting:
            _log.warning("fast_deposits_suspended", unposted_seconds=seconds)
        self._is_posting, self._posting_checked_at = is_posting, now
