# Generated from node/schema/records/vault.toml. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""Records of the vault and its batches."""

from typing import Any, NamedTuple

from quorumbook.client.formats import records as formats


class VaultRecord(NamedTuple):
    """The progress of the vault's inbox and batches, and the contents of the next batch."""

    chain_id: int
    """Chain of the vault."""
    address: bytes
    """Address of the vault."""
    inbox_cursor: int
    """Last processed entry of the inbox."""
    inbox_hash: bytes
    """Hash of that entry."""
    sequence: int
    """Sequence of the last sealed batch."""
    posted: int
    """As in BATCHES_SETTLED."""
    safe: int
    """As in BATCHES_SETTLED."""
    final: int
    """As in BATCHES_SETTLED."""
    oldest: int
    """First batch that is kept."""
    fees: int
    """Fees for the vault's account 1 since the last sealed batch."""
    gas: int
    """Estimated gas of the next batch; its estimated bytes if it consists of pieces."""
    lanes: int
    """Number of net positions that have changed since the last sealed batch."""
    lanes_made: int
    """Number of LANE records ever created."""
    holders: int
    """Number of vault accounts."""
    disputes: int
    """How often two replicas reported different things."""
    version: int = 0
    """Version of the contract, from VAULT_BIND or once a majority of replicas has named it in
    BATCH_SIGN.

    0 under rules 1.
    """


class VaultAccountRecord(NamedTuple):
    """An account in the vault, with its cash there in micro-USDC."""

    number: int
    """Number of the vault account."""
    account: int
    """Number of the venue's account."""
    owner: bytes
    """Address of the owner."""
    leaving: int
    """0 no.

    1 an exit was requested; 2 it was answered, and the owner is leaving until money arrives.
    """
    cash: int
    """Cash in the vault's ledger, after the last sealed batch and the last processed entry."""
    key: int
    """Key that the owner has bound on the chain, 0 for none."""


class PositionChangeRecord(NamedTuple):
    """A vault account's net position in a market, including its subaccounts.

    Lots in the last batch, and the change since.
    """

    number: int
    """Number of the record."""
    holder: int
    """Number of the vault account."""
    market: int
    """Number of the market."""
    before: int
    """Lots of YES less NO at the last sealed batch."""
    change: int
    """Lots since then."""
    value: int
    """Micro-USDC that came with the change; a lot of NO counts as 10,000."""
    state: int
    """0 unchanged since the last sealed batch, 1 changed, 2 paid out."""


class BatchRecord(NamedTuple):
    """A sealed batch that is not final on the chain yet."""

    sequence: int
    """Sequence of the batch."""
    log_index: int
    """Log entry in which the batch was sealed."""
    stamp_ns: int
    """Time of that entry."""
    inbox_cursor: int
    """Last processed entry of the inbox."""
    inbox_hash: bytes
    """Hash of that entry."""
    state_digest: bytes
    """Chain digest before that log entry."""
    payload_size: int
    """Bytes of the payload."""
    signatures: int
    """Number of signatures."""


class SignatureRecord(NamedTuple):
    """A replica's signature of a batch.

    The record number is the batch's sequence << 6 plus the place.
    """

    sequence: int
    """Sequence of the batch."""
    key: int
    """Key of the replica."""
    place: int
    """Position among the signatures of the batch."""
    digest: bytes
    """As in BATCH_SIGN."""
    signature: bytes
    """R, s, v."""
    vault_version: int = 0
    """As in BATCH_SIGN; 0 under rules 1."""


class ReplicaRecord(NamedTuple):
    """The last batch that a replica has seen in the vault: newest, safe and final.

    The record number is its key's.
    """

    key: int
    """Key of the replica."""
    posted: int
    """As in VAULT_SEEN."""
    safe: int
    """As in VAULT_SEEN."""
    final: int
    """As in VAULT_SEEN."""


