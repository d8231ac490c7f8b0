"""One stream that is not public: its followers get each entry's events at once."""

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Callable

    from quorumbook.node.gateway.client_connection import ClientConnection


class PrivateStream:
    """An account's executions, those of all accounts, or the venue's own stream."""

    is_public = False

    def __init__(self, newest: Callable[[], int]) -> None:
        """Create a stream without followers; `newest` is its latest sequence in the state."""
        self._newest = newest
        self._followers: dict[ClientConnection, None] = {}

    def follow(self, connection: ClientConnection) -> None:
        """Send `connection` the events that are published from now on."""
        self._followers[connection] = None

    def unfollow(self, connection: ClientConnection) -> bool:
        """Stop sending to `connection`; return whether there are no followers left."""
        del self._followers[connection]
        return not self._followers

    @property
    def reached(self) -> int:
        """Return the sequence up to which everything was written to every follower."""
        return self._newest()

    def publish(self, events: bytes) -> int:
        """Write `events` to all followers; return their number."""
        followers = list(self._followers)
        for connection in followers:
            connection.send(events, shared=len(followers) > 1)
        return len(followers)
