"""The table `[maker]` of a markets file."""

from collections.abc import Iterable, Iterator, Mapping
from typing import Final, NamedTuple

from quorumbook.cluster.markets.model import MarketPlan, MarketsFileError
from quorumbook.cluster.parsing.written_durations import duration_text, written_duration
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
        if self.withdraw_ns is None or self._leaves_no_time(plan):
            return closes_ns - _usual_withdraw_ns(plan)
        return closes_ns - self.withdraw_ns

    def notes(
        self, rows: Iterable[MarketPlan], periods: Iterable[MarketPlan], now_ns: int
    ) -> Iterator[str]:
        """Yield a note for each row or series that `withdraw` does not fit."""
        if self.withdraw_ns is None:
            return
        withdraw = f"`withdraw` of [maker] is {duration_text(self.withdraw_ns)}"
        coming = [one for one in rows if one.closes_ns > now_ns]
        for plan in (*coming, *periods):
            where = f"{plan.place.file}, line {plan.place.line}"
            if plan.terms.liquidity and self._leaves_no_time(plan):
                yield (
                    f"{where}: {withdraw}, and the market trades no longer than that; here the "
                    f"maker leaves {_usual_withdraw_ns(plan) / NANOSECONDS_PER_SECOND:g}s before "
                    "the close"
                )
        for plan in coming:
            if plan.terms.liquidity and self.leaves_at(plan, plan.closes_ns) <= now_ns:
                yield (
                    f"{plan.place.of('closes')}: {withdraw}, and the market closes sooner; the "
                    "maker does not quote in it"
                )

    def _leaves_no_time(self, plan: MarketPlan) -> bool:
        """Return whether `withdraw`, which is one for the whole file, is a market's whole life."""
        return 0 < _life_ns(plan) <= (self.withdraw_ns or 0)


def _life_ns(plan: MarketPlan) -> int:
    return plan.closes_ns - plan.opens_ns if plan.opens_ns and plan.closes_ns else 0


def _usual_withdraw_ns(plan: MarketPlan) -> int:
    return min(5 * _MINUTE_NS, _life_ns(plan) // 10) if _life_ns(plan) > 0 else _MINUTE_NS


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
        return MakerSettings(steps, written_duration(str(table["withdraw"]), most_days=30))
    except ValueError as error:
        raise MarketsFileError(f"[maker], withdraw: {error}") from error
