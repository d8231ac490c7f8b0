"""A `[[matches]]` table, and the event that it gives for a match.

The names in the log say all that resolving needs. The event `football #537785` has the provider's
ID. Its market `movable:home 2027-01-08T14:00:00Z 1a2b3c4d 5e6f7a8b` has the outcome, the deadline,
and a digest of each team's ID; `team_names.py` says what follows. The names never change.

The lines of that match are the independent markets of a second event, `football #537785/lines`.
"""

import re
from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Final

from quorumbook.cluster.runtime.catalogue.lines import Line, LineKind
from quorumbook.cluster.runtime.catalogue.team_names import (
    MATCH_EVENT,
    MATCH_MARKET,
    match_sides,
    match_title,
    names_digest,
)
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.runtime.parsing.written_times import nanoseconds_of
from quorumbook.cluster.services.markets import cells
from quorumbook.cluster.services.markets.columns import Row
from quorumbook.cluster.services.markets.model import (
    HOUR_NS,
    EventPlan,
    MarketPlan,
    Match,
    Place,
    Terms,
    Texts,
)
from quorumbook.cluster.services.markets.safeguards import span_words
from quorumbook.cluster.services.markets.secret_addresses import VARIABLE
from quorumbook.cluster.services.markets.sports.fixture import (
    AWAY,
    DRAW,
    HOME,
    Fixture,
    Status,
)
from quorumbook.cluster.services.markets.sports.line_settings import LineSettings, parse_lines
from quorumbook.cluster.services.markets.sports.odds_source import OddsSource, parse_odds_source
from quorumbook.cluster.services.markets.sports.provider import Provider, parse_provider
from quorumbook.cluster.services.markets.sports.rules_text import TableTerms, rules_text
from quorumbook.node.domain.identifiers import MOVABLE_PREFIX
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND as SECOND_NS
from quorumbook.node.domain.units import PRICE_SCALE

BOTH: Final = "both"
"""The outcome of a market in which YES is the home team, and NO the away team."""
POLLS_IN_A_WINDOW: Final = 10
_DAY_NS: Final = 24 * HOUR_NS
_MOST: Final = 100
_MOST_MAX: Final = 2_000
_NAME: Final = re.compile(r"[a-z0-9][a-z0-9-]{0,19}")
LISTINGS_MAX: Final = 9
_PERCENT: Final = 100
_NAME_WITH_LINES_MAX: Final = 14
"""With the longest ID, the name of the lines' event then still fits into the log."""
_LINE_CHALLENGE_NS: Final = 3 * HOUR_NS
"""Providers correct a score more often than a winner, in recordings after up to 149 minutes."""


def is_match(event: str, market: str) -> bool:
    """Return whether these names in the log are those that a table of matches gives."""
    return bool(MATCH_EVENT.fullmatch(event) and MATCH_MARKET.fullmatch(market))


