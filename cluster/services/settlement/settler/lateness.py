"""How long a batch that could be on the chain has been missing there."""

from typing import Final

import structlog

LATE_S: Final = 600.0
"""Time after which a person must look: batches normally settle within a minute."""
_log = structlog.get_logger()


class Lateness:
    """Times the next batch from the moment at which it is first named."""

    def __init__(self, event: str = "batch_not_on_chain") -> None:
        """Log `event` for a batch that is late."""
        self._event: Final = event
        self._sequence = 0
        self._since = 0.0
        self._is_told = False
        self.seconds = 0.0
        """How long it has waited; 0 while none does."""

    def pass_to(self, sequence: int) -> None:
        """Drop the batches before `sequence`, which are on the chain."""
        if self._sequence < sequence:
            self._sequence, self.seconds = 0, 0.0

    def update(self, sequence: int, now: float, reason: str) -> None:
        """Store which batch is waiting, 0 for none, and why it could not be sent, if known.

        Logs an error once for each batch that is late.
        """
        if sequence != self._sequence:
            self._sequence, self._since, self._is_told = sequence, now, False
        self.seconds = now - self._since if sequence else 0.0
        if self.seconds >= LATE_S and not self._is_told:
            self._is_told = True
            _log.error(
                self._event,
                sequence=sequence,
                minutes=int(self.seconds // 60),  # rounds down
                reason=reason or "it was sent, and no block has it",
            )
