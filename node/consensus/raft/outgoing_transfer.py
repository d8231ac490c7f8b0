"""The state of a snapshot that the leader is sending to one peer."""

from typing import Protocol


class SnapshotCopy(Protocol):
    """A copy of the snapshot that stays as it is while it is sent."""

    index: int
    """The snapshot ends at this index or later."""
    size: int
    blake3: bytes

    def read(self, offset: int, size: int) -> bytes:
        """Return the bytes at `offset`."""

    def close(self) -> None:
        """Delete the copy."""


class OutgoingTransfer:
    """One transfer to one peer."""

    def __init__(self, number: int, started_at: float) -> None:
        """Wait for the copy."""
        self.number = number
        self.copy: SnapshotCopy | None = None
        self.sent = 0
        self.taken = 0
        self.progress_at = started_at
        self.cancelled = False
