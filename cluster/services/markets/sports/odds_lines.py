"""Reads outside odds, removes the bookmaker's margin, and pairs them with a table's matches.

A *line* is what the source of odds says about one match. Quotes around the line of another match,
or with its sides swapped, would give money away. So a doubtful match gets no line.
"""

import re
import time
from collections import Counter
from collections.abc import Iterable
from typing import Final, NamedTuple
from urllib.parse import quote

from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.services.markets.resolvers.answer_notes import AnswerNotes
from quorumbook.cluster.services.markets.resolvers.json_fields import (
    number_at,
    text_at,
    text_if_any,
)
from quorumbook.cluster.services.markets.resolvers.reading import SourceFailedError
from quorumbook.cluster.services.markets.resolvers.sources import Sources
from quorumbook.cluster.services.markets.sports.addresses import urls_around
from quorumbook.cluster.services.markets.sports.fixture import AWAY, HOME, Fixture
from quorumbook.cluster.services.markets.sports.list_entries import (
    pages_of,
    time_at,
    wanted_entries,
    with_teams,
)
from quorumbook.cluster.services.markets.sports.odds_source import OddsSource
from quorumbook.cluster.services.markets.sports.pairing import APART_MAX_NS, plain_name
from quorumbook.cluster.services.markets.sports.polymarket_format import (
    FIRST_VERSION,
    VERSION_POINTER,
    token_pointer,
)
from quorumbook.cluster.services.markets.sports.provider import ODDS
from quorumbook.cluster.services.markets.sports.similar_names import are_similar

_SUM_MIN: Final = 0.95
_SUM_MAX: Final = 1.25
"""Of the chances with the margin. Other sums show a missing draw, or another kind of bet."""
BOOK_SPREAD_MAX: Final = 0.1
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
    width: float = 0.0
    """Between the source's own bid and ask, if it is an exchange."""
    league: str = ""
    """As the feed of matches names it, if the source was asked for one league."""
    token: str = ""
    """Names the order book of the source's first team."""
    version: str = ""
    """Of a market in Polymarket's format."""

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


async def fetch_lines(
    sources: Sources,
    odds: OddsSource,
    ahead_ns: int,
    notes: AnswerNotes | None = None,
    league: str = "",
) -> list[Line]:
    """Return all lines of a source, or of one of its leagues. Raises SourceFailedError."""
    url = odds.provider.list_url.replace("{league}", quote(odds.leagues.get(league, ""), safe=""))
    urls = urls_around(url, time.time_ns(), ahead_ns)
    try:
        pages = [one async for one in pages_of(sources, odds.provider, urls, notes)]
        return [one._replace(league=league) for one in read_lines(pages, odds)]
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
    return _without_twins(list(dict.fromkeys(lines)))  # Pages can overlap.


def _without_twins(lines: list[Line]) -> list[Line]:
    """Keep one version of a match that is listed in two: the first, unless only the other has odds.

    Two entries of one version stay, so that the pairing refuses them.
    """
    versions: dict[tuple[frozenset[str], int], str] = {}
    for line in sorted(lines, key=lambda line: (not line.chances, line.version != FIRST_VERSION)):
        versions.setdefault((frozenset(line.names), line.starts_ns), line.version)
    return [
        line for line in lines if versions[frozenset(line.names), line.starts_ns] == line.version
    ]


def _line(entry: object, odds: OddsSource) -> Line:
    provider = odds.provider
    home, away = (text_at(entry, provider.pointers[side]) for side in (HOME, AWAY))
    line = Line((home, away), time_at(entry, provider, "starts"))
    if odds.is_polymarket:
        line = line._replace(version=text_if_any(entry, VERSION_POINTER) or FIRST_VERSION)
    if odds.books_url:
        token = text_at(entry, token_pointer(provider.pointers["token"], line.version))
        return line._replace(token=token, fault="its order book is not read yet")
    try:
        # An empty time of update counts as very old.
        updated_ns = "updated" in provider.pointers and (time_at(entry, provider, "updated") or 1)
        return _with_chances(entry, odds, line)._replace(updated_ns=int(updated_ns))
    except SourceFailedError as error:
        return line._replace(fault=f"{provider.name} {error}")


