"""What the fallback price of an open market follows from. A frozen vault pays that price."""

from typing import Final

from librt.strings import BytesWriter, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain.units import PRICE_SCALE
from quorumbook.node.engine.records.fields import write_pair
from quorumbook.node.engine.records.pages import Page, Record

NO_FALLBACK: Final[i64] = -1
"""In place of a fallback price. In a piece's 16 bits, it reads as 65,535."""
SEVERAL_PAIRS: Final[i64] = -1
ESTABLISHED: Final[i64] = 1
UNTRADED: Final[i64] = 2
LATE: Final[i64] = 4
FLAG_BITS: Final[i64] = 3
MOST_LOTS: Final[i64] = 1 << 46
"""Above it, both sums are halved, so that the value fits into 64 bits."""


class Fallback(Record):
    """A market's trades in the present period. A pool's first market also has the period."""

    def __init__(self, market: i64) -> None:
        """Start without trades."""
        self.market: i64 = market
        # The price in the last piece that has named one.
        self.published: i64 = NO_FALLBACK
        # The average at the start of the period, once the pool's prices are established.
        self.start: i64 = 0
        # The sums of the period's trades.
        self.value: i64 = 0
        self.lots: i64 = 0
        # When the period may end; 0 before the pool's first trade.
        self.ends_at: i64 = 0
        # The two vault accounts that have made all trades of the period, or SEVERAL_PAIRS.
        self.pair: i64 = 0
        # Whether the first period is over.
        self.is_established: bool = False
        # Whether it is an outcome that has never traded, or first after its pool's first period.
        self.is_untraded: bool = False
        self.is_late: bool = False
        # A late outcome's own average at the start of the period, in ten thousandths of its start,
        # so that results scale both alike. It is 0 in the outcome's own first period.
        self.ratio: i64 = 0
        # Whether the next piece names the pool's prices that have changed.
        self.is_due: bool = False
        self.page: Page | None = None

    def add_trade(self, value: i64, lots: i64) -> None:
        """Count `lots` that were traded for `value` in YES terms; the page must be touched."""
        if self.lots > MOST_LOTS:
            self.value = self.average() * (self.lots >> 1)
            self.lots >>= 1
        self.value += value
        self.lots += lots

    def restart(self, price: i64) -> None:
        """Begin a period at a price; the page must be touched."""
        self.start = price
        self.value = 0
        self.lots = 0

    def set_ratio(self, price: i64, share: i64) -> None:
        """Store a late outcome's own average; the page must be touched."""
        self.ratio = max(1, price * PRICE_SCALE // max(1, share))

    def average(self) -> i64:
        """Return the average price of the period's trades, of which there must be some."""
        return self.average_with(0, 0)

    def average_with(self, price: i64, lots: i64) -> i64:
        """Return that average with so many more lots at a price, rounded to the nearest unit."""
        weight = self.lots + lots
        return (self.value + price * lots + (weight >> 1)) // weight

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_pair(out, self.market, self.start)
        flags = (ESTABLISHED if self.is_established else 0) | (UNTRADED if self.is_untraded else 0)
        flags |= (LATE if self.is_late else 0) | self.ratio << FLAG_BITS
        write_pair(out, flags, 1 if self.is_due else 0)
        write_i64_le(out, self.published)
        write_i64_le(out, self.value)
        write_i64_le(out, self.lots)
        write_i64_le(out, self.ends_at)
        write_i64_le(out, self.pair)


class Revision(Record):
    """The revision of a vault that has fallback prices. Other vaults have no such record."""

    def __init__(self, number: i64) -> None:
        """Store the number, which never changes."""
        self.number: i64 = number

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_i64_le(out, self.number)
