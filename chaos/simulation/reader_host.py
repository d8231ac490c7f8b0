"""A read-only client: queries and one feed, through the real SDK, at any node."""

import asyncio
from random import Random
from typing import TYPE_CHECKING

from quorumbook.chaos.checkers.log_event import events_of
from quorumbook.chaos.simulation.following import Following
from quorumbook.chaos.simulation.market_watcher import MARKET, MarketWatcher
from quorumbook.chaos.simulation.setting import Setting
from quorumbook.chaos.simulation.world import Answered, ViolationError, World
from quorumbook.client.errors import ClientError, NotConnectedError, SubscriptionRefusedError
from quorumbook.client.gap import StreamGap
from quorumbook.client.streams.reader import Reader
from quorumbook.client.streams.subscription import Subscription
from quorumbook.client.transport.connection import Address
from quorumbook.node.protocol import messages

if TYPE_CHECKING:
    from nacl.signing import SigningKey


_PACES_MS = (20, 60, 150)
_PAUSE_SECONDS = 0.02
_LINEARIZABLE_SHARE = 0.8


class ReaderHost:
    """One key that sends queries and subscribes until stopped; it never writes."""

    def __init__(
        self, world: World, number: int, key: SigningKey, accounts: int, random: Random
    ) -> None:
        """Own a machine; nothing is connected before `open`."""
        self.number = number
        self.address = f"10.0.1.{number}"
        self.following: Following | None = None
        self.answers = 0
        self.gave_up_at_ns = 0
        """When a query last ended without an answer."""
        self._asking = False
        self._world = world
        self._accounts = accounts
        self._random = random
        self._pace_ms = random.choice(_PACES_MS)
        feed, stream = random.choice(
            (
                (messages.EXECUTIONS, random.randint(1, accounts)),
                (messages.EXECUTIONS, 0),
                (messages.MARKET_DATA, 1),
                (messages.VENUE, 0),
            )
        )
        # By the cluster's id: others run as they did before some listened apart.
        self._listens_apart = world.setting.genesis.cluster_id[2] % 2 == 1
        """Whether the feed has a connection of its own.

        Questions lead to whoever leads, and take along what is followed over their connection:
        such a feed never hangs on a node that lags. One that does is of all streams, where the SDK
        cannot see a gap by itself.
        """
        self._stream = (feed, 0 if self._listens_apart else stream)
        self.loop = world.begin_process(self.address, f"client {number}")
        self._reader: Reader
        self._listener: Reader
        self._watcher: MarketWatcher | None = None
        self.loop.run_inside(lambda: self._make_reader(world.setting, key))

    def _make_reader(self, setting: Setting, key: SigningKey) -> None:
        addresses = [Address(*address) for address in setting.client_addresses]
        self._random.shuffle(addresses)
        luck = self._random.random()

        def make() -> Reader:
            random, on_gap = Random(luck), self._report_gap
            return Reader(
                addresses, key, timing=self._world.client_timing, random=random, on_gap=on_gap
            )

        self._reader = make()
        self._listener = make() if self._listens_apart else self._reader
        if self._stream[0] == messages.MARKET_DATA:
            self._watcher = MarketWatcher(self._listener, self._world.received_market_data)

    def _report_gap(self, gap: StreamGap) -> None:
        """Report a gap: nodes lose nothing on a connection that stays open."""
        what = f"reader {self.number} missed something on its connection: {gap}"
        self._world.violate(ViolationError("feeds are exact", what))

    def open(self) -> None:
        """Start to send queries and to subscribe."""
        self.loop.call_soon(lambda: self.loop.create_task(self._ask()))
        self.loop.call_soon(lambda: self.loop.create_task(self._follow()))
        watcher = self._watcher
        if watcher is not None:
            self.loop.call_soon(lambda: self.loop.create_task(watcher.watch_ticker()))
            self.loop.call_soon(lambda: self.loop.create_task(watcher.watch_orders()))

    @property
    def is_idle(self) -> bool:
        """Return whether no query is open, and everything in the log has arrived."""
        if self._asking or self.following is None or self.following.has_missing_events:
            return False
        market = self._world.replay.venue.market(MARKET)
        if self._watcher is None or market is None:
            return True
        return min(self._watcher.sequences) >= market.stream_sequence

    # Questions.

    async def _ask(self) -> None:
        while not self._world.closing:
            await asyncio.sleep(self._pace_ms * self._random.random() / 500)
            self._asking = True
            try:
                await self._ask_one()
            except ClientError:
                # Nobody could answer in time; that is no answer, and so no wrong one.
                self.gave_up_at_ns = self._world.scheduler.now_ns
            finally:
                self._asking = False

    async def _ask_one(self) -> None:
        subject = self._random.choice((messages.TREASURY, messages.ACCOUNT, messages.STATUS))
        number = self._random.randint(1, self._accounts) if subject == messages.ACCOUNT else 0
        linearizable = self._random.random() < _LINEARIZABLE_SHARE
        floor, asked_ns = self._world.newest_seen, self._world.scheduler.now_ns
        answer = await self._reader.ask(
            subject,
            number,
            linearizable=linearizable,
            at_least_index=0 if linearizable else floor,
        )
        self.answers += 1
        self._world.answered(
            Answered(
                subject,
                number,
                linearizable,
                floor,
                answer.log_index,
                answer.records,
                asked_ns,
            )
        )

    # The feed.

    async def _follow(self) -> None:
        while True:
            following = Following(self._world.log, *self._stream)
            try:
                await self._follow_once(following)
            except SubscriptionRefusedError, NotConnectedError:
                self.following = None  # What came is judged already; a new one begins from now on.
                await asyncio.sleep(_PAUSE_SECONDS)

    async def _follow_once(self, following: Following) -> None:
        subscription = await self._listener.subscribe(following.feed, following.stream)
        confirmed_index = subscription.last_log_index
        if not _has_frames(subscription):
            following.begin(confirmed_index)
            self.following = following
        while frames := await subscription.batch():
            if not following.begun:  # The first events came with the confirmation.
                following.begin(min(confirmed_index, next(events_of(frames)).log_index - 1))
                self.following = following
            self._world.received_events(following, frames)


def _has_frames(subscription: Subscription) -> bool:
    return bool(subscription._frames)  # noqa: SLF001 - whether the confirmation came alone
