"""A small solvent state, as the difference of batch 1."""

from typing import Any

from msgspec.structs import replace

from quorumbook.cluster.services.settlement.state_tree.difference import Difference
from quorumbook.cluster.services.settlement.state_tree.encoding import encode
from quorumbook.cluster.services.settlement.state_tree.tree import StateTree

CREDITED = {2: 1_000_000, 3: 1_000_000}
WITHDRAWN = 500
FIRST = Difference(
    sequence=1,
    new_accounts=(0, -90_500, -60_000),
    new_pools={7: (7,), 10: (10, 11, 12)},
    dates={7: 1_000, 10: 2_000},
    collateral={10: 50_000},
    prices={12: 0},
    amounts={7: {2: 10, 3: -10}, 10: {2: 5}, 11: {3: 5}},
)
"""Market 7 is open. The exclusive event has five sets, and market 12 has lost."""


def first_tree(**changes: Any) -> StateTree:
    """Return the tree after batch 1, with other sections where asked."""
    tree = StateTree()
    tree.apply(encode(replace(FIRST, **changes)))
    return tree


def second(**sections: Any) -> Difference:
    """Return a difference that follows batch 1."""
    return replace(Difference(sequence=2, accounts_before=3), **sections)
