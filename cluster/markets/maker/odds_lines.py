"""Reads outside odds, removes the bookmaker's margin, and pairs them with a table's matches.

A *line* is what the source of odds says about one match. Quotes around the line of another match,
or with its sides swapped, would give money away. So names are never guessed.
"""

import time
from collections import defaultdict
from collections.abc import Iterable
from typing import Final, NamedTuple

from quorumbook.cluster.markets.matches.addresses import urls_around
from quorumbook.cluster.markets.matches.fixture import AWAY, HOME, Fixture
from quorumbook.cluster.markets.matches.odds_source import OddsSource
from quorumbook.cluster.markets.matches.pairing import APART_MAX_NS, plain_name
from quorumbook.cluster.markets.matches.provider import ODDS
from quorumbook.cluster.markets.resolvers.json_fields import number_at, text_at
from quorumbook.cluster.markets.resolvers.list_entries import (
    pages_of,
    time_at,
    wanted_entries,
    with_teams,
)
from quorumbook.cluster.markets.resolvers.reading import SourceFailedError
from quorumbook.cluster.markets.resolvers.sources import Sources
from quorumbook.cluster.output.times import at_text

_SUM_MIN: Final = 0.95
_SUM_MAX: Final = 1.25
"""Of the chances with the margin. Other sums show a missing draw, or another kind of bet."""
_BOOK_SPREAD_MAX: Final = 0.1
"""The middle of a wider book says little: that of an empty one is 0.50."""


class Line(NamedTuple):
    """The odds of one match."""

    names: tuple[str, str]
    starts_ns: int
    chances: tuple[float, ...] = ()
    """That the first and that the second team wins. The rest is the chance of a draw."""
    updated_ns: int = 0
    """When the source says that they were valid; 0 if it does not say."""
    fault: str = ""
    """Why it has no chances."""

    @property
    def title(self) -> str:
        """The teams and the start, as the source gives them."""
        return f"{' v '.join(self.names)} at {at_text(self.starts_ns)}"


class Pairing(NamedTuple):
    """A match and its line, whose teams are in the order of the match."""

    fixture: Fixture
    line: Line | None = None
    doubt: str = ""
    """Why the match gets no quotes."""


async def fetch_lines(sources: Sources, odds: OddsSource, ahead_ns: int) -> list[Line]:
    """Return all lines of a source. Raises SourceFailedError."""
    urls = urls_around(odds.provider.list_url, time.time_ns(), ahead_ns)
    try:
        pages = [one async for one in pages_of(sources, odds.provider, urls)]
        return read_lines(pages, odds)
    except SourceFailedError as error:
        raise type(error)(f"{odds.provider.name} {error}") from error


def read_lines(pages: Iterable[object], odds: OddsSource) -> list[Line]:
    """Return the lines of some answers. Raises SourceFailedError if no entry can be read."""
    lines, failure = [], None
    for page in pages:
        for entry in wanted_entries(page, odds.provider.list_pointer, odds.provider):
            try:
                lines.append(_line(entry, odds))
            except SourceFailedError as error:
                failure = error
    if failure and not lines:
        raise failure
    return list(dict.fromkeys(lines))  # Pages can overlap.


def _line(entry: object, odds: OddsSource) -> Line:
    provider = odds.provider
    home, away = (text_at(entry, provider.pointers[side]) for side in (HOME, AWAY))
    line = Line((home, away), time_at(entry, provider, "starts"))
    try:
        # An empty time of update counts as very old.
        updated_ns = "updated" in provider.pointers and (time_at(entry, provider, "updated") or 1)
        return line._replace(chances=_chances(entry, odds, line), updated_ns=int(updated_ns))
    except SourceFailedError as error:
        return line._replace(fault=f"{provider.name} {error}")


def _chances(entry: object, odds: OddsSource, line: Line) -> tuple[float, ...]:
    pointers, names = odds.provider.pointers, dict(zip((HOME, AWAY), line.names, strict=True))

    def chance(key: str) -> float:
        number = float(number_at(entry, with_teams(pointers[key], names)))
        share = 1 / number if odds.is_decimal and number else number
        if not 0 < share < 1:
            kind = "decimal odds above 1" if odds.is_decimal else "a probability between 0 and 1"
            raise SourceFailedError(f"does not have {kind} for `{key}`")
        return share

    shares = [chance(key) for key in ODDS if key in pointers]
    if not _SUM_MIN <= sum(shares) <= _SUM_MAX:
        raise SourceFailedError("has chances that are far from adding up to 1")
    if "bid" in pointers and round(abs(chance("ask") - chance("bid")), 6) > _BOOK_SPREAD_MAX:
        raise SourceFailedError(f"has a bid and an ask more than {_BOOK_SPREAD_MAX:.2f} apart")
    return tuple(one / sum(shares) for one in shares[:2])


def pair(fixtures: Iterable[Fixture], lines: Iterable[Line], odds: OddsSource) -> list[Pairing]:
    """Give each match the only line with its two teams near its start, unless others fit it too."""
    renamed = {plain_name(own): plain_name(first) for own, first in odds.provider.names.items()}
    by_team: dict[str, list[tuple[str, Line]]] = defaultdict(list)
    """Each team's opponents, and the lines with that team first."""
    for line in lines:
        first, second = (renamed.get(plain_name(one), plain_name(one)) for one in line.names)
        swapped = line._replace(names=line.names[::-1], chances=line.chances[::-1])
        by_team[first].append((second, line))
        by_team[second].append((first, swapped))
    meetings: dict[frozenset[str], list[Fixture]] = defaultdict(list)
    for one in fixtures:
        if one.teams:
            meetings[frozenset(plain_name(team.name) for team in one.teams)].append(one)
    return [_pairing(one, same, by_team) for same in meetings.values() for one in same]


def _pairing(
    fixture: Fixture, meetings: list[Fixture], by_team: dict[str, list[tuple[str, Line]]]
) -> Pairing:
    home, away = (plain_name(one.name) for one in fixture.teams)
    found = [line for other, line in by_team[home] if other == away and _is_near(fixture, line)]
    if not found:
        similar = [line for _, line in by_team[home] + by_team[away] if _is_near(fixture, line)]
        hint = f"; if it is {similar[0].title}, add the other name to `names`" if similar else ""
        return Pairing(fixture, doubt=f"no odds have both teams within two hours{hint}")
    if len(found) > 1:
        return Pairing(fixture, doubt="several entries of the odds fit it")
    if sum(_is_near(one, found[0]) for one in meetings) > 1:
        return Pairing(fixture, doubt="its odds also fit another match of the same teams")
    return Pairing(fixture, found[0], found[0].fault)


def _is_near(fixture: Fixture, line: Line) -> bool:
    return abs(fixture.starts_ns - line.starts_ns) <= APART_MAX_NS
