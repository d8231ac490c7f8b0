"""`quorumbook depth`: a market's order book, summed up by price."""

from itertools import zip_longest
from pathlib import Path

import click

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.market_names import MARKET
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.cli.commands.venue_access import read
from quorumbook.cluster.runtime.output.console import price, shares


@click.command("depth", short_help="show a market's book by price")
@click.argument("market", type=MARKET)
@click.option(
    "--levels",
    type=click.IntRange(1, 2_000),
    default=10,
    show_default=True,
    help="Price levels on each side.",
)
@data_option
@prints_result
def command(market: int, levels: int, *, data: Path) -> Result:
    """Show the best prices of MARKET and the number of shares at each.

    Prices are those of YES.

    Example: quorumbook depth 1 --levels 5
    """
    depth = read(data, lambda client: client.queries.depth(market))
    bids, asks = depth.bids[:levels], depth.asks[:levels]
    rows = []
    for bid, ask in zip_longest(bids, asks):
        left = (shares(bid.lots), price(bid.price)) if bid is not None else ("", "")
        right = (price(ask.price), shares(ask.lots)) if ask is not None else ("", "")
        rows.append((*left, *right))
    return Result(
        {
            "market": market,
            "log_index": depth.log_index,
            "bids": [[one.price, one.lots] for one in bids],
            "asks": [[one.price, one.lots] for one in asks],
        },
        Table(
            ("shares", "bid", "ask", "shares"),
            rows,
            f"market {market} at log index {depth.log_index}",
        ),
    )
