"""One public stream: its followers, and the events that they are to get, the same bytes for all."""

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Callable

    from quorumbook.node.gateway.client_connection import ClientConnection
    from quorumbook.node.gateway.feeds.public_writes import PublicWrites, Work


class PublicStream:
    """Collects events until it is the stream's turn, and then writes them to every follower."""

    is_public = True

    def __init__(self, writes: PublicWrites, newest: Callable[[], int]) -> None:
        """Create a stream without followers.

        `writes` schedules the turns, and `newest` is the stream's latest sequence in the venue's
        state.
        """
        self._writes = writes
        self._newest = newest
        self._reached = 0
        self._followers: dict[ClientConnection, _Follower] = {}
        self._events: list[bytes] = []
        self._size = 0
        self._is_writing = False

    def follow(self, connection: ClientConnection, skip: Callable[[], None] | None = None) -> None:
        """Send `connection` the events that are published from now on.

        Events that are waiting already are left out. `skip` is for followers that may miss events:
        it is called if events arrive while too much earlier output is unread, and it removes the
        connection from the stream.
        """
        self._followers[connection] = _Follower(connection, self._size, skip)

    def unfollow(self, connection: ClientConnection) -> bool:
        """Stop sending to `connection`; return whether there are no followers left."""
        del self._followers[connection]
        return not self._followers

    def publish(self, events: bytes) -> int:
        """Queue `events` for all followers; return their number."""
        self._events.append(events)
        self._size += len(events)
        self._writes.add_waiting_bytes(len(events))
        if not self._is_writing:
            self._is_writing = True
            self._writes.add(self._write())
        return len(self._followers)

    @property
    def reached(self) -> int:
        """Return the sequence up to which everything was written to every follower."""
        return self._reached if self._is_writing else self._newest()

    def _write(self) -> Work:
        """Write to one follower at a time until nothing is waiting."""
        while self._events:
            events = b"".join(self._events)
            newest = self._newest()
            self._events.clear()
            self._size = 0
            self._writes.add_waiting_bytes(-len(events))
            followers = [(one, one.take_late()) for one in self._followers.values()]
            for follower, late in followers:
                connection = follower.connection
                # It may have left meanwhile, and returned for later events.
                if self._followers.get(connection) is follower and late < len(events):
                    if follower.skip is not None and not connection.writable:
                        follower.skip()
                        yield 0
                        continue
                    connection.send(events[late:] if late else events, shared=len(followers) > 1)
                    yield 1
            self._reached = newest
        self._is_writing = False


class _Follower:
    """A connection, the number of waiting bytes to skip, and what to call if it is slow."""

    __slots__ = ("connection", "late", "skip")

    def __init__(
        self, connection: ClientConnection, late: int, skip: Callable[[], None] | None
    ) -> None:
        self.connection = connection
        self.late = late
        self.skip = skip

    def take_late(self) -> int:
        """Return how many bytes to skip this time; next time it is 0."""
        late, self.late = self.late, 0
        return late
