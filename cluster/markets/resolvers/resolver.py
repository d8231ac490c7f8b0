"""Follows each market that has a source until it is settled. All state comes from the cluster."""

import asyncio
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Final, Protocol

import structlog
from nacl.signing import SigningKey

from quorumbook.client import Client, ClientError, RejectedError
from quorumbook.client.commands.resolving import Attestation
from quorumbook.client.record_types.life_records import ResolutionRecord
from quorumbook.cluster.markets.directory import Directory, Listed
from quorumbook.cluster.markets.file import MarketsFile
from quorumbook.cluster.markets.model import Rule
from quorumbook.cluster.markets.resolvers.findings import Finding, find_result
from quorumbook.cluster.markets.resolvers.reading import (
    NotYetError,
    Reading,
    SourceFailedError,
    number_text,
)
from quorumbook.cluster.markets.resolvers.sources import Sources
from quorumbook.cluster.markets.resolvers.verdicts import Verdict, verdict
from quorumbook.cluster.markets.source import is_simulated, parse_source, require_test_money
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import MarketState, ResolutionStage
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

LOOK_SECONDS: Final = 1.0
_PAUSE_MIN_SECONDS: Final = 0.25
_PAUSE_MAX_SECONDS: Final = 10.0
_READ_PAUSE_MAX_SECONDS: Final = 60.0
_OVERTAKEN: Final = frozenset(
    {
        Code.MARKET_STATE_INVALID,
        Code.MARKET_SWEEPING,
        Code.ROUND_INVALID,
        Code.RESOLUTION_PENDING,
        Code.RESOLUTION_DISPUTED,
        Code.RESOLUTION_NOT_PROPOSED,
    }
)
"""Rejections that only mean that the state has changed, or will soon."""
_log = structlog.get_logger()


class Publisher(Protocol):
    """Shows traders what a resolver has read. Its methods return at once."""

    def price_to_beat(self, cluster_id: bytes, listed: Listed, value: str, /) -> None:
        """Show the value at the start of a period."""

    def evidence(self, cluster_id: bytes, listed: Listed, finding: Finding, /) -> None:
        """Show the text whose hash is attested."""


@dataclass(slots=True)
class Case:
    """One market, and what this process knows about it."""

    listed: Listed
    rule: Rule
    start: Reading | None = None
    finding: Finding | None = None
    attested_round: int = -1
    failure: str = ""
    """Why the source cannot be read, or the exchange does not take the result."""
    is_proposed: bool = False
    is_contested: bool = False
    """Whether it is disputed, or has another result than this resolver has found."""
    tries: int = 0
    """Passes since something has changed."""


@dataclass(slots=True)
class ResolverStatus:
    """What the metrics show."""

    trouble: str = "starting"
    """Why the resolver cannot work with the cluster."""
    cases: dict[int, Case] = field(default_factory=dict)
    attestations: int = 0
    disputes: int = 0


