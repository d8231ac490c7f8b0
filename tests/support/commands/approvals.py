"""Commands about approvals. See `tests.support.commands.basic`."""

import struct
from dataclasses import dataclass, replace

from blake3 import blake3

from tests.support.commands.accounts import KeyRegister
from tests.support.commands.basic import Command


@dataclass(frozen=True)
class Terms:
    """What an approval allows."""

    broker: bytes
    nonce: int
    slot: int = 0
    rights: int = 2
    own_account: int = 0
    amount: int = 0
    window_ns: int = 3_600 * 10**9
    order_value: int = 10**18
    spend: int = 10**18
    expiry_ns: int = 1 << 62
    allowed: tuple[int, ...] = ()

    def budget(self) -> bytes:
        """Return the fields with which both commands end."""
        amounts = (self.amount, self.window_ns, self.order_value, self.spend)
        return struct.pack("<ii4q", self.slot, self.own_account, *amounts) + entries(self.allowed)


def entries(allowed: tuple[int, ...]) -> bytes:
    """Return a list of markets as commands have it."""
    return struct.pack("<8i", *(*allowed, *(0,) * 8)[:8])


@dataclass(frozen=True)
class BrokerApprove(Command):
    """An approval by an owner's wallet. The leader logs this in session 0."""

    kind = 96
    owner: bytes
    terms: Terms
    account: int = 0
    chain_id: int = 0
    vault: bytes = bytes(20)
    signature: bytes = b"the leader has verified it"

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        terms = self.terms
        grant = (terms.broker, terms.nonce, terms.rights, terms.expiry_ns, self.account)
        head = KeyRegister(self.owner, *grant, self.chain_id, self.vault, signature=self.signature)
        return head.body() + terms.budget()

    def commitment(self) -> bytes:
        """Return what a contract wallet binds on the chain."""
        return blake3(b"quorumbook approval" + replace(self, signature=b"").body()).digest()


@dataclass(frozen=True)
class ApprovalSet(Command):
    """An approval by a key of the owner."""

    kind = 97
    account: int
    terms: Terms

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        terms = self.terms
        grant = (terms.rights, terms.broker, terms.expiry_ns, terms.nonce)
        return struct.pack("<ii32sqq", self.account, *grant) + terms.budget()


@dataclass(frozen=True)
class ApprovalEnd(Command):
    """End the approval with a key number."""

    kind = 98
    account: int
    key: int

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<ii", self.account, self.key)


@dataclass(frozen=True)
class ApprovalTighten(ApprovalEnd):
    """Lower the limits of an approval."""

    kind = 99
    expiry_ns: int = 1 << 62
    order_value: int = 10**18
    spend: int = 10**18
    allowed: tuple[int, ...] = ()

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        limits = struct.pack("<3q", self.expiry_ns, self.order_value, self.spend)
        return super().body() + limits + entries(self.allowed)


@dataclass(frozen=True)
class InSlot(Command):
    """Another command, with the slot of an approval in its flags."""

    slot: int
    command: Command

    @property
    def account(self) -> int:
        """The account that the command is for."""
        return int(getattr(self.command, "account", 0))

    def frame(self, sequence: int) -> bytes:
        """Return the whole frame."""
        frame = self.command.frame(sequence)
        return frame[:6] + struct.pack("<h", self.slot) + frame[8:]
