"""A connection for reading, to any node.

Answers to queries, and subscriptions that outlive the connection.
"""

import asyncio
from collections.abc import Callable, Sequence
from contextlib import AbstractAsyncContextManager, nullcontext
from functools import partial
from random import Random
from typing import TYPE_CHECKING

from quorumbook.client.errors import (
    ClientError,
    LoginRefusedError,
    NotConnectedError,
    QueryRefusedError,
)
from quorumbook.client.gap import StreamGap
from quorumbook.client.streams.answers import Answer, Answers
from quorumbook.client.streams.followed_streams import Feed, FollowedStreams
from quorumbook.client.streams.named_markets import NamedMarkets
from quorumbook.client.streams.subscription import Subscription
from quorumbook.client.transport.connection import (
    Accepted,
    Address,
    Connection,
    LoginFailedError,
    RefusedMessage,
)
from quorumbook.client.transport.deadline import Deadline
from quorumbook.client.transport.known_nodes import KnownNodes
from quorumbook.client.transport.leader_finder import LeaderFinder
from quorumbook.client.transport.leader_watch import LeaderWatch
from quorumbook.client.transport.loop_binding import LoopBinding
from quorumbook.config import clocks
from quorumbook.node.protocol import messages, refusals
from quorumbook.node.protocol.encoding import encode_query

if TYPE_CHECKING:
    from nacl.signing import SigningKey

    from quorumbook.client.timing import ClientTiming
    from quorumbook.client.transport.tls import Tls

__all__ = ["Answer", "Reader"]
CLOSED = "the client was closed: `await client.open()` comes first"
STREAMS_PER_CONNECTION = 1_000
"""Of single accounts and markets. A node allows 1,024 streams of any kind."""
_RETRIED_ELSEWHERE = frozenset({refusals.NOT_LEADER, refusals.NOT_YET_APPLIED})
_PINGS = 2
"""A node counts pings as queries, and each of two watches may have sent one."""
QUERIES_AT_ONCE = messages.MAX_QUERIES - _PINGS
_PUBLIC_FEEDS = frozenset({messages.MARKET_DATA, messages.TICKERS, messages.ORDERS})
_SLOW_SECONDS = 0.25


class _Troubles:
    """Why a query has no answer yet."""

    def __init__(self) -> None:
        self.last = "no node answered"
        self.sent_at: float | None = None
        """When the query was sent, while the node has it."""

    def note(self, trouble: str) -> None:
        self.last, self.sent_at = trouble, None

    def newest(self) -> str:
        """Return the cause. A refusal is none once the query has waited at a node again."""
        seconds = 0 if self.sent_at is None else clocks.monotonic() - self.sent_at
        if seconds < _SLOW_SECONDS:
            return self.last
        return f"the node is slow: it has had the query for {seconds:.1f} s"