class Resolver:
    """Attests and disputes the markets of a file with one key."""

    def __init__(
        self,
        client: Client,
        key: SigningKey,
        file: MarketsFile,
        sources: Sources,
        *,
        publisher: Publisher | None = None,
        clock: Callable[[], int] = time.time_ns,
    ) -> None:
        """Work through `client`, which logs in with `key`."""
        self._client = client
        self._key = key
        self._directory = Directory(file)
        self._sources = sources
        self._publisher = publisher
        self._clock = clock
        self.status: Final = ResolverStatus()

    async def run(self) -> None:
        """Work until cancelled."""
        tasks: dict[int, asyncio.Task[None]] = {}
        async with asyncio.TaskGroup() as group:
            while True:
                try:
                    await self._client.open()
                    await self._directory.refresh(self._client.queries)
                    self.status.trouble = ""
                except ClientError as error:
                    if str(error) != self.status.trouble:
                        _log.warning("resolver_interrupted", reason=str(error))
                    self.status.trouble = str(error)
                self._assign(group, tasks)
                await asyncio.sleep(LOOK_SECONDS)

    def _assign(self, group: asyncio.TaskGroup, tasks: dict[int, asyncio.Task[None]]) -> None:
        """Give each market a task, so that a slow source delays only its own markets."""
        listed, cases = self._directory.listed, self.status.cases
        for number, case in list(cases.items()):
            if listed.get(number) != case.listed:
                del cases[number]
                tasks.pop(number).cancel()
        for number in listed.keys() - cases.keys():
            rule = listed[number].plan.rule
            if rule is None:
                self._directory.forget(number)
            else:
                cases[number] = Case(listed[number], rule)
                tasks[number] = group.create_task(self._follow(cases[number]))

    async def _follow(self, case: Case) -> None:
        while True:
            try:
                pause = await self._step(case)
            except RejectedError as error:
                if error.code not in _OVERTAKEN:
                    self._fail(case, f"the exchange rejects the result: {error.code.name}")
                pause = _backoff(case, _PAUSE_MAX_SECONDS)
            except (NotYetError, SourceFailedError) as error:
                self._fail(case, str(error) if isinstance(error, SourceFailedError) else "")
                pause = max(LOOK_SECONDS, _backoff(case, _READ_PAUSE_MAX_SECONDS))
            except ClientError:  # `run` reports it, and opens a new session.
                pause = LOOK_SECONDS
            if pause is None:
                self._directory.forget(case.listed.number)
                return
            await asyncio.sleep(pause)

    async def _step(self, case: Case) -> float | None:
        """Do what is due. Return the seconds until the next step; None if there is none."""
        rule, number = case.rule, case.listed.number
        needs_start = rule.above is None and case.start is None
        early = ((rule.start_ns if needs_start else rule.end_ns) - self._clock()) / 1e9
        if early > 0:
            return min(early, _READ_PAUSE_MAX_SECONDS)  # The clock may be set meanwhile.
        market = await self._client.queries.market(number)
        if market is None or market.state in {MarketState.RESOLVED, MarketState.VOIDED}:
            return None
        is_closed = market.state == MarketState.CLOSED
        resolution = await self._client.queries.resolution(number) if is_closed else None
        case.is_proposed = resolution is not None and resolution.stage != ResolutionStage.ATTESTING
        if needs_start:
            case.start = await self._read(case, rule.start_ns)
            if self._publisher is not None:
                value = number_text(case.start.value)
                self._publisher.price_to_beat(self._client.cluster_id, case.listed, value)
            return 0
        if not is_closed:
            return _backoff(case, _PAUSE_MAX_SECONDS)
        if case.finding is None:
            case.finding = find_result(rule, await self._read(case, rule.end_ns), case.start)
            _log.info("resolver_found", market=number, evidence=case.finding.text)
            if self._publisher is not None:
                self._publisher.evidence(self._client.cluster_id, case.listed, case.finding)
            return 0
        return await self._act(case, case.finding, resolution)

    async def _read(self, case: Case, at_ns: int) -> Reading:
        if is_simulated(case.rule.source):
            vault = await self._client.vault.state(linearizable=True)
            try:
                require_test_money(case.rule.source, vault.chain_id if vault else None)
            except ValueError as error:
                raise SourceFailedError(str(error)) from error
        reading = await self._sources.read(parse_source(case.rule.source), at_ns)
        case.failure, case.tries = "", 0
        return reading

    async def _act(
        self, case: Case, finding: Finding, resolution: ResolutionRecord | None
    ) -> float:
        number, step = case.listed.number, verdict(resolution, finding.price)
        turn = resolution.round if resolution else 0
        case.is_contested = step is not Verdict.AGREE and case.is_proposed
        if step is Verdict.DISPUTE:
            await self._client.resolving.dispute(number, finding.evidence)
            _log.warning("resolver_disputed", market=number, evidence=finding.text)
            self.status.disputes += 1
            case.tries = 0
            return 0
        is_missing = case.attested_round != turn or not (resolution and resolution.attestations)
        if step is Verdict.ATTEST and is_missing:
            await self._attest(case, finding, turn)
        case.failure = ""
        pause = _backoff(case, _PAUSE_MAX_SECONDS)
        if resolution is not None and resolution.stage == ResolutionStage.PROPOSED:
            # A changed proposal has at least the time that this one has left.
            left = (resolution.final_at_ns - self._clock()) / NANOSECONDS_PER_SECOND
            pause = min(pause, max(_PAUSE_MIN_SECONDS, left / 4))
        return pause

    async def _attest(self, case: Case, finding: Finding, turn: int) -> None:
        number, cluster_id = case.listed.number, self._client.cluster_id
        signed = Attestation(self._key, cluster_id, number, finding.price, finding.evidence, turn)
        try:
            await self._client.resolving.attest(signed)
        except RejectedError as error:
            if error.code is not Code.ALREADY_ATTESTED:  # Before a restart, or without a reply.
                raise
        else:
            _log.info("resolver_attested", market=number, price=finding.price, round=turn)
            self.status.attestations += 1
        case.attested_round, case.tries = turn, 0

    def _fail(self, case: Case, reason: str) -> None:
        if reason and reason != case.failure:
            market = case.listed
            _log.error(
                "resolver_failed", market=market.number, name=market.plan.name, reason=reason
            )
        case.failure = reason


def _backoff(case: Case, most: float) -> float:
    """Return a pause that grows while nothing changes."""
    case.tries = min(case.tries + 1, 100)
    return min(most, _PAUSE_MIN_SECONDS * 1.25**case.tries)
