"""What a transaction offers for a unit of gas.

Arbitrum One fills each block in the order of tips, and drops what has waited for 12 seconds. Its
nodes suggest no tip, so only waiting shows that others offer more. A tip is paid in full, and one
provider may invent the base fee. So tips and their limits are constants, not shares of that fee.
"""

from typing import Final, NamedTuple

GWEI: Final = 10**9
_FEE_STEP_PERCENT: Final = 125
_RAISED_MAX: Final = 10
"""Without a limit on fees, a replacement offers at most this many usual offers, and its tip."""
_NEGLIGIBLE_TIP: Final = 100_000
"""Half a percent of Arbitrum's usual price, and room for about 50 replacements."""
_LEAST_TIP: Final = 1
"""Some nodes refuse a tip of 0."""
_FIRST_BID: Final = GWEI // 100
_BID_FACTOR: Final = 10
"""It takes a tip to its limit in three steps."""


class Tips(NamedTuple):
    """The tip that a sender offers first, and the one up to which it bids, in wei."""

    first: int
    most: int


USUAL_TIPS: Final = Tips(_LEAST_TIP, GWEI)
URGENT_TIPS: Final = Tips(GWEI, 1_000 * GWEI)
"""The guardian's. They begin where all others end, and a thief may pay much to keep them out."""


class GasPrice(NamedTuple):
    """The highest price of a unit of gas, in wei, and the part of it that is a tip."""

    fee: int
    tip: int

    def raised(self) -> GasPrice:
        """Return the price for a replacement transaction: nodes require a tenth more of both."""
        percent = _FEE_STEP_PERCENT
        return GasPrice(self.fee * percent // 100 + 1, self.tip * percent // 100 + 1)

    def with_tip(self, tip: int) -> GasPrice:
        """Return the price with another tip, and the same room for the base fee."""
        return GasPrice(self.fee - self.tip + tip, tip)


def usual_offer(base_fee: int, tip: int, fee_max: int) -> GasPrice:
    """Return twice the current gas price if the limit allows that, and at least that price."""
    fee = max(base_fee + tip, min(2 * base_fee + tip, fee_max))
    return GasPrice(fee, min(fee, max(tip, _LEAST_TIP)))


def default_fee_max(base_fee: int, tip: int, tips: Tips) -> int:
    """Return the limit on fees for a sender that has none of its own."""
    return _RAISED_MAX * (2 * base_fee + tip) + tips.most


def next_bid(tip: int) -> int:
    """Return the tip that follows one which has found no block."""
    return max(_BID_FACTOR * tip, _FIRST_BID)


def bid_before(tip: int) -> int:
    """Return the tip one step below: it finds out whether blocks have room again."""
    return tip // _BID_FACTOR


def highest_tip_on_demand(agreed: int) -> int:
    """Return the tip that refusals alone can lead to. One provider can call each offer too low."""
    return max(_RAISED_MAX * agreed, _NEGLIGIBLE_TIP)
