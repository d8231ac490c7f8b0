"""A session that carries commands in bulk: buffers of frames out, buffers of replies in.

The client's trade session keeps order and window and resumes at the next leader; here is only what
a load generator adds: when each command left, or was due, and when its reply came. Nothing is made
per command.
"""

from collections.abc import Sequence
from functools import partial
from pathlib import Path
from random import SystemRandom
from time import perf_counter_ns
from typing import Final

from nacl.signing import SigningKey

from quorumbook.client.errors import SessionLostError
from quorumbook.client.queries import Queries
from quorumbook.client.streams.reader import Reader
from quorumbook.client.timing import ClientTiming
from quorumbook.client.transport.connection import Address
from quorumbook.client.transport.session import TradeSession
from quorumbook.cluster.demo.load.delivery import Delivery
from quorumbook.cluster.demo.load.ticker import call_every_tick
from quorumbook.config import Endpoint
from quorumbook.node.domain.replies import REPLY_SEQUENCE, REPLY_SIZE

WINDOW: Final = 8_192
_SESSION_WINDOW_LEAST: Final = 16
"""Nodes refuse very small windows. `Delivery` keeps to the smaller one."""
_TIMING: Final = ClientTiming()


class BulkSession:
    """A session of one key with the current leader, for one delivery at a time."""

    def __init__(
        self,
        endpoints: Sequence[Endpoint],
        key: SigningKey,
        window: int = WINDOW,
        authorities: Path | None = None,
    ) -> None:
        """Use `key` at the leader among `endpoints`, with at most `window` unanswered commands.

        `authorities` is for endpoints with TLS.
        """
        addresses = [Address(*endpoint) for endpoint in endpoints]
        random = SystemRandom()
        self._session = TradeSession(
            addresses,
            key,
            window=max(window, _SESSION_WINDOW_LEAST),
            timing=_TIMING,
            random=random,
            on_replies=self._take_replies,
            on_lost=self._take_loss,
            tls=authorities,
        )
        self._window = window
        self._reader = Reader(addresses, key, timing=_TIMING, random=random, tls=authorities)
        self._seen_reconnections = 0
        self.queries = Queries(self._reader)
        self.delivery: Delivery | None = None
        """The current delivery."""

    @property
    def next_sequence(self) -> int:
        """Return the sequence that the next frame must have."""
        return self._session.frames.next_sequence

    @property
    def reconnections(self) -> int:
        """Return how often the session had to move to another connection."""
        return self._session.reconnections

    @property
    def leader(self) -> Endpoint | None:
        """Return the address of the node that accepts the commands; None while there is none."""
        address = self._session.leader
        return None if address is None else Endpoint(*address)

    async def open(self) -> None:
        """Log in. Raises ClientError."""
        await self._session.open()

    async def close(self) -> None:
        """Log out and close the connection."""
        await self._session.close()
        await self._reader.close()

    async def send(
        self, frames: bytes | bytearray, offsets: Sequence[int], rate: int = 0
    ) -> Delivery:
        """Send the frames, numbered from `next_sequence`, and return once each has its reply.

        `offsets` has the start of each frame and, last, the end of the last one. With a `rate`
        above 0, that many commands are sent per second whether or not replies arrive, and latency
        counts from when each was due. Otherwise the window is kept full. Raises SessionLostError if
        the results of some will never be known, SessionOverError if the session was lost before.
        """
        delivery = Delivery(frames, offsets, self.next_sequence, rate)
        if delivery.count == 0:
            return delivery
        self.delivery = delivery
        try:
            self._fill()
            if rate:
                call_every_tick(partial(self._pace, delivery))
            await delivery.done
        finally:
            self.delivery = None
        return delivery

    def _fill(self) -> None:
        delivery = self.delivery
        if delivery is None:
            return
        sent = delivery.sent
        frames = delivery.next_frames(self._window, perf_counter_ns())
        if frames:
            self._session.send_frames(frames, delivery.sent - sent)

    def _pace(self, delivery: Delivery) -> bool:
        """Send the commands that are due, and return whether more will follow."""
        if delivery.done.done():
            return False
        try:
            self._fill()
        except Exception as error:  # noqa: BLE001 - the caller of `send` gets it.
            delivery.fail(error)
        return delivery.sent < delivery.count

    def _take_replies(self, replies: bytes) -> None:
        delivery = self.delivery
        if delivery is None:
            return
        if self._session.reconnections != self._seen_reconnections:
            self._seen_reconnections = self._session.reconnections
            delivery.resumed()
        first = _sequence_at(replies, 0)
        last = _sequence_at(replies, len(replies) - REPLY_SIZE)
        if not delivery.take(first, last, replies, perf_counter_ns()):
            reason = f"replies {first}..{last} came out of order"
            delivery.fail(SessionLostError(delivery.first_sequence + delivery.acknowledged, reason))
        elif delivery.acknowledged < delivery.count:
            self._fill()

    def _take_loss(self, first: int, _last: int, reason: str) -> None:
        if self.delivery is not None:
            self.delivery.fail(SessionLostError(first, reason))


def _sequence_at(replies: bytes, offset: int) -> int:
    at = offset + REPLY_SEQUENCE
    return int.from_bytes(replies[at : at + 8], "little")
