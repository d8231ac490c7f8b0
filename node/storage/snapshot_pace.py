"""Decides how fast a large snapshot is written, so that orders hardly wait for it.

All nodes take a snapshot at the same log index. If they wrote it as fast as they can, the whole
cluster would slow down at once. So the work is spread over the first part of the interval until the
next snapshot, and it speeds up if the log grows faster than it proceeds.
"""

from collections.abc import Callable
from typing import Final, NamedTuple

LARGE_PAGES: Final = 500
"""A snapshot with fewer changed pages is over too soon to be worth spreading."""
SLICE_NS: Final = 1_000_000
"""How long the event loop encodes at a time if the snapshot is small or urgent."""
_PACED_SLICE_NS: Final = 500_000
_REST_SECONDS: Final = 0.004
_LONGEST_SLICE_NS: Final = 4_000_000
_ENCODED_BY: Final = 0.3
"""The share of the interval by which all pages should be encoded."""
_FAR_BEHIND: Final = 0.1
"""If the encoding lacks this share of the pages, it takes the longest slices."""
_URGENT_FROM: Final = 0.6
"""The share of the interval from which nothing rests any more."""
_IDLE_NS: Final = 1_000_000_000
"""After this time without a log entry, no order waits for the snapshot."""


class Slice(NamedTuple):
    """For how long the event loop encodes pages, and how long it leaves them alone afterwards."""

    work_ns: int
    rest_seconds: float


class SnapshotPace:
    """The pace of one snapshot."""

    def __init__(
        self, log_share: Callable[[], float], now_ns: Callable[[], int], *, is_large: bool
    ) -> None:
        """`log_share` returns how far the log is on its way to the next snapshot, from 0 to 1."""
        self._log_share = log_share
        self._now_ns = now_ns
        self._must_hurry = not is_large
        self._share, self._share_since_ns = log_share(), now_ns()

    def hurry(self) -> None:
        """Stop resting, because something waits for this snapshot to end."""
        self._must_hurry = True

    def is_urgent(self) -> bool:
        """Return whether the snapshot should be finished as fast as possible."""
        if self._must_hurry:
            return True
        share, now_ns = self._log_share(), self._now_ns()
        if share != self._share:
            self._share, self._share_since_ns = share, now_ns
        return share >= _URGENT_FROM or now_ns - self._share_since_ns > _IDLE_NS

    def next_slice(self, encoded_share: float) -> Slice:
        """Return the next slice, when that share of the pages is encoded."""
        if self._must_hurry:
            return Slice(SLICE_NS, 0)
        behind = self._log_share() / _ENCODED_BY - encoded_share
        if behind > 0:
            work_ns = _PACED_SLICE_NS + behind / _FAR_BEHIND * _LONGEST_SLICE_NS
            return Slice(min(_LONGEST_SLICE_NS, int(work_ns)), 0)
        return Slice(SLICE_NS, 0) if self.is_urgent() else Slice(_PACED_SLICE_NS, _REST_SECONDS)
