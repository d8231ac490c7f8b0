"""What happens to one account, as the exchange tells it: for streams, and for answers to orders."""

import asyncio
import time
from collections import OrderedDict, deque
from collections.abc import Callable, Sequence
from typing import Final

import structlog

from quorumbook.client import ClientError, NotConnectedError
from quorumbook.client.event_types.events import Event, iterate_events
from quorumbook.client.event_types.private_events import OrderFilled
from quorumbook.client.streams.subscription import Subscription
from quorumbook.cluster.web.venue.exchange import Exchange
from quorumbook.cluster.web.views.meaning import Order

KEPT_MAX: Final = 512
"""Events, for readers that are slow or come back. What is older is asked of the cluster."""
PLACED_MAX: Final = 2_048
"""Orders. A stream that is further behind asks the cluster for their terms."""
FRESH_SECONDS: Final = 2.5
"""Nodes confirm every second that no event is missing."""
FILLS_SECONDS: Final = 2.0
"""An order is answered without its prices if the stream with its fills is later than this."""
_log = structlog.get_logger()


class AccountFeed:
    """The newest events of an account, without gaps."""

    def __init__(self, exchange: Exchange, account: int, subscription: Subscription) -> None:
        """Follow a subscription that has just begun."""
        self.account: Final = account
        self._exchange = exchange
        self._subscription = subscription
        self.sequence = subscription.last_sequence
        """The number of the newest event in the account's stream."""
        self._catching_up: asyncio.Task[None] | None = None
        self.events: deque[Event] = deque(maxlen=KEPT_MAX)
        self.listeners: dict[object, Callable[[], None]] = {}
        """Called after events have come, and when the feed has ended."""
        self.placed: OrderedDict[int, Order] = OrderedDict()
        """The newest orders that this process has placed while somebody listened, by order ID."""
        self.ended = False
        self._fresh_until = 0.0
        self._news = asyncio.Event()
        self._task = asyncio.create_task(self._run())

    @property
    def is_fresh(self) -> bool:
        """Whether a node that does not lag has lately confirmed that no event is missing."""
        freshness = self._subscription.freshness
        now = time.monotonic()
        if now >= self._fresh_until:
            self._fresh_until = now + FRESH_SECONDS - freshness.age_seconds
        return freshness.is_connected and now < self._fresh_until

    @property
    def oldest_sequence(self) -> int:
        """The number of the oldest event that is kept; the next one's if none is."""
        return self.events[0].header.stream_sequence if self.events else self.sequence + 1

    def after(self, sequence: int) -> list[Event]:
        """Return the kept events behind `sequence`, the oldest first."""
        found: list[Event] = []
        for event in reversed(self.events):
            if event.header.stream_sequence <= sequence:
                break
            found.append(event)
        found.reverse()
        return found

    def note_placed(self, order_id: int, order: Order) -> None:
        """Keep the terms of an order that the exchange has accepted. Its events lack some."""
        if self.listeners:
            self.placed[order_id] = order
            if len(self.placed) > PLACED_MAX:
                self.placed.popitem(last=False)

    async def catch_up(self) -> None:
        """Return when all events from before this call are here. Raises ClientError.

        Callers of the same moment share one query, and go on in the order of their calls.
        """
        if self._catching_up is None:
            self._catching_up = asyncio.create_task(self._catch_up())
            # If all callers have timed out, asyncio would log the error as never retrieved.
            self._catching_up.add_done_callback(lambda one: one.cancelled() or one.exception())
        await asyncio.shield(self._catching_up)

    async def _catch_up(self) -> None:
        self._catching_up = None  # A later caller needs a later answer.
        record = await self._exchange.client.queries.account(self.account)
        while record is not None and self.sequence < record.stream_sequence:
            if self.ended:
                raise NotConnectedError(f"the stream of account {self.account} has ended")
            self._news.clear()
            await self._news.wait()

    async def fills(
        self, order_id: int, log_index: int, lots: int, seconds: float
    ) -> list[OrderFilled]:
        """Return the fills that an order had in one log entry, in all of `lots`.

        Nothing if they do not come in time.
        """
        try:
            async with asyncio.timeout(seconds):
                while not self.ended:
                    found = self._fills_at(order_id, log_index)
                    if sum(one.lots for one in found) >= lots:
                        return found
                    self._news.clear()
                    await self._news.wait()
        except TimeoutError:
            pass
        return []

    def _fills_at(self, order_id: int, log_index: int) -> list[OrderFilled]:
        found = []
        for event in reversed(self.events):
            if event.header.log_index < log_index:
                break
            if (
                isinstance(event, OrderFilled)
                and event.order_id == order_id
                and event.header.log_index == log_index
            ):
                found.append(event)
        found.reverse()
        return found

    def close(self) -> None:
        """Follow no more."""
        self._subscription.close()

    async def _run(self) -> None:
        try:
            while frames := await self._subscription.batch():
                self._take(list(iterate_events(frames)))
                self._tell()
        except ClientError as error:
            _log.warning("account_stream_lost", account=self.account, reason=str(error))
        finally:
            self.ended = True
            self._tell()

    def _take(self, events: Sequence[Event]) -> None:
        self.events.extend(events)
        self.sequence = events[-1].header.stream_sequence

    def _tell(self) -> None:
        self._news.set()
        for listener in list(self.listeners.values()):
            listener()
