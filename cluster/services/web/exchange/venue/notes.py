"""The notes on rules that the log has. They never change, so only new ones are read."""

from collections.abc import Sequence

from quorumbook.client.queries import Queries
from quorumbook.client.record_types.staff_records import NoteRecord


class Notes:
    """All notes, by event. People write them, so they are few."""

    def __init__(self, queries: Queries) -> None:
        """Start empty; `read` reads."""
        self._queries = queries
        self._by_event: dict[int, list[NoteRecord]] = {}
        self._last = 0

    async def read(self) -> None:
        """Add the new notes. Raises ClientError."""
        for note in await self._queries.notes(after=self._last, linearizable=False):
            self._by_event.setdefault(note.event, []).append(note)
            self._last = note.number

    def of_event(self, event: int) -> Sequence[NoteRecord]:
        """Return the notes of an event and its markets, the oldest first."""
        return self._by_event.get(event, ())
