"""The history of the exchange, for a server that must not wait for a database."""

import asyncio
from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from typing import Final

import structlog

from quorumbook.client import ClientError, SubscriptionRefusedError
from quorumbook.client.history import History
from quorumbook.client.history.database import (
    Database,
    DatabaseError,
    DatabaseUnavailableError,
    Transaction,
    WaitLimits,
)
from quorumbook.client.history.log_marks import HistoryMark, check_mark, read_mark
from quorumbook.client.history.positions import read_costs
from quorumbook.client.history.records import PositionCost
from quorumbook.client.history.source import (
    HistoryLoadingError,
    HistoryMismatchError,
    require_loaded,
    require_readable,
)
from quorumbook.client.streams.reader import Reader
from quorumbook.cluster.runtime.catalogue.store import Store, too_slow
from quorumbook.cluster.services.web.exchange.venue.history_threads import HistoryThreads, asker
from quorumbook.cluster.services.web.exchange.venue.owners import Owners
from quorumbook.cluster.services.web.transport.fairness.metering import shared_task
from quorumbook.cluster.services.web.transport.fairness.waits import Stage, note_wait
from quorumbook.cluster.services.web.transport.http.problems import Problem, refused
from quorumbook.config import clocks
from quorumbook.node.protocol.messages import EXECUTIONS

DAY_NS: Final = 86_400 * 10**9
CHANGES_SECONDS: Final = 60.0
LIMITS: Final = WaitLimits(connect=3.0, lock=5.0, statement=10.0, idle=10.0)
WAIT_SECONDS: Final = 12.0
OPTIONAL_SECONDS: Final = 2.0
"""For what an answer can do without."""
_FOR_DEBT: Final = 2 / 3
"""The part of its time for which a question may wait until its client has a share again."""
_CHECK_SECONDS: Final = 30.0
_CHECK_AGAIN_SECONDS: Final = 2.0
_LOADING_RETRY_MS: Final = 10_000
_log = structlog.get_logger()


