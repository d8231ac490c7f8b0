"""The past of one stream from before memory begins: from the archive on disk, block by block."""

from typing import TYPE_CHECKING, Final

from quorumbook.node.domain.events import EVENT_STREAM_SEQUENCE
from quorumbook.node.protocol.event_routes import behind_position, select_events
from quorumbook.node.protocol.fields import field_i64

if TYPE_CHECKING:
    from collections.abc import AsyncIterator

    from quorumbook.node.gateway.feeds.subscription import Subscription
    from quorumbook.node.gateway.interfaces import EventArchive, EventHistory

_LAST_ORDINAL: Final = 0x7FFFFFFF


class ArchiveReplay:
    """Reads a subscriber's past events from the archive.

    All slow work happens in the archive's thread.
    """

    def __init__(self, history: EventHistory, archive: EventArchive, wanted: Subscription) -> None:
        """Search for the position that `wanted` names."""
        self._history = history
        self._archive = archive
        self._wanted = wanted

    async def begin(self) -> int | None:
        """Return the log index before the requested sequence, or None if it is not stored.

        The search goes backwards from memory, because most clients were connected recently.
        """
        before = self._history.oldest_index - 1
        while (found := await self._archive.find(before, self._is_early)) is not None:
            before, is_early = found
            if is_early:
                return before
        return None

    def _is_early(self, events: bytes) -> bool:
        """Return whether the stream has an event here that is not after the requested one."""
        own = select_events(events, self._wanted.feed, self._wanted.stream, 0)
        return bool(own) and field_i64(own, EVENT_STREAM_SEQUENCE) <= self._wanted.from_sequence

    async def events(self, after: int) -> AsyncIterator[tuple[int, bytes]]:
        """Yield the stream's events after index `after`, with the last index of each part.

        It ends when memory has the next events, or when the archive has no more; the last index
        tells which.
        """
        while after + 1 < self._history.oldest_index:
            found = await self._archive.read(after, self._choose)
            if found is None:
                return
            after, events = found
            yield after, events

    def _choose(self, events: bytes, after: int) -> bytes:
        wanted = self._wanted
        fresh = behind_position(events, after, _LAST_ORDINAL)
        return select_events(fresh, wanted.feed, wanted.stream, wanted.from_sequence)
