# Generated from node/schema/records/trading.toml. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""Records of accounts, positions, orders, markets and events."""

from decimal import Decimal
from typing import Any, NamedTuple

from quorumbook.client.display import lots_in_shares, money_in_usdc, price_in_usdc, prints
from quorumbook.client.formats import records as formats
from quorumbook.client.names import text_of
from quorumbook.node.domain.terms import (
    AccountMode,
    CloseReason,
    FeeShape,
    Intent,
    MarketState,
    OrderGroupState,
    Side,
    TimeInForce,
)
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND


class StatusRecord(NamedTuple):
    """The exchange's own record: its position in the log, its counters and its limits."""

    chain_digest: bytes
    """Digest of all log entries and their events so far."""
    log_index: int
    """Last applied log entry."""
    stamp_ns: int
    """Time of that entry."""
    rules_version: int
    """The rules in force."""
    shard: int
    """Number of the shard."""
    stream_sequence: int
    """Last event of the venue's stream."""
    checkpoint_bytes: int
    """Bytes of log since the last snapshot."""
    commands: int
    """Number of commands ever."""
    sweep_head: int
    """Number of the oldest waiting background job."""
    sweep_tail: int
    """Number that the next background job gets."""
    keys: int
    """Number of keys ever granted."""
    sessions: int
    """Number of sessions ever opened."""
    limits: tuple[int, ...]
    """40 limits, i64 each, see limits of the venue in docs/protocol.md."""


class TreasuryRecord(NamedTuple):
    """The exchange's totals and counters. Money is in micro-USDC."""

    deposits: int
    """Sum of all deposits."""
    fees: int
    """Fees that the treasury keeps."""
    deposit_cursor: int
    """Number of the last deposit."""
    collateral: int
    """Value of all shares together."""
    orders: int
    """Number of orders ever placed."""
    fills: int
    """Number of fills ever."""
    accounts: int
    """Number of accounts."""
    events: int
    """Number of events."""
    markets: int
    """Number of markets."""
    fee_account: int
    """Account that receives the fees, 0 while the treasury keeps them."""
    schedules: int
    """Number of fee schedules."""
    withdrawn: int
    """Sum of all withdrawals."""
    pending: int
    """Cash locked by unanswered withdrawals."""
    withdrawals: int
    """Number of withdrawals ever requested."""
    positions: int
    """Number of positions ever created, one for each account and market."""


class EventRecord(NamedTuple):
    """An event, which groups markets."""

    number: int
    """Number of the event."""
    exclusive: int
    """As in EVENT_CREATE."""
    markets: int
    """Number of its markets."""
    settled: int
    """Number of its settled markets."""
    price_sum: int
    """Sum of their final prices."""
    started: int
    """1 if a market has ever opened."""
    collateral: int
    """For an exclusive event, the value of all shares of its markets together, whoever wins."""
    name: str
    """The name in UTF-8."""


@prints(state=MarketState, last_side=Side)
class MarketRecord(NamedTuple):
    """A market and its trading figures.

    Prices are those of YES and sizes in lots. Figures of fills are 0 before the first fill.
    """

    number: int
    """Number of the market."""
    event: int
    """Number of the event."""
    state: int
    """As in MARKET_STATE."""
    tick: int
    """Prices are multiples of the tick."""
    taker_fee_bps: int
    """Taker fee of its fee schedule."""
    maker_fee_bps: int
    """Maker fee of its fee schedule."""
    price: int
    """Final price of YES."""
    sweeps: int
    """Number of background jobs in progress."""
    collateral: int
    """Value of all its shares together; 0 in an exclusive event, whose record has it."""
    stream_sequence: int
    """Last event of the market's data."""
    orders: int
    """Number of resting orders."""
    volume: int
    """Lots of all fills."""
    name: str
    """The name in UTF-8."""
    last_price: int
    """Price of the last fill, in YES terms."""
    last_side: int
    """Side of the last fill's taker."""
    low: int
    """Lowest price of all fills."""
    high: int
    """Highest price of all fills."""
    last_lots: int
    """Size of the last fill."""
    last_fill_id: int
    """Id of the last fill."""
    open_interest: int
    """Lots of YES that exist; in an exclusive event, conversions reduce the lots of NO."""


