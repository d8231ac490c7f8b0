"""An event as people know it: its titles, teams and sides, checked against the log.

A thief on a web server can write the catalogue. So names come from the log, and other texts count
only if the log has their hash.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Final, NamedTuple

import msgspec

from quorumbook.client.errors import QueryRefusedError
from quorumbook.client.pipelining import each, together
from quorumbook.client.record_types.records import EventRecord, MarketRecord
from quorumbook.cluster.runtime.catalogue.lines import LINES_SUFFIX, Line, line_of
from quorumbook.cluster.runtime.catalogue.tables import Entry, Key
from quorumbook.cluster.runtime.catalogue.team_names import (
    MATCH_MARKET,
    confirmed_teams,
    match_sides,
    match_title,
)
from quorumbook.cluster.runtime.output.market_table import RESOLVED
from quorumbook.cluster.runtime.parsing.titles import is_called, log_name, name_key
from quorumbook.cluster.services.markets.life.office import Office, RefusedError
from quorumbook.cluster.services.markets.series import is_period
from quorumbook.node.domain.terms import MarketState
from quorumbook.node.protocol import refusals

NOT_CONFIRMED: Final = "NOT CONFIRMED BY THE LOG"


class Side(NamedTuple):
    """YES or NO of a market."""

    market: int
    is_yes: bool


@dataclass(frozen=True, slots=True)
class Question:
    """An event and its markets from the log, and what the catalogue says about them."""

    event: EventRecord
    markets: Mapping[int, MarketRecord]
    """In the order of their numbers."""
    entries: Mapping[Key, Entry]
    teams: tuple[str, str] | None
    """The home and the away team of a match, if the log confirms them."""

    @property
    def number(self) -> int:
        """The event's number."""
        return self.event.number

    @property
    def is_lines(self) -> bool:
        """Whether it has the lines of a match whose winner is another event."""
        return self.event.name.endswith(LINES_SUFFIX)

    @property
    def unsettled(self) -> list[MarketRecord]:
        """The markets that have no final result."""
        return [market for market in self.markets.values() if market.state not in RESOLVED]

    @property
    def alive(self) -> list[MarketRecord]:
        """The markets that have not closed."""
        return [market for market in self.unsettled if market.state != MarketState.CLOSED]

    @property
    def title(self) -> str:
        """The event's name in the log, or the teams of a match."""
        return match_title(*self.teams) if self.teams else self.event.name

    def text(self, kind: str, number: int, field: str) -> str:
        """Return a text of the catalogue, which is not checked."""
        return self.entries.get((kind, number), {}).get(field, "")

    def title_of(self, market: int) -> str:
        """Return a market's name in the log, or what that stands for in a match."""
        outcome = self.outcome_in(market)
        if outcome and self.teams:
            return match_title(*self.teams, outcome)
        return self.markets[market].name

    def sides_of(self, market: int) -> tuple[str, ...]:
        """Return the names of YES and NO, if the log confirms that they are teams or lines."""
        outcome = self.outcome_in(market)
        return match_sides(*self.teams, outcome) if outcome and self.teams else ()

    def outcome_in(self, market: int) -> str:
        """Return what a market of a feed's match is about, such as "draw"; "" for other markets."""
        found = MATCH_MARKET.fullmatch(self.markets[market].name)
        return found["outcome"] if found else ""

    def rules_of(self, market: int) -> str:
        """Return the rules that traders read, which are not checked."""
        return self.text("market", market, "rules") or self.text("event", self.number, "rules")

    def line_in(self, market: int) -> Line | None:
        """Return the spread, total or map that a market is about."""
        return line_of(self.outcome_in(market))

    def name(self, market: int) -> str:
        """Return a market for a sentence. Texts are quoted, so that none passes for our words."""
        title = self.title_of(market)
        named = f"{repr(title) if title else 'an unnamed place'} (market {market})"
        if sides := self.sides_of(market):
            return f"{named}, where YES is {sides[0]!r} and NO is {sides[1]!r}"
        return named

    def sides_called(self, text: str) -> list[Side]:
        """Return what a number, a title or a team's name means. `#3` is always a number.

        No title of the catalogue counts, because a thief could give it to the other side.
        """
        if text.startswith("#") and text[1:].isdecimal():
            return [Side(number, is_yes=True) for number in self.markets if text == f"#{number}"]
        found = []
        for number, market in self.markets.items():
            sides = [name_key(side) for side in self.sides_of(number)]
            if name_key(text) in sides:
                found.append(Side(number, name_key(text) == sides[0]))
            elif text == str(number) or (
                market.name and is_called(text, market.name, self.title_of(number))
            ):
                found.append(Side(number, is_yes=True))
        return found

    def side_called(self, text: str) -> Side:
        """Return the one side that a text means. Raises RefusedError."""
        found = self.sides_called(text)
        if len(found) == 1:
            return found[0]
        numbers = [side.market for side in found] or list(self.markets)
        known = ", ".join(self._described(number) for number in numbers)
        count = "several markets" if found else "no market"
        raise RefusedError(f"{text!r} names {count} of event {self.number}: there are {known}")

    def markets_called(self, texts: Iterable[str]) -> list[int]:
        """Return the unsettled markets that texts mean, in rising order. Raises RefusedError."""
        numbers = sorted({self.side_called(text).market for text in texts})
        for number in numbers:
            if self.markets[number].state in RESOLVED:
                raise RefusedError(f"{self.name(number)} has a result, and that is final")
        return numbers

    def differences(self, markets: Iterable[int]) -> Iterator[str]:
        """Yield each title in the catalogue that is not the name in the log."""
        for subject, title, name in self._other_titles(markets):
            if log_name(title) != name and not is_period(self.event.name):
                yield f"{NOT_CONFIRMED}: the catalogue calls {subject} {title!r}, not {name!r}"

    def longer_titles(self, markets: Iterable[int]) -> Iterator[str]:
        """Yield each title that the log has only in a short form, which is no difference."""
        for subject, title, name in self._other_titles(markets):
            if log_name(title) == name:  # Its hash has only 32 bits, which a thief could match.
                yield f"the full title of {subject} is {title!r}; the log has only its beginning"
            elif is_period(self.event.name):  # The log has its series, time and threshold instead.
                yield f"traders see {subject} as {title!r}; only its name and rules count"

    def _other_titles(self, markets: Iterable[int]) -> Iterator[tuple[str, str, str]]:
        subjects = [("event", self.number, self.title)]
        subjects += [("market", number, self.title_of(number)) for number in markets]
        for kind, number, name in subjects:
            if (title := self.text(kind, number, "title")) not in {"", name}:
                yield f"{kind} {number}", title, name

    def _described(self, market: int) -> str:
        if sides := self.sides_of(market):
            return f"{market} (YES is {sides[0]}, NO is {sides[1]})"
        title = self.title_of(market) or "placeholder"
        is_between_teams = self.outcome_in(market) == "both"
        return f"{market} ({title}{'; YES is the home team' * is_between_teams})"


