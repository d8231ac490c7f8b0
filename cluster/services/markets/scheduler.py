"""Creates the markets of each period, some time before they open, and runs `MatchScheduler`s.

The cluster opens and closes them by its own timers. So a scheduler may be away for as long as it
works ahead, and several may run at once.
"""

import asyncio
import time
from collections import Counter
from collections.abc import Awaitable, Callable, Iterator
from contextlib import aclosing, suppress
from dataclasses import dataclass, field, replace
from typing import Final

import structlog
from prometheus_client import ProcessCollector
from prometheus_client.core import CounterMetricFamily, GaugeMetricFamily, Metric
from prometheus_client.registry import Collector

from quorumbook.client import Client, ClientError, RejectedError
from quorumbook.client.history.database import DatabaseError
from quorumbook.cluster.runtime.output.error_hints import advised
from quorumbook.cluster.runtime.output.failure import DeploymentError, reason_of
from quorumbook.cluster.runtime.venue.trading_rules import require_known_rules
from quorumbook.cluster.services.markets import listing as steps
from quorumbook.cluster.services.markets.changed_markets import hold_back_changed
from quorumbook.cluster.services.markets.edited_rules import refuse_edited_rules
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.importing import check_terms
from quorumbook.cluster.services.markets.ladder_periods import LadderPeriods, verify_ladder
from quorumbook.cluster.services.markets.listing import Listing
from quorumbook.cluster.services.markets.model import MarketsFileError, Rule
from quorumbook.cluster.services.markets.pictures import load_picture
from quorumbook.cluster.services.markets.resolvers.reading import NotYetError, UnresolvableError
from quorumbook.cluster.services.markets.resolvers.sources import Sources, chain_urls
from quorumbook.cluster.services.markets.resolvers.trials import Trials
from quorumbook.cluster.services.markets.series import Series
from quorumbook.cluster.services.markets.sports.match_scheduler import MatchScheduler
from quorumbook.cluster.services.markets.subsidy_warnings import subsidy_warnings
from quorumbook.cluster.services.markets.texts import CatalogueAccess
from quorumbook.cluster.services.markets.unserved_markets import shut_unserved
from quorumbook.node.domain.terms import MarketState
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

PREFIX: Final = "quorumbook_scheduler"
ROUND_SECONDS: Final = 1.0
RECHECK_SECONDS: Final = 60.0
"""How long a period counts as complete: the cluster or the database may have been restored."""
SILENCE_SECONDS_MAX: Final = 60.0
MISSED_SECONDS: Final = 600.0
"""How long a missed period or a changed market raises its alert."""
_WATCH_NS: Final = 10 * NANOSECONDS_PER_SECOND
"""From so long before a period opens until it has, each round compares it with the file."""
_WITHDRAW_NS: Final = 30 * NANOSECONDS_PER_SECOND
"""So long before it opens, a period with a broken source is withdrawn."""
_PERIODS_BACK: Final = 1_000
"""How far a scheduler looks for the last period before an outage."""
_LOOKUPS_AT_ONCE: Final = 50
_PERIODS_LATE_MAX: Final = 100
"""So many missed periods still get their markets. More would only delay the running period."""
_NOT_IN_FILE: Final = "it is not in the file; `quorumbook market times` gives it an opening again"
_log = structlog.get_logger()


@dataclass(slots=True)
class Schedule:
    """How far one series is."""

    series: Series
    complete: dict[int, float] = field(default_factory=dict)
    """The starts of the periods that exist, and when each was checked."""
    checked_ns: int = 0
    """Every period that ended before this time was counted."""
    covered_ns: int = 0
    """Until this time, no period is missing."""
    created: int = 0
    missed: int = 0
    missed_at: float = float("-inf")
    """When a missed period was last noticed."""
    unsold: set[int] = field(default_factory=set)
    """The starts of the periods that are held back, because their source cannot decide them."""
    broken: str = ""
    """Why the source certainly cannot work."""
    compared: dict[int, float] = field(default_factory=dict)
    """The starts of periods, and when each was compared with the file."""
    opened: set[int] = field(default_factory=set)
    """The starts of the periods that were compared when one key could no longer change them."""
    delayed_after_ns: int = 0
    """Markets that open later need their delay. Others may be from an older file or older rules."""
    change: str = ""
    changed_at: float = float("-inf")
    """What was last found to differ from the file, and when."""

    @property
    def has_changed_lately(self) -> bool:
        """Return whether a changed market still raises its alert."""
        return time.monotonic() - self.changed_at < MISSED_SECONDS