@prints(mode=AccountMode)
class AccountRecord(NamedTuple):
    """An account; cash is in micro-USDC."""

    number: int
    """Number of the account."""
    mode: int
    """A value of `AccountMode`."""
    address: bytes
    """Address of the owner."""
    positions: int
    """Number of positions that are not paid out yet."""
    cash_free: int
    """Cash that can be spent."""
    cash_locked: int
    """Cash that is locked."""
    stream_sequence: int
    """Last event of the account's stream."""
    orders: int
    """Number of resting orders."""
    bid_watermark: int
    """Bids with smaller ids are cancelled, even if they are still in the book."""
    ask_watermark: int
    """Asks with smaller ids are cancelled, even if they are still in the book."""

    @property
    def usdc_free(self) -> Decimal:
        """The free cash in USDC."""
        return money_in_usdc(self.cash_free)

    @property
    def usdc_locked(self) -> Decimal:
        """The cash in USDC that is locked by open orders."""
        return money_in_usdc(self.cash_locked)


class PositionRecord(NamedTuple):
    """An account's shares in one market, in lots."""

    number: int
    """Number of the position."""
    account: int
    """Number of the account."""
    market: int
    """Number of the market."""
    yes_free: int
    """Lots of YES that can be sold."""
    yes_locked: int
    """Lots of YES in open orders."""
    no_free: int
    """Lots of NO that can be sold."""
    no_locked: int
    """Lots of NO in open orders."""
    bid_watermark: int
    """As in the ACCOUNT record, for this market."""
    ask_watermark: int
    """As in the ACCOUNT record, for this market."""
    place: int
    """Place among the account's positions; when one is paid out, the last one takes its place."""

    @property
    def yes_shares(self) -> Decimal:
        """All shares of YES, including those in open orders."""
        return lots_in_shares(self.yes_free + self.yes_locked)

    @property
    def no_shares(self) -> Decimal:
        """All shares of NO, including those in open orders."""
        return lots_in_shares(self.no_free + self.no_locked)


@prints(intent=Intent, time_in_force=TimeInForce)
class OrderRecord(NamedTuple):
    """An open order.

    The price is that of its outcome, YES or NO. Its fee so far is `fee_whole`, plus 1 if `fee_rest`
    is above 0, and at most the cap of its schedule.
    """

    order_id: int
    """Id of the order."""
    client_order_id: int
    """Id that the client gave the order."""
    account: int
    """Number of the account."""
    market: int
    """Number of the market."""
    price: int
    """Price in the terms of the intent."""
    intent: int
    """A value of `Intent`."""
    time_in_force: int
    """A value of `TimeInForce`."""
    lots: int
    """Total size; lots - leaves have filled."""
    leaves: int
    """Lots that can still fill."""
    fee_whole: int
    """Fees charged so far, in whole micro-USDC."""
    fee_rest: int
    """The remaining fraction, in 1e-8."""
    rebate_rest: int
    """Fraction that its rebates have rounded off, in 1/10,000."""
    expiry_ns: int
    """Time at which the order ends, 0 for none."""
    key: int
    """Key that placed the order, or last moved or enlarged it."""
    group: int
    """Order group, 0 for none."""
    flags: int
    """As in PLACE_WITH_TERMS."""
    schedule: int
    """Fee schedule that applied when it was placed."""
    priority: int
    """The smallest is first at its price.

    The id, or a later number of the same sequence if the order has lost its place.
    """

    @property
    def price_usdc(self) -> Decimal:
        """The price in USDC."""
        return price_in_usdc(self.price)

    @property
    def shares(self) -> Decimal:
        """The size in shares."""
        return lots_in_shares(self.lots)

    @property
    def shares_left(self) -> Decimal:
        """The shares that have not filled."""
        return lots_in_shares(self.leaves)


class TakerDelayRecord(NamedTuple):
    """The taker delay of a market that has ever had one."""

    market: int
    """Number of the market."""
    delay_ns: int
    """As in TAKER_DELAY_SET."""


@prints(intent=Intent, time_in_force=TimeInForce, reason=CloseReason)
class WaitingOrderRecord(NamedTuple):
    """An order that waits for its market's taker delay."""

    order_id: int
    """Id of the order."""
    client_order_id: int
    """Id that the client gave the order."""
    account: int
    """Number of the account."""
    market: int
    """Number of the market."""
    price: int
    """Price in the terms of the intent."""
    intent: int
    """A value of `Intent`."""
    time_in_force: int
    """A value of `TimeInForce`."""
    lots: int
    """Total size; lots - leaves have filled."""
    leaves: int
    """Lots that can still fill."""
    fee_whole: int
    """Fees charged so far, in whole micro-USDC."""
    fee_rest: int
    """The remaining fraction, in 1e-8."""
    rebate_rest: int
    """Fraction that its rebates have rounded off, in 1/10,000."""
    expiry_ns: int
    """Time at which the order ends, 0 for none."""
    key: int
    """Key that placed the order, or last moved or enlarged it."""
    group: int
    """Order group, 0 for none."""
    flags: int
    """As in PLACE_WITH_TERMS."""
    schedule: int
    """Fee schedule that applied when it was placed."""
    priority: int
    """The smallest is first at its price.

    The id, or a later number of the same sequence if the order has lost its place.
    """
    until_ns: int
    """Time before which it does not trade; 1 if it is being cancelled."""
    spend: int
    """As in PLACE_WITH_TERMS."""
    reason: int
    """Why it will not rest, if that is known; else 0."""

    @property
    def price_usdc(self) -> Decimal:
        """The price in USDC."""
        return price_in_usdc(self.price)

    @property
    def shares(self) -> Decimal:
        """The size in shares."""
        return lots_in_shares(self.lots)

    @property
    def shares_left(self) -> Decimal:
        """The shares that have not filled."""
        return lots_in_shares(self.leaves)


