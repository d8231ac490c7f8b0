"""Keeps an outage from using up the time in which a result can be disputed.

While a result is pending, the leader writes an entry every second. So a gap in the log's time is an
outage of the nodes, and none of them has to notice or to admit it. While the nodes commit, windows
run on, even if web processes or resolvers are down.
"""

from typing import Final

from mypy_extensions import i64

from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND
from quorumbook.node.engine.markets.resolution_record import announce_new_end
from quorumbook.node.engine.records.timer import WINDOW_SEARCH
from quorumbook.node.engine.state.state import State

LONGEST_GAP_NS: Final[i64] = 3 * NANOSECONDS_PER_SECOND
"""A longer gap between two entries is an outage."""
LONGEST_RECOVERY_NS: Final[i64] = 60 * NANOSECONDS_PER_SECOND
"""After an outage, clients get as long again to reconnect, but no more than this."""
SEARCHED_AT_ONCE: Final[i64] = 64


def note_gap(state: State, gap_ns: i64) -> None:
    """Extend every challenge window if the gap before this entry was an outage."""
    if gap_ns <= LONGEST_GAP_NS or not state.has_windows_to_guard():
        return
    clock = state.life_pages.window_clock
    # The rest of the last recovery is in the windows already, so a crash loop does not pile it up.
    unused_ns = max(0, clock.recovery_end_ns - (state.stamp_ns - gap_ns))
    recovery_ns = max(unused_ns, min(gap_ns, LONGEST_RECOVERY_NS))
    clock.set(clock.behind_ns + gap_ns + recovery_ns - unused_ns, state.stamp_ns + recovery_ns)
    state.timers.set(WINDOW_SEARCH, 0, state.stamp_ns)


def announce_new_ends(state: State, after: i64) -> None:
    """Publish the new ends of some windows, in markets above this number, and continue soon."""
    for _ in range(SEARCHED_AT_ONCE):
        market = state.market_after(after)
        if market is None:
            return
        announce_new_end(state, market)
        after = market.number
    state.timers.set(WINDOW_SEARCH, after, state.stamp_ns)
