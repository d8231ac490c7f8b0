"""An event as people know it: its titles, teams and sides, checked against the log.

A thief on a web server can write the catalogue. So names come from the log, and other texts count
only if the log has their hash.
"""

from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from typing import Final, NamedTuple

import msgspec

from quorumbook.client.pipelining import together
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
        outcome = self._outcome(market)
        if outcome and self.teams:
            return match_title(*self.teams, outcome)
        return self.markets[market].name

    def sides_of(self, market: int) -> tuple[str, ...]:
        """Return the names of YES and NO, if the log confirms that they are teams or lines."""
        outcome = self._outcome(market)
        return match_sides(*self.teams, outcome) if outcome and self.teams else ()

    def line_in(self, market: int) -> Line | None:
        """Return the spread, total or map that a market is about."""
        return line_of(self._outcome(market))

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
        found = []
        for number, market in self.markets.items():
            sides = [name_key(side) for side in self.sides_of(number)]
            if name_key(text) in sides:
                found.append(Side(number, name_key(text) == sides[0]))
            elif text.removeprefix("#") == str(number) or (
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
        subjects = [("event", self.number, self.title)]
        subjects += [("market", number, self.title_of(number)) for number in markets]
        for kind, number, name in subjects:
            title = self.text(kind, number, "title")
            if title in {"", name}:
                continue
            if log_name(title) == name:  # Its hash has only 32 bits, which a thief could match.
                beyond = f"beyond its beginning {NOT_CONFIRMED}"
                yield f"full title of {kind} {number}, {beyond}: {title!r}"
            elif is_period(self.event.name):  # The log has its series, time and threshold instead.
                yield f"traders see {kind} {number} as {title!r}; only its name and rules count"
            else:
                calls = f"the catalogue calls {kind} {number} {title!r}, not {name!r}"
                yield f"{NOT_CONFIRMED}: {calls}"

    def _outcome(self, market: int) -> str:
        found = MATCH_MARKET.fullmatch(self.markets[market].name)
        return found["outcome"] if found else ""

    def _described(self, market: int) -> str:
        if sides := self.sides_of(market):
            return f"{market} (YES is {sides[0]}, NO is {sides[1]})"
        title = self.title_of(market) or "placeholder"
        is_between_teams = self._outcome(market) == "both"
        return f"{market} ({title}{'; YES is the home team' * is_between_teams})"


def question_of(
    event: EventRecord, markets: Iterable[MarketRecord], entries: Mapping[Key, Entry]
) -> Question:
    """Return the question of records that have been read."""
    by_number = {market.number: market for market in sorted(markets)}
    return Question(event, by_number, entries, _teams(by_number, entries))


async def find_question(office: Office, event: int) -> Question | None:
    """Return an event with its markets, or None if there is no such event."""
    found = await office.queries.event(event) if event > 0 else None
    if found is None:
        return None
    markets = await office.queries.markets(event)
    return question_of(found, markets, await office.entries(office.subjects([found], markets)))


async def read_question(office: Office, event: int) -> Question:
    """Return an event with its markets. Raises RefusedError if there is none."""
    question = await find_question(office, event)
    if question is None:
        raise RefusedError(f"there is no event {event}")
    return question


async def read_family(office: Office, event: int) -> list[Question]:
    """Return an event and, for a match, its lines, as far as they lack a final result.

    Raises RefusedError if nothing is left, or if this person may not act there.
    """
    _, question = await together(office.require_rules(), read_question(office, event))
    lines = await find_lines(office, question.event)
    family = [question, *([await read_question(office, lines.number)] if lines else [])]
    if not any(member.unsettled for member in family):
        reason = "is resolved, and that is final" if question.markets else "has no markets"
        raise RefusedError(f"event {event} {reason}")
    if office.is_staff and event not in await office.queries.staff_events():
        raise RefusedError(f"staff have not listed event {event}, so only operators act there")
    return [member for member in family if member.unsettled]


async def find_lines(office: Office, event: EventRecord) -> EventRecord | None:
    """Return the event with a match's lines. Staff and operators never share a match."""
    of_staff = event.number in await office.queries.staff_events()
    return await office.queries.event_by_key(name_key(event.name + LINES_SUFFIX), of_staff=of_staff)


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