@prints(reason=CloseReason)
class DelayResultRecord(NamedTuple):
    """What an order did at the end of its delay.

    The last 65,536 results are kept, for at least 10 minutes.
    """

    order_id: int
    """Id of the order."""
    client_order_id: int
    """Id that the client gave the order."""
    account: int
    """Number of the account."""
    market: int
    """Number of the market."""
    reason: int
    """As in DELAY_ENDED."""
    filled: int
    """Lots that filled."""
    rested: int
    """Lots that joined the book."""
    log_index: int
    """Log entry that ended the wait."""
    ended_ns: int
    """Time of that entry."""


@prints(state=OrderGroupState)
class OrderGroupRecord(NamedTuple):
    """An order group of an account.

    The record number is the group's number << 32 plus the account.
    """

    number: int
    """Number of the order group."""
    account: int
    """Number of the account."""
    limit: int
    """Limit in lots."""
    state: int
    """A value of `OrderGroupState`."""
    watermark: int
    """Orders of the group with smaller ids have ended."""
    newest: int
    """Last second of the log's time that has a bucket."""
    buckets: tuple[int, ...]
    """Lots filled in each second, i64 each; second n is at place n mod 16."""

    def filled(self, now_ns: int) -> int:
        """Return the lots that count at a log timestamp: those of its second and the 15 before."""
        oldest = now_ns // NANOSECONDS_PER_SECOND - len(self.buckets)
        seconds = range(max(oldest, self.newest - len(self.buckets)) + 1, self.newest + 1)
        return sum(self.buckets[second % len(self.buckets)] for second in seconds)


@prints(shape=FeeShape)
class ScheduleRecord(NamedTuple):
    """A fee schedule. It never changes: a market gets another one."""

    number: int
    """Number of the fee schedule."""
    shape: int
    """A value of `FeeShape`."""
    taker_bps: int
    """Taker fee in basis points."""
    maker_bps: int
    """Maker fee in basis points."""
    rebate_bps: int
    """Share of the taker's fee that the maker gets."""
    cap: int
    """The most that one order pays, 0 for no cap."""


class RulesRecord(NamedTuple):
    """The trading rules of a market. The record number is the market's."""

    market: int
    """Number of the market."""
    schedule: int
    """Fee schedule for new orders."""
    edge: int
    """As in GRID_SET; 0 for none."""
    edge_tick: int
    """As in GRID_SET."""
    min_lots: int
    """As in GRID_SET."""
    min_value: int
    """As in GRID_SET."""
    band: int
    """Price band, 0 for none."""
    move: int
    """Largest price move within the window, 0 for no circuit breaker."""
    window_ns: int
    """As in GUARDS_SET."""
    pause_ns: int
    """As in GUARDS_SET."""


@prints(side=Side)
class LevelRecord(NamedTuple):
    """A price level of a market's depth."""

    price: int
    """Price in YES terms."""
    side: int
    """A value of `Side`."""
    lots: int
    """Size in lots."""

    @property
    def price_usdc(self) -> Decimal:
        """The price in USDC."""
        return price_in_usdc(self.price)

    @property
    def shares(self) -> Decimal:
        """The size in shares."""
        return lots_in_shares(self.lots)


class AuctionPriceRecord(NamedTuple):
    """The price at which an auction would trade, the lots that trade, and those left over."""

    price: int
    """Price in YES terms."""
    lots: int
    """Lots that would trade at this price."""
    surplus: int
    """Lots left over: bids above 0, asks below 0."""


def _venue(fields: tuple[Any, ...]) -> StatusRecord:
    return StatusRecord(
        chain_digest=fields[0],
        log_index=fields[1],
        stamp_ns=fields[2],
        rules_version=fields[3],
        shard=fields[4],
        stream_sequence=fields[5],
        checkpoint_bytes=fields[6],
        commands=fields[7],
        sweep_head=fields[8],
        sweep_tail=fields[9],
        keys=fields[10],
        sessions=fields[11],
        limits=fields[12:52],
    )


