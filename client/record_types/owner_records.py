# Generated from node/schema/records/accounts.toml. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""Records of withdrawals, trading limits, agents and subaccounts."""

from typing import Any, Final, NamedTuple

from quorumbook.client.display import prints
from quorumbook.client.formats import records as formats
from quorumbook.node.domain.terms import Scope


class WithdrawalRecord(NamedTuple):
    """A pending withdrawal; `amount` is in micro-USDC."""

    number: int
    """Number of the withdrawal."""
    account: int
    """Number of the account."""
    amount: int
    """Amount in micro-USDC."""


class WithdrawalTermsRecord(NamedTuple):
    """The terms of withdrawals, in micro-USDC. All are 0 before rules 4."""

    minimum: int
    """Smallest request, unless it is for all cash of the owner."""
    fee: int
    """What is taken off each request."""
    per_day: int
    """Requests of one owner in a day (UTC); 0 for no limit."""


@prints(scope=Scope)
class TradingLimitsRecord(NamedTuple):
    """The trading limits of an account, or of everybody in a market; 0 means no limit."""

    scope: int
    """A value of `Scope`."""
    subject: int
    """The number of what the scope names; 0 for the venue."""
    reduce_only: bool
    """True unless `reduce_only` is 0: as in BOUNDS_SET."""
    open_orders: int
    """As in BOUNDS_SET."""
    positions: int
    """As in BOUNDS_SET."""
    order_lots: int
    """As in BOUNDS_SET."""
    order_value: int
    """As in BOUNDS_SET."""
    position_lots: int
    """As in BOUNDS_SET."""


