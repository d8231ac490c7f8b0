"""The events that are not archived, in the order in which lists show them."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from math import log
from operator import attrgetter, mul
from typing import Final, NamedTuple

from quorumbook.client.record_types.records import EventRecord
from quorumbook.client.search_words import Term, searchable, telling_terms
from quorumbook.cluster.runtime.catalogue.lines import LINES_SUFFIX
from quorumbook.cluster.runtime.catalogue.tables import Key
from quorumbook.cluster.services.web.exchange.catalogue import Catalogue, Kind
from quorumbook.cluster.services.web.exchange.venue.market_lists import SETTLED_STATES
from quorumbook.cluster.services.web.exchange.venue.markets import Markets
from quorumbook.cluster.services.web.exchange.venue.match_events import is_of_lines
from quorumbook.cluster.services.web.transport.fairness.long_work import map_in_parts, parts_of
from quorumbook.cluster.services.web.views.about import SeriesPeriod
from quorumbook.node.domain.terms import MarketState

EVENTS_SORTED_EACH_TIME: Final = 500
KEPT_SECONDS: Final = 5.0
"""How old the index of a larger exchange may be. Prices and states in an answer are never old."""
WHOLE_SECONDS: Final = 600.0
"""How often all rows are made, for changes that no ticker has reported."""
UNLISTED: Final = "Unlisted"
"""The category of events that a list has only if it asks for them."""
_BY_VOLUME: Final = attrgetter("volume", "number")
_TRADING: Final = frozenset(
    {MarketState.OPEN, MarketState.AUCTION, MarketState.UNCROSSING, MarketState.HALTED}
)
_PREFERRED: Final = {"open": 0, "new": 1, "closed": 2, "over": 2}
_Facts = list[str | int]
"""An event's name, and then the number, state and volume of each of its markets."""


class Row(NamedTuple):
    """What lists select and sort an event by."""

    number: int
    volume: int
    """In lots, without the trades of wallets that mostly trade with each other."""
    stage: str
    category: str
    period: SeriesPeriod | None
    starts_ns: int = 0
    """When a match begins; 0 for other events."""
    is_of_lines: bool = False
    """Lists show these markets in their match."""

    @property
    def is_match(self) -> bool:
        """Whether it has a start, and is no period of a series."""
        return bool(self.starts_ns) and self.period is None


