"""The ranges of a series. Each stands at the end of its market's name, as in `99000..99500`."""

import re
from collections.abc import Iterable
from decimal import Decimal
from typing import Final, NamedTuple

UNBOUNDED: Final = Decimal("Infinity")
_NUMBER: Final = r"(?:0(?=\.)|[1-9]\d*)(?:\.\d*[1-9])?"
RANGE_PATTERN: Final = rf"(?:{_NUMBER})?\.\.(?:{_NUMBER})?"
_NAME: Final = re.compile(rf"[a-z0-9-]+ \d{{4}}-\S+ ({RANGE_PATTERN})", re.ASCII)


class PriceRange(NamedTuple):
    """A price on a boundary belongs to the range above it. No price is rounded first."""

    low: Decimal
    high: Decimal

    @property
    def code(self) -> str:
        """What stands for it in a market's name."""
        return "..".join(f"{bound.normalize():f}" if bound.is_finite() else "" for bound in self)

    @property
    def title(self) -> str:
        """The title of its market."""
        low, high = (f"{bound.normalize():,f}" for bound in self)
        if not self.low.is_finite():
            return f"Below {high}"
        return f"{low} to {high}" if self.high.is_finite() else f"{low} or more"


def range_in(name: str) -> PriceRange | None:
    """Return the range that a market's name in the log ends with, if any."""
    if (found := _NAME.fullmatch(name)) is None or found[1] == "..":
        return None
    low, high = found[1].split("..")
    bounds = PriceRange(Decimal(low) if low else -UNBOUNDED, Decimal(high) if high else UNBOUNDED)
    return bounds if bounds.low < bounds.high else None


def have_one_winner(names: Iterable[str]) -> bool:
    """Return whether the markets with these names are ranges that have every price exactly once."""
    reached = -UNBOUNDED
    for prices in map(range_in, names):
        if prices is None or prices.low != reached:
            return False
        reached = prices.high
    return reached == UNBOUNDED
