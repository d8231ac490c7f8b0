"""Keeps a cancel behind the earlier orders of its account, on whichever connection they came.

Orders wait in queues that cancels skip. Without this, "cancel all" could be answered, and an order
from before it could enter the book afterwards.

A cancel waits only half a second for them, and then has them refused. Otherwise a runaway bot could
not be stopped.
"""

import asyncio
from collections.abc import Callable
from typing import Final

from quorumbook.cluster.services.web.transport.http.problems import Problem

WAIT_SECONDS: Final = 0.5
"""The longest wait of a cancel. Earlier orders that are still not sent then are refused."""


class Unsent:
    """A request with orders that has arrived, and has not been sent to the exchange."""

    __slots__ = ("account", "left", "parts", "refusal", "socket")

    def __init__(self, account: int, socket: object) -> None:
        """`socket` is the request's WebSocket, or None."""
        self.account: Final = account
        self.socket: Final = socket
        self.parts = 1
        """How many commands it has yet to send one by one."""
        self.refusal: Problem | None = None
        """Set if it may send nothing more."""
        self.left: asyncio.Future[None] | None = None
        """Exists only while a cancel waits."""


class UnsentOrders:
    """The unsent requests of each account."""

    def __init__(self, refusal: Callable[[], Problem]) -> None:
        """`refusal` counts a refused order, and returns its answer."""
        self._refusal = refusal
        self._of_account: dict[int, dict[object, set[Unsent]]] = {}

    def add(self, account: int, socket: object = None) -> Unsent:
        """Note a request that has arrived."""
        unsent = Unsent(account, socket)
        self._of_account.setdefault(account, {}).setdefault(socket, set()).add(unsent)
        return unsent

    def note_sending(self, unsent: Unsent) -> None:
        """Note that a command is written in this step. Raises Problem if it may not be."""
        if unsent.refusal is not None:
            raise unsent.refusal.copy()
        unsent.parts -= 1
        if unsent.parts <= 0:
            self.remove(unsent)

    def remove(self, unsent: Unsent) -> None:
        """Let later cancels go on. A second call does nothing."""
        sockets = self._of_account.get(unsent.account)
        if sockets is None or unsent not in sockets.get(unsent.socket, ()):
            return
        sockets[unsent.socket].remove(unsent)
        if not sockets[unsent.socket]:
            del sockets[unsent.socket]
        if not sockets:
            del self._of_account[unsent.account]
        if unsent.left is not None:
            unsent.left.set_result(None)

    async def wait(self, account: int, socket: object = None) -> None:
        """Return when each earlier request was sent or never will be.

        A WebSocket keeps the order of its own commands, so a cancel on `socket` skips those.
        """
        # The kernel reports ready connections in any order. So an order that came first may have
        # been read after this cancel, in the same round of the event loop.
        await asyncio.sleep(0)
        sockets = self._of_account.get(account, {})
        others = (some for name, some in sockets.items() if socket is None or name is not socket)
        earlier = [one for some in others for one in some]
        if not earlier:
            return
        waiting = {}
        for one in earlier:
            one.left = one.left or asyncio.get_running_loop().create_future()
            waiting[one.left] = one
        _, late = await asyncio.wait(waiting, timeout=WAIT_SECONDS)
        for future in late:
            waiting[future].refusal = self._refusal()
            self.remove(waiting[future])
