"""What the records of the state say, each as a tuple of Python integers and bytes."""

from typing import NamedTuple

from quorumbook.node.domain.terms import BUY_NO, BUY_YES, SELL_NO
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND, PRICE_SCALE


class VenueRecord(NamedTuple):
    """The venue's log position. Its other fields are not about money."""

    chain_digest: bytes
    log_index: int
    stamp_ns: int
    rules_version: int
    shard: int


class TreasuryRecord(NamedTuple):
    """Money that belongs to no account, and the counters for new ids."""

    deposits: int
    fees: int
    deposit_cursor: int
    collateral: int
    orders: int
    fills: int
    accounts: int
    events: int
    markets: int
    fee_account: int
    schedules: int
    withdrawn: int
    pending: int
    withdrawals: int
    positions: int


class EventRecord(NamedTuple):
    """A group of markets."""

    number: int
    exclusive: int
    markets: int
    settled: int
    price_sum: int
    started: int
    collateral: int
    name: bytes


class MarketRecord(NamedTuple):
    """A market's rules and the collateral of its shares."""

    number: int
    event: int
    state: int
    tick: int
    taker_fee_bps: int
    maker_fee_bps: int
    price: int
    sweeps: int
    collateral: int
    stream_sequence: int
    orders: int
    volume: int
    name: bytes
    last_price: int
    last_side: int
    low: int
    high: int
    last_lots: int
    last_fill: int
    open_interest: int


class AccountRecord(NamedTuple):
    """An account's cash."""

    number: int
    mode: int
    address: bytes
    positions: int
    cash_free: int
    cash_locked: int
    stream_sequence: int
    orders: int
    bid_watermark: int
    ask_watermark: int


class PositionRecord(NamedTuple):
    """An account's shares in a market, in lots."""

    number: int
    account: int
    market: int
    yes_free: int
    yes_locked: int
    no_free: int
    no_locked: int
    bid_watermark: int
    ask_watermark: int
    place: int


class OrderRecord(NamedTuple):
    """A resting order; `price` is in its owner's terms."""

    id: int
    client_order_id: int
    account: int
    market: int
    price: int
    intent: int
    time_in_force: int
    lots: int
    leaves: int
    fee_whole: int
    fee_rest: int
    rebate_rest: int
    expiry_ns: int
    key: int
    group: int
    flags: int
    schedule: int
    priority: int

    @property
    def is_bid(self) -> bool:
        """Return whether the order is on the bid side of the YES book."""
        return self.intent in (BUY_YES, SELL_NO)

    @property
    def is_buy(self) -> bool:
        """Return whether it locks cash rather than shares."""
        return self.intent in (BUY_YES, BUY_NO)

    @property
    def yes_price(self) -> int:
        """Return its price in YES terms."""
        return PRICE_SCALE - self.price if self.intent in (BUY_NO, SELL_NO) else self.price


class ScheduleRecord(NamedTuple):
    """A fee schedule; orders and markets name it by its number."""

    number: int
    shape: int
    taker_bps: int
    maker_bps: int
    rebate_bps: int
    cap: int


class RulesRecord(NamedTuple):
    """The trading rules of a market."""

    market: int
    schedule: int
    edge: int
    edge_tick: int
    min_lots: int
    min_value: int
    band: int
    move: int
    window_ns: int
    pause_ns: int


class WithdrawalRecord(NamedTuple):
    """A pending withdrawal."""

    id: int
    account: int
    amount: int
    fee: int = 0
    """From a record of its own. It is locked besides the amount."""


class GroupRecord(NamedTuple):
    """The limit of an order group."""

    number: int
    account: int
    limit: int
    state: int
    resetter: int
    watermark: int
    newest: int
    buckets: tuple[int, ...]

    @classmethod
    def of_fields(cls, *fields: int) -> GroupRecord:
        """Return the record of these fields, the buckets one by one."""
        return cls._make((*fields[:7], fields[7:]))

    def filled(self, now_ns: int) -> int:
        """Return the lots that count at a time: of its second and the 15 before it."""
        oldest = max(now_ns // NANOSECONDS_PER_SECOND, self.newest) - len(self.buckets)
        seconds = range(oldest + 1, self.newest + 1)
        return sum(self.buckets[second % len(self.buckets)] for second in seconds)


class SubaccountRecord(NamedTuple):
    """Whose subaccount an account is; an owner's own has owner 0."""

    account: int
    owner: int
    ordinal: int
    subaccounts: int
    last_transfer: int


class VaultRecord(NamedTuple):
    """The vault that has the venue's money; amounts are in micro-USDC."""

    chain_id: int
    address: bytes
    inbox_cursor: int
    inbox_hash: bytes
    sequence: int
    posted: int
    safe: int
    final: int
    oldest: int
    fees: int
    gas: int
    lanes: int
    lanes_made: int
    holders: int
    disputes: int


class VaultAccountRecord(NamedTuple):
    """An account of the vault's, and its cash there."""

    number: int
    account: int
    owner: bytes
    leaving: int
    cash: int
    key: int


class PositionChangeRecord(NamedTuple):
    """A vault account's net position in a market at the last batch, and its change since."""

    number: int
    holder: int
    market: int
    before: int
    change: int
    value: int
    state: int


class HouseRecord(NamedTuple):
    """The account that sells new parlays, and the counts of all parlays."""

    account: int
    schedule: int
    most_open: int
    open: int
    created: int


class ParlayRecord(NamedTuple):
    """A bet on several legs. Its money and shares are those of the market with its number."""

    number: int
    account: int
    house: int
    state: int
    lots: int
    legs: bytes
