"""A market's trading rules (fees, tick size, limits), its trading hours and its terms."""

from typing import Final

from librt.strings import BytesWriter, read_i64_le, write_i32_le, write_i64_le
from mypy_extensions import i32, i64

from quorumbook.node.domain import records
from quorumbook.node.domain.identifiers import RULES_HASH_SIZE
from quorumbook.node.domain.units import PRICE_SCALE
from quorumbook.node.engine.records.fee_schedule import FeeSchedule
from quorumbook.node.engine.records.fields import i32_at, write_pair
from quorumbook.node.engine.records.pages import Page, Record
from quorumbook.node.engine.records.position import FlaggedOrders

NO_WINDOW: Final = -1
"""A market has no challenge window of its own. 0 is one."""
NO_RULES_HASH: Final = bytes(RULES_HASH_SIZE)


class MarketRules(Record):
    """The rules that an operator may change while the market is alive, apart from its state."""

    def __init__(self, market: i64, schedule: FeeSchedule) -> None:
        """Create the rules of a new market, which are on no page yet."""
        self.market: i64 = market
        # The fees of the next order. Open orders keep theirs.
        self.schedule: FeeSchedule = schedule
        # Prices under `edge`, or as near to the other end, are multiples of the finer edge tick; 0
        # for a grid that is the same everywhere.
        self.edge: i64 = 0
        self.edge_tick: i64 = 0
        # Of any order in lots, and of one that crosses in micro-USDC; a position's rest is free.
        self.min_lots: i64 = 0
        self.min_value: i64 = 0
        # How far from the reference an order's price may be; 0 for any.
        self.band: i64 = 0
        # How far fills may move within the window before the market pauses; 0 for any.
        self.move: i64 = 0
        self.window_ns: i64 = 0
        self.pause_ns: i64 = 0
        self.page: Page | None = None

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_pair(out, self.market, self.schedule.number)
        write_pair(out, self.edge, self.edge_tick)
        write_i64_le(out, self.min_lots)
        write_i64_le(out, self.min_value)
        write_pair(out, self.band, self.move)
        write_i64_le(out, self.window_ns)
        write_i64_le(out, self.pause_ns)

    def has_guards(self) -> bool:
        """Return whether the market's prices are watched."""
        return self.band != 0 or self.move != 0

    def is_edge_price(self, price: i64) -> bool:
        """Return whether a price, seen from YES or from NO, is on the grid of the edges."""
        if self.edge == 0 or self.edge <= price <= PRICE_SCALE - self.edge:
            return False
        return price % self.edge_tick == 0


def read_rules(value: bytes, offset: i64, rules: MarketRules) -> None:
    """Read the fields of a RULES record, apart from the schedule."""
    rules.edge = i32_at(value, offset + records.RULES_EDGE)
    rules.edge_tick = i32_at(value, offset + records.RULES_EDGE_TICK)
    rules.min_lots = read_i64_le(value, offset + records.RULES_MIN_LOTS)
    rules.min_value = read_i64_le(value, offset + records.RULES_MIN_VALUE)
    rules.band = i32_at(value, offset + records.RULES_BAND)
    rules.move = i32_at(value, offset + records.RULES_MOVE)
    rules.window_ns = read_i64_le(value, offset + records.RULES_WINDOW)
    rules.pause_ns = read_i64_le(value, offset + records.RULES_PAUSE)


class TakerDelay(Record):
    """How long an order waits before it takes from a market's book."""

    def __init__(self, market: i64) -> None:
        """Create a delay of 0 that is on no page yet."""
        self.market: i64 = market
        self.delay_ns: i64 = 0
        self.waiting: FlaggedOrders = FlaggedOrders()  # Derived.
        self.page: Page | None = None

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_i64_le(out, self.market)
        write_i64_le(out, self.delay_ns)


class MarketTimes(Record):
    """Times in terms of the log timestamp, 0 for none. A market without any has no record.

    When the game starts, open orders are cancelled: those with ids below the watermark, even if the
    job has not reached them. Once there is a watermark, the record stays until the market closes.
    """

    def __init__(self, market: i64) -> None:
        """Create times that are not set and are on no page yet."""
        self.market: i64 = market
        self.opens_at: i64 = 0
        self.closes_at: i64 = 0
        self.starts_at: i64 = 0
        self.watermark: i64 = 0
        self.page: Page | None = None

    def are_over(self, now_ns: i64) -> bool:
        """Return whether the market should have closed by now."""
        return 0 < self.closes_at <= now_ns

    def has(self, opens_at: i64, closes_at: i64, starts_at: i64) -> bool:
        """Return whether these are the times."""
        if self.opens_at != opens_at or self.closes_at != closes_at:
            return False
        return self.starts_at == starts_at

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_i64_le(out, self.market)
        write_i64_le(out, self.opens_at)
        write_i64_le(out, self.closes_at)
        write_i64_le(out, self.starts_at)
        write_i64_le(out, self.watermark)


class MarketTerms(Record):
    """How a market is resolved, its key, and when it closed. Only rules 3 create this record."""

    def __init__(self, market: i64) -> None:
        """Create terms that leave everything to the venue's limits, and are on no page yet."""
        self.market: i64 = market
        self.challenge_seconds: i64 = NO_WINDOW
        self.quorum: i64 = 0
        self.key: i64 = 0
        self.closed_at: i64 = 0
        # Of the first market of a pool: the batch with its last payouts.
        self.batch: i64 = 0
        # Only in the answer to a query: an archived market has no such record.
        self.archived: i64 = 0
        self.rules_hash: bytes = NO_RULES_HASH
        self.page: Page | None = None

    def has(self, challenge_seconds: i64, quorum: i64, rules_hash: bytes) -> bool:
        """Return whether these are the terms."""
        if self.challenge_seconds != challenge_seconds or self.quorum != quorum:
            return False
        return self.rules_hash == rules_hash

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_i32_le(out, i32(self.market))
        write_i32_le(out, i32(self.challenge_seconds))
        write_pair(out, self.quorum, self.archived)
        write_i64_le(out, self.key)
        write_i64_le(out, self.closed_at)
        write_i64_le(out, self.batch)
        out.write(self.rules_hash)
