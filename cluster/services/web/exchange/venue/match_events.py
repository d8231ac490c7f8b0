"""Links the event of a match and the event of its lines."""

from typing import Final

from quorumbook.client.queries import Queries
from quorumbook.client.record_types.records import EventRecord
from quorumbook.cluster.runtime.catalogue.lines import LINES_SUFFIX
from quorumbook.cluster.runtime.catalogue.team_names import MATCH_EVENT
from quorumbook.cluster.runtime.parsing.titles import name_key

_KEPT: Final = 10_000


def is_of_lines(event: EventRecord) -> bool:
    """Return whether an event has the lines of a match."""
    return event.name.endswith(LINES_SUFFIX) and bool(MATCH_EVENT.fullmatch(event.name))


class MatchEvents:
    """Asks the nodes by the events' keys, because any creator can use the same name again."""

    def __init__(self, queries: Queries) -> None:
        """Know of no match yet."""
        self._queries = queries
        self._known: dict[tuple[int, str], tuple[int, int]] = {}
        """By an event's number and name: the other event, and the last event at that time."""

    async def other(self, event: EventRecord, last_event: int) -> int:
        """Return the other event of a match; 0 if there is none. Raises ClientError."""
        if not MATCH_EVENT.fullmatch(event.name):
            return 0
        key = event.number, event.name
        number, asked_at = self._known.get(key, (0, -1))
        if not number and asked_at != last_event:
            name = event.name.removesuffix(LINES_SUFFIX)
            name += LINES_SUFFIX * (name == event.name)
            found = await self._queries.event_by_key(name_key(name))
            number = found.number if found and found.name == name else 0
            if len(self._known) >= _KEPT:
                del self._known[next(iter(self._known))]
            self._known[key] = number, last_event
        return number
