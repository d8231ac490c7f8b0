"""Decides from outside odds and the score what each match is worth, and for how long."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Final, NamedTuple

from quorumbook.cluster.runtime.catalogue.lines import Line
from quorumbook.cluster.services.markets.model import Match
from quorumbook.cluster.services.markets.resolvers.answer_notes import AnswerNotes
from quorumbook.cluster.services.markets.sports.fixture import AWAY, DRAW, HOME, Fixture, Status
from quorumbook.cluster.services.markets.sports.line_odds import LineOdds, fits_winner
from quorumbook.cluster.services.markets.sports.match_odds import MatchOdds, Pairing, pair
from quorumbook.cluster.services.markets.sports.odds_rules import MAY_BE_WALKOVER, OtherRulesError
from quorumbook.cluster.services.markets.sports.stale_answers import BelievedFixtures
from quorumbook.cluster.services.markets.sports.table import BOTH, Matches
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND as SECOND_NS
from quorumbook.node.domain.units import PRICE_SCALE

_POLLS_BEFORE: Final = 5
_POLLS_IN_PLAY: Final = 2
"""For so many polls, the last list of matches says enough about the status and the score."""
_ANSWER_NS: Final = 2 * SECOND_NS
"""An answer may take this long without counting as late."""
_FORGET_NS: Final = 3_600 * SECOND_NS
_WIDENINGS: Final = 4
"""The spread of ageing odds grows in so many steps, each by half of the usual spread."""
_JUMP: Final = 0.15
"""A larger move between two answers is news that the score lacks so far, or a source's mistake."""


class FairValue(NamedTuple):
    """What YES of one market is worth."""

    price: int
    spread: int
    is_live: bool
    until_ns: int
    """Orders expire then, so that they also end if the maker hangs."""
    tie: int = 0
    """The chance of a draw in which both sides pay half."""


@dataclass(slots=True)
class _Course:
    """What has happened to one match. Teams are in the order of their digests."""

    standing: object = None
    """Its status and score."""
    standing_ns: int = 0
    """When the maker first saw that."""
    chances: tuple[float, ...] = ()
    chances_before: tuple[float, ...] = ()
    """A return to them is no sign of life: two frozen caches can take turns."""
    moved_ns: int = 0
    """When the chances last changed; 0 if the maker has not seen them change."""
    jumped_ns: int = 0
    answered_ns: int = 0
    """When the last answer was asked for that had usable chances, and was not an old copy."""
    updated_ns: int = 0
    """The latest time that the source has given them."""
    lines: dict[Line, _Course] = field(default_factory=dict)
    """The same for each line that the source has priced."""

    def take(self, chances: tuple[float, ...], updated_ns: int, asked_ns: int) -> None:
        """Note the chances of an answer, unless it is an old copy."""
        if updated_ns < self.updated_ns:
            return
        self.updated_ns = min(updated_ns, asked_ns)
        if self.chances and chances != self.chances:
            if chances != self.chances_before or updated_ns:
                self.moved_ns = self.updated_ns or asked_ns
            self.chances_before = self.chances
            moves = (abs(new - old) for new, old in zip(chances, self.chances, strict=True))
            self.jumped_ns = asked_ns if max(moves) > _JUMP else self.jumped_ns
        self.chances, self.answered_ns = chances, asked_ns

    def has_jumped(self, now_ns: int, pause_ns: int) -> bool:
        """After a jump, a second answer must agree, however long that takes."""
        return self.answered_ns == self.jumped_ns or now_ns < self.jumped_ns + pause_ns


