"""A ledger that publishes its batches as chunks."""

from quorumbook.cluster.runtime.chain.typed_data import entry_hash
from quorumbook.cluster.runtime.chain.vault_chain import DEPOSITED, Entry
from quorumbook.cluster.services.settlement.ledger.ledger import Ledger
from quorumbook.cluster.services.settlement.state_tree.encoding import encode
from quorumbook.cluster.services.settlement.state_tree.netting import Netting
from quorumbook.cluster.services.settlement.state_tree.tree import StateTree


class Publisher:
    """Does a settler's work on the tree. The owner of account n has the address n."""

    def __init__(self) -> None:
        """Start with a new vault."""
        self.ledger = Ledger(1, bytes(20), (1).to_bytes(20, "big"), version=2)
        self.netting = Netting(self.ledger)
        self.tree = StateTree()
        self.batches: list[list[bytes]] = []

    def enter(self, account: int, amount: int, kind: int = DEPOSITED) -> None:
        """Apply the next entry of the inbox."""
        index = self.ledger.inbox_count + 1
        fields = (index, kind, account, account.to_bytes(20, "big"), amount.to_bytes(32, "big"))
        self.netting.apply_entry(Entry(*fields, entry_hash(self.ledger.inbox_hash, *fields)))

    def publish(self) -> bytes:
        """Close the batch, apply its chunks to the tree, and return the root."""
        self.batches.append(encode(self.netting.close(self.tree.state)))
        self.tree.apply(self.batches[-1])
        return self.tree.root()
