"""Feeds: every subscriber gets each event of its streams once, in order, live or from the past."""

from dataclasses import replace
from functools import partial
from itertools import islice
from typing import TYPE_CHECKING, Final

from quorumbook.node.domain.role_table import READ_EVERYTHING
from quorumbook.node.gateway import budgets
from quorumbook.node.gateway.feeds.initial_book import InitialBook, InitialDepth, InitialOrders
from quorumbook.node.gateway.feeds.private_stream import PrivateStream
from quorumbook.node.gateway.feeds.public_stream import PublicStream
from quorumbook.node.gateway.feeds.public_writes import PublicWrites
from quorumbook.node.gateway.feeds.replay import Replay
from quorumbook.node.gateway.feeds.subscription import Subscription
from quorumbook.node.gateway.feeds.subscription_counts import SubscriptionCounts
from quorumbook.node.gateway.feeds.tickers import Tickers
from quorumbook.node.gateway.task_queue import TaskQueue
from quorumbook.node.protocol import encoding, messages, refusals
from quorumbook.node.protocol.book_orders import BookOrders
from quorumbook.node.protocol.event_routes import FEED_SHIFT, EventRouter, route_key
from quorumbook.node.protocol.fields import field_i16, field_i32, field_i64
from quorumbook.node.round_robin import RoundRobin

if TYPE_CHECKING:
    from asyncio import AbstractEventLoop
    from collections.abc import Callable

    from quorumbook.node.gateway.client_connection import ClientConnection
    from quorumbook.node.gateway.counters import GatewayCounters
    from quorumbook.node.gateway.feeds.public_writes import Work
    from quorumbook.node.gateway.gateway_limits import GatewayLimits
    from quorumbook.node.gateway.interfaces import EventHistory, VenueView


