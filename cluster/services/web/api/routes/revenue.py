"""The daily report, for the operator's page."""

import asyncio
from typing import Annotated, Final

import msgspec
from msgspec import Meta

from quorumbook.client.history.revenue import DAY_NS, Figures
from quorumbook.cluster.services.web.api.routes.support import PairView, pair_view
from quorumbook.cluster.services.web.api.serving.operations import Access, Call, Operations
from quorumbook.cluster.services.web.exchange.flagged_volume import maker_wallet
from quorumbook.cluster.services.web.users.support.report import (
    ALL_MARKETS,
    GWEI_PLACES,
    CsvTable,
    Period,
    Report,
    read_report,
    report_csv,
)
from quorumbook.cluster.services.web.views.amounts import money_text, shares_text, write_amount
from quorumbook.config import clocks

operations: Final = Operations("Operator")
_Days = Annotated[int, Meta(ge=1, le=3_660)]


class RevenueQuery(msgspec.Struct, frozen=True):
    """How many days in UTC to count, with today, and how many markets to list."""

    days: _Days = 30
    markets: Annotated[int, Meta(ge=0, le=100)] = 10


class RevenueCsvQuery(msgspec.Struct, frozen=True):
    """Which table of so many days. `decimal_comma` writes 0,40, with semicolons between columns."""

    days: _Days = 30
    table: CsvTable = "days"
    decimal_comma: bool = False


class FiguresView(msgspec.Struct, frozen=True):
    """`net` is fees less rebates. `maker` is the market maker's realized profit, null without one.

    `volume` is the face value of the traded `shares`. `users` are owners with a fill, without the
    market maker.
    """

    fees: str
    rebates: str
    net: str
    maker: str | None
    shares: str
    trades: int
    users: int
    volume: str


class PeriodFigures(FiguresView, frozen=True):
    """The same for one or more days. `new_users` have traded for the first time.

    `gas_eth` is what settlers and claimer have spent; null without a chain.
    """

    deposits: str
    withdrawals: str
    new_users: int
    returning_users: int
    gas_eth: str | None


class RevenueDay(msgspec.Struct, frozen=True):
    """A day in UTC, such as 2027-01-31."""

    day: str
    figures: PeriodFigures


class RevenueMarket(msgspec.Struct, frozen=True):
    """A market within the period."""

    market: int
    name: str
    event_name: str
    figures: FiguresView


class RevenueView(msgspec.Struct, frozen=True):
    """Days with activity from the newest, and markets from the highest `net`.

    `rewards` is what users have earned with resting orders and referrals; null if both are off.
    `flagged` has the wallets that mostly trade with each other.
    """

    total: PeriodFigures
    days: list[RevenueDay]
    markets: list[RevenueMarket]
    rewards: str | None
    flagged: list[PairView]
    notes: list[str]


class RevenueFile(msgspec.Struct, frozen=True):
    """The text of a CSV file."""

    csv: str


@operations.get("/v1/operator/revenue", Access.OPERATOR, for_play_money=True)
async def get_revenue(call: Call, query: RevenueQuery) -> RevenueView:
    """Get the daily report: volume, fees, gas, the maker's result, money in and out, and users."""
    report = await _report(call, query.days, query.markets)
    return RevenueView(
        _period_view(report, report.total),
        [RevenueDay(name, _period_view(report, day)) for name, day in report.days],
        [
            RevenueMarket(market, title.market, title.event, _figures_view(report, figures))
            for market, title, figures in report.markets
        ],
        money_text(sum(report.total.rewards)) if report.has_rewards else None,
        [*map(pair_view, report.flagged)],
        report.notes,
    )


@operations.get("/v1/operator/revenue/csv", Access.OPERATOR, for_play_money=True)
async def get_revenue_csv(call: Call, query: RevenueCsvQuery) -> RevenueFile:
    """Get the days of that report, or all its markets, as CSV."""
    report = await _report(call, query.days, ALL_MARKETS if query.table == "markets" else 0)
    return RevenueFile(report_csv(report, query.table, decimal_comma=query.decimal_comma))


async def _report(call: Call, days: int, markets: int) -> Report:
    services, now_ns = call.services, clocks.time_ns()
    maker = await asyncio.to_thread(maker_wallet, services.settings)
    period = now_ns - (days - 1) * DAY_NS, now_ns + DAY_NS  # The nodes' clock may be ahead.
    await services.history_lag.require_totals()
    return await services.past.read(
        lambda transaction: read_report(transaction, *period, maker, markets)
    )


def _figures_view(report: Report, figures: Figures) -> FiguresView:
    return FiguresView(
        fees=money_text(figures.fees),
        rebates=money_text(figures.rebates),
        net=money_text(figures.net),
        maker=money_text(figures.maker) if report.maker_account else None,
        shares=shares_text(figures.lots),
        trades=figures.trades,
        users=figures.users,
        volume=money_text(figures.volume),
    )


def _period_view(report: Report, period: Period) -> PeriodFigures:
    return PeriodFigures(
        **msgspec.structs.asdict(_figures_view(report, period.figures)),
        deposits=money_text(period.deposits),
        withdrawals=money_text(period.withdrawals),
        new_users=period.new_users,
        returning_users=period.returning_users,
        gas_eth=write_amount(period.gas_gwei, GWEI_PLACES) if report.has_gas else None,
    )
