"""The events themselves, as the exchange sent them."""

import zlib
from collections.abc import Iterator
from typing import Final

from quorumbook.client.history.database import Transaction
from quorumbook.client.history.moved_months import newest_row
from quorumbook.node.protocol.event_routes import behind_position

WHOLE_ENTRY: Final = (1 << 31) - 1
"""As an ordinal: behind all events of a log entry."""


def unpack_frames(packed: bytes) -> bytes:
    """Return the events in a row of the table."""
    return zlib.decompress(packed)


def frames_after(
    transaction: Transaction,
    feed: int,
    log_index: int,
    ordinal: int = WHOLE_ENTRY,
    *,
    earliest_ns: int = 0,
) -> Iterator[bytes]:
    """Yield the events of a feed behind a position, in log order, some at a time.

    Rows that begin before `earliest_ns` are not read.
    """
    # The conditions with one column are those that PostgreSQL sends to other servers.
    find_start = (
        "SELECT stamp_ns, log_index, ordinal FROM history_log WHERE feed = ? AND log_index <= ? "
        "AND (log_index, ordinal) <= (?, ?) AND stamp_ns >= ? "
        "ORDER BY log_index DESC, ordinal DESC LIMIT 1"
    )
    start = newest_row(transaction, find_start, (feed, log_index, log_index, ordinal), earliest_ns)
    since_ns, *first = start or (earliest_ns, 0, 0)
    rows = transaction.iterate(
        "SELECT frames FROM history_log WHERE feed = ? AND log_index >= ? "
        "AND (log_index, ordinal) >= (?, ?) AND stamp_ns >= ? ORDER BY log_index, ordinal",
        (feed, first[0], *first, since_ns),
        size=8,
    )
    for packed in rows:
        for (one,) in packed:
            frames = behind_position(unpack_frames(one), log_index, ordinal)
            if frames:
                yield frames
