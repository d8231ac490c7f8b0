"""What a settler's tasks need of its verified batches, with any version of the vault."""

from typing import Protocol

import msgspec

from quorumbook.client.record_types.vault_records import BatchRecord, VaultRecord
from quorumbook.cluster.runtime.chain.vault_chain import Header, Progress, VaultSettings
from quorumbook.cluster.services.settlement.alarms import WrongVaultAlarm, WrongVersionAlarm
from quorumbook.cluster.services.settlement.ledger.ledger import Ledger
from quorumbook.cluster.services.settlement.state_tree.tree import Proof


class VerifiedBatch(msgspec.Struct, frozen=True):
    """A batch that may be signed. Only version 3 of the vault has the last three fields."""

    header: Header
    digest: bytes
    payload: bytes | None = None
    """What the vault gets in place of the node's payload."""
    chunks: tuple[bytes, ...] = ()
    proofs: tuple[Proof, ...] = ()
    """Samples for the vault to verify."""


class Verifier(Protocol):
    """Keeps a ledger up to the last batch that this node has sealed."""

    @property
    def ledger(self) -> Ledger | None:
        """Return the ledger, which is another object after each rebuild."""

    @property
    def verified(self) -> dict[int, VerifiedBatch]:
        """Return batches by sequence, from the last that is final."""

    @property
    def sequence(self) -> int:
        """Return the last verified batch."""

    @property
    def owed(self) -> int:
        """Return the cash of all accounts after that batch, in micro-USDC."""

    async def follow(self, state: VaultRecord) -> None:
        """Verify the batches that the node has sealed. Raises Alarm, ChainError, ClientError."""

    def compare(self, progress: Progress) -> None:
        """Raise OtherBatchAlarm if the vault's last batch differs from this node's."""


def check_vault(state: VaultRecord, terms: VaultSettings) -> None:
    """Raise an alarm if the venue is bound to another vault than the one that is watched."""
    bound, watched = (state.chain_id, state.address), (terms.chain_id, terms.vault)
    if bound != watched:
        raise WrongVaultAlarm(bound, watched)
    if state.version > terms.version:
        raise WrongVersionAlarm(state.version, terms.version)


def header_of(record: BatchRecord, previous: bytes) -> Header:
    """Return a batch's header without the root, which the ledger has after it."""
    return Header(
        sequence=record.sequence,
        log_index=record.log_index,
        inbox_cursor=record.inbox_cursor,
        inbox_hash=record.inbox_hash,
        previous=previous,
        state_digest=record.state_digest,
        liabilities_root=bytes(32),
    )