class AgentRecord(NamedTuple):
    """An agent's budget. Money is in micro-USDC. The record number is the key's."""

    key: int
    """Number of the agent's key."""
    times_in_force: int
    """Bit n allows time in force n."""
    order_value: int
    """As in AGENT_SET."""
    spend: int
    """The most that it may spend within any window."""
    window_ns: int
    """Length of the window, in ns."""
    exposure: int
    """As in AGENT_SET."""
    expiry_ns: int
    """As in AGENT_SET."""
    rate: int
    """As in AGENT_SET."""
    granter: int
    """Key with which the agent is stopped and ends, 0 for none."""
    allowed: tuple[int, ...]
    """8 entries, i32 each, as in AGENT_SET; without entries every market is allowed."""
    newest_bucket: int
    """Last bucket in which it has spent: a time // a 15th of the window, rounded up."""
    buckets: tuple[int, ...]
    """16 amounts, i64 each; bucket n is at place n mod 16, and the last 16 buckets count."""

    def spent(self, now_ns: int) -> int:
        """Return what counts as spent at a log timestamp, without what open orders have locked."""
        width = -(-self.window_ns // (BUCKETS - 1))
        oldest = now_ns // width - BUCKETS
        counted = range(self.newest_bucket, max(oldest, self.newest_bucket - BUCKETS), -1)
        return sum(self.buckets[bucket % BUCKETS] for bucket in counted)


class SubaccountRecord(NamedTuple):
    """An owner with subaccounts (`owner` is 0), or one of its subaccounts."""

    account: int
    """Number of the account."""
    owner: int
    """Account of the owner; 0 if this is the owner."""
    ordinal: int
    """Ordinal of a subaccount, from 1."""
    subaccounts: int
    """Number of subaccounts, for an owner."""
    last_transfer: int
    """Id of the last transfer, for an owner."""


class ApprovalRecord(NamedTuple):
    """An approval, with what is used of its budget. Money is in micro-USDC."""

    key: int
    """Number of the approval's key."""
    account: int
    """Account that it trades for."""
    broker: bytes
    """Ed25519 key of the broker."""
    slot: int
    """As in APPROVAL_SET."""
    may_withdraw: bool
    """True unless `may_withdraw` is 0: 1 if the broker may ask for withdrawals."""
    has_own_account: bool
    """True unless `own_account` is 0: 1 if the account is its own subaccount."""
    has_ended: bool
    """True unless `ended` is 0: 1 if it has expired or was ended."""
    expiry_ns: int
    """Time at which it ends, or has ended."""
    window_ns: int
    """As in APPROVAL_SET."""
    order_value: int
    """As in APPROVAL_SET."""
    spend: int
    """As in APPROVAL_SET."""
    allowed: tuple[int, ...]
    """As in APPROVAL_SET."""
    spent: int
    """What counts as spent now."""
    reserved: int
    """What its open orders count."""
    deposited: int
    """All that was moved to its own subaccount."""
    returned: int
    """All that was moved back."""

    @property
    def remaining(self) -> int:
        """What new orders may still cost, in micro-USDC."""
        return 0 if self.has_ended else max(0, self.spend - self.spent - self.reserved)


class RateLimitRecord(NamedTuple):
    """The rate limit that all accounts of an owner share, in tokens."""

    owner: int
    """Main account of the owner."""
    factor: int
    """As in RATE_SET; `refill` and `burst` include it."""
    refill: int
    """Tokens a second; 0 for no limit."""
    burst: int
    """The most tokens that the owner can have."""
    available: int
    """Tokens that it has now."""
    place_cost: int
    """Tokens for an order."""
    amend_cost: int
    """Tokens for an amendment."""
    cancel_cost: int
    """Tokens for a cancel."""


def parse_withdrawals(records: bytes) -> list[WithdrawalRecord]:
    """Read WITHDRAWAL records."""
    return list(map(WithdrawalRecord._make, formats.WITHDRAWAL.iter_unpack(records)))


def parse_withdrawal_terms(record: bytes) -> WithdrawalTermsRecord:
    """Read one WITHDRAWAL_TERMS record."""
    return WithdrawalTermsRecord._make(formats.WITHDRAWAL_TERMS.unpack(record))


def _bounds(fields: tuple[Any, ...]) -> TradingLimitsRecord:
    return TradingLimitsRecord(
        scope=fields[1],
        subject=fields[0],
        reduce_only=fields[2] != 0,
        open_orders=fields[3],
        positions=fields[4],
        order_lots=fields[5],
        order_value=fields[6],
        position_lots=fields[7],
    )


def parse_trading_limits(records: bytes) -> list[TradingLimitsRecord]:
    """Read BOUNDS records."""
    return list(map(_bounds, formats.BOUNDS.iter_unpack(records)))


def _agent(fields: tuple[Any, ...]) -> AgentRecord:
    return AgentRecord(
        key=fields[0],
        times_in_force=fields[1],
        order_value=fields[2],
        spend=fields[3],
        window_ns=fields[4],
        exposure=fields[5],
        expiry_ns=fields[6],
        rate=fields[7],
        granter=fields[8],
        allowed=tuple(filter(None, fields[9:17])),
        newest_bucket=fields[17],
        buckets=fields[18:34],
    )


def parse_agents(records: bytes) -> list[AgentRecord]:
    """Read AGENT records."""
    return list(map(_agent, formats.AGENT.iter_unpack(records)))


def parse_subaccounts(records: bytes) -> list[SubaccountRecord]:
    """Read KINSHIP records."""
    return list(map(SubaccountRecord._make, formats.KINSHIP.iter_unpack(records)))


def _approved(fields: tuple[Any, ...]) -> ApprovalRecord:
    return ApprovalRecord(
        key=fields[0],
        account=fields[1],
        broker=fields[2],
        slot=fields[3],
        may_withdraw=fields[4] != 0,
        has_own_account=fields[5] != 0,
        has_ended=fields[6] != 0,
        expiry_ns=fields[7],
        window_ns=fields[8],
        order_value=fields[9],
        spend=fields[10],
        allowed=tuple(filter(None, fields[11:19])),
        spent=fields[19],
        reserved=fields[20],
        deposited=fields[21],
        returned=fields[22],
    )


def parse_approvals(records: bytes) -> list[ApprovalRecord]:
    """Read APPROVED records."""
    return list(map(_approved, formats.APPROVED.iter_unpack(records)))


def parse_rate_limits(records: bytes) -> list[RateLimitRecord]:
    """Read RATE_LIMIT records."""
    return list(map(RateLimitRecord._make, formats.RATE_LIMIT.iter_unpack(records)))


BUCKETS: Final = 16
"""The buckets of an `AgentRecord`."""
