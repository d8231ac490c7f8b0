"""Rebuilds the state and its tree from the chain alone."""

from typing import NamedTuple

from quorumbook.cluster.runtime.chain.vault_chain import RootChain
from quorumbook.cluster.services.settlement.published.batches import (
    PublishedBatch,
    Show,
    show_nothing,
    since_whole_state,
)
from quorumbook.cluster.services.settlement.published.downloads import with_chunks
from quorumbook.cluster.services.settlement.state_tree.chunks import is_whole_state
from quorumbook.cluster.services.settlement.state_tree.difference import DataError, Difference
from quorumbook.cluster.services.settlement.state_tree.tree import StateTree


class WrongRootError(DataError):
    """The data of a batch is well-formed, but does not lead to the root that was signed."""


class Rebuilt(NamedTuple):
    """The tree after a batch. Before the first batch, it is empty."""

    tree: StateTree
    batch: PublishedBatch | None


async def rebuilt(
    chain: RootChain, sequence: int | None = None, show: Show = show_nothing
) -> Rebuilt:
    """Return the tree after a batch, by default the last one. Reads from the last whole state on.

    Raises ChainError if the chain's nodes fail, and DataError if a quorum has signed bad data.
    """
    if sequence is None:
        sequence = (await chain.progress("latest")).sequence
    tree, batches = StateTree(), await since_whole_state(chain, sequence, show)
    if not batches:
        return Rebuilt(tree, None)
    async for batch, chunks in with_chunks(chain, batches, show):
        apply_chunks(tree, batch, chunks)
    show("computing the root")
    check_root(tree, batches[-1])
    return Rebuilt(tree, batches[-1])


def apply_chunks(tree: StateTree, batch: PublishedBatch, chunks: list[bytes]) -> Difference:
    """Apply a batch's data, and return it. After a DataError the tree must not be used."""
    if not chunks:
        raise DataError(f"batch {batch.sequence} names a chunk twice")
    if is_whole_state(chunks) != batch.payload.is_whole:
        raise DataError(f"batch {batch.sequence}: payload and chunks differ in their kind")
    try:
        difference = tree.apply(chunks)
    except DataError as error:
        is_named = str(error).startswith(f"batch {batch.sequence}")
        raise DataError(error if is_named else f"batch {batch.sequence}: {error}") from None
    if tree.state.sequence != batch.sequence:
        raise DataError(f"batch {batch.sequence} has the data of batch {tree.state.sequence}")
    return difference


def check_root(tree: StateTree, batch: PublishedBatch) -> None:
    """Raise WrongRootError unless the tree has the batch's root."""
    if tree.root() != batch.header.liabilities_root:
        raise WrongRootError(
            f"batch {batch.sequence} has the root {batch.header.liabilities_root.hex()}, but the "
            f"published data gives {tree.root().hex()}"
        )
