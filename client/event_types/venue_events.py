# Generated from node/schema/events/venue.toml. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""Events of the exchange as a whole, for brokers and operators."""

from typing import NamedTuple

from quorumbook.client.display import prints
from quorumbook.client.event_types.event_header import Header
from quorumbook.client.names import repr_with_text, text_of
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import (
    AccountMode,
    PauseLevel,
    PauseScope,
    Role,
    Scope,
    StopReason,
)


@prints(mode=AccountMode)
class AccountOpened(NamedTuple):
    """An account was opened. `mode` is its `AccountMode`, `address` its owner."""

    header: Header
    account: int
    """Number of the account."""
    mode: int
    """A value of `AccountMode`."""
    address: bytes
    """Address of the owner."""


class EventCreated(NamedTuple):
    """An event was created; `exclusive` is its `EventKind`."""

    header: Header
    event: int
    """Number of the event."""
    exclusive: int
    """As in EVENT_CREATE."""
    name: bytes
    """The name in UTF-8."""

    @property
    def text(self) -> str:
        """The name as text."""
        return text_of(self.name)

    def __repr__(self) -> str:
        """Return the fields, with the name as text."""
        return repr_with_text(self)


@prints(role=Role)
class KeyGranted(NamedTuple):
    """A key was registered for a role."""

    header: Header
    key: int
    """Number of the key."""
    role: int
    """A value of `Role`."""
    account: int
    """Account of a trader, else 0."""
    public_key: bytes
    """Ed25519 key."""


@prints(role=Role)
class KeyRevoked(NamedTuple):
    """A key was revoked."""

    header: Header
    key: int
    """Number of the key."""
    role: int
    """A value of `Role`."""
    account: int
    """Account of a trader, else 0."""
    public_key: bytes
    """Ed25519 key."""


@prints(limit=Limit)
class Configured(NamedTuple):
    """One of the exchange's limits has a new value."""

    header: Header
    limit: int
    """Number of the limit."""
    value: int
    """New value of the limit."""


@prints(code=Code)
class SessionOpened(NamedTuple):
    """A session was opened, at the request with this nonce."""

    header: Header
    session: int
    """Number of the session."""
    code: int
    """See codes in docs/protocol.md."""
    window: int
    """From LOGIN."""
    nonce: bytes
    """From CHALLENGE."""


@prints(code=Code)
class SessionRefused(NamedTuple):
    """The request with this nonce opened no session, for the reason `code`."""

    header: Header
    session: int
    """Number of the session."""
    code: int
    """See codes in docs/protocol.md."""
    window: int
    """From LOGIN."""
    nonce: bytes
    """From CHALLENGE."""


class SessionEvicted(NamedTuple):
    """A session was ended to make room for another. Its replies are no longer stored."""

    header: Header
    session: int
    """Number of the session."""


class CheckpointTaken(NamedTuple):
    """Every node takes a snapshot of the state at this log index."""

    header: Header


class SubaccountOpened(NamedTuple):
    """The account that was just opened is subaccount number `ordinal` of `owner`."""

    header: Header
    account: int
    """Number of the account."""
    owner: int
    """Account of the owner."""
    ordinal: int
    """Ordinal among the owner's subaccounts, from 1."""


@prints(scope=Scope, reason=StopReason)
class Stopped(NamedTuple):
    """The key `by` activated a kill switch."""

    header: Header
    scope: int
    """As in STOP."""
    subject: int
    """As in STOP."""
    reason: int
    """As in STOP."""
    by: int
    """Number of the key that sent the command."""
    reference: int
    """As in STOP."""


@prints(scope=Scope, reason=StopReason)
class StopLifted(NamedTuple):
    """A kill switch was lifted."""

    header: Header
    scope: int
    """As in STOP."""
    subject: int
    """As in STOP."""
    reason: int
    """As in STOP."""
    by: int
    """Number of the key that sent the command, 0 for a wallet."""
    reference: int
    """As in STOP."""


