"""Parlays and their house.

A parlay is a market between one bettor, who holds YES, and the house, which holds NO.
"""

from typing import Final

from librt.strings import BytesWriter, read_i64_le, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import records, terms
from quorumbook.node.domain.identifiers import NAME_SIZE
from quorumbook.node.domain.units import PRICE_SCALE
from quorumbook.node.engine.records.account import (
    Account,
    owner_of,
)
from quorumbook.node.engine.records.fee_schedule import FeeSchedule
from quorumbook.node.engine.records.fields import i16_at, i32_at, write_pair
from quorumbook.node.engine.records.market import Event, Market
from quorumbook.node.engine.records.market_rules import MarketRules
from quorumbook.node.engine.records.pages import Page, Pages, PageTable, Record

NAME: Final = b"parlay".ljust(NAME_SIZE, b"\0")
LEGS_SIZE: Final[i64] = terms.MOST_PARLAY_LEGS * records.PARLAY_LEG_SIZE


def new_parlay_market(number: i64, schedule: FeeSchedule) -> Market:
    """Return the open market of a parlay. Its event has no number and no record."""
    event = Event(0, terms.INDEPENDENT, NAME)
    event.started = 1
    market = Market(number, event, 1, MarketRules(number, schedule), NAME)
    market.state = terms.OPEN
    return market


class Parlay(Record):
    """One bet. Its legs stay packed, because there are many parlays, and are named by index."""

    def __init__(self, market: Market, account: Account, house: Account, legs: bytes) -> None:
        """Create a bid without a price and a size, which is on no page yet."""
        self.market: Final[Market] = market
        self.account: Final[Account] = account
        self.house: Final[Account] = house
        self.legs: bytes = legs
        self.leg_count: i64 = count_legs(legs)
        self.state: i64 = terms.PARLAY_BID
        self.price: i64 = 0
        self.lots: i64 = 0
        self.placed_ns: i64 = 0
        self.order_id: i64 = 0
        self.order_price: i64 = 0
        self.final_price: i64 = 0
        self.page: Page | None = None

    def outcome(self, leg: i64) -> i64:
        """Return the number of a leg's market, negated for NO."""
        return i32_at(self.legs, leg * records.PARLAY_LEG_SIZE)

    def leg_market(self, leg: i64) -> i64:
        """Return the number of a leg's market."""
        outcome = self.outcome(leg)
        return max(outcome, -outcome)

    def leg_price(self, leg: i64) -> i64:
        """Return the price that was paid for a leg."""
        return i16_at(self.legs, leg * records.PARLAY_LEG_SIZE + records.PARLAY_LEG_PRICE)

    def result(self, leg: i64) -> i64:
        """Return a leg's `LegResult`."""
        return i16_at(self.legs, leg * records.PARLAY_LEG_SIZE + records.PARLAY_LEG_RESULT)

    def set_result(self, leg: i64, result: i64) -> None:
        """Store a leg's `LegResult`."""
        at = leg * records.PARLAY_LEG_SIZE + records.PARLAY_LEG_RESULT
        self.legs = self.legs[:at] + bytes([result]) + self.legs[at + 1 :]

    def find_leg(self, market: i64) -> i64:
        """Return the first leg in a market, or -1."""
        for leg in range(self.leg_count):
            if self.leg_market(leg) == market:
                return leg
        return -1

    def open_legs(self) -> list[i64]:
        """Return the legs that have no result."""
        return [leg for leg in range(self.leg_count) if self.result(leg) == terms.LEG_OPEN]

    def product(self) -> i64:
        """Return the product of the prices of the legs that have not won, rounded down once."""
        product: int = PRICE_SCALE  # Eight prices need more than 64 bits.
        scale: int = 1
        for leg in range(self.leg_count):
            if self.result(leg) != terms.LEG_WON:
                price: int = self.leg_price(leg)
                product *= price
                scale *= PRICE_SCALE
        return product // scale

    def count_in_legs(self, sign: i64) -> None:
        """Add the lots to the open legs of both accounts, for their limits, or (-1) remove them."""
        for leg in self.open_legs():
            self.account.count_parlay_lots(self.outcome(leg), sign * self.lots)
            if self.state == terms.PARLAY_OPEN:
                self.house.count_parlay_lots(-self.outcome(leg), sign * self.lots)

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_pair(out, self.market.number, self.account.number)
        write_pair(out, (owner_of(self.account) or self.account).number, self.house.number)
        write_pair(out, self.state, self.price)
        write_i64_le(out, self.lots)
        write_i64_le(out, self.placed_ns)
        write_i64_le(out, self.order_id)
        write_pair(out, self.order_price, self.final_price)
        out.write(self.legs)


def count_legs(legs: bytes) -> i64:
    """Return the number of legs before the zeros at the end."""
    count: i64 = terms.MOST_PARLAY_LEGS
    while count > 0 and read_i64_le(legs, (count - 1) * records.PARLAY_LEG_SIZE) == 0:
        count -= 1
    return count


class House(Record):
    """The account that sells new parlays, and the counts of all parlays."""

    def __init__(self) -> None:
        """Create a house that sells nothing. It has no page until the operators name one."""
        self.account: i64 = 0
        self.schedule: i64 = 0
        self.most_open: i64 = 0
        self.open: i64 = 0
        self.created: i64 = 0
        self.deleted_events: i64 = 0
        self.page: Page | None = None

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_pair(out, self.account, self.schedule)
        write_pair(out, self.most_open, self.open)
        write_i64_le(out, self.created)
        write_i64_le(out, self.deleted_events)


class Parlays:
    """All parlays that are not deleted."""

    def __init__(self, pages: Pages) -> None:
        """Start with none, and without a house."""
        self.house: Final[House] = House()
        self.house_table: PageTable = PageTable(pages, records.HOUSE)
        self.table: PageTable = PageTable(pages, records.PARLAY)
        # For each market, the parlays that wait for its result, in ascending order. Derived.
        self.by_leg: dict[int, dict[object, Parlay]] = {}

    def get(self, number: i64) -> Parlay | None:
        """Return the parlay with this number, or None."""
        found = self.table.get(number)
        return found if isinstance(found, Parlay) else None

    def add(self, parlay: Parlay) -> None:
        """Index the parlay with the highest number so far."""
        parlay.page = self.table.put(parlay.market.number, parlay)
        if not parlay.market.is_settled:
            parlay.count_in_legs(1)
            for leg in parlay.open_legs():
                self.by_leg.setdefault(parlay.leg_market(leg), {})[parlay.market.key] = parlay

    def stop_waiting(self, parlay: Parlay) -> None:
        """Remove a parlay that ends from its open legs."""
        parlay.count_in_legs(-1)
        for leg in parlay.open_legs():
            del self.by_leg[parlay.leg_market(leg)][parlay.market.key]
