"""Runs a backtest: the recorded days, and a bot that trades among them in virtual time."""

import asyncio
import gc
import traceback
from collections.abc import Callable, Coroutine, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass, field
from datetime import UTC, datetime
from decimal import Decimal
from pathlib import Path
from typing import Any, Final, TextIO

from nacl.signing import SigningKey

from quorumbook.client.history.day_files import read_batches, read_rows
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.testing.backtest.bot_program import run_program
from quorumbook.cluster.testing.backtest.own_orders import OwnOrders
from quorumbook.cluster.testing.backtest.quiet_servers import QuietServers
from quorumbook.cluster.testing.backtest.replay import Cancels, Replay
from quorumbook.cluster.testing.backtest.results import Results
from quorumbook.cluster.testing.backtest.selection import Row, find_markets, period
from quorumbook.cluster.testing.backtest.uncaught_errors import UncaughtErrors
from quorumbook.cluster.testing.exchange import Exchange
from quorumbook.cluster.testing.servers import launch_genesis
from quorumbook.cluster.testing.world import StuckError
from quorumbook.node.consensus.log_entry import build_entry
from quorumbook.node.engine.venue import Venue

_PREPARING_SECONDS: Final = 10
"""The exchange starts so long before the first row."""
_STRETCH_NS: Final = 600 * 10**9
"""Without a bot, so much is replayed between two reports of progress."""
_YOUNG_OBJECTS: Final = 200_000
"""Between two garbage collections. The engine leaves no cycles, so they only scan its books."""
_FOR_EVER: Final = 1e9
_MINUTE_NS: Final = 60 * 10**9
Progress = Callable[[int, int, int], None]
"""Gets the start, the current time and the latest possible end, in nanoseconds."""


@dataclass(frozen=True, kw_only=True)
class Backtest:
    """All that decides the result of a backtest, beside the bot."""

    paths: Sequence[Path]
    markets: Sequence[str] = ()
    since_ns: int = 0
    until_ns: int = 0
    latency: float = 0.02
    """Seconds for each way between the bot and the exchange."""
    cash: Decimal = Decimal(10_000)
    cancels: Cancels = Cancels.NEWEST
    without: Path | None = None
    limits: Mapping[str, int] = field(default_factory=dict)
    is_quiet: bool = True
    """False runs every timer and the recorder, and each moment by itself. Tests compare the two."""


@dataclass(slots=True)
class Outcome:
    """What has come of a backtest."""

    backtest: Backtest
    start_ns: int
    end_ns: int
    replay: Replay
    own_orders: OwnOrders | None
    replayed_lots: int = 0
    """The volume in the engine, for a replay without a bot."""
    results: Results | None = None
    bot: Sequence[str] = ()
    failure: str = ""
    """Why the bot has ended the backtest early."""
    errors: UncaughtErrors | None = None


class _Over(BaseException):
    """Ends the bot's program when the rows have ended."""


class _QuietExchange(Exchange):
    _make_servers = QuietServers


@dataclass(frozen=True, slots=True)
class _Rows:
    start_ns: int
    latest_ns: int
    opening: list[Row]
    rest: Iterator[Row]
    own_orders: OwnOrders | None


def _rows_of(backtest: Backtest, *, has_bot: bool) -> _Rows:
    markets = find_markets(backtest.paths, backtest.markets) if backtest.markets else None
    rows = read_rows(backtest.paths, markets)
    own = None if backtest.without is None else OwnOrders(backtest.without)
    if own is not None:
        rows = own.left_out_of(rows, has_bot=has_bot)
    try:
        start_ns, opening, rest = period(rows, backtest.since_ns, backtest.until_ns)
    except DeploymentError as error:
        first, last = (path.name[:10] for path in (backtest.paths[0], backtest.paths[-1]))
        raise DeploymentError(f"{error}. The files have the days {first} to {last}") from None
    ends = (batch["stamp_ns"][-1].value for batch in read_batches(backtest.paths[-1:]))
    end_ns = max(start_ns, *ends, 0)
    return _Rows(start_ns, min(end_ns, backtest.until_ns or end_ns), opening, rest, own)


@contextmanager
def _collecting_seldom() -> Iterator[None]:
    thresholds = gc.get_threshold()
    gc.set_threshold(_YOUNG_OBJECTS)
    try:
        yield
    finally:
        gc.set_threshold(*thresholds)


def replay_alone(backtest: Backtest, progress: Progress = lambda *_: None) -> Outcome:
    """Replay the days on an engine alone. Raises DeploymentError, DayFilesError."""
    rows = _rows_of(backtest, has_bot=False)
    venue = Venue(launch_genesis(bytes(16), SigningKey(bytes(32)), backtest.limits))
    rules = venue.rules_version

    def commit(records: list[bytes], count: int, stamp_ns: int) -> None:
        venue.apply(venue.log_index + 1, build_entry(records, count, stamp_ns, rules_version=rules))

    replay = Replay(venue, commit, rows.start_ns, backtest.cancels, is_alone=True)
    next_ns = rows.start_ns
    replay.feed(iter(rows.opening), next_ns)
    with _collecting_seldom():
        while next_ns:
            progress(rows.start_ns, next_ns, rows.latest_ns)
            next_ns = replay.feed(rows.rest, next_ns + _STRETCH_NS)
    replay.compare_books()
    lots = replay.markets.volume
    return Outcome(backtest, rows.start_ns, replay.session.stamp_ns, replay, rows.own_orders, lots)