class EventIndex:
    """Makes rows of what the process holds. Call `Services.fresh` first."""

    def __init__(self, markets: Markets, catalogue: Catalogue, clock: Callable[[], float]) -> None:
        """Start with none."""
        self._markets = markets
        self._catalogue = catalogue
        self._clock = clock
        self._made_at = self._all_made_at = float("-inf")
        self._by_number: dict[int, Row] = {}
        self._made_from: dict[int, _Facts] = {}
        self._outdated: set[int] = set()
        self._rows: list[Row] = []
        self._series: dict[str, list[Row]] = {}
        self._categories: dict[str, int] = {}
        self._matches: dict[str, int] = {}
        self._texts: dict[int, str] = {}
        self._lines: dict[str, int] = {}
        """The events of lines, by their name."""
        self._flagged_lots: Mapping[int, int] = {}
        catalogue.on_change = self._note_entry

    @property
    def version(self) -> int:
        """Return a number that changes with each new market or state; 0 in a large exchange.

        There, such changes are too frequent to compute all kept answers again.
        """
        return self._markets.changes if len(self._markets.events) <= EVENTS_SORTED_EACH_TIME else 0

    def rows(self) -> list[Row]:
        """Return all rows, the most traded first."""
        self._refresh()
        return self._rows

    def categories(self) -> dict[str, int]:
        """Return how many events each category has."""
        self._refresh()
        return self._categories

    def open_matches(self) -> dict[str, int]:
        """Return how many open matches each category has, if it has any."""
        self._refresh()
        return self._matches

    def series(self) -> dict[str, list[Row]]:
        """Return the periods of each series, the most traded first."""
        self._refresh()
        return self._series

    def current(self, periods: list[Row]) -> Row:
        """Return the open period that ends first, or else the next one, or else the last one."""

        def rank(row: Row) -> tuple[int, int]:
            assert row.period is not None
            place = _PREFERRED[self.stage(row.number)]
            return place, row.period.ends_at if place < _PREFERRED["over"] else -row.period.ends_at

        found = min(periods, key=rank)
        return found._replace(stage=self.stage(found.number))

    def stage(self, event: int) -> str:
        """Return `new`, `open`, `closed` while a result is missing, or `over`."""
        markets = self._markets
        if event not in markets.events:
            return "over"  # It was archived.
        states = set(map(self._state, markets.of_event.get(event, ())))
        if states & _TRADING:
            return "open"
        if MarketState.CLOSED in states:
            return "closed"
        return "over" if states and states <= SETTLED_STATES else "new"

    def _state(self, market: int) -> int:
        """Return a market's state. One that waits for its result to be final counts as closed."""
        state = self._markets.state(market)
        is_decided = state == MarketState.HALTED and market in self._markets.decided
        return MarketState.CLOSED if is_decided else state

    def volume(self, event: int) -> int:
        """Return the lots that the markets of an event have traded."""
        tickers, records = self._markets.tickers, self._markets.markets
        numbers = self._markets.of_event.get(event, ())
        return sum((tickers.get(one) or records[one]).volume for one in numbers)

    def row(self, event: EventRecord) -> Row:
        """Return the row of an event that the process holds, archived or not."""
        number = event.number
        about = self._catalogue.about(Kind.EVENT, number, event.name)
        starts_ns = 0
        if markets := self._markets.of_event.get(number, []):
            first = self._markets.markets[markets[0]]
            starts_ns = self._catalogue.about(Kind.MARKET, markets[0], first.name).game_start_ns
        flagged = sum(self._flagged_lots.get(market, 0) for market in markets)
        volume = max(0, self.volume(number) - flagged)  # The history may be ahead of the tickers.
        stage = self.stage(number)
        return Row(
            number, volume, stage, about.category, about.series, starts_ns, is_of_lines(event)
        )

    def discount(self, flagged_lots: Mapping[int, int]) -> None:
        """Leave so many lots of each market out of the order, in place of those before."""
        changed = {market for market, _ in flagged_lots.items() ^ self._flagged_lots.items()}
        records = filter(None, map(self._markets.markets.get, changed))
        self._outdated.update(record.event for record in records)
        self._flagged_lots = flagged_lots

    def text(self, number: int) -> str:
        """Return what a search looks in, case-folded. It is made at the first search."""
        catalogue, markets = self._catalogue, self._markets
        if number not in self._texts and (event := markets.events.get(number)):
            about = catalogue.about(Kind.EVENT, number, event.name)
            own = markets.of_event.get(number, ())
            names = (catalogue.title(markets.markets[one]) for one in own)
            titles = " ".join((about.title, *names))
            self._texts[number] = searchable(titles, f"{about.category} {about.description}")
        text, held = self._texts.get(number, ""), markets.events.get(number)
        lines = held and self._lines.get(held.name + LINES_SUFFIX)
        return f"{text} {self.text(lines)}" if lines else text

    async def with_words(self, events: Sequence[int], words: Iterable[str]) -> list[int]:
        """Return the events whose texts have all these case-folded words. Call `rows` first."""
        wanted = await map_in_parts(Term, list(set(words)), 50)
        if not wanted:
            return list(events)
        return [
            one
            async for some in parts_of(events, 100)
            for one in some
            if all(term.is_in(self.text(one)) for term in wanted)
        ]

    async def relevance(self, events: Sequence[int], words: Iterable[str]) -> dict[int, float]:
        """Return a score for each event that has some of these words. Call `rows` first.

        The whole part counts the words. The fraction is higher for rare words, and in titles.
        """
        terms = telling_terms(words)
        found: dict[tuple[int, ...], list[int]] = {}
        async for some in parts_of(events, 50):
            for one in some:
                weights = tuple(term.weight_in(self.text(one)) for term in terms)
                if any(weights):
                    found.setdefault(weights, []).append(one)
        having = [0] * len(terms)
        async for kinds in parts_of(list(found), 100):
            for weights in kinds:
                for place, weight in enumerate(weights):
                    having[place] += len(found[weights]) if weight else 0
        rarity = [log(1 + len(events) / max(1, count)) for count in having]
        scores: dict[int, float] = {}
        async for kinds in parts_of(list(found), 100):
            for weights in kinds:
                worth = sum(map(mul, weights, rarity, strict=True))
                scores |= dict.fromkeys(
                    found[weights], sum(map(bool, weights)) + worth / (1 + worth)
                )
        return scores

    def _note_entry(self, key: Key) -> None:
        kind, number = key
        if kind == Kind.EVENT.value:
            self._texts.pop(number, None)
            if number in self._by_number:
                self._outdated.add(number)
        elif market := self._markets.markets.get(number):
            self._texts.pop(market.event, None)
            if market.event in self._by_number:
                self._outdated.add(market.event)

    def _facts(self, event: int) -> _Facts:
        markets = self._markets
        facts: _Facts = [markets.events[event].name]
        for number in markets.of_event.get(event, ()):
            newest = markets.tickers.get(number) or markets.markets[number]
            facts += number, newest.state, newest.volume
        return facts

    def _refresh(self) -> None:
        """Make the rows of the events that have changed.

        A large exchange relies on tickers to report changes. A small one compares all events.
        """
        now, markets = self._clock(), self._markets
        is_large = len(self._rows) > EVENTS_SORTED_EACH_TIME
        if is_large and now - self._made_at < KEPT_SECONDS:
            return
        if now - self._all_made_at >= WHOLE_SECONDS:
            self._by_number, self._made_from, self._texts, self._all_made_at = {}, {}, {}, now
            markets.moved.clear()
        # Or a search through the archive would leave the text of each event that it has passed.
        for number in self._texts.keys() - markets.events.keys():
            del self._texts[number]
        current = markets.events.keys() - markets.lists.archived_events
        held = [one for one in markets.moved if one in markets.markets]
        outdated = self._outdated.union(
            current ^ self._by_number.keys(), (markets.markets[one].event for one in held)
        )
        if not is_large:
            outdated.update(one for one in current if self._facts(one) != self._made_from.get(one))
        markets.moved.difference_update(held)
        self._made_at, self._outdated = now, set()
        for number in outdated:
            self._texts.pop(number, None)
            self._made_from.pop(number, None)
            if number not in current:
                self._by_number.pop(number, None)
                continue
            self._by_number[number] = self.row(markets.events[number])
            if not is_large:
                self._made_from[number] = self._facts(number)
        if outdated or not current:
            self._sort()

    def _with_lines(self, row: Row) -> Row:
        """Return the row of a match with its lines' volume. It is not over while they wait."""
        number = self._lines.get(self._markets.events[row.number].name + LINES_SUFFIX)
        if number is None:
            return row
        lines = self._by_number[number]
        stage = lines.stage if row.stage == "over" and lines.stage != "new" else row.stage
        return row._replace(volume=row.volume + lines.volume, stage=stage)

    def _sort(self) -> None:
        events = self._markets.events
        of_lines = (row.number for row in self._by_number.values() if row.is_of_lines)
        self._lines = {events[number].name: number for number in of_lines}
        listed = (self._with_lines(row) for row in self._by_number.values() if not row.is_of_lines)
        self._rows = sorted(listed, key=_BY_VOLUME, reverse=True)
        self._series, self._categories, self._matches = {}, {}, {}
        for row in self._rows:
            if row.period:
                self._series.setdefault(row.period.name, []).append(row)
            if row.category not in {"", UNLISTED}:
                self._categories[row.category] = self._categories.get(row.category, 0) + 1
                if row.is_match and row.stage == "open":
                    self._matches[row.category] = self._matches.get(row.category, 0) + 1
