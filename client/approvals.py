"""What an owner allows a broker, such as an exchange's web server."""

from typing import Final, NamedTuple

from quorumbook.node.domain.rights import Rights
from quorumbook.node.domain.units import MAX_SUPPLY

DAY_NS: Final = 86_400 * 10**9


class ApprovalTerms(NamedTuple):
    """The terms of an approval: money in micro-USDC (`spend=usdc("500")`), times in ns.

    `broker` is the broker's public key. `spend` is the most that its orders may cost within any
    `window_ns`, and `order_value` the most of one order. `allowed` has up to eight markets, or
    events with EVENT_ENTRY added; empty means all.

    Slot 0 is for everything that the broker does without naming a slot. With `has_own_account`, a
    higher slot gets a subaccount, to which `amount` is moved once. Sales there count for nothing,
    and the cash returns when the approval ends.
    """

    broker: bytes
    spend: int
    expiry_ns: int
    window_ns: int = DAY_NS
    order_value: int = MAX_SUPPLY
    slot: int = 0
    allowed: tuple[int, ...] = ()
    may_withdraw: bool = False
    has_own_account: bool = False
    amount: int = 0

    @property
    def rights(self) -> Rights:
        """What the broker may do."""
        return Rights.WITHDRAW if self.may_withdraw else Rights.TRADE

    def budget_fields(self) -> tuple[int, int, int, int, int, int, tuple[int, ...]]:
        """Return the last fields of the commands that set an approval."""
        kind = (self.slot, int(self.has_own_account), self.amount)
        allowed = tuple(filter(None, self.allowed))
        return (*kind, self.window_ns, self.order_value, self.spend, allowed)
