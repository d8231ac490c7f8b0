"""The lines of a match: its spread, its total and the winners of its maps.

A line stands in its market's name in the log, as `s-1.5`, `o8.5` or `map1`, so it never moves.
"""

import re
from decimal import Decimal
from enum import StrEnum
from typing import Final, NamedTuple

_HALF: Final = r"(?:0|[1-9]\d{0,3})\.5"
"""Every line ends in .5, because an exchange cannot return the stakes after a tie."""
LINE_PATTERN: Final = rf"s[+-]{_HALF}|o{_HALF}|map[1-9]"
LINES_SUFFIX: Final = "/lines"
"""The event of a match's lines has the name of the match's event, and this."""


class LineKind(StrEnum):
    """What a line is about."""

    SPREAD = "spread"
    TOTAL = "total"
    MAP = "map"


_PREFIXES: Final = {LineKind.SPREAD: "s", LineKind.TOTAL: "o", LineKind.MAP: "map"}


class Line(NamedTuple):
    """YES is the home team, or Over."""

    kind: LineKind
    number: Decimal
    """What is added to the home team's score, the total to exceed, or the number of the map."""

    @property
    def code(self) -> str:
        """What stands for it in a market's name."""
        return _PREFIXES[self.kind] + format(self.number, "+f" if self.is_spread else "f")

    @property
    def is_spread(self) -> bool:
        """Whether one team gets a lead."""
        return self.kind is LineKind.SPREAD

    @property
    def slot(self) -> str:
        """A match has at most one line with each such name."""
        return self.code if self.kind is LineKind.MAP else self.kind.value

    def swapped(self) -> Line:
        """Return the same bet for a list that names the teams in the other order."""
        return self._replace(number=-self.number) if self.is_spread else self

    def sides(self, home: str, away: str) -> tuple[str, str]:
        """Return the names of YES and NO."""
        if self.kind is LineKind.TOTAL:
            return f"Over {self.number}", f"Under {self.number}"
        if self.kind is LineKind.MAP:
            return f"{home} (map {self.number})", f"{away} (map {self.number})"
        return f"{home} {self.number:+}", f"{away} {-self.number:+}"

    def title(self, home: str) -> str:
        """Return the title of its market. It names YES, for places that show no sides."""
        if self.kind is LineKind.TOTAL:
            return f"Total: over {self.number}"
        if self.kind is LineKind.MAP:
            return f"Map {self.number} winner: {home}"
        return f"Spread: {home} {self.number:+}"


def line_of(code: str) -> Line | None:
    """Return the line that an outcome in a market's name stands for, if it is one."""
    if not re.fullmatch(LINE_PATTERN, code, re.ASCII):
        return None
    kind = next(kind for kind, prefix in _PREFIXES.items() if code.startswith(prefix))
    return Line(kind, Decimal(code.removeprefix(_PREFIXES[kind])))


def line_with(kind: LineKind, number: Decimal) -> Line | None:
    """Return a line; None for a number that no market can have, such as a whole total."""
    return line_of(Line(kind, number.normalize()).code) if abs(number.adjusted()) < 9 else None
