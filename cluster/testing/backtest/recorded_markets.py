"""Gives the engine's markets the recorded terms and states."""

from collections import deque
from typing import Final

from quorumbook.client.history.day_files import MarketTerms
from quorumbook.cluster.testing.backtest.recorded_session import RecordedSession
from quorumbook.node.domain import commands, terms
from quorumbook.node.domain.units import PRICE_SCALE
from quorumbook.node.engine.records.market import Market
from quorumbook.node.engine.venue import Venue

_FEES: Final = ("shape", "taker_bps", "maker_bps", "rebate_bps", "cap")
_GRID: Final = ("tick", "edge", "edge_tick", "min_lots", "min_value")
_GUARDS: Final = ("reference", "band")
_TIMES: Final = ("opens_at_ns", "closes_at_ns", "starts_at_ns")
_PAID: Final = frozenset({terms.RESOLVED, terms.VOIDED})


class Level:
    """The recorded traders' orders at one price."""

    __slots__ = ("lots", "orders", "recorded")

    def __init__(self) -> None:
        self.orders: deque[list[int]] = deque()
        """The client order ID and the lots of each, the oldest first."""
        self.lots = 0
        """Their sum. It is less than `recorded` if the bot has taken some."""
        self.recorded = 0


class RecordedMarket:
    """A recorded market, and the one that stands for it in the engine."""

    __slots__ = (
        "asks",
        "bids",
        "force",
        "is_guarded",
        "is_uncrossing",
        "market",
        "number",
        "terms",
    )

    def __init__(self, market: Market, recorded: MarketTerms) -> None:
        self.market: Final = market
        self.number: Final = market.number
        self.terms = recorded
        self.bids: Final[dict[int, Level]] = {}
        self.asks: Final[dict[int, Level]] = {}
        self.force = terms.GTC
        """The time in force of resting orders."""
        self.is_guarded = False
        """Whether it has rules that the session must lift."""
        self.is_uncrossing = False

    @property
    def value(self) -> int:
        """The middle between the best recorded prices; without one of them, the last price."""
        if self.bids and self.asks:
            return (max(self.bids) + min(self.asks)) // 2
        return self.market.last_price

    def proceeds(self, position: int) -> int:
        """Return what the others' orders pay for a position, before fees. The rest is worth 0.

        A negative position is YES that is owed, and costs the whole dollar if nobody offers it.
        """
        levels, left, total = self.bids if position > 0 else self.asks, abs(position), 0
        for price in sorted(levels, reverse=position > 0):
            lots = min(left, levels[price].lots)
            left, total = left - lots, total + lots * price
        return total if position > 0 else -total - left * PRICE_SCALE

    @property
    def is_as_recorded(self) -> bool:
        """Whether the engine's book has exactly the recorded sizes."""
        book = self.market.book
        sides = ((book.bids, self.bids), (book.asks, self.asks))
        orders = sum(len(level.orders) for _, levels in sides for level in levels.values())
        return self.market.order_count <= orders and all(
            (found := side.level(price)) is not None and found.lots == level.recorded
            for side, levels in sides
            for price, level in levels.items()
        )


