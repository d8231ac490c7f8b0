"""The key `lines` of a `[[matches]]` table, and which of its lines a match can have."""

import re
from collections.abc import Iterator
from decimal import Decimal
from typing import Final, NamedTuple

from quorumbook.cluster.runtime.catalogue.lines import Line, LineKind, line_with
from quorumbook.cluster.services.markets.sports.fixture import Fixture
from quorumbook.cluster.services.markets.sports.provider import Provider

MAPS: Final = (Line(LineKind.MAP, Decimal(1)), Line(LineKind.MAP, Decimal(2)))
"""A later map may never be played."""
_KINDS: Final = {"spread": LineKind.SPREAD, "total": LineKind.TOTAL, "maps": LineKind.MAP}
_FIXED_TOTAL: Final = re.compile(r"total ([0-9]{1,9}(?:\.[0-9]{1,9})?)")


class LineSettings(NamedTuple):
    """What the key says."""

    kinds: tuple[LineKind, ...] = ()
    total: Line | None = None
    """The total of every match. Without it, the odds choose one for each."""

    @property
    def fixed(self) -> tuple[Line, ...]:
        """The lines that need no odds."""
        return (*filter(None, [self.total]), *(MAPS if LineKind.MAP in self.kinds else ()))

    @property
    def from_odds(self) -> tuple[LineKind, ...]:
        """The kinds whose number the odds choose."""
        return tuple(kind for kind in self.kinds if all(line.kind != kind for line in self.fixed))

    @property
    def most(self) -> int:
        """How many lines a match can get."""
        return len(self.fixed) + len(self.from_odds)


def parse_lines(given: object, provider: Provider) -> LineSettings:
    """Return what the key says. Raises ValueError with the cause."""
    if not isinstance(given, list):
        raise ValueError('write a list, such as ["spread", "total", "maps"]')  # noqa: TRY004 - a file's mistake
    kinds, total = [], None
    for item in given:
        text = " ".join(str(item).casefold().split())
        if fixed := _FIXED_TOTAL.fullmatch(text):
            text, total = "total", line_with(LineKind.TOTAL, Decimal(fixed[1]))
            if total is None:
                raise ValueError(f"{item!r} needs a number below 10,000 that ends in .5")
        if text not in _KINDS:
            raise ValueError(f'{item!r} is not "spread", "total", "total 2.5" or "maps"')
        if _KINDS[text] in kinds:
            raise ValueError(f"a match has only one line of each kind, and {text} is named twice")
        kinds.append(_KINDS[text])
    for source in filter(None, (provider, provider.second)):
        for need in _needs(kinds, source):
            raise ValueError(f"{need} in the table that describes {source.name}")
    return LineSettings(tuple(kinds), total)


def _needs(kinds: list[LineKind], provider: Provider) -> Iterator[str]:
    if kinds and not provider.has_final_score:
        yield "lines are paid by the score, so give `home_score` and `away_score`"
    if LineKind.MAP in kinds and not provider.pointers.keys() >= {"best_of", "map_winner"}:
        yield "maps need the pointers `best_of` and `map_winner`"


def is_uncertain(line: Line, fixture: Fixture, provider: Provider) -> bool:
    """Return whether both sides can win. In a series of maps, its length rules out many lines."""
    if "best_of" not in provider.pointers:
        return True
    most, wins = fixture.best_of, fixture.best_of // 2 + 1
    if line.kind is LineKind.MAP:
        return most >= len(MAPS)
    if line.kind is LineKind.TOTAL:  # Of an even number of maps, all may have to be played.
        return most % 2 == 1 and wins < line.number < most
    return most > 1 and 1 < abs(line.number) < wins
