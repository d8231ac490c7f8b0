"""An event or a market, as the lists of Polymarket's Gamma API see it."""

from collections.abc import Iterable, Mapping, Sequence
from functools import cached_property
from typing import Final, NamedTuple
from zlib import crc32

from quorumbook.client.record_types.life_records import TimesRecord
from quorumbook.client.record_types.records import EventRecord, MarketRecord
from quorumbook.cluster.services.web.api.adapters.polymarket.markets import OVER, SETTLED
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.exchange.catalogue import Kind
from quorumbook.cluster.services.web.exchange.venue.names import is_named
from quorumbook.cluster.services.web.transport.fairness.long_work import gather_in_parts
from quorumbook.cluster.services.web.views.about import About
from quorumbook.cluster.services.web.views.market_details import Details
from quorumbook.node.domain.terms import MarketState, ResolutionStage
from quorumbook.node.domain.units import PRICE_SCALE

ROWS_AT_ONCE: Final = 100
"""Filtered or ranked in one step of a request."""
_STAGES: Final[dict[int, str]] = {
    ResolutionStage.PROPOSED: "proposed",
    ResolutionStage.DISPUTED: "disputed",
}


class Tag(NamedTuple):
    """A category. Clients expect a number as its ID, so that is derived from the slug."""

    id: str
    label: str
    slug: str

    @classmethod
    def of(cls, category: str) -> Tag:
        """Return the tag of a category."""
        letters = "".join(one if one.isascii() and one.isalnum() else " " for one in category)
        slug = "-".join(letters.lower().split())
        number = str(crc32((slug or category).encode()) >> 1)
        return cls(number, category, slug or number)


class Row:
    """An event or a market, with what lists filter and sort by."""

    def __init__(self, services: Services, record: EventRecord | MarketRecord) -> None:
        """Use what the process knows without a query. Times need `load_times`."""
        self._services = services
        self.record: Final = record
        self.number: Final = record.number
        is_event = isinstance(record, EventRecord)
        self.kind: Final = Kind.EVENT if is_event else Kind.MARKET
        self.markets: Final = (
            services.markets.of_event.get(record.number, []) if is_event else [record.number]
        )
        self.details: list[Details] = []
        self.times: list[TimesRecord | None] = []
        self.day_lots: int | None = None
        """Known only if the list is sorted by it."""
        self.place: tuple[int, ...] = ()
        """What it was sorted by."""

    async def load_details(self) -> None:
        """Read times and proposed results. Raises ClientError."""
        self.details = await gather_in_parts(self._services.markets.details, list(self.markets))
        self.times = [one.times for one in self.details]

    @cached_property
    def about(self) -> About:
        """Return its texts."""
        return self._services.catalogue.about(self.kind, self.number, self.record.name)

    @cached_property
    def event(self) -> Row | None:
        """Return the event of a market."""
        if isinstance(self.record, EventRecord):
            return None
        found = self._services.markets.events.get(self.record.event)
        return None if found is None else Row(self._services, found)

    @cached_property
    def tags(self) -> list[Tag]:
        """Return its category, and that of a market's event."""
        names = [self.about.category, self.event.about.category if self.event else ""]
        return list({Tag.of(one).id: Tag.of(one) for one in names if one}.values())

    @property
    def names_of_tags(self) -> set[str]:
        """Return the IDs and slugs of its tags."""
        return {name for one in self.tags for name in (one.id, one.slug)}

    def has_tag_in(self, names: set[str]) -> bool:
        """Return whether it has one of these tags."""
        return bool(names) and not names.isdisjoint(self.names_of_tags)

    @cached_property
    def states(self) -> list[int]:
        """Return the newest states of its markets."""
        known = self._services.markets
        return [(known.tickers.get(one) or known.markets[one]).state for one in self.markets]

    @property
    def is_active(self) -> bool:
        """Return whether it has opened. As at Polymarket, it stays active when it closes."""
        return any(one != MarketState.CREATED for one in self.states)

    @property
    def is_closed(self) -> bool:
        """Return whether trading has ended permanently."""
        return bool(self.states) and all(one in OVER for one in self.states)

    @property
    def lots(self) -> int:
        """Return the volume."""
        known = self._services.markets
        return sum((known.tickers.get(one) or known.markets[one]).volume for one in self.markets)

    @property
    def liquidity(self) -> int:
        """Return the money in the best bids for YES and for NO, in millionths."""
        tickers = self._services.markets.tickers
        found = (tickers[one] for one in self.markets if one in tickers)
        return sum(one.bid * one.bid_lots + (PRICE_SCALE - one.ask) * one.ask_lots for one in found)

    @property
    def opens_at_ns(self) -> int:
        """Return the first scheduled opening; 0 for none."""
        return min(self._times("opens_at_ns"), default=0)

    @property
    def closes_at_ns(self) -> int:
        """Return the last close; 0 for none."""
        return max(self._times("closes_at_ns"), default=0)

    @property
    def starts_at_ns(self) -> int:
        """Return when the game starts; 0 for none."""
        known, about = self._services.markets.markets, self._services.catalogue.about
        planned = (about(Kind.MARKET, one, known[one].name).game_start_ns for one in self.markets)
        times = list(self._times("starts_at_ns")) or filter(None, planned)
        return min(times, default=0)

    @property
    def resolution_status(self) -> str:
        """Return how far the result of a market is."""
        if self.states[0] in SETTLED:
            return "resolved"
        resolution = self.details[0].resolution
        return _STAGES.get(resolution.stage, "") if resolution else ""

    def _times(self, name: str) -> Iterable[int]:
        return filter(None, (getattr(one, name) for one in self.times if one))


async def load_details(rows: Sequence[Row]) -> None:
    """Read the details of rows that have none yet. Raises ClientError."""
    wanted = [one for one in rows if not one.details]
    await gather_in_parts(Row.load_details, wanted)


async def load_times(services: Services, rows: Sequence[Row]) -> None:
    """Read only the times of rows, which takes fewer queries. Raises ClientError."""
    times = await services.markets.times([one for row in rows for one in row.markets])
    for row in rows:
        row.times = [times[one] for one in row.markets]


def held(services: Services, kind: Kind) -> Mapping[int, EventRecord | MarketRecord]:
    """Return the events or the markets that the process holds."""
    return services.markets.events if kind is Kind.EVENT else services.markets.markets


def find_row(services: Services, kind: Kind, name: str) -> Row | None:
    """Return the event or market with this ID or slug."""
    record = held(services, kind).get(services.catalogue.number(kind, name))
    if record is None or not is_named(services.catalogue, kind, record, name):
        return None
    return Row(services, record)


def tag_names(names: Iterable[str]) -> set[str]:
    """Return IDs and slugs of tags in the form that `Row.names_of_tags` has."""
    return {one.lower() for one in names}
