"""Waits until the history has every event before a time. It needs only the database."""

import time
from typing import Final

from quorumbook.client.history.database import Database, Transaction
from quorumbook.client.history.source import require_readable
from quorumbook.cluster.services.history.writer import FEEDS

MARGIN_NS: Final = 5 * 10**9
"""For commands that are being committed, and for a recorder whose clock is ahead of the log's."""
_LOOK_SECONDS: Final = 0.2


def reached_ns(transaction: Transaction, margin_ns: int) -> int:
    """Return a time that the log has reached, although some feeds may be recorded less far."""
    confirmed_ns = require_readable(transaction).confirmed_ns
    ((newest_ns,),) = transaction.rows("SELECT MAX(stamp_ns) FROM history_streams")
    return max(confirmed_ns - margin_ns, int(newest_ns or 0))


def await_recorded(database: Database, until_ns: int, seconds: float, margin_ns: int) -> bool:
    """Return whether all events before a time are recorded within some seconds.

    The log's time never goes back. So one feed with a later event shows up to which log index all
    feeds must be complete. In a quiet exchange, the recorder's last confirmation shows that.
    """
    end, needed = time.monotonic() + seconds, None
    while True:
        with database.transaction(read_only=True) as transaction:
            is_reached = reached_ns(transaction, margin_ns) >= until_ns
            feeds = transaction.rows("SELECT complete_index FROM history_streams")
        indexes = [index for (index,) in feeds] + [0] * (len(FEEDS) - len(feeds))
        if needed is None and is_reached:
            needed = max(indexes)
        if needed is not None and min(indexes) >= needed:
            return True
        if time.monotonic() >= end:
            return False
        time.sleep(_LOOK_SECONDS)
