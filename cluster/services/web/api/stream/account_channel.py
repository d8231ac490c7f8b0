"""The private stream of an account: every event, in order, to each connection that follows."""

import asyncio
from contextlib import suppress
from itertools import chain, repeat
from typing import Final, Protocol

from msgspec import UNSET

from quorumbook.client import NotConnectedError, SubscriptionRefusedError
from quorumbook.client.event_types.events import Event
from quorumbook.client.event_types.private_events import OrderDelayed
from quorumbook.client.parlay_legs import is_parlay
from quorumbook.cluster.runtime.venue.live_orders import live_orders
from quorumbook.cluster.services.web.api.routes.account import Holdings, Valuer
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.stream.kept_holdings import KeptHoldings
from quorumbook.cluster.services.web.api.stream.messages import (
    AccountSnapshot,
    AccountUpdate,
    encode,
)
from quorumbook.cluster.services.web.exchange.venue.account_feed import AccountFeed
from quorumbook.cluster.services.web.exchange.venue.order_states import read_states
from quorumbook.cluster.services.web.exchange.venue.past_events import past_executions
from quorumbook.cluster.services.web.transport.fairness.long_work import map_in_parts, next_turn
from quorumbook.cluster.services.web.views.account_events import describe
from quorumbook.cluster.services.web.views.order_views import open_order
from quorumbook.node.protocol.refusals import Refusal

PAST_MAX: Final = 10_000
"""Events in one update for a reader that has missed more."""
_COST_PAUSES_SECONDS: Final = (2, 4, 8, 16, 32, 64)
"""Before each new attempt to read a cost that the history did not have. The last one repeats."""
_MERGE_SECONDS: Final = 2.0


class Reader(Protocol):
    """A connection."""

    def send(self, message: bytes) -> None:
        """Send a message."""

    async def writable(self) -> None:
        """Return when the client has read most of what was sent."""


class AccountChannel:
    """Sends one connection what happens to its account."""

    def __init__(
        self,
        services: Services,
        account: int,
        reader: Reader,
        *,
        has_budget: bool = False,
        changes_only: bool = False,
    ) -> None:
        """Prepare; `run` sends."""
        self._services = services
        self._account = account
        self._reader = reader
        self._has_budget = has_budget
        self._changes_only = changes_only
        self._kept: KeptHoldings | None = None
        self._news = asyncio.Event()

    async def run(self, after: int | None) -> None:
        """Send the whole state, or what happened behind `after`; then go on until cancelled.

        Raises ClientError when the exchange is gone, Problem at the limit of accounts.
        """
        sequence = after
        while True:
            feed = await self._services.account_feeds.of(self._account)
            feed.listeners[self] = self._news.set
            self._kept = None
            try:
                if sequence is None or await self._is_unknown(feed, sequence):
                    sequence = await self._send_state(feed, has_missed=sequence is not None)
                while not feed.ended:
                    self._news.clear()
                    if feed.sequence > sequence:
                        sequence = await self._send_events(feed, sequence)
                    else:
                        await self._wait_for_news(sequence)
            finally:
                feed.listeners.pop(self, None)

    async def _wait_for_news(self, sequence: int) -> None:
        """Meanwhile, send the average prices that a lagging history did not have."""
        kept = self._kept if self._changes_only else None
        for pause in chain(_COST_PAUSES_SECONDS, repeat(_COST_PAUSES_SECONDS[-1])):
            if kept is None or not kept.without_cost:
                break
            with suppress(TimeoutError):
                await asyncio.wait_for(self._news.wait(), pause)
                return
            found = await kept.read_after((), changes_only=True)
            if found.positions:
                update = AccountUpdate(sequence, sequence, [], *found, changes_only=True)
                self._reader.send(encode(update))
        await self._news.wait()

    async def _read_all(self, feed: AccountFeed) -> Holdings:
        valuer = await Valuer.of(self._services, self._account, has_budget=self._has_budget)
        self._kept = KeptHoldings(self._services, feed, valuer)
        return await self._kept.read_all()

    async def _is_unknown(self, feed: AccountFeed, sequence: int) -> bool:
        """Return whether the stream has not come so far, as after a restore from a backup."""
        if sequence <= feed.sequence:
            return False
        record = await self._services.exchange.client.queries.account(self._account)
        return record is None or sequence > record.stream_sequence

    async def _send_state(self, feed: AccountFeed, *, has_missed: bool) -> int:
        """Send all there is; events that it has in it already may follow, and change nothing."""
        sequence = feed.sequence
        queries = self._services.exchange.client.queries
        orders, ends = await live_orders(queries, self._account, linearizable=False)
        orders = [one for one in orders if not is_parlay(one.market)]
        balances, positions = await self._read_all(feed)
        shown = await map_in_parts(open_order, [one for one in orders if one.order_id not in ends])
        waiting = [open_order(one, ends[one.order_id]) for one in orders if one.order_id in ends]
        state = sequence, sequence, balances, positions, shown
        snapshot = AccountSnapshot(
            *state, waiting_orders=waiting or UNSET, events_missed=has_missed or UNSET
        )
        self._reader.send(encode(snapshot))
        return sequence

    async def _send_events(self, feed: AccountFeed, sequence: int) -> int:
        await self._reader.writable()
        if self._changes_only and self._services.overload.orders.waiting:
            await self._wait_for_result(feed.after(sequence))
        events = await self._behind(feed, sequence)
        if events is None:
            return await self._send_state(feed, has_missed=True)
        kept, is_partial = self._kept, self._changes_only and self._kept is not None
        if kept is None:
            holdings = await self._read_all(feed)
        else:
            holdings = await kept.read_after(events, changes_only=is_partial)
        states = await read_states(self._services.exchange.client.queries, feed, events)
        newest = events[-1].header.stream_sequence
        update = newest, sequence, describe(events, states), *holdings
        self._reader.send(encode(AccountUpdate(*update, changes_only=is_partial or UNSET)))
        return newest

    async def _wait_for_result(self, events: list[Event]) -> None:
        """Let one update have a bet and its result. That saves a third of the queries."""
        if all(isinstance(one, OrderDelayed) for one in events):
            with suppress(TimeoutError):
                async with asyncio.timeout(_MERGE_SECONDS):
                    await self._news.wait()

    async def _behind(self, feed: AccountFeed, sequence: int) -> list[Event] | None:
        """Return the next events behind a sequence; None if no node stores them any more.

        Raises ClientError if the nodes fail for now. The reader then resumes at the same event.
        """
        if feed.oldest_sequence <= sequence + 1:
            return feed.after(sequence)
        exchange, upto = self._services.exchange, min(feed.sequence, sequence + PAST_MAX)
        await next_turn()
        try:
            async with feed.replaying:
                events = await past_executions(exchange, self._account, sequence, upto)
        except TimeoutError as error:
            raise NotConnectedError("no node has sent the missed events in time") from error
        except SubscriptionRefusedError as error:
            if error.reason is not Refusal.TOO_OLD:
                raise
            return None
        is_whole = bool(events) and events[0].header.stream_sequence == sequence + 1
        return events if is_whole else None
