"""An invariant of what fills cost, from commands, replies and events alone."""

from typing import TYPE_CHECKING, NamedTuple

from quorumbook.chaos.checkers.log_event import LogEvent
from quorumbook.chaos.simulation.committed_log import Applied
from quorumbook.chaos.simulation.host import Host
from quorumbook.chaos.simulation.invariants.invariant import Invariant, on_event
from quorumbook.chaos.simulation.invariants.replacements import replacements_of
from quorumbook.node.domain import events as layout
from quorumbook.node.domain.terms import CLOSE_BY_REPLACE, FLAT, SHAPED, TAKER
from quorumbook.node.domain.units import BPS_SCALE, FEE_SCALE, PRICE_SCALE

if TYPE_CHECKING:
    from quorumbook.chaos.simulation.cluster import Cluster


class Schedule(NamedTuple):
    """The fees of an order."""

    shape: int
    taker_bps: int
    maker_bps: int
    rebate_bps: int
    cap: int

    def rate(self, bps: int, own_price: int) -> int:
        """Return the fee of a lot, in hundred-millionths of a micro-USDC."""
        base = PRICE_SCALE if self.shape == FLAT else PRICE_SCALE - own_price
        return bps * own_price * base

    def due(self, total: int) -> int:
        """Return the total that an order must have paid: rounded up, at most the cap."""
        due = -(-total // FEE_SCALE)
        return min(due, self.cap) if self.cap else due


class Bill(NamedTuple):
    """The fee schedule of an order, and its fills' sum in hundred-millionths of a micro-USDC."""

    schedule: Schedule
    total: int
    leaves: int

    @property
    def paid(self) -> int:
        """Return what it has paid."""
        return -(-self.total // FEE_SCALE)

    def after(self, more: int, leaves: int) -> Bill:
        """Return the bill after a fill. Fees above a cap are never due."""
        total = self.total + more
        if self.schedule.due(total) < -(-total // FEE_SCALE):
            total = max(self.paid, self.schedule.cap) * FEE_SCALE
        return Bill(self.schedule, total, leaves)

    def under(self, schedule: Schedule, leaves: int) -> Bill:
        """Return the bill of an order that enters the book again.

        What it has paid counts towards a cap, unless it grows.
        """
        if leaves > self.leaves:
            return Bill(schedule, 0, leaves)
        total = self.total if schedule == self.schedule else self.paid * FEE_SCALE
        return Bill(schedule, total, leaves)


class FeesAreAsAgreed(Invariant):
    """An order pays the fees of its market at its entry: rounded up once, capped once.

    An amended order that loses its time priority enters again, and so does a replacement. A maker
    gets a share of its taker's fee, and of no other's.
    """

    name = "fees are as agreed"

    def __init__(self, cluster: Cluster) -> None:
        """Start without markets."""
        super().__init__(cluster)
        self._offered: dict[int, Schedule] = {}
        """The fees of a market's next order."""
        self._bills: dict[int, Bill] = {}
        self._replaced: Bill | None = None
        """Of the last order in whose stead another comes."""
        self._replacements: dict[int, int] = {}
        self._share_bps = 0
        """How much of the taker's fee is the maker's in the fill that is being checked."""
        self._rebate = 0
        """What that comes to and was not received yet."""

    def applied(self, host: Host, applied: Applied, *, first: bool) -> None:
        """Find the orders of the entry that replace others."""
        del host
        if first:
            self._replacements = replacements_of(applied)

    @on_event(layout.FILL)
    def filled_in_market(self, event: LogEvent) -> None:
        """Check that the maker of the fill before has got its share."""
        what = f"before fill {event.i64(layout.FILL_ID)} a maker is not given {self._rebate}"
        self.require(self._rebate == 0, what)

    @on_event(layout.MARKET_CREATED)
    def created(self, event: LogEvent) -> None:
        """Note a market's rates."""
        self._offered[event.stream] = Schedule(
            SHAPED,
            event.i32(layout.MARKET_CREATED_TAKER_FEE_BPS),
            event.i32(layout.MARKET_CREATED_MAKER_FEE_BPS),
            0,
            0,
        )

    @on_event(layout.SCHEDULE_CHANGED)
    def rescheduled(self, event: LogEvent) -> None:
        """Store the new fees."""
        self._offered[event.stream] = Schedule(
            event.i32(layout.SCHEDULE_CHANGED_SHAPE),
            event.i32(layout.SCHEDULE_CHANGED_TAKER_BPS),
            event.i32(layout.SCHEDULE_CHANGED_MAKER_BPS),
            event.i32(layout.SCHEDULE_CHANGED_REBATE_BPS),
            event.i64(layout.SCHEDULE_CHANGED_CAP),
        )

    @on_event(layout.ORDER_RESTED)
    def rested(self, event: LogEvent) -> None:
        """Store the fees of a new order."""
        self._bill(event, event.i64(layout.RESTED_LEAVES))

    @on_event(layout.ORDER_DELAYED)
    def delayed(self, event: LogEvent) -> None:
        """Store the fees of an order when it begins to wait."""
        self._bill(event, event.i64(layout.DELAYED_LOTS))

    @on_event(layout.ORDER_REDUCED)
    def reduced(self, event: LogEvent) -> None:
        """Note that an order is smaller."""
        order = event.i64(layout.ORDER_ID)
        bill = self._bills[order]
        self._bills[order] = bill._replace(leaves=event.i64(layout.REDUCED_LEAVES))

    @on_event(layout.ORDER_AMENDED)
    def amended(self, event: LogEvent) -> None:
        """Apply the current fees to an order that loses its time priority."""
        order, leaves = event.i64(layout.ORDER_ID), event.i64(layout.AMENDED_LEAVES)
        bill = self._bills[order]
        keeps_place = event.i32(layout.AMENDED_KEEPS_PLACE)
        offer = bill.schedule if keeps_place else self._offer(event)
        self._bills[order] = bill.under(offer, leaves)

    @on_event(layout.ORDER_CLOSED)
    def closed(self, event: LogEvent) -> None:
        """Remove an order; what it has paid may count for its replacement."""
        bill = self._bills.pop(event.i64(layout.ORDER_ID), None)
        if event.i32(layout.CLOSED_REASON) == CLOSE_BY_REPLACE and bill is not None:
            self._replaced = bill

    @on_event(layout.ORDER_FILLED)
    def filled(self, event: LogEvent) -> None:
        """Check one side of a fill."""
        order, fee = event.i64(layout.ORDER_ID), event.i64(layout.FILLED_FEE)
        leaves = event.i64(layout.FILLED_LEAVES)
        bill = self._bill(event, leaves + event.i64(layout.FILLED_LOTS))
        schedule = bill.schedule
        bps = schedule.maker_bps
        if event.i32(layout.FILLED_LIQUIDITY) == TAKER:
            bps = schedule.taker_bps
            self._rebate = fee * self._share_bps // BPS_SCALE  # Rounds down.
        else:
            self._share_bps = schedule.rebate_bps
        more = schedule.rate(bps, event.i32(layout.FILLED_PRICE)) * event.i64(layout.FILLED_LOTS)
        due = schedule.due(bill.total + more) - schedule.due(bill.total)
        self.require(fee == due, f"order {order} pays {fee}, {due} is due")
        if leaves == 0:
            del self._bills[order]
        else:
            self._bills[order] = bill.after(more, leaves)

    @on_event(layout.FEE_RECEIVED)
    def received(self, event: LogEvent) -> None:
        """Check that a maker gets its share of the taker's fee, and of no other's."""
        order = event.i64(layout.FEE_RECEIVED_ORDER_ID)
        if order == 0:
            return
        amount, due = event.i64(layout.FEE_RECEIVED_AMOUNT), self._rebate
        self._rebate = 0
        # What was rounded off in earlier fills may make one more.
        self.require(
            amount in {due, due + 1}, f"order {order} receives {amount} of a fee, {due} is due"
        )

    def _bill(self, event: LogEvent, leaves: int) -> Bill:
        """Return the bill of the order that an event is about; a new one's begins."""
        order = event.i64(layout.ORDER_ID)
        bill = self._bills.get(order)
        if bill is None:
            bill = Bill(self._offer(event), 0, leaves)
            if order in self._replacements and self._replaced is not None:
                before = self._replaced._replace(total=self._replaced.paid * FEE_SCALE)
                bill = before.under(bill.schedule, leaves)
            self._bills[order] = bill
        return bill

    def _offer(self, event: LogEvent) -> Schedule:
        return self._offered[event.i32(layout.ORDER_MARKET)]
