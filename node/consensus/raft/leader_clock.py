"""The time that a leader stamps on entries: log time, which follows the clocks of a majority."""

from collections.abc import Callable, Collection
from typing import Final

OFF_LIMIT_NS: Final = 500_000_000
"""A node whose clock is further than this from the median of the quorum's should not lead."""
FRESH_NS: Final = 2_000_000_000
"""How long a peer's clock reading counts after it was received."""
_JUMP_NS: Final = 1_000_000_000
"""A step ahead by more than this is reported."""


class LeaderClock:
    """Issues timestamps that never decrease and never run ahead of a majority of the clocks.

    Between timestamps, time advances with the monotonic clock. Two limits correct it, both from the
    wall clocks of the nodes heard recently:

    - If a majority of the cluster's clocks are ahead, the timestamp jumps forward to them. So it is
      right at once when machines wake up, or when slow clocks are corrected.

    - If a majority of the clocks are behind, the timestamp is too early. The log cannot go back, so
      time advances at half speed until the clocks have caught up. It does not stop, because order
      rates, background jobs and auctions depend on it.

    While a node is missing, the clocks of the others may disagree, and it is unknown which one is
    wrong. Differences between them are then not corrected.

    A follower copies the leader's timestamp from every message, so a new leader continues where the
    old one stopped. A process that never heard a leader starts with the time that a majority have
    reached.
    """

    def __init__(
        self, wall_ns: Callable[[], int], monotonic_ns: Callable[[], int], nodes: int
    ) -> None:
        """Read this node's clocks through the two callables; the cluster has `nodes` nodes."""
        self._wall_ns = wall_ns
        self._monotonic_ns = monotonic_ns
        self._quorum = nodes // 2 + 1
        self._heard: dict[int, tuple[int, int]] = {}
        self._readings: list[tuple[int, int]] = []
        """The values of `_heard`. The list is replaced as a whole, as the HTTP thread reads it."""
        self._stamp = (0, monotonic_ns())
        """The last timestamp issued or received, and when.

        They are one tuple, because the HTTP thread reads them.
        """
        self._anchored = False
        self._floor = 0
        self._jumped_ns = 0

    def set_voters(self, voters: Collection[int]) -> None:
        """Follow a majority of these nodes from now on, and forget the clocks of others."""
        self._quorum = len(voters) // 2 + 1
        self._heard = {peer: heard for peer, heard in self._heard.items() if peer in voters}
        self._readings = list(self._heard.values())

    def wall_ns(self) -> int:
        """Return this node's wall clock, as sent to peers."""
        return self._wall_ns()

    def update_from_peer(self, peer: int, wall_ns: int) -> None:
        """Store what a peer's wall clock shows now."""
        now = self._monotonic_ns()
        self._heard[peer] = (wall_ns - now, now)
        self._readings = list(self._heard.values())

    def update_from_leader(self, stamp_ns: int) -> None:
        """Copy the leader's timestamp."""
        self._stamp = stamp_ns, self._monotonic_ns()
        self._anchored = True

    def not_before(self, stamp_ns: int) -> None:
        """Never issue a timestamp below `stamp_ns`, which an entry in the log has."""
        self._floor = max(self._floor, stamp_ns)

    def next_stamp_ns(self) -> int:
        """Return the timestamp for an entry created now, in ns since 1970.

        It is never below an earlier one.
        """
        now = self._monotonic_ns()
        clocks = self._clocks(now)
        if self._anchored:
            value = self._corrected(now, clocks)
        else:
            value = clocks[max(0, len(clocks) - self._quorum)]
            self._anchored = True
        self._floor = max(self._floor, value)
        self._stamp = self._floor, now
        return self._floor

    def _corrected(self, now: int, clocks: list[int]) -> int:
        """Return the time after the last timestamp, corrected by the clocks of a majority."""
        stamp, at = self._stamp
        steady = stamp + now - at
        if len(clocks) < self._quorum:
            return steady
        # The highest time that a majority have reached, the lowest that a majority have not passed.
        reached, not_passed = clocks[-self._quorum], clocks[self._quorum - 1]
        if steady < reached:
            if reached - steady > _JUMP_NS:
                self._jumped_ns += reached - steady
            return reached
        if steady > not_passed:
            return max(not_passed, stamp + (now - at) // 2)  # Rounds down.
        return steady

    def take_jump_ns(self) -> int:
        """Return how far time has jumped forward since the last call; 0 for small corrections."""
        jumped, self._jumped_ns = self._jumped_ns, 0
        return jumped

    def _clocks(self, now: int) -> list[int]:
        clocks = [self._wall_ns()]
        for offset, at in self._readings:
            if now - at <= FRESH_NS:
                clocks.append(offset + now)
        clocks.sort()
        return clocks

    @property
    def log_time_ns(self) -> int:
        """Return an estimate of the next timestamp; on a follower, from the leader's messages.

        It is this node's wall clock while the log timestamp is unknown.
        """
        if not self._anchored:
            return self._wall_ns()
        stamp, at = self._stamp
        return max(self._floor, stamp + self._monotonic_ns() - at)

    @property
    def log_offset_ns(self) -> int:
        """How far log time is ahead of this node's wall clock."""
        return self.log_time_ns - self._wall_ns()

    @property
    def offset_ns(self) -> int:
        """Return how far this node's clock is ahead of the nearest median of the clocks heard.

        0 without a quorum. If two clocks disagree, it is unknown which one is wrong, so neither
        counts as wrong.
        """
        clocks = self._clocks(self._monotonic_ns())
        if len(clocks) < self._quorum:
            return 0
        ours = self._wall_ns()
        low, high = clocks[(len(clocks) - 1) // 2], clocks[len(clocks) // 2]
        if ours > high:
            return ours - high
        return min(0, ours - low)

    @property
    def has_peer_clocks(self) -> bool:
        """Return whether timestamps depend on more than this node's own clock.

        They do once it has received a leader's timestamp or the clocks of a quorum.
        """
        return self._anchored or len(self._clocks(self._monotonic_ns())) >= self._quorum

    @property
    def differs_from_quorum(self) -> bool:
        """Whether this node's clock disagrees with the quorum's: others lead better."""
        return abs(self.offset_ns) > OFF_LIMIT_NS
