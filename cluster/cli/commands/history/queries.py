"""Commands of `quorumbook history` that ask the database."""

import time
from collections.abc import Callable, Sequence
from functools import partial, wraps
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

import click

from quorumbook.client import ClientError
from quorumbook.client.history.paging import full_page
from quorumbook.client.history.records import Candle, Disposal, EntryType
from quorumbook.cluster.cli.commands.history.reading import current_history
from quorumbook.cluster.cli.commands.history.recorded_markets import MARKET, MARKET_OR_ALL
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.durations import Duration
from quorumbook.cluster.cli.commands.options.history_lag import partial_option, require_current
from quorumbook.cluster.cli.commands.options.subjects import account_number
from quorumbook.cluster.cli.commands.options.timestamps import TIME
from quorumbook.cluster.cli.commands.options.values import NUMBER_OR_ALL
from quorumbook.cluster.cli.commands.reporting.currency import money
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option, wide_option
from quorumbook.cluster.runtime.output.console import price as price_text
from quorumbook.cluster.runtime.output.console import print_json, print_lines, print_table, shares
from quorumbook.cluster.runtime.output.progress import Progress
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.services.history import views

if TYPE_CHECKING:
    from quorumbook.client.history.paging import Page
    from quorumbook.client.history.queries import History

FOREVER_NS: Final = (1 << 63) - 1
_USUAL_LIMIT: Final = 100
_market = click.option("--market", type=MARKET_OR_ALL, default=0, help="Only this one; 0: all.")
_since = click.option("--since", "since_ns", type=TIME, default=0, help="From this time on.")
_until = click.option("--until", "until_ns", type=TIME, default=FOREVER_NS, help="Before it.")


def _ask[T](data: Path, question: Callable[[History], T]) -> T:
    from quorumbook.cluster.operations.deploy.history import open_history

    with failures_explained(ClientError), open_history(data) as history:
        require_current(history, data)
        return question(history)


def _period(command: Callable[..., None]) -> Callable[..., None]:
    return _since(_until(command))


def _listed(command: Callable[..., None]) -> Callable[..., None]:
    """Add what all commands with pages have."""

    @wraps(command)
    def run(*, limit: int | None, cursor: str, oldest_first: bool, **rest: Any) -> None:  # noqa: ANN401
        page = {"limit": limit or _USUAL_LIMIT, "cursor": cursor, "oldest_first": oldest_first}
        command(page=page, **rest)

    for option in (
        json_option,
        data_option,
        partial_option,
        wide_option,
        click.option("--oldest-first", is_flag=True, help="Instead of the newest."),
        click.option("--cursor", default="", help="Go on where an earlier page ended."),
        click.option(
            "--limit",
            type=click.IntRange(1, 100_000),
            help=f"Show so many.  [default: {_USUAL_LIMIT}]",
        ),
    ):
        run = option(run)
    return run


def _say_page(page: Page[Any], columns: Sequence[views.Column], *, as_json: bool) -> None:
    if as_json:
        print_json({"items": [views.as_json(one) for one in page.items], "cursor": page.cursor})
        return
    views.print_records(page.items, columns)
    if page.cursor:
        print_lines(f"--cursor {page.cursor} shows the next", err=True)


@click.command("fills")
@click.argument("account")
@_market
@_period
@_listed
def fills(
    account: str,
    *,
    page: dict[str, Any],
    data: Path,
    as_json: bool,
    **where: Any,  # noqa: ANN401 - the options of `_period`
) -> None:
    """Show the fills of ACCOUNT, the newest first.

    Example: quorumbook history fills alice --market 1
    """
    number = account_number(data, account)
    where["oldest_first"] = page.pop("oldest_first")
    found = _ask(data, lambda history: full_page(partial(history.fills, number, **where), **page))
    _say_page(found, views.FILLS, as_json=as_json)


@click.command("orders")
@click.argument("account")
@_market
@click.option("--open", "only_open", is_flag=True, help="Only orders that rest in a book.")
@_period
@_listed
def orders(
    account: str,
    *,
    only_open: bool,
    page: dict[str, Any],
    data: Path,
    as_json: bool,
    **where: Any,  # noqa: ANN401 - the options of `_period`
) -> None:
    """Show the orders of ACCOUNT and what became of them, the newest first.

    Example: quorumbook history orders alice --since 2027-01-01T00:00:00Z
    """
    number = account_number(data, account)
    state = 1 if only_open else 0
    where |= {"state": state, "oldest_first": page.pop("oldest_first")}
    found = _ask(data, lambda history: full_page(partial(history.orders, number, **where), **page))
    _say_page(found, views.ORDERS, as_json=as_json)