class Past:
    """Asks the history in threads that nothing else uses. There may be none, or not yet.

    It is read only after the nodes have confirmed that its events are those of their log.
    """

    def __init__(
        self,
        database: Database,
        store: Store,
        owners: Owners,
        connect: Callable[[], Reader],
        clock: Callable[[], float],
        *,
        threads: HistoryThreads,
    ) -> None:
        """Read from the store's database, through connections of its own."""
        self._database = database
        self._store = store
        self._owners = owners
        self._connect = connect
        self._clock = clock
        self._history: History | None = None
        self._changes: dict[int, tuple[float, tuple[int, int] | None]] = {}
        self._day_lots: dict[int, tuple[float, int | None]] = {}
        self._threads = threads
        self._checking: asyncio.Task[None] | None = None
        self._checked_for = -1
        """The reading of the accounts after which the history was last compared with the log."""
        self.mismatch = ""
        """Why the history is not shown although it is there."""
        self.is_loading = False
        """Whether the history was being restored from a dump at the last look."""

    def close(self) -> None:
        """Drop the questions that wait, and close the connections."""
        if self._checking is not None:
            self._checking.cancel()
        self._threads.pool.shutdown(wait=False, cancel_futures=True)
        self._database.close()

    async def run(self) -> None:
        """Compare the history with the log now and then: the database may be replaced."""
        while True:
            with suppress(ClientError):  # Database and cluster have their own alerts.
                await self._owners.current()
                await self._check()
            is_fine = self._checked_for == self._owners.readings and not self.mismatch
            await asyncio.sleep(_CHECK_SECONDS if is_fine else _CHECK_AGAIN_SECONDS)

    async def ask[Found](self, question: Callable[[History], Found]) -> Found:
        """Return an answer. Raises Problem where nothing is recorded, ClientError."""
        found = await self.ask_if_recorded(question)
        if found is None:
            raise refused(
                "history_unavailable", "nothing is recorded here: `quorumbook up --history`"
            )
        return found

    async def read[Found](self, work: Callable[[Transaction], Found]) -> Found:
        """Do the same for a query that `History` does not have."""
        return await self.ask(self._question(work))

    async def try_read[Found](self, work: Callable[[Transaction], Found]) -> Found | None:
        """Do what `try_ask` does for such a query."""
        return await self.try_ask(self._question(work))

    def _question[Found](self, work: Callable[[Transaction], Found]) -> Callable[[History], Found]:
        def question(_: History) -> Found:
            with self._database.transaction(read_only=True) as transaction:
                require_loaded(transaction)
                return work(transaction)

        return question

    async def ask_if_recorded[Found](
        self, question: Callable[[History], Found], seconds: float = WAIT_SECONDS
    ) -> Found | None:
        """Return an answer, or None where nothing is recorded. Raises Problem, ClientError."""
        self._store.check()
        began_ns = clocks.monotonic_ns()
        try:
            async with asyncio.timeout(seconds):
                if self._history is None and not await self._threads.run(self._open):
                    return None
                while self._checked_for != self._owners.readings:
                    await self._check()
                history = self._history
                if self.mismatch or history is None:
                    raise _mismatch()
                return await self._threads.run(
                    lambda: question(history),
                    _FOR_DEBT * seconds,
                    is_small=seconds <= OPTIONAL_SECONDS,
                )
        except TimeoutError as error:
            raise too_slow(self._database, seconds) from error
        except HistoryMismatchError as error:
            raise _mismatch() from error
        except HistoryLoadingError as error:
            self._note_loading()
            raise history_loading() from error
        finally:
            note_wait(Stage.DATABASE, began_ns)

    async def try_ask[Found](self, question: Callable[[History], Found]) -> Found | None:
        """Return what adds to an answer; None if the history does not have it at once."""
        with suppress(ClientError, Problem):
            return await self.ask_if_recorded(question, OPTIONAL_SECONDS)
        return None

    async def is_there(self) -> bool:
        """Return whether the history can be read, now or when it has been restored."""
        if self._history is not None and self._checked_for == self._owners.readings:
            return not (self._store.failure or self.mismatch)
        return await self.try_ask(lambda _: True) is not None or self.is_loading

    async def costs(self, account: int, markets: Sequence[int]) -> dict[int, PositionCost]:
        """Return what an account's shares in some markets have cost; nothing without a history."""
        if not markets:
            return {}
        found = await self.try_ask(lambda history: history.costs(account, markets))
        return {one.market: one for one in found or ()}

    async def recorded_costs(
        self, account: int, markets: Sequence[int]
    ) -> tuple[int, list[PositionCost]] | None:
        """Return the same after the log index that they belong to; None without a history."""

        def read(_: History) -> tuple[int, list[PositionCost]]:
            with self._database.transaction(read_only=True) as transaction:
                log_index = _recorded_indexes(transaction).get(EXECUTIONS, 0)
                return log_index, read_costs(transaction, account, markets)

        return await self.try_ask(read)

    async def recorded_indexes(self) -> dict[int, int] | None:
        """Return the log index up to which each feed is recorded; None without a history."""

        def read(_: History) -> dict[int, int]:
            with self._database.transaction(read_only=True) as transaction:
                return _recorded_indexes(transaction)

        asker.set(Past)  # It serves all requests, so it must not wait for one client's threads.
        return await self.ask_if_recorded(read)

    async def changes(self, markets: Sequence[int]) -> dict[int, int | None]:
        """Return how far the price of YES has moved in a day; None where nothing has traded."""
        now = self._clock()
        wanted = [
            one
            for one in markets
            if one not in self._changes or now - self._changes[one][0] > CHANGES_SECONDS
        ]
        if wanted:
            since_ns = clocks.time_ns() - DAY_NS
            found = await self.try_ask(lambda history: history.price_moves(wanted, since_ns))
            at = now if found is not None else self._due_soon()
            self._changes |= {one: (at, (found or {}).get(one)) for one in wanted}
        return {one: self.change_to(one, 0) for one in markets}

    def change_to(self, market: int, last_price: int) -> int | None:
        """Return the day's change up to a newer price than the one that `changes` has read."""
        read_at, move = self._changes.get(market, (0.0, None))
        if move is None and last_price:  # Its first trade is newer than the reading.
            self._changes[market] = min(read_at, self._due_soon()), None
        return None if move is None else (last_price or move[1]) - move[0]

    async def load_day_lots(self, markets: Sequence[int]) -> None:
        """Read the last day's volumes for `day_lots`, unless they are under a minute old."""
        now, known = self._clock(), self._day_lots
        wanted = [
            one for one in markets if one not in known or now - known[one][0] > CHANGES_SECONDS
        ]
        if wanted:
            since_ns = clocks.time_ns() - DAY_NS
            found = await self.try_ask(lambda history: history.volumes(wanted, since_ns))
            at = now if found is not None else self._due_soon()
            known |= {one: (at, None if found is None else found.get(one, 0)) for one in wanted}

    def day_lots(self, markets: Iterable[int]) -> int | None:
        """Return what some markets have traded in a day together; None if that is not known."""
        lots = [self._day_lots.get(one, (0.0, None))[1] for one in markets]
        return None if None in lots else sum(filter(None, lots))

    def forget_changes(self, markets: Iterable[int]) -> None:
        """Drop the price changes of markets that the process no longer holds."""
        for market in markets:
            self._changes.pop(market, None)
            self._day_lots.pop(market, None)

    def _due_soon(self) -> float:
        """Return the time of a reading that is repeated soon, counted from after a slow failure."""
        return self._clock() - CHANGES_SECONDS + _CHECK_AGAIN_SECONDS

    def _open(self) -> bool:
        try:
            self._history = History(self._database)
        except DatabaseUnavailableError, HistoryMismatchError:
            raise
        except DatabaseError:
            return False
        return True

    async def _check(self) -> None:
        if self._checking is None or self._checking.done():
            self._checking = shared_task(self._compare())
        await asyncio.shield(self._checking)

    async def _compare(self) -> None:
        self._store.check()
        readings, reader, mismatch = self._owners.readings, self._connect(), ""
        try:
            mark = await asyncio.wrap_future(self._threads.pool.submit(self._read_mark))
            self.is_loading = False
            await check_mark(mark, reader)
        except HistoryLoadingError:
            self._note_loading()
            raise
        except HistoryMismatchError as error:
            mismatch = str(error)
        except SubscriptionRefusedError as error:
            if self._checked_for == readings:
                return  # The log is the same as at the last comparison.
            mismatch = f"the nodes cannot confirm the history: {error}"
        finally:
            await reader.close()
        if mismatch and not self.mismatch:
            _log.error("history_mismatch", reason=mismatch)
        self._checked_for, self.mismatch = readings, mismatch

    def _read_mark(self) -> HistoryMark:
        with self._database.transaction(read_only=True) as transaction:
            require_loaded(transaction)
        return read_mark(self._database)

    def _note_loading(self) -> None:
        """Forget the last comparison, which was that of the lost database."""
        self.is_loading, self._checked_for, self.mismatch = True, -1, ""


def history_loading() -> Problem:
    """Return the answer to a request that needs the history while it is being restored."""
    message = "the history is being restored, and is not complete yet. Trading goes on"
    return refused("history_behind", message, wait_ms=_LOADING_RETRY_MS)


def _recorded_indexes(transaction: Transaction) -> dict[int, int]:
    require_readable(transaction)
    return dict(transaction.rows("SELECT feed, complete_index FROM history_streams"))


def _mismatch() -> Problem:
    message = "the history does not agree with the exchange's log; its operator must repair it"
    return refused("history_unavailable", message)
