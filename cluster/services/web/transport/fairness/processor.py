"""One client's share of the event loop's processor time.

The time is measured after it was used, so it cannot be refused. Instead, the client's next work
waits (backpressure). Two rules decide that:

- A client that has used up its token bucket waits until the debt is repaid.
- A client that keeps the loop busy while others are active starts only one piece of work in each
  round of the loop. The loop reads all sockets between two rounds, so the others get their turn.
"""

import asyncio
from collections.abc import Callable, Hashable
from functools import partial
from typing import Final

from quorumbook.cluster.services.web.transport.fairness.token_bucket import Rate, TokenBucket
from quorumbook.config import clocks
from quorumbook.node.round_robin import RoundRobin

DEBT_SECONDS_MAX: Final = 1.0
"""The longest pause between two pieces of a client's work on the event loop."""
ACTIVE_SECONDS: Final = 1.0
"""A client counts as active for so long after it has used the processor."""
_BUSY_SECONDS: Final = 0.001
"""A client keeps the loop busy once it has used this much more than half of the loop's time."""
_RECENT_SECONDS_MAX: Final = 0.01


class Activity:
    """What the shares of one process know about each other."""

    def __init__(self) -> None:
        """Start with nobody active."""
        self.newest: object = None
        """The client that has used the processor last."""
        self.contended_until = 0.0
        self.delays = 0
        """How many pieces of work have waited for a client's debt."""

    @property
    def is_contended(self) -> bool:
        """Whether at least two clients are active."""
        return clocks.monotonic() < self.contended_until


class ProcessorShare:
    """Counts a client's processor time, and holds its work back while it has used too much."""

    __slots__ = (
        "_activity",
        "_at",
        "_bucket",
        "_client",
        "_debt_max",
        "_debt_until",
        "_recent",
        "_waiting",
    )

    def __init__(
        self, client: object, rate: Rate, activity: Activity, debt_max: float = DEBT_SECONDS_MAX
    ) -> None:
        """`rate` is in seconds of processor time. A debt beyond `debt_max` seconds is forgiven."""
        self._debt_max = debt_max
        self._client = client
        self._activity = activity
        self._at = clocks.monotonic()
        self._bucket = TokenBucket(rate, self._at)
        self._debt_until = 0.0
        self._recent = 0.0
        self._waiting: RoundRobin[Hashable, Callable[[], None]] | None = None

    def set_rate(self, rate: Rate) -> None:
        """Begin again with a full bucket of another rate."""
        self._bucket = TokenBucket(rate, clocks.monotonic())

    @property
    def must_wait(self) -> bool:
        """Whether new work has to wait for its turn."""
        if self._waiting is not None:
            return True
        if not self._debt_until and self._recent <= _BUSY_SECONDS:
            return False
        now = clocks.monotonic()
        is_busy = self._recent - (now - self._at) / 2 > _BUSY_SECONDS
        return now < self._debt_until or (is_busy and self._activity.is_contended)

    @property
    def debt_seconds(self) -> float:
        """How long it takes until the debt is repaid."""
        return max(0.0, self._debt_until - clocks.monotonic())

    def charge(self, seconds: float) -> None:
        """Count processor time that was used, or the price of work that others have to do."""
        now, activity = clocks.monotonic(), self._activity
        debt = self._bucket.borrow(seconds, now, self._debt_max)
        self._debt_until = now + debt if debt else 0.0
        recent = self._recent - (now - self._at) / 2
        recent = seconds + recent if recent > 0 else seconds
        self._recent = recent if recent < _RECENT_SECONDS_MAX else _RECENT_SECONDS_MAX  # noqa: FURB136 - faster than min()
        self._at = now
        if activity.newest is not self._client:
            activity.newest, activity.contended_until = self._client, now + ACTIVE_SECONDS

    def charge_background(self, seconds: float) -> bool:
        """Count work that does not make its client active. Return whether it is in debt now."""
        now = clocks.monotonic()
        debt = self._bucket.borrow(seconds, now, self._debt_max)
        self._debt_until = now + debt if debt else 0.0
        return debt > 0

    def waiting(self, kind: Hashable) -> int:
        """Return how many pieces of work of one kind wait."""
        return 0 if self._waiting is None else self._waiting.count(kind)

    def call_in_turn(self, kind: Hashable, work: Callable[[], None]) -> None:
        """Call `work` when it is its turn.

        The kinds take turns among each other. So an owner's cancel does not wait behind a thousand
        other requests of that owner's runaway bot.
        """
        if self._waiting is None:
            self._waiting = RoundRobin()
            asyncio.get_running_loop().call_soon(self._start_next)
        self._waiting.add(kind, work)
        if self._debt_until:
            self._activity.delays += 1

    async def turn(self, kind: Hashable) -> None:
        """Return when it is the turn of the calling task."""
        future: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        self.call_in_turn(kind, partial(_wake, future))
        await future

    def _start_next(self) -> None:
        loop, waiting = asyncio.get_running_loop(), self._waiting
        debt = self._debt_until - clocks.monotonic()
        if not waiting:
            self._waiting = None
        elif debt > 0:
            loop.call_later(max(debt, 0.001), self._start_next)  # The loop's timers count in ms.
        else:
            try:
                waiting.pop()[1]()
            finally:
                loop.call_soon(self._start_next)  # It runs after the task that was just woken.


def _wake(future: asyncio.Future[None]) -> None:
    if not future.done():
        future.set_result(None)
