"""Model of how an owner's trading limits apply to its subaccounts."""

from dataclasses import replace

from tests.support.commands import accounts as a

NOTHING = a.BoundsSet(0, 0)
LIMITS = (
    "reduce_only",
    "open_orders",
    "positions",
    "order_lots",
    "order_value",
    "position_lots",
)


def stricter(own: a.BoundsSet, owners: a.BoundsSet) -> a.BoundsSet:
    """Return a subaccount's effective limits: the smaller one where both are set."""
    limits = {}
    for name in LIMITS:
        both = [limit for one in (own, owners) if (limit := getattr(one, name))]
        limits[name] = min(both, default=0)
    return replace(own, **limits)
