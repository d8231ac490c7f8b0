"""Measures how far a leader is from a majority of the nodes."""

import asyncio
from collections.abc import Callable
from functools import partial
from typing import Final

from quorumbook.node.consensus.replica import Replica

EVERY_SECONDS: Final = 1.0


class RoundTrips:
    """Times the heartbeats that confirm a read, once a second while this node leads.

    Unlike a commit, they need no write to a disk. Unlike other heartbeats, they have numbers that
    their answers repeat, and they are also sent under load.
    """

    def __init__(
        self, replica: Replica, now_ns: Callable[[], int], report: Callable[[int], None]
    ) -> None:
        """`report` gets the nanoseconds of each round trip. `now_ns` is the monotonic clock."""
        self._replica = replica
        self._now_ns = now_ns
        self._report = report
        self._timer: asyncio.TimerHandle | None = None

    def start(self) -> None:
        """Measure regularly until `stop`."""
        self._timer = asyncio.get_running_loop().call_later(EVERY_SECONDS, self.start)
        if self._replica.ready:
            self._replica.guard.read_index(partial(self._answered, self._now_ns()))
            self._replica.schedule_pass()

    def stop(self) -> None:
        """Measure no more."""
        if self._timer is not None:
            self._timer.cancel()

    def _answered(self, asked_ns: int, index: int | None) -> None:
        if index is not None:
            self._report(self._now_ns() - asked_ns)