class SettlersRecord(NamedTuple):
    """When the exchange stops accepting orders, unless a settler reports before."""

    silent_at_ns: int
    """Two days after the last report of any settler; 0 before rules 9."""


class ReportedEntryRecord(NamedTuple):
    """An inbox entry that a replica has reported and that was not processed yet.

    The record number is the replica's key << 6 plus the entry's index mod 64.
    """

    entry: int
    """As in INBOX_SEEN."""
    key: int
    """Key of the replica."""
    kind: int
    """As in INBOX_SEEN."""
    holder: int
    """As in INBOX_SEEN."""
    owner: bytes
    """As in INBOX_SEEN."""
    value: bytes
    """As in INBOX_SEEN."""
    hash: bytes
    """As in INBOX_SEEN."""


class PiecesRecord(NamedTuple):
    """The pieces that come before a batch's own payload, with version 3 of the vault.

    The record number is the batch's sequence.
    """

    sequence: int
    """Sequence of the batch."""
    pieces: int
    """Number of pieces."""
    lanes: int
    """Number of changed net positions in them."""
    size: int
    """Size of all of them."""
    deleted: int
    """1 once a majority of replicas has seen the batch posted."""


def _vault(fields: tuple[Any, ...]) -> VaultRecord:
    return VaultRecord(
        chain_id=fields[0],
        address=fields[1],
        inbox_cursor=fields[3],
        inbox_hash=fields[4],
        sequence=fields[5],
        posted=fields[6],
        safe=fields[7],
        final=fields[8],
        oldest=fields[9],
        fees=fields[10],
        gas=fields[11],
        lanes=fields[12],
        lanes_made=fields[13],
        holders=fields[14],
        disputes=fields[15],
        version=fields[2],
    )


def parse_vault(record: bytes) -> VaultRecord:
    """Read one VAULT record."""
    return _vault(formats.VAULT.unpack(record))


def parse_vault_accounts(records: bytes) -> list[VaultAccountRecord]:
    """Read HOLDER records."""
    return list(map(VaultAccountRecord._make, formats.HOLDER.iter_unpack(records)))


def parse_position_changes(records: bytes) -> list[PositionChangeRecord]:
    """Read LANE records."""
    return list(map(PositionChangeRecord._make, formats.LANE.iter_unpack(records)))


def parse_batches(records: bytes) -> list[BatchRecord]:
    """Read BATCH records."""
    return list(map(BatchRecord._make, formats.BATCH.iter_unpack(records)))


def parse_replicas(records: bytes) -> list[ReplicaRecord]:
    """Read REPLICA records."""
    return list(map(ReplicaRecord._make, formats.REPLICA.iter_unpack(records)))


def parse_settlers(record: bytes) -> SettlersRecord:
    """Read one SETTLERS record."""
    return SettlersRecord._make(formats.SETTLERS.unpack(record))


def parse_reported_entries(records: bytes) -> list[ReportedEntryRecord]:
    """Read SIGHTING records."""
    return list(map(ReportedEntryRecord._make, formats.SIGHTING.iter_unpack(records)))


class WholeBatch(NamedTuple):
    """A batch with its signatures and its payload."""

    record: BatchRecord
    signatures: list[SignatureRecord]
    payload: bytes


def parse_batch(record: bytes) -> WholeBatch:
    """Read an answer to BATCH."""
    batch = BatchRecord._make(formats.BATCH.unpack_from(record))
    payload_at = formats.BATCH.size + batch.signatures * formats.SIGNATURE.size
    rows = formats.SIGNATURE.iter_unpack(record[formats.BATCH.size : payload_at])
    signatures = [SignatureRecord._make((*signed, version)) for *signed, _, version in rows]
    return WholeBatch(batch, signatures, record[payload_at:])


def parse_piece(record: bytes) -> tuple[PiecesRecord, bytes]:
    """Read an answer to PIECE."""
    return PiecesRecord._make(formats.PIECES.unpack_from(record)), record[formats.PIECES.size :]
