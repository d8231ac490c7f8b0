"""Whether trades still reach the vault: settlement may be late, or the vault frozen.

A vault is usually frozen because its settlers are dead, and those halt nothing. So the web process
asks the chain itself. It does so only while it has requests, because providers count calls.

Only the chain makes the API say "frozen", because a halt has many causes. Providers of two
companies must agree, or one could tell users to leave.
"""

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import suppress
from typing import Final

from quorumbook.client import ClientError
from quorumbook.client.record_types.vault_records import BatchRecord, VaultRecord
from quorumbook.cluster.runtime.chain.lookups.freeze import Freeze
from quorumbook.cluster.services.web.exchange.venue.chain import Chain, ChainError
from quorumbook.cluster.services.web.transport.fairness.metering import shared_task
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.config import clocks
from quorumbook.contracts.addresses import checksummed

LATE_SECONDS: Final = 3_600
LOOK_SECONDS: Final = 30.0
_DEVELOPMENT_LOOK_SECONDS: Final = 5.0
_WAIT_SECONDS: Final = 1.0
"""For so long after a look has begun, requests wait for it. A silent provider delays no others."""
_QUIET_SECONDS: Final = 300.0
_NS: Final = 10**9


class VaultCondition:
    """What the last look has found. A look that fails changes nothing."""

    def __init__(
        self,
        chain: Chain | None,
        vault: Callable[[], Awaitable[VaultRecord | None]],
        batches: Callable[[], Awaitable[list[BatchRecord]]],
    ) -> None:
        """`vault` and `batches` ask the nodes."""
        self._chain: Final = chain
        self._vault: Final = vault
        self._batches: Final = batches
        is_development = chain is not None and chain.settings.is_development
        self._every_s: Final = _DEVELOPMENT_LOOK_SECONDS if is_development else LOOK_SECONDS
        self._looked_at = self._ended_at = float("-inf")
        self._looking: asyncio.Task[None] | None = None
        self._waiting: tuple[int, int] | None = None
        """The next batch that the vault needs, and since when it has changes, in seconds."""
        self.late_since: int | None = None
        """Since when changes have waited for the vault, in seconds, if that was over an hour."""
        self.freeze: Freeze | None = None
        """Only from the chain: a halt of the exchange is no freeze."""

    @property
    def is_outdated(self) -> bool:
        """Whether orders should wait for `refresh`. In a busy process, they never do."""
        return self._chain is not None and clocks.monotonic() > self._ended_at + _QUIET_SECONDS

    def require_not_frozen(self) -> None:
        """Raise Problem if the vault is known to be frozen. This never waits."""
        self.look_if_due()
        if self.freeze is None:
            return
        advice = "take your money out of it with /way-out.html or `quorumbook settlement escape`"
        if self.freeze.successor:
            advice = f"your cash moves to the next vault, {checksummed(self.freeze.successor)}"
        message = f"the vault is frozen permanently, so nothing can settle any more: {advice}"
        raise Problem(409, "vault_frozen", message)

    async def refresh(self) -> None:
        """Look if that is due, and wait briefly for the result."""
        self.look_if_due()
        left = self._looked_at + _WAIT_SECONDS - clocks.monotonic()
        if self._looking is not None and not self._looking.done() and left > 0:
            await asyncio.wait([self._looking], timeout=left)

    def look_if_due(self) -> None:
        """Begin a look, unless there was one recently."""
        now = clocks.monotonic()
        if now >= self._looked_at + self._every_s and (not self._looking or self._looking.done()):
            self._looked_at, self._looking = now, shared_task(self._look())

    async def _look(self) -> None:
        with suppress(ClientError):
            if (vault := await self._vault()) is not None:
                await asyncio.gather(self._note_freeze(vault), self._note_lateness(vault))
        self._ended_at = clocks.monotonic()

    async def _note_freeze(self, vault: VaultRecord) -> None:
        if self._chain is not None:
            with suppress(ChainError):
                self.freeze = await self._chain.freeze(vault)

    async def _note_lateness(self, vault: VaultRecord) -> None:
        """Decide now, or a batch that was noted before a quiet hour would look late."""
        with suppress(ClientError):
            await self._note_waiting(vault)
            since = self._waiting[1] if self._waiting else None
            self.late_since = since if since and clocks.time() > since + LATE_SECONDS else None

    async def _note_waiting(self, vault: VaultRecord) -> None:
        wanted = vault.posted + 1
        if vault.sequence >= wanted:
            sealed = [one.stamp_ns for one in await self._batches() if one.sequence == wanted]
            self._waiting = (wanted, sealed[0] // _NS) if sealed else None
        elif not vault.lanes:
            self._waiting = None
        elif self._waiting is None or self._waiting[0] != wanted:
            # Nodes seal no batch while too many are not final, and do not say since when.
            self._waiting = wanted, int(clocks.time())