def _with_chances(entry: object, odds: OddsSource, line: Line) -> Line:
    pointers, names = odds.provider.pointers, dict(zip((HOME, AWAY), line.names, strict=True))

    def chance(key: str) -> float:
        pointer = with_teams(pointers[key], names)
        if odds.is_american:
            return _american_chance(text_at(entry, pointer), key)
        number = float(number_at(entry, pointer))
        share = 1 / number if odds.is_decimal and number else number
        if not 0 < share < 1:
            kind = "decimal odds above 1" if odds.is_decimal else "a probability between 0 and 1"
            raise SourceFailedError(f"does not have {kind} for `{key}`")
        return share

    shares = [chance(key) for key in ODDS if key in pointers]
    if not _SUM_MIN <= sum(shares) <= _SUM_MAX:
        raise SourceFailedError("has chances that are far from adding up to 1")
    width = round(abs(chance("ask") - chance("bid")), 6) if "bid" in pointers else 0.0
    if width > BOOK_SPREAD_MAX:
        raise SourceFailedError(f"has a bid and an ask more than {BOOK_SPREAD_MAX:.2f} apart")
    return line._replace(chances=tuple(one / sum(shares) for one in shares[:2]), width=width)


def _american_chance(text: str, key: str) -> float:
    """Return the chance of odds like +150 (100 win 150) or -120 (120 win 100)."""
    if text.casefold() in {"even", "evens", "ev"}:
        return 0.5
    plain = text.replace("\N{MINUS SIGN}", "-")
    if not re.fullmatch(r"[+-]?[1-9][0-9]{2,6}(\.[0-9]+)?", plain):
        raise SourceFailedError(f"does not have American odds like +150 or -120 for `{key}`")
    number = float(plain)
    return (100 if number > 0 else -number) / (100 + abs(number))


class _Side(NamedTuple):
    """A line in one of its two directions."""

    place: int
    line: Line
    names: tuple[str, ...]


def pair(fixtures: Iterable[Fixture], lines: Iterable[Line], odds: OddsSource) -> list[Pairing]:
    """Give each match the only line with its two teams near its start, unless others fit it too."""
    renamed = {plain_name(own): plain_name(first) for own, first in odds.provider.names.items()}
    sides = []
    for place, line in enumerate(lines):
        names = tuple(renamed.get(plain_name(one), plain_name(one)) for one in line.names)
        swapped = line._replace(names=line.names[::-1], chances=line.chances[::-1])
        sides += [_Side(place, line, names), _Side(place, swapped, names[::-1])]
    matches = [
        (one, [plain_name(team.name) for team in one.teams]) for one in fixtures if one.teams
    ]
    # A name that both sources use means only that team: Dundee is then not Dundee United.
    shared = {name for _, teams in matches for name in teams} & {one.names[0] for one in sides}

    def fits(team: str, name: str) -> bool:
        return team == name or (not {team, name} & shared and are_similar(team, name))

    found = []
    for fixture, teams in matches:
        near = (one for one in sides if _is_near(fixture, one.line))
        partly = [one for one in near if any(map(fits, teams, one.names))]
        found.append((fixture, partly, [one for one in partly if all(map(fits, teams, one.names))]))
    uses = Counter(one.place for *_, fitting in found for one in fitting)
    return [_without_league(one[0], odds) or _pairing(*one, uses) for one in found]


def _without_league(fixture: Fixture, odds: OddsSource) -> Pairing | None:
    if not odds.leagues or fixture.league in odds.leagues:
        return None
    return Pairing(fixture, doubt=f"`leagues` lacks its league {fixture.league!r}")


def _pairing(
    fixture: Fixture, partly: list[_Side], fitting: list[_Side], uses: Counter[int]
) -> Pairing:
    if not fitting:
        hint = f"; if it is {partly[0].line.title}, add the other name to `names`" if partly else ""
        return Pairing(fixture, doubt=f"no odds have both teams within two hours{hint}")
    if len(fitting) > 1:  # Also one line that fits in both directions.
        return Pairing(fixture, doubt="several entries of the odds fit it")
    if uses[fitting[0].place] > 1:
        return Pairing(fixture, doubt="its odds also fit another match of the same teams")
    return Pairing(fixture, fitting[0].line, fitting[0].line.fault)


def _is_near(fixture: Fixture, line: Line) -> bool:
    is_in_league = line.league in {"", fixture.league}
    return is_in_league and abs(fixture.starts_ns - line.starts_ns) <= APART_MAX_NS
