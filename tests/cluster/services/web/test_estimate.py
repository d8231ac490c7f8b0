"""Order previews computed from the public book, for visitors without a login."""

import pytest

from quorumbook.client import NewOrder
from quorumbook.client.record_types.records import ScheduleRecord
from quorumbook.cluster.services.web.exchange.venue.estimate import estimate
from quorumbook.node.domain.terms import FeeShape, Intent, TimeInForce

BIDS = {5_900: 1_000, 6_000: 500}
ASKS = {6_200: 300, 6_300: 1_000}
FEE = ScheduleRecord(1, FeeShape.SHAPED, 200, 0, 0, 0)


@pytest.mark.parametrize(
    ("intent", "price", "lots", "filled", "total"),
    [
        (Intent.BUY_YES, 6_200, 500, "3", "1.874136"),
        (Intent.BUY_YES, 6_300, 500, "5", "3.143460"),
        (Intent.BUY_NO, 4_000, 600, "5", "2.024"),
        (Intent.SELL_YES, 5_900, 600, "6", "3.561162"),
        (Intent.SELL_NO, 3_700, 100, "1", "0.375288"),
        (Intent.BUY_YES, 6_100, 100, "0", "0"),
    ],
)
def test_estimate_fills_at_the_best_prices_first(
    intent: Intent, price: int, lots: int, filled: str, total: str
) -> None:
    order = NewOrder(market=1, intent=intent, price=price, lots=lots)
    found = estimate(order, BIDS, ASKS, FEE)
    assert (found.filled, float(found.total)) == (filled, float(total))


def test_estimate_with_fees_never_exceeds_the_amount_to_spend() -> None:
    order = NewOrder(
        market=1,
        intent=Intent.BUY_YES,
        price=9_999,
        lots=0,
        spend=3_000_000,
        time_in_force=TimeInForce.IOC,
    )
    found = estimate(order, BIDS, ASKS, FEE)
    assert 2.99 < float(found.total) <= 3
