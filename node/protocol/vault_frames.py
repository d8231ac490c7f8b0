# Generated from node/schema/commands/vault.toml. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""Encodes the commands about a vault: an operator's, and those of the replicas' settlers."""

from librt.strings import write_i16_le, write_i32_le, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import vault_commands
from quorumbook.node.protocol.frame_buffer import FrameBuffer, as_i16, as_i32


class VaultFrames(FrameBuffer):
    """Writes these commands for `CommandFrames`, which inherits them."""

    def vault_bind(
        self,
        chain_id: i64,
        vault: bytes,
        fee_owner: bytes,
        version: i64 = 0,
        revision: i64 = 0,
    ) -> None:
        """Write the command VAULT_BIND.

        Binds the venue to its vault contract.

        - `chain_id`: chain of the vault
        - `vault`: address of the vault
        - `fee_owner`: fee owner's address, with which the vault was deployed
        - `version`: version of the vault's contract, 0 to learn it from BATCH_SIGN. Read from rules
          3 on
        - `revision`: revision of that version of the contract, 0 to learn it from BATCH_SIGN. Read
          from rules 9 on
        """
        assert len(vault) == 20
        assert len(fee_owner) == 20
        out = self._begin(vault_commands.VAULT_BIND_SIZE, vault_commands.VAULT_BIND)
        write_i64_le(out, chain_id)
        out.write(vault)
        write_i32_le(out, as_i32(revision))
        out.write(fee_owner)
        write_i32_le(out, as_i32(version))

    def inbox_seen(
        self,
        index: i64,
        kind: i64,
        holder: i64,
        owner: bytes,
        value: bytes,
        entry_hash: bytes,
    ) -> None:
        """Write the command INBOX_SEEN.

        A replica reports an entry of the vault's inbox, as its own chain node shows it.

        - `index`: one of the 64 after the last processed entry
        - `kind`: a value of `EntryKind`
        - `holder`: number of the vault account
        - `owner`: address of its owner
        - `value`: as the vault emitted it, big-endian: micro-USDC, an Ed25519 key, or 0
        - `entry_hash`: hash of this entry and all before it
        """
        assert len(owner) == 20
        assert len(value) == 32
        assert len(entry_hash) == 32
        out = self._begin(vault_commands.INBOX_SEEN_SIZE, vault_commands.INBOX_SEEN)
        write_i64_le(out, index)
        write_i32_le(out, as_i32(kind))
        write_i32_le(out, as_i32(holder))
        out.write(owner)
        write_i32_le(out, 0)
        out.write(value)
        out.write(entry_hash)

    def batch_sign(
        self,
        sequence: i64,
        digest: bytes,
        signature: bytes,
        vault_version: i64 = 0,
        vault_revision: i64 = 0,
    ) -> None:
        """Write the command BATCH_SIGN.

        A replica signs a batch.

        - `sequence`: sequence of the batch
        - `digest`: EIP-712 digest of the batch's header
        - `signature`: r, s, v
        - `vault_version`: version of the vault's contract, 0 if unknown. Read from rules 2 on
        - `vault_revision`: revision of the vault's contract, 0 if it does not say. Read from rules
          9 on
        """
        assert len(digest) == 32
        assert len(signature) == 65
        out = self._begin(vault_commands.BATCH_SIGN_SIZE, vault_commands.BATCH_SIGN)
        write_i64_le(out, sequence)
        out.write(digest)
        out.write(signature)
        out.write(bytes(1))
        write_i16_le(out, as_i16(vault_revision))
        write_i32_le(out, as_i32(vault_version))

    def vault_seen(self, posted: i64, safe: i64, final: i64) -> None:
        """Write the command VAULT_SEEN.

        A replica reports the sequence of the vault's last batch at three depths of its own chain.

        - `posted`: last batch in the latest block
        - `safe`: last batch in the safe block
        - `final`: last batch in the finalized block
        """
        out = self._begin(vault_commands.VAULT_SEEN_SIZE, vault_commands.VAULT_SEEN)
        write_i64_le(out, posted)
        write_i64_le(out, safe)
        write_i64_le(out, final)