@click.command("parlays")
@click.argument("account")
@_listed
def parlays(account: str, *, page: dict[str, Any], data: Path, as_json: bool) -> None:
    """Show the parlays of ACCOUNT with their legs, the newest first.

    Example: quorumbook history parlays alice
    """
    number = account_number(data, account)
    found = _ask(data, lambda history: history.parlays(number, **page))
    _say_page(found, views.PARLAYS, as_json=as_json)


@click.command("statement")
@click.argument("account")
@click.option(
    "--kind",
    type=click.Choice([one.name.lower().replace("_", "-") for one in EntryType]),
    help="Only such changes; redeem: payouts of markets.",
)
@_market
@_period
@_listed
def statement(
    account: str,
    *,
    kind: str | None,
    page: dict[str, Any],
    data: Path,
    as_json: bool,
    **where: Any,  # noqa: ANN401 - the options of `_period`
) -> None:
    """Show every change of the cash and shares of ACCOUNT, the newest first.

    Example: quorumbook history statement alice
    """
    number = account_number(data, account)
    chosen = EntryType[kind.upper().replace("-", "_")] if kind else 0
    where |= {"kind": chosen, "oldest_first": page.pop("oldest_first")}
    found = _ask(data, lambda history: full_page(partial(history.entries, number, **where), **page))
    _say_page(found, views.ENTRIES, as_json=as_json)


@click.command("trades")
@click.argument("market", type=MARKET)
@_period
@_listed
def trades(
    market: int,
    *,
    page: dict[str, Any],
    data: Path,
    as_json: bool,
    **where: Any,  # noqa: ANN401 - the options of `_period`
) -> None:
    """Show the trades of MARKET, the newest first.

    Example: quorumbook history trades 1 --limit 20
    """
    found = _ask(data, lambda history: history.trades(market, **where, **page))
    _say_page(found, views.TRADES, as_json=as_json)


@click.command("candles")
@click.argument("market", type=MARKET)
@click.option(
    "--width",
    type=Duration(366),
    default="1h",
    show_default=True,
    help="Such as 30s, 5m, 1h or 1d.",
)
@click.option("--since", "since_ns", type=TIME, help="By default 100 candles before --until.")
@click.option("--until", "until_ns", type=TIME, help="By default now.")
@partial_option
@data_option
@json_option
def candles(
    market: int,
    width: int,
    *,
    since_ns: int | None,
    until_ns: int | None,
    data: Path,
    as_json: bool,
) -> None:
    """Show open, high, low, close and volume of MARKET, in YES terms, the oldest first.

    Intervals begin at multiples of --width in UTC. One without trades has the last price. They end
    at the market's close.

    Example: quorumbook history candles 1 --width 5m
    """
    until = until_ns or time.time_ns()

    def read(history: History) -> list[Candle]:
        end = min(until, history.closing_times(market).get(market, until))
        since = end - _USUAL_LIMIT * width if since_ns is None else since_ns
        return history.candles(market, width, since_ns=max(since, 0), until_ns=until)

    found = _ask(data, read)
    views.say_items(found, views.CANDLES, json=as_json)


def _moment(command: Callable[..., None]) -> Callable[..., None]:
    at = click.option("--at", "at_ns", type=TIME, default=0, help="At this time, and not now.")
    index = click.option(
        "--log-index", type=click.IntRange(0), default=0, help="After this log entry."
    )
    return at(index(command))


@click.command("positions")
@click.argument("account")
@_market
@_moment
@partial_option
@data_option
@json_option
def positions(account: str, *, market: int, data: Path, as_json: bool, **when: int) -> None:
    """Show the cash and the shares of ACCOUNT, with their average cost, now or in the past.

    Example: quorumbook history positions alice --at 2026-12-31T23:59:59Z
    """
    number = account_number(data, account)
    found, balance = _ask(
        data,
        lambda history: (
            history.positions(number, market=market, with_closed=False, **when),
            history.balance(number, **when),
        ),
    )
    if as_json:
        print_json({"cash": balance.cash, "positions": [_position(one) for one in found]})
        return
    print_lines(f"cash, free and locked: {money(balance.cash)}")
    views.print_records(found, views.POSITIONS)


def _position(one: Any) -> dict[str, Any]:  # noqa: ANN401
    return {**views.as_json(one), "unrealized": one.unrealized}