def run_bot(
    backtest: Backtest,
    bot: Path,
    words: Sequence[str],
    output: TextIO,
    progress: Progress = lambda *_: None,
) -> Outcome:
    """Run a Python file against the days. Raises DeploymentError, DayFilesError."""
    rows = _rows_of(backtest, has_bot=True)
    start = datetime.fromtimestamp(rows.start_ns // 10**9 - _PREPARING_SECONDS, UTC)
    options: dict[str, Any] = {"latency": backtest.latency, "limits": backtest.limits}
    kind = _QuietExchange if backtest.is_quiet else Exchange
    exchange = kind(start=start, max_seconds=_FOR_EVER, **options)
    with _collecting_seldom(), ExitStack() as patches, exchange, exchange.active():
        run = _Run(exchange, backtest, rows, progress)
        variables = exchange.run(run.prepare(patches))
        errors = UncaughtErrors(exchange.world.test, output)
        failure = ""
        try:
            run_program(bot, words, variables, run.run_main, output)
        except _Over:
            pass
        except SystemExit as error:
            failure = f"it has exited with {error.code}" if error.code else ""
        except Exception as error:  # noqa: BLE001 - whatever the bot raises
            traceback.print_exc(file=output)
            failure = f"{type(error).__name__}: {error}"
        if run.interruption is not None:
            raise run.interruption
        if not (failure or run.has_started):
            failure = "it has not called asyncio.run"
        if not failure and not run.is_over.done():  # Its orders and positions are still there.
            exchange.run(asyncio.wait([run.is_over]))
        if run.interruption is not None:
            raise run.interruption
        run.finish()
        errors.finish()
        outcome = Outcome(backtest, rows.start_ns, run.end_ns, run.replay, rows.own_orders)
        outcome.results, outcome.bot, outcome.failure = run.results, [bot.name, *words], failure
        outcome.errors = errors
        return outcome


class _Run:
    """Feeds each row at its time, in the servers' loop."""

    replay: Replay
    results: Results

    def __init__(
        self, exchange: Exchange, backtest: Backtest, rows: _Rows, progress: Progress
    ) -> None:
        self._exchange, self._backtest, self._rows = exchange, backtest, rows
        self._world, self._node, self._progress = exchange.world, exchange.servers.node, progress
        self.is_over: Final = exchange.world.test.create_future()
        self.has_started = False
        self.end_ns = 0
        self.interruption: BaseException | None = None
        """Ctrl-C, a damaged file or the exchange's failure, which the bot must not hide."""

    async def prepare(self, patches: ExitStack) -> dict[str, str]:
        """Build the first books, wait for the start, and return the bot's variables."""
        world, node, rows = self._world, self._node, self._rows
        user = await self._exchange.add_user(self._backtest.cash)
        await self._exchange.operator.close()
        # Otherwise the result would depend on which connections happen to be open.
        world.network.connecting_ns = 0
        if isinstance(servers := self._exchange.servers, QuietServers):
            servers.quieten(user.account, patches)

        def build() -> None:
            self.replay = Replay(
                node.venue,
                self._commit,
                rows.start_ns,
                self._backtest.cancels,
                is_alone=False,
            )
            self.replay.feed(iter(rows.opening), rows.start_ns)
            self.results = Results(user.account, self.replay.markets)
            node.on_entry, self.replay.on_second = self._take, self.results.revalue
            world.at(rows.start_ns, self._feed)
            world.at(rows.start_ns, self._sample)

        world.servers.call_soon(build)
        await asyncio.sleep(max(0, rows.start_ns - world.time_ns()) / 1e9)
        return user.environment

    def _commit(self, records: list[bytes], count: int, stamp_ns: int) -> None:
        if stamp_ns > self._rows.start_ns:  # The first books are built before the start.
            self._world.advance_to(stamp_ns)
        self._node.commit(records, count)

    def _take(self, venue: Venue) -> None:
        if self.results.take(venue):
            self.replay.is_noticed = True

    def _feed(self) -> None:
        if self.end_ns:
            return
        world, now_ns = self._world, self._world.time_ns()
        # Candles have the best prices at the end of each minute.
        idle_ns = world.idle_until_ns(now_ns - now_ns % _MINUTE_NS + _MINUTE_NS)
        self.replay.is_watched = self._exchange.servers.watched()
        try:
            with self._node.publishing_once():
                next_ns = self.replay.feed(self._rows.rest, max(now_ns, idle_ns - 1))
        except Exception as error:  # noqa: BLE001 - `run_bot` raises it
            self.interruption, next_ns = error, 0
        if next_ns:
            world.at(next_ns, self._feed)
        else:
            world.advance_to(self.replay.last_ns)
            self.finish()

    def _sample(self) -> None:
        if self.end_ns:
            return
        now_ns, rows = self._world.time_ns(), self._rows
        self.results.sample(now_ns)
        with self._world.real_monotonic():
            self._progress(rows.start_ns, now_ns, rows.latest_ns)
        self._world.at(now_ns + self.results.step_ns, self._sample)

    def finish(self) -> None:
        """Take the last sample. What the bot does while it ends does not count."""
        if not self.end_ns:
            self.end_ns = self._world.time_ns()
            self.results.finish(self.end_ns)
            self._node.on_entry = lambda _: None
            self.is_over.set_result(None)

    def run_main(self, main: Coroutine[Any, Any, Any]) -> Any:  # noqa: ANN401 - the bot's
        """Do what `asyncio.run` does. At the end of the rows, cancel the bot as Ctrl-C would."""
        self.has_started = True
        world = self._world
        task = world.test.create_task(main)
        try:
            world.run_until_done([task, self.is_over], _FOR_EVER)
        except StuckError:
            raise
        except (KeyboardInterrupt, Exception) as error:  # noqa: BLE001 - not the bot's
            self.interruption = error
            raise _Over from None
        finally:
            with suppress(Exception):  # A bot that does not end has its result all the same.
                if self.interruption is None:
                    world.end_tasks(world.test)
        if self.is_over.done():
            raise _Over
        return task.result()
