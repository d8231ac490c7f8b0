"""Reads take turns, so that a crowd delays no order and no cancel.

The event loop runs all that is ready before it reads the sockets again. So reads start one at a
time, each after the loop has had room for other work.
"""

import asyncio
from collections import OrderedDict, deque
from collections.abc import Callable, Hashable
from typing import Final

from quorumbook.cluster.services.web.transport.http.problems import Problem, refused
from quorumbook.config import clocks

WAIT_SECONDS: Final = 0.5
"""Of this process's processor time: a pause of the whole machine is no overload."""
LONGEST_WAIT_SECONDS: Final = 2.0
"""Of real time, for a process that gets only a part of a core."""
VISITOR_WAIT_SECONDS: Final = WAIT_SECONDS / 2
"""New visitors are refused first, so that the others get a whole page."""
WAITING_LEAST: Final = 32
"""While no more reads wait, none is refused."""
WAITING_MAX: Final = 4_096
"""Beyond this, a new read is refused at once."""
OVERLOADED_SECONDS: Final = 30.0
"""For so long after a refusal, the process reports that it is overloaded."""
_QUIET_SECONDS: Final = 0.002
"""A round of the loop that takes no longer has left room."""
_ROUNDS_MAX: Final = 8
"""Between two reads, however busy the loop is."""
_REFUSED_AT_ONCE: Final = 4
"""In one round: a refusal takes time too, and its client may ask again at once."""
_RETRY_MS: Final = 2_000
_Turn = asyncio.Future[bool]
"""True if the read may start, False if it is refused."""


class ReadQueue:
    """Serves the clients in turn, so one that sends many reads waits longest."""

    def __init__(
        self,
        clock: Callable[[], float],
        processor_time: Callable[[], float] = clocks.process_time,
        rounds_max: int = _ROUNDS_MAX,
    ) -> None:
        """Start at least one read in `rounds_max` rounds of the loop."""
        self._rounds_max = rounds_max
        self._clock = clock
        self._processor_time = processor_time
        self._of_client: OrderedDict[Hashable, deque[_Turn]] = OrderedDict()
        self._by_age: deque[tuple[float, float, Hashable, _Turn]] = deque()
        """With the processor time and the real time of their arrival."""
        self._is_running = False
        self._refused_at = float("-inf")
        self.waiting = 0
        self.refusals = 0

    @property
    def is_overloaded(self) -> bool:
        """Return whether a read was refused lately."""
        return self._clock() - self._refused_at < OVERLOADED_SECONDS

    def refusal(self) -> Problem:
        """Count a refused read, and return its answer."""
        self.refusals += 1
        self._refused_at = self._clock()
        message = "this server is too busy for this read, because cancels and orders go first"
        return refused("overloaded", message, wait_ms=_RETRY_MS)

    async def turn_of_visitor(self, client: Hashable) -> None:
        """Do the same as `turn` for the first request of a visit, which many others follow."""
        if self.waiting > WAITING_LEAST:
            since, *_ = self._by_age[0]
            if self._processor_time() - since >= VISITOR_WAIT_SECONDS:
                raise self.refusal()
        await self.turn(client)

    async def turn(self, client: Hashable) -> None:
        """Return when a read may start. Raises Problem if it has waited too long."""
        loop = asyncio.get_running_loop()
        if not self._is_running:
            self._is_running = True
            loop.call_soon(self._next, self._processor_time(), 1)
            return
        if self.waiting >= WAITING_MAX:
            raise self.refusal()
        turn: _Turn = loop.create_future()
        self._of_client.setdefault(client, deque()).append(turn)
        self._by_age.append((self._processor_time(), self._clock(), client, turn))
        self.waiting += 1
        if not await turn:
            raise self.refusal()

    def _next(self, round_began: float, rounds: int) -> None:
        """Run once in each round of the loop, until nothing waits."""
        now = self._processor_time()
        has_room = self._refuse_old(now) and now - round_began < _QUIET_SECONDS
        if has_room or rounds >= self._rounds_max:
            if not self._of_client:
                self._is_running = False
                return
            client = next(iter(self._of_client))
            self._of_client.move_to_end(client)
            self._end_first(client, may_start=True)
            rounds = 0
        asyncio.get_running_loop().call_soon(self._next, now, rounds + 1)

    def _refuse_old(self, now: float) -> bool:
        """Return False if more reads may have waited too long."""
        left = _REFUSED_AT_ONCE
        while self._by_age and left:
            since, arrived_at, client, turn = self._by_age[0]
            turns = self._of_client.get(client)
            if turns and turns[0] is turn:  # Else it has started.
                is_overdue = self._clock() - arrived_at > LONGEST_WAIT_SECONDS
                if (now - since < WAIT_SECONDS and not is_overdue) or self.waiting <= WAITING_LEAST:
                    break
                self._end_first(client, may_start=False)
                left -= not is_overdue  # Those must go, or they would pile up in long rounds.
            self._by_age.popleft()
        return left > 0

    def _end_first(self, client: Hashable, *, may_start: bool) -> None:
        turn = self._of_client[client].popleft()
        if not self._of_client[client]:
            del self._of_client[client]
        self.waiting -= 1
        if not turn.cancelled():
            turn.set_result(may_start)