class AgentChanged(NamedTuple):
    """An agent's key has a new budget. Amounts are in micro-USDC, and 0 means no limit."""

    header: Header
    key: int
    """Number of the agent's key."""
    account: int
    """Number of the account."""
    order_value: int
    """As in AGENT_SET."""
    spend: int
    """As in AGENT_SET."""
    exposure: int
    """As in AGENT_SET."""
    expiry_ns: int
    """As in AGENT_SET."""


@prints(scope=Scope)
class BoundsChanged(NamedTuple):
    """An account or a market has new trading limits."""

    header: Header
    subject: int
    """As in BOUNDS_SET."""
    scope: int
    """As in BOUNDS_SET."""
    reduce_only: int
    """As in BOUNDS_SET."""


@prints(code=Code)
class KeyRegistered(NamedTuple):
    """An owner's wallet registered a key with these rights, or revoked it."""

    header: Header
    key: int
    """Number of the key."""
    code: int
    """Always 0."""
    owner: bytes
    """Address of the owner."""
    account: int
    """The account as it was signed."""
    public_key: bytes
    """Ed25519 key."""
    expiry_ns: int
    """As in REGISTER."""
    nonce: int
    """As in REGISTER."""
    rights: int
    """As in REGISTER."""


@prints(code=Code)
class RegistrationRefused(NamedTuple):
    """A wallet's registration of a key was rejected, for the reason `code`."""

    header: Header
    key: int
    """Always 0."""
    code: int
    """Why it was refused, see codes in docs/protocol.md."""
    owner: bytes
    """Address of the owner."""
    account: int
    """The account as it was signed."""
    public_key: bytes
    """Ed25519 key."""
    expiry_ns: int
    """As in REGISTER."""
    nonce: int
    """As in REGISTER."""
    rights: int
    """As in REGISTER."""


@prints(scope=PauseScope, level=PauseLevel)
class PauseSet(NamedTuple):
    """The venue, an event, a market or an account was paused at a level; 0 ends the pause."""

    header: Header
    scope: int
    """As in PAUSE."""
    subject: int
    """As in PAUSE."""
    level: int
    """As in PAUSE."""


class RulesChanged(NamedTuple):
    """Other trading rules apply from the next log entry on."""

    header: Header
    version: int
    """The rules that apply from the next log entry on."""


class ProtectionSet(NamedTuple):
    """Protection has begun or is complete, or the quorum of operators has changed."""

    header: Header
    operators: int
    """As in PROTECT."""
    complete: int
    """1 once the keys that operators had granted for accounts are revoked."""


class ApprovalChanged(NamedTuple):
    """An approval was set, tightened or ended.

    It has ended if `expiry` is not after the event's time.
    """

    header: Header
    key: int
    """Number of the approval's key."""
    account: int
    """Number of the account."""
    order_value: int
    """As in AGENT_SET."""
    spend: int
    """As in AGENT_SET."""
    exposure: int
    """As in AGENT_SET."""
    expiry_ns: int
    """As in AGENT_SET."""
    broker: int
    """Number of the broker's key."""
    slot: int
    """As in APPROVAL_SET."""


@prints(code=Code)
class ApprovalAnswered(NamedTuple):
    """A wallet's approval was accepted, or rejected for the reason `code`."""

    header: Header
    key: int
    """Number of the approval's key, 0 if it was rejected."""
    code: int
    """See codes in docs/protocol.md."""
    owner: bytes
    """Address of the owner."""
    account: int
    """The account as it was signed."""
    public_key: bytes
    """Ed25519 key of the broker."""
    expiry_ns: int
    """As in REGISTER."""
    nonce: int
    """As in REGISTER."""
    rights: int
    """As in REGISTER."""


class WithdrawalTermsChanged(NamedTuple):
    """Withdrawals have new terms."""

    header: Header
    minimum: int
    """As in WITHDRAWAL_TERMS_SET."""
    fee: int
    """As in WITHDRAWAL_TERMS_SET."""
    per_day: int
    """As in WITHDRAWAL_TERMS_SET."""


class SignaturesRequired(NamedTuple):
    """From the next log entry on, every write must be signed."""

    header: Header
    since_index: int
    """First log index whose writes must be signed."""


class LateLimitChanged(NamedTuple):
    """The limit on late fills and cancels was set."""

    header: Header
    amount: int
    """As in LATE_LIMIT_SET."""
