"""The options that describe an order, shared by all commands that accept one."""

from collections.abc import Callable
from typing import Any, Final

import click

from quorumbook.cluster.cli.commands.options.market_names import MARKET
from quorumbook.cluster.cli.commands.options.timestamps import TIME
from quorumbook.cluster.cli.commands.options.values import NUMBER_OR_ALL, PRICE, SHARES, USDC
from quorumbook.cluster.runtime.output.console import shares
from quorumbook.node.domain.terms import Intent, OrderFlag, SelfTrade, TimeInForce

KINDS: Final = {
    "gtc": TimeInForce.GTC,
    "ioc": TimeInForce.IOC,
    "fok": TimeInForce.FOK,
    "post-only": TimeInForce.POST_ONLY,
}
SELF_TRADES: Final = {
    "resting": SelfTrade.CANCEL_RESTING,
    "taker": SelfTrade.CANCEL_TAKER,
    "both": SelfTrade.CANCEL_BOTH,
}
accept_by_option: Final = click.option(
    "--accept-by", type=TIME, help="Reject the order if it arrives later."
)
group_option: Final = click.option(
    "--group", type=NUMBER_OR_ALL, default=0, help="Order group of the account."
)
_OPTIONS: Final = (
    click.option("--market", type=MARKET, required=True, help="Market of the order."),
    click.option("--buy", type=click.Choice(["yes", "no"]), help="Outcome to buy."),
    click.option("--sell", type=click.Choice(["yes", "no"]), help="Outcome to sell."),
    click.option(
        "--price",
        "limit",
        type=PRICE,
        required=True,
        help="Limit price in USDC per share of the chosen outcome, e.g. 0.4.",
    ),
    click.option(
        "--shares", "lots", type=SHARES, default=0, help="Number of shares, e.g. 10 or 2.5."
    ),
    click.option(
        "--type",
        "kind",
        type=click.Choice(list(KINDS)),
        default="gtc",
        show_default=True,
        help="gtc: rests until it fills or is cancelled. ioc: fills what it can at once, and the "
        "remainder is cancelled. fok: fills completely at once, or not at all. post-only: is "
        "rejected if it would fill at once.",
    ),
    click.option("--expires", type=TIME, help="When the order expires if it has not filled."),
    accept_by_option,
    click.option(
        "--spend",
        type=USDC,
        help="With --type ioc or fok: the most that a buy may cost in USDC, fee included. "
        "--shares may then be left out.",
    ),
    click.option("--reduce-only", is_flag=True, help="Only reduce an existing position."),
    click.option(
        "--cancel-on-pause", is_flag=True, help="Cancel the order when trading is paused."
    ),
    group_option,
    click.option(
        "--self-trade",
        type=click.Choice(list(SELF_TRADES)),
        default="resting",
        show_default=True,
        help="What to cancel if the order would trade with another one of the same account.",
    ),
)


def order_options[Command: Callable[..., None]](function: Command) -> Command:
    """Add the options that `order_of` reads."""
    for option in reversed(_OPTIONS):
        function = option(function)
    return function


def order_of(  # noqa: PLR0913 - one argument for each option
    *,
    market: int,
    buy: str | None,
    sell: str | None,
    limit: int,
    lots: int,
    kind: str,
    expires: int | None,
    accept_by: int | None,
    spend: int | None,
    reduce_only: bool,
    cancel_on_pause: bool,
    group: int,
    self_trade: str,
) -> dict[str, Any]:
    """Return the client's arguments for an order; a usage error for options that conflict."""
    rests = kind in ("gtc", "post-only")
    if expires and not rests:
        raise click.UsageError(
            "--expires needs an order that can rest in the book: --type gtc or post-only"
        )
    if spend and rests:
        raise click.UsageError("--spend needs --type ioc or fok")
    if not lots and not spend:
        raise click.UsageError("give --shares, or --spend with --type ioc or fok")
    return {
        "market": market,
        "intent": _intent_of(buy, sell),
        "price": limit,
        "lots": lots,
        "time_in_force": TimeInForce.GTD if expires and kind == "gtc" else KINDS[kind],
        "expiry_ns": expires or 0,
        "accept_by_ns": accept_by or 0,
        "self_trade": SELF_TRADES[self_trade],
        "spend": spend or 0,
        "flags": OrderFlag.REDUCE_ONLY * reduce_only | OrderFlag.CANCEL_ON_PAUSE * cancel_on_pause,
        "group": group,
    }


def _intent_of(buy: str | None, sell: str | None) -> Intent:
    if (buy is None) == (sell is None):
        raise click.UsageError("give either --buy or --sell")
    if buy is not None:
        return Intent[f"BUY_{buy.upper()}"]
    return Intent[f"SELL_{(sell or '').upper()}"]


def of_all(filled: int, lots: int) -> str:
    """Return how much of an order has filled. An order by notional amount may have no size."""
    return f"{shares(filled)} of {shares(lots)}" if lots else shares(filled)
