"""The numbers of markets and events that a program calls by their names."""

from collections import Counter
from typing import TYPE_CHECKING

from quorumbook.client.display import member_of
from quorumbook.client.errors import ArgumentError
from quorumbook.client.record_types.records import (
    EventRecord,
    MarketRecord,
    parse_events,
    parse_markets,
)
from quorumbook.node.domain.terms import MarketState
from quorumbook.node.protocol import messages

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable

    from quorumbook.client.streams.reader_interfaces import Asker


class NamedMarkets:
    """Finds markets and events by name. Each name is asked for once: no market changes its own."""

    def __init__(self, reader: Asker | None = None) -> None:
        """Ask through `reader`; without one, numbers alone are understood."""
        self._reader = reader
        self._markets: dict[str, int] = {}
        self._events: dict[str, int] = {}

    async def market(self, market: int | str, others: Iterable[object] = ()) -> int:
        """Return the number of a market. Raises ArgumentError unless exactly one has the name.

        The list of all markets is long. So it also answers for `others`, which the same call needs.
        """
        if isinstance(market, int):
            return market
        if market not in self._markets:
            current, named = await self._named("market", market, messages.MARKETS, parse_markets)
            self._note_markets(current, others)
            found = {
                one.number: f"{one.number} ({member_of(MarketState, one.state).name})"
                for one in named
            }
            self._markets[market] = _only("market", market, found)
        return self._markets[market]

    async def event(self, event: int | str) -> int:
        """Return the number of an event, as for markets."""
        if isinstance(event, int):
            return event
        if event not in self._events:
            _, named = await self._named("event", event, messages.EVENTS, parse_events)
            found = {one.number: str(one.number) for one in named}
            self._events[event] = _only("event", event, found)
        return self._events[event]

    def _note_markets(self, current: list[MarketRecord], others: Iterable[object]) -> None:
        wanted = {name for name in others if isinstance(name, str)} - self._markets.keys()
        counts = Counter(one.name for one in current if one.name in wanted)
        self._markets |= {one.name: one.number for one in current if counts[one.name] == 1}

    async def _named[Record: (EventRecord, MarketRecord)](
        self, kind: str, name: str, subject: int, parse: Callable[[bytes], list[Record]]
    ) -> tuple[list[Record], list[Record]]:
        """Return all records that are not archived, and the records with a name.

        The archive is only searched if no other record has it.
        """
        if self._reader is None:
            raise ArgumentError(kind, name, "a number")
        current = parse((await self._reader.ask_all(subject, 0, messages.NOT_ARCHIVED)).records)
        if not (named := [one for one in current if one.name == name]):
            every = parse((await self._reader.ask_all(subject, 0, 0)).records)
            named = [one for one in every if one.name == name]
        return current, named


def _only(kind: str, name: str, found: dict[int, str]) -> int:
    if not found:
        raise ArgumentError(kind, name, f"the number or the exact name of {kind}s that exist")
    if len(found) > 1:
        numbers = ", ".join(found.values())
        raise ArgumentError(
            kind, name, f"a number, as {len(found)} {kind}s have this name: {numbers}"
        )
    (number,) = found
    return number
