"""The events of the webhooks about fills and payouts."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Any

from quorumbook.client.event_types.private_events import FeeReceived, OrderFilled, Redeemed
from quorumbook.client.history.log_marks import LogMark
from quorumbook.client.parlay_legs import is_parlay
from quorumbook.cluster.services.web.views.amounts import money_text, price_text, shares_text
from quorumbook.cluster.services.web.views.order_views import liquidity_name
from quorumbook.cluster.services.webhooks.notice import Notice
from quorumbook.cluster.services.webhooks.recorded_log import Logged
from quorumbook.cluster.services.webhooks.settings import Topic
from quorumbook.node.domain.terms import Intent, Liquidity


def fills(events: Sequence[Logged]) -> Iterator[Notice]:
    """Yield a notice for each side of each fill."""
    rebates = {
        (event.fill_id, event.order_id): event.amount
        for _, event in events
        if isinstance(event, FeeReceived)
    }
    for mark, event in events:
        if isinstance(event, OrderFilled):
            data = {
                **_holder(event),
                "fill": str(event.fill_id),
                **_order(event),
                "client_order_id": str(event.client_order_id),
                "shares": shares_text(event.lots),
                "price": price_text(event.price),
                "amount": money_text(event.lots * event.price),
                "fee": money_text(event.fee),
                "rebate": money_text(rebates.get((event.fill_id, event.order_id), 0)),
                "liquidity": liquidity_name(event.liquidity),
            }
            yield Notice(mark, Topic.FILL, data, part=1)  # Part 0 is `fill.large`.


def payouts(events: Sequence[Logged]) -> Iterator[Notice]:
    """Yield a notice for each position that a result has ended, also for one that has lost."""
    for mark, event in events:
        if isinstance(event, Redeemed):
            data = {
                **_holder(event),
                "yes_shares": shares_text(event.yes),
                "no_shares": shares_text(event.no),
                "yes_pays": price_text(event.price),
                "amount": money_text(event.amount),
            }
            yield Notice(mark, Topic.POSITION_PAID, data)


def large_fills(events: Sequence[Logged], least_lots: int) -> Iterator[Notice]:
    """Add up an order's fills in one entry: a large order usually meets several small ones."""
    orders: dict[tuple[int, int], list[tuple[LogMark, OrderFilled]]] = defaultdict(list)
    for mark, event in events:
        if not isinstance(event, OrderFilled) or is_parlay(event.market):
            continue
        if event.liquidity != Liquidity.MAKER:
            orders[mark.log_index, event.order_id].append((mark, event))
    for parts in orders.values():
        if (lots := sum(fill.lots for _, fill in parts)) >= least_lots:
            mark, last = parts[-1]
            amount = sum(fill.lots * fill.price for _, fill in parts)
            data = {
                "user": last.header.stream,
                "market": last.market,
                **_order(last),
                "shares": shares_text(lots),
                "average_price": price_text(round(amount / lots)),
                "amount": money_text(amount),
                "fee": money_text(sum(fill.fee for _, fill in parts)),
            }
            yield Notice(mark, Topic.LARGE_FILL, data)


def _holder(event: OrderFilled | Redeemed) -> dict[str, Any]:
    """Return whose position it is, and in what. A parlay has no title, so it is no `market`."""
    account, number = event.header.stream, event.market
    market, parlay = (None, number) if is_parlay(number) else (number, None)
    return {"user": account, "account": account, "market": market, "parlay": parlay}


def _order(fill: OrderFilled) -> dict[str, str]:
    action, outcome = Intent(fill.intent).name.lower().split("_")
    return {"order": str(fill.order_id), "action": action, "outcome": outcome}
