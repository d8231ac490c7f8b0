"""Batches and chunks of a vault of version 3, on a real chain."""

import pytest

from quorumbook.cluster.runtime.chain.payload import MarketMoved, Payload, PoolBegun, PoolMoved
from quorumbook.cluster.runtime.chain.vault_chain import Batch, ChainError, RefusedError
from quorumbook.cluster.services.settlement.state_tree.root_ledger import SealedBatch
from quorumbook.node.wallet.keccak import keccak
from tests.support.settlement.root_vault import RootVault

pytestmark = pytest.mark.integration

FILL = Payload(
    begun=(PoolBegun(2_000_000_000, (1,)),),
    moved=(PoolMoved(1, 0, (MarketMoved(1, ((2, 10), (3, -10))),)),),
    cash=((2, -40_000), (3, -60_000)),
)
Settled = tuple[RootVault, list[SealedBatch]]


@pytest.fixture(scope="module")
def settled(chain_url: str) -> Settled:
    vault = RootVault(chain_url)
    vault.deposit(4, 500_000)
    vault.deposit(5, 700_000)
    return vault, [vault.settle(FILL), vault.settle(Payload(withdrawals=((2, 460_000),)))]


def test_batches_and_chunks_are_read_as_they_were_sent(settled: Settled) -> None:
    vault, batches = settled
    assert vault.run(lambda chain: chain.terms()).version == 3
    found = vault.run(lambda chain: chain.batches(1, 9))
    assert found == [Batch(one.header, one.payload, one.digest) for one in batches]
    assert vault.run(lambda chain: chain.batches(3, 9)) == []
    chunks = [chunk for batch in batches for chunk in batch.chunks]
    assert vault.run(lambda chain: chain.chunks([keccak(one) for one in chunks])) == chunks
    assert vault.vault.functions.withdrawals(1).call()[:2] == [2, 460_000]


def test_vault_accepts_the_proofs_of_its_root(settled: Settled) -> None:
    vault, batches = settled
    tree = vault.ledger.tree
    root = tree.root()
    for leaf, path in (*tree.prove_account(3), tree.prove_pool(1)):
        proof = (leaf.digest(), path)
        assert vault.run(lambda chain, proof=proof: chain.verify(root, *proof))  # type: ignore[misc]
    assert vault.run(lambda chain: chain.verify(root, bytes(32), [])) is False
    older = batches[0].header.liabilities_root
    assert vault.run(lambda chain: chain.verify(older, bytes(32), [])) is None


def test_batch_does_not_settle_before_its_chunks(settled: Settled) -> None:
    vault, _ = settled
    batch = vault.seal()
    hashes = [keccak(chunk) for chunk in batch.chunks]
    assert vault.run(lambda chain: chain.missing_chunks(hashes)) == hashes
    with pytest.raises(ChainError, match="does not show the event Published"):
        vault.run(lambda chain: chain.chunks(hashes))
    signed = (batch.header, batch.payload, vault.sign(batch.header, batch.payload))
    with pytest.raises(RefusedError, match="NotPublished"):
        vault.run(lambda chain: chain.settle(*signed), sender=0)
