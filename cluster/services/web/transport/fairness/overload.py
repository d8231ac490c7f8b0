"""Decides what an overloaded process refuses (load shedding): reads first, and then new orders.

Cancels pass none of these queues.
"""

from collections.abc import Callable, Hashable
from typing import Final

from quorumbook.cluster.services.web.transport.fairness.order_queue import OrderQueue
from quorumbook.cluster.services.web.transport.http.problems import Problem, overloaded
from quorumbook.cluster.services.web.transport.http.read_queue import OVERLOADED_SECONDS, ReadQueue


class Overload:
    """The queues in which requests wait before they start."""

    def __init__(self, clock: Callable[[], float]) -> None:
        """Start empty."""
        self._clock = clock
        self._refused_at = float("-inf")
        self.public_reads: Final = ReadQueue(clock)
        self.private_reads: Final = ReadQueue(clock, rounds_max=1)
        """Reads with a login or a key. They have their own queue, which visitors cannot fill."""
        self.orders: Final = OrderQueue(clock, self.order_refusal)
        self.refused_orders = 0

    @property
    def is_reported(self) -> bool:
        """Whether anything was refused lately."""
        if self.public_reads.is_overloaded or self.private_reads.is_overloaded:
            return True
        return self._clock() - self._refused_at < OVERLOADED_SECONDS

    async def read_turn(self, client: Hashable, *, is_private: bool) -> None:
        """Return when a read may start. Raises Problem."""
        await (self.private_reads if is_private else self.public_reads).turn(client)

    def check_room_for_reads(self) -> None:
        """Raise Problem while orders wait."""
        if self.orders.is_backed_up:
            raise self.private_reads.refusal()

    def order_refusal(self) -> Problem:
        """Count a refused order, and return its answer."""
        self.refused_orders += 1
        self._refused_at = self._clock()
        return overloaded()