@dataclass(frozen=True, slots=True)
class Matches:
    """What a table says."""

    name: str
    provider: Provider
    has_draw_market: bool
    ahead_ns: int
    """How long before its start a match is listed."""
    wait_ns: int
    """From a match's first starting time to its deadline."""
    poll_ns: int
    most: int
    """Of matches that are not paid out."""
    terms: Terms
    texts: Texts
    place: Place = field(default_factory=Place, compare=False)
    odds: OddsSource | None = None
    """The outside odds that the maker follows."""
    lines: LineSettings = field(default_factory=LineSettings)
    line_challenge_ns: int = _LINE_CHALLENGE_NS

    @property
    def variables(self) -> set[str]:
        """The names of the environment variables with the secrets of its sources."""
        if self.odds is None:
            return self.provider.variables
        of_books = VARIABLE.findall(self.odds.books_url)
        return {*self.provider.variables, *self.odds.provider.variables, *of_books}

    @property
    def rule(self) -> str:
        """What decides a result, besides the names. The log has a digest, so its form is fixed."""
        return f"{self.provider.identity}, wait {self.wait_ns // SECOND_NS} s"

    @property
    def agree_within_ns(self) -> int:
        """How long after the deadline two providers may differ: a match may start just before."""
        return min(self.wait_ns, _DAY_NS)

    def verify_odds(self) -> None:
        """Raise OtherRulesError if its outside odds never count."""
        assert self.odds is not None
        draws = "market" if self.has_draw_market else "half" if self.provider.has_draws else "none"
        self.odds.pays.verify_draws(draws, has_draw_odds="draw_odds" in self.odds.provider.pointers)

    @property
    def has_odds(self) -> bool:
        """Whether the maker starts at the provider's odds, and follows no others."""
        return "home_odds" in self.provider.pointers and self.odds is None

    def coming(self, fixtures: Iterable[Fixture], now_ns: int) -> list[Fixture]:
        """Return the matches that are due to be listed, the earliest first."""
        known = (one for one in fixtures if one.status is Status.UPCOMING and one.teams)
        due = (one for one in known if 0 < one.starts_ns - now_ns <= self.ahead_ns)
        return sorted(due, key=lambda one: one.starts_ns)

    def event(self, fixture: Fixture, listing: int = 1) -> EventPlan:
        """Return the event for a new match, whose teams and start are known."""
        home, away = (one.digest for one in fixture.teams)
        outcome, deadline_ns = (
            HOME if self.has_draw_market else BOTH,
            fixture.starts_ns + self.wait_ns,
        )
        match = Match(self.name, fixture.id, outcome, deadline_ns, (home, away), self.rule)
        digest = names_digest(*(one.name for one in fixture.teams))
        match = replace(match, names_digest=digest, chances=fixture.chances, listing=listing)
        return self.event_of(match, fixture)

    def event_named(self, name: str, market: str) -> EventPlan | None:
        """Return the event with these names in the log, without titles, if it is of this table."""
        event, found = MATCH_EVENT.fullmatch(name), MATCH_MARKET.fullmatch(market)
        if event is None or found is None or event[1] != self.name:
            return None
        try:
            deadline_ns = nanoseconds_of(datetime.fromisoformat(found["deadline"]))
        except ValueError:
            return None
        match = Match(
            self.name,
            event[2],
            found["outcome"],
            deadline_ns,
            (found["home"], found["away"]),
            self.rule,
            names_digest=found["names"] or "",
            chances=divmod(int(found["odds"]), _PERCENT) if found["odds"] else (),
            listing=int(event[3] or 1),
        )
        if match.event_name != name or (match.line and (match.chances or not match.names_digest)):
            return None
        if 0 in match.chances or sum(match.chances) + (match.outcome != BOTH) > _PERCENT:
            return None
        plan = self.event_of(match)
        return plan if any(one.name == market for one in plan.markets) else None

    def line_event(self, match: Match, line: Line, fixture: Fixture) -> EventPlan:
        """Return the event of a listed match's lines, with one of them."""
        names = {team.digest: team.name for team in fixture.teams}  # One may be respelled by now.
        digest = names_digest(*(names[team] for team in match.teams))
        own = replace(match, outcome=line.code, chances=(), names_digest=digest)
        return self.event_of(own, fixture)

    def event_of(self, match: Match, fixture: Fixture | None = None) -> EventPlan:
        """Return the event of which `match` is one market, with the titles from a fixture.

        Lines come one by one, so the plan of their event has only that market.
        """
        named = {one.digest: one.name for one in fixture.teams} if fixture else {}
        home, away = (named.get(one, one) for one in match.teams)
        match = replace(match, names=(home, away))
        if match.line:
            match = replace(match, rule=f"{self.rule}, lines {self.provider.identity_for_lines}")
        category = (fixture and fixture.category) or self.texts.category
        is_one = match.outcome not in {HOME, DRAW, AWAY}
        spans = last_reading_ns(self.poll_ns), self.agree_within_ns
        rules = rules_text(
            TableTerms(self.provider, self.texts.rules, *spans), match, has_two_sides=is_one
        )
        texts = replace(self.texts, rules=rules, category=category)
        last = match.names_digest + "".join(f"{one:02}" for one in match.chances)
        end = " ".join((at_text(match.deadline_ns), *match.teams, last)).strip()
        markets = tuple(
            MarketPlan(
                f"{MOVABLE_PREFIX.decode()}{outcome} {end}",
                match_title(home, away, outcome),
                self._terms(match, outcome),
                closes_ns=match.deadline_ns,
                starts_ns=fixture.starts_ns
                if fixture and fixture.starts_ns < match.deadline_ns
                else 0,
                texts=texts,
                match=replace(match, outcome=outcome, sides=match_sides(home, away, outcome)),
                place=self.place,
            )
            for outcome in ((match.outcome,) if is_one else (HOME, DRAW, AWAY))
        )
        texts = replace(texts, rules="") if match.line else texts
        return EventPlan(match.event_name, match_title(home, away), not is_one, markets, texts)

    def _terms(self, match: Match, outcome: str) -> Terms:
        """Return the terms with the maker's first price. It stays away if the odds are missing."""
        if line := match.line:
            # A stolen creator's key can name any line. Only odds or the file may price one.
            is_priced = self.odds is not None or (line in self.lines.fixed and not self.has_odds)
            liquidity = self.terms.liquidity if is_priced else 0
            return replace(self.terms, liquidity=liquidity, challenge_ns=self.line_challenge_ns)
        if not match.chances:
            return replace(self.terms, liquidity=0) if self.has_odds else self.terms
        home, away = (one * PRICE_SCALE // _PERCENT for one in match.chances)
        draw = PRICE_SCALE - home - away
        prices = {BOTH: home + draw // 2, HOME: home, DRAW: draw, AWAY: away}
        return replace(self.terms, price=prices[outcome])


def last_reading_ns(poll_ns: int) -> int:
    """Return how long before a payout the last reading begins, which must wait for a poll."""
    return max(3 * poll_ns, 6 * SECOND_NS)


def read_matches(row: Row) -> Matches:
    """Return what a table says. Raises MarketsFileError."""
    error, name, source = row.place.error, row.title("name"), row.values.get("source")
    if not _NAME.fullmatch(name):
        raise error("name", "write up to 20 small letters, digits and hyphens")
    if not isinstance(source, dict):
        raise error("source", "add the table [matches.source], with the address of the list")
    try:
        provider = parse_provider(source)
    except ValueError as cause:
        raise error("source", str(cause)) from cause
    plain = replace(row, values={**row.values, "source": "", "odds": "", "price": ""})
    ahead_ns, wait_ns, poll_ns = (
        row.read(key, _read_span, usual)
        for key, usual in (("ahead", 3 * _DAY_NS), ("wait", 7 * _DAY_NS), ("poll", 60 * SECOND_NS))
    )
    terms, least_ns = plain.terms(), POLLS_IN_A_WINDOW * max(poll_ns, 2 * SECOND_NS)
    if terms.challenge_ns < least_ns:
        reason = f"resolvers need {POLLS_IN_A_WINDOW} polls to see a correction"
        raise error("challenge", f"{reason}: give at least {span_words(least_ns)}")
    draws = row.read("draws", _read_draws, "half")
    has_draw_market = draws == "market"
    if draws == "none":
        provider = provider.without_draws()
    elif not provider.scores and not provider.pointers.keys() & {"winner", "draw"}:
        reason = "two flags cannot tell a draw from a missing result"
        raise error("source", f'{reason}: add the scores or `draw`, or write draws = "none"')
    if has_draw_market and provider.pointers.keys() & {"home_odds", "draw_odds"} == {"home_odds"}:
        raise error("source", "Draw has a market, so give `draw_odds` too")
    lines = _read_lines(row, provider)
    line_challenge_ns = row.read(
        "line_challenge", _read_span, max(_LINE_CHALLENGE_NS, terms.challenge_ns)
    )
    if line_challenge_ns < terms.challenge_ns:
        raise error("line_challenge", "it is shorter than `challenge`")
    return Matches(
        name,
        provider,
        has_draw_market,
        ahead_ns,
        wait_ns,
        poll_ns,
        row.read("most", _read_most, _MOST),
        terms,
        replace(plain.texts(), source=provider.name, source_url=provider.link),
        row.place,
        _read_odds(row, draws, provider, lines.kinds),
        lines,
        line_challenge_ns,
    )


def _read_lines(row: Row, provider: Provider) -> LineSettings:
    try:
        lines = parse_lines(row.values.get("lines", []), provider)
    except ValueError as cause:
        raise row.place.error("lines", str(cause)) from cause
    if lines.kinds and len(row.title("name")) > _NAME_WITH_LINES_MAX:
        raise row.place.error("name", f"with `lines`, it has up to {_NAME_WITH_LINES_MAX} letters")
    for kind in () if "odds" in row.values else lines.from_odds:
        fixed = ', or write its number, as in "total 2.5"' * (kind is LineKind.TOTAL)
        raise row.place.error("lines", f"the odds choose the {kind}: add [matches.odds]{fixed}")
    return lines


def _read_odds(
    row: Row, draws: str, provider: Provider, kinds: tuple[LineKind, ...]
) -> OddsSource | None:
    if "odds" not in row.values:
        return None
    try:
        odds = parse_odds_source(row.values["odds"], kinds)
    except ValueError as cause:
        raise row.place.error("odds", str(cause)) from cause
    if draws == "market" and "draw_odds" not in odds.provider.pointers:
        raise row.place.error("odds", "Draw has a market, so give `draw_odds` too")
    if odds.leagues and "league" not in provider.pointers:
        raise row.place.error("odds", "`leagues` needs the pointer `league` in [matches.source]")
    return odds


def _read_span(text: str) -> int:
    if not (span_ns := cells.read_span(text, most_days=180)):
        raise ValueError("give a time from 1s on, such as 5m or 3d")
    return span_ns


def _read_draws(text: str) -> str:
    if text.casefold() not in {"market", "half", "none"}:
        raise ValueError(
            'write "market" for three answers, "half" for two sides, or "none" if one always wins'
        )
    return text.casefold()


def _read_most(text: str) -> int:
    if not text.isdecimal() or not 1 <= int(text) <= _MOST_MAX:
        raise ValueError(f"write a whole number from 1 to {_MOST_MAX}")
    return int(text)
