"""The table `[maker]` of a markets file."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any, Final, NamedTuple

from quorumbook.cluster.runtime.parsing.written_durations import duration_text, written_duration
from quorumbook.cluster.services.markets import cells
from quorumbook.cluster.services.markets.model import (
    HOUR_NS,
    EventPlan,
    MarketPlan,
    MarketsFileError,
)
from quorumbook.cluster.services.markets.secret_addresses import without_keys
from quorumbook.cluster.services.markets.source import JsonAddress, source_in_use
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

_STEPS_MAX: Final = 100
_MINUTE_NS: Final = 60 * NANOSECONDS_PER_SECOND


class MakerSettings(NamedTuple):
    """How the maker quotes."""

    steps: int = 10
    """On each side of a book."""
    withdraw_ns: int | None = None
    """How long before the close it leaves a market."""
    follow: bool | None = None
    """Whether it follows the sources of markets on a price. By default it does, except for a source
    with a key, and in markets that it has already traded by LMSR."""
    spread: int = 800
    """Between its best bid and ask around a fair value."""
    poll_ns: int = NANOSECONDS_PER_SECOND
    daily_loss: int = 0
    """In micro-USDC; 0 for no limit."""

    def follows(self, event: EventPlan, plan: MarketPlan) -> bool:
        """Return whether it quotes around a fair value in a market, and not by LMSR."""
        is_wanted = not _has_quota(plan) if self.follow is None else self.follow
        return is_wanted and _has_price(event, plan)

    def is_undecided(self, event: EventPlan, plan: MarketPlan) -> bool:
        """Return whether it could follow a source, but that might use up the resolvers' quota."""
        return self.follow is None and _has_price(event, plan) and _has_quota(plan)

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


def _has_price(event: EventPlan, plan: MarketPlan) -> bool:
    """Return whether a market has liquidity, and a source from which a fair value follows."""
    rule = plan.rule
    if rule is None or not plan.terms.liquidity or (event.exclusive and rule.range is None):
        return False
    source = source_in_use(rule.source)
    has_price = not isinstance(source, JsonAddress) or source.has_time_of_day
    return has_price and (rule.above is None or rule.above > 0 or rule.range is not None)


def _has_quota(plan: MarketPlan) -> bool:
    """Return whether a market's source takes a key, by which its provider counts requests."""
    source = plan.rule and source_in_use(plan.rule.source)
    if not isinstance(source, JsonAddress):
        return False
    return bool(source.headers) or without_keys(source.url) != source.url


def _life_ns(plan: MarketPlan) -> int:
    return plan.closes_ns - plan.opens_ns if plan.opens_ns and plan.closes_ns else 0


def _usual_withdraw_ns(plan: MarketPlan) -> int:
    return min(5 * _MINUTE_NS, _life_ns(plan) // 10) if _life_ns(plan) > 0 else _MINUTE_NS


def maker_settings(table: Mapping[str, object]) -> MakerSettings:
    """Return what the table says. Raises MarketsFileError."""
    found: dict[str, Any] = {}
    for key, value in table.items():
        if key not in _KEYS:
            raise MarketsFileError(f"[maker] has no key {key!r}, only {', '.join(_KEYS)}")
        name, read = _KEYS[key]
        try:
            found[name] = read(value)
        except ValueError as error:
            raise MarketsFileError(f"[maker], {key}: {error}") from error
    for key in sorted(table.keys() & {"poll", "spread"}) if found.get("follow") is False else ():
        raise MarketsFileError(f"[maker], {key}: it has no effect with follow = false")
    return MakerSettings(**found)


def _steps(value: object) -> int:
    if not isinstance(value, int) or isinstance(value, bool) or not 1 <= value <= _STEPS_MAX:
        raise ValueError(f"write a whole number from 1 to {_STEPS_MAX}")
    return value


def _poll(value: object) -> int:
    poll_ns = written_duration(str(value))
    if not 0 < poll_ns <= HOUR_NS or poll_ns % NANOSECONDS_PER_SECOND:
        raise ValueError("write whole seconds, from 1s to 1h")
    return poll_ns


def _daily_loss(value: object) -> int:
    if not (amount := cells.read_money(str(value), "")):
        raise ValueError("write an amount above 0, or leave the key out for no limit")
    return amount


_KEYS: Final[dict[str, tuple[str, Callable[[object], object]]]] = {
    "steps": ("steps", _steps),
    "withdraw": ("withdraw_ns", lambda one: written_duration(str(one), most_days=30)),
    "follow": ("follow", lambda one: cells.read_flag(str(one))),
    "spread": ("spread", lambda one: cells.read_price(str(one))),
    "poll": ("poll_ns", _poll),
    "daily_loss": ("daily_loss", _daily_loss),
}
