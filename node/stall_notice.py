"""Tells the engine that the leader has stalled while an order waited for a taker delay.

A frozen process or disk is an outage too, even if no other node has taken over: makers could not
cancel meanwhile. The engine cannot tell that from a quiet market, so the leader logs a RESUME.
"""

from collections.abc import Callable
from typing import Final

from quorumbook.node.engine.records.waiting_order import CANCELLED
from quorumbook.node.gateway.gateway import Gateway
from quorumbook.node.machine import Machine
from quorumbook.node.protocol.encoding import encode_resume

STALL_NS: Final = 250_000_000
"""A leader has stalled if it has proposed nothing for this long although an order was due."""


class StallNotice:
    """Stands between the gateway's queue of commands and the proposer."""

    def __init__(self, machine: Machine, gateway: Gateway, stamp: Callable[[], int]) -> None:
        """`stamp` returns the timestamp that the next log entry would get."""
        self._machine = machine
        self._gateway = gateway
        self._stamp = stamp
        self._taken_ns = 0

    def take(self, max_bytes: int) -> tuple[list[bytes], int] | None:
        """Return the records for the next log entry. After a stall, they begin with a RESUME."""
        state = self._machine.venue.state
        waiting = state.next_waiting() if state.delays.count else None
        if waiting is not None and waiting.due_ns != CANCELLED and state.rules_version >= 6:
            now_ns = self._stamp()
            if now_ns - max(waiting.due_ns, state.stamp_ns, self._taken_ns) > STALL_NS:
                self._gateway.command_queue.add_internal(encode_resume())
            self._taken_ns = now_ns
        return self._gateway.take(max_bytes)
