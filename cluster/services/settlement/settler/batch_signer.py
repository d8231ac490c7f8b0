"""Signing what this node has cut, once it is judged."""

import asyncio
from collections.abc import Sequence
from typing import Final

from quorumbook.client.record_types.vault_records import SignatureRecord, VaultRecord, WholeBatch
from quorumbook.cluster.runtime.chain.vault_chain import (
    Chain,
    ChainError,
    VaultSettings,
)
from quorumbook.cluster.runtime.chain.vault_versions import contract_of
from quorumbook.cluster.services.settlement.alarms import NoSignerAlarm
from quorumbook.cluster.services.settlement.settler.backup_wait import BackupWait
from quorumbook.cluster.services.settlement.settler.confirmation_wait import ConfirmationWait
from quorumbook.cluster.services.settlement.settler.lateness import Lateness
from quorumbook.cluster.services.settlement.settler.venue_client import VenueClient
from quorumbook.cluster.services.settlement.settler.verifier import VerifiedBatch, Verifier
from quorumbook.cluster.services.settlement.signers.signatures import SignatureError, signer
from quorumbook.cluster.services.settlement.signers.signers import Signer, Vault

RESEND_S: Final = 30.0
"""Time between two checks that the oldest waiting batch still has this replica's signature."""


class BatchSigner:
    """Adds this replica's signature to every batch that the vault has not settled."""

    def __init__(
        self,
        chain: Chain,
        exchange: VenueClient,
        verifier: Verifier,
        keys: Sequence[Signer],
        backups: BackupWait,
    ) -> None:
        """Sign the batches that `verifier` has verified, once replicas and `backups` allow it.

        The vault accepts one of `keys` now. There are two keys around a rotation.
        """
        self._chain: Final = chain
        self._exchange: Final = exchange
        self._verifier: Final = verifier
        self._keys: Final = keys
        self._backups: Final = backups
        self.confirmations: Final = ConfirmationWait(exchange)
        self._key = keys[0]
        self._has_key = False
        """Whether the vault accepted one of the keys at the last check."""
        self._terms: VaultSettings | None = None
        self._key_set = 0
        self._ledger = verifier.ledger
        self._checked_at = 0.0
        self.signed = 0
        """The last batch that has this replica's signature."""
        self.unposted: Final = Lateness("batch_not_posted")
        """How long the oldest batch that is not posted has been that."""
        self.open_bytes = 0
        """The size of the batch that the node has not sealed yet, with version 3 of the vault."""

    async def step(self, *, withheld: bool) -> None:
        """Verify new batches, and sign them unless they are withheld.

        Raises Alarm, ChainError, ClientError, SignerError.
        """
        state = await self._exchange.state()
        if state is None:
            return
        waiting = state.posted + 1 if state.posted < state.sequence else 0
        clock = asyncio.get_running_loop().time
        self.unposted.update(waiting, clock(), "a majority of settlers has not seen it there")
        self.open_bytes = state.gas if contract_of(state.version).has_root else 0
        self.confirmations.pass_to(state.posted)
        self._backups.pass_to(state.posted)
        await self._verifier.follow(state)
        if withheld:
            return
        if self._verifier.sequence <= state.posted:
            # The others settle without this key, so no batch waits for long enough to show that.
            if not self._has_key:
                await self._check_key()
            return
        await self._check_key()
        # The ledger was rebuilt: batches may differ from before.
        if self._ledger is not self._verifier.ledger:
            self._ledger, self.signed = self._verifier.ledger, 0
        if min(self.unposted.seconds, clock() - self._checked_at) >= RESEND_S:
            self._checked_at = clock()
            await self._check_signature(state.posted + 1)
        await self._sign_waiting(state)

    async def _check_signature(self, sequence: int) -> None:
        """Have batches signed again if a lying leader or a restore has dropped a signature."""
        batch, judged = await self._exchange.batch(sequence), self._verifier.verified.get(sequence)
        if batch is not None and judged is not None and not await self._has_signed(batch, judged):
            self.signed = min(self.signed, sequence - 1)

    async def _sign_waiting(self, state: VaultRecord) -> None:
        last = self._verifier.sequence
        for sequence in range(max(self.signed, state.posted) + 1, last + 1):
            batch = await self._exchange.batch(sequence)
            if batch is None:
                return  # A node that has restarted lacks it until it has replayed its log.
            judged = self._verifier.verified.get(sequence)
            if judged is not None:
                if not await self.confirmations.allows(state, batch, judged, last):
                    return
                if not self._backups.allows(batch.record):
                    return
                await self._sign(state, batch, judged)
            self.signed = sequence

    async def _check_key(self) -> None:
        """Have pending batches signed again when keys have changed: their digests are the same."""
        try:
            self._terms = await self._chain.terms()
        except ChainError:
            if self._terms is None:
                raise  # Otherwise a dead chain node would delay signatures for the others.
        terms = self._terms
        in_force = [key for key in self._keys if key.address in terms.signers]
        self._has_key = bool(in_force)
        if not in_force:
            raise NoSignerAlarm(self._key.address, terms.key_set)
        self._key = in_force[0]
        if terms.key_set != self._key_set:
            self._key_set = terms.key_set
            self.signed = 0

    async def _sign(self, state: VaultRecord, batch: WholeBatch, judged: VerifiedBatch) -> None:
        if await self._has_signed(batch, judged):
            return
        vault = Vault(state.chain_id, state.address)
        signature = await self._key.sign(vault, judged.header, judged.payload or batch.payload)
        assert self._terms is not None
        code = self._terms.version, self._terms.revision
        await self._exchange.sign_batch(judged.header.sequence, judged.digest, signature, *code)

    async def _has_signed(self, batch: WholeBatch, judged: VerifiedBatch) -> bool:
        """Return whether a batch has this replica's signature, by the key that is in force."""
        number = await self._exchange.key()
        return any(one.key == number and self._is_mine(one, judged) for one in batch.signatures)

    def _is_mine(self, one: SignatureRecord, judged: VerifiedBatch) -> bool:
        try:
            mine = signer(judged.digest, one.signature) == self._key.address
        except SignatureError:
            return False
        return mine and one.digest == judged.digest
