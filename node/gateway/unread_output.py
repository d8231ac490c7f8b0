"""What was written for clients alone and not read yet: replies, answers, resumed streams.

Each connection has a bound of its own, but a thousand of them that do not read would take a
thousand times as much. What all followers of a stream get is one piece of memory, and not counted.
Behind TLS each of them has its own.
"""

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from asyncio import AbstractEventLoop

    from quorumbook.node.gateway.client_connection import ClientConnection


class UnreadOutput:
    """Disconnects the clients with the most unread output when the total is too large."""

    def __init__(self, loop: AbstractEventLoop, most_bytes: int) -> None:
        """Allow about `most_bytes` in total."""
        self._loop = loop
        self._most_bytes = most_bytes
        self._unread: dict[ClientConnection, int] = {}
        self._relieving = False
        self.size = 0

    def sent(self, connection: ClientConnection, size: int, waiting: int) -> None:
        """Note `size` bytes written to `connection`, for which `waiting` bytes were there."""
        before = self._unread.get(connection, 0)
        now = min(before, waiting) + size
        self._unread[connection] = now
        self.size += now - before
        if self.size > self._most_bytes and not self._relieving:
            self._relieving = True
            # Not at once: the caller iterates over connections.
            self._loop.call_soon(self._relieve)

    def remove(self, connection: ClientConnection) -> None:
        """Remove a connection that has closed, with its unread output."""
        self.size -= self._unread.pop(connection, 0)

    def _relieve(self) -> None:
        """Count again what is unread; if it is still too much, free a quarter of the limit."""
        self._relieving = False
        for connection, before in list(self._unread.items()):
            now = min(before, connection.waiting_bytes)
            self.size += now - before
            self._unread[connection] = now
            if not now:
                del self._unread[connection]
        enough = self._most_bytes - self._most_bytes // 4
        for connection in sorted(self._unread, key=self._unread.__getitem__, reverse=True):
            if self.size <= enough:
                return
            self.remove(connection)
            connection.abort()
