"""What a transaction offers for a unit of gas."""

from typing import Final, NamedTuple

_FEE_STEP_PERCENT: Final = 125
_RAISED_MAX: Final = 10
"""Without a limit on fees, a replacement offers at most this many times the usual offer."""
_NEGLIGIBLE_TIP: Final = 100_000
"""Half a percent of Arbitrum's usual price, and room for about 50 replacements."""
_LEAST_TIP: Final = 1
"""Some nodes refuse a tip of 0. It is a constant, because one provider may invent the base fee."""


class GasPrice(NamedTuple):
    """The highest price of a unit of gas, in wei, and the part of it that is a tip."""

    fee: int
    tip: int

    def raised(self) -> GasPrice:
        """Return the price for a replacement transaction: nodes require a tenth more of both."""
        percent = _FEE_STEP_PERCENT
        return GasPrice(self.fee * percent // 100 + 1, self.tip * percent // 100 + 1)


def usual_offer(base_fee: int, tip: int, limit: int | None) -> tuple[GasPrice, int]:
    """Return twice the current gas price if the limit allows that, and the limit."""
    doubled = 2 * base_fee + tip
    fee_max = _RAISED_MAX * doubled if limit is None else limit
    fee = max(base_fee + tip, min(doubled, fee_max))
    return GasPrice(fee, min(fee, max(tip, _LEAST_TIP))), fee_max


def highest_tip(agreed: int) -> int:
    """Return the limit on the tip of replacements. One provider can call each offer too low."""
    return max(_RAISED_MAX * agreed, _NEGLIGIBLE_TIP)
