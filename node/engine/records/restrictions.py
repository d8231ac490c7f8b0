"""Restrictions: kill switches, pauses, trading limits, rate limits and pending cancels."""

from librt.strings import BytesWriter, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain.records import HEARTBEAT
from quorumbook.node.engine.records.fields import write_pair
from quorumbook.node.engine.records.pages import Page, Record
from quorumbook.node.engine.records.token_bucket import TokenBucket


class TradingLimits(Record):
    """Limits, each 0 for none.

    `reduce_only` is 1 if only orders that reduce a position are allowed.
    """

    def __init__(self, number: i64) -> None:
        """Create the limits of `scope << 32 | subject`, which allow everything."""
        self.number: i64 = number
        self.reduce_only: i64 = 0
        self.open_orders: i64 = 0
        self.positions: i64 = 0
        self.order_lots: i64 = 0
        self.order_value: i64 = 0
        self.position_lots: i64 = 0
        self.page: Page | None = None

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_i64_le(out, self.number)
        write_i64_le(out, self.reduce_only)
        write_pair(out, self.open_orders, self.positions)
        write_i64_le(out, self.order_lots)
        write_i64_le(out, self.order_value)
        write_i64_le(out, self.position_lots)


def stricter(own: TradingLimits | None, owners: TradingLimits | None) -> TradingLimits | None:
    """Return the limits of a subaccount: the smaller ones of its own and its owner's."""
    if own is None:
        return owners
    if owners is None:
        return own
    bounds = TradingLimits(own.number)
    bounds.reduce_only = max(own.reduce_only, owners.reduce_only)
    bounds.open_orders = smaller(own.open_orders, owners.open_orders)
    bounds.positions = smaller(own.positions, owners.positions)
    bounds.order_lots = smaller(own.order_lots, owners.order_lots)
    bounds.order_value = smaller(own.order_value, owners.order_value)
    bounds.position_lots = smaller(own.position_lots, owners.position_lots)
    return bounds


def smaller(one: i64, other: i64) -> i64:
    """Return the smaller of two limits, of which 0 is none."""
    if one == 0:
        return other
    return one if other == 0 else min(one, other)


class Heartbeat:
    """The deadline for the orders of one key and tag."""

    def __init__(self, number: i64) -> None:
        """Create the record of `tag << 32 | key`, without a deadline."""
        self.number: i64 = number
        self.due_ns: i64 = 0
        # After a missed deadline: orders with smaller priorities wait for this job to close them.
        self.watermark: i64 = 0
        self.job: i64 = 0


class Heartbeats(Page):
    """The heartbeats of one account, oldest first."""

    def __init__(self, account: i64) -> None:
        """Start with none."""
        super().__init__(HEARTBEAT, account)
        self.by_number: dict[int, Heartbeat] = {}

    def cancels(self, number: i64, priority: i64, stamp_ns: i64) -> bool:
        """Return whether a heartbeat has cancelled its order. Its timer may be late."""
        beat = self.by_number.get(number)
        return beat is not None and (priority < beat.watermark or 0 < beat.due_ns <= stamp_ns)

    def drop_if_unused(self, beat: Heartbeat) -> None:
        """Delete a heartbeat that has no deadline and no orders to close."""
        if beat.due_ns == 0 and beat.job == 0:
            del self.by_number[beat.number]

    def encode(self) -> bytes:
        """Return the records."""
        out = BytesWriter()
        for beat in self.by_number.values():
            write_i64_le(out, beat.number)
            write_i64_le(out, beat.due_ns)
            write_i64_le(out, beat.watermark)
            write_i64_le(out, beat.job)
        return out.getvalue()


class Restrictions(Record):
    """Pending cancels, rate limit and dead man's switch of one account or key.

    Orders with ids below the watermark are to be closed for `reason`, even if the job has not
    reached them. For a key the watermark is a priority, since it may have amended orders of other
    keys.
    """

    def __init__(self, number: i64) -> None:
        """Create the record of `scope << 32 | subject`, without restrictions."""
        self.number: i64 = number
        self.watermark: i64 = 0
        self.reason: i64 = 0
        # Tokens used for commands, and tokens used of the owner quota.
        self.rate_bucket: TokenBucket = TokenBucket()
        self.quota_bucket: TokenBucket = TokenBucket()
        # When the account's dead man's switch fires, 0 for never. Derived from its timer, which may
        # run late if very many are due at once.
        self.switch_due_ns: i64 = 0
        # Of an account, once it has had one.
        self.heartbeats: Heartbeats | None = None
        # Of an owner: what its rate limit is multiplied by.
        self.rate_factor: i64 = 1
        self.page: Page | None = None

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_i64_le(out, self.number)
        write_i64_le(out, self.watermark)
        write_pair(out, self.reason, self.rate_factor - 1)
        self.rate_bucket.encode(out)
        self.quota_bucket.encode(out)


class Pause(Record):
    """The pause level of one scope.

    Its number is `scope << 32 | subject`, and the venue's subject is 0. It is created by the first
    pause of its subject and stays. Orders with the flag CANCEL_ON_PAUSE and an id below the
    watermark are cancelled, even if the job has not reached them.
    """

    def __init__(self, number: i64) -> None:
        """Create a pause that blocks nothing and is on no page yet."""
        self.number: i64 = number
        self.level: i64 = 0
        self.watermark: i64 = 0
        self.page: Page | None = None

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_i64_le(out, self.number)
        write_i64_le(out, self.level)
        write_i64_le(out, self.watermark)


class KillSwitch(Record):
    """An active kill switch: who activated it, for what and why.

    It also names the job that closes the open orders, 0 when that is done.
    """

    def __init__(self, number: i64) -> None:
        """Create the kill switch of `scope << 32 | subject`, not activated by anybody yet."""
        self.number: i64 = number
        self.reason: i64 = 0
        self.by: i64 = 0
        self.reference: i64 = 0
        self.job: i64 = 0
        self.page: Page | None = None

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_i64_le(out, self.number)
        write_pair(out, self.reason, self.by)
        write_i64_le(out, self.reference)
        write_i64_le(out, self.job)
