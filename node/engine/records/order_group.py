"""An order group: orders of one account that together fill a limited number of lots per window."""

from typing import TYPE_CHECKING

from librt.strings import BytesWriter, read_i64_le, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import records
from quorumbook.node.domain.terms import GROUP_ACTIVE
from quorumbook.node.domain.units import ORDER_GROUP_WINDOW
from quorumbook.node.engine.records.fields import i32_at, write_pair
from quorumbook.node.engine.records.pages import Page, Pages, PageTable, Record
from quorumbook.node.engine.records.rolling_sum import RollingSum

if TYPE_CHECKING:
    from quorumbook.node.engine.records.account import Account
    from quorumbook.node.engine.records.order import Order


class Membership:
    """An order's place among the resting ones of its group, oldest first."""

    def __init__(self, group: OrderGroup) -> None:
        """Create the membership of an order that does not rest yet."""
        self.group: OrderGroup = group
        # None unless it rests: the order refers to this, and a cycle would never be freed.
        self.order: Order | None = None
        self.older: Membership | None = None
        self.newer: Membership | None = None
        # Its neighbours among all orders with a group in its market, newest first.
        self.above: Membership | None = None
        self.below: Membership | None = None

    def key_changes(self) -> i64:
        """Return how much the order adds to its group's `key_changes`."""
        around = key_change(self.older, self) + key_change(self, self.newer)
        return around - key_change(self.older, self.newer)


def key_change(older: Membership | None, newer: Membership | None) -> i64:
    """Return 1 if both orders exist and different keys have entered them, else 0."""
    if older is None or newer is None:
        return 0
    assert older.order is not None
    assert newer.order is not None
    return 0 if older.order.entered_by is newer.order.entered_by else 1


class OrderGroup(Record):
    """A limit in lots, the lots that its orders have filled in the window, and its open orders.

    Orders with ids below the watermark have ended, even if the job has not reached them. While the
    group is active, it has filled less than its limit.
    """

    def __init__(self, account: Account, number: i64) -> None:
        """Create a group that has no limit yet and is on no page."""
        self.account: Account = account
        self.number: i64 = number
        self.limit: i64 = 0
        self.state: i64 = GROUP_ACTIVE
        # The number of the key of the approval that may reset it, or 0.
        self.resetter: i64 = 0
        self.watermark: i64 = 0
        self.fills: RollingSum = RollingSum(ORDER_GROUP_WINDOW)
        self.first: Membership | None = None
        self.last: Membership | None = None
        # How many neighbours in that list have different keys: 0 if one key has all; derived.
        self.key_changes: i64 = 0
        self.page: Page | None = None

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        self._encode(out, self.resetter)

    def shown(self) -> bytes:
        """Return the record for a query. Released clients read `resetter` as part of `state`."""
        out = BytesWriter()
        self._encode(out, 0)
        return out.getvalue()

    def _encode(self, out: BytesWriter, resetter: i64) -> None:
        write_pair(out, self.number, self.account.number)
        write_i64_le(out, self.limit)
        write_pair(out, self.state, resetter)
        write_i64_le(out, self.watermark)
        self.fills.encode(out)

    def room(self, now_ns: i64) -> i64:
        """Return how many lots an active group may still fill; at least 1."""
        return self.limit - self.fills.total(now_ns)

    def oldest(self) -> Order | None:
        """Return the oldest resting order, or None."""
        first = self.first
        return None if first is None else first.order

    def append(self, member: Membership, order: Order) -> None:
        """Put the newest resting order at the end of the list, and at the top of its market's."""
        member.order = order
        last = self.last
        member.older = last
        if last is None:
            self.first = member
        else:
            last.newer = member
        self.last = member
        self.key_changes += member.key_changes()
        market = order.position.market
        below = market.grouped
        member.below = below
        if below is not None:
            below.above = member
        market.grouped = member

    def unlink(self, member: Membership) -> None:
        """Remove an open order from both lists, without leaving a reference cycle."""
        order = member.order
        assert order is not None
        self.key_changes -= member.key_changes()
        above = member.above
        below = member.below
        if above is None:
            order.position.market.grouped = below
        else:
            above.below = below
        if below is not None:
            below.above = above
        member.above = None
        member.below = None
        member.order = None
        older = member.older
        newer = member.newer
        if older is None:
            self.first = newer
        else:
            older.newer = newer
        if newer is None:
            self.last = older
        else:
            newer.older = older
        member.older = None
        member.newer = None


class OrderGroups:
    """All groups, by account and number."""

    def __init__(self, pages: Pages) -> None:
        """Start empty."""
        self.table: PageTable = PageTable(pages, records.GROUP)

    def add(self, group: OrderGroup) -> None:
        """Index a group."""
        group.page = self.table.put(record_number(group.account.number, group.number), group)

    def drop(self, group: OrderGroup) -> None:
        """Delete a group that has no orders."""
        self.table.drop(record_number(group.account.number, group.number))

    def get(self, account: i64, number: i64) -> OrderGroup | None:
        """Return a group, or None; neither number need be one that can be."""
        record = self.table.get(record_number(account, number))
        if isinstance(record, OrderGroup):
            return record
        return None


def record_number(account: i64, number: i64) -> i64:
    """Return the number of a group's record. Both arguments are in 0..2^31-1 for an existing group.

    Accounts have few groups, so groups with the same number are neighbours.
    """
    return (number << 32) | account


def read_group(value: bytes, offset: i64, account: Account) -> OrderGroup:
    """Return the group of `account` in a GROUP record, without its orders."""
    group = OrderGroup(account, i32_at(value, offset + records.GROUP_NUMBER))
    group.limit = read_i64_le(value, offset + records.GROUP_LIMIT)
    group.state = i32_at(value, offset + records.GROUP_STATE)
    group.resetter = i32_at(value, offset + records.GROUP_RESETTER)
    group.watermark = read_i64_le(value, offset + records.GROUP_WATERMARK)
    group.fills.read(value, offset + records.GROUP_NEWEST)
    return group
