"""Reads the odds of a match's lines. One that cannot be read is not offered, and harms no other."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from decimal import Decimal
from typing import Final, NamedTuple

from quorumbook.cluster.runtime.catalogue.lines import Line, LineKind, line_with
from quorumbook.cluster.services.markets.resolvers.json_fields import field_at, text_at, text_if_any
from quorumbook.cluster.services.markets.resolvers.reading import SourceFailedError
from quorumbook.cluster.services.markets.sports.fixture import AWAY, HOME
from quorumbook.cluster.services.markets.sports.list_entries import (
    time_at,
    wanted_entries,
    with_teams,
)
from quorumbook.cluster.services.markets.sports.odds_formats import BOOK_NOT_READ, read_chances
from quorumbook.cluster.services.markets.sports.odds_source import SIDE_KEYS, OddsSource
from quorumbook.cluster.services.markets.sports.polymarket_format import (
    FIRST_VERSION,
    GAME_POINTER,
    KINDS_OF_TYPES,
    LINE_PRICES,
    MAP_HANDICAP,
    TYPE_POINTER,
    VERSION_POINTER,
    token_pointer,
    types_of,
)

_NUMBER: Final = re.compile(r"o?([+-]?[0-9]{1,9}(?:\.[0-9]{1,9})?)", re.IGNORECASE)
"""ESPN writes a total as "o140.5"."""
_MAP_TITLE: Final = re.compile(r"(?:Map|Game) ([1-9]) Winner")
_HANDICAP: Final = re.compile(r"(?:Map|Game) Handicap: (.+) \(-([0-9.]+)\) vs\.? (.+) \(\+\2\)")


class LineOdds(NamedTuple):
    """The odds of one line, for the teams in the order of their match's odds."""

    line: Line
    chances: tuple[float, ...]
    """Of YES and NO."""
    width: float = 0.0
    updated_ns: int = 0
    token: str = ""
    """Names the order book of the source's first side."""
    is_reversed: bool = False
    """Whether that side is NO."""
    fault: str = ""

    def swapped(self) -> LineOdds:
        """Return the same odds for the teams in the other order."""
        if self.line.kind is LineKind.TOTAL:
            return self
        return self._replace(
            line=self.line.swapped(), chances=self.chances[::-1], is_reversed=not self.is_reversed
        )


def lines_in_entry(entry: object, odds: OddsSource, names: tuple[str, str]) -> Iterator[LineOdds]:
    """Yield the lines that stand in the entry of their match, as at a bookmaker."""
    teams = dict(zip((HOME, AWAY), names, strict=True))
    for kind, part in odds.parts.items():
        pointers = {key: with_teams(pointer, teams) for key, pointer in part.items()}
        with suppress(SourceFailedError):
            line = _line(kind, text_at(entry, pointers["line"]))
            found = LineOdds(line, *read_chances(entry, odds, pointers, SIDE_KEYS[kind]))
            if "updated" in pointers:  # An empty time counts as very old.
                updated_ns = time_at(entry, replace(odds.provider, pointers=pointers), "updated")
                found = found._replace(updated_ns=updated_ns or 1)
            yield found


def _line(kind: LineKind, text: str) -> Line:
    number = _NUMBER.fullmatch(text.replace("\N{MINUS SIGN}", "-"))
    if number is None or (line := line_with(kind, Decimal(number[1]))) is None:
        raise SourceFailedError(f"has the line {text!r}, which no market can have")
    return line


class PolymarketLines:
    """Polymarket lists each line as a market of its own, which names its match by a number."""

    def __init__(self, pages: Iterable[object], odds: OddsSource) -> None:
        """Find the lines in some answers."""
        self._games: dict[str, list[tuple[str, tuple[str, ...], LineOdds]]] = defaultdict(list)
        for page in pages if odds.is_polymarket else ():
            for name in types_of(odds.line_kinds):
                only = {**odds.provider.only, TYPE_POINTER: name}
                provider = replace(odds.provider, only=only)
                with suppress(SourceFailedError):
                    for entry in wanted_entries(page, provider.list_pointer, provider):
                        with suppress(SourceFailedError):
                            self._add(entry, KINDS_OF_TYPES[name], odds)

    def _add(self, entry: object, kind: LineKind, odds: OddsSource) -> None:
        sides = tuple(text_at(entry, f"/outcomes/{place}") for place in (0, 1))
        version = text_if_any(entry, VERSION_POINTER) or FIRST_VERSION
        line = _line(kind, _number_in(entry, kind, sides[0]))
        found = LineOdds(line, *read_chances(entry, odds, LINE_PRICES, ("yes", "no")))
        if odds.books_url:
            token = text_at(entry, token_pointer("/clobTokenIds/0", version))
            found = found._replace(token=token, fault=BOOK_NOT_READ)
        if game := text_at(entry, GAME_POINTER):
            self._games[game].append((version, sides, found))

    def of(self, entry: object, names: tuple[str, str]) -> Iterable[LineOdds]:
        """Return the lines of the match whose winner an entry is about."""
        found: dict[Line, LineOdds] = {}
        listed = self._games.get(text_if_any(entry, GAME_POINTER), ()) if self._games else ()
        for _, sides, odds in sorted(listed, key=lambda listed: listed[0] != FIRST_VERSION):
            if sides == (("Over", "Under") if odds.line.kind is LineKind.TOTAL else names):
                found.setdefault(odds.line, odds)
            elif sides[::-1] == names and odds.line.kind is not LineKind.TOTAL:
                found.setdefault(odds.line.swapped(), odds.swapped())
        return found.values()


def _number_in(entry: object, kind: LineKind, first_side: str) -> str:
    """Return the number of a line, for the market's first side. Raises SourceFailedError."""
    if kind is LineKind.MAP:
        title = _MAP_TITLE.fullmatch(text_at(entry, "/groupItemTitle"))
        return title[1] if title else ""
    number = text_at(entry, "/line")
    if kind is LineKind.TOTAL:
        return number
    # The field often has the wrong sign. The question names the team that must lead.
    number = f"-{number.lstrip('+-')}"
    if text_at(entry, TYPE_POINTER) == MAP_HANDICAP:
        # The first outcome must lead. The question may have short names, but no other order.
        asked = _HANDICAP.fullmatch(text_at(entry, "/question"))
        is_in_order = asked and asked[1] != text_at(entry, "/outcomes/1") and asked[3] != first_side
        return number if asked and is_in_order and f"-{asked[2]}" == number else ""
    return number if field_at(entry, "/question") == f"Spread: {first_side} ({number})" else ""


def fits_winner(odds: LineOdds, winner: tuple[float, ...], margin: float) -> bool:
    """Return whether a spread agrees with the chances of the winner, to within a margin.

    No team can cover a handicap more often than it wins. Odds that say otherwise have a wrong sign
    or are old, and quotes around both would pay whoever buys the two. At -0.5, they are one bet.
    """
    if not odds.line.is_spread:
        return True
    side = 0 if odds.line.number < 0 else 1
    excess = odds.chances[side] - winner[side]
    return (abs(excess) if abs(odds.line.number) < 1 else excess) <= margin


def nearest_to_even(offered: Iterable[LineOdds]) -> Mapping[LineKind, Line]:
    """Return the most open line of each kind."""
    ranked = sorted(offered, key=lambda odds: abs(odds.chances[0] - 0.5), reverse=True)
    return {odds.line.kind: odds.line for odds in ranked}
