"""A node without consensus: the real gateway and engine, around a log that commits at once."""

import asyncio
import ssl
from collections.abc import Callable
from typing import Final, Protocol

from quorumbook.node.consensus.log_entry import build_entry
from quorumbook.node.engine.venue import Venue
from quorumbook.node.gateway.gateway import Gateway
from quorumbook.node.gateway.gateway_limits import GatewayLimits
from quorumbook.node.gateway.interfaces import EventHistory, GatewayIdentity, LeaderAddress
from quorumbook.node.gateway.queries.venue_reads import VenueReads
from quorumbook.node.protocol.messages import CONFIRMATION_SIZE
from quorumbook.node.telemetry.audit_log import Note, note_nothing
from quorumbook.node.telemetry.tracing import Tracer

_ENTRY_BYTES: Final = 1 << 20


class Events(EventHistory, Protocol):
    """Past events, to which the node adds."""

    def append(self, index: int, events: bytes) -> None:
        """Keep the events of a log entry."""


class LoneNode:
    """One node that is its own leader. Make it inside the running loop."""

    def __init__(
        self,
        venue: Venue,
        events: Events,
        now_ns: Callable[[], int],
        random_bytes: Callable[[int], bytes],
        *,
        node: int = 1,
        limits: GatewayLimits,
        note: Note = note_nothing,
        tls: Callable[[], ssl.SSLContext] | None = None,
        tracer: Tracer | None = None,
    ) -> None:
        """Stamp entries with `now_ns`. The other arguments are those of `Gateway`."""
        self.venue: Final = venue
        self.is_leader = True
        self._events = events
        self._now_ns = now_ns
        self._loop = asyncio.get_running_loop()
        self._is_driving = False
        self.gateway: Final = Gateway(
            identity=GatewayIdentity(venue.genesis.cluster_id, node),
            limits=limits,
            view=VenueReads(venue, now_ns, lambda: bytes(CONFIRMATION_SIZE)),
            leadership=self,
            history=events,
            random_bytes=random_bytes,
            note=note,
            tls=tls,
            tracer=tracer,
        )

    @property
    def ready(self) -> bool:
        """Whether it is the leader. A leader is ready at once."""
        return self.is_leader

    def without_rules(self, version: int) -> int:
        """Return 0: there is no other node that could lack them."""
        del version
        return 0

    def is_state_newer_than(self, seconds: float) -> bool:
        """Return True: nothing is acknowledged before it is applied here."""
        del seconds
        return True

    def leader_address(self) -> LeaderAddress | None:
        """Return None: there is no other node to send a client to."""
        return None

    async def read_barrier(self) -> int:
        """Return at once, with the index of the last entry."""
        return self.venue.log_index

    def request_proposal(self) -> None:
        """Commit the queued commands in the next round of the loop."""
        if not self._is_driving:
            self._is_driving = True
            self._loop.call_soon(self._drive_as_requested)

    def _drive_as_requested(self) -> None:
        self._is_driving = False
        self.drive()

    def drive(self) -> None:
        """Commit the queued commands, and then empty entries for background jobs."""
        while (taken := self.gateway.take(_ENTRY_BYTES)) is not None:
            self.commit(*taken)
        while self.venue.work_pending:
            self.commit([], 0)

    def commit(self, records: list[bytes], count: int) -> None:
        """Apply one log entry with the current time."""
        venue = self.venue
        entry = build_entry(records, count, self._now_ns(), rules_version=venue.rules_version)
        self.apply(venue.log_index + 1, entry)

    def apply(self, index: int, entry: bytes) -> None:
        """Apply a committed entry and publish its results, without yielding to the loop."""
        venue = self.venue
        venue.apply(index, entry)
        self._events.append(index, venue.events)
        self._publish(venue.replies, venue.events)

    def _publish(self, replies: bytes, events: bytes) -> None:
        self.gateway.publish(replies, events)
