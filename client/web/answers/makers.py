# Generated from the OpenAPI document. Do not edit.
# Change the web API, and run `python -m quorumbook.cluster.services.web.python_types`.
"""What the web API says about makers."""

from dataclasses import dataclass
from decimal import Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class OrderGroup:
    """A group with its limit, and the shares that count toward it now."""

    group: int
    state: str
    shares: Decimal
    filled: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class QueuePosition:
    """`ahead` is the shares that fill first at the order's price. Better prices do not count."""

    order_id: str
    client_order_id: str
    market: int
    ahead: Decimal
    remaining: Decimal
    log_index: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Exchanged:
    """A split, merge or conversion that is done. `cash` is the change of the account's USDC."""

    log_index: int
    cash: Decimal
    status: str = "accepted"
    repeated: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Pool:
    """`daily` is split among orders of `min_shares` or more, within `max_spread` of the middle."""

    market: int
    daily: Decimal
    min_shares: Decimal
    max_spread: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class ReferralTerms:
    """The referrer gets a share of a friend's fees after rebates, and the friend a refund."""

    share_bps: int
    share_days: int
    refund_bps: int
    refund_days: int
    least_deposit: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class RewardTerms:
    """What earns rewards. `referrals` is null while they are off."""

    pools: list[Pool]
    referrals: ReferralTerms | None
    secret_hashes: dict[str, str]


@dataclass(frozen=True, slots=True, kw_only=True)
class RewardDay:
    """A day in UTC. Until it is final, its amounts may rise or fall."""

    day: str
    is_final: bool
    liquidity: Decimal
    referral: Decimal
    refund: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class OwnRewards:
    """`earned` is the sum of all final days. What is not `paid` follows once it is 1 USDC."""

    earned: Decimal | None = None
    paid: Decimal | None = None
    days: list[RewardDay] | None = None
    referral_link: str | None = None
    friends: int = 0
    is_referred: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class MarketReward:
    """What the wallet's orders in one market have earned in a day, and that day's whole `pool`."""

    market: int
    amount: Decimal
    pool: Decimal
