"""Says in an order's expiry which API key has placed it, so that heartbeats find a key's orders.

The exchange knows only the broker's key, and a table would need a write for each order. So the
digits below a millisecond are a tag of the API key. The milliseconds are 0 if the wallet has signed
the second as the order's expiration, and 500 if the order has none.
"""

from functools import lru_cache
from typing import Final

from blake3 import blake3

from quorumbook.client.record_types.records import OrderRecord
from quorumbook.node.domain.terms import TimeInForce
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

NEVER: Final = 7_258_118_400
"""The year 2200. A GTC order cannot get an expiry later, so it is placed with this one."""
_TAGS: Final = 999_999
_NO_EXPIRATION: Final = 500_000_000


@lru_cache(maxsize=4_096)
def tag_of(key: str) -> int:
    """Return the digits below a millisecond in the expiries of a key's orders."""
    return int.from_bytes(blake3(key.encode()).digest(length=8), "little") % _TAGS + 1


def signed_expiry(key: str, seconds: int) -> int:
    """Return the expiry of a key's order that has an expiration."""
    return seconds * NANOSECONDS_PER_SECOND + tag_of(key)


def endless_expiry(key: str) -> int:
    """Return the expiry of a key's order that has no expiration."""
    return signed_expiry(key, NEVER) + _NO_EXPIRATION


def shown_expiry(expiry_ns: int) -> int:
    """Return an order's expiry; 0 if it has one only to carry a tag."""
    is_never = expiry_ns // NANOSECONDS_PER_SECOND == NEVER and expiry_ns % 1_000_000
    return 0 if is_never else expiry_ns


def as_signed(record: OrderRecord) -> OrderRecord:
    """Return an order without an expiry that it has only to carry a tag."""
    if shown_expiry(record.expiry_ns) == record.expiry_ns:
        return record
    force = TimeInForce.GTC if record.time_in_force == TimeInForce.GTD else record.time_in_force
    return record._replace(time_in_force=force, expiry_ns=0)
