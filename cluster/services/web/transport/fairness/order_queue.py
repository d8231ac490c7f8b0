"""Admits new orders only as fast as the event loop completes them (admission control).

A cancel needs about ten rounds of the loop, and each round runs all work that is ready. So a burst
of orders waits here, where it costs nothing, and the rounds stay short. The queue counts owners and
not orders, because each owner's own share already limits how much it sends.
"""

import asyncio
from collections import OrderedDict
from collections.abc import Callable, Hashable
from typing import Final

from quorumbook.cluster.services.web.transport.http.problems import Problem

OWNERS_A_ROUND: Final = 8
_OWNERS_A_LONG_ROUND: Final = 3
SHORT_ROUND_SECONDS: Final = 0.02
"""After a longer round, fewer start."""
WAIT_SECONDS: Final = 1.5
WAITING_LEAST: Final = 32
"""While no more owners wait, none is refused: a pause of the whole machine is no overload."""
OWNERS_MAX: Final = 256
"""While so many wait, the orders of pages are refused before their login is checked."""
WAITING_MAX: Final = 4_096
"""Requests. Beyond this, a new one is refused at once."""
_Turn = asyncio.Future[bool]
"""True if the order may start, False if it is refused."""


class OrderQueue:
    """Starts the orders of a few owners in each round of the loop, first come, first served."""

    def __init__(self, clock: Callable[[], float], refusal: Callable[[], Problem]) -> None:
        """`refusal` counts a refused order, and returns its answer."""
        self._clock = clock
        self._refusal = refusal
        self._started: set[Hashable] = set()
        """The owners that may start orders in this round."""
        self._of_owner: OrderedDict[Hashable, tuple[float, list[_Turn]]] = OrderedDict()
        self.waiting = 0

    @property
    def is_backed_up(self) -> bool:
        """Whether so many orders wait that reads must give way."""
        return len(self._of_owner) > WAITING_LEAST

    @property
    def is_full(self) -> bool:
        """Whether a further owner would probably wait in vain."""
        return len(self._of_owner) >= OWNERS_MAX

    def try_start(self, owner: Hashable) -> bool:
        """Return whether an order may start without waiting."""
        started = self._started
        if owner not in started:
            if self._of_owner or len(started) >= OWNERS_A_ROUND:
                return False
            if not started:
                asyncio.get_running_loop().call_soon(self._next_round, self._clock())
            started.add(owner)
        return True

    async def turn(self, owner: Hashable) -> None:
        """Return when an order may start. Raises Problem if it would wait too long."""
        if self.try_start(owner):
            return
        if self.waiting >= WAITING_MAX:
            raise self._refusal()
        turn: _Turn = asyncio.get_running_loop().create_future()
        self._of_owner.setdefault(owner, (self._clock(), []))[1].append(turn)
        self.waiting += 1
        if not await turn:
            raise self._refusal()

    def _next_round(self, began: float) -> None:
        now = self._clock()
        self._started.clear()
        while self.is_backed_up and now - next(iter(self._of_owner.values()))[0] > WAIT_SECONDS:
            self._end_first(may_start=False)
        room = OWNERS_A_ROUND if now - began < SHORT_ROUND_SECONDS else _OWNERS_A_LONG_ROUND
        for _ in range(min(room, len(self._of_owner))):
            self._started.add(self._end_first(may_start=True))
        if self._started:
            asyncio.get_running_loop().call_soon(self._next_round, now)

    def _end_first(self, *, may_start: bool) -> Hashable:
        owner, (_, turns) = self._of_owner.popitem(last=False)
        self.waiting -= len(turns)
        for turn in turns:
            if not turn.cancelled():
                turn.set_result(may_start)
        return owner