async def _last_run(client: Client, series: Series, now_ns: int) -> int:
    """Return the start of the newest period that has begun and exists; now for a new series."""
    starts = list(series.starts(now_ns - _PERIODS_BACK * series.period_ns, now_ns))
    while starts:
        starts, some = starts[:-_LOOKUPS_AT_ONCE], starts[-_LOOKUPS_AT_ONCE:]
        keys = (steps.event_key(series.event(one)) for one in some)
        found = await asyncio.gather(*map(client.queries.event_by_key, keys))
        if any(found):
            return max(start_ns for start_ns, event in zip(some, found, strict=True) if event)
    return now_ns


class Scheduler(Collector):
    """Keeps all series of a file ahead of time, and tells Prometheus."""

    def __init__(
        self, file: MarketsFile, connect: Callable[[], Client], catalogue: CatalogueAccess
    ) -> None:
        """`connect` returns a new client whose key may create markets."""
        self._schedules = [Schedule(one) for one in file.series]
        self._file = file
        self._sources = Sources(chain_urls(file.resolvers))
        self._trials = Trials(self._sources)
        self._ladders = {
            series.name: LadderPeriods(series, self._sources)
            for series in file.series
            if series.ladder
        }
        self._matches = [
            MatchScheduler(one, file, self._sources, catalogue, self._describe)
            for one in file.matches
        ]
        self._connect = connect
        self._catalogue = catalogue
        self._cluster_id = b""
        self._undescribed: dict[str, Listing] = {}
        self._has_undescribed = asyncio.Event()
        self._pictures: dict[str, bytes] = {}
        self._picture_tried: dict[str, float] = {}
        self._troubles = {"cluster": "the scheduler is starting"}
        self._failures = Counter(cluster=0, database=0, series=0)
        self._round_at = time.monotonic()
        self._process = ProcessCollector(registry=None)

    async def run(self) -> None:
        """Work until cancelled. A database that fails delays texts, but no market.

        Raises MarketsFileError if the file has edited a rule: no file would then suit both the
        markets that exist and the new ones.
        """
        await self._compare_with_file()
        try:
            async with aclosing(self._trials), asyncio.TaskGroup() as tasks:
                tasks.create_task(self._keep_describing())
                tasks.create_task(self._keep_running(self.round, "cluster"))
                for one in self._matches:  # A slow provider delays only its own matches.
                    tasks.create_task(self._keep_matches(one))
                    if one.table.lines.kinds:
                        tasks.create_task(self._keep_lines(one))
        finally:
            for ladder in self._ladders.values():
                await ladder.aclose()
            await self._sources.close()

    async def _compare_with_file(self) -> None:
        catalogue: CatalogueAccess | None = self._catalogue
        while True:
            try:
                async with self._connect() as client:
                    await require_known_rules(client.queries)
                    await refuse_edited_rules(client, self._file, catalogue)
                    for number in await shut_unserved(client, self._file):
                        _log.warning("market_stays_shut", market=number, reason=_NOT_IN_FILE)
                for note in subsidy_warnings(self._file):
                    _log.warning("markets_file_note", note=note)
            except DatabaseError:
                catalogue = None
            except MarketsFileError:
                raise
            except (ClientError, DeploymentError) as error:
                self._fail("cluster", "cluster", reason_of(error))
                await asyncio.sleep(ROUND_SECONDS)
            else:
                return

    async def _keep_matches(self, matches: MatchScheduler) -> None:
        subject = f"cluster, for {matches.table.name}"

        async def work(client: Client) -> None:
            self._cluster_id = client.cluster_id
            await matches.round(client)
            self._troubles.pop(subject, None)

        await self._keep_running(work, subject)

    async def _keep_lines(self, matches: MatchScheduler) -> None:
        subject = f"cluster, for the lines of {matches.table.name}"

        async def work(client: Client) -> None:
            await matches.list_lines(client)
            self._troubles.pop(subject, None)

        await self._keep_running(work, subject)

    async def _keep_running(self, work: Callable[[Client], Awaitable[None]], subject: str) -> None:
        while True:
            client = self._connect()
            try:
                await client.open()
                while True:
                    await work(client)
                    await asyncio.sleep(ROUND_SECONDS)
            except (ClientError, DeploymentError) as error:
                self._fail("cluster", subject, reason_of(error))
            finally:
                with suppress(ClientError):
                    await client.close()
            await asyncio.sleep(ROUND_SECONDS)

    async def round(self, client: Client) -> None:
        """Create what is due in each series. Raises ClientError, DeploymentError."""
        self._cluster_id = client.cluster_id
        for schedule in self._schedules:
            subject = f"series {schedule.series.name}"
            try:
                await self._advance(client, schedule)
                self._troubles.pop(subject, None)
            except RejectedError as error:
                self._fail("series", subject, advised(error))
            except DeploymentError as error:
                self._fail("series", subject, str(error))
        self._troubles.pop("cluster", None)  # Only now: `up` waits until the markets exist.
        self._round_at = time.monotonic()

    async def _advance(self, client: Client, schedule: Schedule) -> None:
        series, now_ns = schedule.series, time.time_ns()
        if series.terms.taker_delay_ns and not schedule.delayed_after_ns:
            schedule.delayed_after_ns = now_ns + series.ahead_ns
        await self._count_missed(client, schedule, now_ns)
        schedule.broken = ""
        for start_ns in series.starts(now_ns, now_ns + series.lead_ns + series.ahead_ns):
            with suppress(NotYetError):  # A ladder waits for its price.
                await self._watch(client, schedule, start_ns)
            if await self._hold_back(client, schedule, start_ns):
                continue
            checked_at = schedule.complete.get(start_ns, float("-inf"))
            with suppress(NotYetError):
                if time.monotonic() - checked_at > RECHECK_SECONDS:
                    await self._complete(
                        client, schedule, await self._survey(client, series, start_ns)
                    )
                    schedule.complete[start_ns] = self._round_at = time.monotonic()
            schedule.covered_ns = max(schedule.covered_ns, series.end(start_ns))
        if schedule.broken:
            raise series.place.error("source", schedule.broken)

    async def _survey(self, client: Client, series: Series, start_ns: int) -> Listing:
        """Return what exists of a period. Raises NotYetError for a ladder without its price."""
        ladder = self._ladders.get(series.name)
        plan = await ladder.plan(client, start_ns) if ladder else series.event(start_ns)
        return await steps.survey(client, plan)

    async def _watch(self, client: Client, schedule: Schedule, start_ns: int) -> None:
        """Compare a period with the file, if that is due."""
        series = schedule.series
        is_near = start_ns - series.lead_ns - _WATCH_NS <= time.time_ns()
        age = time.monotonic() - schedule.compared.get(start_ns, float("-inf"))
        if age > RECHECK_SECONDS or (is_near and start_ns not in schedule.opened):
            one = await self._survey(client, series, start_ns)
            await self._compare(client, schedule, one)
            schedule.compared[start_ns] = self._round_at = time.monotonic()
            states = {market.state for market in one.markets.values()}
            if not one.missing and MarketState.CREATED not in states:
                schedule.opened.add(start_ns)

    async def _compare(self, client: Client, schedule: Schedule, one: Listing) -> None:
        needs_delay = 0 < schedule.delayed_after_ns < one.plan.markets[0].opens_ns
        changed = await hold_back_changed(client, one, needs_delay=needs_delay)
        for number, reason, is_held_back in changed:
            _log.error("market_changed", market=number, reason=reason, held_back=is_held_back)
            effect = "does not open" if is_held_back else "IS OPEN, so halt it"
            schedule.change = f"changed market {number} {effect}: {reason}"
            schedule.changed_at = time.monotonic()

    async def _hold_back(self, client: Client, schedule: Schedule, start_ns: int) -> bool:
        """Return whether a period must not be sold, and keep it from opening if it exists."""
        series = schedule.series
        if series.source is None:
            return False
        # A ladder needs the price at its opening too, as "up or down" does at its start.
        above = None if series.ladder else next(iter(series.above), None)
        rule = Rule(series.source, above, 0, start_ns, series.end(start_ns))
        schedule.broken = broken = (await self._trials.of(rule)).broken
        if broken and start_ns - series.lead_ns > time.time_ns() + _WITHDRAW_NS:
            return True  # The source may work again before this period opens.
        obstacle = broken
        try:
            await self._trials.verify_price(rule)
        except UnresolvableError as error:
            obstacle = broken or str(error)
        if not obstacle:
            schedule.unsold.discard(start_ns)  # The next obstacle must withdraw it again.
        elif start_ns not in schedule.unsold:
            one = await steps.survey(client, series.event(start_ns))
            kept = [await steps.withdraw(client, found.number) for found in one.markets.values()]
            if any(kept) or not kept:
                _log.warning("period_not_sold", name=one.plan.name, reason=obstacle)
            if not any(kept):  # Otherwise the next turn checks that no leader has dropped that.
                schedule.unsold.add(start_ns)
        return bool(obstacle)

    async def _complete(self, client: Client, schedule: Schedule, one: Listing) -> None:
        is_ladder = bool(one.plan.period and one.plan.period.is_ladder)
        event = one.event
        if event and (bool(event.exclusive) != one.plan.exclusive or (is_ladder and event.started)):
            # The period keeps the markets that it has, whatever the file says by now.
            kept = tuple(market for market in one.plan.markets if market.name in one.markets)
            one.plan = replace(one.plan, markets=kept)
            if not kept:
                return
        if missing := one.missing:
            await check_terms(client, missing, await client.queries.status())
            await steps.create(client, one)
            schedule.created += len(missing)
            _log.info("period_created", name=one.plan.name, markets=len(missing))
        if (
            is_ladder
            and one.unfinished
            and one.event
            and time.time_ns() < one.plan.markets[0].closes_ns
        ):
            await verify_ladder(client.queries, one.event)  # Another scheduler may have added some.
        self._undescribed[one.plan.name] = one
        self._has_undescribed.set()
        if one.unfinished:  # Somebody else may have created them, with other fees.
            await self._compare(client, schedule, one)
        await steps.finish(client, one)

    async def _count_missed(self, client: Client, schedule: Schedule, now_ns: int) -> None:
        """Look at the periods that have ended: complete them, and count those that are late."""
        series = schedule.series
        schedule.checked_ns = schedule.checked_ns or await _last_run(client, series, now_ns)
        for start_ns in series.starts(schedule.checked_ns, now_ns):
            if series.end(start_ns) > now_ns:
                break
            if start_ns not in schedule.complete:
                one = await steps.survey(client, series.event(start_ns))
                is_missed = one.event is None
                is_recent = now_ns - start_ns <= (_PERIODS_LATE_MAX + 1) * series.period_ns
                if series.ladder:
                    await self._close_ladder(client, schedule, one)
                elif not is_missed or is_recent:
                    await self._complete(client, schedule, one)
                if is_missed:
                    schedule.missed += 1
                    schedule.missed_at = time.monotonic()
                    _log.warning("period_missed", name=one.plan.name)
            schedule.complete.pop(start_ns, None)
            schedule.compared.pop(start_ns, None)
            schedule.opened.discard(start_ns)
            schedule.unsold.discard(start_ns)
            schedule.checked_ns = series.end(start_ns)
            if ladder := self._ladders.get(series.name):
                ladder.forget(start_ns)

    async def _close_ladder(self, client: Client, schedule: Schedule, found: Listing) -> None:
        """Let the markets close that an ended period has. It gets no new ones."""
        if (
            found.event
            and found.plan.period
            and (records := await client.queries.markets(found.event.number))
        ):
            names = (record.name for record in records)
            plan = schedule.series.event_with(found.plan.period.start_ns, names)
            listing = await steps.survey(client, plan)
            if not listing.missing:
                await self._complete(client, schedule, listing)

    async def _keep_describing(self) -> None:
        while True:
            await self._has_undescribed.wait()
            self._has_undescribed.clear()
            while self._undescribed:
                name, one = next(iter(self._undescribed.items()))
                try:
                    await asyncio.to_thread(self._describe, one)
                except DatabaseError as error:
                    self._fail("database", "database", str(error))
                    await asyncio.sleep(ROUND_SECONDS)
                else:
                    del self._undescribed[name]
                    self._troubles.pop("database", None)

    def _describe(self, one: Listing) -> None:
        name = one.plan.texts.picture
        tried_at = self._picture_tried.get(name, float("-inf"))
        if name and name not in self._pictures and time.monotonic() - tried_at > RECHECK_SECONDS:
            try:
                self._pictures[name] = load_picture(name)
            except ValueError as error:
                self._picture_tried[name] = time.monotonic()
                _log.warning("picture_failed", reason=str(error))
        with self._catalogue.writing() as transaction:
            steps.describe(transaction, self._cluster_id, one, self._pictures)

    def _fail(self, part: str, subject: str, reason: str) -> None:
        self._failures[part] += 1
        if self._troubles.get(subject) != f"{subject}: {reason}":
            _log.warning("scheduler_failed", subject=subject, reason=reason)
        self._troubles[subject] = f"{subject}: {reason}"

    def trouble(self) -> str:
        """Return why the process is not healthy; "" if it is."""
        silence = time.monotonic() - self._round_at
        late = f"no round has ended for {silence:.0f} s" if silence > SILENCE_SECONDS_MAX else ""
        changes = [one.change for one in self._schedules if one.has_changed_lately]
        matches = [
            f"matches {one.table.name}: {trouble}"
            for one in self._matches
            if (trouble := one.trouble or one.lines.trouble)
        ]
        return "; ".join([*changes, *self._troubles.copy().values(), *matches]) or late

    def collect(self) -> Iterator[Metric]:
        """Yield every figure; the pages of metrics are made from their help texts."""
        yield GaugeMetricFamily(f"{PREFIX}_healthy", "0 while anything fails", not self.trouble())
        ahead = GaugeMetricFamily(
            f"{PREFIX}_ahead_seconds", "For how long a series has its markets", labels=["series"]
        )
        created = CounterMetricFamily(f"{PREFIX}_markets", "Markets created", labels=["series"])
        missed = CounterMetricFamily(
            f"{PREFIX}_missed_periods", "Periods that ended without a market", labels=["series"]
        )
        lately = GaugeMetricFamily(
            f"{PREFIX}_missed_lately", "1 for ten minutes after a missed period", labels=["series"]
        )
        changed = GaugeMetricFamily(
            f"{PREFIX}_changed_lately",
            "1 for ten minutes after a changed market",
            labels=["series"],
        )
        for one in self._schedules:
            changed.add_metric([one.series.name], one.has_changed_lately)
            lately.add_metric([one.series.name], time.monotonic() - one.missed_at < MISSED_SECONDS)
            seconds = max(0, one.covered_ns - time.time_ns()) / NANOSECONDS_PER_SECOND
            ahead.add_metric([one.series.name], seconds)
            created.add_metric([one.series.name], one.created)
            missed.add_metric([one.series.name], one.missed)
        for matches in self._matches:
            created.add_metric([matches.table.name], matches.created)
        failures = CounterMetricFamily(
            f"{PREFIX}_failures", "Failures, by the part that failed", labels=["part"]
        )
        for part, count in self._failures.items():
            failures.add_metric([part], count)
        yield from (ahead, created, missed, lately, changed, failures, *self._process.collect())
