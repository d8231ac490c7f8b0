"""Checks that exactly the commands without an outcome were reported as lost.

The cluster itself must lose nothing. It may forget a session to make room for others, or when its
key is revoked. The clients of a run have far fewer sessions than the limits allow, their keys stay
valid, and they never have more commands without a reply than their window. So there is no excuse.
"""

from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Final

from quorumbook.chaos.history import Operation, Outcome
from quorumbook.chaos.real.clients.recording import losses

LOSSES: Final = "a session knows what it has lost"
KEPT: Final = "sessions in use are kept"


class LossCheck:
    """Compares one session's recording with the losses that it reported."""

    def __init__(self, recording: Path) -> None:
        """Read the reported losses."""
        self._name = recording.name
        declared, self._ended, reasons = losses(recording)
        self.declared: Final = sum(last - first + 1 for first, last in declared)
        """Number of commands, once for each report."""
        self._lost = {sequence for first, last in declared for sequence in range(first, last + 1)}
        self.forgotten: Final = [f"session of {self._name}: {reason}" for reason in reasons]
        """Why the cluster lost the session, or replies to it."""
        self.wrong: list[str] = []
        self.looked = 0
        """How many commands were looked at."""

    def watch(self, operations: Iterable[Operation]) -> Iterator[Operation]:
        """Yield `operations`, all of the session's, and check its losses."""
        unsent = set(self._lost)
        for operation in operations:
            if operation.sequence:
                unsent.discard(operation.sequence)
                self._look(operation)
            yield operation
        if unsent:
            self._complain(min(unsent), "was declared lost, and never sent")

    def _look(self, operation: Operation) -> None:
        self.looked += 1
        lost = operation.sequence in self._lost
        known = operation.outcome != Outcome.UNKNOWN
        if lost and known:
            self._complain(
                operation.sequence,
                f"was declared lost, and ended {operation.outcome.name} at index "
                f"{operation.log_index}",
            )
        if self._ended and not lost and not known:
            self._complain(operation.sequence, "has no outcome, and was not reported as lost")

    def _complain(self, sequence: int, what: str) -> None:
        self.wrong.append(f"session of {self._name}: sequence {sequence} {what}")
