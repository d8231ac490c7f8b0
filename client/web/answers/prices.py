# Generated from the OpenAPI document. Do not edit.
# Change the web API, and run `python -m quorumbook.cluster.services.web.python_types`.
"""What the web API says about prices."""

from dataclasses import dataclass
from decimal import Decimal

from quorumbook.client.web.values import Level, LevelChange, Time, TradedCandle


@dataclass(frozen=True, slots=True, kw_only=True)
class Book:
    """An order book: prices with their shares, the best first."""

    market: int
    sequence: int
    bids: list[Level]
    asks: list[Level]


@dataclass(frozen=True, slots=True, kw_only=True)
class BookUpdate:
    """Levels that changed: side, price, and the shares that are there now."""

    market: int
    sequence: int
    previous: int
    changes: list[LevelChange]
    time: Time | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class PastBook:
    """An order book after everything up to the millisecond `at`, the best prices first."""

    market: int
    at: Time
    bids: list[Level]
    asks: list[Level]


@dataclass(frozen=True, slots=True, kw_only=True)
class Trade:
    """A trade; `side` is that of the order that came last."""

    id: str
    market: int
    price: Decimal
    shares: Decimal
    side: str
    time: Time


@dataclass(frozen=True, slots=True, kw_only=True)
class BestPrices:
    """The best bid and offer of YES at the end of the interval that begins at `time`."""

    time: Time
    bid: Decimal | None
    ask: Decimal | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Candles:
    """Time, open, high, low, close and shares of each interval, the oldest first, in YES prices."""

    market: int
    interval: str
    data: list[TradedCandle]
    quotes: list[BestPrices] | None = None
    next_from: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class DayFile:
    """One part of a day, at `/v1/days/NAME`. `size` is in bytes."""

    name: str
    size: int
    rows: int
    sha256: str


@dataclass(frozen=True, slots=True, kw_only=True)
class MarketDay:
    """A finished day in UTC, such as 2027-01-09, with its files in the order of the log."""

    day: str
    files: list[DayFile]
