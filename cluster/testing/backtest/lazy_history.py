"""The history of a backtest: written by the recorder's writer, but only when somebody reads it."""

from typing import Final

from quorumbook.client.history.database import open_database
from quorumbook.client.history.source import update_source
from quorumbook.cluster.services.history.binding import prepare_recording
from quorumbook.cluster.services.history.writer import FEEDS, HistoryWriter
from quorumbook.config import clocks
from quorumbook.node.protocol.event_routes import select_events
from quorumbook.node.protocol.messages import EXECUTIONS

_WAITING_BYTES: Final = 2 << 20


class LazyHistory:
    """Takes each log entry's events from the node. A recorder would write 20 times a second."""

    def __init__(self, address: str, cluster_id: bytes) -> None:
        """Create the tables in the database at `address`."""
        self.account = 0
        """The only one whose orders and fills are kept. With 0, all are."""
        self._database = open_database(address)
        prepare_recording(self._database)
        with self._database.transaction() as transaction:
            update_source(transaction, cluster_id=cluster_id)
        self._writer = HistoryWriter(self._database)
        self._waiting: list[bytes] = []
        self._bytes = self._index = self._written_index = 0

    def take(self, index: int, events: bytes) -> None:
        """Keep the events of a log entry."""
        self._index = index
        self._waiting.append(events)
        self._bytes += len(events) + 64
        if self._bytes > _WAITING_BYTES:
            self.write()

    def write(self) -> None:
        """Bring the database up to date."""
        if self._index == self._written_index:
            return
        events, self._written_index = b"".join(self._waiting), self._index
        self._waiting, self._bytes = [], 0
        frames = {
            feed: select_events(events, feed, self.account if feed == EXECUTIONS else 0, 0)
            for feed in FEEDS
        }
        self._writer.write(frames, dict.fromkeys(FEEDS, self._index), clocks.time_ns())

    def close(self) -> None:
        """Close the database."""
        self._database.close()
