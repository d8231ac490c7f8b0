"""What is decided about a waiting order when it arrives. Nobody can change it during the wait."""

from librt.strings import BytesWriter, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain.units import MAX_PRICE, MIN_PRICE
from quorumbook.node.engine.records.account import Account
from quorumbook.node.engine.records.fields import write_pair
from quorumbook.node.engine.records.pages import Record


class Allocation:
    """The most that a waiting order may trade with one owner."""

    def __init__(self, owner: Account, fills: i64, lots: i64, cash: i64) -> None:
        """`owner` is a main account. `cash` counts only if the order has a budget."""
        self.owner: Account = owner
        self.fills: i64 = fills
        self.lots: i64 = lots
        self.cash: i64 = cash
        # The fee so far, only while the order is divided. Each allocation counts its own from 0,
        # or the rounding and the cap would make it depend on the fills of other owners.
        self.fee_whole: i64 = 0
        self.fee_rest: i64 = 0


class Allocations(Record):
    """All allocations of one order, in the order in which it met their owners."""

    def __init__(self, order_id: i64) -> None:
        """Start with none."""
        self.order_id: i64 = order_id
        self.by_owner: dict[int, Allocation] = {}

    def encode(self, out: BytesWriter) -> None:
        """Append an ALLOCATION record for each owner."""
        for allocation in self.by_owner.values():
            write_i64_le(out, self.order_id)
            write_pair(out, allocation.owner.number, allocation.fills)
            write_i64_le(out, allocation.lots)
            write_i64_le(out, allocation.cash)


class Arrival(Record):
    """With whom and at which prices a waiting order may trade."""

    def __init__(self, order_id: i64) -> None:
        """Allow every price, and no owner yet."""
        self.order_id: i64 = order_id
        self.allocations: Allocations = Allocations(order_id)
        # When its delay would end without an outage.
        self.due_ns: i64 = 0
        # The prices of YES that the circuit breaker and the competing offers allowed on arrival.
        self.lowest: i64 = MIN_PRICE
        self.highest: i64 = MAX_PRICE
        # The price at which it would have triggered the circuit breaker, or 0.
        self.halt_price: i64 = 0
        # Why its matching would have stopped before it had all its lots, or 0.
        self.reason: i64 = 0
        # The lots that it would have filled at once. Only previews need this, so it is not stored.
        self.lots: i64 = 0

    def encode(self, out: BytesWriter) -> None:
        """Append the ARRIVAL record."""
        write_i64_le(out, self.order_id)
        write_i64_le(out, self.due_ns)
        write_pair(out, self.lowest, self.highest)
        write_pair(out, self.halt_price, self.reason)
