"""Compares a history with the log of a cluster.

A cluster that was restored from backups has the same ID, and uses log indexes a second time. But
an entry gets another time then. So one event identifies the whole log up to its index.
"""

import asyncio
from typing import TYPE_CHECKING, Final, NamedTuple

from quorumbook.client.errors import ClientError, NotConnectedError, SubscriptionRefusedError
from quorumbook.client.event_types.event_header import parse_header
from quorumbook.client.history.database import Database
from quorumbook.client.history.source import HistoryMismatchError, OtherClusterError, read_source
from quorumbook.client.streams.subscription import Subscription
from quorumbook.node.protocol.encoding import encode_subscribe
from quorumbook.node.protocol.event_routes import behind_position
from quorumbook.node.protocol.messages import STATUS, VENUE
from quorumbook.node.protocol.refusals import Refusal

if TYPE_CHECKING:
    from quorumbook.client.streams.reader import Reader
    from quorumbook.client.transport.connection import Connection

ANSWER_SECONDS: Final = 30.0


class LogMark(NamedTuple):
    """One event, and the time of its log entry."""

    feed: int
    log_index: int
    ordinal: int
    stamp_ns: int


class HistoryMark(NamedTuple):
    """What identifies the events in a history."""

    cluster_id: bytes = b""
    newest: LogMark | None = None
    complete_index: int = 0
    is_rewinding: bool = False


class Verified(NamedTuple):
    """A node whose log has the events of a history."""

    connection: Connection
    log_index: int
    """Later entries had no events when they were recorded, but a restore may have replaced them."""


def read_mark(database: Database) -> HistoryMark:
    """Return the mark of a history, which may be empty. Raises DatabaseError."""
    with database.transaction(read_only=True) as transaction:
        if not transaction.has_table("history_streams"):
            return HistoryMark()
        source = read_source(transaction)
        feeds = transaction.rows(
            "SELECT feed, log_index, ordinal, stamp_ns, complete_index FROM history_streams "
            "ORDER BY log_index DESC"
        )
    newest = LogMark(*feeds[0][:4]) if feeds and feeds[0][1] else None
    complete_index = min((row[4] for row in feeds), default=0)
    return HistoryMark(source.cluster_id, newest, complete_index, bool(source.rewind_copy))


def check_cluster(mark: HistoryMark, cluster_id: bytes) -> None:
    """Raise OtherClusterError if a history has events of another cluster."""
    if mark.newest is not None and mark.cluster_id not in {b"", cluster_id}:
        raise OtherClusterError(
            f"the history belongs to cluster {mark.cluster_id.hex()}, and this is cluster "
            f"{cluster_id.hex()}: give each cluster a database of its own"
        )


def check_not_rewinding(mark: HistoryMark) -> None:
    """Raise HistoryMismatchError while a rewind is not finished."""
    if mark.is_rewinding:
        raise HistoryMismatchError(REWINDING)


REWINDING: Final = (
    "the history is being rewound: if `quorumbook history rewind` was interrupted, run it again"
)


def lost_event_error(log_index: int) -> HistoryMismatchError:
    """Return the error for a recorded event that the log does not have."""
    return HistoryMismatchError(
        f"the history has an event at log index {log_index} that is not in the cluster's log. "
        "If the cluster was restored from backups, run `quorumbook history rewind`"
    )


async def check_mark(mark: HistoryMark, reader: Reader) -> Verified:
    """Return a node whose log has the events of a history.

    The reader needs the key of a broker, and must follow no feed. Raises HistoryMismatchError, and
    other ClientErrors if no node can tell.
    """
    check_not_rewinding(mark)
    while True:
        connection = await reader.connected()
        check_cluster(mark, connection.cluster)
        try:
            if mark.newest is not None and not await is_in_log(reader, mark.newest):
                raise lost_event_error(mark.newest.log_index)
        except SubscriptionRefusedError as error:
            # The nodes' events can begin just where the history ends, as after a rewind.
            if error.reason is not Refusal.TOO_OLD or error.detail > mark.complete_index + 1:
                raise
            return Verified(await reader.connected(), error.detail - 1)
        if await reader.connected() is connection:
            return Verified(connection, mark.newest.log_index if mark.newest else 0)


async def is_in_log(reader: Reader, mark: LogMark) -> bool:
    """Return whether the cluster's log has an event.

    Raises SubscriptionRefusedError with TOO_OLD if the nodes keep no events of that age.
    """
    while True:
        status = await reader.ask(STATUS, linearizable=False)
        if status.log_index < mark.log_index:  # Only the leader knows that there is no more.
            status = await reader.ask(STATUS, linearizable=True)
        if status.log_index < mark.log_index:
            return False
        connection = await reader.connected()
        found = await _Probe(reader, mark).first()
        if found == mark:
            return True
        if found is not None or await reader.connected() is connection:
            return False  # Otherwise another node has answered, which may lag.


class _Probe(Subscription):
    """Gets the first event of a feed at or after a position."""

    _reader: Reader

    def __init__(self, reader: Reader, mark: LogMark) -> None:
        super().__init__(reader, mark.feed, 0, last_log_index=mark.log_index)
        self._mark = mark
        self._found: LogMark | None = None
        self._answered = asyncio.Event()

    async def first(self) -> LogMark | None:
        try:
            async with asyncio.timeout(ANSWER_SECONDS):
                await self._reader.follow(self)
                await self._answered.wait()
        except TimeoutError as error:
            raise NotConnectedError(f"no node sent events within {ANSWER_SECONDS:g} s") from error
        finally:
            self.close()
        if self._error is not None:
            raise self._error
        return self._found

    def request_frame(self) -> bytes:
        # A single stream begins with the entry that is named, all streams of a feed after it.
        index = self._mark.log_index if self.feed == VENUE else max(self._mark.log_index - 1, 1)
        return encode_subscribe(self.request, self.feed, 0, 0, index, 0)

    def take(self, frames: bytes) -> None:
        rest = behind_position(frames, self._mark.log_index, self._mark.ordinal - 1)
        if rest and not self._answered.is_set():
            header = parse_header(rest, 0)
            self._found = LogMark(self.feed, header.log_index, header.ordinal, header.stamp_ns)
            self._answered.set()

    def take_newest(self, sequence: int) -> None:
        del sequence  # A heartbeat names a stream when its past has come.
        self._answered.set()

    def end(self, error: ClientError | None) -> None:
        super().end(error)
        self._answered.set()
