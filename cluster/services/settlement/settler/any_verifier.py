"""Chooses the verifier once the chain has named the vault's version."""

from pathlib import Path
from typing import Final, cast

from quorumbook.client.record_types.vault_records import VaultRecord
from quorumbook.cluster.runtime.chain.vault_chain import Chain, Progress, RootChain
from quorumbook.cluster.services.settlement.ledger.ledger import Ledger
from quorumbook.cluster.services.settlement.settler.batch_verifier import BatchVerifier
from quorumbook.cluster.services.settlement.settler.root_verifier import Resources, RootVerifier
from quorumbook.cluster.services.settlement.settler.venue_client import VenueClient
from quorumbook.cluster.services.settlement.settler.verifier import VerifiedBatch, Verifier


class AnyVerifier:
    """Implements `Verifier` for every version of the vault."""

    def __init__(
        self,
        chain: Chain,
        exchange: VenueClient,
        file: Path | None = None,
        resources: Resources | None = None,
    ) -> None:
        """Keep the ledger in `file` with versions 1 and 2, and use `resources` with version 3."""
        self._chain: Final = chain
        self._roots: Final = RootVerifier(cast("RootChain", chain), exchange, resources)
        self._chosen: Verifier = BatchVerifier(chain, exchange, file)
        self._is_chosen = False

    @property
    def ledger(self) -> Ledger | None:
        """Return the ledger, which is another object after each rebuild."""
        return self._chosen.ledger

    @property
    def verified(self) -> dict[int, VerifiedBatch]:
        """Return batches by sequence, from the last that is final."""
        return self._chosen.verified

    @property
    def sequence(self) -> int:
        """Return the last verified batch."""
        return self._chosen.sequence

    @property
    def owed(self) -> int:
        """Return the cash of all accounts after that batch, in micro-USDC."""
        return self._chosen.owed

    async def follow(self, state: VaultRecord) -> None:
        """Verify the batches that the node has sealed. Raises Alarm, ChainError, ClientError."""
        if not self._is_chosen:
            if (await self._chain.terms()).contract.has_root:
                self._chosen = self._roots
            self._is_chosen = True
        await self._chosen.follow(state)

    def compare(self, progress: Progress) -> None:
        """Raise OtherBatchAlarm if the vault's last batch differs from this node's."""
        self._chosen.compare(progress)
