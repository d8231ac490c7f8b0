"""Limits the rate of public market data, so that it does not delay replies and private events.

A write to a socket takes the event loop about ten microseconds. Sending a thousand log entries a
second to each of a thousand subscribers would therefore need ten seconds of CPU time every second.
"""

from collections import deque
from collections.abc import Iterator
from typing import TYPE_CHECKING, Final

if TYPE_CHECKING:
    from asyncio import AbstractEventLoop, TimerHandle

    from quorumbook.node.gateway.gateway_limits import GatewayLimits

WRITES_A_TURN: Final = 8
"""Writes to sockets in one turn; then other work continues.

The number is small, because on a busy machine a process that uses the processor for long waits long
to get it again.
"""
STEPS_A_TURN: Final = 1_024
"""Subscribers visited in one turn, if they have nothing to receive."""

Work = Iterator[int]
"""Yields after each subscriber the number of writes that its work was worth, 0 for none."""


class PublicWrites:
    """Lets each task write to one socket at a time, at a steady total rate.

    If there is little to write, the next step of the loop writes it. Nothing is written within a
    call from outside, because such a call sees the venue between two entries.
    """

    def __init__(self, loop: AbstractEventLoop, limits: GatewayLimits) -> None:
        """Start without work."""
        self._loop = loop
        self._limits = limits
        self._work: deque[Work] = deque()
        self._timer: TimerHandle | None = None
        self._free_at = 0.0
        self._waiting_bytes = 0

    def add(self, work: Work) -> None:
        """Add a task."""
        self._work.append(work)
        if self._timer is None:
            self._wait(self._free_at - self._loop.time())

    def add_waiting_bytes(self, size: int) -> None:
        """Count `size` more bytes that wait for their turn, or fewer if it is below 0."""
        self._waiting_bytes += size
        if size > 0 and self._is_full and self._timer is not None:
            self._timer.cancel()
            self._wait(0.0)

    @property
    def _is_full(self) -> bool:
        return self._waiting_bytes > self._limits.public_bytes

    def _wait(self, seconds: float) -> None:
        self._timer = self._loop.call_later(max(0.0, seconds), self._go_on)

    def _go_on(self) -> None:
        """Run one turn, or several when too much is waiting: then memory matters more than time."""
        self._take_turn()
        while self._is_full and self._work:
            self._take_turn()
        self._timer = None
        if self._work:
            self._wait(self._free_at - self._loop.time())

    def _take_turn(self) -> None:
        written = 0
        steps = 0
        while self._work and written < WRITES_A_TURN and steps < STEPS_A_TURN:
            work = self._work.popleft()
            worth = next(work, None)
            if worth is not None:
                written += worth
                self._work.append(work)
            steps += 1
        # At most one missed turn is made up for, because many writes at once would delay others.
        a_turn = WRITES_A_TURN / self._limits.public_writes
        since = max(self._free_at, self._loop.time() - a_turn)
        self._free_at = since + written / self._limits.public_writes
