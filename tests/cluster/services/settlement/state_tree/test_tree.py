"""The tree follows differences, proves its leaves, and can be rebuilt."""

from copy import deepcopy
from random import Random
from typing import Any

import pytest

from quorumbook.cluster.runtime.chain.payload import MarketMoved, Payload, PoolBegun, PoolMoved
from quorumbook.cluster.services.settlement.state_tree.difference import DataError, Difference
from quorumbook.cluster.services.settlement.state_tree.encoding import encode
from quorumbook.cluster.services.settlement.state_tree.leaves import AccountLeaf, PoolLeaf
from quorumbook.cluster.services.settlement.state_tree.merkle import MerkleTree, root_from
from quorumbook.cluster.services.settlement.state_tree.tree import Proof, rebuild
from tests.cluster.services.settlement.state_tree.examples import FIRST, first_tree, second
from tests.cluster.services.settlement.state_tree.reference import fold, root_of
from tests.support.settlement.publisher import Publisher


def test_incremental_root_equals_the_root_from_scratch() -> None:
    random, tree = Random(1), MerkleTree(33)
    places = (*range(20), 2**32 - 1, 2**32, 2**32 + 9, 2**33 - 1)
    nodes: dict[int, bytes] = {}
    for _ in range(100):
        chosen = random.sample(places, random.randint(0, 8))
        changed = {at: random.choice((None, random.randbytes(32))) for at in chosen}
        tree.update(changed)
        nodes = {at: node for at, node in {**nodes, **changed}.items() if node is not None}
        assert tree.root == fold(nodes)
        assert all(root_from(node, tree.path(at)) == tree.root for at, node in nodes.items())
    tree.update(dict.fromkeys(places))
    assert tree.root == bytes(32)


def test_large_account_has_a_leaf_for_every_128_pairs() -> None:
    publisher, held = Publisher(), 0
    for account in (2, 3):
        publisher.enter(account, 10**9)
    publisher.netting.apply_payload(Payload(tuple(PoolBegun(9, (m,)) for m in range(1, 257))))
    for positions, leaves in ((127, 1), (128, 2), (256, 3), (255, 2), (0, 1)):
        lots = 1 if positions > held else -1
        markets = range(257 - max(positions, held), 257 - min(positions, held))
        moved = tuple(PoolMoved(m, 0, (MarketMoved(m, ((2, lots), (3, -lots))),)) for m in markets)
        paid = 5_000 * (held - positions)
        publisher.netting.apply_payload(Payload(moved=moved, cash=((2, paid), (3, paid))))
        held, root = positions, publisher.publish()

        proofs = publisher.tree.prove_account(3)
        assert len(proofs) == leaves
        assert all(proof.is_valid(root) for proof in proofs)
        assert root == root_of(publisher.ledger, {2: 10**9, 3: 10**9})


def test_account_that_never_traded_has_a_leaf_with_its_cash() -> None:
    (proof,) = first_tree().prove_account(1)

    assert proof.leaf == AccountLeaf(bytes.fromhex("00000001 00000000 0000000000000000"))


def test_state_tree_rejects_wrong_merkle_proofs() -> None:
    tree = first_tree()
    root, (account,), pool = tree.root(), tree.prove_account(2), tree.prove_pool(10)
    assert isinstance(account.leaf, AccountLeaf)
    assert isinstance(pool.leaf, PoolLeaf)
    content, path = account.leaf.content, account.path
    wrong_leaves = (
        pool.leaf._replace(locked=50_001),
        pool.leaf._replace(resolve_by=0),
        pool.leaf._replace(markets=(10, 11, 13)),
        pool.leaf._replace(prices=(0, 0, 10_000)),
    )
    wrong = [
        *(Proof(leaf, pool.path) for leaf in wrong_leaves),
        *(Proof(AccountLeaf(one), path) for one in (content[:-12], content[:-1] + b"\6")),
        *(Proof(account.leaf, one) for one in (path[1:], path[:-1], path[::-1], (*path, root))),
        Proof(account.leaf, pool.path),
        Proof(account.leaf, (b"", *path)),
        # The two children of an inner node, as the content of a leaf.
        Proof(AccountLeaf(b"".join(sorted((account.leaf.digest(), path[0])))), path[1:]),
    ]

    assert account.is_valid(root)
    assert pool.is_valid(root)
    assert not any(proof.is_valid(root) for proof in wrong)
    tree.apply(encode(second(amounts={0: {2: -1}})))
    assert not account.is_valid(tree.root())


def test_unknown_account_and_removed_pool_have_no_proof() -> None:
    tree = first_tree()
    tree.apply(encode(second(removed_pools=frozenset((7,)), amounts={7: {2: -10, 3: 10}})))

    with pytest.raises(KeyError):
        tree.prove_pool(7)
    with pytest.raises(KeyError):
        tree.prove_account(4)


