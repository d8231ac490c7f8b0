"""What happens to one account, as the exchange tells it: for streams, and for answers to orders."""

import asyncio
from collections import OrderedDict, deque
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from typing import Final

import structlog

from quorumbook.client import ClientError, NotConnectedError
from quorumbook.client.event_types.events import Event, iterate_events
from quorumbook.client.event_types.private_events import DelayEnded, OrderFilled
from quorumbook.client.streams.subscription import Subscription
from quorumbook.cluster.services.web.exchange.venue.exchange import Exchange
from quorumbook.cluster.services.web.exchange.venue.past_events import past_executions
from quorumbook.cluster.services.web.transport.fairness.shared_work import SharedRuns
from quorumbook.cluster.services.web.views.meaning import Order
from quorumbook.config import clocks

KEPT_MAX: Final = 512
"""Events, for readers that are slow or come back. What is older is asked of the cluster."""
KEPT_SECONDS: Final = 60.0
"""Events stay for at least so long, and at most twice as long."""
PLACED_MAX: Final = 2_048
"""Orders. A stream that is further behind asks the cluster for their terms."""
FRESH_SECONDS: Final = 2.5
"""Nodes confirm every second that no event is missing."""
FILLS_SECONDS: Final = 2.0
"""An order is answered without its prices if the stream with its fills is later than this."""
CHECK_SECONDS: Final = 10.0
"""The longest wait for events that are missing."""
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
        self.log_index = subscription.last_log_index
        """A node that has applied this log index knows the account with all these events."""
        self.last_event_index = self.log_index if self.sequence else 0
        """The log index of the newest event, or a later one if that is older than this feed."""
        self._dropped_index = self.last_event_index
        self._finding: asyncio.Task[None] | None = None
        self._sweep: asyncio.TimerHandle | None = None
        self._catching_up = SharedRuns(self._catch_up)
        self.events: deque[Event] = deque(maxlen=KEPT_MAX)
        self.listeners: dict[object, Callable[[], None]] = {}
        """Called after events have come, and when the feed has ended."""
        self.placed: OrderedDict[int, Order] = OrderedDict()
        """The newest orders that this process has placed while somebody listened, by order ID."""
        self.replaying: Final = asyncio.Lock()
        """Held while missed events are fetched. Each fetch takes one of a few connections."""
        self.ended = False
        self._fresh_until = 0.0
        self._news = asyncio.Event()
        self._task = asyncio.create_task(self._run())

    @property
    def is_fresh(self) -> bool:
        """Whether a node that does not lag has lately confirmed that no event is missing."""
        freshness = self._subscription.freshness
        now = clocks.monotonic()
        if now >= self._fresh_until:
            self._fresh_until = now + FRESH_SECONDS - freshness.age_seconds
        return freshness.is_connected and now < self._fresh_until

    @property
    def oldest_sequence(self) -> int:
        """The number of the oldest event that is kept; the next one's if none is."""
        return self.events[0].header.stream_sequence if self.events else self.sequence + 1

    @property
    def kept_after_index(self) -> int:
        """The log index after which all of the account's events are kept."""
        return (
            self.events[0].header.log_index if len(self.events) == KEPT_MAX else self._dropped_index
        )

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

    def catch_up(self) -> Awaitable[None]:
        """Wait until all events from before this call are here. Raises ClientError, TimeoutError.

        Callers of the same moment share one query, and go on in the order of their calls.
        """
        return self._catching_up.join()

    async def _catch_up(self) -> None:
        async with asyncio.timeout(CHECK_SECONDS):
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
        found = self._fills_at(order_id, log_index, lots)
        if found is None:  # They often come with the reply, and then need no timer.
            with suppress(TimeoutError):
                async with asyncio.timeout(seconds):
                    while found is None and not self.ended:
                        self._news.clear()
                        await self._news.wait()
                        found = self._fills_at(order_id, log_index, lots)
        return found or []

    async def delay_end(self, order_id: int, log_index: int, seconds: float) -> DelayEnded | None:
        """Return the end of a taker delay that began at a log index; None if it comes too late."""
        seen = 0
        with suppress(TimeoutError):
            async with asyncio.timeout(seconds):
                while not self.ended:
                    for event in reversed(self.events):
                        header = event.header
                        if header.log_index < log_index or header.stream_sequence <= seen:
                            break
                        if isinstance(event, DelayEnded) and event.order_id == order_id:
                            return event
                    seen = self.sequence
                    self._news.clear()
                    await self._news.wait()
        return None

    async def find_last_event(self) -> None:
        """Make `last_event_index` exact, if a node still has that event. It asks only once."""
        if self._finding is None:
            self._finding = asyncio.create_task(self._find_last_event())
        await asyncio.shield(self._finding)

    async def _find_last_event(self) -> None:
        sequence = self.sequence
        with suppress(ClientError, TimeoutError):
            if sequence and not self.events:
                found = await past_executions(self._exchange, self.account, sequence - 1, sequence)
                if found and self.sequence == sequence:
                    self.last_event_index = found[-1].header.log_index

    def _fills_at(self, order_id: int, log_index: int, lots: int) -> list[OrderFilled] | None:
        """Return None until all `lots` have come."""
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
                lots -= event.lots
        found.reverse()
        return found if lots <= 0 else None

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
        self.log_index = self.last_event_index = events[-1].header.log_index
        if self._sweep is None:
            self._drop_up_to(0)

    def _drop_up_to(self, sequence: int) -> None:
        """Drop old events, so that the memory of a page does not grow while it is open."""
        while self.events and self.oldest_sequence <= sequence:
            event = self.events.popleft()
            self._dropped_index = event.header.log_index
            self.placed.pop(getattr(event, "order_id", 0), None)
        self._sweep = None
        if self.events:
            loop = asyncio.get_running_loop()
            self._sweep = loop.call_later(KEPT_SECONDS, self._drop_up_to, self.sequence)

    def _tell(self) -> None:
        self._news.set()
        for listener in list(self.listeners.values()):
            listener()