def parse_status(record: bytes) -> StatusRecord:
    """Read one VENUE record."""
    return _venue(formats.VENUE.unpack(record))


def parse_treasury(record: bytes) -> TreasuryRecord:
    """Read one TREASURY record."""
    return TreasuryRecord._make(formats.TREASURY.unpack(record))


def _event(fields: tuple[Any, ...]) -> EventRecord:
    return EventRecord(
        number=fields[0],
        exclusive=fields[1],
        markets=fields[2],
        settled=fields[3],
        price_sum=fields[4],
        started=fields[5],
        collateral=fields[6],
        name=text_of(fields[7]),
    )


def parse_events(records: bytes) -> list[EventRecord]:
    """Read EVENT records."""
    return list(map(_event, formats.EVENT.iter_unpack(records)))


def _market(fields: tuple[Any, ...]) -> MarketRecord:
    return MarketRecord(
        number=fields[0],
        event=fields[1],
        state=fields[2],
        tick=fields[3],
        taker_fee_bps=fields[4],
        maker_fee_bps=fields[5],
        price=fields[6],
        sweeps=fields[7],
        collateral=fields[8],
        stream_sequence=fields[9],
        orders=fields[10],
        volume=fields[11],
        name=text_of(fields[12]),
        last_price=fields[13],
        last_side=fields[14],
        low=fields[15],
        high=fields[16],
        last_lots=fields[17],
        last_fill_id=fields[18],
        open_interest=fields[19],
    )


def parse_markets(records: bytes) -> list[MarketRecord]:
    """Read MARKET records."""
    return list(map(_market, formats.MARKET.iter_unpack(records)))


def parse_accounts(records: bytes) -> list[AccountRecord]:
    """Read ACCOUNT records."""
    return list(map(AccountRecord._make, formats.ACCOUNT.iter_unpack(records)))


def parse_positions(records: bytes) -> list[PositionRecord]:
    """Read POSITION records."""
    return list(map(PositionRecord._make, formats.POSITION.iter_unpack(records)))


def parse_orders(records: bytes) -> list[OrderRecord]:
    """Read ORDER records."""
    return list(map(OrderRecord._make, formats.ORDER.iter_unpack(records)))


def parse_taker_delay(record: bytes) -> TakerDelayRecord:
    """Read one TAKER_DELAY record."""
    return TakerDelayRecord._make(formats.TAKER_DELAY.unpack(record))


def _waiting_order(fields: tuple[Any, ...]) -> WaitingOrderRecord:
    return WaitingOrderRecord(
        order_id=fields[0],
        client_order_id=fields[1],
        account=fields[2],
        market=fields[3],
        price=fields[4],
        intent=fields[5],
        time_in_force=fields[6],
        lots=fields[7],
        leaves=fields[8],
        fee_whole=fields[9],
        fee_rest=fields[10],
        rebate_rest=fields[11],
        expiry_ns=fields[12],
        key=fields[13],
        group=fields[14],
        flags=fields[15],
        schedule=fields[16],
        priority=fields[17],
        until_ns=fields[18],
        spend=fields[19],
        reason=fields[20],
    )


def parse_waiting_orders(records: bytes) -> list[WaitingOrderRecord]:
    """Read WAITING_ORDER records."""
    return list(map(_waiting_order, formats.WAITING_ORDER.iter_unpack(records)))


def parse_delay_result(record: bytes) -> DelayResultRecord:
    """Read one DELAY_RESULT record."""
    return DelayResultRecord._make(formats.DELAY_RESULT.unpack(record))


def _group(fields: tuple[Any, ...]) -> OrderGroupRecord:
    return OrderGroupRecord(
        number=fields[0],
        account=fields[1],
        limit=fields[2],
        state=fields[3],
        watermark=fields[5],
        newest=fields[6],
        buckets=fields[7:23],
    )


def parse_order_groups(records: bytes) -> list[OrderGroupRecord]:
    """Read GROUP records."""
    return list(map(_group, formats.GROUP.iter_unpack(records)))


def parse_schedules(records: bytes) -> list[ScheduleRecord]:
    """Read SCHEDULE records."""
    return list(map(ScheduleRecord._make, formats.SCHEDULE.iter_unpack(records)))


def parse_rules(record: bytes) -> RulesRecord:
    """Read one RULES record."""
    return RulesRecord._make(formats.RULES.unpack(record))


def parse_levels(records: bytes) -> list[LevelRecord]:
    """Read LEVEL records."""
    return list(map(LevelRecord._make, formats.LEVEL.iter_unpack(records)))


def parse_auction_prices(records: bytes) -> list[AuctionPriceRecord]:
    """Read CLEARING records."""
    return list(map(AuctionPriceRecord._make, formats.CLEARING.iter_unpack(records)))
