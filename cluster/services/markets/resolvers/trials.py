"""Tries sources before their markets are sold, because a rule cannot be edited afterwards."""

import asyncio
import time
from collections.abc import Collection, Iterable
from importlib.util import find_spec
from typing import Final, NamedTuple

from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.model import HOUR_NS, MarketPlan, MarketsFileError, Rule
from quorumbook.cluster.services.markets.resolvers.reading import (
    BrokenSourceError,
    MissingSecretError,
    NoAccessError,
    NotYetError,
    SourceFailedError,
    UnresolvableError,
)
from quorumbook.cluster.services.markets.resolvers.sources import (
    CHAINS_VARIABLE,
    Sources,
    chain_urls,
)
from quorumbook.cluster.services.markets.second_source import second_rule
from quorumbook.cluster.services.markets.source import Chainlink, Simulated, Source, source_in_use
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

_DAY_NS: Final = 24 * HOUR_NS
_FEED_SECONDS: Final = 15
"""How long the trial of a feed counts. Its state decides whether the next period opens."""
_FAILED_SECONDS: Final = 60
_WORKED_SECONDS: Final = 3_600
_AT_ONCE: Final = 8
_IMPORT_SECONDS: Final = 30
_PAST_SECONDS: Final = 5
_KEPT: Final = 1_024


class Trial(NamedTuple):
    """What a source said when it was tried."""

    error: NotYetError | SourceFailedError | None = None
    outage: str = ""
    """Why a feed had no valid price when it last had none."""
    outage_until_ns: int = 0

    @property
    def broken(self) -> str:
        """Why the source certainly cannot work; "" if it may."""
        return str(self.error) if isinstance(self.error, BrokenSourceError) else ""

    @property
    def fault(self) -> str:
        """Why it will not work here until somebody acts; "" if it may."""
        is_fault = isinstance(self.error, BrokenSourceError | NoAccessError)
        return str(self.error) if is_fault else ""