@click.command("profit")
@click.argument("account")
@click.option(
    "--fifo",
    is_flag=True,
    help="First in, first out, a line for each disposal: for taxes.",
)
@_market
@_moment
@_period
@partial_option
@data_option
@json_option
def profit(
    account: str,
    *,
    fifo: bool,
    market: int,
    at_ns: int,
    log_index: int,
    since_ns: int,
    until_ns: int,
    data: Path,
    as_json: bool,
) -> None:
    """Show what ACCOUNT has made in each market, fees included, by average cost.

    With --fifo, --since and --until choose the period of the disposals. It reads the account's
    whole statement, because any purchase may count.

    Example: quorumbook history profit alice --fifo --since 2026-01-01T00:00:00Z
    """
    if fifo and (at_ns or log_index):
        raise click.UsageError("--fifo goes with --since and --until, not with a moment")
    if not fifo and (since_ns or until_ns != FOREVER_NS):
        raise click.UsageError("--since and --until go with --fifo; without it use --at")
    number = account_number(data, account)
    if fifo:
        sold = _ask(data, partial(_disposals, number, since_ns, until_ns))
        sold = [one for one in sold if market in {0, one.market}]
        if as_json:
            print_json([{**views.as_json(one), "gain": one.gain} for one in sold])
            return
        views.print_records(sold, views.DISPOSALS)
        print_lines(f"in all: {money(sum(one.gain for one in sold))}")
        return
    found = _ask(
        data,
        lambda history: history.positions(number, market=market, at_ns=at_ns, log_index=log_index),
    )
    if as_json:
        print_json([_position(one) for one in found])
        return
    views.print_records(found, views.PROFIT)
    print_lines(f"realized in all: {money(sum(one.profit for one in found))}")


def _disposals(account: int, since_ns: int, until_ns: int, history: History) -> list[Disposal]:
    with Progress() as progress:
        return history.disposals(
            account,
            since_ns=since_ns,
            until_ns=until_ns,
            on_page=lambda at_ns: progress(f"the statement is read up to {at_text(at_ns)}"),
        )


@click.command("book")
@click.argument("market", type=MARKET)
@_moment
@partial_option
@data_option
@json_option
def book(market: int, *, log_index: int, at_ns: int, data: Path, as_json: bool) -> None:
    """Show the depth of MARKET now, at a time or after a log entry, in YES terms.

    Example: quorumbook history book 1 --log-index 5000
    """
    found = _ask(data, lambda history: history.book(market, log_index, at_ns=at_ns))
    if as_json:
        print_json(found._asdict())
        return
    rows = [("ask", price_text(at), shares(lots)) for at, lots in reversed(found.asks)]
    rows += [("bid", price_text(at), shares(lots)) for at, lots in found.bids]
    moment = at_text(at_ns) if at_ns else f"log index {found.log_index}"
    print_table(f"market {market} at {moment}", ("", "price", "shares"), rows)


@click.command("markets")
@click.option("--event", type=NUMBER_OR_ALL, default=0, help="Only those of one event.")
@_period
@wide_option
@partial_option
@data_option
@json_option
def markets(*, event: int, since_ns: int, until_ns: int, data: Path, as_json: bool) -> None:
    """Show all markets with their volume, in whole hours of a period, and open interest.

    Volume is face value: 1.00 for each traded share.

    Example: quorumbook history markets --since 2027-01-01T00:00:00Z
    """
    from quorumbook.client.history.markets import read_markets
    from quorumbook.cluster.services.web.users.support.titles import read_titles

    with current_history(data) as transaction:
        found = read_markets(transaction, event, since_ns, until_ns)
        titles = read_titles(transaction, [summary.market for summary in found])
    fields = [
        views.as_json(summary) | {"title": titles[summary.market].whole, "volume": summary.volume}
        for summary in found
    ]
    if as_json:
        print_json(fields)
        return
    rows = [[column.of(None, named) for column in views.MARKETS] for named in fields]
    print_table("", [column.head for column in views.MARKETS], rows)


@click.command("leaders")
@click.option(
    "--by", type=click.Choice(["profit", "volume", "fees"]), default="profit", show_default=True
)
@_market
@click.option("--limit", type=click.IntRange(1, 100_000), default=20, show_default=True)
@partial_option
@data_option
@json_option
def leaders(*, by: str, market: int, limit: int, data: Path, as_json: bool) -> None:
    """Rank accounts by realized profit, money traded or fees.

    `--by volume` ranks by the money traded: what an account has paid and received for shares.

    Example: quorumbook history leaders --by volume
    """
    found = _ask(data, lambda history: history.leaders(by=by, market=market, limit=limit))
    views.say_items(found, views.LEADERS, json=as_json)


COMMANDS: Final = (
    fills,
    orders,
    parlays,
    statement,
    trades,
    candles,
    positions,
    profit,
    book,
    markets,
    leaders,
)
