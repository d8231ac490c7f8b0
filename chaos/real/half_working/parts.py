"""What the faults and the checker need of a whole, running exchange."""

from collections.abc import Mapping
from pathlib import Path
from typing import Any, Protocol

from quorumbook.chaos.real.half_working.relay import Relay
from quorumbook.config import Endpoint


class Parts(Protocol):
    """A part has a name such as "node 2", "recorder 1" or "database"."""

    data: Path
    """An operator's folder. It has the key of the funded trader `bot`."""
    market: int
    provider: Relay
    """Stands in front of one of three chain providers."""
    health: Mapping[str, Endpoint]
    """Where each program serves `/readyz` and `/metrics`."""
    election_seconds: float
    """The nodes' longest election timeout."""

    def processes(self, name: str) -> list[int]:
        """Return the processes that a part has now."""

    def start(self, name: str) -> None:
        """Start a program that has ended."""

    def request(self, user: int, method: str, path: str, body: object) -> tuple[int, Any]:
        """Return the status and JSON that user 0 or 1 gets. Raises OSError or ValueError."""

    def deposit(self) -> None:
        """Send a deposit to the vault, through a healthy provider."""
