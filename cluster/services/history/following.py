"""Takes the events of one connection, and writes those that are complete."""

import asyncio
from collections.abc import Iterator
from concurrent.futures import Future
from contextlib import contextmanager, suppress
from struct import Struct
from typing import Final

from quorumbook.client.history.database import Claim, DatabaseUnavailableError
from quorumbook.client.streams.reader import Reader
from quorumbook.client.transport.connection import Connection
from quorumbook.cluster.services.history.event_stream import EventStream
from quorumbook.cluster.services.history.progress import Progress
from quorumbook.cluster.services.history.writer import HistoryWriter
from quorumbook.config import clocks
from quorumbook.node.domain.events import CONVERTED, OUTCOMES_MERGED
from quorumbook.node.protocol.event_routes import behind_position, last_frame_offset
from quorumbook.node.protocol.messages import EXECUTIONS, MARKET_DATA, STATUS, VENUE

WRITE_BYTES: Final = 8 << 20
"""Of each feed, in one transaction."""
PAUSE_SECONDS: Final = 0.05
"""Between two transactions, so that each has many events when there are many."""
BUSY_PAUSE_SECONDS: Final = 0.15
BUSY_EVENTS: Final = 400
"""From so many a second, the pause is longer: a busy account's rows are then written less often."""
CONFIRM_SECONDS: Final = 2.0
"""Without news, so often the node is asked, and the database is told that nothing has happened."""
_HEAD: Final = Struct("<ihxxq")
_WHOLE_ENTRY: Final = 0x7FFFFFFF


