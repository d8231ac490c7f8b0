# Generated from the OpenAPI document. Do not edit.
# Change the web API, and run `python -m quorumbook.cluster.services.web.python_types`.
"""What the web API says about an account."""

from dataclasses import dataclass
from decimal import Decimal

from quorumbook.client.web.answers.orders import OpenOrder
from quorumbook.client.web.values import ProfitPoint, Time


@dataclass(frozen=True, slots=True, kw_only=True)
class AgentHolding:
    """An agent's shares of one side of a market, and what they count as."""

    market: int
    outcome: str
    shares: Decimal
    value: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class Subaccount:
    """The money of an approval's own subaccount."""

    deposited: Decimal
    returned: Decimal
    cash: Decimal
    positions_value: Decimal
    result: Decimal
    shares_without_bid: Decimal | None = None
    name: str = ""
    holdings: list[AgentHolding] | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class KeyName:
    """An API key that trades under an approval."""

    id: str
    label: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Approval:
    """What the owner has allowed, and what is left of it. `reserved` is what open orders count."""

    slot: int
    account: int
    state: str
    enforced: bool
    budget: Decimal
    period_seconds: int
    max_order: Decimal | None
    spent: Decimal
    reserved: Decimal
    remaining: Decimal
    markets: list[int]
    events: list[int]
    may_withdraw: bool
    expires_at: Time
    subaccount: Subaccount | None
    keys: list[KeyName]
    spares_owner: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class AgentName:
    """An agent's subaccount, and the label that its key had at the time."""

    account: int
    name: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Activity:
    """Something that has happened to the account. `amount` is what the cash changed by."""

    kind: str
    time: Time
    log_index: int | None
    market: int | None
    side: str | None
    outcome: str | None
    price: Decimal | None
    shares: Decimal | None
    fee: Decimal | None
    amount: Decimal
    order_id: str | None = None
    parlay: int | None = None
    id: str = ""
    liquidity: str | None = None
    stake: Decimal | None = None
    profit: Decimal | None = None
    reason: str | None = None
    season: str | None = None
    agent: AgentName | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Balances:
    """Cash of an account in USDC: free, set aside for open orders, and on its way out."""

    cash: Decimal
    locked: Decimal
    withdrawing: Decimal
    play_currency: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Position:
    """Shares in one market, including those set aside for sales."""

    market: int
    yes: Decimal
    yes_locked: Decimal
    no: Decimal
    no_locked: Decimal
    value: Decimal | None
    average_price: Decimal | None = None
    profit: Decimal | None = None
    without_bid: Decimal | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class AccountSnapshot:
    """All that an account has. `waiting_orders` are in a taker delay, if any are."""

    sequence: int
    previous: int
    balances: Balances
    positions: list[Position]
    orders: list[OpenOrder]
    waiting_orders: list[OpenOrder] | None = None
    events_missed: bool | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class AccountEvent:
    """An event of the account. Its `kind` decides which fields it has."""

    kind: str
    time: Time
    log_index: int
    order_id: str | None = None
    client_order_id: str | None = None
    market: int | None = None
    remaining: Decimal | None = None
    time_in_force: str | None = None
    expires_at: Time | None = None
    reduce_only: bool | None = None
    group: int | None = None
    side: str | None = None
    outcome: str | None = None
    price: Decimal | None = None
    shares: Decimal | None = None
    filled: Decimal | None = None
    id: str | None = None
    fee: Decimal | None = None
    liquidity: str | None = None
    reason: str | None = None
    waits_until: Time | None = None
    amount: Decimal | None = None
    withdrawal: str | None = None
    state: str | None = None
    result: Decimal | None = None
    account: int | None = None
    parlay: int | None = None
    parlay_state: str | None = None
    paid: Decimal | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class AccountUpdate:
    """What happened, and what the account has now."""

    sequence: int
    previous: int
    events: list[AccountEvent]
    balances: Balances
    positions: list[Position]
    changes_only: bool | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Holding:
    """Shares of one side of a market. `stake` is their cost with fees, and needs the history."""

    market: int
    outcome: str
    shares: Decimal
    stake: Decimal | None
    value: Decimal
    profit: Decimal | None
    to_win: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class Portfolio:
    """What the account has in all, in USDC."""

    total: Decimal
    cash: Decimal
    positions_value: Decimal
    parlays_value: Decimal
    agents_value: Decimal
    stake: Decimal | None
    to_win: Decimal
    to_win_is_bound: bool
    profit: Decimal | None
    realized: Decimal | None
    agents_profit: Decimal | None
    holdings: list[Holding]


@dataclass(frozen=True, slots=True, kw_only=True)
class Profit:
    """Realized profit after fees, by average cost: now, and after each time in `data`."""

    realized: Decimal
    data: list[ProfitPoint]
