"""Stops new trades when no settler has reported for two days.

Without settlers, the nodes do not learn of exits or of a freeze, which anybody may cause three days
after an exit. Trades after a freeze would be void.
"""

from typing import Final

from mypy_extensions import i64

from quorumbook.node.domain import since
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND
from quorumbook.node.engine.state.state import State

LONGEST_SILENCE_NS: Final[i64] = 2 * 86_400 * NANOSECONDS_PER_SECOND


def expect_next_report(state: State) -> None:
    """Give the settlers two days from now, if the venue has a vault."""
    vault = state.vault
    if vault is not None and state.rules_version >= since.SILENT_SETTLERS_STOP_ORDERS:
        vault.settlers.set(state.stamp_ns + LONGEST_SILENCE_NS)


def are_settlers_silent(state: State) -> bool:
    """Return whether the settlers' time has passed without a report."""
    vault = state.vault
    return vault is not None and 0 < vault.settlers.silent_at_ns <= state.stamp_ns
