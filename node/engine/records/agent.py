"""The budget of an agent: a key that trades for somebody else's account."""

from typing import TYPE_CHECKING, Final

from librt.strings import BytesWriter, write_i64_le
from librt.vecs import vec
from mypy_extensions import i64

from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND, PRICE_SCALE
from quorumbook.node.engine.records.fields import write_pair
from quorumbook.node.engine.records.pages import Page, Record
from quorumbook.node.engine.records.rolling_sum import RollingSum

if TYPE_CHECKING:
    from quorumbook.node.engine.records.session import Key


ENTRIES: Final = 8


class Agent(Record):
    """The budget of an agent's key, and what it has spent in its window."""

    def __init__(self, key: i64) -> None:
        """Create the budget of a key that may do nothing."""
        self.key: i64 = key
        self.times_in_force: i64 = 0
        self.order_value: i64 = 0
        self.spend: i64 = 0
        self.exposure: i64 = 0
        self.expiry_ns: i64 = 0
        self.rate: i64 = 0
        # The owner's key that granted the budget and whose kill switch covers it; None for an
        # operator's.
        self.granter: Key | None = None
        # Markets, and events marked by a bit. 0 is no entry; without entries, everything is
        # allowed.
        self.allowed: vec[i64] = vec[i64]([0] * ENTRIES)
        self.spending: RollingSum = RollingSum(NANOSECONDS_PER_SECOND)
        # The exposure of its open sales; derived.
        self.offered: i64 = 0
        self.page: Page | None = None

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_pair(out, self.key, self.times_in_force)
        write_i64_le(out, self.order_value)
        write_i64_le(out, self.spend)
        write_i64_le(out, self.spending.window_ns)
        write_i64_le(out, self.exposure)
        write_i64_le(out, self.expiry_ns)
        granter = self.granter
        write_pair(out, self.rate, 0 if granter is None else granter.number)
        entry: i64 = 0
        while entry < ENTRIES:
            write_pair(out, self.allowed[entry], self.allowed[entry + 1])
            entry += 2
        self.spending.encode(out)


class Approval(Record):
    """Makes an agent's key an approval: a broker's commands in one slot are executed as its own."""

    def __init__(self, key: Key, broker: Key, slot: i64, own_account: i64) -> None:
        """Create an approval that is on no page yet."""
        self.key: Key = key
        self.broker: Key = broker
        self.slot: i64 = slot
        # 1 if the key's account is a subaccount that was opened for it.
        self.own_account: i64 = own_account
        self.rights: i64 = 0
        self.ended: i64 = 0
        self.nonce: i64 = 0
        self.deposited: i64 = 0
        self.returned: i64 = 0
        self.page: Page | None = None

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_pair(out, self.key.number, self.broker.number)
        write_pair(out, self.slot, self.rights)
        write_pair(out, self.own_account, self.ended)
        write_i64_le(out, self.nonce)
        write_i64_le(out, self.deposited)
        write_i64_le(out, self.returned)


def sale_exposure(limit: i64, lots: i64) -> i64:
    """Return the exposure of an agent's sale, at the dearer outcome, in micro-USDC.

    A sale at 0.01 gives away something that may be worth 0.99. The limit price counts and not the
    fill's, so an order counts the same while it is open and when it fills.
    """
    return max(limit, PRICE_SCALE - limit) * lots
