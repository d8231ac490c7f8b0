"""Turns public events into the rows of a day's files, without I/O.

Order IDs are left out, because an order's owner could be recognised by them. So are parlays, each
of which is one user's bet.
"""

from collections.abc import Callable, Iterator, Mapping
from typing import Any, Final

from msgspec.structs import replace

from quorumbook.client.event_types import public_events as public
from quorumbook.client.event_types.events import Event, parse_event
from quorumbook.client.formats import events as formats
from quorumbook.client.history import day_files
from quorumbook.client.history.books import Levels
from quorumbook.client.history.day_files import MarketTerms, terms_text
from quorumbook.node.domain.events import DEPTH, FILL
from quorumbook.node.domain.terms import (
    ASK,
    BID,
    FIRST_PARLAY,
    RESOLVED,
    UNCROSSING,
    VOIDED,
    PauseScope,
)

Row = tuple[Any, ...]
"""It has the fields of `DayRow`. A plain tuple is made several times as fast."""
EventOf = Callable[[int], tuple[str, int]]
"""Returns the name and the kind of an event."""

_SIDES: Final = {BID: "bid", ASK: "ask"}
_SAME_NAMES: Final[dict[type[Any], tuple[str, ...]]] = {
    public.ScheduleChanged: ("shape", "taker_bps", "maker_bps", "rebate_bps", "cap"),
    public.GridChanged: ("tick", "edge", "edge_tick", "min_lots", "min_value"),
    public.GuardsChanged: ("reference", "band", "move", "window_ns", "pause_ns"),
    public.MarketTimesSet: ("opens_at_ns", "closes_at_ns", "starts_at_ns"),
    public.TakerDelaySet: ("delay_ns",),
}


class DayRows:
    """Follows the terms and the books of all markets through a day."""

    def __init__(
        self, terms: Mapping[int, MarketTerms], books: Mapping[int, Levels], event_of: EventOf
    ) -> None:
        """Begin with the markets as they stood at the day's start. `books` are changed in place."""
        self._terms = dict(terms)
        self.books = dict(books)
        self._event_of = event_of
        self._traded: dict[tuple[int, int, int], int] = {}
        """Lots by market, side and price, that have traded since the level was last published."""
        self._traded_index = 0

    def opening(self, day_ns: int) -> Iterator[Row]:
        """Yield the rows with which the day begins."""
        kind = day_files.OPENING_TERMS
        for market, terms in sorted(self._terms.items()):
            yield day_ns, 0, 0, market, kind, "", 0, 0, 0, 0, 0, terms_text(terms)
        kind = day_files.OPENING_DEPTH
        for market, levels in sorted(self.books.items()):
            for (side, price), lots in sorted(levels.items()):
                yield day_ns, 0, 0, market, kind, _SIDES[side], price, lots, 0, 0, 0, ""

    def closing(self) -> dict[int, MarketTerms]:
        """Return the markets with which the next day begins: those with no result, or orders."""
        return {
            market: terms
            for market, terms in self._terms.items()
            if terms.state not in {RESOLVED, VOIDED} or self.books.get(market)
        }

    def take(self, frames: bytes) -> list[Row]:
        """Return the rows for the next public events."""
        rows: list[Row] = []
        header, depth = formats.HEADER.unpack_from, formats.DEPTH.unpack_from
        books, traded, offset, size = self.books, self._traded, 0, len(frames)
        while offset < size:
            length, kind, index, ordinal, market, _, stamp_ns = header(frames, offset)
            if market >= FIRST_PARLAY:
                pass
            elif kind == DEPTH:
                price, side, lots = depth(frames, offset)
                if (levels := books.get(market)) is None:
                    levels = books[market] = {}
                change = lots - levels.pop((side, price), 0)
                if lots:
                    levels[side, price] = lots
                taken = traded.pop((market, side, price), 0) if index == self._traded_index else 0
                rows.append((
                    stamp_ns, index, ordinal, market, day_files.DEPTH,
                    _SIDES[side], price, lots, change, taken, 0, "",
                ))  # fmt: skip
            elif kind == FILL:
                fill_id, price, _, lots, side, _, _ = formats.FILL.unpack_from(frames, offset)
                self._note_trade(index, market, side, price, lots)
                rows.append((
                    stamp_ns, index, ordinal, market, day_files.TRADE,
                    _SIDES[side], price, lots, 0, 0, fill_id, "",
                ))  # fmt: skip
            elif text := self._change_terms(market, parse_event(frames, offset)):
                place = stamp_ns, index, ordinal, market
                rows.append((*place, day_files.TERMS, "", 0, 0, 0, 0, 0, text))
            offset += length
        return rows

    def _note_trade(self, index: int, market: int, taker_side: int, price: int, lots: int) -> None:
        if index != self._traded_index:
            self._traded.clear()
            self._traded_index = index
        # An auction trades at one price, whichever levels the orders were on.
        if market not in self._terms or self._terms[market].state != UNCROSSING:
            level = market, ASK if taker_side == BID else BID, price
            self._traded[level] = self._traded.get(level, 0) + lots

    def _change_terms(self, market: int, event: Event) -> str:
        """Apply an event, and return the market's new terms; "" if they are the same."""
        old = self._terms.get(market)
        if isinstance(event, public.MarketCreated):
            event_name, event_kind = self._event_of(event.event)
            new = MarketTerms(
                market=market,
                name=event.text,
                event=event.event,
                event_name=event_name,
                event_kind=event_kind,
                tick=event.tick,
                taker_bps=event.taker_fee_bps,
                maker_bps=event.maker_fee_bps,
            )
        elif old is None or (new := replace(old, **_changes(event))) == old:
            return ""
        self._terms[market] = new
        return terms_text(new)


def _changes(event: Event) -> dict[str, object]:
    """Return the fields of `MarketTerms` that an event sets."""
    match event:
        case public.MarketStateChanged():
            return {"state": event.state, "result": event.price}
        case public.OutcomeNamed():
            return {"name": event.text}
        case public.AuctionScheduled():
            return {"auction_at_ns": event.begins_at_ns}
        case public.MarketPauseSet():
            is_of_event = event.scope == PauseScope.EVENT
            return {"event_pause" if is_of_event else "market_pause": event.level}
        case public.MarketStopSet():
            return {"stop": event.reason}
        case _:
            return {name: getattr(event, name) for name in _SAME_NAMES.get(type(event), ())}


def split_at(frames: bytes, time_ns: int) -> tuple[bytes, bytes]:
    """Return the events before a time, and the others."""
    header, offset = formats.HEADER.unpack_from, 0
    while offset < len(frames):
        length, _, _, _, _, _, stamp_ns = header(frames, offset)
        if stamp_ns >= time_ns:
            break
        offset += length
    return frames[:offset], frames[offset:]
