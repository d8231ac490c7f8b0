"""The Merkle sum tree of liabilities proves each account's cash and the total owed."""

import msgspec
import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorumbook.client.inclusion import EMPTY, InclusionError, joined, leaf
from quorumbook.cluster.services.settlement.old_vaults.liabilities import Liabilities


def owner(account: int) -> bytes:
    """Return an address for an account."""
    return account.to_bytes(20, "big")


changes = st.lists(st.dictionaries(st.integers(0, 40), st.integers(0, 10**15)), max_size=6)


@given(changes, st.integers(1, 41))
def test_incrementally_updated_tree_equals_a_tree_built_at_once(
    steps: list[dict[int, int]], first: int
) -> None:
    cash = dict.fromkeys(range(1, first + 1), 5)
    tree = Liabilities()
    tree.update((account, owner(account), amount) for account, amount in cash.items())
    for step in steps:
        new = {(place % (len(cash) + 1)) + 1: amount for place, amount in step.items()}
        tree.update((account, owner(account), amount) for account, amount in new.items())
        cash.update(new)
    whole = Liabilities()
    whole.update((account, owner(account), amount) for account, amount in cash.items())

    assert tree.root == whole.root
    assert tree.owed == sum(cash.values())
    for account, amount in cash.items():
        proof = tree.prove(account, owner(account))
        assert proof.cash == amount
        assert proof.owed(tree.root) == tree.owed


def test_altered_inclusion_proof_is_refused() -> None:
    tree = Liabilities()
    tree.update((account, owner(account), 100 * account) for account in range(1, 6))
    proof = tree.prove(3, owner(3))
    siblings = list(proof.siblings)
    siblings[0] = (siblings[0][0], siblings[0][1] - 1)
    for wrong in (
        msgspec.structs.replace(proof, cash=301),
        msgspec.structs.replace(proof, owner=owner(4)),
        msgspec.structs.replace(proof, account=4),
        msgspec.structs.replace(proof, account=3 + 8),
        msgspec.structs.replace(proof, account=0),
        msgspec.structs.replace(proof, siblings=proof.siblings[:-1]),
        msgspec.structs.replace(proof, siblings=tuple(siblings)),
    ):
        with pytest.raises(InclusionError):
            wrong.owed(tree.root)


def test_liability_proof_with_a_negative_or_overflowing_sum_is_refused() -> None:
    """A negative or overflowing sum could hide a liability."""
    left = leaf(1, owner(1), 2**63)
    for right in (leaf(2, owner(2), 2**63), (bytes(32), -1)):
        with pytest.raises(InclusionError):
            joined(left, right)
    with pytest.raises(InclusionError):
        leaf(1, owner(1), -1)
    assert joined(EMPTY, EMPTY) == EMPTY
