"""What somebody who begins to follow a book gets first: how it stands."""

from abc import ABC, abstractmethod
from typing import TYPE_CHECKING, Final, Protocol

from quorumbook.node.domain.records import LEVEL_SIZE
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.book_orders import book_frames
from quorumbook.node.protocol.encoding import encode_depth_levels
from quorumbook.node.protocol.event_routes import route_key
from quorumbook.node.protocol.refusals import STREAM_UNKNOWN

if TYPE_CHECKING:
    from asyncio import AbstractEventLoop
    from collections.abc import Callable

    from quorumbook.node.gateway.budgets import Budgets
    from quorumbook.node.gateway.client_connection import ClientConnection
    from quorumbook.node.gateway.feeds.public_writes import Work
    from quorumbook.node.gateway.feeds.subscription import Subscription
    from quorumbook.node.gateway.interfaces import EventHistory, VenueView
    from quorumbook.node.gateway.task_queue import TaskQueue

_BYTES_WORTH_A_WRITE: Final = 4_096
"""Number of bytes of a book that take about as long to read as one write."""
LEVELS_PER_FRAME: Final = 4_000


class FeedHost(Protocol):
    """What initial books and replays need from `Feeds`."""

    processor: Budgets
    replays: TaskQueue
    private_replays: TaskQueue

    @property
    def view(self) -> VenueView:
        """The state as this node has applied it."""

    @property
    def history(self) -> EventHistory:
        """Past events."""

    @property
    def loop(self) -> AbstractEventLoop:
        """The loop that replays run on."""

    @property
    def replay_bytes(self) -> int:
        """How many bytes of past events are scanned in one turn."""

    def wait_for_turn(self, opening: InitialBook) -> None:
        """Queue `opening` after those that are waiting."""

    def restart_stream(self, connection: ClientConnection, key: int, opening: InitialBook) -> None:
        """Stop sending a stream, and queue its `opening` again."""

    def go_live(
        self, connection: ClientConnection, key: int, skip: Callable[[], None] | None = None
    ) -> None:
        """Send the stream's events to `connection` from the next entry on."""

    def give_up(
        self,
        connection: ClientConnection,
        wanted: Subscription,
        key: int,
        refusal: int,
        detail: int,
    ) -> None:
        """End a replay that cannot be served."""

    def announce(
        self, connection: ClientConnection, wanted: Subscription, log_index: int, sequence: int
    ) -> None:
        """Confirm a subscription: the events after `sequence` follow."""

    def announce_replay(self, connection: ClientConnection, wanted: Subscription) -> None:
        """Announce past events from the requested position."""


class InitialBook(ABC):
    """Sends a whole book when it is its turn, and then switches to the live feed.

    A book may be large. So a client that subscribes again and again delays only public data, and a
    thousand clients that reconnect after a failover do not delay the log.
    """

    def __init__(self, feeds: FeedHost, connection: ClientConnection, wanted: Subscription) -> None:
        """Prepare; nothing is read before its turn."""
        self._feeds = feeds
        self._connection = connection
        self.client = connection.client
        self._wanted = wanted
        self._key = route_key(wanted.feed, wanted.stream)
        self._cancelled = False

    def cancel(self) -> None:
        """Send nothing."""
        self._cancelled = True
        self._connection.on_writable.pop(self, None)

    def write(self) -> Work:
        """Send the current book to a client that has room for it. Its changes follow."""
        if self._cancelled:
            return
        if not self._connection.writable:
            self._connection.on_writable[self] = lambda: self._feeds.wait_for_turn(self)
            return
        wanted = self._wanted
        if (
            self._feeds.view.stream_sequence(wanted.feed, wanted.stream) is None
        ):  # A deleted parlay.
            self._feeds.give_up(self._connection, wanted, self._key, STREAM_UNKNOWN, wanted.stream)
            return
        size = self._send()
        self.go_live()
        yield 1 + size // _BYTES_WORTH_A_WRITE

    def go_live(self) -> None:
        """Send the book's changes from the next entry on."""
        self._feeds.go_live(self._connection, self._key)

    @abstractmethod
    def _send(self) -> int:
        """Send it, and return how many bytes were read for that."""


class InitialDepth(InitialBook):
    """Sends the depth of a market after the confirmation, in as few frames as possible.

    It is sent again if the client reads too slowly for the changes, which are then skipped.
    """

    def go_live(self) -> None:
        """Send the book's changes from the next entry on, as long as the client keeps up."""
        self._feeds.go_live(self._connection, self._key, self._skip)

    def _skip(self) -> None:
        self._feeds.restart_stream(self._connection, self._key, self)

    def _send(self) -> int:
        wanted, view = self._wanted, self._feeds.view
        depth = view.depth(wanted.stream)
        # `write` has checked that the market exists.
        assert depth is not None
        self._feeds.announce(self._connection, wanted, view.log_index, depth.stream_sequence)
        size = LEVELS_PER_FRAME * LEVEL_SIZE
        start = 0
        more = True
        while more:
            levels = depth.levels[start : start + size]
            start += size
            more = start < len(depth.levels)
            frame = encode_depth_levels(
                wanted.request, wanted.stream, more, view.log_index, depth.stream_sequence, levels
            )
            self._connection.send(frame)
        return len(depth.levels)


class InitialOrders(InitialBook):
    """Order by order."""

    def _send(self) -> int:
        view, market = self._feeds.view, self._wanted.stream
        sequence = view.stream_sequence(messages.ORDERS, market) or 0
        frames = book_frames(market, view.log_index, 0, sequence, view.queue(market))
        self._connection.send(frames)
        return len(frames)
