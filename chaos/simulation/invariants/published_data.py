"""Invariants of the data that version 3 of the vault has published."""

from quorumbook.chaos.simulation.chain.root_vault import SimulatedRootVault
from quorumbook.cluster.runtime.chain.vault_chain import Batch
from quorumbook.cluster.services.settlement.state_tree import root_payload
from quorumbook.cluster.services.settlement.state_tree.encoding import encode
from quorumbook.cluster.services.settlement.state_tree.root_ledger import RootLedger, SealedBatch
from quorumbook.cluster.services.settlement.state_tree.solvency import check_solvency
from quorumbook.cluster.services.settlement.state_tree.tree import rebuild


def rebuilt_ledger(vault: SimulatedRootVault) -> RootLedger:
    """Return the balances that owners can prove from the chain alone, with later deposits.

    Raises DataError if a batch's data does not give its root, and SolvencyError if a batch owes
    more or less than the vault has.
    """
    books, withdrawn = RootLedger(vault.terms), 0
    for batch in vault.batches:
        for entry in vault.entries[books.ledger.inbox_count : batch.header.inbox_cursor]:
            books.apply_entry(entry)
        books.take(_with_chunks(vault, batch))
        # Settlers hash only what has changed. An owner may hash everything at once.
        rebuild([encode(books.tree.state.whole())], batch.header.liabilities_root)
        withdrawn += sum(one.amount for one in root_payload.read(batch.payload).payments)
        check_solvency(books.tree.state, books.credited, withdrawn)
    for entry in vault.entries[books.ledger.inbox_count :]:
        books.apply_entry(entry)
    return books


def _with_chunks(vault: SimulatedRootVault, batch: Batch) -> SealedBatch:
    chunks = tuple(vault.published[one] for one in root_payload.read(batch.payload).chunks)
    return SealedBatch(batch.header, batch.payload, batch.digest, chunks)
