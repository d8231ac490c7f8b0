"""Feeds that begin when somebody needs them, and stay for a while for whoever comes next."""

import asyncio
from collections import OrderedDict
from collections.abc import Awaitable, Callable
from typing import Any, Final, Protocol

import structlog

from quorumbook.cluster.services.web.transport.fairness.metering import shared_task
from quorumbook.cluster.services.web.transport.http.problems import refused
from quorumbook.config import clocks

IN_USE_SECONDS: Final = 5.0
"""A feed counts as used for so long after it was returned: its caller may not listen yet."""
UNUSED_SECONDS: Final = 600.0
"""A feed that nobody has used for so long is closed."""
_SWEEP_SECONDS: Final = 60.0
_log = structlog.get_logger()


class Feed(Protocol):
    """What can be kept."""

    listeners: dict[object, Any]

    @property
    def ended(self) -> bool:
        """Whether it follows no more."""

    def close(self) -> None:
        """Follow no more."""


class KeptFeeds[Kept: Feed]:
    """One feed for each account or market, shared by all who use it."""

    def __init__(
        self,
        start: Callable[[int], Awaitable[Kept]],
        limit: int,
        setting: str,
        clock: Callable[[], float] = clocks.monotonic,
    ) -> None:
        """Begin feeds with `start`, up to `limit` of them. `setting` is the name of that limit."""
        self._start = start
        self.limit: Final = limit
        self._setting = setting
        self._clock = clock
        self._feeds: OrderedDict[int, tuple[Kept, float]] = OrderedDict()
        """With the time of the last use, the oldest first."""
        self._starting: dict[int, asyncio.Task[Kept]] = {}
        self._sweep: asyncio.TimerHandle | None = None
        self._warned_at = float("-inf")

    def __len__(self) -> int:
        """Return how many feeds count toward the limit."""
        return len(self._feeds) + len(self._starting)

    def running(self, number: int) -> Kept | None:
        """Return the feed of an account or a market if it runs already."""
        feed, _ = self._feeds.pop(number, (None, 0.0))
        if feed is None or feed.ended:
            return None
        self._feeds[number] = feed, self._clock()
        return feed

    async def of(self, number: int) -> Kept:
        """Return the feed of an account or a market. Raises ClientError; Problem at the limit."""
        feed = self.running(number)
        if feed is not None:
            return feed
        starting = self._starting.get(number)
        if starting is None:
            self._make_room()
            starting = self._starting[number] = shared_task(self._begin(number))
        return await asyncio.shield(starting)

    async def _begin(self, number: int) -> Kept:
        try:
            feed = await self._start(number)
        finally:
            del self._starting[number]
        self._feeds[number] = feed, self._clock()
        if self._sweep is None:
            self._sweep = asyncio.get_running_loop().call_later(_SWEEP_SECONDS, self._close_unused)
        return feed

    def _make_room(self) -> None:
        """Close the least recently used feed if that is necessary. Raises Problem."""
        if len(self) < self.limit:
            return
        now = self._clock()
        for number, (feed, used_at) in self._feeds.items():
            if feed.ended or (not feed.listeners and now - used_at > IN_USE_SECONDS):
                del self._feeds[number]
                feed.close()
                return
        if now - self._warned_at > _SWEEP_SECONDS:
            self._warned_at = now
            _log.warning("limit_reached", setting=self._setting, limit=self.limit)
        message = f"this server process follows {self.limit} {self._setting}, which is its limit"
        raise refused(f"too_many_{self._setting}", message, wait_ms=int(IN_USE_SECONDS * 1_000))

    def _close_unused(self) -> None:
        now = self._clock()
        for number, (feed, used_at) in list(self._feeds.items()):
            if feed.ended or (not feed.listeners and now - used_at > UNUSED_SECONDS):
                del self._feeds[number]
                feed.close()
        loop = asyncio.get_running_loop()
        self._sweep = loop.call_later(_SWEEP_SECONDS, self._close_unused) if self._feeds else None