def question_of(
    event: EventRecord, markets: Iterable[MarketRecord], entries: Mapping[Key, Entry]
) -> Question:
    """Return the question of records that have been read."""
    by_number = {market.number: market for market in sorted(markets)}
    return Question(event, by_number, entries, _teams(by_number, entries))


async def find_question(office: Office, event: int) -> Question | None:
    """Return an event with its markets, or None if there is no such event."""
    if event <= 0:
        return None
    found, markets = await together(office.queries.event(event), _markets_of(office, event))
    return await _with_entries(office, found, markets) if found else None


async def _markets_of(office: Office, event: int) -> list[MarketRecord]:
    try:
        return await office.queries.markets(event)
    except QueryRefusedError as error:
        if error.reason != refusals.NOT_FOUND:
            raise
        return []


async def _with_entries(
    office: Office, event: EventRecord, markets: Sequence[MarketRecord]
) -> Question:
    return question_of(event, markets, await office.entries(office.subjects([event], markets)))


async def read_question(office: Office, event: int) -> Question:
    """Return an event with its markets. Raises RefusedError if there is none."""
    question = await find_question(office, event)
    if question is None:
        raise RefusedError(f"there is no event {event}")
    return question


async def read_match(office: Office, event: int) -> list[Question]:
    """Return an event alone, or a match's winner and then its lines, from the number of either."""
    found = await office.queries.event(event) if event > 0 else None
    if found is None:
        raise RefusedError(f"there is no event {event}")
    markets, other = await together(office.queries.markets(event), _find_other_half(office, found))
    match = await together(
        _with_entries(office, found, markets),
        *([read_question(office, other.number)] if other else []),
    )
    return sorted(match, key=lambda member: member.is_lines)


