"""Lists of markets and events, with or without the archived ones."""

from bisect import bisect_right
from collections.abc import Callable, Iterable, Iterator
from itertools import islice
from typing import Final

from quorumbook.node.domain import records
from quorumbook.node.engine.queries import record_bytes
from quorumbook.node.engine.records.pages import Record
from quorumbook.node.engine.venue import Venue
from quorumbook.node.gateway.interfaces import QueryResult
from quorumbook.node.protocol import messages

SUBJECTS: Final = frozenset(
    {messages.MARKETS, messages.EVENTS, messages.ARCHIVED_MARKETS, messages.ARCHIVED_EVENTS}
)


def find_markets(
    venue: Venue, subject: int, number: int, identifier: int, cursor: int, most_bytes: int
) -> QueryResult | None:
    """Return one page of markets or events; None if `number` names an unknown event."""
    state = venue.state
    look_up: Callable[[int], Record | None]
    if subject in {messages.MARKETS, messages.ARCHIVED_MARKETS}:
        look_up, size = venue.market, records.MARKET_SIZE
        last, current = state.treasury.markets, state.archive.current_markets
    else:
        look_up, size = venue.event, records.EVENT_SIZE
        last, current = state.treasury.events, state.archive.current_events
    most = most_bytes // size  # Rounds down: whole records.
    numbers: Iterable[int]
    if subject in {messages.ARCHIVED_MARKETS, messages.ARCHIVED_EVENTS}:
        numbers = _archived_below(min(cursor or last + 1, last + 1), current)
        most = min(most, identifier) if identifier > 0 else most
    elif subject == messages.MARKETS and number:
        event = venue.event(number)
        if event is None:
            return None
        of_event = [market.number for market in event.markets]
        if event.archived and identifier != messages.NOT_ARCHIVED:
            of_event = sorted(of_event + state.archive.markets_by_event.numbers(number))
        numbers = of_event[bisect_right(of_event, cursor) :]
    elif identifier == messages.NOT_ARCHIVED:
        first = bisect_right(current, cursor)
        numbers = current[first : first + most + 1]
    else:
        numbers = range(max(cursor, 0) + 1, last + 1)
    chosen = list(islice(numbers, most + 1))
    parts = [record_bytes(one) for one in map(look_up, chosen[:most]) if one is not None]
    return QueryResult(size, len(parts), b"".join(parts), chosen[-2] if len(chosen) > most else 0)


def _archived_below(end: int, current: list[int]) -> Iterator[int]:
    """Yield the numbers below `end` that are not in `current`, the largest first."""
    number = end - 1
    while number > 0:
        place = bisect_right(current, number) - 1
        if place < 0 or current[place] != number:
            yield number
            number -= 1
            continue
        # In a run of consecutive numbers, number less index is the same. Skip the whole run.
        run = bisect_right(range(place), number - place - 1, key=lambda at: current[at] - at)
        number = current[run] - 1