class Trials:
    """Tries each source, and remembers the outcome for a while."""

    def __init__(self, sources: Sources) -> None:
        """Ask through `sources`, so that a pause that a server asks for holds for all requests."""
        self._sources = sources
        self._last: dict[Source, tuple[Trial, float]] = {}
        self._running: dict[Source, asyncio.Task[Trial]] = {}
        self._past: dict[tuple[Chainlink, int], bool | UnresolvableError] = {}
        self._turns = asyncio.Semaphore(_AT_ONCE)

    async def of(self, rule: Rule) -> Trial:
        """Return the last trial of a rule's worse source. Only the first one is waited for."""
        trials = [await self._last_of(one) for one in (rule, second_rule(rule)) if one]
        return max(trials, key=lambda one: [*map(bool, (one.broken, one.fault, *one[:2]))])

    async def _last_of(self, rule: Rule) -> Trial:
        source = source_in_use(rule.source)
        trial, due_at = self._last.get(source, (None, 0.0))
        if source not in self._running and time.monotonic() >= due_at:
            self._running[source] = asyncio.create_task(self._renew(source, rule))
        return await asyncio.shield(self._running[source]) if trial is None else trial

    async def verify_price(self, rule: Rule) -> None:
        """Raise UnresolvableError if a feed will have no valid price for a rule."""
        if second := second_rule(rule):
            await self.verify_price(second)
        trial, source = await self._last_of(rule), source_in_use(rule.source)
        first_ns = rule.start_ns if rule.above is None else rule.end_ns
        is_past = first_ns < time.time_ns() and not trial.error
        if is_past and isinstance(source, Chainlink) and await self._had_price(source, first_ns):
            first_ns = rule.end_ns
        if first_ns < trial.outage_until_ns:
            raise UnresolvableError(trial.outage)

    async def _had_price(self, feed: Chainlink, at_ns: int) -> bool:
        """Return whether a feed is known to have had a valid price. Raises UnresolvableError."""
        if (feed, at_ns) not in self._past:
            if len(self._past) >= _KEPT:
                del self._past[next(iter(self._past))]
            try:
                await asyncio.wait_for(self._sources.read(feed, at_ns), _PAST_SECONDS)
                self._past[feed, at_ns] = True
            except UnresolvableError as error:
                self._past[feed, at_ns] = error
            except NotYetError, SourceFailedError, TimeoutError:
                self._past[feed, at_ns] = False
        if isinstance(found := self._past[feed, at_ns], UnresolvableError):
            raise found.with_traceback(None)
        return found

    async def aclose(self) -> None:
        """End the trials that run."""
        tasks = list(self._running.values())
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)

    async def _renew(self, source: Source, rule: Rule) -> Trial:
        trial = self._last.get(source, (Trial(), 0.0))[0]._replace(error=None)
        try:
            async with self._turns:
                trial = await self._try(source, rule) or trial
        except (NotYetError, SourceFailedError) as error:
            trial = trial._replace(error=error)
        finally:
            del self._running[source]
        seconds = _FAILED_SECONDS if trial.fault else _WORKED_SECONDS
        seconds = _FEED_SECONDS if isinstance(source, Chainlink) else seconds
        self._last[source] = trial, time.monotonic() + seconds
        return trial

    async def _try(self, source: Source, rule: Rule) -> Trial | None:
        """Return a trial if it has found an outage. Raises NotYetError or SourceFailedError."""
        if isinstance(source, Simulated):
            return None
        if find_spec("web3") is None:
            raise NoAccessError("trying it needs pip install 'quorumbook[settlement]'")
        if isinstance(source, Chainlink):
            reason, until_s = await self._sources.outage(source)
            until_s = max(until_s, int(time.time()) + 2 * _FEED_SECONDS)  # Past the next trial.
            return Trial(None, reason, until_s * NANOSECONDS_PER_SECOND) if reason else None
        # The same time of an earlier day: sources have values only at the ends of their candles.
        days = max(0, (rule.end_ns - time.time_ns() + HOUR_NS) // _DAY_NS + 1)
        await self._sources.sample(source, rule.end_ns - days * _DAY_NS)
        return None


async def try_new_sources(
    file: MarketsFile, new: Iterable[MarketPlan], selling: Collection[str]
) -> list[str]:
    """Try the sources of new rows and of series; return notes.

    Raises MarketsFileError for a source that certainly cannot work. A series in `selling` gets only
    a note, because its markets need their programs; the scheduler adds none to them.
    """
    markets = [(one, True, True) for one in new if one.rule]
    for series in file.series:
        start_ns = next(series.starts(time.time_ns(), 1 << 63), None)
        if series.source is not None and start_ns is not None:
            markets.append((series.event(start_ns).markets[0], series.name not in selling, False))
    if not markets:
        return []
    sources = Sources(chain_urls(file.resolvers))
    trials = Trials(sources)
    try:
        found = await asyncio.gather(*(_judge(trials, one, is_row=row) for one, _, row in markets))
    finally:
        await trials.aclose()
        await sources.close()
    notes: dict[str, str] = {}
    refusals: dict[str, str] = {}
    for (market, is_new, _), (text, is_certain) in zip(markets, found, strict=True):
        if text:
            kept = refusals if is_certain and is_new else notes
            kept.setdefault(text, f"{market.place.of('source')}: {text}")
    if refusals:
        raise MarketsFileError("; ".join(refusals.values()))
    return list(notes.values())


async def _judge(trials: Trials, market: MarketPlan, *, is_row: bool) -> tuple[str, bool]:
    """Return what to say about a market's source, and whether it certainly cannot work."""
    assert market.rule is not None
    trial, obstacle = Trial(), ""
    try:
        async with asyncio.timeout(_IMPORT_SECONDS):
            trial = await trials.of(market.rule)
            await trials.verify_price(market.rule)
    except UnresolvableError as error:
        obstacle = str(error)
    except TimeoutError:
        return "there was no time to try it; resolvers try it when they start", False
    if trial.broken or (obstacle and is_row):
        return f"it cannot decide this market: {trial.broken or obstacle}", True
    if obstacle or trial.outage:
        return f"{obstacle or trial.outage}; no market that needs such a price is sold", False
    if isinstance(trial.error, NotYetError):
        return f"its value is still to come: {trial.error}", False
    if isinstance(trial.error, MissingSecretError):
        return f"it was not tried: {trial.error} here. Resolvers must have it", False
    if trial.fault and isinstance(source_in_use(market.rule.source), Chainlink):
        return f"it was not tried: {trial.error}. Resolvers need one in {CHAINS_VARIABLE}", False
    return (f"it gave no value when it was tried: {trial.error}" if trial.error else ""), False
