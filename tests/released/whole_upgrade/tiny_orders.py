"""As many tiny orders as an owner may have. They must outlast a switch of the rules."""

from collections.abc import Iterator
from typing import Final

from quorumbook import ClientError, Intent, NewOrder
from tests.released.installed import BrokenError, Cluster
from tests.released.whole_upgrade.balances import query

OWNER: Final = "dave"
_LIMIT: Final = 100
_ORDER: Final = NewOrder(market=1, intent=Intent.BUY_YES, price=100, lots=1)
"""At 0.01, where none of the traders fills it."""


def place(cluster: Cluster) -> None:
    """Place them, which the old rules allow. Raises BrokenError."""
    if refusals := _refusals(cluster, _LIMIT):
        raise BrokenError(f"{len(refusals)} tiny orders are rejected: {refusals[0]}")


def are_limited(cluster: Cluster) -> Iterator[str]:
    """Check that the old ones still rest, and that one more is rejected."""
    refusals = _refusals(cluster, 1)
    if not any("TOO_MANY_OPEN_ORDERS" in one for one in refusals):
        yield f"one more tiny order gets {refusals or 'accepted'}"
    resting = query(cluster, lambda client: client.queries.open_orders(market=1), OWNER)
    if len(resting) != _LIMIT:
        yield f"{len(resting)} tiny orders rest, and {_LIMIT} were placed"


def _refusals(cluster: Cluster, count: int) -> list[str]:
    replies = query(cluster, lambda client: client.orders.place_many([_ORDER] * count), OWNER)
    return [str(one) for one in replies if isinstance(one, ClientError)]
