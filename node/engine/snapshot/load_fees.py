"""Loads fee schedules. They come after the records that refer to them."""

from __future__ import annotations

from librt.vecs import append, vec
from mypy_extensions import i64

from quorumbook.node.domain import records
from quorumbook.node.engine.records.fee_schedule import read_schedule
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.market_rules import read_rules
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.price_window import read_price_window
from quorumbook.node.engine.snapshot.format import SnapshotError
from quorumbook.node.engine.state.ledger import collateral_of
from quorumbook.node.engine.state.state import State


class Agreements:
    """Which fee schedule each order has, and which account the fees: numbers, until `keep`."""

    def __init__(self, state: State) -> None:
        """Start with no agreement."""
        self.state: State = state
        self.fee_account: i64 = 0
        self.schedule_numbers: vec[i64] = vec[i64]()

    def load_schedule(self, value: bytes, offset: i64) -> None:
        """Load a SCHEDULE record."""
        self.state.add_schedule(read_schedule(value, offset))

    def load_rules(self, value: bytes, offset: i64) -> None:
        """Load a RULES record. Its schedule was loaded before."""
        market = self.state.market_or_parlay(i32_at(value, offset + records.RULES_MARKET))
        schedule = self.state.schedule(i32_at(value, offset + records.RULES_SCHEDULE))
        if market is None or schedule is None:
            raise SnapshotError("the market or the fee schedule of a market's rules is missing")
        market.rules.schedule = schedule
        read_rules(value, offset, market.rules)

    def load_price_window(self, value: bytes, offset: i64) -> None:
        """Load a WATCH record. The rules of its market were loaded before."""
        market = self.state.market(i32_at(value, offset + records.WATCH_MARKET))
        if market is None:
            raise SnapshotError("the market of a price watch is missing")
        self.state.add_price_window(market, read_price_window(value, offset, market.rules))

    def add_order(self, schedule_number: i64) -> None:
        """Remember the schedule number of the next order."""
        self.schedule_numbers = append(self.schedule_numbers, schedule_number)

    def agree(self, order: Order, place: i64) -> None:
        """Set the schedule and the locked amount of the order that was loaded as number `place`."""
        schedule = self.state.schedule(self.schedule_numbers[place])
        if schedule is None:
            raise SnapshotError("an order's fee schedule is missing")
        order.schedule = schedule
        order.cash_locked = collateral_of(order)

    def keep(self) -> None:
        """Check the rules of the markets, and set the fee account."""
        for market in self.state.markets:
            if market is not None and market.rules.schedule.number == 0:
                raise SnapshotError("a market's rules are missing")
            if market is not None and market.rules.has_guards() != (
                market.price_window is not None
            ):
                raise SnapshotError("a market has guards and no price watch, or the reverse")
        account = self.state.account(self.fee_account)
        if account is None and self.fee_account != 0:
            raise SnapshotError("the fee account is missing")
        self.state.treasury.fee_account = account