async def _find_other_half(office: Office, event: EventRecord) -> EventRecord | None:
    """Return the lines of a winner's event, or the reverse. Staff and operators share no match."""
    is_lines = event.name.endswith(LINES_SUFFIX)
    key = name_key(family_name(event) if is_lines else event.name + LINES_SUFFIX)
    # `staff_events` lacks an event that is paid and archived, but its key tells who has listed it.
    # An event with an external ID has neither key: a namesake's lines are those of another game.
    asked = [(name, of_staff) for of_staff in (True, False) for name in (name_key(event.name), key)]
    found = await each(lambda one: office.queries.event_by_key(one[0], of_staff=one[1]), asked)
    for own, other in (found[:2], found[2:]):
        if own and own.number == event.number:
            return other
    return None


async def permitted_events(office: Office) -> set[int] | None:
    """Return the events in which this person may act; None for all."""
    return await office.queries.staff_events() if office.is_staff else None


def steps_cover(
    event: int, match: Sequence[Question], permitted: set[int] | None
) -> list[Question]:
    """Return the events of a match that lack a final result. The lines' number means only those.

    Raises RefusedError if nothing is left, or if this person may not act there.
    """
    named = next(member for member in match if member.number == event)
    covered = [member for member in ([named] if named.is_lines else match) if member.unsettled]
    if not covered:
        reason = "is resolved, and that is final" if named.markets else "has no markets"
        raise RefusedError(f"event {event} {reason}")
    if permitted is not None and covered[0].number not in permitted:
        raise RefusedError(f"staff have not listed event {event}, so only operators act there")
    return covered


async def read_family(office: Office, event: int) -> list[Question]:
    """Return the events that a step covers, for a plan that no result or vote can affect."""
    _, match, permitted = await together(
        office.has_steps(), read_match(office, event), permitted_events(office)
    )
    return steps_cover(event, match, permitted)


def chosen_markets(
    family: Sequence[Question], texts: Sequence[str]
) -> list[tuple[Question, list[int]]]:
    """Return the unsettled markets that texts name in each event; without texts, all of them."""
    if not texts:
        return [(member, [market.number for market in member.unsettled]) for member in family]
    named: dict[int, list[str]] = {member.number: [] for member in family}
    for text in texts:
        owner = next((member for member in family if member.sides_called(text)), family[0])
        named[owner.number].append(text)
    chosen = [(member, member.markets_called(named[member.number])) for member in family]
    return [(member, numbers) for member, numbers in chosen if numbers]


def family_name(event: EventRecord) -> str:
    """Return what a match's events have in common."""
    return event.name.removesuffix(LINES_SUFFIX)


def _teams(
    markets: Mapping[int, MarketRecord], entries: Mapping[Key, Entry]
) -> tuple[str, str] | None:
    """Return the teams of a match, if the name of each of its markets has their digest."""
    for number in markets:
        # It has no rule, or a thief has written it.
        with suppress(msgspec.MsgspecError, RecursionError):
            written = entries.get(("market", number), {}).get("resolver_rule", "")
            rule = msgspec.json.decode(written, type=dict[str, object])
            named = {confirmed_teams(market.name, rule) for market in markets.values()}
            return named.pop() if len(named) == 1 else None
    return None
