"""The past of one stream, from disk and from memory, in slices, until it meets the present."""

import asyncio
from typing import TYPE_CHECKING

from quorumbook.node.domain.events import EVENT_STREAM_SEQUENCE
from quorumbook.node.gateway.budgets import QUERY_US, SEARCH_US
from quorumbook.node.gateway.feeds.archive_replay import ArchiveReplay
from quorumbook.node.gateway.feeds.initial_book import InitialDepth
from quorumbook.node.protocol import messages, refusals
from quorumbook.node.protocol.event_routes import select_events
from quorumbook.node.protocol.fields import field_i64

if TYPE_CHECKING:
    from quorumbook.node.gateway.client_connection import ClientConnection
    from quorumbook.node.gateway.feeds.initial_book import FeedHost
    from quorumbook.node.gateway.feeds.subscription import Subscription


class Replay:
    """Sends the events that a subscriber has missed, never faster than it reads.

    Then it switches to the live feed.
    """

    def __init__(
        self, feeds: FeedHost, connection: ClientConnection, wanted: Subscription, key: int
    ) -> None:
        """Prepare; nothing is sent before `start`."""
        self._feeds = feeds
        self._connection = connection
        self._wanted = wanted
        self._key = key
        self._cancelled = False
        self._announced = False
        self._is_single = wanted.stream != 0 or wanted.feed == messages.VENUE
        # A single stream may begin within an entry, at a sequence. All streams together begin after
        # an entry.
        from_index = wanted.from_log_index
        self._after = max(from_index - 1, 0) if self._is_single else from_index
        is_public = wanted.feed == messages.MARKET_DATA
        self._turns = feeds.replays if is_public else feeds.private_replays
        self._searching: asyncio.Task[None] | None = None
        self._has_searched = False

    def start(self) -> None:
        """Begin when it is its turn, or refuse if the past events are not stored any more."""
        in_memory = self._feeds.history.oldest_index
        held = self._oldest_index if self._wanted.from_log_index else in_memory
        if self._is_single and self._wanted.from_sequence and self._after + 1 < held:
            # The sequence may be in memory all the same: the first one found decides.
            self._after = in_memory - 1
        view, wanted = self._feeds.view, self._wanted
        newest = view.stream_sequence(wanted.feed, wanted.stream) or 0
        if self._is_single and wanted.from_sequence > newest:
            # Nothing was missed. After a failover, thousands of quiet streams resume at once.
            self._after = max(self._after, view.log_index)
        self._wait()

    @property
    def _oldest_index(self) -> int:
        """Return the first index whose events are stored, in memory or on disk."""
        history = self._feeds.history
        archived = history.archive.oldest_index if history.archive is not None else None
        return history.oldest_index if archived is None else min(archived, history.oldest_index)

    def cancel(self) -> None:
        """Send nothing more."""
        self._cancelled = True
        self._turns.remove(self._step)
        self._connection.on_writable.pop(self, None)
        if self._searching is not None:
            self._searching.cancel()
            self._searching = None  # Its error refers to this object: a cycle that would stay.

    def _too_old(self) -> None:
        self._cancelled = True
        refusal = (refusals.TOO_OLD, self._oldest_index)
        self._feeds.give_up(self._connection, self._wanted, self._key, *refusal)

    def _wait(self) -> None:
        self._turns.add(self._connection.client, self._step)

    def _step(self) -> None:
        if self._cancelled or self._connection.is_closed:
            return
        # Memory no longer has the next events, perhaps because the client read slowly.
        if self._after + 1 < self._feeds.history.oldest_index:
            self._look_far(is_found=True)
            return
        found, complete = self._slice()
        if found and not self._announced and not self._begin(found):
            return
        if found:
            self._connection.send(found)
        if complete:
            self._finish()
        elif self._connection.writable:
            self._wait()
        else:
            self._connection.on_writable[self] = self._wait

    def _look_far(self, *, is_found: bool) -> None:
        """Continue in the archive after `_after`, or first search there for the sequence."""
        archive = self._feeds.history.archive
        if archive is None or (self._has_searched and not is_found):
            self._too_old()
            return
        self._has_searched |= not is_found
        past = ArchiveReplay(self._feeds.history, archive, self._wanted)
        self._searching = self._feeds.loop.create_task(self._read_far(past, is_found=is_found))

    async def _read_far(self, past: ArchiveReplay, *, is_found: bool) -> None:
        begin = self._after if is_found else await past.begin()
        if begin is None:
            self._too_old()
            return
        self._after = begin
        async for after, found in past.events(begin):
            self._after = after
            if found and not self._announced and not self._begin(found):
                return
            if found:
                self._connection.send(found)
            await self._room()
            await self._pay_for_block()
        if self._after + 1 < self._feeds.history.oldest_index:
            self._too_old()
        else:
            self._wait()

    async def _pay_for_block(self) -> None:
        """Charge for a block of the archive, and return once the client is out of debt."""
        processor, client = self._feeds.processor, self._connection.client
        processor.charge(client, SEARCH_US)
        while wait := processor.wait(client):  # noqa: ASYNC110 - each sleep is as long as the debt.
            await asyncio.sleep(wait)

    async def _room(self) -> None:
        """Return once the client has read most of what it was sent."""
        if not self._connection.writable:
            room = asyncio.Event()
            self._connection.on_writable[self] = room.set
            await room.wait()

    def _slice(self) -> tuple[bytes, bool]:
        """Return the stream's events in the next entries, and whether these were the last ones."""
        parts: list[bytes] = []
        size = 0
        for index, events in self._feeds.history.since(self._after):
            parts.append(events)
            size += len(events)
            self._after = index
            if size >= self._feeds.replay_bytes:
                return self._select(parts), False
        return self._select(parts), True

    def _select(self, parts: list[bytes]) -> bytes:
        wanted, events = self._wanted, b"".join(parts)
        cost = QUERY_US + SEARCH_US * len(events) // self._feeds.replay_bytes
        self._feeds.processor.charge(self._connection.client, min(cost, QUERY_US + SEARCH_US))
        return select_events(events, wanted.feed, wanted.stream, wanted.from_sequence)

    def _begin(self, found: bytes) -> bool:
        """Announce the stream if `found` is the requested position; otherwise refuse."""
        first = field_i64(found, EVENT_STREAM_SEQUENCE)
        if self._is_single and self._wanted.from_sequence not in {0, first}:
            self._look_far(is_found=False)
            return False
        self._announce()
        return True

    def _announce(self) -> None:
        self._announced = True
        self._feeds.announce_replay(self._connection, self._wanted)

    def _finish(self) -> None:
        if not self._announced:
            wanted = self._wanted
            newest = self._feeds.view.stream_sequence(wanted.feed, wanted.stream) or 0
            if self._is_single and 0 < wanted.from_sequence <= newest:
                self._look_far(is_found=False)
                return
            self._announce()
        if self._wanted.options == messages.WITH_DEPTH:
            InitialDepth(self._feeds, self._connection, self._wanted).go_live()
            return
        self._feeds.go_live(self._connection, self._key)
