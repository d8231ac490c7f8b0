# Generated from node/schema/commands/vault.toml. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""The layout of the commands about a vault; see `quorumbook.node.domain.commands`."""

from typing import Final

VAULT_BIND: Final = 60
"""Binds the venue to its vault contract."""
VAULT_BIND_CHAIN_ID: Final = 16  # i64
VAULT_BIND_VAULT: Final = 24  # bytes 20
VAULT_BIND_REVISION: Final = 44  # i32
VAULT_BIND_FEE_OWNER: Final = 48  # bytes 20
VAULT_BIND_VERSION: Final = 68  # i32
VAULT_BIND_SIZE: Final = 72

INBOX_SEEN: Final = 61
"""A replica reports an entry of the vault's inbox, as its own chain node shows it."""
INBOX_SEEN_INDEX: Final = 16  # i64
INBOX_SEEN_KIND: Final = 24  # i32
INBOX_SEEN_HOLDER: Final = 28  # i32
INBOX_SEEN_OWNER: Final = 32  # bytes 20
INBOX_SEEN_VALUE: Final = 56  # bytes 32
INBOX_SEEN_HASH: Final = 88  # bytes 32
INBOX_SEEN_SIZE: Final = 120

BATCH_SIGN: Final = 62
"""A replica signs a batch."""
BATCH_SIGN_BATCH: Final = 16  # i64
BATCH_SIGN_DIGEST: Final = 24  # bytes 32
BATCH_SIGN_SIGNATURE: Final = 56  # bytes 65
BATCH_SIGN_VAULT_REVISION: Final = 122  # i16
BATCH_SIGN_VAULT_VERSION: Final = 124  # i32
BATCH_SIGN_SIZE: Final = 128

VAULT_SEEN: Final = 63
"""A replica reports the sequence of the vault's last batch at three depths of its own chain."""
VAULT_SEEN_POSTED: Final = 16  # i64
VAULT_SEEN_SAFE: Final = 24  # i64
VAULT_SEEN_FINAL: Final = 32  # i64
VAULT_SEEN_SIZE: Final = 40

CHAIN_SIGNATURE_SIZE: Final = 65
"""A signature of the chain is r, s, v."""
CHAIN_VALUE_SIZE: Final = 32
"""A value of the chain is an amount, big-endian, or a key."""
MOST_REPLICAS: Final = 32
"""Largest number of replica keys that are not revoked: a vault has no more signers."""
INBOX_AHEAD: Final = 64
"""How far after the inbox's cursor a reported entry may be."""
