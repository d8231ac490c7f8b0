"""Commands about accounts and their permissions. See `tests.support.commands.basic`."""

import struct
from dataclasses import dataclass

from quorumbook.node.domain.terms import AccountMode
from tests.support.commands.basic import Command


@dataclass(frozen=True)
class SubaccountOpen(Command):
    """Open another account of the same owner."""

    kind = 16
    account: int
    mode: int = AccountMode.NET

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<ii", self.account, self.mode)


@dataclass(frozen=True)
class Transfer(Command):
    """Move free cash to another account of the owner. `number` must increase with each transfer."""

    kind = 17
    account: int
    to: int
    amount: int
    number: int

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<iiqq", self.account, self.to, self.amount, self.number)


@dataclass(frozen=True)
class WithdrawRequest(Command):
    """Request a withdrawal of free cash."""

    kind = 18
    account: int
    amount: int

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<iiq", self.account, 0, self.amount)


@dataclass(frozen=True)
class WithdrawConfirm(Command):
    """Confirm that a withdrawal was paid."""

    kind = 57
    withdrawal: int

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<q", self.withdrawal)


@dataclass(frozen=True)
class WithdrawReject(WithdrawConfirm):
    """Reject a withdrawal."""

    kind = 58


@dataclass(frozen=True)
class WithdrawalTermsSet(Command):
    """Set the minimum, the fee and the daily limit of withdrawals."""

    kind = 105
    minimum: int = 0
    fee: int = 0
    per_day: int = 0

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<qqq", self.minimum, self.fee, self.per_day)


@dataclass(frozen=True)
class AgentSet(Command):
    """Grant a key to an agent, or change its budget."""

    kind = 19
    account: int
    public_key: bytes
    order_value: int = 10**18
    spend: int = 10**18
    window_ns: int = 3_600 * 10**9
    exposure: int = 10**18
    expiry_ns: int = 1 << 62
    rate: int = 1_000_000
    times_in_force: int = 0b111110
    allowed: tuple[int, ...] = ()

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        entries = (*self.allowed, *(0,) * 8)[:8]
        amounts = (self.order_value, self.spend, self.window_ns, self.exposure, self.expiry_ns)
        head = struct.pack("<ii32s", self.account, 0, self.public_key)
        rest = struct.pack("<qqqqqii8i", *amounts, self.rate, self.times_in_force, *entries)
        return head + rest


@dataclass(frozen=True)
class AgentRevoke(Command):
    """Revoke an agent's key."""

    kind = 20
    account: int
    public_key: bytes

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<ii32s", self.account, 0, self.public_key)


@dataclass(frozen=True)
class Stop(Command):
    """Set the kill switch of a key (scope 1), an account (2), a market (3) or the venue (4)."""

    kind = 21
    account: int
    scope: int
    subject: int
    reason: int = 1
    reference: int = 0

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        what = (self.account, self.scope, self.subject, self.reason)
        return struct.pack("<iiiiq", *what, self.reference)


@dataclass(frozen=True)
class StopLift(Stop):
    """Lift a kill switch."""

    kind = 22


@dataclass(frozen=True)
class DeadlineSet(Command):
    """Set the dead man's switch: the time at which the account's orders are cancelled, or 0."""

    kind = 23
    account: int
    deadline_ns: int

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<iiq", self.account, 0, self.deadline_ns)


@dataclass(frozen=True)
class OnDisconnect(Command):
    """Set which orders are cancelled when this session's client disconnects."""

    kind = 28
    account: int
    scope: int

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<ii", self.account, self.scope)


@dataclass(frozen=True)
class BoundsSet(Command):
    """Set the limits of an account (scope 2) or a market (3)."""

    kind = 59
    scope: int
    subject: int
    reduce_only: int = 0
    open_orders: int = 0
    positions: int = 0
    order_lots: int = 0
    order_value: int = 0
    position_lots: int = 0

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        counts = (self.reduce_only, self.open_orders, self.positions)
        sizes = (self.order_lots, self.order_value, self.position_lots)
        return struct.pack("<iiiii4xqqq", self.scope, self.subject, *counts, *sizes)


@dataclass(frozen=True)
class SessionGone(Command):
    """Report that a session's client disconnected. The leader logs this in session 0."""

    kind = 65
    session: int
    next_sequence: int

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<iiq", self.session, 0, self.next_sequence)


@dataclass(frozen=True)
class Resume(Command):
    """Report that a new leader took over. The leader logs this in session 0."""

    kind = 66

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return b""


@dataclass(frozen=True)
class KeyRegister(Command):
    """A key registration signed by an owner's wallet. The leader logs this in session 0."""

    kind = 67
    owner: bytes
    public_key: bytes
    nonce: int
    rights: int = 2
    expiry_ns: int = 1 << 62
    account: int = 0
    chain_id: int = 0
    vault: bytes = bytes(20)
    cluster_id: bytes = bytes(16)
    signature: bytes = bytes(65)

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack(
            "<20si32sqqiiq20si16s65s7x",
            self.owner,
            self.account,
            self.public_key,
            self.expiry_ns,
            self.nonce,
            self.rights,
            0,
            self.chain_id,
            self.vault,
            0,
            self.cluster_id,
            self.signature,
        )


@dataclass(frozen=True)
class KeepAlive(Command):
    """Keep the sender's orders for a time."""

    kind = 116
    account: int
    timeout_ns: int
    tag: int = 0
    unless_running: int = 0

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<iiqq", self.account, self.tag, self.timeout_ns, self.unless_running)


@dataclass(frozen=True)
class RateSet(Command):
    """Multiply an owner's rate limit."""

    kind = 117
    address: bytes
    factor: int

    def body(self) -> bytes:
        """Return the frame's bytes after the sequence number."""
        return struct.pack("<20si", self.address, self.factor)