class Following:
    """Writes private events, and those of the exchange itself, in whole log entries.

    A node sends the events of an entry before it answers a query about the state after it: so a
    query tells which entries are whole, and so does a heartbeat, but later. Market data can come
    later, and is written as it comes.
    """

    def __init__(
        self, reader: Reader, writer: HistoryWriter, progress: Progress, claim: Claim
    ) -> None:
        """Begin where the writer is."""
        self._reader = reader
        self._writer = writer
        self._progress = progress
        self._claim = claim
        self._confirmed_at = -CONFIRM_SECONDS
        self._last_turn = 0.0
        self._news = asyncio.Event()
        self._streams: dict[int, EventStream] = {}
        self._held = {VENUE: b"", EXECUTIONS: b""}
        self._whole = {feed: one.complete_index for feed, one in writer.positions.items()}
        """Up to here all events of a feed have come."""
        self._writing: asyncio.Task[None] | None = None
        """Ends with the transaction that has begun last."""

    async def run(self, connection: Connection) -> None:
        """Follow until something fails, or until `connection` has ended.

        The next node may have another log, so nothing that it sends is written.
        """
        try:
            answer = await self._reader.ask(STATUS, linearizable=False)
            self._progress.advance(answer.log_index, min(self._whole.values()))
            # What private events refer to comes first: accounts and markets.
            for feed in (VENUE, MARKET_DATA):
                await self._begin(feed)
            while connection.is_open:
                if EXECUTIONS not in self._streams and self._is_nearly_drained():
                    await self._begin(EXECUTIONS)
                    self._progress.has_gap = False
                await self._turn(connection)
        except Exception:
            # The next attempt must begin where the database stays.
            with suppress(Exception):
                await self._await_writing()
            raise
        else:
            await self._await_writing()
        finally:
            if self._writing is not None:
                self._writing.cancel()
            for stream in self._streams.values():
                stream.close()

    async def _begin(self, feed: int) -> None:
        position = self._writer.positions[feed]
        stream = EventStream(self._reader, feed, position, self._news.set)
        with self._answer_awaited():
            self._streams[feed] = await self._reader.follow(stream)

    def _is_nearly_drained(self) -> bool:
        """Return whether the past has come, and the next transaction will have all that waits.

        While others trade, something always waits.
        """
        return all(one.is_nearly_drained(WRITE_BYTES) for one in self._streams.values())

    @contextmanager
    def _answer_awaited(self) -> Iterator[None]:
        """Read on whatever waits: the answer comes behind it."""
        for stream in self._streams.values():
            stream.is_answer_awaited = True
        try:
            yield
        finally:
            for stream in self._streams.values():
                stream.is_answer_awaited = False

    async def _turn(self, connection: Connection) -> None:
        """Wait for news, and write what is complete."""
        with suppress(TimeoutError):
            async with asyncio.timeout(CONFIRM_SECONDS):
                await self._news.wait()
        self._news.clear()
        began = clocks.monotonic()
        applied = await self._ask_applied()
        if self._claim.lost:
            raise DatabaseUnavailableError(f"the claim to record has ended: {self._claim.lost}")
        if not connection.is_open:
            return
        new = {feed: stream.drain(WRITE_BYTES) for feed, stream in self._streams.items()}
        ready = {MARKET_DATA: self._take_public(new[MARKET_DATA])} if MARKET_DATA in new else {}
        for feed in (VENUE, EXECUTIONS):
            if feed in new:
                ready[feed] = self._take_whole(feed, new[feed], applied)
        # Before the database is asked, which may not answer for long.
        self._progress.advance(max(applied, self._newest()), self._progress.recorded_index)
        events = await self._write(ready)
        if any(self._held.values()) or not all(one.is_empty for one in self._streams.values()):
            self._news.set()  # These are decoded while the database writes.
        else:
            await self._await_writing()
        is_busy = events > BUSY_EVENTS * (began - self._last_turn)
        pause, self._last_turn = BUSY_PAUSE_SECONDS if is_busy else PAUSE_SECONDS, began
        # After a full transaction, a pause could not make the next one any larger.
        if all(len(frames) < WRITE_BYTES for frames in new.values()):
            await asyncio.sleep(max(0.0, pause - (clocks.monotonic() - began)))

    def _newest(self) -> int:
        """Return the log index of the last event that has come."""
        return max(one.last_log_index for one in self._streams.values())

    async def _ask_applied(self) -> int:
        """Return how far the node is that sends the events, 0 if that has just changed.

        The private events up to there have come. While much is still to be written, the answer
        would come behind all of it: then also 0, and heartbeats are enough.
        """
        if not self._is_nearly_drained():
            return 0
        before = self._reader.reconnections
        with self._answer_awaited():
            answer = await self._reader.ask(STATUS, linearizable=False)
        if self._reader.reconnections != before:
            return 0
        for stream in self._streams.values():
            if stream.freshness.is_connected:
                stream.applied_index = answer.log_index
        return answer.log_index

    def _take_public(self, frames: bytes) -> bytes:
        stream = self._streams[MARKET_DATA]
        whole = _last_index(frames) - 1 if frames else 0
        if stream.is_empty:
            whole = max(whole, stream.confirmed_index)
        self._whole[MARKET_DATA] = max(self._whole[MARKET_DATA], whole)
        return frames

    def _take_whole(self, feed: int, new: bytes, applied: int) -> bytes:
        """Return the events of log entries that are whole, and hold the others."""
        frames = self._held[feed] + new
        whole = _last_index(frames) - 1 if frames else 0
        stream = self._streams[feed]
        if stream.is_live and stream.is_empty and stream.freshness.is_connected:
            whole = max(whole, applied, stream.heartbeat_index)
        if feed == EXECUTIONS:
            whole = min(whole, self._whole[VENUE])
            whole = _before_conversion(frames, self._whole[MARKET_DATA], whole)
        rest = behind_position(frames, whole, _WHOLE_ENTRY)
        self._held[feed] = rest
        self._whole[feed] = max(self._whole[feed], whole)
        return frames[: len(frames) - len(rest)]

    def _confirmation(self) -> int:
        """Return when a node last confirmed that all market data has come; 0 if it is not due."""
        stream, now = self._streams[MARKET_DATA], clocks.monotonic()
        if not stream.is_live or not stream.is_empty or now - self._confirmed_at < CONFIRM_SECONDS:
            return 0
        venue = self._streams[VENUE]
        if not venue.is_live or not venue.is_empty:
            return 0  # Exports take this feed's position for the end of the log at that time.
        self._confirmed_at = now
        return clocks.time_ns() - int(stream.freshness.age_seconds * 1e9)

    async def _write(self, ready: dict[int, bytes]) -> int:
        """Begin a transaction if there is news, and return the number of its events."""
        writer, progress = self._writer, self._progress
        before, whole = writer.positions, min(self._whole[feed] for feed in self._streams)
        is_new = any(self._whole[feed] > before[feed].complete_index for feed in ready)
        confirmed_ns = self._confirmation()
        if not is_new and not any(ready.values()) and not confirmed_ns:
            await self._await_writing()
            progress.advance(self._newest(), whole)
            return 0
        begun = await asyncio.to_thread(writer.begin_write, ready, dict(self._whole), confirmed_ns)
        await self._await_writing()
        after = writer.positions.values()
        events = sum(one.events for one in after) - sum(one.events for one in before.values())
        newest_ns = max(one.stamp_ns for one in after)
        self._writing = asyncio.create_task(self._count(begun, events, whole, newest_ns))
        return events

    async def _count(self, begun: Future[None], events: int, whole: int, newest_ns: int) -> None:
        """Report a transaction as progress once it has been committed, and not before."""
        await asyncio.wrap_future(begun)
        progress = self._progress
        progress.events += events
        progress.transactions += 1
        progress.trouble = ""
        if events:
            progress.delay_seconds = max(0.0, (clocks.time_ns() - newest_ns) / 1e9)
        progress.advance(self._newest(), whole)

    async def _await_writing(self) -> None:
        if self._writing is not None:
            await self._writing


def _last_index(frames: bytes) -> int:
    return int(_HEAD.unpack_from(frames, last_frame_offset(frames))[2])


def _before_conversion(frames: bytes, known: int, whole: int) -> int:
    """Return `whole`, or where a conversion comes before that for which markets may be missing.

    `known` is the log index up to which all markets are known.
    """
    rest = behind_position(frames, known, _WHOLE_ENTRY)
    offset = 0
    while offset < len(rest):
        length, kind, log_index = _HEAD.unpack_from(rest, offset)
        if log_index > whole:
            break
        if kind in _CONVERSIONS:
            return int(log_index) - 1
        offset += length
    return whole


_CONVERSIONS: Final = frozenset({CONVERTED, OUTCOMES_MERGED})
