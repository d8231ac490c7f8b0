"""Times as text: ISO 8601 in UTC."""

from datetime import UTC, datetime, timedelta
from typing import Final

from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

EPOCH: Final = datetime(1970, 1, 1, tzinfo=UTC)


def at_text(time_ns: int) -> str:
    """Return a time in the form that commands accept, to the microsecond."""
    return (EPOCH + timedelta(microseconds=time_ns // 1_000)).isoformat().replace("+00:00", "Z")


def chain_time(seconds: int) -> str:
    """Return a chain's timestamp, in seconds since 1970, in the form that commands accept."""
    return at_text(seconds * NANOSECONDS_PER_SECOND)