class OddsBoard:
    """The fair values of one table's matches. It reads nothing itself, and has no clock."""

    def __init__(self, table: Matches, leads: dict[str, float] | None = None) -> None:
        """Serve a table that has `[matches.odds]`.

        In `leads`, it keeps the farthest from 0.50 that each match's chances have been.
        """
        self._leads = {} if leads is None else leads
        assert table.odds is not None
        self._table, self._odds = table, table.odds
        self.usual_spread: Final = table.odds.spread
        self._answers = BelievedFixtures()
        self._fixtures: Mapping[str, Fixture] = {}
        self._fixtures_ns = 0
        self._courses: dict[str, _Course] = {}
        self._known_at: dict[str, int] = {}
        """When each match was last in the provider's list."""
        self.all_odds: list[MatchOdds] = []
        self.odds_ns = 0
        """When the last odds were asked for, by the maker or by the cache that has answered."""
        self.is_cached = False
        """Whether a cache hides their changes for longer than a poll."""
        self.pairings: dict[str, Pairing] = {}

    def take_fixtures(self, fixtures: Mapping[str, Fixture], now_ns: int) -> None:
        """Take the provider's list, which has just arrived."""
        self._answers.take(fixtures, now_ns)
        self._fixtures, self._fixtures_ns = fixtures, now_ns
        self._courses = {name: self._courses.get(name) or _Course() for name in fixtures}
        # A match that is missing from some answers keeps its lead.
        self._known_at |= dict.fromkeys(fixtures, now_ns)
        for name in list(self._leads):
            if now_ns - self._known_at.setdefault(name, now_ns) > _FORGET_NS:
                del self._leads[name]
        self._known_at = {name: self._known_at[name] for name in (*self._leads, *fixtures)}
        for name, one in fixtures.items():
            course, standing = self._courses[name], (one.status, one.score[:: _direction(one)])
            if standing != course.standing:
                course.standing, course.standing_ns = standing, now_ns
        self._pair()

    def take_odds(
        self, all_odds: list[MatchOdds], asked_ns: int, notes: AnswerNotes | None = None
    ) -> None:
        """Take the odds that were asked for at a time."""
        notes = notes or AnswerNotes()
        made_ns = asked_ns - notes.age_seconds * SECOND_NS
        self.is_cached = notes.cached_seconds * SECOND_NS > self._odds.poll_ns
        if notes.age_seconds and made_ns + _ANSWER_NS < self.odds_ns <= asked_ns:
            return  # Another cache has answered with an older copy.
        # Ages are rounded, and the same copy must not count as a second answer.
        if not notes.age_seconds or abs(made_ns - self.odds_ns) > _ANSWER_NS:
            self.odds_ns = made_ns
        self.all_odds = all_odds
        self._pair()

    def needs_odds(self, now_ns: int) -> bool:
        """Return whether the maker could quote in any match. Sources charge for each answer."""
        return bool(self.leagues_in_use(now_ns))

    def leagues_in_use(self, now_ns: int) -> set[str]:
        """Return the leagues of the matches in which the maker could quote."""
        fixtures = self._fixtures.values()
        live = (one for one in fixtures if self._odds.in_play and one.status is Status.PLAYING)
        return {one.league for one in (*live, *self._table.coming(fixtures, now_ns))}

    def _pair(self) -> None:
        pairings = pair(self._fixtures.values(), self.all_odds, self._odds)
        self.pairings = {one.fixture.id: one for one in pairings}
        for fixture, prices, doubt in pairings:
            if prices is None or doubt:
                continue
            course = self._courses[fixture.id]
            ordered = prices if _direction(fixture) == 1 else prices.swapped()
            course.take(ordered.chances, ordered.updated_ns, self.odds_ns)
            for line_odds in (line_odds for line_odds in ordered.lines if not line_odds.fault):
                own = course.lines.setdefault(line_odds.line, _Course())
                own.take(line_odds.chances, line_odds.updated_ns, self.odds_ns)
        for name, pairing in self.pairings.items():
            try:
                if not pairing.doubt:
                    self._verify_rules(pairing.fixture)
            except OtherRulesError as error:
                self.pairings[name] = pairing._replace(doubt=str(error))

    def _verify_rules(self, fixture: Fixture) -> None:
        """Raise OtherRulesError if the source's rules make a match's odds useless."""
        self._table.verify_odds()
        if not (chances := self._courses[fixture.id].chances):
            return
        lead = round(abs(chances[0] - chances[1]) / 2, 6)
        largest = self._leads[fixture.id] = max(self._leads.get(fixture.id, 0.0), lead)
        if self._odds.pays.may_expect_half(lead, largest, is_live=fixture.status is Status.PLAYING):
            raise OtherRulesError(MAY_BE_WALKOVER)

    def fair_value(self, match: Match, now_ns: int) -> FairValue | None:
        """Return what a market is worth; None if the maker must not quote in it now."""
        pairing, odds = self.pairings.get(match.id), self._odds
        if pairing is None or pairing.doubt or not pairing.fixture.has_teams(match.teams):
            return None
        fixture, course = pairing.fixture, self._courses[match.id]
        if fixture.starts_ns >= match.deadline_ns or course.has_jumped(now_ns, odds.pause_ns):
            return None
        is_live = fixture.status is Status.PLAYING
        # Odds move all the time during a match, so a source that repeats itself has frozen.
        known_ns = course.updated_ns or (course.moved_ns if is_live else self.odds_ns)
        price, tie = 0, 0
        if match.line is None:
            price = _price(match, course.chances)
            tie = round((1 - sum(course.chances)) * PRICE_SCALE) if match.outcome == BOTH else 0
        elif not is_live and (of_line := self._line_value(match, course, now_ns)):
            price, known_ns = of_line[0], min(known_ns, of_line[1])
        else:
            return None
        until_ns = min(known_ns + odds.max_age_ns, self._allowed_until(fixture, course, now_ns))
        if pairing.odds and not is_live:  # The odds may know of an earlier start than the feed.
            until_ns = min(until_ns, pairing.odds.starts_ns)
        if now_ns >= until_ns:
            return None
        late_ns = max(0, now_ns - known_ns - odds.poll_ns)
        steps = (_WIDENINGS + 1) * late_ns // (odds.max_age_ns - odds.poll_ns)
        spread = (odds.live_spread if is_live else odds.spread) * (2 + steps) // 2
        return FairValue(price, spread, is_live, until_ns, tie)

    def odds_of(self, match: Match) -> MatchOdds | LineOdds | None:
        """Return what the last answer says about a market. A line has its listing's order."""
        pairing = self.pairings.get(match.id)
        if pairing is None or pairing.odds is None or match.line is None:
            return pairing.odds if pairing else None
        is_swapped = pairing.fixture.teams[0].digest != match.teams[0]
        lines = (pairing.odds.swapped() if is_swapped else pairing.odds).lines
        return next((line_odds for line_odds in lines if line_odds.line == match.line), None)

    def _line_value(self, match: Match, winner: _Course, now_ns: int) -> tuple[int, int] | None:
        """Return the price of YES and its time, while the source prices exactly that line."""
        offered = self.odds_of(match)
        if not isinstance(offered, LineOdds) or offered.fault:
            return None
        is_ordered = match.teams[0] < match.teams[1]
        ordered = offered if is_ordered else offered.swapped()
        course = winner.lines.get(ordered.line)
        if course is None or course.has_jumped(now_ns, self._odds.pause_ns):
            return None
        believed = ordered._replace(chances=course.chances)
        if not fits_winner(believed, winner.chances, self._odds.spread / 2 / PRICE_SCALE):
            return None
        chance = (believed if is_ordered else believed.swapped()).chances[0]
        return round(chance * PRICE_SCALE), course.updated_ns or self.odds_ns

    def start_of(self, match: Match) -> int:
        """Return when a match starts or has started, by the earlier source; 0 if unknown."""
        if (pairing := self.pairings.get(match.id)) is None:
            return 0
        fixture, prices, _ = pairing
        if fixture.status in {Status.PLAYING, Status.FINISHED}:
            return min(fixture.starts_ns, self._courses[match.id].standing_ns)
        is_coming = fixture.status is Status.UPCOMING
        return min(fixture.starts_ns, (prices or fixture).starts_ns) if is_coming else 0

    def _allowed_until(self, fixture: Fixture, course: _Course, now_ns: int) -> int:
        """Return until when the status and the score allow quotes; 0 if they do not now."""
        believed = self._answers.believed.get(fixture.id, fixture)
        read_ns, poll_ns = self._fixtures_ns + _ANSWER_NS, self._table.poll_ns
        if fixture.status is believed.status is Status.UPCOMING:
            return min(fixture.starts_ns, believed.starts_ns, read_ns + _POLLS_BEFORE * poll_ns)
        if fixture.status is not Status.PLAYING or not (self._odds.in_play and fixture.score):
            return 0
        # Odds that have not moved since a goal, or since the start, do not know of it.
        is_paused = now_ns < course.standing_ns + self._odds.pause_ns
        if is_paused or self.is_cached or course.moved_ns <= course.standing_ns:
            return 0
        return read_ns + _POLLS_IN_PLAY * poll_ns


def _direction(fixture: Fixture) -> int:
    """Return the step that sorts its teams by their digests: providers swap home and away."""
    return -1 if fixture.teams and fixture.teams[0].digest > fixture.teams[1].digest else 1


def _price(match: Match, chances: tuple[float, ...]) -> int:
    home, away = chances if match.teams[0] < match.teams[1] else chances[::-1]
    draw = 1 - home - away
    worth = {HOME: home, DRAW: draw, AWAY: away, BOTH: home + draw / 2}
    return round(worth[match.outcome] * PRICE_SCALE)
