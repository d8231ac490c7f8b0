"""The daily report: what the exchange has traded, earned, spent and taken in."""

import csv
from collections.abc import Iterable, Sequence
from io import StringIO
from typing import Final, Literal, NamedTuple

from quorumbook.client.history.activity import read_cash_days, read_cash_start, read_flagged
from quorumbook.client.history.database import Transaction
from quorumbook.client.history.revenue import Figures, read_new_users, read_revenue
from quorumbook.cluster.runtime.catalogue.gas_days import gas_by_day
from quorumbook.cluster.runtime.catalogue.reward_earnings import Cost, costs_by_day
from quorumbook.cluster.runtime.catalogue.reward_terms import day_of, day_text
from quorumbook.cluster.runtime.output.csv_text import decimal, safe_text
from quorumbook.cluster.services.web.users.support.titles import Title, read_titles
from quorumbook.cluster.services.web.users.support.users import Counterparties, with_users

FLAGGED_SHOWN: Final = 20
GWEI_PLACES: Final = 9
CsvTable = Literal["days", "markets"]
ALL_MARKETS: Final = 1 << 62
"""As the number of markets to list: a file has every one."""
_MONEY: Final = ("volume", "fees", "rebates", "net", "maker")


class Period(NamedTuple):
    """The figures of a day in UTC, or of several. Money is in micro-USDC."""

    figures: Figures
    deposits: int
    withdrawals: int
    """As they were requested, with their fees, less the rejected and the returned."""
    new_users: int
    """Owners whose first trade ever is in this period."""
    rewards: Cost
    gas_gwei: int

    @property
    def returning_users(self) -> int:
        """Owners who have traded in this period, and also before it."""
        return self.figures.users - self.new_users


class MarketLine(NamedTuple):
    """A market within the report's period."""

    market: int
    title: Title
    figures: Figures


class Report(NamedTuple):
    """Days with activity from the newest, and markets from the highest `net`."""

    total: Period
    days: list[tuple[str, Period]]
    markets: list[MarketLine]
    flagged: list[Counterparties]
    """Wallets that mostly trade with each other, and have done so in the period or since."""
    credited: int
    """What the fee account has received."""
    maker_account: int
    has_rewards: bool
    has_gas: bool
    cash_since: str
    """Deposits and withdrawals of earlier days are not known."""
    notes: list[str]


def read_report(
    transaction: Transaction, since_ns: int, until_ns: int, maker: bytes, markets: int
) -> Report:
    """Return the report of the days that a period touches. Raises DatabaseError.

    `maker` is the address of the market maker's wallet, and `markets` says how many are listed.
    """
    revenue = read_revenue(transaction, since_ns, until_ns, maker, markets)
    period = day_of(since_ns), until_ns
    traded, cash = dict(revenue.days), read_cash_days(transaction, *period)
    new_users = read_new_users(transaction, revenue.maker_account, *period)
    reads_rewards, reads_gas = map(transaction.may_read, ("web_reward_days", "web_gas_days"))
    rewards = costs_by_day(transaction, *period) if reads_rewards else None
    gas = gas_by_day(transaction, *period) if reads_gas else None
    notes = []
    if not reads_gas and transaction.has_table("web_gas_days"):
        notes.append("titles, rewards and gas are left out: this login cannot read the web_ tables")
    cash_since = day_text(start_ns := read_cash_start(transaction))
    if period[0] < start_ns:
        notes.append(
            f"deposits and withdrawals before {cash_since} are left out: those events were "
            "removed before the history kept their sums"
        )
    days = {
        day_ns: Period(
            traded.get(day_ns, Figures()),
            *cash.get(day_ns, (0, 0)),
            new_users.get(day_ns, 0),
            (rewards or {}).get(day_ns, Cost()),
            (gas or {}).get(day_ns, 0),
        )
        for day_ns in sorted({*traded, *cash, *(rewards or ()), *(gas or ())}, reverse=True)
    }
    titles = read_titles(transaction, [market for market, *_ in revenue.markets])
    flagged = read_flagged(transaction, revenue.maker_account)
    flagged = [pair for pair in flagged if pair.stamp_ns >= period[0]]
    if len(flagged) > FLAGGED_SHOWN:
        notes.append(f"{len(flagged):,} pairs are flagged, of which the largest are shown")
    flagged.sort(key=lambda pair: -pair.lots)
    return Report(
        _total(revenue.total, [*days.values()]),
        [(day_text(day_ns), figures) for day_ns, figures in days.items()],
        [
            MarketLine(market, titles.get(market, Title(event, name)), figures)
            for market, name, event, figures in revenue.markets
        ],
        with_users(transaction, flagged[:FLAGGED_SHOWN], revenue.maker_account),
        revenue.credited,
        revenue.maker_account,
        has_rewards=rewards is not None,
        has_gas=gas is not None,
        cash_since=cash_since,
        notes=notes,
    )


def _total(figures: Figures, days: Sequence[Period]) -> Period:
    return Period(
        figures,
        sum(day.deposits for day in days),
        sum(day.withdrawals for day in days),
        sum(day.new_users for day in days),
        Cost(*map(sum, zip(*(day.rewards for day in days), strict=True))),
        sum(day.gas_gwei for day in days),
    )


def report_csv(report: Report, table: CsvTable, *, decimal_comma: bool) -> str:
    """Return one table of a report as a CSV file. What is not known is an empty cell."""

    def number(value: int, places: int = 6, *, is_known: bool = True) -> str:
        text = decimal(value, places) if is_known else ""
        return text.replace(".", ",") if decimal_comma else text

    def traded(figures: Figures) -> list[object]:
        sums = map(number, (figures.volume, figures.fees, figures.rebates, figures.net))
        maker = number(figures.maker, is_known=bool(report.maker_account))
        return [*sums, maker, figures.trades, figures.users]

    head = [*(f"{name}_usdc" for name in _MONEY), "trades", "users"]
    rows: Iterable[Sequence[object]]
    if table == "markets":
        head = ["market", "event_name", "market_name", *head]
        rows = [
            (market, safe_text(title.event), safe_text(title.market), *traded(figures))
            for market, title, figures in report.markets
        ]
    else:
        head = ["day_utc", *head, "new_users", "returning_users"]
        head += ["deposits_usdc", "withdrawals_usdc", "rewards_usdc", "gas_eth"]
        rows = [
            (
                *(name, *traded(day.figures), day.new_users, day.returning_users),
                number(day.deposits, is_known=name >= report.cash_since),
                number(day.withdrawals, is_known=name >= report.cash_since),
                number(sum(day.rewards), is_known=report.has_rewards),
                number(day.gas_gwei, GWEI_PLACES, is_known=report.has_gas),
            )
            for name, day in report.days[::-1]
        ]
    text = StringIO()
    # Where the comma is the decimal point, spreadsheets expect semicolons between columns.
    csv.writer(text, delimiter=";" if decimal_comma else ",").writerows([head, *rows])
    return "\ufeff" + text.getvalue()  # Excel takes a file for UTF-8 only with this mark.
