"""The client with which a web process trades and asks for all its users."""

from collections.abc import Callable
from pathlib import Path

from nacl.signing import SigningKey

from quorumbook.client import Client
from quorumbook.client.streams.compared_fields import NAMES
from quorumbook.client.streams.reader import Reader
from quorumbook.client.timing import ClientTiming
from quorumbook.client.transport.known_nodes import KnownNodes
from quorumbook.cluster.services.web.exchange.venue.stream_reader import StreamReader
from quorumbook.cluster.services.web.transport.fairness.query_queue import QueryQueue
from quorumbook.config import chance


class BrokerClient(Client):
    """A client whose queries wait in a `QueryQueue`, and whose names two nodes confirm."""

    def __init__(
        self, nodes: KnownNodes, key: SigningKey, tls: Path | None, on_refusal: Callable[[], object]
    ) -> None:
        """`on_refusal` counts a query that has waited too long."""
        super().__init__(nodes, key, tls=tls, two_nodes=NAMES)
        self._reader.turns = QueryQueue(on_refusal)
        self._nodes, self._key, self._tls = nodes, key, tls

    @property
    def reader(self) -> Reader:
        """The connection for queries. It moves to the leader with the first linearizable one."""
        return self._reader

    @property
    def acknowledged_index(self) -> int:
        """The log index of the newest command that has its reply."""
        return self._waiters.log_index

    def stream_reader(self) -> StreamReader:
        """Return a new connection for books and tickers. It logs in at its first use."""
        return StreamReader(
            self.cluster_id,
            self.newest_index,
            self._nodes,
            self._key,
            timing=ClientTiming(),
            random=chance.source(),
            tls=self._tls,
            leader_index=lambda: self.session.log_index,
            binding=self.session.binding,
        )

    async def newest_index(self) -> int:
        """Return a log index that covers every reply to any client. Raises ClientError."""
        return (await self.queries.status(linearizable=True)).log_index