EMPTIED = {"removed_pools": frozenset((7,)), "amounts": {7: {2: -10, 3: 10}}}


@pytest.mark.parametrize(
    ("sections", "problem"),
    [
        ({"sequence": 1}, "does not follow batch 1"),
        ({"sequence": 3}, "does not follow batch 1"),
        ({"sequence": 1, "is_whole": True, "accounts_before": 0}, "does not follow batch 1"),
        ({"is_whole": True}, "expects 3 accounts, but there are 0"),
        ({"accounts_before": 4}, "expects 4 accounts"),
        ({"new_accounts": (2**63,)}, "cash of account 4 is out of range"),
        ({"new_pools": {9: (9, 11)}}, "market 11 is in two pools"),
        ({"new_pools": {20: (20, 21), 21: (21,)}}, "market 21 is in two pools"),
        ({"dates": {11: 1}}, "pool 11 changes, but is unknown"),
        ({"dates": {7: 2**40 - 1_000}}, "date of pool 7"),
        ({"dates": {7: -1_001}}, "date of pool 7"),
        ({"collateral": {7: -100_001}}, "collateral of pool 7"),
        ({"collateral": {7: 2**63 - 100_000}}, "collateral of pool 7"),
        ({"amounts": {7: {1: -(2**62)}}}, "collateral of pool 7"),
        ({"prices": {8: 1}}, "market 8 gets a price"),
        ({"prices": {12: 0}}, "final price already"),
        ({"amounts": {0: {1: 1}, 8: {2: 1}}}, "market 8 has positions, but no pool"),
        ({"amounts": {7: {2: 2**63 - 10}}}, "account 2 is out of range in market 7"),
        ({"amounts": {0: {1: -(2**63) - 1}}}, "account 1 is out of range in market 0"),
        ({"removed_pools": frozenset((11,))}, "pool 11 is removed, but unknown"),
        ({**EMPTIED, "amounts": {7: {2: -10}}}, "market 7 has positions"),
        ({**EMPTIED, "amounts": {7: {1: 1, 2: -10, 3: 10}}}, "market 7 has positions"),
        ({**EMPTIED, "collateral": {7: -1}}, "unknown or removed"),
        ({**EMPTIED, "prices": {7: 1}}, "unknown or removed"),
    ],
)
def test_inapplicable_state_diff_leaves_the_state_tree_unchanged(
    sections: dict[str, Any], problem: str
) -> None:
    tree = first_tree()
    before = deepcopy(vars(tree.state)), tree.root()

    with pytest.raises(DataError, match=problem):
        tree.apply(encode(second(**sections)))

    assert (vars(tree.state), tree.root()) == before


def test_full_state_replaces_all_earlier_contents_of_the_state_tree() -> None:
    whole = Difference(sequence=9, is_whole=True, new_accounts=(0, 0), new_pools={3: (3,)})
    later = Difference(sequence=10, accounts_before=2, prices={3: 1})
    tree = first_tree()
    tree.root()
    tree.apply(encode(whole))
    tree.apply(encode(later))

    rebuilt = rebuild([encode(FIRST), [b"bad"], [], encode(whole), encode(later)], tree.root())

    assert list(rebuilt.state.pools) == [3]


def test_state_tree_rebuild_fails_if_batches_are_missing() -> None:
    tree, chunks = first_tree(), encode(second(amounts={0: {1: 1, 2: -1}}))
    tree.apply(chunks)

    with pytest.raises(DataError, match="batch 2: it does not follow batch 0"):
        rebuild([chunks], tree.root())
    with pytest.raises(DataError, match="up to batch 1 gives root"):
        rebuild([encode(FIRST)], tree.root())


def test_state_of_several_chunks_is_rebuilt() -> None:
    tree = first_tree(new_accounts=tuple(range(2**62, 2**62 + 9_000)))
    chunks = encode(tree.state.whole())

    assert len(chunks) == 2
    assert rebuild([chunks], tree.root()).state.accounts == tree.state.accounts


@pytest.mark.parametrize(
    "sections",
    [
        {"new_accounts": (0,)},
        {"new_pools": {8: (8,)}},
        {"dates": {7: 1}},
        {"collateral": {7: 1}},
        {"prices": {11: 0}},
        {"amounts": {11: {1: -1}}},
        EMPTIED,
    ],
)
def test_each_section_of_a_state_diff_alone_updates_the_root_hash(sections: dict[str, Any]) -> None:
    tree = first_tree()
    before = tree.root()
    tree.apply(encode(second(**sections)))

    assert tree.root() != before
    assert rebuild([encode(tree.state.whole())], tree.root()).state.pools == tree.state.pools
