"""Orders that wait for a taker delay, and what they did afterwards.

They are a separate kind of record, so no way of cancelling resting orders reaches them by accident.
They are in no order group, and self-trade prevention never cancels them: either would let the taker
withdraw during the wait.
"""

from typing import Final

from librt.strings import BytesWriter, read_i64_le, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import records
from quorumbook.node.domain.units import MAX_SUPPLY
from quorumbook.node.engine.records.account import Account, owner_of
from quorumbook.node.engine.records.arrival import Arrival
from quorumbook.node.engine.records.fields import i32_at, write_pair
from quorumbook.node.engine.records.market import Market
from quorumbook.node.engine.records.market_rules import TakerDelay
from quorumbook.node.engine.records.order import Order
from quorumbook.node.engine.records.pages import Page, Pages, PageTable
from quorumbook.node.engine.records.timer import HeapEntry, TimerHeap

CANCELLED: Final = 1
"""The due time of a waiting order that will not trade. So it comes before all others."""
IS_SIZED: Final = 1
IS_CUT: Final = 2
RESULTS_KEPT: Final = 65_536
RESULT_LIFE_NS: Final = 600_000_000_000


class WaitingOrder(HeapEntry):
    """An order with locked funds that is in no book and no list of resting orders.

    So nothing that cancels resting orders can reach it.
    """

    def __init__(self, order: Order, due_ns: i64, sizing: i64) -> None:
        """Let `order` wait until `due_ns`. `sizing` has the bits IS_SIZED and IS_CUT."""
        super().__init__(order.id)
        self.order: Order = order
        self.due_ns = due_ns
        self.sizing: i64 = sizing
        # Why its unfilled lots will be closed, or 0.
        self.reason: i64 = 0
        # None if it arrived before rules 6, and so meets the whole book.
        self.arrival: Arrival | None = None
        self.page: Page | None = None

    @property
    def spend(self) -> i64:
        """Return the most that it may cost, 0 for no limit."""
        return 0 if self.order.budget > MAX_SUPPLY else self.order.budget

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        self.order.encode(out)
        write_i64_le(out, self.due_ns)
        write_i64_le(out, self.spend)
        write_pair(out, self.reason, self.sizing)


class DelayResult(HeapEntry):
    """A DELAY_RESULT record. It never changes, and is sorted by its time."""

    def __init__(self, record: bytes) -> None:
        """Keep the record's bytes."""
        super().__init__(read_i64_le(record, records.RESULT_ID))
        self.due_ns = read_i64_le(record, records.RESULT_ENDED)
        self.account: i64 = i32_at(record, records.RESULT_ACCOUNT)
        self.record: bytes = record

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        out.write(self.record)


class Delays:
    """The delays of markets, the waiting orders and the recent results."""

    def __init__(self, pages: Pages) -> None:
        """Start with none."""
        self.markets: PageTable = PageTable(pages, records.TAKER_DELAY)
        self.orders: PageTable = PageTable(pages, records.WAITING_ORDER)
        self.results: PageTable = PageTable(pages, records.DELAY_RESULT)
        self.arrivals: PageTable = PageTable(pages, records.ARRIVAL)
        self.allocations: PageTable = PageTable(pages, records.ALLOCATION)
        self.queue: TimerHeap = TimerHeap()
        self.results_by_age: TimerHeap = TimerHeap()
        self.count: i64 = 0
        # By the number of the owner's parent account, oldest first.
        self.by_owner: dict[int, list[WaitingOrder]] = {}

    def of_market(self, market: Market) -> TakerDelay:
        """Return a market's delay; create the record if there is none."""
        delay = market.taker_delay
        if delay is None:
            delay = TakerDelay(market.number)
            delay.page = self.markets.put(market.number, delay)
            market.taker_delay = delay
        return delay

    def of_owner(self, account: Account) -> list[WaitingOrder]:
        """Return the waiting orders in all accounts of an account's owner."""
        return self.by_owner.get(owner_number(account), [])

    def of_account(self, account: Account) -> list[WaitingOrder]:
        """Return the waiting orders of one account, oldest first."""
        return [waiting for waiting in self.of_owner(account) if waiting.order.account is account]

    def first(self) -> WaitingOrder | None:
        """Return the order that is due first, or None."""
        first = self.queue.first()
        return first if isinstance(first, WaitingOrder) else None

    def get(self, order_id: i64) -> WaitingOrder:
        """Return an order that is known to wait."""
        found = self.orders.get(order_id)
        assert isinstance(found, WaitingOrder)
        return found

    def add(self, waiting: WaitingOrder) -> None:
        """Index the newest waiting order, and reserve its client order id."""
        order = waiting.order
        waiting.page = self.orders.put(order.id, waiting)
        self.queue.add(waiting)
        self.by_owner.setdefault(owner_number(order.account), []).append(waiting)
        self.of_market(order.position.market).waiting.add(order)
        order.account.orders_by_client.take(order.client_order_id, None)
        self._count(order, 1)

    def set_arrival(self, waiting: WaitingOrder, arrival: Arrival) -> None:
        """Store with whom a waiting order may trade."""
        waiting.arrival = arrival
        self.arrivals.put(waiting.id, arrival)
        self.allocations.put(waiting.id, arrival.allocations)

    def last_due_ns(self, market: Market) -> i64:
        """Return when the newest waiting order of a market is due; 0 if there is none."""
        orders = self.of_market(market).waiting.orders
        return 0 if len(orders) == 0 else self.get(next(reversed(orders))).due_ns

    def remove(self, waiting: WaitingOrder) -> None:
        """Delete a waiting order, before the order changes. Its client order id stays taken."""
        order = waiting.order
        self.orders.drop(order.id)
        if waiting.arrival is not None:
            self.arrivals.drop(order.id)
            self.allocations.drop(order.id)
        self.queue.remove(waiting)
        of_owner = self.of_owner(order.account)
        of_owner.remove(waiting)
        if len(of_owner) == 0:
            del self.by_owner[owner_number(order.account)]
        self.of_market(order.position.market).waiting.drop(order)
        self._count(order, -1)

    def _count(self, order: Order, change: i64) -> None:
        key = order.entered_by
        assert key is not None
        key.waiting_count += change
        order.account.waiting_count += change
        self.count += change

    def add_result(self, result: DelayResult) -> None:
        """Index a result."""
        self.results.put(result.id, result)
        self.results_by_age.add(result)

    def forget_results(self, now_ns: i64) -> None:
        """Delete up to two old results after one was added, so that their number can fall."""
        by_age = self.results_by_age
        for _ in range(2):
            oldest = by_age.heap[0]
            if len(by_age.heap) > RESULTS_KEPT or oldest.due_ns < now_ns - RESULT_LIFE_NS:
                self.results.drop(oldest.id)
                by_age.remove(oldest)


def owner_number(account: Account) -> i64:
    """Return the number of a subaccount's parent, or else of the account itself."""
    owner = owner_of(account)
    return account.number if owner is None else owner.number
