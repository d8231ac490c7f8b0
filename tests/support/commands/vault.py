"""Commands about the vault, as values: see `tests.support.commands.basic`."""

import struct
from dataclasses import dataclass

from tests.support.commands.basic import Command


@dataclass(frozen=True)
class VaultBind(Command):
    """Bind a vault. From then on, all deposits and withdrawals go through it."""

    kind = 60
    chain_id: int = 412_346
    vault: bytes = b"vault".ljust(20, b".")
    fee_owner: bytes = b"house".ljust(20, b".")
    version: int = 0
    revision: int = 0

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        place = (self.chain_id, self.vault)
        return struct.pack("<q20si20si", *place, self.revision, self.fee_owner, self.version)


@dataclass(frozen=True)
class InboxSeen(Command):
    """A replica's report of an inbox entry."""

    kind = 61
    index: int
    entry: int
    holder: int
    owner: bytes
    value: bytes
    hash: bytes

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        who = (self.index, self.entry, self.holder, self.owner)
        return struct.pack("<qii20s4x32s32s", *who, self.value, self.hash)


@dataclass(frozen=True)
class BatchSign(Command):
    """A replica's signature of a batch."""

    kind = 62
    sequence: int
    digest: bytes = b"digest".ljust(32, b".")
    signature: bytes = b"signature".ljust(65, b".")
    vault_version: int = 0
    vault_revision: int = 0

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        signed = (self.sequence, self.digest, self.signature)
        return struct.pack("<q32s65sxhi", *signed, self.vault_revision, self.vault_version)


@dataclass(frozen=True)
class VaultSeen(Command):
    """A replica's report of how many batches the vault has settled."""

    kind = 63
    posted: int
    safe: int
    final: int

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<qqq", self.posted, self.safe, self.final)
