"""Compares the clock of this machine with the exchange's time.

Signed commands, the timestamps of API keys and the prices of parlays all depend on that clock.
"""

import asyncio
from contextlib import suppress
from typing import Final

import structlog

from quorumbook.client import ClientError
from quorumbook.client.queries import Queries
from quorumbook.config import clocks
from quorumbook.node.domain.terms import Intent
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

OFFSET_SECONDS_MAX: Final = 2.0
"""The leader's own clock may be half a second from those of the other nodes."""
_PERIOD_SECONDS: Final = 30.0
_AGAIN_SECONDS: Final = 2.0
_log = structlog.get_logger()


class OwnClock:
    """Knows how far this machine's clock is from the exchange's."""

    def __init__(self, queries: Queries) -> None:
        """Assume a right clock until `run` has compared it."""
        self._queries = queries
        self.offset_seconds = 0.0
        """How far it is ahead at least; negative if it is behind."""

    @property
    def trouble(self) -> str:
        """What is wrong with the clock; "" if it is right."""
        if abs(self.offset_seconds) <= OFFSET_SECONDS_MAX:
            return ""
        direction = "ahead of" if self.offset_seconds > 0 else "behind"
        return (
            f"the clock of this web server is {abs(self.offset_seconds):,.0f} seconds {direction} "
            "the exchange's"
        )

    async def run(self) -> None:
        """Compare the clocks until cancelled."""
        while True:
            pause_seconds = _AGAIN_SECONDS
            with suppress(ClientError):  # The check `exchange` reports nodes that do not answer.
                await self.compare()
                pause_seconds = _PERIOD_SECONDS
            await asyncio.sleep(pause_seconds)

    async def compare(self) -> None:
        """Ask the leader for its time, and log a wrong clock. Raises ClientError."""
        was_wrong, asked_ns = bool(self.trouble), clocks.time_ns()
        # The log's time stands still while nobody trades. A preview has the time that an order
        # would get now, even if that order would be rejected.
        preview = await self._queries.preview(1, Intent.BUY_YES, 1, 1, account=1)
        # The answer was made at some moment of the round trip, so a slow one proves nothing.
        nearest_ns = min(max(preview.stamp_ns, asked_ns), clocks.time_ns())
        self.offset_seconds = (nearest_ns - preview.stamp_ns) / NANOSECONDS_PER_SECOND
        if self.trouble:
            _log.error("clock_wrong", reason=self.trouble, advice="repair NTP on this machine")
        elif was_wrong:
            _log.info("clock_right_again")
