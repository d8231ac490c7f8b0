"""The table `[maker]` of a markets file."""

from collections.abc import Mapping
from typing import Final, NamedTuple

from quorumbook.cluster.markets.model import MarketPlan, MarketsFileError
from quorumbook.cluster.parsing.written_times import written_duration
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

_STEPS_MAX: Final = 100
_MINUTE_NS: Final = 60 * NANOSECONDS_PER_SECOND


class MakerSettings(NamedTuple):
    """How the maker quotes."""

    steps: int = 10
    """On each side of a book."""
    withdraw_ns: int | None = None
    """How long before the close it leaves a market."""

    def leaves_at(self, plan: MarketPlan, closes_ns: int) -> int:
        """Return when the orders in a market expire; 0 for never."""
        if not closes_ns:
            return 0
        early = self.withdraw_ns
        if early is None:
            life = plan.closes_ns - plan.opens_ns if plan.opens_ns and plan.closes_ns else 0
            early = min(5 * _MINUTE_NS, life // 10) if life > 0 else _MINUTE_NS
        return closes_ns - early


def maker_settings(table: Mapping[str, object]) -> MakerSettings:
    """Return what the table says. Raises MarketsFileError."""
    for key in table.keys() - {"steps", "withdraw"}:
        raise MarketsFileError(f"[maker] has no key {key!r}, only steps and withdraw")
    steps = table.get("steps", MakerSettings().steps)
    if not isinstance(steps, int) or isinstance(steps, bool) or not 1 <= steps <= _STEPS_MAX:
        raise MarketsFileError(f"[maker], steps: write a whole number from 1 to {_STEPS_MAX}")
    if "withdraw" not in table:
        return MakerSettings(steps)
    try:
        return MakerSettings(steps, written_duration(str(table["withdraw"])))
    except ValueError as error:
        raise MarketsFileError(f"[maker], withdraw: {error}") from error
