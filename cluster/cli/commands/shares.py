"""`quorumbook shares`: splits cash into shares and merges them back, without a trade."""

from collections.abc import Awaitable, Callable
from pathlib import Path

import click

from quorumbook.client import Client, Reply
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.market_names import MARKET
from quorumbook.cluster.cli.commands.options.values import NUMBER, SHARES, owner_of
from quorumbook.cluster.cli.commands.reporting.currency import money
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.cli.commands.venue_access import trade
from quorumbook.cluster.runtime.output.failure import DeploymentError


@click.group(
    "shares",
    short_help="split cash into shares and merge them back, without a trade",
)
def command() -> None:
    """Split cash into shares, and merge shares into cash, without a trade.

    ACCOUNT is as in `quorumbook order`. Accounts with `--mode net` merge pairs automatically.

    Example: quorumbook shares split alice 1 10
    """


def _do(
    data: Path, account: str, done: str, work: Callable[[Client, int | None], Awaitable[Reply]]
) -> Result:
    """Run `work` for ACCOUNT. `{}` in `done` is replaced with the resulting amount."""
    owner = owner_of(account)
    reply = trade(data, lambda client: work(client, owner.account), owner.key)
    return Result(
        {"result": reply.result, "log_index": reply.log_index}, done.format(money(reply.result))
    )


@command.command("split", short_help="split cash into YES and NO")
@click.argument("account")
@click.argument("market", type=MARKET)
@click.argument("shares", type=SHARES)
@data_option
@prints_result
def split(account: str, market: int, shares: int, *, data: Path) -> Result:
    """Split cash into SHARES of YES and as many of NO, for 1 USDC per pair.

    Example: quorumbook shares split alice 1 10
    """
    return _do(
        data,
        account,
        "split",
        lambda client, owner: client.orders.split(market, shares, account=owner),
    )


@command.command("merge", short_help="merge YES and NO into cash")
@click.argument("account")
@click.argument("market", type=MARKET)
@click.argument("shares", type=SHARES)
@data_option
@prints_result
def merge(account: str, market: int, shares: int, *, data: Path) -> Result:
    """Merge SHARES of YES and as many of NO into cash, at 1 USDC per pair.

    Example: quorumbook shares merge alice 1 10
    """
    return _do(
        data,
        account,
        "merged",
        lambda client, owner: client.orders.merge(market, shares, account=owner),
    )


@command.command("redeem", short_help="redeem shares of a resolved market")
@click.argument("account")
@click.argument("market", type=MARKET)
@data_option
@prints_result
def redeem(account: str, market: int, *, data: Path) -> Result:
    """Redeem all shares of ACCOUNT in a resolved MARKET now.

    The venue also redeems them automatically, a little later.

    Example: quorumbook shares redeem alice 1
    """
    return _do(
        data,
        account,
        "redeemed for {}",
        lambda client, owner: client.orders.redeem(market, account=owner),
    )


@command.command("convert", short_help="convert NO into cash and YES of other outcomes")
@click.argument("account")
@click.argument("event", type=NUMBER)
@click.argument("shares", type=SHARES)
@click.argument("markets", type=MARKET, nargs=-1, required=True)
@data_option
@prints_result
def convert(
    account: str, event: int, shares: int, markets: tuple[int, ...], *, data: Path
) -> Result:
    """Convert SHARES of NO in each of MARKETS into cash and YES in all other markets of EVENT.

    EVENT must be exclusive.

    Example: quorumbook shares convert alice 1 10 2 3
    """

    async def work(client: Client, owner: int | None) -> Reply:
        places = [one.number for one in await client.queries.markets(event)]
        strangers = [str(market) for market in markets if market not in places]
        if strangers:
            raise DeploymentError(f"event {event} has no market {', '.join(strangers)}")
        ordinals = [places.index(market) for market in markets]
        return await client.orders.convert(event, shares, ordinals, account=owner)

    return _do(data, account, "converted; {} credited", work)


@command.command("merge-outcomes", short_help="merge YES of all outcomes into cash")
@click.argument("account")
@click.argument("event", type=NUMBER)
@click.argument("shares", type=SHARES)
@data_option
@prints_result
def unite(account: str, event: int, shares: int, *, data: Path) -> Result:
    """Merge SHARES of YES in every market of an exclusive EVENT into cash, at 1 USDC per set.

    Example: quorumbook shares merge-outcomes alice 1 10
    """
    return _do(
        data,
        account,
        "merged",
        lambda client, owner: client.orders.merge_outcomes(event, shares, account=owner),
    )
