"""Keeps the commands of one connection in the order of its requests.

Requests are checked at the same time, and some wait for the database or a node. A cancel must still
not overtake the order before it.
"""

import asyncio
from collections import OrderedDict
from collections.abc import Sequence
from typing import Final

from quorumbook.client.commands.order_entry import OrderEntry
from quorumbook.cluster.services.web.transport.http.problems import refused
from quorumbook.cluster.services.web.views.meaning import Order

WAIT_SECONDS: Final = 10.0
"""For earlier requests. An order that has waited longer is stale, and is refused."""
Turns = OrderedDict["Turn", None]
"""Of the requests that may still send a command, the oldest first."""


class Turn:
    """The place of one request among those of its connection."""

    _is_first: asyncio.Future[None] | None = None
    sent: Order | str = ""
    """The order that the request has sent, or the name of another command."""
    quoted: Sequence[Order] = ()
    """The orders of its quote, if it has one."""

    def __init__(self, turns: Turns) -> None:
        """Take the last place."""
        self._turns = turns
        turns[self] = None

    @property
    def is_first(self) -> bool:
        """Whether all earlier requests have sent their command or have ended."""
        return next(iter(self._turns), self) is self

    async def wait(self, seconds: float = WAIT_SECONDS) -> None:
        """Return when this is the first. Raises Problem."""
        if self.is_first:
            return
        self._is_first = asyncio.get_running_loop().create_future()
        try:
            await asyncio.wait_for(self._is_first, seconds)
        except TimeoutError as error:
            message = "earlier requests of this connection still wait; nothing happened"
            raise refused("exchange_unavailable", message) from error

    def begin_sending(self, action: Order | str, orders: OrderEntry) -> OrderEntry:
        """Return what writes the command, before this task waits again. Raises Problem."""
        self.sent = action
        self.leave()
        return orders

    def check_rejection(self) -> None:
        """Raise Problem if a rejection may be that of a no-op in the command's place."""

    def leave(self) -> None:
        """Let the next request go on, once the running task waits or ends."""
        turns = self._turns
        if turns.pop(self, self) is None and turns:
            waiting = next(iter(turns))._is_first  # noqa: SLF001 - of the same class
            if waiting is not None and not waiting.done():
                waiting.set_result(None)
