"""Follows each market that has a source until it is settled. All state comes from the cluster."""

import asyncio
import time
from collections.abc import Callable
from contextlib import aclosing
from dataclasses import dataclass, field
from typing import Final, Protocol

import structlog
from nacl.signing import SigningKey

from quorumbook.client import Client, ClientError, RejectedError
from quorumbook.client.commands.resolving import Attestation, attested_terms
from quorumbook.client.history.database import DatabaseError
from quorumbook.client.record_types.life_records import ResolutionRecord
from quorumbook.cluster.runtime.service.steps import watched_step
from quorumbook.cluster.runtime.venue.trading_rules import require_known_rules
from quorumbook.cluster.services.markets.directory import Directory, Listed
from quorumbook.cluster.services.markets.edited_rules import (
    check_catalogue,
    refuse_edited_rules,
    sold_rule,
)
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.model import MarketsFileError, evidence_hash
from quorumbook.cluster.services.markets.resolvers.cases import Case
from quorumbook.cluster.services.markets.resolvers.findings import (
    Finding,
    agreed_result,
    find_result,
    no_result,
)
from quorumbook.cluster.services.markets.resolvers.reading import (
    ContradictionError,
    NoAccessError,
    NoAnswerError,
    NotYetError,
    Reading,
    SourceFailedError,
    UnresolvableError,
    number_text,
)
from quorumbook.cluster.services.markets.resolvers.sources import Sources
from quorumbook.cluster.services.markets.resolvers.trials import Trials
from quorumbook.cluster.services.markets.resolvers.verdicts import (
    Verdict,
    next_command,
    verdict_of,
    vouches_for,
)
from quorumbook.cluster.services.markets.safeguards import span_words
from quorumbook.cluster.services.markets.second_source import second_rule
from quorumbook.cluster.services.markets.source import (
    is_simulated,
    repair_text,
    require_test_money,
    source_in_use,
)
from quorumbook.cluster.services.markets.sports.match_results import MatchResults
from quorumbook.cluster.services.markets.texts import CatalogueAccess
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import MarketState, ResolutionStage
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND, PRICE_SCALE

LOOK_SECONDS: Final = 1.0
_PAUSE_MIN_SECONDS: Final = 0.25
_PAUSE_MAX_SECONDS: Final = 10.0
_READ_PAUSE_MAX_SECONDS: Final = 60.0
_TRIAL_SECONDS: Final = 15.0
"""A source that is read sooner than this is not tried before."""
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


class _SettledError(Exception):
    """The market was paid out in the middle of a step, so nothing is left to do for it."""


