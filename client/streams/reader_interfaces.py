"""What subscriptions and lookups need from the `Reader` that owns them."""

from typing import Protocol

from quorumbook.client.gap import StreamGap
from quorumbook.client.streams.answers import Answer
from quorumbook.client.transport.loop_binding import LoopBinding


class Asker(Protocol):
    """Sends queries."""

    async def ask_all(self, subject: int, number: int = 0, identifier: int = 0) -> Answer:
        """Return all records of a subject."""


class FeedOwner[Followed](Protocol):
    """Holds the connection on which feeds arrive."""

    binding: LoopBinding

    def forget(self, subscription: Followed) -> None:
        """Route nothing more to `subscription`."""

    def unsubscribe(self, subscription: Followed) -> None:
        """End a subscription at the node."""

    def take_gap(self, gap: StreamGap) -> None:
        """Report a gap, and have it filled."""

    def restart(self) -> None:
        """Close the connection and resume at another node."""


class SubscriptionOwner[Followed](FeedOwner[Followed], Protocol):
    """Can also request a single stream again."""

    @property
    def other_nodes(self) -> int:
        """The number of nodes besides the connected one."""

    def resubscribe(self, subscription: Followed) -> None:
        """Request a stream again."""

    def begin_anew(self, subscription: Followed) -> None:
        """Request the current depth instead of changes to the last one."""

    def look_elsewhere(self, rounds: int) -> None:
        """Resume at another node, after a pause that grows with `rounds`."""
