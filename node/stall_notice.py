"""Tells the engine that the leader has stalled: for long, or while a delayed order was due.

A frozen process or disk is an outage too, even if no other node has taken over: makers could not
cancel meanwhile. The engine cannot tell that from a quiet market, so the leader logs a RESUME.
"""

from collections.abc import Callable
from typing import Final

from quorumbook.node.domain import since
from quorumbook.node.domain.limits import RESUME_SECONDS
from quorumbook.node.engine.records.waiting_order import CANCELLED
from quorumbook.node.gateway.gateway import Gateway, encode_delay_restart
from quorumbook.node.machine import Machine
from quorumbook.node.protocol.encoding import encode_resume

STALL_NS: Final = 250_000_000
"""A leader has stalled if it has proposed nothing for this long although an order was due."""
IN_FLIGHT_NS: Final = 1_000_000_000
"""Or if its last entry, which may have such an order, is still not applied after this long."""


class StallNotice:
    """Stands between the gateway's queue of commands and the proposer."""

    def __init__(
        self,
        machine: Machine,
        gateway: Gateway,
        stamp: Callable[[], int],
        in_flight: Callable[[], int],
        is_long_pause: Callable[[], bool],
    ) -> None:
        """`stamp` returns the next entry's timestamp, and `in_flight` how many are not applied."""
        self._machine = machine
        self._gateway = gateway
        self._stamp = stamp
        self._in_flight = in_flight
        self._is_long_pause = is_long_pause
        self._taken_ns = 0

    def end_long_pause(self) -> None:
        """Give makers `resume_seconds` from now on, even if no command waits."""
        if self._machine.venue.state.limits[RESUME_SECONDS]:
            self._gateway.command_queue.add_internal(encode_resume())

    def take(self, max_bytes: int) -> tuple[list[bytes], int] | None:
        """Return the records for the next log entry. After a stall, they begin with a RESUME."""
        state = self._machine.venue.state
        if state.limits[RESUME_SECONDS] and self._is_long_pause():
            self.end_long_pause()  # The orders that have waited must not come first.
        if state.delays.markets.count and state.rules_version >= since.DELAYS_RESTART:
            now_ns = self._stamp()
            if self._has_stalled(now_ns):
                self._gateway.command_queue.add_internal(encode_delay_restart(state.rules_version))
            self._taken_ns = now_ns
        return self._gateway.take(max_bytes)

    def _has_stalled(self, now_ns: int) -> bool:
        state = self._machine.venue.state
        silent_ns = now_ns - max(state.stamp_ns, self._taken_ns)
        if silent_ns > IN_FLIGHT_NS and self._in_flight():
            return True
        waiting = state.next_waiting()
        if waiting is None or waiting.due_ns == CANCELLED:
            return False
        return min(silent_ns, now_ns - waiting.due_ns) > STALL_NS
