"""`quorumbook watch`: prints best prices and last trades as they change."""

from pathlib import Path

import click

from quorumbook.client import Client
from quorumbook.client.streams.tickers import Ticker
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.market_names import MARKET_OR_ALL
from quorumbook.cluster.cli.commands.reporting.output_options import json_option
from quorumbook.cluster.cli.commands.venue_access import read
from quorumbook.cluster.runtime.output.console import price, print_json, print_lines, shares
from quorumbook.node.domain.terms import MarketState, Side

_LINE = "{:>6} {:>10} {:>6} | {:<6} {:<10} {:>6} {:>10} {:>13}"
_HEAD = ("market", "shares", "bid", "ask", "shares", "last", "shares", "volume")


@click.command("watch", short_help="follow best prices and last trades")
@click.argument("market", type=MARKET_OR_ALL, default=0)
@click.option(
    "--updates",
    type=click.IntRange(0),
    default=0,
    help="Stop after this many lines; 0 means never.",
)
@data_option
@json_option
def command(market: int, updates: int, *, data: Path, as_json: bool) -> None:
    """Print a line each time the best price or the last trade of MARKET changes, until Ctrl-C.

    Without MARKET, follow all markets. Prices are those of YES. If changes are faster than the
    output, only the latest one is printed.

    Example: quorumbook watch 1 --updates 10
    """

    async def work(client: Client) -> None:
        count = 0
        async for ticker in await client.market_data.tickers(market):
            if as_json:
                print_json(_as_dict(ticker))
            else:
                print_lines(_line(ticker))
            count += 1
            if count == updates:
                return

    if not as_json:
        print_lines(_LINE.format(*_HEAD))
    read(data, work)


def _as_dict(ticker: Ticker) -> dict[str, object]:
    """Return a ticker as JSON types. Missing values are null."""
    sides = {Side.BID: "bid", Side.ASK: "ask"}
    return {
        **{name: value or None for name, value in ticker._asdict().items()},
        "state": MarketState(ticker.state).name.lower(),
        "last_side": sides.get(Side(ticker.last_side)) if ticker.last_side else None,
    }


def _line(ticker: Ticker) -> str:
    """Return a ticker as a line of the table."""
    bid, ask, last = (
        price(one) if one else "-" for one in (ticker.bid, ticker.ask, ticker.last_price)
    )
    lots = (ticker.bid_lots, ticker.ask_lots, ticker.last_lots, ticker.volume)
    bid_shares, ask_shares, last_shares, volume = map(shares, lots)
    return _LINE.format(ticker.market, bid_shares, bid, ask, ask_shares, last, last_shares, volume)
