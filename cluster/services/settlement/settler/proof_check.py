"""Has the vault verify proofs from this settler's tree.

Otherwise a difference between the tree and the contract would show only after a freeze.
"""

from typing import Final

from quorumbook.cluster.runtime.chain.vault_chain import RootChain
from quorumbook.cluster.services.settlement.alarms import BadDataAlarm
from quorumbook.cluster.services.settlement.settler.verifier import Verifier


class ProofCheck:
    """Checks the samples of each batch while it is the vault's last."""

    def __init__(self, chain: RootChain, verifier: Verifier) -> None:
        """Check the batches that `verifier` has verified."""
        self._chain: Final = chain
        self._verifier: Final = verifier
        self.proven = 0
        """The last batch whose samples the vault has accepted."""

    async def step(self, posted: int) -> None:
        """Check the vault's last batch, unless that was done. Raises BadDataAlarm, ChainError."""
        batch = self._verifier.verified.get(posted)
        if batch is None or not batch.proofs or posted == self.proven:
            return
        for leaf, path in batch.proofs:
            is_valid = await self._chain.verify(batch.header.liabilities_root, leaf.digest(), path)
            if is_valid is None:
                return
            if not is_valid:
                raise BadDataAlarm(posted, f"the vault rejects the proof of {leaf.digest().hex()}")
        self.proven = posted