class Reader:
    """Reads through one node at a time and moves to another when that one fails or lags."""

    def __init__(
        self,
        addresses: Sequence[Address],
        key: SigningKey,
        *,
        timing: ClientTiming,
        random: Random,
        tls: Tls = None,
        on_gap: Callable[[StreamGap], None] | None = None,
        leader_index: Callable[[], int] = int,
        binding: LoopBinding | None = None,
        acknowledged_index: Callable[[], int] = int,
    ) -> None:
        """Prepare; nothing is connected before the first use.

        `on_gap` is told when something of a stream was missing, and is asked for again.
        `leader_index` returns how far the leader is, 0 if nobody knows: nodes that lag show by it.
        `acknowledged_index` returns the log index of the client's newest acknowledged command.
        """
        self.binding = binding or LoopBinding()
        self._key = key
        self._on_gap = on_gap
        self._acknowledged_index = acknowledged_index
        self._tls = tls
        self._timing = timing
        addresses = KnownNodes.of(addresses) if addresses else addresses  # Shared with `_others`.
        self._finder = LeaderFinder(addresses, timing, random)
        self._connection: Connection | None = None
        self._connecting: asyncio.Task[Connection] | None = None
        self._requests = 0
        self._answers = Answers()
        self._watch = LeaderWatch(self._finder, key, tls, self._answers.is_waiting)
        self.turns: AbstractAsyncContextManager[None] = asyncio.Semaphore(QUERIES_AT_ONCE)
        """Limits the queries in flight. A server replaces it to give some of them priority."""
        self._smaller_cap: asyncio.Semaphore | None = None
        """For a node that takes fewer queries, or new ones would pass those it has refused."""
        self._followed = FollowedStreams(leader_index)
        self._joining = 0
        """Feeds that wait for the connection."""
        self._others: list[Reader] = []
        """For the streams that do not fit on this connection."""
        self.make_other: Callable[[], Reader] = partial(
            Reader,
            addresses,
            key,
            timing=timing,
            random=random,
            tls=tls,
            on_gap=on_gap,
            leader_index=leader_index,
            binding=self.binding,
            acknowledged_index=acknowledged_index,
        )
        """Returns a new reader for them. A server replaces it to choose their nodes."""
        self._public: Reader | None = None
        """For books and tickers, after `hand_over_public_streams`."""
        self._rounds = 0
        """Over all nodes, none of which had got as far as a stream that is to resume."""
        self._times_unknown = 0
        """How often in a row nodes have said that they do not know the key."""
        self._closing = False
        self.names = NamedMarkets(self)
        self.account = 0
        self.role = 0
        self.key_number = 0
        self.reconnections = 0

    def open(self) -> None:
        """Let subscriptions outlive connections (again)."""
        if self._closing:
            self.turns = asyncio.Semaphore(QUERIES_AT_ONCE)  # The loop may be another one.
            self._smaller_cap = None
        self._closing = False

    async def connected(self) -> Connection:
        """Return the connection, making one first if need be.

        Raises NotConnectedError or LoginRefusedError.
        """
        self.binding.check()
        if self._connection is not None:
            return self._connection
        if self._closing:
            raise NotConnectedError(CLOSED)
        connecting = self._logging_in()
        try:
            return await asyncio.shield(connecting)
        except asyncio.CancelledError:
            asking = asyncio.current_task()
            if connecting.cancelled() and asking is not None and not asking.cancelling():
                raise NotConnectedError(CLOSED) from None  # It was not who asks.
            raise

    def connect_soon(self) -> None:
        """Begin to log in, so that a later query need not wait for all of it."""
        self.binding.check()
        if self._connection is None and not self._closing:
            self._logging_in()

    def _logging_in(self) -> asyncio.Task[Connection]:
        if self._connecting is None:
            self._connecting = asyncio.ensure_future(self._connect())
            self._connecting.add_done_callback(self._connect_done)
        return self._connecting

    async def close(self) -> None:
        """Log out and end all subscriptions."""
        self._closing = True
        if self._connecting is not None:
            self._connecting.cancel()
            await asyncio.gather(self._connecting, return_exceptions=True)
        await self._watch.close()
        if self._connection is not None:
            connection, self._connection = self._connection, None
            await connection.leave()
        for subscription in self._followed:
            self.forget(subscription)
            subscription.end(None)
        self._answers.drop()
        while self._others:
            await self._others.pop().close()
        if self._public is not None:
            public, self._public = self._public, None
            await public.close()

    async def _connect(self) -> Connection:
        rounds, self._rounds = self._rounds, 0
        if rounds:
            await self._finder.pause(rounds)
        connection, accepted = await self._finder.find(self._log_in, self._timing.open)
        self.binding.bind()
        self.account = accepted.account
        self.role = accepted.role
        self.key_number = accepted.key
        self._connection, self._smaller_cap = connection, None
        self._watch.watch(connection, node_leads=False)
        self._finder.follow_members(connection)
        for subscription in self._followed:
            connection.write(subscription.request_frame())
        return connection

    def _connect_done(self, task: asyncio.Task[Connection]) -> None:
        self._connecting = None
        if task.cancelled() or self._closing:
            return
        error = task.exception()
        if error is None:
            if self._connection is not None and not self._connection.is_open:
                self.take_loss(self._connection)
        elif isinstance(error, LoginRefusedError):
            for subscription in self._followed:
                self.forget(subscription)
                subscription.end(error)
        elif self._followed:
            asyncio.ensure_future(self._reconnect())  # noqa: RUF006 - ends by itself

    async def _log_in(self, address: Address) -> tuple[Connection, Accepted]:
        try:
            entered = await Connection.connect(
                address, self._key, self, self._finder.timing, purpose=messages.READ, tls=self._tls
            )
        except LoginRefusedError as error:
            self._times_unknown += 1
            if (
                error.reason == refusals.KEY_UNKNOWN
                and self._times_unknown < 2 * self._finder.count
            ):
                raise LoginFailedError(str(error)) from error  # It may lag behind the others.
            self._times_unknown = 0
            raise
        self._times_unknown = 0
        return entered

    # Queries.

    async def ask(
        self,
        subject: int,
        number: int = 0,
        identifier: int = 0,
        *,
        linearizable: bool = True,
        cursor: int = 0,
        at_least_index: int = 0,
    ) -> Answer:
        """Return one answer.

        A linearizable one reflects every command acknowledged before the call.

        Waits its turn while `QUERIES_AT_ONCE` others are asked, however long they take; then tries
        other nodes until one leads (or has applied `at_least_index`). Raises
        QueryRefusedError when the answer is no, NotConnectedError when no node answered in time.
        """
        options = messages.LINEARIZABLE if linearizable else 0

        def make(request: int) -> bytes:
            self._watch.node_leads |= linearizable  # A follower refuses it, and is left anyway.
            # No answer is older than an event that has come, over whichever connection.
            seen = [one._followed.log_index for one in self._others]  # noqa: SLF001 - of the same class
            where = (cursor, max([at_least_index, *seen]))
            return encode_query(request, subject, number, identifier, options, *where)

        return await self.ask_with(make)

    async def ask_with(self, make: Callable[[int], bytes]) -> Answer:
        """Return the answer to the frame that `make` makes of a request number, like `ask`."""
        self.binding.check()
        troubles = _Troubles()
        async with self.turns:
            deadline = Deadline(self._timing.reply)
            while True:
                try:
                    async with asyncio.timeout_at(deadline.at):
                        return await self._ask_until_told(make, troubles)
                except TimeoutError as error:
                    if deadline.is_put_off():
                        continue
                    why = f"{self._timing.reply} s: {self._finder.trouble or troubles.newest()}"
                    raise NotConnectedError(f"no answer within {why}") from error

    async def _ask_until_told(self, make: Callable[[int], bytes], troubles: _Troubles) -> Answer:
        pause = self._timing.backoff_least
        while True:
            try:
                async with self._smaller_cap or nullcontext():
                    self._requests += 1
                    request, connection = self._requests, await self.connected()
                    troubles.sent_at = clocks.monotonic()
                    return await self._answers.of(connection, request, make(request))
            except QueryRefusedError as error:
                troubles.note(str(error))
                if error.reason == refusals.NOT_LEADER and error.detail:
                    troubles.last += f"; node {error.detail} leads: check that its address is given"
                if error.reason in _RETRIED_ELSEWHERE:
                    self._move_on()
                elif error.reason != refusals.TOO_MANY_QUERIES:
                    raise  # Too many: those that were given up still wait at the node.
                elif self._smaller_cap is None and error.detail < messages.MAX_QUERIES:
                    self._smaller_cap = asyncio.Semaphore(max(1, error.detail - _PINGS))
            except ConnectionError:
                troubles.note("the connection was lost")
            await asyncio.sleep(pause)
            pause = min(2 * pause, self._timing.backoff_most)

    async def ask_all(
        self,
        subject: int,
        number: int = 0,
        identifier: int = 0,
        *,
        linearizable: bool = True,
        at_least_index: int = 0,
    ) -> Answer:
        """Return all records, in as many answers as it takes.

        `log_index` is that of the last one.
        """
        answer = await self.ask(
            subject, number, identifier, linearizable=linearizable, at_least_index=at_least_index
        )
        parts = [answer.records]
        while answer.cursor:
            answer = await self.ask(
                subject,
                number,
                identifier,
                linearizable=linearizable,
                cursor=answer.cursor,
                at_least_index=answer.log_index,  # Another node may answer now, which lags.
            )
            parts.append(answer.records)
        return answer._replace(records=b"".join(parts))

    def _move_on(self) -> None:
        """Try another node next; feeds move along and resume there.

        Of several questions that one node has refused, the first has moved on for all.
        """
        if self._connection is not None:
            connection = self._connection
            self._finder.avoid()
            self.take_loss(connection)
            connection.log_out()

    # Subscriptions.

    def with_room(self, feed: int, stream: int) -> Reader:
        """Return the reader on which to follow one more stream: this one until it is full."""
        if self._public is not None and feed in _PUBLIC_FEEDS:
            return self._public.with_room(feed, stream)
        if not stream or self._closing:
            return self
        for one in (self, *self._others):
            if len(one._followed) + one._joining < STREAMS_PER_CONNECTION:  # noqa: SLF001 - of the same class
                return one
        self._others.append(self.make_other())
        return self._others[-1]

    @property
    def public_streams(self) -> int:
        """How many streams of books and tickers this reader follows itself."""
        return sum(one.feed in _PUBLIC_FEEDS for one in self._followed)

    def hand_over_public_streams(self, successor: Reader) -> None:
        """Leave books and tickers to another reader, also future ones. They resume without a gap.

        This reader closes the other one, but its queries do not wait for that one's events.
        """
        self._public = successor
        for reader in (self, *self._others):
            for one in reader._followed:  # noqa: SLF001 - of the same class
                if one.feed in _PUBLIC_FEEDS:
                    reader.unsubscribe(one)
                    successor.with_room(one.feed, one.stream).adopt(one)

    def adopt(self, subscription: Feed) -> None:
        """Go on with a stream that another reader has followed so far."""
        self._requests += 1
        subscription.request = self._requests
        subscription.change_reader(self)
        self._followed.add(subscription)
        if self._connection is None:
            self.connect_soon()
        else:
            self._connection.write(subscription.request_frame())

    async def subscribe(self, feed: int, stream: int, *, with_depth: bool = False) -> Subscription:
        """Follow a stream from now on; return once the node has confirmed.

        Raises SubscriptionRefusedError, NotConnectedError.
        """
        reader = self.with_room(feed, stream)
        return await reader.follow(Subscription(reader, feed, stream, with_depth=with_depth))

    async def follow[Followed: Feed](self, subscription: Followed) -> Followed:
        """Begin a subscription that may have a position to resume from.

        Raises ValueError when a number does not fit into its field.
        """
        self._joining += 1
        try:
            await self._await_own_commands()
            connection = await self.connected()
        finally:
            self._joining -= 1
        self._requests += 1
        subscription.request = self._requests
        self._followed.refuse_twice(subscription)
        frame = subscription.request_frame()  # Before it is kept: each new connection asks again.
        self._followed.add(subscription)
        connection.write(frame)
        try:
            await subscription.confirmed()
        except asyncio.CancelledError:
            subscription.close()  # Nobody has it: it would only gather events, and bar the next.
            raise
        return subscription

    async def _await_own_commands(self) -> None:
        """Return when the node has executed all commands that this client has got a reply to.

        A follower executes them after the reply. Until then it does not know a new market, and a
        stream that begins there would have events from before the call.
        """
        index = self._acknowledged_index()
        if (await self.connected()).log_index >= index:
            return
        if (await self.ask(messages.STATUS, linearizable=False)).log_index < index:
            # It usually needs a millisecond. Moving to another node would resume all streams.
            await asyncio.sleep(self._timing.backoff_least)
            await self.ask(messages.STATUS, linearizable=False, at_least_index=index)

    def forget(self, subscription: Feed) -> None:
        """Route nothing more to `subscription`."""
        self._followed.remove(subscription)

    def unsubscribe(self, subscription: Feed) -> None:
        """Tell the node that a subscription is over."""
        if self._connection is not None and subscription in self._followed:
            self._connection.write(subscription.unsubscribe_frame())
        self.forget(subscription)

    def resubscribe(self, subscription: Subscription) -> None:
        """Ask again for a stream that the node does not send (any more)."""
        subscription.freshness.is_connected = False
        if self._connection is not None:
            self._connection.write(subscription.request_frame())

    def begin_anew(self, subscription: Subscription) -> None:
        """Ask for a depth as it is now, in the place of what changes the last one."""
        if self._connection is not None:
            self._connection.write(subscription.unsubscribe_frame())
        self.resubscribe(subscription)

    @property
    def other_nodes(self) -> int:
        """How many nodes there are beside the one that is asked."""
        return self._finder.count - 1

    def take_gap(self, gap: StreamGap) -> None:
        """Tell of a gap, and have it filled: what was missing comes when the streams resume."""
        self.restart()
        if self._on_gap is not None:
            self._on_gap(gap)

    def restart(self) -> None:
        """Give the connection up and resume elsewhere.

        A stream had a gap, or the node lags behind what was seen.
        """
        if self._connection is not None:
            connection = self._connection
            self._finder.avoid()
            connection.abort()
            self.take_loss(connection)

    def look_elsewhere(self, rounds: int) -> None:
        """Resume elsewhere, after a pause if that was tried at all nodes for some `rounds`."""
        self.restart()
        self._rounds = rounds

    # What the connection calls.

    def take_replies(self, frames: bytes) -> None:
        """Ignore replies: nothing is traded here."""

    def take_events(self, frames: bytes) -> None:
        """Hand events to the subscriptions that they belong to."""
        self._watch.note_events()
        self._followed.take_events(frames)

    def take_message(self, kind: int, frame: bytes) -> None:
        """Hand answers, confirmations and refusals to whoever asked."""
        if kind == messages.ANSWER:
            self._answers.take(frame)
            self._finder.take_answer(frame)
            if self._connection is not None and self._finder.told_leader == self._connection.node:
                self._watch.node_leads = True
        elif kind == messages.REFUSED:
            refused = RefusedMessage.parse(frame)
            if not self._answers.take_refusal(refused):
                self._followed.take_refusal(refused)
        else:
            self._followed.take_message(kind, frame)

    def take_loss(self, connection: Connection) -> None:
        """Connect again if somebody waits for something."""
        if connection is not self._connection:
            return
        self._connection = None
        if connection.refused is not None or connection.fell_silent:
            self._finder.avoid()  # It may do the same again.
        self._followed.disconnect()
        self._answers.drop()
        if self._followed and not self._closing:
            self.reconnections += 1
            asyncio.ensure_future(self._reconnect())  # noqa: RUF006 - `connected` keeps the task

    async def _reconnect(self) -> None:
        try:
            await self.connected()
        except ClientError, asyncio.CancelledError:
            return  # `_connect_done` goes on from here.
