"""The keys `ranges`, `strikes` and `step` of a series, which places its markets around a price."""

from decimal import ROUND_HALF_UP, Decimal
from typing import Final, NamedTuple

from quorumbook.cluster.services.markets import cells
from quorumbook.cluster.services.markets.columns import Row

_MARKETS_MAX: Final = 30
_ROUND_STEPS: Final = (Decimal(1), Decimal(2), Decimal(5), Decimal(10))
_PERCENT_MAX: Final = 25


class Ladder(NamedTuple):
    """How many markets a period has, and how far apart they are."""

    count_of_markets: int
    has_ranges: bool
    """If not, each market is on a price above its strike."""
    step: Decimal
    is_percent: bool

    def bounds(self, price: Decimal) -> tuple[Decimal, ...]:
        """Return the strikes or boundaries around a price above 0, the lowest first."""
        step = _round_step(price * self.step / 100) if self.is_percent else self.step
        count = self.count_of_markets - self.has_ranges
        lowest = (price / step - Decimal(count - 1) / 2).to_integral_value(ROUND_HALF_UP)
        steps = range(max(1, int(lowest)), max(1, int(lowest)) + count)
        return tuple(Decimal(f"{(number * step).normalize():f}") for number in steps)


def _round_step(wanted: Decimal) -> Decimal:
    """Return the nearest of 1, 2 and 5 times a power of ten."""
    steps = (step.scaleb(wanted.adjusted()) for step in _ROUND_STEPS)
    return min(steps, key=lambda step: max(step / wanted, wanted / step))


def read_ladder(row: Row) -> Ladder | None:
    """Return what the keys say; None without them. Raises MarketsFileError."""
    error = row.place.error
    ranges, strikes = (row.read(key, _read_count, 0) for key in ("ranges", "strikes"))
    if ranges and strikes:
        raise error("strikes", "a series has either `ranges` or `strikes`")
    if not (ranges or strikes):
        if row.text("step"):
            raise error("step", "it needs `ranges` or `strikes`")
        return None
    if not row.text("step"):
        raise error("step", 'write how far apart the prices are, such as 500 or "0.5%"')
    is_percent = row.text("step").endswith("%")
    step = row.read(
        "step",
        lambda text: cells.read_number(text.removesuffix("%").strip(), row.customs.thousands),
        Decimal(0),
    )
    if step <= 0 or (is_percent and step > _PERCENT_MAX):
        raise error("step", f"write an amount above 0, or up to {_PERCENT_MAX}%")
    return Ladder(ranges or strikes, bool(ranges), step, is_percent)


def _read_count(text: str) -> int:
    if not text.isdecimal() or not 2 <= int(text) <= _MARKETS_MAX:
        raise ValueError(f"write the number of markets in a period, from 2 to {_MARKETS_MAX}")
    return int(text)