class RecordedMarkets:
    """Lists each market when it first has a name, and forgets it when it is paid out."""

    def __init__(self, venue: Venue, session: RecordedSession, *, has_timers: bool) -> None:
        """Give the markets their closing and starting times only if the engine `has_timers`."""
        self._has_timers = has_timers
        self.by_recorded_number: Final[dict[int, RecordedMarket]] = {}
        self.by_number: Final[dict[int, RecordedMarket]] = {}
        self.count = 0
        self.incomplete = 0
        """How many markets had terms that the files do not know."""
        self._venue, self._session, self._frames = venue, session, session.frames
        self._events: dict[int, int] = {}
        self._paid_volume = 0

    @property
    def volume(self) -> int:
        """The lots that have traded in the engine."""
        return self._paid_volume + sum(known.market.volume for known in self.by_number.values())

    def follow(self, new: MarketTerms) -> None:
        """Apply a market's new terms."""
        known = self.by_recorded_number.get(new.market) or self._list(new)
        if known is None:
            return
        if known.market.is_alive and new.state not in {terms.CLOSED, *_PAID}:
            self._change_rules(known.number, known.terms, new)
        self._change_state(known.market, new)
        known.terms, known.is_uncrossing = new, new.state == terms.UNCROSSING
        known.is_guarded = bool(new.min_lots or new.min_value or new.band or new.delay_ns)
        known.force = terms.POST_ONLY if _pause_of(new) else terms.GTC
        if new.state in _PAID:
            self._paid_volume += known.market.volume
            del self.by_recorded_number[new.market], self.by_number[known.number]

    def _list(self, new: MarketTerms) -> RecordedMarket | None:
        if not new.name or new.state in {terms.CLOSED, *_PAID}:
            return None
        venue, execute = self._venue, self._session.execute
        event = venue.event(self._events.get(new.event, 0))
        if event is None or event.settled == len(event.markets) > 0:
            # The files may have only some outcomes of an event, whose results must then add up.
            self._frames.event_create(terms.INDEPENDENT, new.event_name or new.name)
            self._events[new.event] = execute()
        self._frames.market_create(self._events[new.event], new.tick or 1, 0, 0, new.name)
        if (market := venue.market(execute())) is None:
            return None
        known = RecordedMarket(market, MarketTerms(market=new.market, tick=new.tick))
        self.by_recorded_number[new.market] = self.by_number[market.number] = known
        self.count += 1
        self.incomplete += not new.is_complete
        return known

    def _change_rules(self, number: int, old: MarketTerms, new: MarketTerms) -> None:
        frames, execute = self._frames, self._session.execute

        def changed(names: tuple[str, ...]) -> list[int]:
            values = [getattr(new, name) for name in names]
            return values if values != [getattr(old, name) for name in names] else []

        if fees := changed(_FEES):
            frames.schedule_create(*fees)
            frames.schedule_assign(number, execute())
            execute()
        if grid := changed(_GRID):
            frames.grid_set(number, *grid)
            execute()
        if changed(_GUARDS):  # The circuit breaker stays off: its halts are recorded.
            frames.guards_set(number, new.reference, new.band, 0, 0, 0)
            execute()
        if new.delay_ns != old.delay_ns:
            frames.taker_delay_set(number, new.delay_ns)
            execute()
        if self._has_timers and (times := changed(_TIMES)):
            now_ns = max(self._session.stamp_ns, self._venue.stamp_ns)
            _, closes_ns, starts_ns = (at_ns if at_ns > now_ns else 0 for at_ns in times)
            frames.market_times(number, 0, closes_ns, starts_ns)  # It opens when it did.
            execute()
        if _pause_of(new) != _pause_of(old):
            frames.pause(terms.PAUSE_MARKET, number, _pause_of(new))
            execute()

    def _change_state(self, market: Market, new: MarketTerms) -> None:
        def send(kind: int, price: int = 0) -> None:
            self._frames.lifecycle(kind, market.number, price)
            self._session.execute()

        if new.state in {terms.OPEN, terms.UNCROSSING, terms.HALTED} and market.state not in {
            terms.OPEN,
            new.state,
        }:
            send(commands.MARKET_OPEN)
        if new.state in {terms.HALTED, terms.AUCTION} and market.state == terms.OPEN:
            send(commands.MARKET_HALT)
        if new.state == terms.AUCTION != market.state:
            self._frames.auction_call(market.number, 0)
            self._session.execute()
        if new.state in {terms.CLOSED, *_PAID} and market.is_alive:
            send(commands.MARKET_CLOSE)
        if new.state == terms.VOIDED and 2 * new.result == PRICE_SCALE:
            send(commands.MARKET_VOID)
        elif new.state in _PAID:
            send(commands.MARKET_RESOLVE, new.result)


def _pause_of(recorded: MarketTerms) -> int:
    return max(recorded.market_pause, recorded.event_pause)