class Publisher(Protocol):
    """Shows traders what a resolver has read. Its methods return at once."""

    def price_to_beat(self, cluster_id: bytes, listed: Listed, value: str, /) -> None:
        """Show the value at the start of a period."""

    def evidence(self, cluster_id: bytes, listed: Listed, finding: Finding, /) -> None:
        """Show the text whose hash is attested."""

    def repair(self, cluster_id: bytes, listed: Listed, /) -> None:
        """Show that another address is read than the one that was sold."""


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
        catalogue: CatalogueAccess | None = None,
    ) -> None:
        """Work through `client`, which logs in with `key`. `catalogue` has the rules as sold."""
        self._file = file
        self._catalogue = catalogue
        self._in_catalogue: set[int] = set()
        """The markets whose rules were compared with the catalogue at the start."""
        self._trials = Trials(sources)
        self._matches = MatchResults(client, file, sources, catalogue)
        self._client = client
        self._key = key
        self._directory = Directory(file)
        self._sources = sources
        self._publisher = publisher
        self._clock = clock
        self.status: Final = ResolverStatus()

    async def refuse_edited_rules(self) -> None:
        """Wait for the cluster. Raises MarketsFileError if the file has edited a market's rule."""
        catalogue = self._catalogue
        while True:
            try:
                await self._client.open()
                listed = await refuse_edited_rules(self._client, self._file, catalogue)
            except ClientError as error:
                self._interrupted(error)
                await asyncio.sleep(LOOK_SECONDS)
            except DatabaseError:
                catalogue = None  # The markets that need it wait, each by itself.
            else:
                self._in_catalogue = {one.number for one in listed if catalogue}
                return

    async def run(self) -> None:
        """Work until cancelled."""
        tasks: dict[int, asyncio.Task[None]] = {}
        has_known_rules = False
        async with aclosing(self._trials), asyncio.TaskGroup() as group:
            group.create_task(self._matches.run())
            while True:
                try:
                    with watched_step("reading the markets"):
                        await self._client.open()
                        if not has_known_rules:
                            await require_known_rules(self._client.queries)
                            has_known_rules = True
                        await self._directory.refresh(self._client.queries)
                    self.status.trouble = ""
                except ClientError as error:
                    self._interrupted(error)
                self._assign(group, tasks)
                await asyncio.sleep(LOOK_SECONDS)

    def _interrupted(self, error: ClientError) -> None:
        if str(error) != self.status.trouble:
            _log.warning("resolver_interrupted", reason=str(error))
        self.status.trouble = str(error)

    def _assign(self, group: asyncio.TaskGroup, tasks: dict[int, asyncio.Task[None]]) -> None:
        """Give each market a task, so that a slow source delays only its own markets."""
        listed, cases = self._directory.listed, self.status.cases
        for number, case in list(cases.items()):
            if listed.get(number) != case.listed:
                del cases[number]
                tasks.pop(number).cancel()
        for number in listed.keys() - cases.keys():
            one = listed[number]
            if one.plan.rule is None and one.plan.match is None:
                self._directory.forget(number)
            else:
                cases[number] = (
                    Case(one, one.plan.rule) if one.plan.rule else self._matches.case(one)
                )
                tasks[number] = group.create_task(self._follow(cases[number]))
        self._matches.keep(listed.values())

    async def _follow(self, case: Case) -> None:
        while True:
            try:
                pause = await (self._step_of_match if case.listed.plan.match else self._step)(case)
            except _SettledError:
                pause = None
            except RejectedError as error:
                if error.code not in _OVERTAKEN:
                    self._fail(case, f"the exchange rejects the result: {error.code.name}")
                pause = _backoff(case, _READ_PAUSE_MAX_SECONDS)  # Each try reads the source.
            except (NotYetError, SourceFailedError, MarketsFileError, DatabaseError) as error:
                is_early = case.may_be_unpublished(self._clock())
                if not (is_early and isinstance(error, SourceFailedError)):
                    self._fail(case, "" if isinstance(error, NotYetError) else str(error))
                pause = max(LOOK_SECONDS, _backoff(case, _READ_PAUSE_MAX_SECONDS))
                if case.poll_ns and case.is_verified:  # The next reading waits for its turn.
                    pause = LOOK_SECONDS
            except ClientError:  # `run` reports it, and opens a new session.
                pause = LOOK_SECONDS
            if pause is None:
                self._directory.forget(case.listed.number)
                return
            until_wake = (case.wake_ns - self._clock()) / NANOSECONDS_PER_SECOND
            await asyncio.sleep(min(pause, until_wake) if until_wake > 0 else pause)

    async def _step(self, case: Case) -> float | None:
        """Do what is due. Return the seconds until the next step; None if there is none."""
        number = case.listed.number
        if case.failure and await self._state(number) is None:
            return None
        if not case.is_verified:
            await self._verify(case)
        rule = case.rule
        needs_start = rule.above is None and not case.has_start
        early = ((rule.start_ns if needs_start else rule.end_ns) - self._clock()) / 1e9
        if early > 0:
            case.wake_ns = rule.start_ns if needs_start else rule.end_ns
            case.awaits_start = needs_start
            if early > _TRIAL_SECONDS and (case.failure or not case.tries):
                self._fail(case, (await self._trials.of(rule)).fault)
                case.tries = 1
            return _READ_PAUSE_MAX_SECONDS  # The clock may be set meanwhile.
        state = await self._state(number)
        if state is None:
            return None
        if state == MarketState.CLOSED:
            return await self._resolve(case)
        if needs_start:
            case.wake_ns = rule.end_ns
            await self._read_start(case)
            return 0
        return _backoff(case, _PAUSE_MAX_SECONDS)

    async def _step_of_match(self, case: Case) -> float | None:
        """Like `_step`. A match has no fixed end: the scheduler closes its markets."""
        state = await self._state(case.listed.number)
        if state is None:
            return None
        if state != MarketState.CREATED and not case.is_verified:
            await self._matches.verify(case)
        if state == MarketState.CLOSED:
            return await self._resolve(case)
        if case.is_verified and not case.is_real_match:
            await self._matches.confirm(case)
        return _backoff(case, _PAUSE_MAX_SECONDS)

    async def _state(self, number: int) -> int | None:
        """Return the state of a market; None if it is settled."""
        market = await self._client.queries.market(number)
        is_over = market is None or market.state in {MarketState.RESOLVED, MarketState.VOIDED}
        return None if market is None or is_over else market.state

    async def _verify(self, case: Case) -> None:
        """Take the terms that a market was sold with. Raises MarketsFileError, DatabaseError."""
        case.rule = await sold_rule(self._client, case.listed)
        is_checked = case.rule.has_safeguards or case.listed.number in self._in_catalogue
        if self._catalogue is not None and not is_checked:
            await check_catalogue(self._client, [case.listed], self._catalogue)
        if self._publisher is not None and repair_text(case.rule.source):
            self._publisher.repair(self._client.cluster_id, case.listed)
        case.is_verified, case.failure, case.tries = True, "", 0

    async def _read_start(self, case: Case) -> None:
        try:
            self._show_start(case, await self._read(case, case.rule.start_ns))
        except UnresolvableError:
            if not case.rule.give_up_ns:
                raise
        except (NotYetError, SourceFailedError) as error:
            is_own_trouble = isinstance(error, NoAccessError | NoAnswerError)
            case.lacks_start = case.awaits_start and not is_own_trouble
            raise
        case.has_start, case.failure, case.tries = True, "", 0

    def _show_start(self, case: Case, start: Reading) -> None:
        if self._publisher is not None and case.start is None:
            value = number_text(start.value)
            self._publisher.price_to_beat(self._client.cluster_id, case.listed, value)
        case.start, case.has_start, case.lacks_start = start, True, False

    async def _resolve(self, case: Case) -> float:
        """Take the next step for a closed market. Only a new reading leads to a command."""
        if case.window_ns is None:
            await self._note_close(case)
        resolution = await self._resolution(case)
        is_due = (
            resolution is not None
            and case.is_proposed
            and (self._clock() >= case.next_reading_ns(resolution))
        )
        if case.finding is None or is_due or case.is_loser or next_command(case, resolution):
            try:
                await self._find_in_time(case, resolution)
            except (NotYetError, SourceFailedError) as error:
                await self._doubt(case, error)
                raise
            resolution = await self._resolution(case)
            await self._act(case, resolution)
        case.failure = ""
        case.is_contested = case.is_proposed and verdict_of(case, resolution) is not Verdict.AGREE
        pause = _backoff(case, _PAUSE_MAX_SECONDS)
        if resolution is not None and resolution.stage == ResolutionStage.PROPOSED:
            # A changed proposal has at least the time that this one has left.
            left = (resolution.final_at_ns - self._clock()) / NANOSECONDS_PER_SECOND
            return min(pause, max(_PAUSE_MIN_SECONDS, left / 4))
        # A proposal must be noticed before its last reading is due.
        return min(pause, case.margin_ns / 2 / NANOSECONDS_PER_SECOND) if case.window_ns else pause

    async def _note_close(self, case: Case) -> None:
        queries, number = self._client.queries, case.listed.number
        terms = await queries.market_terms(number)
        found = await queries.resolution(number)
        # A dispute that exists already may be an operator's from before rules 4, which
        # set no hold. But who repairs a source wants it to decide.
        is_disputed = found is not None and found.stage == ResolutionStage.DISPUTED
        # The exchange itself disputes outcomes that contradict each other, and sets no hold.
        is_unclear = bool(case.listed.event_record.exclusive) and not case.shares_reading
        if case.listed.plan.match:  # Its outcomes have one source, and it always had these rules.
            is_unclear = False
            await self._matches.note_close(case)
        elif is_disputed and not repair_text(case.rule.source):
            is_unclear = True
        case.shows_holds = not is_unclear
        case.window_ns = (terms.challenge_seconds if terms else 0) * NANOSECONDS_PER_SECOND
        case.tries = 0

    async def _resolution(self, case: Case) -> ResolutionRecord | None:
        """Return the market's pending resolution. Raises _SettledError."""
        found = await self._client.queries.resolution(case.listed.number)
        # A payout deletes the resolution, which must not be mistaken for a missing proposal.
        if found is None and case.is_proposed and await self._state(case.listed.number) is None:
            raise _SettledError
        if found is not None:
            case.forget_dropped(found, self._client.session.key_number)
        case.is_proposed = found is not None and found.stage != ResolutionStage.ATTESTING
        is_undisputed = found is not None and found.stage == ResolutionStage.PROPOSED
        case.is_proposed_winner = found is not None and is_undisputed and found.price == PRICE_SCALE
        if found is not None and case.is_proposed:
            due_ns, last_ns = case.next_reading_ns(found), found.final_at_ns - case.margin_ns
            case.wake_ns = due_ns if due_ns > self._clock() else last_ns
        return found

    async def _find_in_time(self, case: Case, resolution: ResolutionRecord | None) -> None:
        """Read the source, but leave the time to dispute before a window ends."""
        seconds = None
        own_key = self._client.session.key_number
        if resolution is not None and vouches_for(case, resolution, own_key):
            left_ns = resolution.final_at_ns - self._clock()
            if left_ns > 0:
                seconds = max(left_ns - case.margin_ns // 2, left_ns // 2) / NANOSECONDS_PER_SECOND
        try:
            async with asyncio.timeout(seconds):
                finding, has_given_up = await self._find(case, resolution)
        except TimeoutError as error:
            raise NoAccessError("the source does not answer before the window ends") from error
        if finding != case.finding:
            _log.info("resolver_found", market=case.listed.number, evidence=finding.text)
            if self._publisher is not None:
                self._publisher.evidence(self._client.cluster_id, case.listed, finding)
        case.note(finding, self._clock(), has_given_up=has_given_up)

    async def _find(self, case: Case, resolution: ResolutionRecord | None) -> tuple[Finding, bool]:
        """Return the result by the market's terms, and whether no value has come in time."""
        if case.listed.plan.match:
            return await self._matches.find(case, resolution, self._clock)
        rule = case.asked = case.rule
        try:
            if rule.above is None:
                await self._read_start_again(case)
            first = find_result(rule, await self._read(case, rule.end_ns), case.start)
            return await self._with_second(case, first), False
        except ContradictionError:
            raise
        except (NotYetError, SourceFailedError) as error:
            if isinstance(error, UnresolvableError) and rule.give_up_ns:
                return no_result(case.asked, str(error)), False
            if not case.gives_up(error, self._clock()) or case.had_value(error, resolution):
                raise
        reason = f"the source had no valid value {span_words(rule.give_up_ns)} after the close"
        if second_rule(rule):  # Resolvers may have failed at different ones, and must agree.
            reason = reason.replace("the source", "one of the two sources")
        return no_result(rule, reason), True

    async def _with_second(self, case: Case, first: Finding) -> Finding:
        if (rule := second_rule(case.rule)) is None:
            return first
        case.asked = rule
        source = source_in_use(rule.source)
        start = await self._sources.read(source, rule.start_ns) if rule.above is None else None
        second = find_result(rule, await self._sources.read(source, rule.end_ns), start)
        return agreed_result(rule, first, second, self._clock())

    async def _read_start_again(self, case: Case) -> None:
        """Read the start, which the source may have corrected. If it is lost, the market waits."""
        try:
            self._show_start(case, await self._read(case, case.rule.start_ns))
        except (NotYetError, SourceFailedError) as error:
            if not case.may_have_lost_start(error):
                raise
            await self._read(case, case.rule.end_ns)
            case.had_end = True
            raise SourceFailedError(f"only the value at the start is missing: {error}") from error

    async def _read(self, case: Case, at_ns: int) -> Reading:
        if is_simulated(case.rule.source):
            vault = await self._client.vault.state(linearizable=True)
            try:
                require_test_money(case.rule.source, vault.chain_id if vault else None)
            except ValueError as error:
                raise SourceFailedError(str(error)) from error
        return await self._sources.read(source_in_use(case.rule.source), at_ns)

    async def _doubt(self, case: Case, error: Exception) -> None:
        """Dispute resolvers' result if the source has withdrawn it, or does not confirm it.

        A provider of matches that cannot be read says nothing against a result.
        """
        case.is_doubted |= not (case.listed.plan.match and isinstance(error, NoAccessError))
        found = await self._resolution(case) if case.is_proposed or case.found else None
        if found is None or not vouches_for(case, found, self._client.session.key_number):
            return
        is_withdrawn = isinstance(error, NotYetError)
        is_own = found.evidence in case.found and not case.has_given_up
        # The last reading may have found another result, whose dispute a leader has dropped.
        is_wrong = case.finding is not None and next_command(case, found) is Verdict.DISPUTE
        is_unconfirmed = case.is_doubted and case.is_unconfirmed(found, self._clock())
        if (is_withdrawn and is_own) or is_wrong or is_unconfirmed:
            await self._dispute(case, found, "the source does not confirm the result")
            # An outage has its own warning, and resolvers decide by themselves when it ends.
            case.is_contested = is_withdrawn or is_wrong or isinstance(error, ContradictionError)

    async def _act(self, case: Case, resolution: ResolutionRecord | None) -> None:
        assert case.finding is not None
        command = next_command(case, resolution)
        if command is Verdict.ATTEST:
            await self._attest(case, case.finding, resolution.round if resolution else 0)
        elif command is Verdict.DISPUTE and resolution is not None:
            await self._dispute(case, resolution, case.finding.text)
            case.has_disputed = True

    async def _dispute(self, case: Case, resolution: ResolutionRecord, text: str) -> None:
        await self._client.resolving.dispute(case.listed.number, evidence_hash(text))
        _log.warning("resolver_disputed", market=case.listed.number, evidence=text)
        self.status.disputes += 1
        case.disputed_round, case.tries, case.is_contested = resolution.round + 1, 0, True

    async def _attest(self, case: Case, finding: Finding, turn: int) -> None:
        number, cluster_id = case.listed.number, self._client.cluster_id
        sold = await self._client.queries.market_terms(number)
        event = await self._client.queries.event(case.listed.event_number)
        terms = attested_terms(case.listed.record, sold, event) if sold and event else b""
        signed = Attestation(
            self._key, cluster_id, number, finding.price, finding.evidence, turn, terms=terms
        )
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
