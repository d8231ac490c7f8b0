"""Keeps the maker's ledger in step with the exchange, and in a file."""

import asyncio
import time
from collections import deque
from contextlib import suppress
from pathlib import Path
from typing import Final

import msgspec
import structlog

from quorumbook.client import Client, ClientError, RejectedError
from quorumbook.client.errors import SubscriptionRefusedError
from quorumbook.client.event_types.events import Event
from quorumbook.client.event_types.private_events import OrderFilled, Redeemed
from quorumbook.client.streams.subscription import Subscription
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.markets.maker.ledger import DAY_NS, Ledger, read_ledger
from quorumbook.node.domain.terms import MarketState

_SETTLED: Final = (MarketState.RESOLVED, MarketState.VOIDED)
_SAVE_SECONDS: Final = 10.0
"""Between two saves if nothing fills."""
_CHECKS_AT_ONCE: Final = 5
_EVENTS_SECONDS: Final = 30.0
_log = structlog.get_logger()


class Bookkeeper:
    """Its coroutines may raise ClientError, and DeploymentError if the file cannot be written."""

    def __init__(self, client: Client, file: Path, daily_loss: int) -> None:
        """Go on from what `file` has. A `daily_loss` of 0 is no limit."""
        self._client = client
        self._file = file
        self._daily_loss = daily_loss
        self.ledger: Final[Ledger] = read_ledger(file)
        self._advanced = asyncio.Event()
        self._unchecked: deque[int] = deque()
        self._redeemed: set[int] = set()
        self._save_at = 0.0

    @property
    def is_stopped(self) -> bool:
        """Whether today's loss has reached the limit."""
        return 0 < self._daily_loss <= self.ledger.largest_loss

    async def resume(self) -> Subscription:
        """Count what has happened meanwhile, and return the events that `take` must get."""
        # Without orders, positions stand still and can be compared.
        await self._client.orders.cancel_all()
        await self._note_time()
        account = await self._client.queries.account()
        assert account is not None
        ledger, name = self.ledger, f"{self._client.cluster_id.hex()}/{account.number}"
        if ledger.account != name:
            ledger.holdings.clear()
        events = None
        if ledger.account == name and ledger.sequence <= account.stream_sequence:
            with suppress(SubscriptionRefusedError):  # The nodes no longer have all events.
                events = await self._replay(account.stream_sequence)
        await self._compare(has_gap=events is None)
        if events is None:
            events = await self._client.market_data.executions()
            ledger.account, ledger.sequence = name, events.last_sequence
        return events

    def take(self, event: Event) -> None:
        """Count the next event."""
        self.ledger.take(event)
        if isinstance(event, OrderFilled):
            self._save_at = 0.0
        elif isinstance(event, Redeemed):
            self._redeemed.add(event.market)
        self._advanced.set()

    async def catch_up(self) -> None:
        """Return once all fills until now are counted."""
        account = await self._client.queries.account()
        try:
            async with asyncio.timeout(_EVENTS_SECONDS):
                while account is not None and self.ledger.sequence < account.stream_sequence:
                    self._advanced.clear()
                    await self._advanced.wait()
        except TimeoutError as error:
            raise ClientError("the events of the maker's account do not arrive") from error

    async def look(self) -> None:
        """Count payouts, apply the limit, and save."""
        # A market pays nothing to who holds nothing, so each is also checked in its turn.
        self._unchecked = self._unchecked or deque(self.ledger.holdings)
        count = min(_CHECKS_AT_ONCE, len(self._unchecked))
        numbers = self._redeemed | {self._unchecked.popleft() for _ in range(count)}
        self._redeemed = set()
        markets = await asyncio.gather(*map(self._client.queries.market, numbers))
        if settled := [one for one in markets if one and one.state in _SETTLED]:
            await self.catch_up()
            for market in settled:
                self.ledger.settle(market.number, market.price)
        was_stopped = self.is_stopped
        await self._note_time()
        if time.monotonic() >= self._save_at or self.is_stopped != was_stopped:
            self._save_at = time.monotonic() + _SAVE_SECONDS
            await self.save()

    async def save(self) -> None:
        """Write the file."""
        try:
            await asyncio.to_thread(replace, self._file, msgspec.json.encode(self.ledger))
        except OSError as error:
            raise DeploymentError(
                f"the maker's ledger {self._file} cannot be written: {error.strerror}"
            ) from error

    async def _note_time(self) -> None:
        """Go by the exchange's time: a wrong clock on this machine must not lift the limit."""
        queries = self._client.queries
        now_ns = (await queries.status(linearizable=True)).stamp_ns
        if time.time_ns() // DAY_NS > now_ns // DAY_NS:
            with suppress(RejectedError):  # The time of an idle exchange moves with a command.
                await self._client.orders.cancel(0, client_order_id=1)
            now_ns = (await queries.status(linearizable=True)).stamp_ns
        self.ledger.note_time(now_ns)

    async def _replay(self, until: int) -> Subscription:
        events = await self._client.market_data.executions(after=self.ledger.sequence)
        if self.ledger.sequence < until:
            async for event in events:
                self.take(event)
                if self.ledger.sequence >= until:
                    break
        return events

    async def _compare(self, *, has_gap: bool) -> None:
        """Mark the markets in which the maker may have fills that the ledger lacks."""
        ledger, queries = self.ledger, self._client.queries
        held = {
            one.market: one.yes_free + one.yes_locked - one.no_free - one.no_locked
            for one in await queries.positions()
        }
        numbers = sorted(held.keys() | ledger.holdings.keys())
        markets = await asyncio.gather(*map(queries.market, numbers))
        for number, market in zip(numbers, markets, strict=True):
            known, lots = ledger.holdings.get(number), held.get(number, 0)
            if market is None:  # The cluster was restored.
                del ledger.holdings[number]
            elif market.state not in _SETTLED and (
                lots != (known.lots if known else 0) or (has_gap and not known and market.volume)
            ):
                ledger.restate(number, lots, known.price if known else market.last_price)
        if has_gap and held:
            _log.warning("maker_fills_unknown", ledger=str(self._file))
