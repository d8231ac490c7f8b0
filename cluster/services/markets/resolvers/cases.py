"""What a resolver knows about one market, and when it must read the source again."""

from dataclasses import dataclass, field
from typing import Final

from quorumbook.client.record_types.life_records import ResolutionRecord
from quorumbook.cluster.services.markets.directory import Listed
from quorumbook.cluster.services.markets.model import HOUR_NS, Match, Rule
from quorumbook.cluster.services.markets.resolvers.findings import Finding
from quorumbook.cluster.services.markets.resolvers.reading import (
    BrokenSourceError,
    NoAccessError,
    NoAnswerError,
    NotYetError,
    Reading,
)
from quorumbook.cluster.services.markets.safeguards import HALF
from quorumbook.cluster.services.markets.source import JsonAddress, source_in_use
from quorumbook.cluster.services.markets.sports.fixture import Status
from quorumbook.node.domain.terms import ResolutionStage
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

_LEAST_NS: Final = 2 * NANOSECONDS_PER_SECOND
_MARGIN_MAX_NS: Final = 30 * NANOSECONDS_PER_SECOND
_RECHECK_MAX_NS: Final = 300 * NANOSECONDS_PER_SECOND
_PUBLISHED_WITHIN_NS: Final = 3 * NANOSECONDS_PER_SECOND
_GAP_NS: Final = 120 * NANOSECONDS_PER_SECOND
"""So long may pass between two tries of a resolver that runs."""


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
    is_verified: bool = False
    """Whether `rule` is the one that the market was sold with."""
    has_start: bool = False
    """Whether the value at the start is shown, or will never exist."""
    awaits_start: bool = False
    """Whether this process ran before the start, so that it cannot have missed that value."""
    lacks_start: bool = False
    """Whether the source was asked from the start on, and has never had that value."""
    had_end: bool = False
    """Whether the source has given the value at the end but not the start, or a match as played."""
    window_ns: int | None = None
    """The challenge window, once the market is closed."""
    shows_holds: bool = False
    """Whether the exchange would say so if a person had disputed."""
    read_ns: int = 0
    """When the source last gave `finding`."""
    found: set[bytes] = field(default_factory=set)
    """The evidence of all findings so far."""
    failed_ns: int | None = None
    """When the last reading was, if the source gave no value."""
    tried_ns: int = 0
    """For how long the source has been asked in vain."""
    has_given_up: bool = False
    """Whether `finding` only says that no value has come in time."""
    disputed_round: int = -1
    """The round that this resolver's last dispute has begun."""
    has_disputed: bool = False
    """Whether it has disputed since it came to its present result."""
    wake_ns: int = 0
    """No pause may last beyond this time, if it is still to come."""
    poll_ns: int = 0
    """For a match: how long a reading may wait for its turn."""
    least_margin_ns: int = 0
    is_real_match: bool = False
    """Whether the scheduler has listed it, or the provider has had it with these teams."""
    make_up: str = ""
    """For a match: the ID of the game that was last found to make up for it."""
    meetings: tuple[tuple[str, Status], list[Match]] | None = None
    """For a match: the ID and status of that game, and the teams' listed matches at that time."""
    repeats: int = 0
    """For a match: how many answers in a row have given the result that is disputed."""
    asked: Rule | None = None
    """The rule with the source that was read last: the first or the second."""
    is_doubted: bool = False
    """Whether the source's last answer, unlike an outage, has failed to confirm `finding`."""
    is_proposed_winner: bool = False
    """Whether an undisputed proposal says that it pays 1."""

    @property
    def is_loser(self) -> bool:
        """Whether another outcome of its event has won. The payout of that one settles this one."""
        has_lost = self.finding is not None and not self.finding.price
        return self.shares_reading and has_lost and not self.is_proposed

    @property
    def shares_reading(self) -> bool:
        """Whether it is an outcome of an exclusive event that one reading decides."""
        is_of_match = self.listed.plan.match is not None and self.listed.event.exclusive
        return is_of_match or self.rule.range is not None

    @property
    def margin_ns(self) -> int:
        """How long before the end of the window the source is read for the last time."""
        usual = min(_MARGIN_MAX_NS, max(_LEAST_NS, (self.window_ns or 0) // 3))
        return self.least_margin_ns or usual

    def may_be_unpublished(self, now_ns: int) -> bool:
        """Return whether the start or the end is so recent that a sound source may lack it."""
        times = self.rule.start_ns, self.rule.end_ns
        return not self.poll_ns and any(0 <= now_ns - one < _PUBLISHED_WITHIN_NS for one in times)

    def next_reading_ns(self, resolution: ResolutionRecord) -> int:
        """Return when the source must be read again, while a result is proposed or disputed."""
        regular = self.read_ns + min(_RECHECK_MAX_NS, max(_LEAST_NS, (self.window_ns or 0) // 4))
        if resolution.stage != ResolutionStage.PROPOSED:
            return self.read_ns + (self.poll_ns or _RECHECK_MAX_NS)
        last = resolution.final_at_ns - self.margin_ns
        if self.poll_ns:  # After the last reading, another one could not be answered in time.
            return self.read_ns if self.read_ns < last else resolution.final_at_ns + self.poll_ns
        return min(regular, last) if self.read_ns < last else regular

    def is_unconfirmed(self, resolution: ResolutionRecord, now_ns: int) -> bool:
        """Return whether the last reading of a window is due and has not succeeded."""
        return self.read_ns < resolution.final_at_ns - self.margin_ns <= now_ns

    def forget_dropped(self, resolution: ResolutionRecord, key: int) -> None:
        """Forget what this resolver has sent, if a lying leader or a restore has dropped it."""
        if resolution.round < self.disputed_round:
            self.disputed_round, self.has_disputed = -1, False
        if all(one.key != key for one in resolution.attestations):
            self.attested_round = -1

    def note(self, finding: Finding, now_ns: int, *, has_given_up: bool = False) -> None:
        """Keep what the source says now."""
        if self.finding is None or self.finding.price != finding.price:
            self.has_disputed = False
        if self.finding != finding:
            self.tries = 0
        self.finding, self.read_ns, self.has_given_up = finding, now_ns, has_given_up
        self.is_doubted = False
        self.found.add(finding.evidence)
        if not has_given_up:
            self.failed_ns, self.tried_ns = None, 0

    def had_value(self, error: Exception, resolution: ResolutionRecord | None) -> bool:
        """Return whether the source has named a winner, and only fails to repeat that.

        Many sources forget old results, and the start of a period before its end. A proposal or
        an attestation shows the winner also after a restart, and to resolvers that came too late.
        """
        prices = [self.finding.price] if self.finding else []
        if resolution is not None:
            prices += [one.price for one in resolution.attestations]
            if resolution.stage != ResolutionStage.ATTESTING:
                prices.append(resolution.price)
        has_winner = self.had_end or any(one != HALF for one in prices)
        return has_winner and not isinstance(error, NotYetError)

    def may_have_lost_start(self, error: Exception) -> bool:
        """Return whether a failure may mean that an address has dropped the value at the start."""
        is_json = isinstance(source_in_use(self.rule.source), JsonAddress)
        return is_json and not self.lacks_start and not isinstance(error, NoAccessError)

    def gives_up(self, error: Exception, now_ns: int) -> bool:
        """Count a reading without a value; return whether the terms now end the market.

        A resolver's own trouble says nothing about the source, and neither does one failure just
        after its start. A chain keeps its past, so there only a feed that does not exist counts.
        """
        is_json = isinstance(source_in_use((self.asked or self.rule).source), JsonAddress)
        if isinstance(error, NoAccessError) or not (
            is_json or isinstance(error, BrokenSourceError)
        ):
            self.failed_ns, self.tried_ns = None, 0
            return False
        wait_ns = self.rule.give_up_ns
        # Without any answer, the fault may be in its own network, so operators get more time.
        least_ns = wait_ns // 2 if isinstance(error, NoAnswerError) else min(HOUR_NS, wait_ns // 2)
        if self.failed_ns is not None:  # A suspended machine or a clock that jumps has not asked.
            self.tried_ns += max(0, min(now_ns - self.failed_ns, max(_GAP_NS, least_ns // 4)))
        self.failed_ns = now_ns
        return bool(wait_ns) and now_ns >= self.rule.end_ns + wait_ns and self.tried_ns >= least_ns
