"""Keeps a lagging history from passing as complete: a bot takes "no fills" as a reason to buy."""

import asyncio
from collections import deque
from collections.abc import Awaitable, Callable, Iterable, Sequence
from contextlib import suppress
from typing import Final

from quorumbook.client import NotConnectedError
from quorumbook.cluster.services.web.exchange.venue.account_feed import AccountFeed
from quorumbook.cluster.services.web.exchange.venue.exchange import Exchange
from quorumbook.cluster.services.web.exchange.venue.markets import Markets
from quorumbook.cluster.services.web.exchange.venue.past import Past
from quorumbook.cluster.services.web.transport.fairness.metering import shared_task
from quorumbook.cluster.services.web.transport.http.problems import Problem, refused
from quorumbook.config import clocks
from quorumbook.node.protocol.messages import EXECUTIONS, MARKET_DATA

WAIT_SECONDS: Final = 3.0
PUBLIC_LAG_SECONDS: Final = 10
"""Charts and rankings may lack the trades of so many seconds."""
_SEARCH_AFTER_SECONDS: Final = 0.5
_FEED_SECONDS: Final = 10.0
_POLL_SECONDS: Final = 0.03
_KNOWN_SECONDS: Final = 1.0
"""The recorded position is read again after this, because the database may have been restored."""
_RETRY_MS: Final = 2_000


def history_behind() -> Problem:
    """Return the answer to a request for which the history is not complete."""
    message = "the history is behind, and has not recorded the newest orders and trades yet"
    return refused("history_behind", message, wait_ms=_RETRY_MS)


class HistoryLag:
    """Compares how far the history is with what a request needs. Methods raise ClientError."""

    def __init__(
        self,
        past: Past,
        exchange: Exchange,
        markets: Markets,
        feed_of: Callable[[int], Awaitable[AccountFeed | None]],
    ) -> None:
        """Read nothing until somebody asks."""
        self._past = past
        self._exchange = exchange
        self._markets = markets
        self._feed_of = feed_of
        self._seen: deque[int] = deque(maxlen=PUBLIC_LAG_SECONDS + 1)
        """The exchange's log index in each of the last seconds."""
        self._reading: asyncio.Task[dict[int, int] | None] | None = None
        self._read_at = float("-inf")

    async def run(self) -> None:
        """Note how far the exchange is, for as long as the process runs."""
        while True:
            if log_index := self._exchange.log_index:
                self._seen.append(log_index)
            await asyncio.sleep(1)

    async def require_account(self, account: int) -> None:
        """Return when all of an account's events so far are recorded. Raises Problem."""
        feed = await self._feed_of(account)
        if feed is None:  # The process follows too many accounts, so it waits for all events.
            await self._require_all_accounts()
            return
        try:
            async with asyncio.timeout(_FEED_SECONDS):
                await feed.catch_up()
        except TimeoutError as error:
            raise NotConnectedError("no node has sent the account's newest events") from error
        needed = feed.last_event_index
        if await self.reaches(EXECUTIONS, needed, _SEARCH_AFTER_SECONDS):
            return
        # A new feed knows only an upper bound. The search for the exact index costs a node time.
        with suppress(TimeoutError):
            async with asyncio.timeout(_SEARCH_AFTER_SECONDS):
                await feed.find_last_event()
        await self._require(EXECUTIONS, min(needed, feed.last_event_index))

    async def require_accounts(self, accounts: Sequence[int]) -> None:
        """Do the same for an owner with its agents, without following each of them."""
        if len(accounts) == 1:
            await self.require_account(accounts[0])
        else:
            await self._require_all_accounts()

    async def _require_all_accounts(self) -> None:
        status = await self._exchange.client.queries.status(linearizable=True)
        await self._require(EXECUTIONS, status.log_index)

    async def require_markets(self, markets: Iterable[int]) -> None:
        """Raise Problem if the trades of these markets are recorded too late."""
        tickers, needed = self._markets.tickers, self.due_index
        newest = (tickers[one].log_index if one in tickers else needed for one in markets)
        await self._require(MARKET_DATA, min(needed, max(newest, default=0)))

    async def require_totals(self) -> None:
        """Raise Problem if figures about all accounts, such as rankings, are recorded too late."""
        await self._require(EXECUTIONS, self.due_index)

    async def _require(self, feed: int, log_index: int) -> None:
        if not await self.reaches(feed, log_index, WAIT_SECONDS):
            raise history_behind()

    async def reaches(self, feed: int, log_index: int, seconds: float) -> bool:
        """Return whether a feed is recorded up to a log index in time, or there is no history."""
        deadline, age = clocks.monotonic() + seconds, _KNOWN_SECONDS
        while True:
            is_late = clocks.monotonic() >= deadline
            recorded = await self._recorded(age)
            if recorded is None or recorded.get(feed, 0) >= log_index:
                return True
            if is_late:
                return False
            # The pauses grow, so that many waiting requests do not keep the loop busy.
            await asyncio.sleep(_POLL_SECONDS + (clocks.monotonic() - deadline + seconds) / 4)
            age = _POLL_SECONDS

    @property
    def due_index(self) -> int:
        """The log index that a history has recorded unless it is behind."""
        return self._seen[0] if self._seen else self._exchange.log_index

    async def _recorded(self, age: float) -> dict[int, int] | None:
        """Return the recorded log index of each feed. All requests share one query."""
        now, reading = clocks.monotonic(), self._reading
        if reading is None or (
            reading.done() and (reading.exception() or now - self._read_at >= age)
        ):
            reading = self._reading = shared_task(self._past.recorded_indexes())
            reading.add_done_callback(lambda one: one.cancelled() or one.exception())
            self._read_at = now
        return await asyncio.shield(reading)
