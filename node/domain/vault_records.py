# Generated from node/schema/records/vault.toml. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""The layout of the records about a vault; see `quorumbook.node.domain.records`.

None is in the ledger digest, because the time decides when a batch is sealed.
"""

from typing import Final

VAULT: Final = 30
"""The progress of the vault's inbox and batches, and the contents of the next batch."""
VAULT_CHAIN_ID: Final = 0  # i64
VAULT_ADDRESS: Final = 8  # bytes 20
VAULT_VERSION: Final = 28  # i32
VAULT_INBOX_CURSOR: Final = 32  # i64
VAULT_INBOX_HASH: Final = 40  # bytes 32
VAULT_SEQUENCE: Final = 72  # i64
VAULT_POSTED: Final = 80  # i64
VAULT_SAFE: Final = 88  # i64
VAULT_FINAL: Final = 96  # i64
VAULT_OLDEST: Final = 104  # i64
VAULT_FEES: Final = 112  # i64
VAULT_GAS: Final = 120  # i64
VAULT_LANES: Final = 128  # i64
VAULT_LANES_MADE: Final = 136  # i64
VAULT_HOLDERS: Final = 144  # i64
VAULT_DISPUTES: Final = 152  # i64
VAULT_SIZE: Final = 160

HOLDER: Final = 31
"""An account in the vault, with its cash there in micro-USDC."""
HOLDER_NUMBER: Final = 0  # i32
HOLDER_ACCOUNT: Final = 4  # i32
HOLDER_OWNER: Final = 8  # bytes 20
HOLDER_LEAVING: Final = 28  # i32
HOLDER_CASH: Final = 32  # i64
HOLDER_KEY: Final = 40  # i32
HOLDER_SIZE: Final = 48

LANE: Final = 32
"""A vault account's net position in a market, including its subaccounts.

Lots in the last batch, and the change since.
"""
LANE_NUMBER: Final = 0  # i64
LANE_HOLDER: Final = 8  # i32
LANE_MARKET: Final = 12  # i32
LANE_BEFORE: Final = 16  # i64
LANE_CHANGE: Final = 24  # i64
LANE_VALUE: Final = 32  # i64
LANE_STATE: Final = 40  # i64
LANE_SIZE: Final = 48

POOL: Final = 33
"""A market that the vault knows, or will know after the next batch.

The record number is the market's.
"""
POOL_MARKET: Final = 0  # i32
POOL_POOL: Final = 4  # i32
POOL_STATE: Final = 8  # i32
POOL_POSTPONED: Final = 12  # i32
POOL_SIZE: Final = 16

BATCH: Final = 34
"""A sealed batch that is not final on the chain yet."""
BATCH_SEQUENCE: Final = 0  # i64
BATCH_LOG_INDEX: Final = 8  # i64
BATCH_STAMP: Final = 16  # i64
BATCH_INBOX_CURSOR: Final = 24  # i64
BATCH_INBOX_HASH: Final = 32  # bytes 32
BATCH_STATE_DIGEST: Final = 64  # bytes 32
BATCH_PAYLOAD_SIZE: Final = 96  # i32
BATCH_SIGNATURES: Final = 100  # i32
BATCH_RECORDS: Final = 104  # records
BATCH_SIZE: Final = 104

PAYLOAD: Final = 35
"""A part of a batch's payload. The page number is the batch's sequence."""
PAYLOAD_BYTES: Final = 0  # bytes 1024
PAYLOAD_SIZE: Final = 1024

SIGNATURE: Final = 36
"""A replica's signature of a batch.

The record number is the batch's sequence << 6 plus the place.
"""
SIGNATURE_SEQUENCE: Final = 0  # i64
SIGNATURE_KEY: Final = 8  # i32
SIGNATURE_PLACE: Final = 12  # i32
SIGNATURE_DIGEST: Final = 16  # bytes 32
SIGNATURE_SIGNATURE: Final = 48  # bytes 65
SIGNATURE_VAULT_REVISION: Final = 114  # i16
SIGNATURE_VAULT_VERSION: Final = 116  # i32
SIGNATURE_SIZE: Final = 120

REPLICA: Final = 37
"""The last batch that a replica has seen in the vault: newest, safe and final.

The record number is its key's.
"""
REPLICA_KEY: Final = 0  # i64
REPLICA_POSTED: Final = 8  # i64
REPLICA_SAFE: Final = 16  # i64
REPLICA_FINAL: Final = 24  # i64
REPLICA_SIZE: Final = 32

SETTLERS: Final = 67
"""When the exchange stops accepting orders, unless a settler reports before."""
SETTLERS_SILENT_AT: Final = 0  # i64
SETTLERS_SIZE: Final = 8

SIGHTING: Final = 38
"""An inbox entry that a replica has reported and that was not processed yet.

The record number is the replica's key << 6 plus the entry's index mod 64.
"""
SIGHTING_INDEX: Final = 0  # i64
SIGHTING_KEY: Final = 8  # i32
SIGHTING_KIND: Final = 12  # i32
SIGHTING_HOLDER: Final = 16  # i32
SIGHTING_OWNER: Final = 20  # bytes 20
SIGHTING_VALUE: Final = 40  # bytes 32
SIGHTING_HASH: Final = 72  # bytes 32
SIGHTING_SIZE: Final = 104

PIECES: Final = 39
"""The pieces that come before a batch's own payload, with version 3 of the vault.

The record number is the batch's sequence.
"""
PIECES_SEQUENCE: Final = 0  # i64
PIECES_COUNT: Final = 8  # i64
PIECES_LANES: Final = 16  # i64
PIECES_BYTES: Final = 24  # i64
PIECES_DELETED: Final = 32  # i64
PIECES_RECORDS: Final = 40  # records
PIECES_SIZE: Final = 40

PIECE: Final = 40
"""A part of a piece: its size as i64, then its payload.

The page number is the batch's sequence << 24 plus the piece's index.
"""
PIECE_BYTES: Final = 0  # bytes 1024
PIECE_SIZE: Final = 1024

FALLBACK: Final = 41
"""The trades from which a market's fallback price follows. The record number is the market's."""
FALLBACK_MARKET: Final = 0  # i32
FALLBACK_START: Final = 4  # i32
FALLBACK_FLAGS: Final = 8  # i32
FALLBACK_DUE: Final = 12  # i32
FALLBACK_PUBLISHED: Final = 16  # i64
FALLBACK_VALUE: Final = 24  # i64
FALLBACK_LOTS: Final = 32  # i64
FALLBACK_ENDS_AT: Final = 40  # i64
FALLBACK_PAIR: Final = 48  # i64
FALLBACK_SIZE: Final = 56

REVISION: Final = 42
"""The revision of the vault's contract, if that has fallback prices."""
REVISION_NUMBER: Final = 0  # i64
REVISION_SIZE: Final = 8

PIECES_SHIFT: Final = 24
"""A batch has fewer than 2 to the power of this many pieces."""
SLOTS_SHIFT: Final = 6
"""A batch has one page of slots for signatures, and a replica one for reported entries."""
