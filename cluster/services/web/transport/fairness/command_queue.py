"""Shares the process's one session with the exchange among owners, in round robin.

The exchange executes a session's commands in their order. Whatever this process has sent delays all
later commands, so owners wait here instead, where the order can still change.
"""

import asyncio
from collections import OrderedDict, deque
from collections.abc import Callable, Hashable
from typing import Final

from quorumbook.client import NotConnectedError
from quorumbook.cluster.services.web.transport.fairness.processor import Activity
from quorumbook.cluster.services.web.transport.http.problems import OverloadedError
from quorumbook.config import clocks

IN_FLIGHT_MAX: Final = 1_024
"""Commands without a reply. It is the size of the session's window."""
RESERVED: Final = 256
"""Of those, how many are only for cancels while several clients are active."""
OF_OWNER_MAX: Final = 100
"""Of those, how many one owner may have while other clients are active. Its cancels may have
as many again."""
WAITING_MAX: Final = 2_048
"""Requests of one owner, and owners, beyond which no more orders wait. For cancels it is double."""
_REPLIES_SECONDS: Final = 1.0
WAIT_SECONDS: Final = 10.0
"""A command that has waited longer is stale, and is refused."""
PART_SIZE: Final = 200
"""A longer list of commands is sent in parts, and other owners go in between."""
_Waiting = deque[tuple[int, bool, asyncio.Future[None]]]


class CommandQueue:
    """Counts each owner's commands in flight. A batch starts whole once there is any room."""

    def __init__(self, activity: Activity, on_refusal: Callable[[], object] = bool) -> None:
        """Start empty. `on_refusal` counts a command for which there was no room."""
        self._activity = activity
        self._on_refusal = on_refusal
        self._answered = 0
        self._total = 0
        self._in_flight: dict[Hashable, int] = {}
        self._waiting: dict[Hashable, _Waiting] = {}
        self._ready: OrderedDict[Hashable, None] = OrderedDict()
        """Owners that wait and are below their own limit, the next one first."""
        self._cancelling: OrderedDict[Hashable, None] = OrderedDict()
        """The same for owners whose next command is a cancel. They go first."""
        self.waiting = 0
        """How many requests wait."""

    def try_enter(self, owner: Hashable, count: int, *, is_cancel: bool = False) -> bool:
        """Count commands that are sent now, or return False if they have to wait."""
        if owner in self._waiting or self._is_full(is_cancel=is_cancel):
            return False
        if not self._has_room(owner, is_cancel=is_cancel):
            return False
        self._add(owner, count)
        return True

    async def enter(self, owner: Hashable, count: int, *, is_cancel: bool = False) -> None:
        """Return when the commands may be sent, and count them. Raises NotConnectedError."""
        if self.try_enter(owner, count, is_cancel=is_cancel):
            return
        if len(self._waiting.get(owner, self._waiting)) >= WAITING_MAX * (2 if is_cancel else 1):
            self._on_refusal()
            raise OverloadedError("too many commands wait: this was not sent")
        turn: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        self._waiting.setdefault(owner, deque()).append((count, is_cancel, turn))
        self._start_waiting(owner)
        self.waiting += 1
        try:
            async with asyncio.timeout(WAIT_SECONDS):
                await turn
        except BaseException as error:
            if not turn.cancelled():
                self.leave(owner, count)  # Its turn came in the same moment.
            if isinstance(error, TimeoutError):
                why = "earlier commands have no reply: this was not sent"
                raise NotConnectedError(why) from error
            raise
        finally:
            self.waiting -= 1

    def leave(self, owner: Hashable, count: int) -> None:
        """Note that commands have their replies, and start those that are next."""
        self._add(owner, -count)
        self._answered += count
        if self._waiting:
            self._start_waiting(owner)

    async def wait_for_replies(self, owner: Hashable) -> None:
        """Wait briefly until the owner's commands so far are executed, so that a query has them."""
        sent, deadline = self._answered + self._total, clocks.monotonic() + _REPLIES_SECONDS
        while owner in self._in_flight and self._answered < sent and clocks.monotonic() < deadline:  # noqa: ASYNC110 - an event would cost every reply
            await asyncio.sleep(0.002)

    def _start_waiting(self, changed: Hashable) -> None:
        self._note_if_ready(changed)
        while ready := self._cancelling or self._ready:
            if self._is_full(is_cancel=ready is self._cancelling):
                return
            owner, _ = ready.popitem(last=False)
            count, _, turn = self._waiting[owner].popleft()
            if not self._waiting[owner]:
                del self._waiting[owner]
            if not turn.cancelled():
                self._add(owner, count)
                turn.set_result(None)
            self._note_if_ready(owner)

    def _note_if_ready(self, owner: Hashable) -> None:
        if owner in self._waiting:
            _, is_cancel, _ = self._waiting[owner][0]
            if self._has_room(owner, is_cancel=is_cancel):
                (self._cancelling if is_cancel else self._ready)[owner] = None

    def _is_full(self, *, is_cancel: bool) -> bool:
        if self._total < IN_FLIGHT_MAX - RESERVED:
            return False
        return self._total >= IN_FLIGHT_MAX or (not is_cancel and self._activity.is_contended)

    def _has_room(self, owner: Hashable, *, is_cancel: bool) -> bool:
        most = 2 * OF_OWNER_MAX if is_cancel else OF_OWNER_MAX
        return self._in_flight.get(owner, 0) < most or not self._activity.is_contended

    def _add(self, owner: Hashable, count: int) -> None:
        self._total += count
        if in_flight := self._in_flight.pop(owner, 0) + count:
            self._in_flight[owner] = in_flight
