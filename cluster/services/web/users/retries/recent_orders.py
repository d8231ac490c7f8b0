"""An account's orders of the last minutes, whichever process has placed them.

The exchange rejects the client order id of an open order, and of the last 256 closed ones by
default. At the allowed rate that is half a second, so web processes remember orders for longer.
"""

import asyncio
from collections.abc import Awaitable, Callable, Iterable, Sequence
from typing import Final

from quorumbook.client import NewOrder
from quorumbook.client.event_types.events import Event
from quorumbook.cluster.services.web.users.retries.answers import WINDOW_SECONDS
from quorumbook.cluster.services.web.users.retries.past_orders import PastOrders
from quorumbook.config import clocks
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

_WINDOW_NS: Final = int(WINDOW_SECONDS * NANOSECONDS_PER_SECOND)
_FIRST_PAGE: Final = 256
"""Events. Each further page is eight times as long."""
_SWEEP_SECONDS: Final = 30.0
_COMPARISONS_MAX: Final = 2_000
ReadEvents = Callable[[int, int], Awaitable[list[Event]]]
"""Returns the account's events after one sequence and up to another, as far as nodes have them."""


class RecentOrders:
    """Follows an account's events, and reads the earlier ones when they are needed."""

    def __init__(self, sequence: int, read: ReadEvents) -> None:
        """Begin after this sequence of the account's stream."""
        self._first_sequence = sequence
        self._read = read
        self._began_ns = clocks.time_ns()
        self._orders: Final = PastOrders()
        self.get: Final = self._orders.get
        """Returns the newest order with a client order id."""
        self._sent: dict[int, int] = {}
        """When this process sent the orders whose events have not come."""
        self._foreign_ns = 0
        self._is_loaded = not sequence
        self._loading: asyncio.Task[None] | None = None
        self._sweep: asyncio.TimerHandle | None = None

    @property
    def is_complete(self) -> bool:
        """Whether the whole window is known."""
        return self._is_loaded or self._began_ns < _window_start()

    @property
    def has_other_senders(self) -> bool:
        """Whether an order of the window did not come through this process."""
        return self._foreign_ns > _window_start()

    @property
    def are_all_own(self) -> bool:
        """Whether the whole window is known, and all of it came through this process."""
        start_ns = clocks.time_ns() - _WINDOW_NS
        return (self._is_loaded or self._began_ns < start_ns) and self._foreign_ns <= start_ns

    @property
    def is_empty(self) -> bool:
        """Whether no recent order is known, or was sent."""
        return not (self._orders or self._sent)

    def is_on_its_way(self, client_order_id: int | None) -> bool:
        """Return whether this process has sent an order of which no event has come."""
        return client_order_id in self._sent

    def may_have_come_elsewhere(self, orders: Sequence[NewOrder], since_ns: int) -> bool:
        """Return whether another sender may have placed one of these orders since that time."""
        for count, past in enumerate(self._orders.newest_first()):
            if past.stamp_ns < since_ns:
                break
            if count * len(orders) > _COMPARISONS_MAX:
                return True
            if not past.is_own and any(map(past.matches, orders)):
                return True
        return False

    def note_sent(self, client_order_id: int | None) -> None:
        """Note that this process sends an order."""
        self._sent[client_order_id or 0] = clocks.time_ns()
        if self._sweep is None:
            self._plan_sweep()

    def note_failed(self, client_order_id: int) -> None:
        """Note that no event of such an order will come."""
        self._sent.pop(client_order_id, None)

    def add(self, events: Iterable[Event]) -> None:
        """Take the next events."""
        for client_order_id, order in self._orders.add(events):
            order.is_own = self._sent.pop(client_order_id, None) is not None
            if not order.is_own:
                self._foreign_ns = clocks.time_ns()
        self._plan_sweep()

    async def load(self) -> None:
        """Return when the whole window is known. Raises ClientError, TimeoutError."""
        if self.is_complete:
            return
        if self._loading is None:
            self._loading = asyncio.create_task(self._load())
            self._loading.add_done_callback(self._loaded)
        await asyncio.shield(self._loading)

    async def _load(self) -> None:
        start_ns, upto, size = _window_start(), self._first_sequence, _FIRST_PAGE
        events: list[Event] = []
        while upto:
            after = max(0, upto - size)
            page = await self._read(after, upto)
            events[:0] = page
            if len(page) < upto - after or page[0].header.stamp_ns < start_ns:
                break
            upto, size = after, 8 * size
        earlier = PastOrders(events)
        earlier.remove_before(start_ns)
        if earlier:
            self._foreign_ns = clocks.time_ns()
        self._orders.add_earlier(earlier)
        self._is_loaded = True
        self._plan_sweep()

    def _loaded(self, task: asyncio.Task[None]) -> None:
        self._loading = None
        if not task.cancelled():
            task.exception()  # Seen, even if nobody waits any more.

    def _plan_sweep(self) -> None:
        if self._sweep is None and (self._orders or self._sent):
            self._sweep = asyncio.get_running_loop().call_later(_SWEEP_SECONDS, self._remove_old)

    def _remove_old(self) -> None:
        self._sweep, start_ns = None, _window_start()
        self._orders.remove_before(start_ns)
        self._sent = {one: at for one, at in self._sent.items() if at >= start_ns}
        self._plan_sweep()


def _window_start() -> int:
    return clocks.time_ns() - _WINDOW_NS
