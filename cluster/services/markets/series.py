"""A series: a template that gives an event for each period.

The names in the log say all that resolving needs: `btc 2027-01-01T14:00:00Z/1h >100000`. So
markets that exist still resolve as they were sold after the template's period or threshold changed.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta, tzinfo
from decimal import Decimal
from itertools import pairwise
from typing import Final

from quorumbook.cluster.runtime.catalogue.price_ranges import UNBOUNDED, PriceRange, range_in
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.runtime.parsing.written_durations import duration_text, written_duration
from quorumbook.cluster.runtime.parsing.written_times import moment_of, nanoseconds_of
from quorumbook.cluster.services.markets.ladders import Ladder
from quorumbook.cluster.services.markets.model import (
    HOUR_NS,
    EventPlan,
    MarketPlan,
    Period,
    Place,
    Rule,
    Terms,
    Texts,
)
from quorumbook.cluster.services.markets.safeguards import TIE_WORDS
from quorumbook.node.domain.units import PRICE_SCALE

_DAY_NS: Final = 24 * HOUR_NS
_MONDAY: Final = datetime(1970, 1, 5, tzinfo=UTC)
_EVENT_NAME: Final = re.compile(r"(\S+) (\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ)/([1-9]\d{0,8}[smhd])")
_MARKET_END: Final = re.compile(r" up| >(0|-?(?:0(?=\.)|[1-9]\d*)(?:\.\d+)?)|")
_PLACEHOLDER: Final = re.compile(r"\{(start|end|above)(?::([^{}]*))?\}")


def is_period(name: str) -> bool:
    """Return whether the name of an event is one that a series gives."""
    return _EVENT_NAME.fullmatch(name) is not None


@dataclass(frozen=True, slots=True)
class Series:
    """A template. Its texts may contain {start}, {end} and {above}."""

    name: str
    title: str
    period_ns: int
    up_or_down: bool = False
    above: tuple[Decimal, ...] = ()
    """The thresholds; each has its market."""
    tie_price: int | None = None
    source: Mapping[str, object] | None = None
    terms: Terms = field(default_factory=Terms)
    texts: Texts = field(default_factory=Texts)
    lead_ns: int = 0
    """How long before its period a market opens."""
    ahead_ns: int = 0
    """How long before it opens a market is created."""
    first_ns: int = 0
    """When the first period starts."""
    last_ns: int = 0
    """No period starts later."""
    zone: tzinfo = UTC
    place: Place = field(default_factory=Place, compare=False)
    ladder: Ladder | None = None
    """With it, `above` or `ranges` are only an example until `around` has placed them."""
    ranges: tuple[PriceRange, ...] = ()

    def around(self, price: Decimal) -> Series:
        """Return the series with its ladder placed around a price."""
        assert self.ladder is not None
        bounds = self.ladder.bounds(price)
        if not self.ladder.has_ranges:
            return replace(self, above=bounds)
        pairs = pairwise((-UNBOUNDED, *bounds, UNBOUNDED))
        return replace(self, ranges=tuple(PriceRange(*pair) for pair in pairs))

    def starts(self, from_ns: int, until_ns: int) -> Iterator[int]:
        """Yield the starts of the periods that end after `from_ns` and start by `until_ns`."""
        count = max(0, (from_ns - self._origin()) // self.period_ns - 1)
        while (start := self._start(count)) <= until_ns:
            if self.last_ns and start > self.last_ns:
                return
            if self.end(start) > from_ns:
                yield start
            count += 1

    def end(self, start_ns: int) -> int:
        """Return when the period ends that starts then."""
        # If the clocks skip its hour, a period starts late. It still ends when the next begins.
        # Earlier releases have sold it with an end that is late, too.
        count = (start_ns - self._origin() + self.period_ns // 2) // self.period_ns
        if self._start(count) == start_ns:
            return self._start(count + 1)
        return self._later(start_ns, self.period_ns)  # A period of an earlier template.

    def event(self, start_ns: int) -> EventPlan:
        """Return the event of the period that starts then."""
        name = f"{self.name} {at_text(start_ns)}/{duration_text(self.period_ns)}"
        period = Period(self.name, start_ns, self.end(start_ns), self.ladder is not None)
        if self.ranges:
            markets = tuple(self._range(name, period, prices) for prices in self.ranges)
        else:
            markets = tuple(self._market(name, period, one) for one in self.above or [None])
        if len(markets) == 1 and not self.ranges:
            return EventPlan(name, markets[0].title, False, markets, markets[0].texts, period)  # noqa: FBT003
        texts = replace(self.texts, **self._filled(period, None, ("description", "rules")))
        title = self._fill(self.title, period, None)
        return EventPlan(name, title, bool(self.ranges), markets, texts, period)

    def event_with(self, start_ns: int, names: Iterable[str]) -> EventPlan:
        """Return the event of a period with the strikes or ranges in these names of markets."""
        event, names = self.event(start_ns).name, list(names)
        ends = (_MARKET_END.fullmatch(name.removeprefix(event)) for name in names)
        above = tuple(Decimal(end[1]) for end in ends if end and end[1])
        ranges = tuple(filter(None, map(range_in, names)))
        return replace(self, above=above, ranges=ranges).event(start_ns)

    def event_named(self, name: str, market: str | None = None) -> EventPlan | None:
        """Return the event with a name in the log, if it is of this series.

        With the name of one of its markets, the event has that market, also if the template no
        longer has.
        """
        found = _EVENT_NAME.fullmatch(name)
        if found is None or found[1] != self.name:
            return None
        try:
            start_ns = nanoseconds_of(datetime.fromisoformat(found[2]))
        except ValueError:
            return None
        then = replace(self, period_ns=written_duration(found[3]))
        event = then.event(start_ns)
        if market is None or any(one.name == market for one in event.markets):
            return event
        if (prices := range_in(market)) and market == f"{name} {prices.code}":
            return replace(then, ranges=(prices,)).event(start_ns)
        end = _MARKET_END.fullmatch(market.removeprefix(name)) if market.startswith(name) else None
        if end is None:
            return None
        above = (Decimal(end[1]),) if end[1] else ()
        return replace(then, up_or_down=end[0] == " up", above=above, ranges=()).event(start_ns)

    def _origin(self) -> int:
        zone = UTC if self.period_ns % _DAY_NS else self.zone
        return self.first_ns or nanoseconds_of(_MONDAY.replace(tzinfo=zone))

    def _start(self, count: int) -> int:
        return self._later(self._origin(), count * self.period_ns) if count else self._origin()

    def _later(self, time_ns: int, span_ns: int) -> int:
        """Add to a time. Periods of whole days keep their hour when the clocks change."""
        if self.period_ns % _DAY_NS:
            return time_ns + span_ns
        return nanoseconds_of(moment_of(time_ns, self.zone) + timedelta(span_ns // _DAY_NS))

    def _market(self, event: str, period: Period, above: Decimal | None) -> MarketPlan:
        compares = self.up_or_down or above is not None
        tie = self.tie_price
        if tie is None:
            tie = PRICE_SCALE if self.up_or_down else 0
        texts = replace(self.texts, **self._filled(period, above, ("description", "rules")))
        if compares and not texts.rules:
            texts = replace(texts, rules=self._usual_rules(period, above, tie))
        title = self._fill(self.title, period, above)
        if len(self.above) > 1 and "{above" not in self.title:
            title = f"Above {above:,f}"
        end = " up" if self.up_or_down else "" if above is None else f" >{above:f}"
        rule = None
        if self.source is not None and compares:
            is_tie_given = self.tie_price is not None
            rule = Rule(self.source, above, tie, period.start_ns, period.end_ns, is_tie_given)
            rule = replace(rule, earlier_end_ns=self._later(period.start_ns, self.period_ns))
        return MarketPlan(
            event + end,
            title,
            self.terms,
            opens_ns=period.start_ns - self.lead_ns,
            closes_ns=period.end_ns,
            texts=texts,
            rule=rule,
            place=self.place,
            lacks_line=bool(self.texts.rules),
        )

    def _range(self, event: str, period: Period, prices: PriceRange) -> MarketPlan:
        texts = replace(self.texts, **self._filled(period, None, ("description", "rules")))
        if not texts.rules:
            source, end = self.texts.source or "the source", self._fill("{end}", period, None)
            rules = f"The value of {source} at {end} decides. If it is late, so is the result."
            texts = replace(texts, rules=rules)
        rule = None
        if self.source is not None:
            times = period.start_ns, period.end_ns
            rule = Rule(self.source, prices.low, PRICE_SCALE, *times, below=prices.high)
        return MarketPlan(
            f"{event} {prices.code}",
            prices.title,
            self.terms,
            opens_ns=period.start_ns - self.lead_ns,
            closes_ns=period.end_ns,
            texts=texts,
            rule=rule,
            place=self.place,
        )

    def _usual_rules(self, period: Period, above: Decimal | None, tie: int) -> str:
        start, end = (self._fill(one, period, above) for one in ("{start}", "{end}"))
        mark = f"its value at {start}" if above is None else f"{above:,f}"
        return (
            f"YES wins if the value of {self.texts.source or 'the source'} at "
            f"{end} is above {mark}, and NO wins if it is below. If they are "
            f"equal, {TIE_WORDS[tie]}. If the source fails, the result is delayed."
        )

    def _filled(
        self, period: Period, above: Decimal | None, names: tuple[str, ...]
    ) -> dict[str, str]:
        return {name: self._fill(getattr(self.texts, name), period, above) for name in names}

    def _fill(self, text: str, period: Period, above: Decimal | None) -> str:
        usual = "%Y-%m-%d %H:%M:%S %Z" if self.period_ns % (HOUR_NS // 60) else "%Y-%m-%d %H:%M %Z"

        def value(found: re.Match[str]) -> str:
            if found[1] == "above":
                return "___" if above is None else format(above, found[2] or ",f")
            time_ns = period.start_ns if found[1] == "start" else period.end_ns
            return moment_of(time_ns, self.zone).strftime(found[2] or usual)

        return _PLACEHOLDER.sub(value, text)
