"""Commands about the vault, as values: see `tests.support.commands.basic`."""

import struct
from dataclasses import dataclass

from tests.support.commands.basic import Command


@dataclass(frozen=True)
class VaultBind(Command):
    """Have money come and go by a vault alone."""

    kind = 60
    chain_id: int = 412_346
    vault: bytes = b"vault".ljust(20, b".")
    fee_owner: bytes = b"house".ljust(20, b".")

    def body(self) -> bytes:
        """Return what follows the sequence."""
        return struct.pack("<q20s4x20s4x", self.chain_id, self.vault, self.fee_owner)


@dataclass(frozen=True)
class InboxSeen(Command):
    """What a replica has seen as an entry of the inbox."""

    kind = 61
    index: int
    entry: int
    holder: int
    owner: bytes
    value: bytes
    hash: bytes

    def body(self) -> bytes:
        """Return what follows the sequence."""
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

    def body(self) -> bytes:
        """Return what follows the sequence."""
        signed = (self.sequence, self.digest, self.signature)
        return struct.pack("<q32s65s3xi", *signed, self.vault_version)


@dataclass(frozen=True)
class VaultSeen(Command):
    """How far the vault has come, as a replica has seen it."""

    kind = 63
    posted: int
    safe: int
    final: int

    def body(self) -> bytes:
        """Return what follows the sequence."""
        return struct.pack("<qqq", self.posted, self.safe, self.final)
