"""Reads outside odds, removes the bookmaker's margin, and pairs them with a table's matches.

Quotes around the odds of another match, or with its sides swapped, would give money away. So a
doubtful match gets no odds.

Similar names are often other teams, such as a club and its academy. The margin is removed by
scaling all chances alike, which leaves long shots slightly overpriced.
"""

import time
from collections import Counter
from collections.abc import Iterable, Sequence
from typing import NamedTuple
from urllib.parse import quote

from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.services.markets.resolvers.answer_notes import AnswerNotes
from quorumbook.cluster.services.markets.resolvers.json_fields import (
    text_at,
    text_if_any,
)
from quorumbook.cluster.services.markets.resolvers.reading import SourceFailedError
from quorumbook.cluster.services.markets.resolvers.sources import Sources
from quorumbook.cluster.services.markets.sports.addresses import urls_around
from quorumbook.cluster.services.markets.sports.fixture import AWAY, HOME, Fixture
from quorumbook.cluster.services.markets.sports.line_odds import (
    LineOdds,
    PolymarketLines,
    lines_in_entry,
)
from quorumbook.cluster.services.markets.sports.list_entries import (
    pages_of,
    time_at,
    wanted_entries,
    with_teams,
)
from quorumbook.cluster.services.markets.sports.odds_formats import BOOK_NOT_READ, read_chances
from quorumbook.cluster.services.markets.sports.odds_source import OddsSource
from quorumbook.cluster.services.markets.sports.pairing import APART_MAX_NS, plain_name
from quorumbook.cluster.services.markets.sports.polymarket_format import (
    FIRST_VERSION,
    KINDS_OF_TYPES,
    TYPE_POINTER,
    VERSION_POINTER,
    token_pointer,
)
from quorumbook.cluster.services.markets.sports.provider import ODDS
from quorumbook.cluster.services.markets.sports.similar_names import are_similar


class MatchOdds(NamedTuple):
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
    lines: tuple[LineOdds, ...] = ()

    def swapped(self) -> MatchOdds:
        """Return the same odds with the teams in the other order."""
        lines = tuple(line.swapped() for line in self.lines)
        return self._replace(names=self.names[::-1], chances=self.chances[::-1], lines=lines)

    @property
    def title(self) -> str:
        """The teams and the start, as the source gives them."""
        return f"{' v '.join(self.names)} at {at_text(self.starts_ns)}"


class Pairing(NamedTuple):
    """A match and its odds, whose teams are in the order of the match."""

    fixture: Fixture
    odds: MatchOdds | None = None
    doubt: str = ""
    """Why the match gets no quotes."""


async def fetch_odds(
    sources: Sources,
    odds: OddsSource,
    ahead_ns: int,
    notes: AnswerNotes | None = None,
    league: str = "",
) -> list[MatchOdds]:
    """Return all odds of a source, or of one of its leagues. Raises SourceFailedError."""
    url = odds.provider.list_url.replace("{league}", quote(odds.leagues.get(league, ""), safe=""))
    urls = urls_around(url, time.time_ns(), ahead_ns)
    try:
        pages = [one async for one in pages_of(sources, odds.provider, urls, notes)]
        return [one._replace(league=league) for one in read_odds(pages, odds)]
    except SourceFailedError as error:
        raise type(error)(f"{odds.provider.name} {error}") from error


def read_odds(pages: Sequence[object], odds: OddsSource) -> list[MatchOdds]:
    """Return the odds of some answers. Raises SourceFailedError if no entry can be read."""
    all_odds, failure, listed_apart = [], None, PolymarketLines(pages, odds)
    for page in pages:
        for entry in wanted_entries(page, odds.provider.list_pointer, odds.provider):
            try:
                if odds.is_polymarket and text_if_any(entry, TYPE_POINTER) in KINDS_OF_TYPES:
                    continue  # A spread names both teams too.
                found = _match_odds(entry, odds)
                lines = (
                    *lines_in_entry(entry, odds, found.names),
                    *listed_apart.of(entry, found.names),
                )
                all_odds.append(found._replace(lines=lines))
            except SourceFailedError as error:
                failure = error
    if failure and not all_odds:
        raise failure
    return _without_twins(list(dict.fromkeys(all_odds)))  # Pages can overlap.


