"""The history of a backtest: written by the recorder's writer, but only when somebody reads it."""

from typing import Final

from quorumbook.client.history.database import open_database
from quorumbook.client.history.source import update_source
from quorumbook.cluster.services.history.binding import prepare_recording
from quorumbook.cluster.services.history.writer import HistoryWriter
from quorumbook.config import clocks
from quorumbook.node.protocol.event_routes import select_events
from quorumbook.node.protocol.messages import EXECUTIONS, MARKET_DATA, VENUE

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
        self._new: list[bytes] = []
        self._market_data: list[bytes] = []
        self._bytes = self._index = 0

    def take(self, index: int, events: bytes) -> None:
        """Keep the events of a log entry."""
        self._index = index
        self._new.append(events)
        self._bytes += len(events) + 64
        if self._bytes > _WAITING_BYTES:
            self.write()

    def write(self, *, with_market_data: bool = True) -> None:
        """Bring the database up to date. As with a recorder, market data may come later."""
        events, self._new = b"".join(self._new), []
        self._market_data.append(select_events(events, MARKET_DATA, 0, 0))
        frames = {
            VENUE: select_events(events, VENUE, 0, 0),
            EXECUTIONS: select_events(events, EXECUTIONS, self.account, 0),
        }
        if with_market_data:
            frames[MARKET_DATA], self._market_data = b"".join(self._market_data), []
            self._bytes = 0
            is_due = self._writer.positions[MARKET_DATA].complete_index < self._index
        else:
            is_due = any(frames.values())
        if is_due:
            confirmed_ns = clocks.time_ns() if with_market_data else 0
            self._writer.write(frames, dict.fromkeys(frames, self._index), confirmed_ns)

    def close(self) -> None:
        """Close the database."""
        self._database.close()
