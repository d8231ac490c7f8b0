"""Who waits until the window has room for another command: first come, first served."""

import asyncio
from collections import OrderedDict
from itertools import islice

from quorumbook.client.transport.deadline import Deadline


class WindowTurns:
    """Wakes only as many of those who wait as there is room for.

    To wake all of them for each reply costs the square of their number.
    """

    def __init__(self) -> None:
        """Start with nobody."""
        self.waiting: OrderedDict[object, asyncio.Future[None]] = OrderedDict()

    def wake(self, count: int) -> None:
        """Wake the first `count` of those who wait."""
        for turn in islice(self.waiting.values(), max(0, count)):
            if not turn.done():
                turn.set_result(None)

    def wake_all(self) -> None:
        """Wake everybody: no reply will make room any more."""
        self.wake(len(self.waiting))

    async def wait(self, place: object, deadline: Deadline | None) -> None:
        """Return when it is the turn of `place`, which stays in the queue until `leave`.

        Raises TimeoutError.
        """
        turn = asyncio.get_running_loop().create_future()
        self.waiting[place] = turn  # Who has waited before keeps the place.
        async with asyncio.timeout_at(None if deadline is None else deadline.at):
            await turn

    def leave(self, place: object) -> None:
        """Take `place` out of the queue, if it is there."""
        self.waiting.pop(place, None)