def _without_twins(all_odds: list[MatchOdds]) -> list[MatchOdds]:
    """Keep one version of a match that is listed in two: the first, unless only the other has odds.

    Two entries of one version stay, so that the pairing refuses them.
    """
    versions: dict[tuple[frozenset[str], int], str] = {}
    for prices in sorted(
        all_odds, key=lambda prices: (not prices.chances, prices.version != FIRST_VERSION)
    ):
        versions.setdefault((frozenset(prices.names), prices.starts_ns), prices.version)
    return [
        prices
        for prices in all_odds
        if versions[frozenset(prices.names), prices.starts_ns] == prices.version
    ]


def _match_odds(entry: object, odds: OddsSource) -> MatchOdds:
    provider = odds.provider
    home, away = (text_at(entry, provider.pointers[side]) for side in (HOME, AWAY))
    prices = MatchOdds((home, away), time_at(entry, provider, "starts"))
    if odds.is_polymarket:
        prices = prices._replace(version=text_if_any(entry, VERSION_POINTER) or FIRST_VERSION)
    if odds.books_url:
        token = text_at(entry, token_pointer(provider.pointers["token"], prices.version))
        return prices._replace(token=token, fault=BOOK_NOT_READ)
    try:
        # An empty time of update counts as very old.
        updated_ns = "updated" in provider.pointers and (time_at(entry, provider, "updated") or 1)
        teams = {HOME: home, AWAY: away}
        pointers = {key: with_teams(pointer, teams) for key, pointer in provider.pointers.items()}
        chances, width = read_chances(entry, odds, pointers, ODDS)
        return prices._replace(chances=chances, width=width, updated_ns=int(updated_ns))
    except SourceFailedError as error:
        return prices._replace(fault=f"{provider.name} {error}")


class _Side(NamedTuple):
    """Odds in one of their two directions."""

    place: int
    prices: MatchOdds
    names: tuple[str, ...]


def pair(
    fixtures: Iterable[Fixture], all_odds: Iterable[MatchOdds], odds: OddsSource
) -> list[Pairing]:
    """Give each match the only odds with its teams near its start, unless they fit others too."""
    renamed = {plain_name(own): plain_name(first) for own, first in odds.provider.names.items()}
    sides = []
    for place, prices in enumerate(all_odds):
        names = tuple(renamed.get(plain_name(one), plain_name(one)) for one in prices.names)
        sides += [_Side(place, prices, names), _Side(place, prices.swapped(), names[::-1])]
    matches = [
        (one, [plain_name(team.name) for team in one.teams]) for one in fixtures if one.teams
    ]
    # A name that both sources use means only that team: Dundee is then not Dundee United.
    shared = {name for _, teams in matches for name in teams} & {one.names[0] for one in sides}

    def fits(team: str, name: str) -> bool:
        return team == name or (not {team, name} & shared and are_similar(team, name))

    found = []
    for fixture, teams in matches:
        near = (one for one in sides if _is_near(fixture, one.prices))
        partly = [one for one in near if any(map(fits, teams, one.names, strict=True))]
        found.append(
            (
                fixture,
                partly,
                [one for one in partly if all(map(fits, teams, one.names, strict=True))],
            )
        )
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
        hint = (
            f"; if it is {partly[0].prices.title}, add the other name to `names`" if partly else ""
        )
        return Pairing(fixture, doubt=f"no odds have both teams within two hours{hint}")
    if len(fitting) > 1:  # Also one entry that fits in both directions.
        return Pairing(fixture, doubt="several entries of the odds fit it")
    if uses[fitting[0].place] > 1:
        return Pairing(fixture, doubt="its odds also fit another match of the same teams")
    return Pairing(fixture, fitting[0].prices, fitting[0].prices.fault)


def _is_near(fixture: Fixture, prices: MatchOdds) -> bool:
    is_in_league = prices.league in {"", fixture.league}
    return is_in_league and abs(fixture.starts_ns - prices.starts_ns) <= APART_MAX_NS
