"""What the exchange has earned, for the operator's page."""

import asyncio
import time
from contextlib import suppress
from pathlib import Path
from typing import Annotated, Final

import msgspec
from msgspec import Meta

from quorumbook.client import ClientError
from quorumbook.client.history.revenue import ALL_PARLAYS, DAY_NS, Figures
from quorumbook.cluster.runtime.catalogue.reward_earnings import costs_by_day
from quorumbook.cluster.runtime.catalogue.reward_terms import day_of
from quorumbook.cluster.services.web.catalogue import Kind
from quorumbook.cluster.services.web.services import Services
from quorumbook.cluster.services.web.serving.operations import Access, Call, Operations
from quorumbook.cluster.services.web.settings import WebSettings
from quorumbook.cluster.services.web.views.amounts import money_text, shares_text

operations: Final = Operations("Operator")
_TITLES_SECONDS: Final = 3.0


class RevenueQuery(msgspec.Struct, frozen=True):
    """How many days in UTC to count, with today, and how many markets to list."""

    days: Annotated[int, Meta(ge=1, le=3_660)] = 30
    markets: Annotated[int, Meta(ge=0, le=100)] = 10


class FiguresView(msgspec.Struct, frozen=True):
    """`net` is fees less rebates. `maker` is the market maker's realized profit, null without one.

    `shares` were traded. `users` are owners with a fill, without the market maker.
    """

    fees: str
    rebates: str
    net: str
    maker: str | None
    shares: str
    trades: int
    users: int


class RevenueDay(msgspec.Struct, frozen=True):
    """A day in UTC, such as 2027-01-31."""

    day: str
    figures: FiguresView


class RevenueMarket(msgspec.Struct, frozen=True):
    """A market within the period."""

    market: int
    name: str
    event_name: str
    figures: FiguresView


class RevenueView(msgspec.Struct, frozen=True):
    """Days with activity from the newest, and markets from the highest `net`.

    `rewards` is what users have earned with resting orders and referrals; null if both are off.
    """

    total: FiguresView
    days: list[RevenueDay]
    markets: list[RevenueMarket]
    rewards: str | None = None


@operations.get("/v1/operator/revenue", Access.OPERATOR)
async def get_revenue(call: Call, query: RevenueQuery) -> RevenueView:
    """Get fees, rebates, the market maker's result, volume and active users."""
    services = call.services
    maker = await asyncio.to_thread(_maker, services.settings)
    since_ns = time.time_ns() - (query.days - 1) * DAY_NS
    await services.history_lag.require_totals()
    found = await services.past.ask(
        lambda history: history.revenue(since_ns, maker=maker, limit=query.markets)
    )
    costs = None
    if services.rewards.terms.settings:
        costs = await services.store.read(
            lambda one: costs_by_day(one, day_of(since_ns), time.time_ns())
        )
    with suppress(ClientError, TimeoutError):  # The history's names do while the nodes are down.
        async with asyncio.timeout(_TITLES_SECONDS):
            await services.load(
                Kind.MARKET, [one for one, *_ in found.markets if one < ALL_PARLAYS]
            )

    def view(one: Figures) -> FiguresView:
        fees, rebates, net, result = map(money_text, one[:4])
        profit = result if found.maker_account else None
        return FiguresView(fees, rebates, net, profit, shares_text(one.lots), one.trades, one.users)

    return RevenueView(
        view(found.total),
        [
            RevenueDay(time.strftime("%Y-%m-%d", time.gmtime(at // 10**9)), view(one))
            for at, one in found.days
        ],
        [
            RevenueMarket(number, *(_titles(services, number) or (name, event)), view(one))
            for number, name, event, one in found.markets
        ],
        None if costs is None else money_text(sum(map(sum, costs.values()))),
    )


def _titles(services: Services, number: int) -> tuple[str, str] | None:
    """Return the titles of a market and its event. The history has only the names in the log."""
    known, title = services.markets, services.catalogue.title
    market = known.markets.get(number)
    if market is None or market.event not in known.events:
        return None
    return title(market), title(known.events[market.event])


def _maker(settings: WebSettings) -> bytes:
    """Return the address of the market maker's wallet; nothing if there is none."""
    file = Path(settings.server_key).with_name("maker.address")
    text = settings.maker or (file.read_text().strip() if file.exists() else "")
    return bytes.fromhex(text.removeprefix("0x"))
