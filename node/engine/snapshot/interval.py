"""How many bytes of log lie between two snapshots."""

from typing import Final

from mypy_extensions import i64

from quorumbook.node.domain import limits, records, since
from quorumbook.node.engine.state.state import State

GROWING_RULES: Final = since.GROWING_SNAPSHOT_INTERVAL
"""The first rules under which the interval grows with the state."""


def snapshot_interval(state: State) -> i64:
    """Return the limit `checkpoint_bytes`, or the size of a large state if that is more.

    Under load nearly every page changes between two snapshots, so a snapshot costs time in
    proportion to the state. With a fixed interval, it would take most of a large exchange's time.
    All nodes must get the same result, so the size is computed from the numbers of records.
    """
    least: i64 = state.limits[limits.CHECKPOINT_BYTES]
    if state.rules_version < GROWING_RULES:
        return least
    size: i64 = (
        state.orders.table.count * records.ORDER_SIZE
        + state.position_pages.count * records.POSITION_SIZE
        + state.account_pages.count * records.ACCOUNT_SIZE
    )
    return size if size > least else least  # noqa: FURB136 - max() would box the numbers
