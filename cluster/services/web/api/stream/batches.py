"""Prices for many viewers: one message for each connection, at most four times a second.

Writing to a socket is most of a viewer's cost. Connections that watch the same get the same bytes.
"""

import asyncio
from collections import Counter
from collections.abc import Iterable
from typing import Final, Protocol

from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.stream.messages import Channel, Heartbeat, encode
from quorumbook.cluster.services.web.api.stream.outbox import step_end
from quorumbook.cluster.services.web.api.stream.watched import Watched, WatchedFeed, WatchedTicker
from quorumbook.cluster.services.web.transport.http.fragments import text_frame
from quorumbook.config import clocks

BATCH_SECONDS: Final = 0.25
_LONGEST_SECONDS: Final = 1.0
_SHARE_OF_TIME: Final = 1 / 6
_HEARTBEAT_SECONDS: Final = 0.9
"""So every fourth batch has a heartbeat, also if a timer is early."""
_WRITES_AT_ONCE: Final = 20
"""Between two looks at the clock."""
Name = tuple[Channel, int]
Names = frozenset[Name]


class Viewer(Protocol):
    """A connection."""

    is_slow: bool

    def write(self, frame: bytes) -> None:
        """Send a whole frame."""


class Batches:
    """Who watches what."""

    def __init__(self, services: Services) -> None:
        """Begin with nobody."""
        self._services = services
        self.names_of: Final[dict[object, Names]] = {}
        self._groups: dict[Names, set[Viewer]] = {}
        self._needs_state: set[Viewer] = set()
        self._watched: dict[Name, Watched] = {}
        self._group_counts: Counter[Name] = Counter()

    def watch(self, viewer: Viewer, names: Names) -> None:
        """Replace what a viewer watches. Its next batch has the state of all of it."""
        if names and names not in self._groups:
            self._groups[names] = set()
            self._group_counts.update(names)
            self._watched.update((one, self._start(*one)) for one in names - self._watched.keys())
        before = self.names_of.pop(viewer, None)
        self._needs_state.discard(viewer)
        if names:
            self.names_of[viewer] = names
            self._groups[names].add(viewer)
            self._needs_state.add(viewer)
        if before and before != names:
            self._leave(viewer, before)

    async def run(self) -> None:
        """Send batches for as long as the process runs. Beyond its capacity, they come later."""
        beat_at = 0.0
        while True:
            began, heartbeat = clocks.monotonic(), b""
            if began - beat_at >= _HEARTBEAT_SECONDS:
                is_live = self._services.markets.is_live
                beat_at, heartbeat = began, encode(Heartbeat(clocks.time_ns() // 10**6, is_live))
            await self.send(heartbeat)
            # A busy process sends less often, so that most of its time is left for orders.
            took = clocks.monotonic() - began
            await asyncio.sleep(
                min(max(BATCH_SECONDS, took / _SHARE_OF_TIME), _LONGEST_SECONDS) - took
            )

    async def send(self, heartbeat: bytes) -> None:
        """Send each viewer one batch, unless it would be empty."""
        # News and states are of one moment. Who comes later waits for the next batch.
        news = {name: found for name, one in self._watched.items() if (found := one.news())}
        newcomers, self._needs_state = self._needs_state, set()
        wanted: set[Name] = set().union(*{self.names_of[one] for one in newcomers})
        states = {name: self._watched[name].state() for name in wanted}
        work, until = 0, step_end(clocks.thread_time())
        for names, viewers in [(names, set(group)) for names, group in self._groups.items()]:
            for messages, readers in ((news, viewers - newcomers), (states, viewers & newcomers)):
                frame = _frame([*map(messages.get, names), heartbeat]) if readers else b""
                work += len(names) // 50  # Joining so many takes as long as a write.
                for viewer in readers if frame else ():
                    if not viewer.is_slow:
                        viewer.write(frame)
                    elif viewer in self.names_of:
                        self._needs_state.add(viewer)
                    if (work := work + 1) >= _WRITES_AT_ONCE:
                        work = 0
                        if (paused_at := clocks.thread_time()) >= until:
                            await asyncio.sleep(0)
                            until = step_end(paused_at)

    def _start(self, channel: Channel, market: int) -> Watched:
        if channel == "tickers":
            return WatchedTicker(self._services.markets, market)
        return WatchedFeed(self._services.market_feeds, channel, market)

    def _leave(self, viewer: Viewer, names: Names) -> None:
        self._groups[names].remove(viewer)
        if self._groups[names]:
            return
        del self._groups[names]
        for name in names:
            self._group_counts[name] -= 1
            if not self._group_counts[name]:
                del self._group_counts[name]
                self._watched.pop(name).close()


def _frame(messages: Iterable[bytes | None]) -> bytes:
    joined = b",".join(filter(None, messages))
    return text_frame(b'{"type":"batch","messages":[%b]}' % joined) if joined else b""
