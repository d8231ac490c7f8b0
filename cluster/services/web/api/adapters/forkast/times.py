"""Times as Forkast's client reads them (ISO 8601)."""

from datetime import UTC, datetime
from typing import Final

from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

UNKNOWN_START: Final = "1970-01-01T00:00:00Z"
NEVER: Final = "9999-12-31T23:59:59Z"
"""The client takes no event without its times."""


def moment(time_ns: int) -> str:
    """Return a time of the log."""
    seconds = time_ns // NANOSECONDS_PER_SECOND
    return datetime.fromtimestamp(seconds, UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