class Feeds:
    """The subscriptions of all connections, and the one scan that serves them."""

    def __init__(
        self,
        loop: AbstractEventLoop,
        limits: GatewayLimits,
        view: VenueView,
        history: EventHistory,
        counters: GatewayCounters,
        processor: budgets.Budgets,
    ) -> None:
        """Start without subscribers."""
        self._loop = loop
        self._limits = limits
        self._view = view
        self._history = history
        self._counters = counters
        self._router = EventRouter()
        self._writes = PublicWrites(loop, limits)
        # A queue of its own, so that a client that asks for many books does not delay followers.
        self._openings = PublicWrites(loop, limits)
        self._books: RoundRobin[budgets.Client, InitialBook] = RoundRobin()
        self._is_opening = False
        self.processor = processor
        self.replays = TaskQueue(loop, processor)
        self.private_replays = TaskQueue(loop, processor)
        self._counts = SubscriptionCounts(limits)
        self._orders = BookOrders()
        self._tickers = Tickers(loop, limits, view, self._writes)
        self._live: dict[int, PrivateStream | PublicStream] = {}
        self._of: dict[ClientConnection, dict[int, Replay | InitialBook | None]] = {}
        self._unchanged: dict[int, bytes] = {}
        """NEWEST records of accounts, until their next event. Most viewers' accounts are quiet."""

    def publish(self, events: bytes) -> list[bytes]:
        """Send the events of one entry to their subscribers: private ones first.

        Return those about sessions and keys.
        """
        routed = self._router.route(events) + self._orders.changes(events)
        control, changed = self._router.control, self._router.changed
        for is_public in (False, True):
            for part in routed:
                # None if the last subscriber was disconnected for reading too slowly in this entry.
                stream = self._live.get(part.key)
                if stream is not None and stream.is_public == is_public:
                    self._unchanged.pop(part.key, None)
                    self._counters.event_bytes += len(part.frames) * stream.publish(part.frames)
        self._tickers.add_changes(changed)
        return control

    def subscribe(self, connection: ClientConnection, frame: bytes) -> None:
        """Answer a SUBSCRIBE with SUBSCRIBED and the requested events, or with a REFUSED."""
        wanted = Subscription.parse(frame)
        refusal, detail = self._check(connection, wanted)
        if refusal:
            connection.refuse(refusal, detail, request=wanted.request)
            return
        self._counters.subscriptions += 1
        key = route_key(wanted.feed, wanted.stream)
        if wanted.feed == messages.TICKERS and not wanted.stream:
            self.processor.charge(connection.client, budgets.ALL_TICKERS_US)
        if wanted.from_log_index or wanted.from_sequence:
            replay = Replay(self, connection, wanted, key)
            self._keep(connection, key, replay)
            replay.start()
            return
        if wanted.options == messages.WITH_DEPTH:
            self._open(connection, key, InitialDepth(self, connection, wanted))
            return
        sequence = self._view.stream_sequence(wanted.feed, wanted.stream) or 0
        self.announce(connection, wanted, self._view.log_index, sequence)
        if connection.is_closed:  # It has read too slowly.
            return
        if wanted.feed == messages.TICKERS:
            self._keep(connection, key, None)
            self._tickers.follow(connection, wanted.stream)
            self._router.is_watching = True
        elif wanted.feed == messages.ORDERS:
            self._open(connection, key, InitialOrders(self, connection, wanted))
        else:
            self.go_live(connection, key)

    def _keep(
        self, connection: ClientConnection, key: int, opening: Replay | InitialBook | None
    ) -> None:
        """Record a subscription, with what must be sent before its live events."""
        own = self._of.setdefault(connection, {})
        if key not in own:
            self._counts.add(connection.client, key, 1)
        own[key] = opening

    def _open(self, connection: ClientConnection, key: int, opening: InitialBook) -> None:
        self._keep(connection, key, opening)
        self.wait_for_turn(opening)

    def _may_follow(self, connection: ClientConnection, feed: int, stream: int) -> bool:
        """Return whether the key may read the stream.

        A trader's key may read executions of its own accounts, and all markets. Some roles may
        read everything.
        """
        key = connection.key
        if key is None or feed not in _FEEDS:
            return False
        if feed in _PUBLIC or key.role in READ_EVERYTHING:
            return True
        return feed == messages.EXECUTIONS and self._view.acts_for(key, stream)

    def has_expired_subscription(self, connection: ClientConnection) -> bool:
        """Return whether an expired agent still follows its account's executions."""
        key = connection.key
        if key is None or not self._view.has_expired(key):
            return False
        own = self._of.get(connection, _NOTHING)
        return any(one >> FEED_SHIFT == messages.EXECUTIONS for one in own)

    def _check(self, connection: ClientConnection, wanted: Subscription) -> tuple[int, int]:
        if not wanted.is_well_formed:
            return refusals.MESSAGE_INVALID, messages.SUBSCRIBE
        if not self._may_follow(connection, wanted.feed, wanted.stream):
            return refusals.NOT_PERMITTED, wanted.stream
        own = self._of.get(connection, {})
        if route_key(wanted.feed, wanted.stream) in own:
            return refusals.ALREADY_SUBSCRIBED, wanted.stream
        if len(own) >= self._limits.subscriptions:
            return refusals.TOO_MANY_SUBSCRIPTIONS, len(own)
        reached = self._counts.reached(connection.client, route_key(wanted.feed, wanted.stream))
        if reached:
            return refusals.TOO_MANY_SUBSCRIPTIONS, reached
        newest = self._view.stream_sequence(wanted.feed, wanted.stream)
        if newest is None:
            return refusals.STREAM_UNKNOWN, wanted.stream
        # Entry 1 of a log never contains commands, so the position after it is the beginning.
        newest_index = max(self._view.log_index, 1)
        if wanted.from_sequence > newest + 1 or wanted.from_log_index > newest_index:
            return refusals.NOT_YET_APPLIED, self._view.log_index
        if wanted.feed == messages.ORDERS:
            orders = self._view.order_count(wanted.stream)
            if orders > self._limits.book_orders:
                return refusals.BOOK_TOO_LARGE, orders
        return refusals.NONE, 0

    def unsubscribe(self, connection: ClientConnection, frame: bytes) -> None:
        """Answer an UNSUBSCRIBE with UNSUBSCRIBED. No events of the stream follow."""
        request = field_i64(frame, messages.UNSUBSCRIBE_REQUEST)
        feed = field_i16(frame, messages.UNSUBSCRIBE_FEED)
        stream = field_i32(frame, messages.UNSUBSCRIBE_STREAM)
        own = self._of.get(connection, {})
        key = route_key(feed, stream)
        if feed not in _FEEDS or stream < 0 or key not in own:
            connection.refuse(refusals.NOT_SUBSCRIBED, stream, request=request)
            return
        self._end(connection, key)
        connection.send(encoding.encode_unsubscribed(request, feed, stream))

    def remove_connection(self, connection: ClientConnection) -> None:
        """End all subscriptions of a connection that has closed."""
        for key in list(self._of.get(connection, {})):
            self._end(connection, key)
        self._of.pop(connection, None)

    def connections(self) -> list[ClientConnection]:
        """Return the connections that have subscriptions."""
        return list(self._of)

    def count(self, connection: ClientConnection) -> int:
        """Return the number of streams that a connection follows."""
        return len(self._of.get(connection, _NOTHING))

    def newest(self, connection: ClientConnection, most: int, made: dict[int, bytes]) -> bytes:
        """Return NEWEST records with the latest position of `most` of the connection's streams.

        The next call continues with others. Everything up to those positions was written to the
        connection before. Streams whose past events, book or ticker are still being sent are left
        out. `made` caches what other connections need too, as long as nothing changes.
        """
        own = self._of.get(connection, _NOTHING)
        named = list(own.items()) if len(own) <= most else list(islice(own.items(), most))
        if len(named) < len(own):
            for key, opening in named:
                del own[key]
                own[key] = opening  # At the end of the queue.
        records, unchanged = [], self._unchanged
        for key, opening in named:
            if opening is None and key in unchanged:
                records.append(unchanged[key])
                continue
            feed, stream = key >> FEED_SHIFT, key & _STREAM_MASK
            if opening is not None or (
                feed == messages.TICKERS and self._tickers.is_due(connection, stream)
            ):
                continue
            record = made.get(key)
            if feed == messages.TICKERS and stream == 0:
                # The client compares this with the sum over the tickers that it has received.
                reached = self._newest_of(key) - self._tickers.left_out(connection)
                record = encoding.encode_newest(feed, stream, reached)
            if record is None:
                live = self._live.get(key)  # Tickers have none.
                reached = live.reached if live is not None else self._newest_of(key)
                record = made[key] = encoding.encode_newest(feed, stream, reached)
                if feed == messages.EXECUTIONS and stream and live is not None:
                    unchanged[key] = record
            records.append(record)
        return b"".join(records)

    def _newest_of(self, key: int) -> int:
        return self._view.stream_sequence(key >> FEED_SHIFT, key & _STREAM_MASK) or 0

    def restart(self) -> None:
        """Start again after a snapshot has replaced the state and nobody follows anything."""
        self._unchanged.clear()
        self._tickers.restart()

    def _end(self, connection: ClientConnection, key: int) -> None:
        replay = self._of[connection].pop(key)
        self._counts.add(connection.client, key, -1)
        if replay is not None:
            replay.cancel()
            return
        if key >> FEED_SHIFT == messages.TICKERS:
            self._tickers.unfollow(connection, key & _STREAM_MASK)
            return
        if self._live[key].unfollow(connection):
            del self._live[key]
            self._unchanged.pop(key, None)
            if key >> FEED_SHIFT == messages.ORDERS:
                self._orders.remove(key & _STREAM_MASK)
            else:
                self._router.remove(key)

    # Methods that replays and initial books call.

    @property
    def view(self) -> VenueView:
        """The state as this node has applied it."""
        return self._view

    @property
    def history(self) -> EventHistory:
        """Past events."""
        return self._history

    @property
    def loop(self) -> AbstractEventLoop:
        """The loop that replays run on."""
        return self._loop

    @property
    def replay_bytes(self) -> int:
        """Return how many bytes of past events are scanned before the loop continues."""
        return self._limits.replay_bytes

    def restart_stream(self, connection: ClientConnection, key: int, opening: InitialBook) -> None:
        """Stop sending a stream, and queue its `opening` again."""
        self._end(connection, key)
        self._open(connection, key, opening)

    def wait_for_turn(self, opening: InitialBook) -> None:
        """Queue `opening` after those of its client that are waiting."""
        self._books.add(opening.client, opening)
        if not self._is_opening:
            self._is_opening = True
            self._openings.add(self._send_books())

    def _send_books(self) -> Work:
        """Send the waiting books in round robin by client."""
        while self._books:
            _, opening = self._books.pop()
            yield sum(opening.write())
        self._is_opening = False

    def go_live(
        self, connection: ClientConnection, key: int, skip: Callable[[], None] | None = None
    ) -> None:
        """Send the stream's events to `connection` from the next entry on.

        `skip` is as in `PublicStream.follow`. Private events are never skipped.
        """
        if connection.is_closed:
            return
        self._keep(connection, key, None)
        stream = self._live.get(key)
        if stream is None:
            is_public = key >> FEED_SHIFT in _PUBLIC
            newest = partial(self._newest_of, key)
            stream = PublicStream(self._writes, newest) if is_public else PrivateStream(newest)
            self._live[key] = stream
            if key >> FEED_SHIFT == messages.ORDERS:
                self._orders.add(key & _STREAM_MASK)
            else:
                self._router.add(key)
        if isinstance(stream, PublicStream):
            stream.follow(connection, skip)
        else:
            stream.follow(connection)

    def give_up(
        self,
        connection: ClientConnection,
        wanted: Subscription,
        key: int,
        refusal: int,
        detail: int,
    ) -> None:
        """End a replay that cannot be served."""
        if key in self._of.get(connection, _NOTHING):
            del self._of[connection][key]
            self._counts.add(connection.client, key, -1)
        connection.refuse(refusal, detail, request=wanted.request)

    def announce_replay(self, connection: ClientConnection, wanted: Subscription) -> None:
        """Announce past events from the requested position, without an initial book."""
        after = max(wanted.from_sequence - 1, 0)
        self.announce(connection, replace(wanted, options=0), wanted.from_log_index, after)

    @staticmethod
    def announce(
        connection: ClientConnection, wanted: Subscription, log_index: int, sequence: int
    ) -> None:
        """Confirm a subscription: the events after `sequence` follow."""
        connection.send(
            encoding.encode_subscribed(
                wanted.request, wanted.feed, wanted.stream, wanted.options, log_index, sequence
            )
        )


_PUBLIC: Final = frozenset({messages.MARKET_DATA, messages.TICKERS, messages.ORDERS})
_FEEDS: Final = frozenset({messages.EXECUTIONS, messages.VENUE, *_PUBLIC})
_STREAM_MASK: Final = 0xFFFFFFFF
_NOTHING: Final[dict[int, Replay | InitialBook | None]] = {}
