"""How long a node still needs for the committed entries that it has not applied."""

from typing import Final

LONG_SECONDS: Final = 1.0
_FEWEST_SLICES: Final = 10
"""One slow entry says nothing about the others."""


class ApplyBacklog:
    """Estimates that time from the speed since the backlog began.

    A leader serves nobody before it has applied its log. So while the backlog is long, waiting for
    another leader costs nothing, also if all nodes have one.
    """

    def __init__(self, now: float, applied_index: int) -> None:
        """Begin after a slice that has left committed entries."""
        self._began_at = now
        self._first_index = applied_index
        self._slices = 0
        self.is_long = False

    def update(self, now: float, applied_index: int, commit_index: int) -> None:
        """Estimate again after another such slice."""
        self._slices += 1
        seconds_each = (now - self._began_at) / max(1, applied_index - self._first_index)
        seconds_left = seconds_each * (commit_index - applied_index)
        self.is_long = self._slices >= _FEWEST_SLICES and seconds_left > LONG_SECONDS
