"""Sorts events and markets for Polymarket's Gamma API."""

from bisect import bisect_left, bisect_right
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Final, NamedTuple

from quorumbook.cluster.services.web.api.adapters.polymarket.cursors import read_numbers
from quorumbook.cluster.services.web.api.adapters.polymarket.gamma_rows import (
    ROWS_AT_ONCE,
    Row,
    held,
    load_times,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.identifiers import split_names
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.exchange.catalogue import Kind
from quorumbook.cluster.services.web.exchange.venue.past import DAY_NS
from quorumbook.cluster.services.web.transport.fairness.long_work import parts_of
from quorumbook.cluster.services.web.transport.http.problems import invalid
from quorumbook.config import clocks

Place = tuple[int, ...]
"""The values that a row is sorted by, and then its ID."""
_NEVER: Final = 1 << 62
_KEYS: Final[dict[str, Callable[[Row], int]]] = {
    "id": lambda one: one.number,
    "volume": lambda one: one.lots,
    "liquidity": lambda one: one.liquidity,
    "volume24hr": lambda one: one.day_lots or 0,
    "startdate": lambda one: one.opens_at_ns,
    "enddate": lambda one: one.closes_at_ns or _NEVER,
}
"""Clients write these names in camel case or with underscores."""
_OTHER_NAMES: Final = {
    **dict.fromkeys(("createdat", "creationdate"), "id"),
    **dict.fromkeys(("volumenum", "volumeclob"), "volume"),
    **dict.fromkeys(("liquiditynum", "liquidityclob"), "liquidity"),
}


class Order(NamedTuple):
    """The fields that a list is sorted by. The ID decides between equal rows."""

    fields: tuple[str, ...]
    ascending: bool

    @classmethod
    def of(cls, text: str, *, ascending: bool) -> Order:
        """Read field names with commas. Raises Problem."""
        names = (one.replace("_", "").lower() for one in split_names([text]))
        fields = tuple(dict.fromkeys(_OTHER_NAMES.get(one, one) for one in names))
        if not set(fields) <= _KEYS.keys():
            known = "id, createdAt, volume, volume24hr, liquidity, startDate or endDate"
            raise invalid("order", f"lists are sorted by {known}")
        return cls(fields[: fields.index("id") + 1] if "id" in fields else fields, ascending)

    async def places(self, services: Services, kind: Kind, numbers: Iterable[int]) -> list[Place]:
        """Return the places of those that are held, ascending. Raises Problem, ClientError."""
        records = held(services, kind)
        if set(self.fields) <= {"id"}:
            return [(one,) * (len(self.fields) + 1) for one in sorted(numbers) if one in records]
        rows = [
            Row(services, records[one])
            async for some in parts_of(list(numbers), ROWS_AT_ONCE)
            for one in some
            if one in records
        ]
        if {"startdate", "enddate"} & set(self.fields):
            await load_times(services, rows)
        if "volume24hr" in self.fields:
            await _load_day_lots(services, rows)
        keys = [_KEYS[one] for one in self.fields]
        places = [
            (*(key(one) for key in keys), one.number)
            async for some in parts_of(rows, ROWS_AT_ONCE)
            for one in some
            if one.number in records  # After the waits.
        ]
        return sorted(places)

    def rows(
        self, services: Services, kind: Kind, places: Sequence[Place], cursor: str = ""
    ) -> Iterator[Row]:
        """Return the rows after a cursor in this order, made as they are needed. Raises Problem."""
        last = read_numbers(cursor, len(self.fields) + 1)
        if self.ascending:
            indexes = range(bisect_right(places, last), len(places))
        else:
            indexes = range(bisect_left(places, last) if last else len(places))[::-1]
        records, chosen = held(services, kind), map(places.__getitem__, indexes)
        return (
            self._placed(Row(services, records[one[-1]]), one)
            for one in chosen
            if one[-1] in records
        )

    def _placed(self, row: Row, place: Place) -> Row:
        row.place = place
        if "volume24hr" in self.fields:
            row.day_lots = place[self.fields.index("volume24hr")]
        return row


async def _load_day_lots(services: Services, rows: Sequence[Row]) -> None:
    since_ns, markets = clocks.time_ns() - DAY_NS, [one for row in rows for one in row.markets]
    await services.history_lag.require_markets(markets)
    lots = await services.past.ask_if_recorded(lambda past: past.volumes(markets, since_ns))
    if lots is None:
        raise invalid("order", "volume24hr needs a history, and this exchange has none")
    for row in rows:
        row.day_lots = sum(lots.get(one, 0) for one in row.markets)
