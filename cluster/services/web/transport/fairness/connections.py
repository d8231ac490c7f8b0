"""Counts the open connections of each client, and makes room when there are too many."""

from collections.abc import Callable
from itertools import chain, islice
from typing import Final

from quorumbook.cluster.services.web.transport.fairness.shares import Quota, Share, Shares

PROTECTED: Final = 100
"""A client with no more connections than this never loses one to make room for another client."""
CHANNELS_A_CONNECTION: Final = 25
"""On average. The default quota lets 100 people behind one address follow 500 channels each."""
_CANDIDATES: Final = 16
_RETRY_SECONDS: Final = 1.0


class Slot:
    """One connection's place in the quota of its client."""

    __slots__ = ("channels", "close", "is_idle", "is_in_reserve", "is_websocket", "share")

    def __init__(self, close: Callable[[], None], is_idle: Callable[[], bool]) -> None:
        """`is_idle` says whether closing the connection would lose no answer."""
        self.close = close
        self.is_idle = is_idle
        self.share: Share | None = None
        """None while a trusted proxy has not named a client, and after the connection has ended."""
        self.is_websocket = False
        self.is_in_reserve = False
        """Whether it was let in beyond the quota, only because it may carry a cancel."""
        self.channels = 0


_Slots = dict[Slot, None]
"""The oldest first."""


class Connections:
    """The connections of all clients.

    WebSockets and HTTP connections have a quota each. So a trader can still send a cancel when
    somebody else at the same address holds all the WebSockets. When all HTTP connections are busy,
    cancels have a reserve of as many again.
    """

    def __init__(self, shares: Shares) -> None:
        """Use the quotas of `shares`."""
        self._shares = shares
        self._most = shares.settings.connections
        self._slots: dict[Share, tuple[_Slots, _Slots]] = {}
        """HTTP connections and WebSockets."""
        self._large: set[Share] = set()
        """Clients with more than PROTECTED connections."""
        self.closed = 0
        """How many connections were closed to make room."""
        shares.is_connected = self._slots.__contains__

    def count(self, share: Share | None) -> int:
        """Return how many connections a client has."""
        return sum(map(len, self._slots.get(share, ()))) if share else 0

    def assign(
        self, slot: Slot, share: Share, *, is_websocket: bool = False, may_cancel: bool = False
    ) -> None:
        """Count a connection towards a client from now on. Raises Problem beyond its quota."""
        if slot.share is share and slot.is_websocket == is_websocket:
            return
        slots = self._slots[share][is_websocket] if share in self._slots else {}
        is_full = len(slots) >= self._most and (is_websocket or not self._close_idle(slots))
        if is_full and not (may_cancel and len(slots) < 2 * self._most):
            kind = "WebSockets" if is_websocket else "HTTP connections"
            message = f"one address or owner may have {self._most} {kind} open"
            raise self._shares.refusal(Quota.CONNECTIONS, message, _RETRY_SECONDS)
        self.release(slot)
        slot.share, slot.is_websocket, slot.is_in_reserve = share, is_websocket, is_full
        self._slots.setdefault(share, ({}, {}))[is_websocket][slot] = None
        share.channels += slot.channels
        if self.count(share) > PROTECTED:
            self._large.add(share)

    def release(self, slot: Slot) -> None:
        """Stop counting a connection."""
        share, slot.share = slot.share, None
        if share is None:
            return
        del self._slots[share][slot.is_websocket][slot]
        share.channels -= slot.channels
        count = self.count(share)
        if count <= PROTECTED:
            self._large.discard(share)
        if not count:
            del self._slots[share]

    def follow(self, slot: Slot, channels: int) -> None:
        """Note how many channels a WebSocket follows. Raises Problem if they exceed the quota."""
        share, more = slot.share, channels - slot.channels
        if share is not None:
            most = self._most * CHANNELS_A_CONNECTION
            if more > 0 and share.channels + more > most:
                message = f"the WebSockets of one address or owner may follow {most} channels"
                raise self._shares.refusal(Quota.CHANNELS, message, _RETRY_SECONDS)
            share.channels += more
        slot.channels = channels

    def make_room(self, share: Share | None) -> bool:
        """Close a connection of the client that has the most, when the process has no room left.

        Returns False if no client has clearly more than `share`, which wants the room.
        """
        largest = max(self._large, key=self.count, default=None)
        if largest is None or self.count(largest) <= self.count(share) + PROTECTED:
            return False
        requests, websockets = self._slots[largest]
        if not self._close_idle(requests):
            self._close(next(chain(reversed(websockets), reversed(requests))))
        return True

    def _close_idle(self, slots: _Slots) -> bool:
        slot = next((one for one in islice(slots, _CANDIDATES) if one.is_idle()), None)
        if slot is not None:
            self._close(slot)
        return slot is not None

    def _close(self, slot: Slot) -> None:
        self.release(slot)
        self.closed += 1
        slot.close()
