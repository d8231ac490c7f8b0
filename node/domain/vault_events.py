# Generated from node/schema/events/vault.toml. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""The layout of the events about a vault and its batches; see `quorumbook.node.domain.events`."""

from typing import Final

SHARES_MOVED: Final = 178
"""Shares were transferred from (above 0) or to (below 0) account `peer` of an exiting owner."""
SHARES_MOVED_MARKET: Final = 40  # i32
SHARES_MOVED_PEER: Final = 44  # i32
SHARES_MOVED_YES: Final = 48  # i64
SHARES_MOVED_NO: Final = 56  # i64
SHARES_MOVED_SIZE: Final = 64

VAULT_BOUND: Final = 245
"""The exchange was bound to a vault; `account` receives the fees."""
VAULT_BOUND_CHAIN_ID: Final = 40  # i64
VAULT_BOUND_VAULT: Final = 48  # bytes 20
VAULT_BOUND_ACCOUNT: Final = 72  # i64
VAULT_BOUND_SIZE: Final = 80

INBOX_CONSUMED: Final = 246
"""The next entry of the vault's inbox was processed; `kind` is of `EntryKind`."""
INBOX_CONSUMED_INDEX: Final = 40  # i64
INBOX_CONSUMED_KIND: Final = 48  # i32
INBOX_CONSUMED_HOLDER: Final = 52  # i32
INBOX_CONSUMED_ACCOUNT: Final = 56  # i32
INBOX_CONSUMED_CODE: Final = 60  # i32
INBOX_CONSUMED_SIZE: Final = 64

INBOX_DISPUTED: Final = 247
"""Two replicas reported different entries. With peer 0, the entry cannot be processed."""
INBOX_DISPUTED_INDEX: Final = 40  # i64
INBOX_DISPUTED_KEY: Final = 48  # i32
INBOX_DISPUTED_PEER: Final = 52  # i32
INBOX_DISPUTED_SIZE: Final = 56

BATCH_CUT: Final = 248
"""A batch was sealed. It contains every change before this event."""
BATCH_CUT_SEQUENCE: Final = 40  # i64
BATCH_CUT_INBOX_CURSOR: Final = 48  # i64
BATCH_CUT_BYTES: Final = 56  # i64
BATCH_CUT_SIZE: Final = 64

BATCH_DISPUTED: Final = 249
"""Two replicas signed different digests of the same batch."""
BATCH_DISPUTED_SEQUENCE: Final = 40  # i64
BATCH_DISPUTED_KEY: Final = 48  # i32
BATCH_DISPUTED_PEER: Final = 52  # i32
BATCH_DISPUTED_SIZE: Final = 56

BATCHES_SETTLED: Final = 250
"""How far batches have been settled, as reported by a majority of the replicas."""
BATCHES_SETTLED_POSTED: Final = 40  # i64
BATCHES_SETTLED_SAFE: Final = 48  # i64
BATCHES_SETTLED_FINAL: Final = 56  # i64
BATCHES_SETTLED_SIZE: Final = 64
